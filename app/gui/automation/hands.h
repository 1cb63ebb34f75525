// Somebody who sits at the window, led by a script: hands on mouse and keyboard, and eyes on the screen, frame by frame.
#pragma once

#include <cstdint>
#include <string>

#include "gui/automation/roam.h"
#include "gui/backend/window.h"
#include "gui/shell/application.h"

namespace lockstep::gui {

class Hands {
 public:
  Hands(App& app, Window& window) : app_(app), window_(window) {}

  void frame();
  void frames(int count);
  /// Until what was done shows.
  void settle() { frames(kFramesToSettle); }
  /// The desktop's own mouse and keyboard are heard from now on, and time is real: one waits for so many seconds at most.
  void leave_to_desktop(double seconds);
  double desktop_seconds() const { return desktop_seconds_; }  ///< 0: the desktop is not heard

  void press(const KeyPress& press);
  void type(const std::string& text);
  /// Scrolls the table of contents to a row or its mark, so that scripts do not depend on the length of titles.
  void reveal(const std::string& pattern);
  /// Moves the mouse onto the item whose id this is, or is like. Empty if the mouse points at it then; else why it does not.
  std::string point_at(const std::string& pattern);
  /// Where the mouse is.
  void click(MouseButton button);
  void drag(scene::Point by);
  void turn_wheel(float steps);
  /// False: the screen does not allow a window of this size.
  bool resize(scene::Size size);
  void follow(const Whim& whim);

  const Window::Pixels& pixels();
  /// A number for what the last frame draws: with another picture it is another one.
  static uint64_t looks();
  /// Ids that share the beginning with this one, for messages.
  std::string similar(const std::string& id) const;

 private:
  struct Pointing {
    std::string failure = {};     ///< empty if the mouse points at the item
    std::string moved_item = {};  ///< its id, if it has moved away from the mouse
  };
  Pointing try_pointing_at(const std::string& pattern);
  /// If `id` is a tab that is not in the strip, clicks the one that leads to it, as a user would.
  void open_group_of(const std::string& id);
  static constexpr int kFramesToSettle = 3;

  /// Pages through whatever scrolls until the item shows. If it never does, everything is back where it was.
  void scroll_into_view(const std::string& pattern);
  /// Like settle(), for a key or a click that has just been sent. A new screen does not ignore it.
  void settle_input();
  bool is_in_real_time();
  /// Whether to paint this frame although the script does not read its pixels.
  bool is_due_on_screen();
  scene::Rgb background() const { return app_.palette().color({.role = scene::Role::kBackground}); }

  App& app_;
  Window& window_;
  Window::Pixels pixels_;
  int64_t frames_ = 0;
  uint64_t shown_ = 0;  ///< looks() of the frame on the screen
  double shown_at_ = 0;
  double desktop_seconds_ = 0;
};

}  // namespace lockstep::gui
