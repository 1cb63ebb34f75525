#include "gui/sandbox/field_view.h"

#include <algorithm>

#include "gui/sandbox/scenario_edits.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "recipes/passwords.h"

namespace lockstep::gui {
namespace {

using nlohmann::json;

bool is_switch(const FormField& field) { return field.schema->at("type") == "boolean"; }

std::string choice_label(const Frame& frame, const FormField& field, const json& choice) {
  return frame.words(field.label_key() + "." + choice.get<std::string>());
}

/// Passwords are shown only while their field is edited.
FormField with_masked_commands(FormField field) {
  if (field.member != "commands" || !field.value.is_array()) return field;
  for (json& command : field.value) command = recipes::masked_command(command.get<std::string>());
  return field;
}

std::string value_label(const Frame& frame, const FormField& field) {
  if (field.mixed) return frame.words("sandbox.mixed");
  if (is_switch(field)) return frame.words(field.value == true ? "sandbox.on" : "sandbox.off");
  if (field.schema->contains("enum") && field.value.is_string()) return choice_label(frame, field, field.value);
  const std::string text = field_text(with_masked_commands(field));
  return text.empty() ? "–" : text;
}

void ask_to_set(const Frame& frame, const FormField& field, const json& value) {
  frame.ask(cmd::EditScenario{
      [field, value](json& source, const auto& current) { set_field(source, current, field, value); }, field.id()});
}

}  // namespace

void FieldView::draw(const Frame& frame, const FormField& field) {
  const Ui& ui = frame.ui;
  const Sandbox& sandbox = frame.model<Sandbox>();
  const std::string id = field.id();
  const bool has_choices = field.schema->contains("enum");
  const ButtonSpec spec = {.id = id,
                           .text = value_label(frame, field),
                           .tooltip = field.member,
                           .icon = has_choices ? Icon::kDropDown : Icon::kNone,
                           .on = field.bug_enabled || (!field.mixed && field.value == true)};
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  const float control = is_text_list(field)
                            ? width
                            : std::min(width, std::max(button_size(ui, spec).w, ui.em(is_switch(field) ? 3.5F : 8)));
  const bool stacked = width - control < ui.em(8);
  const std::string label = field_label(field, ui.language);
  paragraph(ui, field.bug_enabled ? frame.say("sandbox.bug_label", {label}) : label,
            {.level = Level::kSmall, .ink = {.role = field.bug_enabled ? scene::Role::kDanger : scene::Role::kText}},
            {.width = stacked ? width : width - control - ui.em(0.5F)});
  const float label_bottom = ImGui::GetCursorScreenPos().y;
  const scene::Rect box = {at.x + width - control, stacked ? label_bottom : at.y, control, ui.row_height()};
  if (sandbox.entry && sandbox.entry->field.id() == id && !frame.model<SandboxStatus>().dialog_open) {
    draw_entry(frame, field, box);
  } else if (walk_.step(ui, button(ui, spec, box))) {
    activate(frame, field);
  }
  ImGui::SetCursorScreenPos({at.x, std::max(label_bottom, box.bottom())});
  if (has_choices && expanded_ == id) draw_choices(frame, field);
  if (sandbox.message_field == id) paragraph(ui, sandbox.message, {.ink = {.role = scene::Role::kDanger}});
  gap(ui, 0.35F);
}

void FieldView::activate(const Frame& frame, const FormField& field) {
  expanded_ = expanded_ == field.id() ? "" : field.id();
  if (field.schema->contains("enum")) return;
  if (is_switch(field)) return ask_to_set(frame, field, !field.mixed && field.value != true);
  const std::string text = field_text(field);
  typed_ = {text, text.size(), 0};
  frame.ask(cmd::TypeInField{FieldEntry{field, text}});
}

void FieldView::draw_entry(const Frame& frame, const FormField& field, scene::Rect box) {
  ImGui::SetCursorScreenPos(top_left(box));
  ImGui::Dummy({box.w, box.h});
  walk_.step(frame.ui, false);
  const bool active = !frame.view.searching && !frame.view.connect.open && frame.view.page == Page::kNone;
  if (text_field(frame.ui, {.id = field.id(), .active = active, .searches = false}, box, typed_))
    frame.ask(cmd::TypeInField{FieldEntry{field, typed_.text}});
  if (!active) return;
  if (was_pressed(frame.presses, "escape")) frame.ask(cmd::TypeInField{});
  const bool clicked_outside = ImGui::IsMouseClicked(0) && !box.contains(frame.mouse);
  if (clicked_outside || was_pressed(frame.presses, "enter") || was_pressed(frame.presses, "tab"))
    frame.ask(cmd::ApplyField{});
}

void FieldView::draw_choices(const Frame& frame, const FormField& field) {
  const std::string prefix = field.id() + "/";
  for (const json& choice : field.schema->at("enum")) {
    const RowSpec spec = {.id = prefix + choice.get<std::string>(),
                          .text = choice_label(frame, field, choice),
                          .tooltip = choice.get<std::string>(),
                          .on = !field.mixed && field.value == choice};
    if (!walk_.step(frame.ui, row(frame.ui, spec))) continue;
    ask_to_set(frame, field, choice);
    expanded_.clear();
  }
  if (was_pressed(frame.presses, "escape")) expanded_.clear();
}

}  // namespace lockstep::gui
