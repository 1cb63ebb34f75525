// Dear ImGui on WebGL 2. All sizes are in canvas pixels.
#pragma once

#include <emscripten/val.h>
#include <imgui.h>

#include <functional>

#include "scene/palette.h"
#include "scene/scene.h"

namespace lockstep::gui {

/// Creates the main Dear ImGui context on the page's canvas. False if the browser has no WebGL 2.
[[nodiscard]] bool open_canvas();
/// Continues on a canvas that has replaced one whose context was lost. False if it gets no context.
[[nodiscard]] bool reopen_canvas();
void begin_canvas_frame(scene::Size size, double seconds, bool fonts_changed);
/// Draws what ImGui::Render() has produced.
void paint_canvas(const scene::Palette& palette);

/// A second Dear ImGui context, without input, that draws to an image.
class Offscreen {
 public:
  explicit Offscreen(ImFontAtlas& atlas) : context_(ImGui::CreateContext(&atlas)) {}
  ~Offscreen() { ImGui::DestroyContext(context_); }
  Offscreen(const Offscreen&) = delete;
  Offscreen& operator=(const Offscreen&) = delete;

  /// Calls `content` within a frame and returns a JavaScript ImageData.
  emscripten::val draw(scene::Size size, const scene::Palette& palette, const std::function<void()>& content);

 private:
  ImGuiContext* context_;
};

}  // namespace lockstep::gui
