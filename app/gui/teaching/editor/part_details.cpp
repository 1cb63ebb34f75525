#include "gui/teaching/editor/part_details.h"

#include <algorithm>
#include <utility>

#include "course/lecture/checkpoint_parts.h"
#include "course/lecture/plan_edits.h"
#include "course/lecture/step_notes.h"
#include "gui/model/commands/export_scene.h"
#include "gui/study/page/links.h"
#include "gui/teaching/editor/part_list.h"
#include "gui/widgets/choice_box.h"

namespace lockstep::editor {
namespace {

void draw_field_label(const gui::Ui& ui, const std::string& text) {
  gap(ui, page::kSpacingEm);
  paragraph(ui, text, gui::kHeadingText);
}

/// `blank` is saved while the field is empty.
void draw_entry_field(const Editing& editing, i18n::Key label, const char* key, Field field,
                      const std::string& blank = {}) {
  const i18n::Language language = editing.ui.language;
  draw_field_label(editing.ui, editing.frame.words(label));
  field.text = lecture::text_of(editing.entry(), key, language);
  if (field.text == lecture::kBlankSlideText) field.text.clear();
  const std::optional<std::string> typed = editing.fields.draw(editing.frame, editing.walk, field);
  if (!typed) return;
  const std::string text = typed->empty() ? blank : *typed;
  editing.change_entry([=](nlohmann::json& entry) { lecture::set_text(entry, key, language, text); }, field.id);
}

void draw_title_field(const Editing& editing, i18n::Key blank) {
  draw_entry_field(editing, "homework.title_hint", "title", {.id = kSlideTitleField, .text = {}},
                   editing.frame.words(blank));
}

void draw_notes_field(const Editing& editing) {
  const std::string hint = editing.frame.words("editor.notes_hint");
  draw_entry_field(editing, "editor.speaker_notes", "notes", {"editor/notes-text", {}, hint, /*has_lines=*/true});
}

void draw_part_warning(const Editing& editing) {
  const lecture::Part& part = editing.part();
  const std::string warning = entry_warning(editing, part.entry);
  if (warning.empty()) return;
  gap(editing.ui, 0.3F);
  paragraph(editing.ui, warning, gui::small_text(part.problem ? scene::Role::kDanger : scene::Role::kWarn));
}

void draw_slide_fields(const Editing& editing) {
  draw_title_field(editing, "editor.new_slide");
  const std::string hint = editing.frame.words("editor.text_hint");
  draw_entry_field(editing, "editor.slide_text", "text", {"editor/slide-text", {}, hint, /*has_lines=*/true},
                   lecture::kBlankSlideText);
  draw_part_warning(editing);
  draw_notes_field(editing);
}

void draw_step_notes(const Editing& editing) {
  const lecture::Part& part = editing.part();
  if (part.whole == nullptr) return;
  const i18n::Language language = editing.ui.language;
  const std::vector<std::string> ids = lecture::slide_ids(*part.whole);
  for (size_t step = part.range.first; step <= part.range.last; ++step) {
    const std::string number = std::to_string(step + 1);
    const std::string& id = ids[step];
    draw_field_label(editing.ui, number + " · " + step_headline(editing.ui, *part.whole, step));
    const std::string text = lecture::text_of(lecture::step_entry(editing.entry(), id), "notes", language);
    // An empty field takes one line, so that the list of steps stays short.
    Field field = {.id = "editor/step-notes/" + number, .text = text};
    field.has_lines = !text.empty() || editing.fields.has_keyboard(field.id);
    if (const auto typed = editing.fields.draw(editing.frame, editing.walk, field)) {
      editing.change_entry([id, language, notes = *typed](
                               nlohmann::json& entry) { lecture::set_step_notes(entry, id, language, notes); },
                           field.id);
    }
  }
}

}  // namespace

void remove_selected_entry(const Editing& editing) {
  const auto remove = [entry = editing.draft.selected()](nlohmann::json& root) { lecture::remove_entry(root, entry); };
  editing.frame.ask(gui::cmd::ChangePlan{{remove}});
}

void PartDetails::draw_head(const Editing& editing) {
  const gui::Frame& frame = editing.frame;
  const gui::Ui& ui = editing.ui;
  const lecture::Part& part = editing.part();
  const std::string shown = std::to_string(part.entry) + (part.whole != nullptr ? part.whole->file : "");
  if (std::exchange(shown_, shown) != shown) grid_.forget_click();

  const std::string number = lesson_number(frame, part);
  const std::string title = (number.empty() ? "" : number + "  ") + entry_title(editing, part.entry);
  paragraph(ui, title, gui::kTitleText);
  if (part.lesson != nullptr) {
    gap(ui, 0.2F);
    const bool has_steps = part.whole != nullptr;
    {
      gui::ButtonRow row(ui, frame.presses);
      const std::string content = frame.words(has_steps ? "editor.steps" : "editor.questions_tab");
      if (editing.button(row, {.id = "editor/steps", .text = content, .on = !shows_notes_})) shows_notes_ = false;
      if (editing.button(row, {.id = "editor/notes", .text = frame.words("editor.speaker_notes"), .on = shows_notes_}))
        shows_notes_ = true;
      const std::string hint = has_steps ? frame.words(grid_.hint()) : frame.words("editor.click_questions");
      if (!shows_notes_) row.say(hint, gui::kSmallDim);
    }
  }
  // A slide has it below its text, so that the field stays in place while the teacher types.
  if (entry_kind(editing.entry()) != EntryKind::kText) draw_part_warning(editing);
  if (part.lesson != nullptr) gap(ui, page::kSpacingEm);
}

void PartDetails::draw_content(const Editing& editing) {
  const lecture::Part& part = editing.part();
  const EntryKind kind = entry_kind(editing.entry());
  if (kind == EntryKind::kText) return draw_slide_fields(editing);
  if (part.problem) return paragraph(editing.ui, editing.frame.word("editor.broken"), gui::kDimText);
  if (kind == EntryKind::kRun && !shows_notes_) {
    draw_title_field(editing, "lecture.sandbox_run");
    gap(editing.ui, page::kSpacingEm);
  }
  if (shows_notes_) {
    draw_notes_field(editing);
    draw_step_notes(editing);
  } else if (kind == EntryKind::kCheckpoint) {
    draw_questions(editing);
  } else {
    grid_.draw(editing);
  }
}

void PartDetails::draw_questions(const Editing& editing) {
  const nlohmann::json& entry = editing.entry();
  nlohmann::json name = entry;
  for (const char* key : {"steps", "notes", "minutes"}) name.erase(key);
  if (std::exchange(paper_name_, name.dump()) != name.dump()) {
    const auto paper = lecture::planned_paper(entry, {});
    paper_ = paper ? std::optional(paper.value()) : std::nullopt;
  }
  if (!paper_) return;
  const std::vector<std::string> ids = scenario::ids_of(paper_->questions);
  const bool asks_all = entry.value("steps", nlohmann::json::array()).empty();
  for (size_t index = 0; index < ids.size(); ++index) {
    const std::string& id = ids[index];
    const bool is_asked = asks_all || !lecture::step_entry(entry, id).empty();
    const std::string& ask = paper_->questions[index].ask.in(editing.ui.language);
    const gui::ChoiceSpec spec = {.id = "editor/question/" + std::to_string(index + 1),
                                  .key = std::to_string(index + 1),
                                  .text = {{ask, is_asked ? gui::kBodyText : gui::kDimText}},
                                  .role = is_asked ? scene::Role::kAccent : scene::Role::kLine,
                                  .tag = is_asked ? "✓" : ""};
    if (editing.walk.step(editing.ui, choice_box(editing.ui, spec)))
      editing.change_entry([ids, id](nlohmann::json& edited) { lecture::toggle_question(edited, ids, id); });
  }
}

void PartDetails::draw_actions(const Editing& editing) {
  const gui::Frame& frame = editing.frame;
  const lecture::Part& part = editing.part();
  const size_t entry = part.entry;
  gui::ButtonRow row(editing.ui, frame.presses);
  const gui::ButtonSpec up = {
      .id = "editor/up", .text = frame.words("editor.move_up"), .tooltip = "Alt+↑", .enabled = entry > 0};
  if (editing.button(row, up)) editing.move_entry(entry, entry - 1);
  const gui::ButtonSpec down = {.id = "editor/down",
                                .text = frame.words("editor.move_down"),
                                .tooltip = "Alt+↓",
                                .enabled = entry + 1 < editing.draft.entries().size()};
  if (editing.button(row, down)) editing.move_entry(entry, entry + 1);
  if (editing.button(row, {.id = "editor/remove", .text = frame.words("editor.remove")}))
    remove_selected_entry(editing);
  if (part.problem) return;
  const std::string label = i18n::tr(editing.ui.language, "editor.minutes", part.minutes);
  const int32_t minutes = editing.minutes(row, "editor/minutes", label, part.minutes);
  if (minutes != part.minutes) editing.change_entry([minutes](nlohmann::json& value) { value["minutes"] = minutes; });
  if (part.whole == nullptr || part.whole->review) return;
  if (editing.button(row, {.id = "editor/export", .text = frame.words("editor.export")}))
    frame.ask(gui::cmd::ExportScene{part.lesson, part.range.first + 1});
}

}  // namespace lockstep::editor
