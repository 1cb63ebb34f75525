// The application as a user gets it, without a display: frames are laid out with the real fonts, but not painted.
#pragma once

#include <imgui.h>

#include <memory>

#include "gui/model/long_task.h"
#include "gui/shell/startup/startup.h"
#include "support/catch.h"

namespace lockstep::layout_test {

class Headless {
 public:
  Headless(scene::Size window, i18n::Language language)
      : Headless(gui::GuiOptions{.language = language, .size = window}) {}
  explicit Headless(const gui::GuiOptions& options) : size(options.size), startup_(options) {
    ImGui::GetIO().IniFilename = nullptr;
    app().items().listen();
    REQUIRE(startup_.open().empty());
    startup_.begin({size});
    app().load_course();
    settle();
  }

  gui::App& app() { return startup_.app(); }
  const gui::Items& items() { return app().items(); }

  /// True if it has rebuilt the fonts.
  bool frame(const std::function<void()>& draw_more = {}) {
    constexpr float kSeconds = 1.0F / 60;
    ImGuiIO& io = ImGui::GetIO();
    const bool has_new_fonts = app().prepare(*io.Fonts);
    io.DisplaySize = {size.w, size.h};
    io.DeltaTime = kSeconds;
    input_.next_frame(io);
    app().view().fade_left_ms = 0;
    ImGui::NewFrame();
    app().frame(input_, size, kSeconds);
    if (draw_more) draw_more();
    ImGui::EndFrame();
    return has_new_fonts;
  }

  /// Until the fonts are those that the screen asks for.
  void settle() {
    constexpr int kFramesMax = 10;
    frame();
    for (int frames = 0; frame() || input_.pending() || app().view().clock_s == 0; ++frames)
      REQUIRE(frames < kFramesMax);
  }

  bool has_long_task() { return app().models().get<gui::RunningTask>().task != nullptr; }
  void finish_long_task() {
    while (has_long_task()) frame();
  }

  void perform(const gui::AnyCommand& command) {
    app().perform(command);
    finish_long_task();
    settle();
  }

  void open(const std::string& file) {
    REQUIRE(app().open(file).empty());
    settle();
  }

  /// After the time that a person needs to see the screen.
  void press(const std::string& key) {
    app().wait_out_press_guard();
    press_at_once(key);
  }

  void press_at_once(const std::string& key) {
    gui::KeyPress press;
    REQUIRE(gui::key_named(key, press));
    input_.key(press, true);
    input_.key(press, false);
    frame();
    settle();
  }

  /// For a test that controls the time between the events.
  gui::Input& input() { return input_; }

  void click(const std::string& id) {
    click_after(id, [this] { app().wait_out_press_guard(); });
  }
  void click_at_once(const std::string& id) {
    click_after(id, [] {});
  }

  /// Presses the left button at the first point, moves through the others, and lets go.
  void drag(const std::vector<scene::Point>& points) {
    input_.mouse_at(points.front());
    frame();
    input_.mouse_button(gui::MouseButton::kLeft, true);
    for (const scene::Point point : points) {
      input_.mouse_at(point);
      frame();
    }
    input_.mouse_button(gui::MouseButton::kLeft, false);
    frame();
    input_.mouse_left();
    settle();
  }

  scene::Size size;

 private:
  /// Calls `wait` before the button goes down, and again before it goes up.
  void click_after(const std::string& id, const std::function<void()>& wait) {
    INFO(id);
    REQUIRE(items().on_screen(id));
    const gui::Item item = *items().find_like(id);
    input_.mouse_at(item.rect.center());
    frame();
    // These may have a button or a node in their middle.
    if ((item.id.starts_with("client/") || item.id == "band/zookeeper") && items().hovered() != item.id) {
      input_.mouse_at({item.rect.x + 8, item.rect.y + 8});
      frame();
    }
    for (const bool is_down : {true, false}) {
      wait();
      input_.mouse_button(gui::MouseButton::kLeft, is_down);
      frame();
    }
    input_.mouse_left();
    settle();
  }

  std::unique_ptr<ImGuiContext, void (*)(ImGuiContext*)> context_{ImGui::CreateContext(), ImGui::DestroyContext};
  gui::startup::Startup startup_;
  gui::Input input_;
};

}  // namespace lockstep::layout_test
