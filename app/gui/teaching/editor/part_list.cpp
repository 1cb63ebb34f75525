#include "gui/teaching/editor/part_list.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/study/page/links.h"
#include "gui/widgets/glyph.h"

namespace lockstep::editor {
namespace {

constexpr float kPartCardEm = 4.4F;
constexpr float kPartHandleEm = 2;
constexpr float kPartPictureEm = 5.8F;

std::string range_words(const Editing& editing, const lecture::Part& part) {
  const i18n::Language language = editing.ui.language;
  const lecture::StepRange range = part.range;
  if (range.first == range.last) return i18n::tr(language, "editor.one_step", range.first + 1);
  return i18n::tr(language, "editor.steps_from_to", range.first + 1, range.last + 1);
}

/// "6.1, steps 1 to 7, one vote"
std::string entry_summary(const Editing& editing, size_t entry) {
  const gui::Frame& frame = editing.frame;
  const std::span<const lecture::Part> parts = parts_of_entry(editing.draft.plan(), entry);
  const lecture::Part& part = parts.front();
  if (part.problem) return frame.words("editor.left_out");
  const EntryKind kind = entry_kind(editing.draft.entries().at(entry));
  if (kind == EntryKind::kCheckpoint) return i18n::tr(frame.ui.language, "editor.questions", parts.size());
  if (part.shows_homework) return frame.words("editor.homework_slide");
  if (part.whole == nullptr) return frame.words(part.text ? "editor.your_slide" : "editor.no_slide");
  const std::string comma = frame.words("common.comma");
  std::string text = kind == EntryKind::kRun ? frame.words("editor.your_run") : lesson_number(frame, part);
  text += (text.empty() ? "" : comma) + range_words(editing, part);
  const auto votes = std::count_if(part.steps.begin(), part.steps.end(),
                                   [](const lecture::StepNote& note) { return note.votes != lecture::Votes::kNone; });
  return votes == 0 ? text : text + comma + i18n::tr(frame.ui.language, "editor.votes", votes);
}

void draw_part_picture(const Editing& editing, const lecture::Part& part, scene::Rect box) {
  const gui::Ui& ui = editing.ui;
  ui.fill(box, {scene::Role::kBackground}, ui.em(0.3F));
  ui.outline(box, scene::Role::kLine, ui.em(0.3F));
  if (part.problem) return draw_glyph(ui, scene::Glyph::kWarning, box, scene::Role::kDanger);
  if (part.whole != nullptr) {
    const size_t middle = (part.range.first + part.range.last) / 2;
    return editing.pictures.draw(editing.frame, part.whole, middle, box.inset(ui.em(0.25F)));
  }
  if (part.lesson != nullptr) return draw_glyph(ui, scene::Glyph::kTasks, box, scene::Role::kAccent);
  if (part.shows_homework) return draw_glyph(ui, scene::Glyph::kPencil, box, scene::Role::kAccent);
  if (!part.text) return draw_glyph(ui, scene::Glyph::kComments, box, scene::Role::kTextDim);
  float y = box.y + box.h / 4;
  for (const float share : {0.55F, 0.75F, 0.45F}) {
    ui.fill({box.x + box.w / 8, std::round(y) - 1, share * box.w, ui.em(0.15F)}, {scene::Role::kTextDim}, 1);
    y += box.h / 4;
  }
}

void draw_part_card(const Editing& editing, size_t entry, scene::Rect box) {
  const gui::Ui& ui = editing.ui;
  const lecture::Part& part = parts_of_entry(editing.draft.plan(), entry).front();
  page::draw_card(ui, box, entry == editing.draft.selected());
  const float icon = ui.em(0.8F);
  const float handle = ui.em(ui.on_phone() ? page::kSpacingEm : kPartHandleEm);
  if (!ui.on_phone()) {
    draw_icon(*ImGui::GetWindowDrawList(), gui::Icon::kMenu,
              {box.x + (handle - icon) / 2, box.center().y - icon / 2, icon, icon}, ui.color(scene::Role::kTextDim));
  }
  const float padding = ui.em(page::kSpacingEm);
  const scene::Rect picture = {box.x + handle, box.y + padding, ui.em(kPartPictureEm), box.h - 2 * padding};
  draw_part_picture(editing, part, picture);

  const float left = picture.right() + ui.em(page::kPaddingEm);
  const float line = ui.em(page::kLineEm);
  const scene::Rect upper = {left, box.center().y - line, box.right() - padding - left, line};
  scene::Rect lower = {left, box.center().y, upper.w, line};
  ui.text(entry_title(editing, entry), upper, gui::kStrongText);
  if (!part.problem) {
    const bool warns = !entry_warning(editing, entry).empty();
    const gui::Style style = gui::small_text(warns ? scene::Role::kWarn : scene::Role::kTextDim);
    const std::string minutes = i18n::tr(ui.language, "editor.minutes", part.minutes);
    ui.text(minutes, lower, style, scene::Align::kRight);
    lower.w -= ui.width(minutes, style) + padding;
  }
  ui.text(entry_summary(editing, entry), lower,
          gui::small_text(part.problem ? scene::Role::kDanger : scene::Role::kTextDim));
}

}  // namespace

std::string entry_warning(const Editing& editing, size_t entry) {
  const lecture::Plan& plan = editing.draft.plan();
  const std::span<const lecture::Part> parts = parts_of_entry(plan, entry);
  const lecture::Part& part = parts.front();
  if (part.problem) return part.problem->message;
  const std::string pointer = "/parts/" + std::to_string(entry) + "/";
  for (const auto* problems : {&plan.findings.errors, &plan.findings.warnings}) {
    for (const scenario::Problem& problem : *problems) {
      if (problem.pointer.starts_with(pointer)) return problem.message;
    }
  }
  if (part.text && !lecture::fits_on_slide(*part.text)) return editing.frame.words("editor.too_long");
  const int32_t needed = lecture::minutes_needed(parts);
  return needed > part.minutes ? i18n::tr(editing.ui.language, "editor.too_short", needed) : "";
}

bool PartList::draw(const Editing& editing) {
  const gui::Ui& ui = editing.ui;
  const scene::Rect first = gui::cursor_row(ui.em(kPartCardEm));
  const float pitch = first.h + ui.em(page::kSpacingEm);
  bool is_chosen = false;
  scene::Rect box = first;
  for (size_t entry = 0; entry < editing.draft.entries().size(); ++entry) {
    box.y = first.y + pitch * static_cast<float>(entry);
    if (gui::visible_part(box).h > 0) draw_part_card(editing, entry, box);
    const std::string text = entry_title(editing, entry) + " " + entry_summary(editing, entry);
    const gui::Touched touched =
        touch(ui, {.id = "editor/part/" + std::to_string(entry + 1), .rect = box, .text = text});
    ui.highlight(box, dragged_ == entry, touched.hovered, ui.em(page::kCornerEm));
    if (touched.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left)) dragged_ = entry;
    if (editing.walk.step(ui, touched.clicked && !dragged_)) {
      editing.frame.ask(gui::cmd::SelectPlanEntry{entry});
      is_chosen = true;
    }
    const bool is_new_selection = entry == editing.draft.selected() && std::exchange(revealed_, entry) != entry;
    if (is_new_selection && gui::visible_part(box).h < box.h) ImGui::SetScrollHereY();
  }
  if (dragged_) follow_drag(editing, *dragged_, first, pitch);
  page::go_below(ui, box, 0);
  return is_chosen;
}

