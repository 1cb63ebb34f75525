#include "gui/backend/window.h"

#include <glad/gl.h>
#include <imgui.h>
#include <imgui_impl_opengl3.h>
// After glad.
#include <GLFW/glfw3.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "base/utf8.h"
#include "gui/backend/graphics.h"
#include "gui/backend/imgui_versions.h"
#include "platform/system.h"

namespace lockstep::gui {
namespace {

Window& owner_of(GLFWwindow* window) { return *static_cast<Window*>(glfwGetWindowUserPointer(window)); }
Input& input_of(GLFWwindow* window) { return owner_of(window).input(); }

bool is_on_wayland() {
#ifdef GLFW_PLATFORM_WAYLAND
  return glfwGetPlatform() == GLFW_PLATFORM_WAYLAND;
#else
  return false;
#endif
}

/// Wayland scales a window's coordinates. Lockstep lays out in pixels there too, so that its glyphs are sharp.
float pixels_per_coordinate(GLFWwindow* window) {
  if (!is_on_wayland()) return 1;
  int coordinates = 0;
  int pixels = 0;
  glfwGetWindowSize(window, &coordinates, nullptr);
  glfwGetFramebufferSize(window, &pixels, nullptr);
  return coordinates > 0 && pixels > 0 ? static_cast<float>(pixels) / static_cast<float>(coordinates) : 1;
}

scene::Point pointer_at(GLFWwindow* window, double x, double y) {
  const float factor = pixels_per_coordinate(window);
  return {factor * static_cast<float>(x), factor * static_cast<float>(y)};
}

KeyPress press_of(int key, int mods) {
  return {.key = key,
          .ctrl = (mods & GLFW_MOD_CONTROL) != 0,
          .shift = (mods & GLFW_MOD_SHIFT) != 0,
          .alt = (mods & GLFW_MOD_ALT) != 0};
}

void send_key(Keyboard& keyboard, int key, int mods, bool down) {
  const char* label = glfwGetKeyName(key, 0);
  keyboard.key(press_of(key, mods), label == nullptr ? 0 : character_at(label, 0).code, down);
}

/// Shift and Ctrl always come from GLFW, which keeps them in order with the mouse.
bool modifies_mouse(int key) {
  return key == GLFW_KEY_LEFT_SHIFT || key == GLFW_KEY_RIGHT_SHIFT || key == GLFW_KEY_LEFT_CONTROL ||
         key == GLFW_KEY_RIGHT_CONTROL;
}

void on_key(GLFWwindow* window, int key, int, int action, int mods) {
  Window& owner = owner_of(window);
  if (key == GLFW_KEY_UNKNOWN || (owner.has_input_method() && !modifies_mouse(key))) return;
  send_key(owner.keyboard(), key, mods, action != GLFW_RELEASE);
}

void on_character(GLFWwindow* window, unsigned int character) {
  Window& owner = owner_of(window);
  if (!owner.has_input_method()) owner.keyboard().character(character);
}

void on_button(GLFWwindow* window, int button, int action, int) {
  if (button > GLFW_MOUSE_BUTTON_MIDDLE) return;
  double x = 0;
  double y = 0;
  glfwGetCursorPos(window, &x, &y);
  input_of(window).mouse_at(pointer_at(window, x, y));
  input_of(window).mouse_button(static_cast<MouseButton>(button), action == GLFW_PRESS);
}

void listen_to_desktop(GLFWwindow* window) {
  glfwSetKeyCallback(window, on_key);
  glfwSetCharCallback(window, on_character);
  glfwSetMouseButtonCallback(window, on_button);
  glfwSetCursorPosCallback(window, [](GLFWwindow* w, double x, double y) {
    owner_of(w).mouse_moved(pointer_at(w, x, y));
  });
  glfwSetCursorEnterCallback(window, [](GLFWwindow* w, int entered) {
    if (entered == GLFW_FALSE) return input_of(w).mouse_left();
    owner_of(w).mouse_entered();
  });
  glfwSetDropCallback(window, [](GLFWwindow* w, int count, const char** files) {
    if (count > 0) input_of(w).drop(files[count - 1]);
  });
  glfwSetScrollCallback(window, [](GLFWwindow* w, double x, double y) {
    input_of(w).wheel({static_cast<float>(x), static_cast<float>(y)});
  });
}

/// Empty for a monitor that has just been unplugged, which has no video mode.
scene::Rect place_of(GLFWmonitor* monitor) {
  int x = 0;
  int y = 0;
  glfwGetMonitorPos(monitor, &x, &y);
  const GLFWvidmode* mode = glfwGetVideoMode(monitor);
  if (mode == nullptr) return {};
  return {static_cast<float>(x), static_cast<float>(y), static_cast<float>(mode->width),
          static_cast<float>(mode->height)};
}

/// The screen that shows this point; the first if none does; nullptr: there is none.
GLFWmonitor* monitor_at(scene::Point point) {
  int count = 0;
  GLFWmonitor** monitors = glfwGetMonitors(&count);
  for (int i = 0; i < count; ++i) {
    if (place_of(monitors[i]).contains(point)) return monitors[i];
  }
  return count == 0 ? nullptr : monitors[0];
}

/// `used` itself if it is the only one.
GLFWmonitor* monitor_other_than(GLFWmonitor* used) {
  int count = 0;
  GLFWmonitor** monitors = glfwGetMonitors(&count);
  for (int i = 0; i < count; ++i) {
    if (monitors[i] != used) return monitors[i];
  }
  return used;
}

/// As much of this size as the screen has room for, where no panel of the desktop stands.
scene::Size fitting(scene::Size size, GLFWmonitor* monitor) {
  if (monitor == nullptr) return size;
  int x = 0, y = 0, w = 0, h = 0;
  glfwGetMonitorWorkarea(monitor, &x, &y, &w, &h);
  if (is_on_wayland()) {
    // There, GLFW reports the whole monitor in pixels. The margin is for panels and the title bar.
    constexpr float kUsableShare = 0.85f;
    float scale = 1;
    glfwGetMonitorContentScale(monitor, nullptr, &scale);
    w = static_cast<int>(static_cast<float>(w) * kUsableShare / scale);
    h = static_cast<int>(static_cast<float>(h) * kUsableShare / scale);
  }
  return w > 0 && h > 0 ? scene::Size{std::min(size.w, static_cast<float>(w)), std::min(size.h, static_cast<float>(h))}
                        : size;
}

/// Windows has no window manager that would keep a new window and its title bar on the screen.
void center_in_work_area(GLFWwindow* window, GLFWmonitor* monitor) {
  if (!platform::kIsWindows || monitor == nullptr) return;
  int x = 0, y = 0, room_w = 0, room_h = 0;
  glfwGetMonitorWorkarea(monitor, &x, &y, &room_w, &room_h);
  int left = 0, top = 0, right = 0, bottom = 0;
  glfwGetWindowFrameSize(window, &left, &top, &right, &bottom);
  room_w -= left + right;
  room_h -= top + bottom;
  if (room_w <= 0 || room_h <= 0) return;
  int w = 0, h = 0;
  glfwGetWindowSize(window, &w, &h);
  w = std::min(w, room_w);
  h = std::min(h, room_h);
  glfwSetWindowPos(window, x + left + (room_w - w) / 2, y + top + (room_h - h) / 2);
  glfwSetWindowSize(window, w, h);
}

/// Window coordinates per unscaled pixel. Wayland scales the coordinates itself.
float coordinate_scale(GLFWmonitor* monitor) {
  if (is_on_wayland()) return 1;
  float scale = 1;
  if (monitor != nullptr) glfwGetMonitorContentScale(monitor, nullptr, &scale);
  return std::max(1.0f, scale);
}

int monitor_count() {
  int count = 0;
  glfwGetMonitors(&count);
  return count;
}

/// With GLFW_SCALE_TO_MONITOR, Windows scales a new window, and again when it moves to `monitor`. Its size has been
/// scaled already.
void set_size_on(GLFWmonitor* monitor, GLFWwindow* window, scene::Size size) {
  if (!platform::kIsWindows || monitor == nullptr) return;
  const scene::Rect screen = place_of(monitor);
  if (screen.w <= 0) return;
  glfwSetWindowSize(window, static_cast<int>(screen.w / 2), static_cast<int>(screen.h / 2));
  glfwSetWindowPos(window, static_cast<int>(screen.x + screen.w / 8), static_cast<int>(screen.y + screen.h / 8));
  glfwSetWindowSize(window, static_cast<int>(size.w), static_cast<int>(size.h));
}

bool is_shown(scene::Point point) {
  GLFWmonitor* monitor = monitor_at(point);
  return monitor != nullptr && place_of(monitor).contains(point);
}

}  // namespace

bool painting_is_optional() { return std::getenv("LOCKSTEP_NO_PAINT") != nullptr; }

Window::Window(GLFWwindow* window, bool paints) : window_(window), paints_(paints) {
  glfwSetWindowUserPointer(window, this);
  const auto changed = [](GLFWwindow* w, int, int) { owner_of(w).geometry_changed_ = true; };
  glfwSetWindowPosCallback(window, changed);
  glfwSetWindowSizeCallback(window, [](GLFWwindow* w, int width, int height) {
    owner_of(w).announced_size_ = scene::Size{static_cast<float>(width), static_cast<float>(height)};
  });
  glfwSetFramebufferSizeCallback(window, changed);
  glfwSetWindowIconifyCallback(window, [](GLFWwindow* w, int iconified) { owner_of(w).minimized_ = iconified != 0; });
}

scenario::Result<std::unique_ptr<Window>> Window::open(const WindowOptions& options) {
  if (const auto problem = start_graphics()) return *problem;
  GLFWmonitor* monitor = monitor_at(options.place.value_or(scene::Point{}));
  const float factor = options.scales ? coordinate_scale(monitor) : 1;
  scene::Size size = {options.size.w * factor, options.size.h * factor};
  if (options.fits_screen) size = fitting(size, monitor);
  // On X11, all monitors have one scale.
  glfwWindowHint(GLFW_SCALE_TO_MONITOR, platform::kIsWindows && options.scales ? GLFW_TRUE : GLFW_FALSE);
  const auto created =
      options.paints ? create_opengl_window(size, options.title) : create_plain_window(size, options.title);
  if (!created) return created.problems();
  GLFWwindow* handle = created.value();
  if (options.scales) set_size_on(monitor, handle, size);
  // A script's frames must not wait for a screen. Wayland never tears, and would keep a hidden window waiting.
  if (options.paints) glfwSwapInterval(options.scripted || is_on_wayland() ? 0 : 1);
  std::unique_ptr<Window> window(new Window(handle, options.paints));
  if (!options.scripted) window->hear_desktop();
  if (options.fits_screen) center_in_work_area(handle, monitor);
  glfwShowWindow(handle);
  if (options.place && is_shown(*options.place))
    glfwSetWindowPos(handle, static_cast<int>(options.place->x), static_cast<int>(options.place->y));
  window->begin_context(nullptr);
  return window;
}

std::unique_ptr<Window> Window::open_beside(const std::string& title, scene::Size size) {
  GLFWmonitor* monitor = monitor_other_than(fills_screen_ ? monitor_at(usual_.center()) : nullptr);
  const float factor = scale() / pixels_per_coordinate(window_);
  size = fitting({size.w * factor, size.h * factor}, monitor);
  glfwWindowHint(GLFW_VISIBLE, GLFW_FALSE);
  GLFWwindow* const shares_with = paints_ ? window_ : nullptr;
  GLFWwindow* handle =
      glfwCreateWindow(static_cast<int>(size.w), static_cast<int>(size.h), title.c_str(), nullptr, shares_with);
  if (handle == nullptr) return nullptr;
  std::unique_ptr<Window> window(new Window(handle, paints_));
  window->first_ = false;
  window->keyboard_ = keyboard_;
  listen_to_desktop(handle);
  InputMethod::disable(handle);
  set_size_on(monitor, handle, size);
  if (monitor != nullptr) {
    const scene::Point center = place_of(monitor).center();
    glfwSetWindowPos(handle, static_cast<int>(center.x - size.w / 2), static_cast<int>(center.y - size.h / 2));
  }
  center_in_work_area(handle, monitor);
  glfwShowWindow(handle);
  ImFontAtlas* fonts = ImGui::GetIO().Fonts;
  if (paints_) {
    glfwMakeContextCurrent(handle);
    glfwSwapInterval(0);  // One window that waits for a screen is enough.
  }
  window->begin_context(fonts);
  make_current();
  return window;
}

/// `fonts`: another window's; nullptr: its own.
void Window::begin_context(ImFontAtlas* fonts) {
  context_ = ImGui::CreateContext(fonts);
  ImGui::SetCurrentContext(context_);
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ConfigInputTextCursorBlink = false;  // nothing moves by itself
  io.ClipboardUserData = this;
  io.GetClipboardTextFn = [](void* of) {
    return glfwGetClipboardString(static_cast<Window*>(of)->window_);
  };
  io.SetClipboardTextFn = [](void* of, const char* text) {
    glfwSetClipboardString(static_cast<Window*>(of)->window_, text);
  };
  if (paints_) ImGui_ImplOpenGL3_Init("#version 330 core");
}

void Window::make_current() const {
  if (paints_) glfwMakeContextCurrent(window_);
  ImGui::SetCurrentContext(context_);
}

/// The fonts' picture went with the other window: the last one that was opened had made it.
void Window::take_over(bool other_is_gone) {
  make_current();
  if (other_is_gone && paints_) upload_font_texture();
}

Window::~Window() {
  input_method_.reset();
  make_current();
  if (paints_) ImGui_ImplOpenGL3_Shutdown();
  ImGui::DestroyContext(context_);
  glfwDestroyWindow(window_);
  if (first_) glfwTerminate();
}

void Window::mouse_moved(scene::Point to) {
  last_mouse_ = to;
  input_.mouse_at(to);
}

/// GLFW reports no position if the mouse returns to where it last was, as after a window manager's grab.
void Window::mouse_entered() { input_.mouse_at(last_mouse_); }

bool Window::closing() const { return glfwWindowShouldClose(window_) != GLFW_FALSE; }
void Window::cancel_close() { glfwSetWindowShouldClose(window_, GLFW_FALSE); }
void Window::set_title(const std::string& title) { glfwSetWindowTitle(window_, title.c_str()); }
double Window::now() const { return glfwGetTime(); }

void Window::resize(scene::Size size) {
  const float factor = pixels_per_coordinate(window_);
  glfwSetWindowSize(window_, static_cast<int>(size.w / factor), static_cast<int>(size.h / factor));
  geometry_changed_ = true;
}

/// On Windows, GLFW's full screen stays above all other windows, so Alt+Tab would show nothing. A borderless window
/// covers the screen there.
void Window::fill_screen(bool fills) {
  if (fills == fills_screen_) return;
  if (is_on_wayland()) return fill_screen_on_wayland(fills);
  const auto move_to = [this](const scene::Rect& rect, bool decorated) {
    const auto whole = [](float n) { return static_cast<int>(n); };
    glfwSetWindowAttrib(window_, GLFW_DECORATED, decorated ? GLFW_TRUE : GLFW_FALSE);
    glfwSetWindowMonitor(window_, nullptr, whole(rect.x), whole(rect.y), whole(rect.w), whole(rect.h), GLFW_DONT_CARE);
    geometry_changed_ = true;
  };
  if (!fills) {
    fills_screen_ = false;
    move_to(usual_, true);
    if (was_maximized_) glfwMaximizeWindow(window_);
    return;
  }
  was_maximized_ = platform::kIsWindows && glfwGetWindowAttrib(window_, GLFW_MAXIMIZED) == GLFW_TRUE;
  if (was_maximized_) glfwRestoreWindow(window_);
  const scene::Rect here = {place().x, place().y, size().w, size().h};
  GLFWmonitor* monitor = monitor_at(here.center());
  const GLFWvidmode* mode = monitor == nullptr ? nullptr : glfwGetVideoMode(monitor);
  if (mode == nullptr) return;
  // The window manager may not yet have restored the window from the last time.
  const bool is_still_full = here.w >= place_of(monitor).w && here.h >= place_of(monitor).h;
  if (!is_still_full || usual_.w <= 0) usual_ = here;
  fills_screen_ = true;
  if (platform::kIsWindows) return move_to(place_of(monitor), false);
  glfwSetWindowMonitor(window_, monitor, 0, 0, mode->width, mode->height, mode->refreshRate);
  geometry_changed_ = true;
}

/// Wayland does not say which monitor a window is on. With several, only maximizing keeps it there.
void Window::fill_screen_on_wayland(bool fills) {
  fills_screen_ = fills;
  const float factor = pixels_per_coordinate(window_);
  const GLFWvidmode* mode = monitor_count() == 1 ? glfwGetVideoMode(glfwGetPrimaryMonitor()) : nullptr;
  if (glfwGetWindowMonitor(window_) != nullptr) {
    glfwSetWindowMonitor(window_, nullptr, 0, 0, static_cast<int>(usual_.w), static_cast<int>(usual_.h), GLFW_DONT_CARE);
  } else if (!fills) {
    glfwSetWindowAttrib(window_, GLFW_DECORATED, GLFW_TRUE);
    if (!was_maximized_) glfwRestoreWindow(window_);
  } else if (mode != nullptr) {
    usual_ = {0, 0, size().w / factor, size().h / factor};
    glfwSetWindowMonitor(window_, glfwGetPrimaryMonitor(), 0, 0, mode->width, mode->height, mode->refreshRate);
  } else {
    was_maximized_ = glfwGetWindowAttrib(window_, GLFW_MAXIMIZED) == GLFW_TRUE;
    glfwSetWindowAttrib(window_, GLFW_DECORATED, GLFW_FALSE);
    glfwMaximizeWindow(window_);
  }
  geometry_changed_ = true;
}

/// Each query is a round trip to the X server, so the results are kept until the window moves or is resized.
void Window::update_geometry() const {
  if (!std::exchange(geometry_changed_, false) && !announced_size_) return;
  int x = 0;
  int y = 0;
  // On Windows, a minimized window has no size and is far off the screen.
  glfwGetWindowSize(window_, &x, &y);
  if (x > 0 && y > 0) size_ = {static_cast<float>(x), static_cast<float>(y)};
  // A window manager may announce a size before it resizes the window, and GLFW then reports no second change.
  if (announced_size_ == scene::Size{static_cast<float>(x), static_cast<float>(y)}) announced_size_.reset();
  glfwGetWindowPos(window_, &x, &y);
  if (!platform::kIsWindows || glfwGetWindowAttrib(window_, GLFW_ICONIFIED) == GLFW_FALSE)
    place_ = {static_cast<float>(x), static_cast<float>(y)};
  glfwGetFramebufferSize(window_, &x, &y);
  framebuffer_ = {static_cast<float>(x), static_cast<float>(y)};
  if (is_on_wayland() && x > 0 && y > 0) size_ = framebuffer_;
}

scene::Size Window::size() const {
  update_geometry();
  return size_;
}

scene::Point Window::place() const {
  update_geometry();
  return place_;
}

void Window::hear_desktop() {
  listen_to_desktop(window_);
  if (input_method_ != nullptr) return;
  const auto key = [this](int code, int mods, bool down) {
    if (!modifies_mouse(code)) send_key(*keyboard_, code, mods, down);
  };
  input_method_ = InputMethod::open(window_, {.key = key,
                                              .character = [this](uint32_t code) { keyboard_->character(code); },
                                              .ready = [this] { return !input_.command_pending(); }});
}

float Window::scale() const {
  if (is_on_wayland()) return pixels_per_coordinate(window_);
  float x = 1;
  float y = 1;
  glfwGetWindowContentScale(window_, &x, &y);
  update_geometry();
  // Where the framebuffer is finer than the window's coordinates, Dear ImGui scales by itself.
  return framebuffer_.w > size_.w + 1 ? 1 : std::max(1.0f, y);
}

bool Window::focused() const { return glfwGetWindowAttrib(window_, GLFW_FOCUSED) == GLFW_TRUE; }

bool Window::has_one_screen() {
  int count = 0;
  GLFWmonitor** monitors = glfwGetMonitors(&count);
  for (int i = 1; i < count; ++i) {
    if (!place_of(monitors[0]).contains(place_of(monitors[i]).center())) return false;
  }
  return true;
}

int Window::refresh_rate() {
  int count = 0;
  GLFWmonitor** monitors = glfwGetMonitors(&count);
  int fastest = 0;
  for (int i = 0; i < count; ++i) {
    if (const GLFWvidmode* mode = glfwGetVideoMode(monitors[i])) fastest = std::max(fastest, mode->refreshRate);
  }
  return fastest;
}

void Window::listen(double seconds) {
  if (input_method_ != nullptr) return input_method_->process_events(seconds);
  if (seconds == 0) return glfwPollEvents();
  if (seconds < 0) return glfwWaitEvents();
  glfwWaitEventsTimeout(seconds);
}

void Window::begin_frame(const Fonts& fonts, bool fonts_changed, double seconds) {
  make_current();
  ImGuiIO& io = ImGui::GetIO();
  if (fonts_changed) {
    if (paints_) upload_font_texture();
    io.FontDefault = fonts.at({scene::Font::kSans, 0}).font;
  }
  follow_default_font_size();
  const scene::Size at = size();
  io.DisplaySize = ImVec2(at.w, at.h);
  if (at.w > 0 && at.h > 0 && framebuffer_.w > 0 && framebuffer_.h > 0) {
    io.DisplayFramebufferScale = ImVec2(framebuffer_.w / at.w, framebuffer_.h / at.h);
  }
  io.DeltaTime = static_cast<float>(std::max(seconds, 1e-4));
  input_.next_frame(io);
  if (paints_) ImGui_ImplOpenGL3_NewFrame();
  ImGui::NewFrame();
  caret_height_ = fonts.body().size;
}

void Window::end_frame() {
  ImGui::Render();
  if (input_method_ == nullptr) return;
  const scene::Point caret = caret_position();
  input_method_->set_field({text_field_is_active(), static_cast<int>(caret.x),
                            static_cast<int>(caret.y + caret_height_), static_cast<int>(caret_height_)});
}

void Window::paint(scene::Rgb background) {
  update_geometry();
  glViewport(0, 0, static_cast<int>(framebuffer_.w), static_cast<int>(framebuffer_.h));
  glClearColor(static_cast<float>(background.r) / 255, static_cast<float>(background.g) / 255,
               static_cast<float>(background.b) / 255, 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
}

bool Window::paints_in_software() const {
  const std::string renderer = opengl_text(GL_RENDERER);
  return renderer.starts_with("llvmpipe") || renderer.starts_with("softpipe");
}

void Window::swap() {
  if (paints_) glfwSwapBuffers(window_);
}

Window::Pixels Window::pixels() const {
  Pixels pixels;
  glfwGetFramebufferSize(window_, &pixels.width, &pixels.height);
  const auto row = static_cast<size_t>(pixels.width) * 3;
  const auto rows = static_cast<size_t>(pixels.height);
  std::vector<uint8_t> upside_down(row * rows);
  glPixelStorei(GL_PACK_ALIGNMENT, 1);
  glReadPixels(0, 0, pixels.width, pixels.height, GL_RGB, GL_UNSIGNED_BYTE, upside_down.data());
  pixels.rgb.resize(row * rows);
  for (size_t y = 0; y < rows; ++y) {
    std::copy_n(upside_down.begin() + static_cast<ptrdiff_t>((rows - 1 - y) * row), row,
                pixels.rgb.begin() + static_cast<ptrdiff_t>(y * row));
  }
  return pixels;
}

}  // namespace lockstep::gui
