// Where the panels lie: a function of the window's size, the font's size and what is folded.
#pragma once

#include <cstddef>
#include <cstdint>

#include "scene/scene.h"

namespace lockstep::gui {

enum class Place : uint8_t {
  kTop,
  kCourse,
  kStage,
  kActions,
  kTransport,
  kTimeline,
  kSide,
  kPage,
  kCaption,
  kOver,
  kLive,
  kVote,
  kTextSlide,
  kNotice,    ///< over the stage
  kJoin,      ///< the whole window, for a participant of a class
  kOverview,  ///< the whole window, for a lecture's slides
};

struct LayoutInput {
  scene::Size size;
  float px = 16;
  bool course_open = true;
  int32_t action_rows = 1;    ///< 0: no fault bar
  float timeline_wanted = 0;  ///< the height at which it needs no more
  float timeline_tools = 0;   ///< that lie above it, and take nothing from it
  bool presents = false;      ///< the stage has the window, but for what is read below it
  float caption_wanted = 0;
  bool live = false;  ///< the bar of a live run lies above the stage
  bool presents_timeline = false;
  float side_share = 0;  ///< as in PanelSizes
  bool timeline_open = true;
  bool side_is_split = false;  ///< the side panel holds the narration and another tab
  bool presents_vote = false;
  bool portrait = false;       ///< the side panel goes below the stage
  bool caption_beside = false;  ///< while presenting: the caption is a column, and its bar is below both
  bool votes_below = false;     ///< with `caption_beside`: the votes are below the stage instead of the caption
  bool text_slide = false;      ///< while presenting: it has the stage's place, and there is no caption
  bool has_transport = true;
};

/// From this width on, the side panel has the narration beside the other tab instead of above it.
constexpr float kTwoColumnsEm = 40;

struct Layout {
  scene::Rect top;
  scene::Rect course;  ///< empty when folded
  scene::Rect stage;
  scene::Rect actions;
  scene::Rect transport;
  scene::Rect timeline;
  scene::Rect side;
  scene::Rect page;     ///< all but top and course
  scene::Rect caption;  ///< empty unless somebody presents
  scene::Rect over;     ///< the whole window
  scene::Rect live;     ///< empty unless a live run is shown
  scene::Rect vote;     ///< empty unless phones vote on a presentation

  scene::Rect at(Place place) const;
};

Layout layout_of(const LayoutInput& input);

/// The height of the presenter's bar below a picture and its slide.
float presenter_bar_height(float px);

/// True for a tablet or phone that is held upright, but not for half of a wide screen.
bool is_portrait(scene::Size size);

/// True if the window has room for the course beside the stage at this font size.
bool course_fits(scene::Size size, float px);

}  // namespace lockstep::gui
