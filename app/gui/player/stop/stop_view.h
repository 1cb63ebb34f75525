// The screen that lessons, comparisons, checkpoints, reviews and challenges share, for a learner or as a slide.
#pragma once

#include <array>

#include "gui/player/layout/arrangement.h"
#include "gui/player/layout/compared_runs.h"
#include "gui/player/stop/content.h"
#include "gui/player/turns/display.h"
#include "gui/player/turns/picture_view.h"

namespace lockstep::stop {

/// The bars around a stop. They offer features that the stop itself does not know.
struct Toolbars {
  scene::Rect (*draw_top_bar)(const gui::Frame& frame, const Content* content, scene::Rect rect);
  void (*draw_presenter_strip)(const gui::Frame& frame, float width);
};

/// The compositor owns it, and publishes a pointer to it.
class StopView {
 public:
  explicit StopView(Toolbars toolbars) : toolbars_(toolbars) {}

  /// Before each frame. With `scrolls`, the user has pressed a key for Continue while there was text below.
  void begin(const layout::TypeScale& scale, const gui::Layout& usual, bool scrolls);
  void draw(const gui::Frame& frame, Content content);
  /// Back, Replay and Continue, which draw() includes.
  void draw_buttons(const gui::Frame& frame, const Content& content);

  const layout::TypeScale& scale() const { return scale_; }
  /// As the last draw() has placed them.
  const gui::Layout& panes() const { return arrangement_.panes; }
  const scene::Rect& back_button() const { return arrangement_.back; }
  const scene::Rect& between_top_buttons() const { return between_top_buttons_; }
  const std::string& content_id() const { return id_; }
  float picture_px() const { return picture_px_; }

 private:
  void arrange(const gui::Frame& frame, Content& content);
  void draw_exhibits(const gui::Frame& frame, const Content& content);
  layout::RunSlots slots_of(const Content& content, size_t exhibit) const;
  void draw_picture(const gui::Frame& frame, const Exhibit& exhibit, size_t index, scene::Rect rect);
  /// Call at the end of a window that scrolls.
  void follow_scroll(const gui::Frame& frame, bool continue_scrolls = true);

  Toolbars toolbars_;
  layout::TypeScale scale_;
  gui::Layout usual_;
  scene::Rect between_top_buttons_;
  layout::Arrangement arrangement_;
  std::string arranged_;  // what `arrangement_` was made for
  std::string id_;        // of the content; empty if the last frame had none
  bool was_drawn_ = false;
  bool is_new_ = false;
  bool is_enlarged_ = false;  // a picture that had no room is shown in place of the text
  bool scrolls_ = false;      // Continue has asked for the text below
  bool has_text_below_ = false;
  float picture_px_ = 16;
  std::array<turns::Display, 2> stills_;
  turns::PictureView picture_;
};

inline void show(const gui::Frame& frame, Content content) {
  frame.model<StopView*>()->draw(frame, std::move(content));
}

}  // namespace lockstep::stop
