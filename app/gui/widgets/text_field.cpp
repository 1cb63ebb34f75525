#include "gui/widgets/text_field.h"

#include <GLFW/glfw3.h>
#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <utility>

#include "base/utf8.h"
#include "gui/backend/host_field.h"
#include "gui/backend/imgui_versions.h"
#include "gui/backend/stand_ins.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

using scene::Rect;
using scene::Role;

/// A single-line InputText drops line breaks, so it gets this paragraph separator instead.
constexpr std::string_view kLineBreak = "\xE2\x80\xA9";

std::string with_replaced(std::string_view text, std::string_view from, std::string_view to) {
  std::string result(text);
  for (size_t at = result.find(from); at != std::string::npos; at = result.find(from, at + to.size()))
    result.replace(at, from.size(), to);
  return result;
}

std::string to_single_line(std::string_view text) { return with_replaced(with_stand_ins(text), "\n", kLineBreak); }
std::string from_single_line(std::string_view text) { return with_replaced(without_stand_ins(text), kLineBreak, "\n"); }

std::string paste_as_line(std::string_view text) {
  return with_stand_ins(with_replaced(text.substr(0, text.find_last_not_of('\n') + 1), "\n", " "));
}

using Convert = std::string (*)(std::string_view);

/// Between the user's text and what InputText edits.
struct Encoding {
  Convert encode = with_stand_ins;
  Convert decode = without_stand_ins;
  Convert paste = paste_as_line;
};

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
  explicit StandInClipboard(Encoding encoding) : encoding_(encoding) { exchange(); }
  ~StandInClipboard() { exchange(); }
  StandInClipboard(const StandInClipboard&) = delete;
  StandInClipboard& operator=(const StandInClipboard&) = delete;

 private:
  static const char* paste(void* user) {
    auto& self = *static_cast<StandInClipboard*>(user);
    const char* text = self.get_(self.user_);
    self.pasted_ = self.encoding_.paste(with_replaced(text == nullptr ? "" : text, "\r\n", "\n"));
    return self.pasted_.c_str();
  }
  static void copy(void* user, const char* text) {
    const auto& self = *static_cast<StandInClipboard*>(user);
    self.set_(self.user_, self.encoding_.decode(text).c_str());
  }
  void exchange() {
    ImGuiIO& io = ImGui::GetIO();
    std::swap(io.GetClipboardTextFn, get_);
    std::swap(io.SetClipboardTextFn, set_);
    std::swap(io.ClipboardUserData, user_);
  }

  Encoding encoding_;
  const char* (*get_)(void*) = paste;
  void (*set_)(void*, const char*) = copy;
  void* user_ = this;
  std::string pasted_;
};

/// Converts the text, and with it the byte offsets of the cursor and the selection.
Typed convert_typed(const Typed& typed, Convert convert) {
  const auto offset = [&](size_t at) { return convert(std::string_view(typed.text).substr(0, at)).size(); };
  Typed converted = {convert(typed.text), offset(typed.cursor)};
  if (typed.anchor) converted.anchor = offset(*typed.anchor);
  return converted;
}

void edit_typed(const std::string& label, Encoding encoding, bool sets_cursor, Typed& typed) {
  const StandInClipboard clipboard(encoding);
  const Typed before = convert_typed(typed, encoding.encode);
  Typed edited = before;
  ImGui::InputText(label.c_str(), &edited.text, ImGuiInputTextFlags_CallbackAlways,
                   sets_cursor ? restore_selection : save_selection, &edited);
  if (edited.text != before.text || edited.cursor != before.cursor || edited.anchor != before.anchor)
    typed = convert_typed(edited, encoding.decode);
}

void edit_in(const FieldSpec& spec, const Rect& box, Encoding encoding, bool moved, Typed& typed) {
  const std::string label = "##" + spec.id;
  const ImGuiID id = ImGui::GetID(label.c_str());
  discard_stale_copy(id, encoding.encode(typed.text));
  const bool gains_focus = follow_focus(id, spec, typed);
  ImGui::SetCursorScreenPos(top_left(box));
  ImGui::SetNextItemWidth(std::max(1.0f, box.w));
  // Regaining the focus must not raise this pane above a dialog that covers it.
  ImGuiWindow& window = *ImGui::GetCurrentWindow();
  const ImGuiWindowFlags flags = window.Flags;
  window.Flags |= ImGuiWindowFlags_NoBringToFrontOnFocus;
  edit_typed(label, encoding, gains_focus || moved, typed);
  window.Flags = flags;
}

