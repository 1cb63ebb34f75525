#include "gui/sandbox/free_play/value_view.h"

#include <algorithm>
#include <cmath>

#include "gui/widgets/page_keys.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

constexpr float kValueGapEm = 0.5F;

std::string shown_value(const gui::Frame& frame, const Value& value) {
  const std::optional<DraggedValue>& dragged = frame.model<State>().dragged;
  const bool is_dragged = dragged && dragged->id == value.id;
  if (!is_dragged && value.field.mixed) return frame.words("sandbox.mixed");
  const nlohmann::json content = is_dragged ? nlohmann::json(dragged->number) : value.field.value;
  if (value.field.member == "acquire_timeout_ms" && (content == 0 || content.is_null()))
    return frame.words("free.value.none");
  return value_text(value, content, frame.ui.language);
}

void draw_value_entry(const gui::Frame& frame, const gui::Ui& ui, const ValueEntry& entry, scene::Rect box) {
  const bool is_active = !frame.is_page_covered() && !frame.view.connect.open;
  gui::Typed typed = entry.typed;
  gui::text_field(ui, {.id = entry.value.id, .active = is_active, .searches = false}, box, typed);
  if (typed.text != entry.typed.text || typed.cursor != entry.typed.cursor || typed.anchor != entry.typed.anchor)
    frame.ask(cmd::TypeValue{typed});
  if (!entry.error.empty()) ui.outline(box, scene::Role::kDanger, ui.em(0.4F));
  if (!is_active) return;
  const bool goes_on = gui::was_pressed(frame.presses, "tab");
  const bool is_left = ImGui::IsMouseClicked(0) && !box.contains(frame.mouse);
  if (goes_on || is_left || gui::was_pressed(frame.presses, "enter")) frame.ask(cmd::ApplyValue{});
  if (goes_on) frame.ask(cmd::EditNextValue{entry.value.id});
}

/// The run is replayed only when the slider is released.
void draw_value_slider(const gui::Frame& frame, const gui::Ui& ui, const Value& value, scene::Rect rect) {
  const std::optional<DraggedValue>& dragged = frame.model<State>().dragged;
  const bool is_dragged = dragged && dragged->id == value.id;
  const double own = value.field.value.is_number() ? value.field.value.get<double>() : 0;
  const float share = value.slider->share_of(is_dragged ? dragged->number : own);
  const std::optional<float> held = draw_slider(frame, ui, {value.id + "/slider", rect}, share, {{0, share}});
  if (held) {
    const double number = value.slider->number_at(*held);
    if (!is_dragged || number != dragged->number) frame.ask(cmd::DragValue{{value.id, number}});
  } else if (is_dragged) {
    frame.ask(cmd::DropValue{value});
  }
}

void draw_value_row(const gui::Frame& frame, const gui::Ui& ui, const std::vector<Value>& values, const Value& value,
                    scene::Rect row) {
  float label_width = 0;
  for (const Value& one : values) label_width = std::max(label_width, ui.width(one.label, gui::kBodyText));
  label_width = std::ceil(label_width) + ui.em(kValueGapEm);
  ui.text(value.label, {row.x, row.y, label_width, row.h}, gui::kBodyText);
  const scene::Rect rest = draw_value_field(frame, ui, value, {row.x + label_width, row.y, row.w - label_width, row.h});
  if (value.slider && rest.w > 0) draw_value_slider(frame, ui, value, rest);
}

}  // namespace

std::optional<float> draw_slider(const gui::Frame& frame, const gui::Ui& ui, const gui::TouchSpec& place, float share,
                                 const std::vector<TrackPart>& parts) {
  constexpr float kKnobRadiusEm = 0.5F;
  constexpr float kHalfTrackEm = 0.2F;
  const float knob = ui.em(kKnobRadiusEm);
  const scene::Rect& rect = place.rect;
  const scene::Rect track = {rect.x + knob, std::round(rect.center().y) - ui.em(kHalfTrackEm),
                             std::max(1.0F, rect.w - 2 * knob), 2 * ui.em(kHalfTrackEm)};
  const gui::Touched touched = gui::touch(ui, place);
  ui.fill(track, {scene::Role::kLine}, track.h / 2);
  for (const TrackPart& part : parts)
    ui.fill({track.x + part.from * track.w, track.y, (part.to - part.from) * track.w, track.h}, {part.role},
            track.h / 2);
  const ImVec2 center = {track.x + share * track.w, track.center().y};
  const scene::Role role = touched.hovered || touched.held ? scene::Role::kAccent : scene::Role::kText;
  ImGui::GetWindowDrawList()->AddCircleFilled(center, knob, ui.color(role));
  if (!touched.held || !ImGui::IsMouseDown(0)) return std::nullopt;
  return std::clamp((frame.mouse.x - track.x) / track.w, 0.0F, 1.0F);
}

scene::Rect draw_value_field(const gui::Frame& frame, const gui::Ui& ui, const Value& value, scene::Rect row) {
  constexpr float kNumberFieldEm = 4.4F;
  constexpr float kTextIndentEm = 0.6F;
  const std::optional<ValueEntry>& entry = frame.model<State>().entry;
  scene::Rect box = {row.x, std::round(row.center().y - ui.row_height() / 2), row.w, ui.row_height()};
  if (entry && entry->value.id == value.id) {
    draw_value_entry(frame, ui, *entry, box);
    return {};
  }
  const std::string text = shown_value(frame, value);
  const float indent = ui.em(kTextIndentEm);
  if (value.slider) {
    box.w = std::min(row.w, std::max(ui.em(kNumberFieldEm), std::ceil(ui.width(text, gui::kBodyText)) + 2 * indent));
    box.x = row.right() - box.w;
  }
  const gui::Touched touched = gui::touch(ui, {value.id, box, text});
  gui::draw_field_box(ui, box, touched.hovered, false);
  ui.text(text, {box.x + indent, box.y, box.w - indent, box.h}, gui::kBodyText);
  if (touched.clicked) frame.ask(cmd::EditValue{value});
  return {row.x, row.y, std::max(0.0F, box.x - row.x - ui.em(kValueGapEm)), row.h};
}

stop::Block value_message(const gui::Frame& frame, const Value& value) {
  const std::optional<ValueEntry>& entry = frame.model<State>().entry;
  const bool is_refused = entry && entry->value.id == value.id && !entry->error.empty();
  stop::Block message = is_refused ? stop::note(entry->error, false, scene::Role::kDanger)
                                   : stop::note(value.note, false, scene::Role::kWarn);
  message.id = value.id + (is_refused ? "/error" : "/note");
  message.continues = true;
  return message;
}

void add_values(const gui::Frame& frame, const std::vector<Value>& values, stop::Blocks& blocks) {
  if (values.empty()) return;
  if (!frame.model<State>().entry && gui::was_pressed(frame.presses, "down")) frame.ask(cmd::EditNextValue{});
  for (const Value& value : values) {
    blocks.push_back(
        {.size = layout::Size::kSmall,
         .field = [&](const gui::Ui& ui, scene::Rect row) { draw_value_row(frame, ui, values, value, row); },
         .continues = &value != values.data() && !frame.ui.on_phone()});
    blocks.push_back(value_message(frame, value));
  }
}

}  // namespace lockstep::free_play
