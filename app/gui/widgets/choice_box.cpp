#include "gui/widgets/choice_box.h"

#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

/// The bar lies behind the text, and the previous round's along the lower edge.
void draw_vote_bars(const Ui& ui, const VoteShare& votes, scene::Rect box, scene::Role role) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const scene::Role color = role == scene::Role::kLine ? scene::Role::kAccent : role;
  if (votes.share > 0)
    list.AddRectFilled(top_left(box), {box.x + votes.share * box.w, box.bottom()},
                       ui.color(scene::Ink{.role = color, .opacity = 0.4f}), ui.em(0.35f));
  if (votes.before.value_or(0) > 0)
    list.AddRectFilled({box.x, box.bottom() - ui.em(0.2f)}, {box.x + votes.before.value_or(0) * box.w, box.bottom()},
                       ui.color(scene::Role::kTextDim), ui.em(0.1f));
  if (ui.items.listening()) ui.items.add({.id = votes.id, .rect = visible_part(box), .text = votes.count});
}

}  // namespace

bool choice_box(const Ui& ui, const ChoiceSpec& spec) {
  using scene::Role;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float wide = ImGui::GetContentRegionAvail().x;
  const float pad = ui.em(spec.compact ? 0.1f : 0.45f);
  // The text decides the height, and is drawn over the box: two layers of one list.
  list.ChannelsSplit(2);
  list.ChannelsSetCurrent(1);
  ImGui::SetCursorScreenPos({at.x, at.y + pad});
  const float count = spec.votes ? ui.width(spec.votes->count, kStrongText) + ui.em(0.4f) : 0;
  flow(ui, spec.text, {.indent = ui.em(spec.votes ? 1.4f : 2.1f), .marker = spec.key, .marker_style = spec.votes ? kBodyText : kDimText, .width = wide - pad - count});
  const scene::Rect box = {at.x, at.y, wide, ImGui::GetCursorScreenPos().y + pad - at.y};
  if (spec.votes) ui.text(spec.votes->count, {box.right() - count, box.y, count, box.h}, kStrongText);
  list.ChannelsSetCurrent(0);
  std::string text;
  for (const FlowRun& run : spec.text) text += run.text;
  const Touched touched = touch(ui, {.id = spec.id, .rect = box, .text = text, .enabled = spec.enabled});
  const bool hover = touched.hovered && spec.enabled;
  const Role role = hover && spec.role == Role::kLine ? Role::kTextDim : spec.role;
  if (spec.role != Role::kLine) {
    list.AddRectFilled(top_left(box), bottom_right(box), ui.color(scene::Ink{.role = role, .opacity = 0.12f}),
                       ui.em(0.35f));
  }
  if (spec.votes) draw_vote_bars(ui, *spec.votes, box, spec.role);
  list.AddRect(top_left(box), bottom_right(box), ui.color(role), ui.em(0.35f));
  list.ChannelsMerge();
  ImGui::SetCursorScreenPos({at.x, box.bottom()});
  gap(ui, spec.compact ? 0.2f : 0.45f);
  return touched.clicked;
}

}  // namespace lockstep::gui
