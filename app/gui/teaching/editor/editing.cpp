#include "gui/teaching/editor/editing.h"

#include <algorithm>

#include "course/lecture/plan_edits.h"
#include "course/lesson/places.h"
#include "course/lesson/prose.h"

namespace lockstep::editor {

void Editing::change_entry(const std::function<void(nlohmann::json& entry)>& apply, const std::string& field) const {
  const auto on_entry = [apply, index = draft.selected()](nlohmann::json& root) { apply(root.at("parts").at(index)); };
  frame.ask(gui::cmd::ChangePlan{{.apply = on_entry, .field = field}});
}

void Editing::move_entry(size_t from, size_t to) const {
  frame.ask(gui::cmd::ChangePlan{{[from, to](nlohmann::json& root) { lecture::move_entry(root, from, to); }, to}});
}

bool Editing::button(gui::ButtonRow& row, const gui::ButtonSpec& spec) const {
  return walk.step(ui, row.add(spec)) && spec.enabled;
}

int32_t Editing::minutes(gui::ButtonRow& row, const std::string& id, const std::string& label, int32_t value) const {
  constexpr int32_t kCoarseStep = 5;
  constexpr int32_t kCoarseFrom = 15;
  int32_t result = value;
  if (button(row, {.id = id + "/less", .icon = gui::Icon::kMinus, .enabled = value > 1}))
    result -= value > kCoarseFrom ? 1 + (value - 1) % kCoarseStep : 1;
  row.say(label, gui::kBodyText);
  if (button(row, {.id = id + "/more", .icon = gui::Icon::kPlus, .enabled = value < lecture::kMinutesMax}))
    result += value >= kCoarseFrom ? kCoarseStep - value % kCoarseStep : 1;
  return result;
}

float Editing::minutes_width(const std::string& label) const {
  return 2 * button_size(ui, {.id = "", .icon = gui::Icon::kPlus}).w + ui.width(label, gui::kBodyText) + ui.em(1.6F);
}

EntryKind entry_kind(const nlohmann::json& entry) {
  if (entry.contains("lesson")) return EntryKind::kLesson;
  if (entry.contains("run")) return EntryKind::kRun;
  if (entry.contains("checkpoint")) return EntryKind::kCheckpoint;
  return entry.contains("title") ? EntryKind::kText : EntryKind::kUnknown;
}

std::string lesson_number(const gui::Frame& frame, const lecture::Part& part) {
  if (part.whole == nullptr || frame.ui.numbers == nullptr) return {};
  return frame.ui.numbers->of(frame.learner.key_of(part.whole->id, part.whole->file));
}

std::string entry_title(const Editing& editing, size_t entry) {
  const nlohmann::json& value = editing.draft.entries().at(entry);
  const lecture::Part& part = parts_of_entry(editing.draft.plan(), entry).front();
  const i18n::Language language = editing.ui.language;
  if (std::string title = lecture::text_of(value, "title", language); !title.empty()) return title;
  if (part.problem || entry_kind(value) != EntryKind::kCheckpoint) return part.title.in(language);
  for (const course::Chapter& chapter : editing.frame.shelf.chapters) {
    if (part.lesson->file.contains(":" + chapter.id)) return i18n::tr(language, "checkpoint.title_of", chapter.title);
  }
  return editing.frame.words("checkpoint.title");
}

std::string step_headline(const gui::Ui& ui, const course::Lesson& lesson, size_t step) {
  const std::vector<course::StepPlace> steps = course::script_steps(lesson);
  if (step >= steps.size()) return i18n::tr(ui.language, "route.comparison");
  const course::Beat& shown = course::step_at(lesson, steps[step]);
  const std::string& headline = shown.headline.in(ui.language);
  return headline.empty() ? course::plain_text(shown.text.in(ui.language)) : headline;
}

}  // namespace lockstep::editor
