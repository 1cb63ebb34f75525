// Whether this computer can open the window.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep::gui {

struct Graphics {
  enum class State : uint8_t { kWorks, kNoDisplay, kNoXwayland, kNoOpenGl };
  State state = State::kWorks;
  std::string detail = {};  ///< the OpenGL version and renderer, or GLFW's error
};

/// Creates a hidden window with OpenGL 3.3, and destroys it again. No other window may be open.
Graphics probe_graphics();

}  // namespace lockstep::gui
