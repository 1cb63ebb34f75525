#include "gui/homework/homework.h"

#include <algorithm>

#include "course/assessment/answer_matching.h"
#include "course/assessment/teaching_file.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/study.h"
#include "gui/model/home.h"
#include "gui/panels/panel.h"
#include "gui/route/lesson_position.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {

assessment::ItemWork Homework::work_on(size_t item) const {
  if (!work || !assignment) return {};
  assessment::ItemWork saved = work->work_on(assignment->items[item].id);
  saved.answers = assessment::match_answers(saved, questions[item]).answers;
  return saved;
}

bool Homework::is_finished(size_t item) const {
  if (assignment && assignment->items[item].kind == assessment::ItemKind::kChallenge)
    return work_on(item).result != assessment::ChallengeResult::kUnfinished;
  return work_on(item).answers.size() >= questions[item].size();
}

std::optional<size_t> Homework::open_question(const Document& document, size_t step) const {
  if (!on_stage || checkpoints.contains(*on_stage) || !counts_as_homework(document)) return std::nullopt;
  const size_t number = assessment::question_number(*document.lesson(), shown_place(document, step));
  const auto& asked = questions[*on_stage];
  const bool is_asked = std::any_of(asked.begin(), asked.end(), [&](const auto& one) { return one.number == number; });
  return is_asked && !work_on(*on_stage).answers.contains(number) ? std::optional(number) : std::nullopt;
}

bool counts_as_homework(const Document& document) {
  return follows_script(document) && document.world() == World::kSimulated && !document.tape().own_after();
}

bool homework_needs_answer(const Models& models, const Document& document) {
  const course::Session* session = document.session();
  return session != nullptr && session->asks() && models.get<Homework>().open_question(document, session->beat());
}

bool is_homework_file(const std::string& path) {
  const course::FileKind kind = assessment::kind_of_file(path);
  return kind == course::FileKind::kAssignment || kind == course::FileKind::kHandIn;
}

std::pair<ButtonSpec, AnyCommand> home_button(const Frame& frame) {
  if (frame.ui.on_phone() && does_homework(*frame.models) && frame.view.page == Page::kNone)
    return {{.id = "homework/return", .text = frame.words("homework.title"), .on = true}, cmd::ShowHomework{}};
  const cmd::ShowPage home = {kHomePage};
  return {{.id = "top/home", .text = frame.words("home.title"), .tooltip = frame.key_of(home)}, home};
}

scene::Rect draw_homework_bar(const Frame& frame, scene::Rect rect) {
  const auto& homework = frame.model<Homework>();
  if (!homework.on_stage || frame.view.page != Page::kNone) return rect;
  const Ui& ui = frame.ui;
  const size_t item = *homework.on_stage;
  const float margin = ui.em(0.5F);
  scene::Rect line = {rect.x + margin, rect.y + margin, rect.w - 2 * margin, ui.row_height()};
  const ButtonSpec back = {.id = "homework/return",
                           .text = frame.words("homework.return"),
                           .key = frame.key_of(cmd::Continue{}),
                           .on = true};
  const bool is_on_phone = ui.on_phone();  // The top bar has the button there.
  if (!is_on_phone && button(ui, back, line)) frame.ask(cmd::ShowHomework{});
  line = {line.x + margin, is_on_phone ? rect.y + 1 : line.bottom() + margin / 2, line.w - 2 * margin, ui.em(1.3F)};

  i18n::Key note = "homework.bar.lesson";
  if (!counts_as_homework(frame.document)) note = "homework.bar.not_counted";
  if (frame.document.attempt() != nullptr) note = "homework.bar.challenge";
  if (homework.is_finished(item)) note = "homework.bar.finished";
  if (!homework.save_problem.empty()) note = "homework.bar.not_saved";
  const bool warns = note == "homework.bar.not_counted" || !homework.save_problem.empty();
  const Style style = warns ? Style{.level = Level::kSmall, .ink = {.role = scene::Role::kWarn}} : kSmallDim;
  if (!homework.checkpoints.contains(item) && (!is_on_phone || warns || note == "homework.bar.challenge")) {
    for (const std::string& text : wrap_lines(ui, frame.word(note), style, line.w)) {
      ui.text(text, line, style);
      line.y += line.h;
    }
  }
  return {rect.x, line.y, rect.w, rect.bottom() - line.y};
}

}  // namespace lockstep::gui
