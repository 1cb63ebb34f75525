#include "gui/widgets/choice_box.h"

#include <numeric>
#include <utility>

#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

/// The bar lies behind the text, and the previous round's along the lower edge.
void draw_vote_bars(const Ui& ui, const VoteShare& votes, scene::Rect box, scene::Role role) {
  const scene::Role color = role == scene::Role::kLine ? scene::Role::kAccent : role;
  if (votes.share > 0)
    ui.fill({box.x, box.y, votes.share * box.w, box.h}, {.role = color, .opacity = 0.4f}, ui.em(0.35f));
  if (const float before = votes.before.value_or(0); before > 0)
    ui.fill({box.x, box.bottom() - ui.em(0.2f), before * box.w, ui.em(0.2f)}, {scene::Role::kTextDim}, ui.em(0.1f));
  const float wide = ui.width(votes.count, kHeadingText) + ui.em(0.6f);
  const scene::Rect badge = {box.right() - wide - ui.em(0.2f), box.center().y - ui.em(0.55f), wide, ui.em(1.1f)};
  ui.fill(badge, {scene::Role::kText}, badge.h / 2);
  ui.text(votes.count, badge, {scene::Font::kBold, Level::kSmall, {.role = scene::Role::kBackground}}, scene::Align::kCenter);
  if (ui.items.listening()) ui.items.add({.id = votes.id, .rect = visible_part(box), .text = votes.count});
}

FlowOptions choice_text_place(const Ui& ui, const ChoiceSpec& spec, float width) {
  const float count = spec.votes ? ui.width(spec.votes->count, kHeadingText) + ui.em(0.8f) : 0;
  const float tag = spec.tag.empty() ? 0 : ui.width(spec.tag, kSmallDim) + ui.em(0.6f);
  return {.indent = ui.em(spec.compact ? 1.5f : 1.9f), .marker = spec.key, .width = width - ui.em(0.3f) - count - tag};
}

}  // namespace

float choice_height(const Ui& ui, const ChoiceSpec& spec, float width) {
  const FlowOptions place = choice_text_place(ui, spec, width);
  const float padding = ui.em(spec.compact ? 0.15f : 0.45f);
  return std::max(ui.touch_px, flow_height(ui, spec.text, place.width - place.indent) + 2 * padding);
}

bool choice_box(const Ui& ui, const ChoiceSpec& spec) {
  const float wide = ImGui::GetContentRegionAvail().x;
  const bool clicked = choice_box(ui, spec, cursor_row(choice_height(ui, spec, wide)));
  gap(ui, spec.compact ? 0.2f : 0.45f);
  return clicked;
}

bool choice_box(const Ui& ui, const ChoiceSpec& spec, scene::Rect box) {
  using scene::Role;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  std::string text;
  for (const FlowRun& run : spec.text) text += run.text;
  const Touched touched = touch(ui, {.id = spec.id, .rect = box, .text = text, .enabled = spec.enabled});
  const bool is_plain = spec.role == Role::kLine;
  Role edge = spec.role;
  if (is_plain && spec.enabled) edge = touched.hovered ? Role::kText : Role::kTextDim;
  const bool is_marked = !is_plain && spec.role != Role::kWarn;  // Amber only offers an action.
  const scene::Ink fill =
      is_plain ? scene::Ink{.role = Role::kCard} : scene::Ink{.role = edge, .opacity = is_marked ? 0.22f : 0.12f};
  list.AddRectFilled(top_left(box), bottom_right(box), ui.color(fill), ui.em(0.35f));
  if (spec.votes) draw_vote_bars(ui, *spec.votes, box, spec.role);
  const float thickness = is_marked ? std::round(ui.em(0.14f)) : 1;
  ui.outline(box.inset((thickness - 1) / 2), edge, ui.em(0.35f), thickness);
  const FlowOptions place = choice_text_place(ui, spec, box.w);
  const float height = flow_height(ui, spec.text, place.width - place.indent);
  ImGui::SetCursorScreenPos({box.x, std::round(box.center().y - height / 2)});
  flow(ui, spec.text, place);
  if (!spec.tag.empty())
    ui.text(spec.tag, {box.x, box.y, box.w - ui.em(0.5f), box.h}, kSmallDim, scene::Align::kRight);
  ImGui::SetCursorScreenPos({box.x, box.bottom()});
  return touched.clicked;
}

std::optional<VoteShare> vote_share(std::string id, const std::vector<std::vector<size_t>>& rounds, size_t option) {
  if (rounds.empty() || option >= rounds.back().size()) return std::nullopt;
  const auto share = [&](const std::vector<size_t>& counts) {
    const size_t total = std::accumulate(counts.begin(), counts.end(), size_t{0});
    return static_cast<float>(counts.at(option)) / static_cast<float>(std::max<size_t>(total, 1));
  };
  VoteShare result = {std::move(id), std::to_string(rounds.back()[option]), share(rounds.back())};
  if (rounds.size() < 2) return result;
  result.count.insert(0, std::to_string(rounds[rounds.size() - 2].at(option)) + " → ");
  result.before = share(rounds[rounds.size() - 2]);
  return result;
}

}  // namespace lockstep::gui