void draw_input(const Ui& ui, const FieldSpec& spec, const Rect& box, Typed& typed) {
  if (draw_host_input(ui, spec, box, /*multiline=*/false, typed)) return;
  push_font(ui.fonts.for_text(typed.text, ui.font(kBodyText)).font);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {1, std::floor((box.h - ImGui::GetFontSize()) / 2)});
  ImGui::PushStyleColor(ImGuiCol_FrameBg, IM_COL32_BLACK_TRANS);
  ImGui::PushStyleColor(ImGuiCol_TextSelectedBg, ui.color({.role = Role::kAccent, .opacity = 0.3f}));
  edit_in(spec, box, {}, /*moved=*/false, typed);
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

void draw_field_box(const Ui& ui, const Rect& rect, bool active, bool searches) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddRectFilled(top_left(rect), bottom_right(rect), ui.color(Role::kBackground), ui.em(0.4f));
  ui.outline(rect, active ? Role::kAccent : Role::kLine, ui.em(0.4f));
  if (!searches) return;
  const float icon = ui.em(1);
  draw_icon(list, Icon::kSearch, {rect.x + ui.em(0.6f), rect.center().y - icon / 2, icon, icon},
            ui.color(Role::kTextDim));
}

bool draw_host_input(const Ui& ui, const FieldSpec& spec, const Rect& box, bool multiline, Typed& typed) {
  if (!spec.active) return false;
  const auto edited = edit_in_host({.id = spec.id,
                                    .text = typed.text,
                                    .hint = spec.hint,
                                    .selected = typed.anchor.has_value(),
                                    .rect = visible_part(box),
                                    .px = ui.font(kBodyText).px,
                                    .color = ui.palette.color(kBodyText.ink),
                                    .multiline = multiline,
                                    .numeric = spec.numeric});
  if (!edited) return false;
  if (*edited != typed.text) typed = {*edited, edited->size()};
  request_text_input();
  ImGui::SetCursorScreenPos(top_left(box));
  ImGui::Dummy({box.w, box.h});
  ui.items.add({.id = spec.id, .rect = visible_part(box), .text = typed.text});
  return true;
}

void edit_unseen(const Ui& ui, const FieldSpec& spec, const Rect& caret, bool moved, Typed& typed) {
  push_font(ui.fonts.at(ui.font(kBodyText)).font);
  ImGui::PushStyleVar(ImGuiStyleVar_Alpha, 0.0f);
  edit_in(spec, caret, {to_single_line, from_single_line, to_single_line}, moved, typed);
  ImGui::PopStyleVar();
  ImGui::PopFont();
}

bool text_field(const Ui& ui, const FieldSpec& spec, Rect rect, Typed& typed) {
  const std::string was = typed.text;
  draw_field_box(ui, rect, spec.active, spec.searches);
  const ButtonSpec clear = {.id = spec.id + "/clear", .text = "×", .frame = false};
  const scene::Size size = button_size(ui, clear);
  const float before = ui.em(spec.searches ? 2.1f : 0.6f);
  const Rect inner = {rect.x + before, rect.y, rect.w - before - ui.em(0.3f) - size.w, rect.h};
  draw_input(ui, spec, inner, typed);
  const Rect end = {inner.right(), rect.center().y - size.h / 2, size.w, size.h};
  if (!typed.text.empty() && button(ui, clear, end)) typed = {};
  return typed.text != was;
}

bool form_field(const Ui& ui, FieldSpec spec, Typed& typed) {
  const scene::Rect rect = cursor_row(ui.em(kFieldEm));
  spec.searches = false;
  const bool changed = text_field(ui, spec, rect, typed);
  ImGui::SetCursorScreenPos(top_left(rect));
  take_row(rect.h);
  return changed;
}

}  // namespace lockstep::gui