/// Marks the gap that the card would go to, and moves it there when the button is released.
void PartList::follow_drag(const Editing& editing, size_t entry, scene::Rect first, float pitch) {
  const gui::Ui& ui = editing.ui;
  const size_t count = editing.draft.entries().size();
  const float y = ImGui::GetMousePos().y;
  const auto target =
      static_cast<size_t>(std::clamp(std::floor((y - first.y) / pitch), 0.0F, static_cast<float>(count) - 1));
  if (!ImGui::IsMouseDown(ImGuiMouseButton_Left)) {
    dragged_.reset();
    if (entry < count && target != entry) editing.move_entry(entry, target);
    return;
  }
  const float top = ImGui::GetWindowPos().y;
  const float beyond = y - std::clamp(y, top, top + ImGui::GetWindowHeight());
  if (beyond != 0) {
    ImGui::SetScrollY(ImGui::GetScrollY() + std::clamp(beyond, -ui.em(0.5F), ui.em(0.5F)));
    editing.frame.redraw_in(0);
  }
  if (target == entry) return;
  const float gap_y = first.y + pitch * static_cast<float>(target > entry ? target + 1 : target);
  const float thickness = ui.em(0.2F);
  const float line_y = std::max(first.y, gap_y - (pitch - first.h + thickness) / 2);
  ui.fill({first.x, line_y, first.w, thickness}, {scene::Role::kAccent}, thickness / 2);
}

}  // namespace lockstep::editor
