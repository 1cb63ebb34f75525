#include "gui/widgets/text_field.h"

#include <GLFW/glfw3.h>
#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <utility>

#include "base/utf8.h"
#include "gui/backend/imgui_versions.h"
#include "gui/backend/stand_ins.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

using scene::Rect;
using scene::Role;

void draw_box(const Ui& ui, const Rect& rect, bool active, bool searches) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddRectFilled(top_left(rect), bottom_right(rect), ui.color(Role::kBackground), ui.em(0.4f));
  list.AddRect(top_left(rect), bottom_right(rect), ui.color(active ? Role::kAccent : Role::kLine), ui.em(0.4f));
  if (!searches) return;
  const float icon = ui.em(1);
  draw_icon(list, Icon::kSearch, {rect.x + ui.em(0.6f), rect.center().y - icon / 2, icon, icon},
            ui.color(Role::kTextDim));
}

/// InputText edits its own copy of the text, which must be discarded if the caller has replaced the original.
void discard_stale_copy(ImGuiID id, const std::string& text) {
  ImGuiInputTextState* state = ImGui::GetInputTextState(id);
  if (state == nullptr || state->TextA.empty() || text == state->TextA.Data) return;
  state->ID = 0;
  if (ImGui::GetActiveID() == id) ImGui::ClearActiveID();
}

int restore_selection(ImGuiInputTextCallbackData* data) {
  const Typed& typed = *static_cast<const Typed*>(data->UserData);
  data->CursorPos = data->SelectionEnd = std::min(static_cast<int>(typed.cursor), data->BufTextLen);
  data->SelectionStart = std::min(static_cast<int>(typed.anchor.value_or(typed.cursor)), data->BufTextLen);
  return 0;
}

int save_selection(ImGuiInputTextCallbackData* data) {
  Typed& typed = *static_cast<Typed*>(data->UserData);
  typed.cursor = static_cast<size_t>(data->CursorPos);
  typed.anchor.reset();
  if (data->HasSelection()) typed.anchor = static_cast<size_t>(data->SelectionStart);
  return 0;
}

/// InputText ignores the characters of the frame that activates it.
void insert_pending_characters(Typed& typed) {
  for (const ImWchar code : ImGui::GetIO().InputQueueCharacters) {
    const std::string bytes = without_stand_ins(utf8(code));
    const size_t at = floor_character_boundary(typed.text, typed.cursor);
    typed = {typed.text.insert(at, bytes), at + bytes.size()};
  }
}

