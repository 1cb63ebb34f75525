// A window with OpenGL 3.3 in it and Dear ImGui on top: opening, input, frames, pixels. Knows nothing of what is
// shown.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "gui/backend/fonts.h"
#include "gui/backend/input.h"
#include "gui/backend/input_method.h"
#include "gui/backend/keyboard.h"
#include "scene/palette.h"
#include "scene/scene.h"

struct GLFWwindow;
struct ImFontAtlas;
struct ImGuiContext;

namespace lockstep::gui {

struct WindowOptions {
  std::string title = "Lockstep";
  scene::Size size = {1440, 900};
  std::optional<scene::Point> place = {};  ///< where its content begins; kept only if a screen shows it
  bool fits_screen = false;                ///< is no larger than what the desktop leaves free
  bool scripted = false;  ///< input comes from a script: the mouse and keyboard of the desktop are not heard
  bool scales = false;    ///< `size` is multiplied by the desktop's scale
  bool paints = true;     ///< false: frames are only laid out, and the window needs no OpenGL
};

/// True if LOCKSTEP_NO_PAINT is set, with which tests that read no pixels ask for a window that does not paint.
bool painting_is_optional();

class Window {
 public:
  /// A problem of kind environment if there is no display or no OpenGL 3.3; it says how to get one.
  static scenario::Result<std::unique_ptr<Window>> open(const WindowOptions& options);
  /// A second one, which shows things with the same fonts. Its keyboard is the first one's, and it opens on
  /// another monitor if there is one. Once it has drawn, or is gone, this one takes over again.
  std::unique_ptr<Window> open_beside(const std::string& title, scene::Size size);
  void take_over(bool other_is_gone);
  ~Window();
  Window(const Window&) = delete;
  Window& operator=(const Window&) = delete;

  Input& input() { return input_; }
  Keyboard& keyboard() { return *keyboard_; }
  void mouse_moved(scene::Point to);
  void mouse_entered();
  /// True if keys come through an input method instead of GLFW.
  bool has_input_method() const { return input_method_ != nullptr && input_method_->connected(); }
  bool closing() const;
  void cancel_close();
  void set_title(const std::string& title);
  void resize(scene::Size size);
  /// Covers the screen on which it is, or goes back to where it was.
  void fill_screen(bool fills);
  scene::Size size() const;
  /// Where the window's content begins on the screen.
  scene::Point place() const;
  /// Hears the desktop's mouse and keyboard, from now on.
  void hear_desktop();
  /// How much larger than usual things are on this screen.
  float scale() const;
  /// True while the keyboard is this window's.
  bool focused() const;
  /// Always false on Wayland, which does not tell.
  bool minimized() const { return minimized_; }
  /// Of the fastest screen, in hertz; 0 if it is unknown.
  static int refresh_rate();
  /// Also true if several monitors mirror one screen.
  static bool has_one_screen();
  /// Seconds, from some fixed moment on.
  double now() const;

  /// Takes in what mouse and keyboard did, waiting up to `seconds` for something (0: not at all;
  /// negative: as long as it takes).
  void listen(double seconds);

  void begin_frame(const Fonts& fonts, bool fonts_changed, double seconds);
  void end_frame();
  /// See WindowOptions::paints. If it is false, do not call paint(), paints_in_software() or pixels().
  bool paints() const { return paints_; }
  /// Draws the frame, on what is shown next.
  void paint(scene::Rgb background);
  /// True without a GPU, where painting a frame takes far longer than building it.
  bool paints_in_software() const;
  /// Shows the frame.
  void swap();

  struct Pixels {
    int32_t width = 0;
    int32_t height = 0;
    std::vector<uint8_t> rgb = {};  ///< rows from the top
  };
  /// What the last frame has drawn; before swap().
  Pixels pixels() const;

 private:
  Window(GLFWwindow* window, bool paints);
  void begin_context(ImFontAtlas* fonts);
  void make_current() const;
  void update_geometry() const;
  void fill_screen_on_wayland(bool fills);

  GLFWwindow* window_ = nullptr;
  ImGuiContext* context_ = nullptr;
  bool first_ = true;
  bool paints_ = true;
  mutable scene::Size size_ = {};  ///< the last values before it was minimized
  mutable scene::Point place_ = {};
  scene::Rect usual_ = {};  ///< where it goes back to
  bool fills_screen_ = false;
  bool was_maximized_ = false;  ///< before it filled the screen
  scene::Point last_mouse_ = {};  ///< the last position that GLFW reported
  Input input_;
  std::shared_ptr<Keyboard> keyboard_ = std::make_shared<Keyboard>(input_);
  std::unique_ptr<InputMethod> input_method_;  ///< may be nullptr
  float caret_height_ = 0;
  mutable scene::Size framebuffer_ = {};
  mutable bool geometry_changed_ = true;
  mutable std::optional<scene::Size> announced_size_ = {};  ///< by an event, until the window really has it
  bool minimized_ = false;
};

}  // namespace lockstep::gui
