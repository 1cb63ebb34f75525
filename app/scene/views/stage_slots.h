// The ids of the stage's slots, and the sizes that its layout and its drawing agree on.
#pragma once

#include <string>

#include "scene/views/content.h"

namespace lockstep::views::slot {

constexpr const char* kStage = "stage";
constexpr const char* kService = "service";
constexpr const char* kReach = "reach";    ///< between a list and the sessions that watch it
constexpr const char* kCurves = "curves";  ///< between the servers and the sessions
constexpr const char* kWire = "wire";
constexpr const char* kCards = "cards";
constexpr const char* kHeader = "header";
constexpr const char* kWrites = "writes";
constexpr const char* kApproach = "approach";
constexpr const char* kStores = "stores";

inline std::string list(size_t index) { return "list/" + std::to_string(index); }
inline std::string lock(size_t index) { return "lock/" + std::to_string(index); }
/// At the left of a list or a lock.
inline std::string gutter(const std::string& column) { return "gutter/" + column; }
/// A layout for another number of rows has no slot with this id.
inline std::string row(size_t index, size_t count) {
  return "row/" + std::to_string(index) + "/" + std::to_string(count);
}

constexpr float kTreeIndentEm = 1.4F;

/// Of the part of the wire's column that is clear of the ring.
inline scene::Rect wire_labels(const Sheet& sheet, scene::Rect wire) {
  const float left = kRingRadiusEm * sheet.u;
  return {wire.x + left, wire.y, wire.w - left - sheet.across(kInsetEm), wire.h};
}

/// The service's title is inside its frame.
inline scene::Rect title(const Sheet& sheet, scene::Rect service) {
  const scene::Size padding = {sheet.across(kPaddingAcrossEm) + sheet.across(kInsetEm) / 2, sheet.down(kPaddingDownEm)};
  return {service.x + padding.w, service.y + padding.h, service.w - 2 * padding.w, 0};
}

/// The counters are above the wires and the cards.
inline scene::Rect counters(const flex::Solution& slots) {
  const scene::Rect header = slots.at(kHeader);
  const auto wire = slots.find(kWire);
  const float left = wire == slots.end() ? header.x : wire->second.center().x;
  return {left, header.y, header.right() - left, header.h};
}

/// The entries of a list, which share its height.
flex::Node list_tree(const Sheet& sheet, const PlateList& list, float width);
/// Likewise the stores.
flex::Node stores_tree(const Sheet& sheet, const std::vector<Store>& stores, float width);
scene::Size store_padding(const Sheet& sheet, const Store& store);

/// An upright stage has the top of its store at the left of the value. This is the width of each.
float store_half(const Sheet& sheet, float width);

}  // namespace lockstep::views::slot

namespace lockstep::views {

/// Where the plates of a stage have been drawn.
struct StagePlaces {
  flex::Solution slots;
  std::vector<std::vector<scene::Rect>> nodes = {};  ///< by row and lock
  std::vector<scene::Rect> cards = {};               ///< by row
  std::vector<scene::Rect> stores = {};
};

/// Defined in stage_wires.cpp.
void draw_wires(Sheet& sheet, const Stage& stage, StagePlaces places);

}  // namespace lockstep::views