/// Makes Dear ImGui's focus follow `spec.active`. True if the field gains it now.
bool follow_focus(ImGuiID id, const FieldSpec& spec, Typed& typed) {
  const bool clicking = ImGui::IsAnyMouseDown();
  if (!spec.active) {
    if (ImGui::GetActiveID() == id && !clicking) ImGui::ClearActiveID();
    return false;
  }
  request_text_input();  // also while a button is held or the field is scrolled out of view
  if (clicking || ImGui::IsAnyItemActive() || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return false;
  if (ImGui::GetIO().WantTextInput && !spec.fresh && !ImGui::IsWindowAppearing()) insert_pending_characters(typed);
  activate_input(id);
  return true;
}

/// While this exists, Dear ImGui pastes text with stand-ins and copies it without them.
class StandInClipboard {
 public:
  StandInClipboard() { exchange(); }
  ~StandInClipboard() { exchange(); }
  StandInClipboard(const StandInClipboard&) = delete;
  StandInClipboard& operator=(const StandInClipboard&) = delete;

 private:
  static const char* paste(void* user) {
    auto& self = *static_cast<StandInClipboard*>(user);
    const char* text = self.get_(self.user_);
    self.pasted_ = with_stand_ins(text == nullptr ? "" : text);
    return self.pasted_.c_str();
  }
  static void copy(void* user, const char* text) {
    const auto& self = *static_cast<StandInClipboard*>(user);
    self.set_(self.user_, without_stand_ins(text).c_str());
  }
  void exchange() {
    ImGuiIO& io = ImGui::GetIO();
    std::swap(io.GetClipboardTextFn, get_);
    std::swap(io.SetClipboardTextFn, set_);
    std::swap(io.ClipboardUserData, user_);
  }

  const char* (*get_)(void*) = paste;
  void (*set_)(void*, const char*) = copy;
  void* user_ = this;
  std::string pasted_;
};

/// Converts the text, and with it the byte offsets of the cursor and the selection.
Typed convert_typed(const Typed& typed, std::string (*convert)(std::string_view)) {
  const auto offset = [&](size_t at) { return convert(std::string_view(typed.text).substr(0, at)).size(); };
  Typed converted = {convert(typed.text), offset(typed.cursor)};
  if (typed.anchor) converted.anchor = offset(*typed.anchor);
  return converted;
}

void edit_typed(const std::string& label, bool gains_focus, Typed& typed) {
  const StandInClipboard clipboard;
  const Typed before = convert_typed(typed, with_stand_ins);
  Typed edited = before;
  ImGui::InputText(label.c_str(), &edited.text, ImGuiInputTextFlags_CallbackAlways,
                   gains_focus ? restore_selection : save_selection, &edited);
  if (edited.text != before.text || edited.cursor != before.cursor || edited.anchor != before.anchor)
    typed = convert_typed(edited, without_stand_ins);
}

void draw_input(const Ui& ui, const FieldSpec& spec, const Rect& box, Typed& typed) {
  const std::string label = "##" + spec.id;
  const ImGuiID id = ImGui::GetID(label.c_str());
  discard_stale_copy(id, with_stand_ins(typed.text));
  const bool gains_focus = follow_focus(id, spec, typed);

  push_font(ui.fonts.for_text(typed.text, ui.font(kBodyText)).font);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {1, std::floor((box.h - ImGui::GetFontSize()) / 2)});
  ImGui::PushStyleColor(ImGuiCol_FrameBg, IM_COL32_BLACK_TRANS);
  ImGui::PushStyleColor(ImGuiCol_TextSelectedBg, ui.color({.role = Role::kAccent, .opacity = 0.3f}));
  ImGui::SetCursorScreenPos(top_left(box));
  ImGui::SetNextItemWidth(std::max(1.0f, box.w));
  // Regaining the focus must not raise this pane above a dialog that covers it.
  ImGuiWindow& window = *ImGui::GetCurrentWindow();
  const ImGuiWindowFlags flags = window.Flags;
  window.Flags |= ImGuiWindowFlags_NoBringToFrontOnFocus;
  edit_typed(label, gains_focus, typed);
  window.Flags = flags;
  ImGui::PopStyleColor(2);
  ImGui::PopStyleVar();
  ImGui::PopFont();

  ui.items.add({.id = spec.id, .rect = visible_part(box), .text = typed.text});
  if (const std::string missing = ui.fonts.missing(typed.text, ui.font(kBodyText)); !missing.empty()) {
    ui.items.draw({.text = typed.text, .rect = box, .sight = box, .missing = missing});
  }
  if (ImGui::IsItemHovered()) ui.items.hover(spec.id);
  const float indent = ui.em(0.2f);
  if (typed.text.empty()) ui.text(spec.hint, {box.x + indent, box.y, box.w, box.h}, kDimText);
}

}  // namespace

bool is_typing(const KeyPress& press) {
  if (press.character != 0 || is_editing_key(press)) return true;
  const bool function = press.key >= GLFW_KEY_F1 && press.key <= GLFW_KEY_F25;
  return !press.ctrl && !press.alt && press.key != GLFW_KEY_ESCAPE && !function;
}

bool text_field(const Ui& ui, const FieldSpec& spec, Rect rect, Typed& typed) {
  const std::string was = typed.text;
  draw_box(ui, rect, spec.active, spec.searches);
  const ButtonSpec clear = {.id = spec.id + "/clear", .text = "×", .frame = false};
  const scene::Size size = button_size(ui, clear);
  const float before = ui.em(spec.searches ? 2.1f : 0.6f);
  const Rect inner = {rect.x + before, rect.y, rect.w - before - ui.em(0.3f) - size.w, rect.h};
  draw_input(ui, spec, inner, typed);
  const Rect end = {inner.right(), rect.center().y - size.h / 2, size.w, size.h};
  if (!typed.text.empty() && button(ui, clear, end)) typed = {};
  return typed.text != was;
}

}  // namespace lockstep::gui
