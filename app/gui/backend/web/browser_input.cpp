#include "gui/backend/web/browser_input.h"

#include <GLFW/glfw3.h>
#include <emscripten/bind.h>
#include <imgui.h>

#include "base/utf8.h"

namespace lockstep::gui {

BrowserInput::BrowserInput() {
  ImGuiIO& io = ImGui::GetIO();
  io.ClipboardUserData = &pasted_;
  io.GetClipboardTextFn = [](void* pasted) { return static_cast<std::string*>(pasted)->c_str(); };
  io.SetClipboardTextFn = [](void* /*pasted*/, const char* text) {
    emscripten::val::global("copyText")(std::string(text));
  };
}

void BrowserInput::modifiers(bool ctrl, bool shift) {
  events_.key({.key = GLFW_KEY_LEFT_CONTROL}, ctrl);
  events_.key({.key = GLFW_KEY_LEFT_SHIFT}, shift);
}

void BrowserInput::touch_only(bool on) {
  ImGuiConfigFlags& flags = ImGui::GetIO().ConfigFlags;
  flags = on ? flags | ImGuiConfigFlags_IsTouchScreen : flags & ~ImGuiConfigFlags_IsTouchScreen;
}

void BrowserInput::press(const std::string& name) {
  KeyPress key;
  if (!key_named(name, key) || key.key == 0) return;
  events_.key(key, true);
  events_.key(key, false);
}

void BrowserInput::type(const std::string& text) {
  for (size_t at = 0; at < text.size();) events_.character(next_code(text, at));
}

void BrowserInput::paste(const std::string& text) {
  pasted_ = text;
  press("ctrl+v");
}

EMSCRIPTEN_BINDINGS(input) {
  emscripten::class_<BrowserInput>("Input")
      .constructor()
      .function("pending", &BrowserInput::pending)
      .function("move", &BrowserInput::move)
      .function("leave", &BrowserInput::leave)
      .function("button", &BrowserInput::button)
      .function("wheel", &BrowserInput::wheel)
      .function("modifiers", &BrowserInput::modifiers)
      .function("touchOnly", &BrowserInput::touch_only)
      .function("press", &BrowserInput::press)
      .function("type", &BrowserInput::type)
      .function("paste", &BrowserInput::paste)
      .function("drop", &BrowserInput::drop);
}

}  // namespace lockstep::gui
