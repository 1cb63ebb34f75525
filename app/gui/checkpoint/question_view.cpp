#include "gui/checkpoint/question_view.h"

#include <charconv>
#include <utility>

#include "course/assessment/checkpoint_report.h"
#include "gui/resume/saved_json.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/choice.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/painter.h"
#include "gui/widgets/prose_view.h"
#include "play/run.h"
#include "storyboard/labels.h"
#include "storyboard/overview.h"

namespace lockstep::gui {

void QuestionPicture::draw(const Ui& ui, const course::CheckpointQuestion& question) {
  if (!question.pictured) return;
  const float width = ImGui::GetContentRegionAvail().x;
  if (const Key key = {question.setup.en, width, ui.language, ui.fonts.generation()}; std::exchange(key_, key) != key) {
    const trace::Trace run = play::play_to_end(question.scenario);
    const views::Shown shown = storyboard::overview_of(run, *question.pictured, ui.language);
    views::Look look = {&ui.fonts, {width, width}, ui.px, ui.language, false, ui.least_px};
    look.px = views::fitting_px(shown, look);
    look.size.h = look.px * views::height_em(false);
    scene_ = views::flatten(
        storyboard::legible_picture({run, *question.pictured, run.snapshot(*question.pictured)}, shown, look));
  }
  const ImVec2 at = ImGui::GetCursorScreenPos();
  paint(ui, scene_, {at.x, at.y});
  ImGui::Dummy({width, scene_.size.h - ui.em(1)});
}

void draw_checkpoint_question(const Frame& frame, const course::Checkpoint& checkpoint, size_t index,
                              QuestionPicture* picture) {
  const Ui& ui = frame.ui;
  const course::CheckpointQuestion& question = checkpoint.questions[index];
  paragraph(ui, i18n::tr(ui.language, "course.checkpoint.position", index + 1, checkpoint.questions.size()),
            kHeadingText);
  gap(ui, 0.6F);
  draw_prose(ui, question.setup.in(ui.language));
  gap(ui, 0.9F);
  if (picture != nullptr) picture->draw(ui, question);
  paragraph(ui, question.ask.in(ui.language), kStrongText);
  gap(ui, 0.5F);
}

void draw_checkpoint_verdict(const Frame& frame, const course::CheckpointQuestion& question,
                             const course::CheckpointAnswer& given) {
  const Ui& ui = frame.ui;
  const bool right = course::is_correct(question, given);
  const scene::Role role = right ? scene::Role::kOk : scene::Role::kDanger;
  paragraph(ui, frame.word(right ? "gui.right" : "gui.wrong"), {.font = scene::Font::kBold, .ink = {.role = role}});
  const std::string own = course::answer_text(question, given).in(ui.language);
  if (!right && !own.empty()) paragraph(ui, frame.say("route.your_answer", {own}), kDimText);
  paragraph(ui, i18n::tr(ui.language, "course.checkpoint.answer", course::answer_text(question, question.answer)));
  gap(ui, 0.5F);
  draw_aside(ui, question.why.in(ui.language), role);
  gap(ui, 0.9F);
}

nlohmann::json CheckpointInput::save() const { return {{"selected", selected_}, {"typed", typed_.text}}; }

void CheckpointInput::restore(const nlohmann::json& saved) {
  selected_ = resume::strings_at(saved, "selected");
  typed_ = resume::typed_at(saved, "typed");
}

std::optional<course::CheckpointAnswer> CheckpointInput::draw(const Frame& frame,
                                                              const course::CheckpointQuestion& question) {
  const Ui& ui = frame.ui;
  const std::vector<std::string> before = selected_;
  paragraph(ui, course::answer_instruction(question).in(ui.language), kDimText);
  gap(ui, 0.5F);
  const std::optional<course::CheckpointAnswer> answer =
      question.kind == course::QuestionKind::kNumber  ? draw_number(frame)
      : question.kind == course::QuestionKind::kOrder ? draw_order(frame, question)
                                                      : draw_options(frame, question);
  gap(ui, 0.9F);
  std::optional<course::CheckpointAnswer> submitted;
  {
    ButtonRow buttons(ui, frame.presses);
    const ButtonSpec submit = {.id = "checkpoint/submit",
                               .text = frame.words("checkpoint.submit"),
                               .enabled = answer.has_value(),
                               .primary = answer.has_value()};
    if (buttons.add(submit, "enter") && answer) submitted = answer;
    if (buttons.add({.id = "checkpoint/skip", .text = frame.words("checkpoint.skip")}, "ctrl+enter"))
      submitted = course::CheckpointAnswer{};
  }
  gap(ui, 0.5F);
  paragraph(ui, frame.word("checkpoint.first_answer"), kSmallDim);
  // A picture may have pushed the buttons out of the window.
  if (question.pictured && selected_ != before) ImGui::SetScrollY(ImGui::GetScrollMaxY());
  return submitted;
}

std::optional<course::CheckpointAnswer> CheckpointInput::draw_number(const Frame& frame) {
  const Ui& ui = frame.ui;
  const View& view = frame.view;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const scene::Rect rect = {at.x, at.y, ui.em(10), ui.em(2.2F)};
  const FieldSpec field = {.id = "checkpoint/number",
                           .active = !view.searching && !view.help && !view.contents.focused && !view.taking,
                           .searches = false,
                           .fresh = view.sought.fresh,
                           .numeric = true};
  text_field(ui, field, rect, typed_);
  ImGui::SetCursorScreenPos({at.x, rect.bottom()});
  const size_t first = typed_.text.find_first_not_of(' ');
  if (first == std::string::npos) return std::nullopt;
  const char* const last = typed_.text.data() + typed_.text.find_last_not_of(' ') + 1;
  int64_t number = 0;
  const auto [end, error] = std::from_chars(typed_.text.data() + first, last, number);
  if (error == std::errc() && end == last) return number;
  paragraph(ui, frame.word("checkpoint.not_a_number"), {.level = Level::kSmall, .ink = {.role = scene::Role::kDanger}});
  return std::nullopt;
}

std::optional<course::CheckpointAnswer> CheckpointInput::draw_options(const Frame& frame,
                                                                      const course::CheckpointQuestion& question) {
  for (size_t index = 0; index < question.options.size(); ++index) {
    const course::CheckpointOption& option = question.options[index];
    const std::string key = std::to_string(index + 1);
    const bool chosen = !selected_.empty() && selected_.front() == option.id;
    const AnswerSpec spec = {.id = "checkpoint/option/" + option.id,
                             .marker = key,
                             .text = option.text.in(frame.ui.language),
                             .look = chosen ? ChoiceLook::kChosen : ChoiceLook::kPlain};
    if (choice(frame.ui, spec) || was_pressed(frame.presses, key)) selected_ = {option.id};
  }
  if (selected_.empty()) return std::nullopt;
  return selected_.front();
}

std::optional<course::CheckpointAnswer> CheckpointInput::draw_order(const Frame& frame,
                                                                    const course::CheckpointQuestion& question) {
  constexpr size_t kLengthMax = 10;
  {
    ButtonRow buttons(frame.ui, frame.presses);
    for (size_t index = 0; index < question.options.size(); ++index) {
      const std::string& id = question.options[index].id;
      const ButtonSpec spec = {.id = "checkpoint/option/" + id, .text = id, .enabled = selected_.size() < kLengthMax};
      if (buttons.add(spec, std::to_string(index + 1))) selected_.push_back(id);
    }
    const ButtonSpec undo = {
        .id = "checkpoint/undo", .text = frame.words("checkpoint.undo"), .enabled = !selected_.empty()};
    if (buttons.add(undo, "backspace")) selected_.pop_back();
  }
  gap(frame.ui, 0.6F);
  paragraph(frame.ui, frame.say("checkpoint.your_order", {course::answer_text(question, selected_).en}), kStrongText);
  if (selected_.empty()) return std::nullopt;
  return selected_;
}

}  // namespace lockstep::gui
