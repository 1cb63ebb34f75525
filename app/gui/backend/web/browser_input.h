// Receives the events of input.js.
#pragma once

#include "gui/backend/input.h"

namespace lockstep::gui {

/// Exposed to JavaScript as `Input`. Requires a Dear ImGui context, whose clipboard it becomes.
class BrowserInput {
 public:
  BrowserInput();
  BrowserInput(const BrowserInput&) = delete;
  BrowserInput& operator=(const BrowserInput&) = delete;

  Input& events() { return events_; }
  bool pending() const { return events_.pending(); }

  void move(float x, float y) { events_.mouse_at({x, y}); }
  void leave() { events_.mouse_left(); }
  void button(int number, bool down) { events_.mouse_button(static_cast<MouseButton>(number), down); }
  void wheel(float x, float y) { events_.wheel({x, y}); }
  void modifiers(bool ctrl, bool shift);
  /// Whether a finger is the only pointer, which hides the shortcuts on controls.
  void touch_only(bool on);
  /// Presses and releases the key that key_named() reads from `name`, if there is one.
  void press(const std::string& name);
  void type(const std::string& text);
  /// A page may read the clipboard only during a paste event.
  void paste(const std::string& text);
  void drop(const std::string& path) { events_.drop(path); }

 private:
  Input events_;
  std::string pasted_;
};

}  // namespace lockstep::gui
