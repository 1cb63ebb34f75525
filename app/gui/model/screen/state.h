// Which screen the window shows. Only the screen controller sets it, before each frame is drawn.
#pragma once

#include <cstdint>

namespace lockstep::screen {

/// The layout of the whole window.
enum class Kind : uint8_t {
  kStop,     ///< the toolbar, the picture, the text and Continue
  kSlide,    ///< a stop for a class
  kDetails,  ///< the picture, the timeline and the tabs
  kDetailsSlide,
  kPage,
  kTextSlide,
  kLectureOverview,  ///< also the offer to resume a lecture
  kTwoRuns,
  kJoin,
};

/// Whose stop it is.
enum class Subject : uint8_t { kRun, kComparison, kPage };

/// How the open run is drawn.
enum class Picture : uint8_t {
  kDetailed,  ///< any moment, with all clients and their messages
  kDirected,
  kAutomatic,
  kListing,
  kFree,
};

/// What the window shows in this frame. It is derived from the view and the document, and never saved.
struct State {
  Kind kind = Kind::kDetails;
  Subject subject = Subject::kRun;
  Picture picture = Picture::kDetailed;
  bool can_leave_details = false;

  bool shows_stop() const { return kind == Kind::kStop || kind == Kind::kSlide; }
  bool is_free() const { return picture == Picture::kFree; }
  bool has_sprites() const { return picture != Picture::kDetailed && picture != Picture::kListing; }
};

}  // namespace lockstep::screen
