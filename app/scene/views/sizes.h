// The sizes of the picture. Lengths that end in "Em" are multiples of its text size. Colors are in scene/palette.h.
#pragma once

#include <cstddef>
#include <cstdint>

namespace lockstep::views {

/// How much a picture gives up to save width or height. See "Layout" in docs/dev/architecture.md.
enum class Density : uint8_t { kRoomy, kCompact, kFolded };
enum class TextSize : uint8_t { kLargest, kUsual, kSmall, kLeast };

/// What a layout has chosen.
struct Densities {
  TextSize text = TextSize::kUsual;
  Density width = Density::kRoomy;
  Density height = Density::kRoomy;
  bool has_extras = true;  ///< a timeline, a table or an earlier step's code below the stage
  bool has_caption = true;
  bool has_context = true;  ///< dimmed clients, a timeline's holders, and beside code everything but its client
  bool is_upright = false;  ///< the stage has its rows and columns exchanged, so the service is above the clients

  bool operator==(const Densities&) const = default;
};

/// A length for each density.
struct ByDensity {
  float roomy = 0;
  float compact = 0;
  float folded = 0;

  constexpr float at(Density density) const {
    if (density == Density::kRoomy) return roomy;
    return density == Density::kCompact ? compact : folded;
  }
};

// Text, beside the body text.
constexpr float kSmallScale = 0.86F;
/// Of a value's digits, beside the largest text.
constexpr float kLargeScale = 2.4F;
/// Of the largest text, beside the usual one.
constexpr float kLargestScale = 1.1F;
/// Of the least text beside the largest, unless the look names one.
constexpr float kLeastScale = 0.7F;
constexpr ByDensity kLineHeight = {1.35F, 1.22F, 1.14F};
constexpr ByDensity kBadgeHeight = {1.55F, 1.35F, 1.2F};
constexpr float kDigitsHeight = 1.05F;
/// Digits have no descenders, so they are lifted by this share of their size to look centered.
constexpr float kDigitsLift = 0.06F;

// Strokes and corners.
constexpr float kHairlineEm = 0.06F;
constexpr float kOutlineEm = 0.07F;
constexpr float kStrongOutlineEm = 0.12F;
constexpr float kWireEm = 0.1F;
constexpr float kMarkEm = 0.16F;
constexpr float kArrowEm = 0.5F;
constexpr float kPlateRadiusEm = 0.3F;  ///< also of bars
constexpr float kNodeRadiusEm = 0.45F;
constexpr float kCardRadiusEm = 0.6F;
constexpr float kFrameRadiusEm = 0.75F;
constexpr float kRingRadiusEm = 0.75F;
constexpr float kRingStrokeEm = 0.22F;
constexpr float kHeartbeatEm = 0.27F;  ///< its radius
constexpr float kBarrierEm = 0.45F;    ///< to each side of a held wire
constexpr float kWireWithPacketsEm = 3.6F;
constexpr float kGateEm = 0.36F;
/// Of a part that comes with its thing, although the step does not name it.
constexpr float kImplicitOpacity = 0.6F;

// Inside a plate.
constexpr ByDensity kPaddingAcrossEm = {0.6F, 0.45F, 0.3F};
constexpr ByDensity kPaddingDownEm = {0.5F, 0.35F, 0.12F};
constexpr ByDensity kLabelPaddingEm = {0.2F, 0.1F, 0.04F};
constexpr ByDensity kSpanGapEm = {0.4F, 0.35F, 0.25F};
constexpr ByDensity kPartGapEm = {0.4F, 0.28F, 0.1F};
/// Above and below a badge together.
constexpr ByDensity kBadgeClearanceEm = {0.25F, 0.16F, 0};
constexpr float kIconEm = 1.1F;
constexpr float kBadgePaddingEm = 0.4F;

// Around the picture, in multiples of the largest text. A narrow or low picture has smaller ones.
constexpr float kSideMarginEm = 1;
constexpr float kNarrowSideMarginEm = 0.4F;
constexpr float kEndMarginEm = 0.8F;
constexpr float kLowEndMarginEm = 0.5F;
constexpr float kNarrowEndMarginEm = 0.25F;
constexpr float kNarrowEm = 30;
constexpr float kLowEm = 20;
/// The height that a page gives a picture.
constexpr float kPictureHeightEm = 22;
constexpr float kCaptionedHeightEm = 26;

// The columns of the stage: the least widths, and the widest that each grows to.
constexpr ByDensity kInsetEm = {0.5F, 0.3F, 0.15F};
constexpr ByDensity kGutterEm = {1.7F, 1.3F, 1};
constexpr float kFanPerWatchEm = 0.9F;
constexpr ByDensity kStemEm = {1.5F, 1.1F, 0.95F};
constexpr ByDensity kCurvesEm = {2.6F, 2.2F, 1.7F};
constexpr ByDensity kWireColumnEm = {3.8F, 2.2F, 1.7F};
constexpr ByDensity kCardWidthEm = {8.8F, 8.5F, 6.5F};
constexpr float kOneLineCardEm = 12;
constexpr ByDensity kServerWidthEm = {8, 7, 5.5F};
constexpr float kLeadEm = 0.7F;
constexpr float kWriteWidthEm = 6;
constexpr ByDensity kApproachEm = {2.3F, 1.9F, 1.3F};
constexpr ByDensity kGateDistanceEm = {0.8F, 0.65F, 0.45F};
constexpr ByDensity kStoreWidthEm = {7.2F, 6, 4.5F};
constexpr float kWidestStemEm = 4;
constexpr float kWidestCurvesEm = 5.5F;
constexpr float kWidestBareWireEm = 6;
constexpr float kWidestWireEm = 12;
constexpr float kWidestNodeEm = 14;
constexpr float kWidestCardEm = 17;
constexpr float kWidestListEm = 26;
constexpr float kWidestWriteEm = 9;
constexpr float kWidestStoreEm = 12;

// Its rows.
/// With more, a phone has rows too, and not an upright stage.
constexpr size_t kUprightClientsMax = 2;
constexpr float kUprightGutterEm = 0.9F;
constexpr ByDensity kRowGapEm = {0.7F, 0.35F, 0.15F};
/// From a wire to the labels above and below it.
constexpr ByDensity kWireClearanceEm = {0.8F, 0.5F, 0.5F};
constexpr ByDensity kCylinderCapEm = {0.7F, 0.45F, 0.25F};
/// Between the stage, the caption and what is below them.
constexpr ByDensity kBandGapEm = {0.75F, 0.5F, 0.15F};

// The rows of a timeline. "Full" is the form that is the whole picture.
constexpr float kBarEm = 1.2F;
constexpr float kLaneGapEm = 0.2F;
constexpr float kUsualLaneGapEm = 0.45F;
constexpr float kWidestLaneGapEm = 2;
constexpr float kZoomableGapEm = 0.6F;
constexpr ByDensity kFullBarEm = {2, 1.4F, 1.2F};
constexpr float kThickestBarEm = 2.6F;
constexpr ByDensity kFullLaneGapEm = {1.2F, 1.15F, 0.15F};
constexpr float kWidestFullLaneGapEm = 6;
constexpr float kTimeLabelsEm = 1.15F;
constexpr float kAxisGapEm = 0.3F;
constexpr float kFullAxisGapEm = 0.6F;

// Along a timeline.
constexpr float kNamesGapEm = 0.5F;
constexpr float kZoomableNamesEm = 3.5F;
/// After the end of the axis, for the label of what has only just begun.
constexpr float kAfterNowEm = 2.6F;
constexpr float kTailEm = 2;
constexpr float kAfterNowLabelEm = 7;
constexpr float kMarkDistanceEm = 0.8F;
constexpr float kMessageDistanceEm = 1.2F;
constexpr float kTickDistanceEm = 4.5F;

// What is drawn on it.
constexpr float kBarRadiusEm = 0.22F;
constexpr float kBarPaddingEm = 0.25F;
constexpr float kBarIconScale = 0.9F;
constexpr float kThinnestBarEm = 0.15F;
constexpr float kThickestFaultEm = 1.5F;
constexpr float kOverlapRimEm = 0.16F;
constexpr float kTimeArrowEm = 0.45F;
constexpr float kLegendArrowEm = 0.65F;
constexpr float kTickEm = 0.2F;
constexpr float kMarkDotEm = 0.18F;
constexpr float kKnobEm = 0.4F;  ///< its radius
constexpr float kFaultOpacity = 0.45F;
constexpr float kFutureVeilOpacity = 0.6F;
constexpr float kHeartbeatLineOpacity = 0.4F;

}  // namespace lockstep::views
