#include "gui/backend/host_field.h"

#include <emscripten/val.h>
#include <fmt/format.h>

namespace lockstep::gui {

/// See host_field.js.
std::optional<std::string> edit_in_host(const HostField& field) {
  emscripten::val drawn = emscripten::val::object();
  drawn.set("id", field.id);
  drawn.set("text", field.text);
  drawn.set("hint", field.hint);
  drawn.set("selected", field.selected);
  drawn.set("multiline", field.multiline);
  drawn.set("numeric", field.numeric);
  drawn.set("x", field.rect.x);
  drawn.set("y", field.rect.y);
  drawn.set("width", field.rect.w);
  drawn.set("height", field.rect.h);
  drawn.set("px", field.px);
  drawn.set("color", fmt::format("#{:02x}{:02x}{:02x}", field.color.r, field.color.g, field.color.b));
  const emscripten::val text = emscripten::val::global("editField")(drawn);
  return text.isNull() ? std::nullopt : std::optional(text.as<std::string>());
}

}  // namespace lockstep::gui
