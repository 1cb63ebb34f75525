// Input methods on Windows. GLFW receives the committed text as characters, so this only switches the input method
// on and off and places its windows.
#include "gui/backend/input_method.h"

#include <windows.h>
// After windows.h.
#include <imm.h>

#include <GLFW/glfw3.h>
#define GLFW_EXPOSE_NATIVE_WIN32
#include <GLFW/glfw3native.h>

namespace lockstep::gui {
namespace {

void enable_input_method(HWND window, bool enabled) {
  ImmAssociateContextEx(window, nullptr, enabled ? IACE_DEFAULT : 0);
}

class WindowsInputMethod final : public InputMethod {
 public:
  explicit WindowsInputMethod(HWND window) : window_(window) { enable_input_method(window_, false); }

  bool connected() const override { return false; }

  void process_events(double seconds) override {
    if (seconds == 0) return glfwPollEvents();
    if (seconds < 0) return glfwWaitEvents();
    glfwWaitEventsTimeout(seconds);
  }

  void set_field(const Field& field) override {
    const bool moved = field.x != field_.x || field.y != field_.y || field.height != field_.height;
    const bool toggled = field.active != field_.active;
    field_ = field;
    if (toggled && !field.active) cancel_composition();
    if (toggled) enable_input_method(window_, field.active);
    if (field.active && (toggled || moved)) place_windows();
  }

 private:
  void cancel_composition() const {
    HIMC context = ImmGetContext(window_);
    if (context == nullptr) return;
    ImmNotifyIME(context, NI_COMPOSITIONSTR, CPS_CANCEL, 0);
    ImmReleaseContext(window_, context);
  }

  /// The text being composed appears at the cursor, and the candidates stay clear of its line.
  void place_windows() const {
    HIMC context = ImmGetContext(window_);
    if (context == nullptr) return;
    const POINT top = {field_.x, field_.y - field_.height};
    COMPOSITIONFORM composition = {.dwStyle = CFS_FORCE_POSITION, .ptCurrentPos = top};
    ImmSetCompositionWindow(context, &composition);
    CANDIDATEFORM candidates = {
        .dwStyle = CFS_EXCLUDE, .ptCurrentPos = top, .rcArea = {top.x, top.y, top.x + 1, field_.y}};
    ImmSetCandidateWindow(context, &candidates);
    ImmReleaseContext(window_, context);
  }

  HWND window_;
  Field field_;
};

}  // namespace

bool InputMethod::init_glfw() {
  // glfwTerminate() would unload this library, in which Wine still runs a thread.
  LoadLibraryExW(L"xinput1_4.dll", nullptr, LOAD_LIBRARY_SEARCH_SYSTEM32);
  return glfwInit() == GLFW_TRUE;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the X11 version keeps the listener.
std::unique_ptr<InputMethod> InputMethod::open(GLFWwindow* window, Listener /*listener*/) {
  return std::make_unique<WindowsInputMethod>(glfwGetWin32Window(window));
}

void InputMethod::disable(GLFWwindow* window) { enable_input_method(glfwGetWin32Window(window), false); }

}  // namespace lockstep::gui
