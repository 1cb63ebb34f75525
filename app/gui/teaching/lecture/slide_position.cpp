#include "gui/teaching/lecture/slide_position.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "course/lesson/quiz.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/run_place.h"
#include "gui/player/turns/turn_state.h"
#include "gui/teaching/lecture/text_slides.h"
#include "storyboard/describe.h"

namespace lockstep::gui {
namespace {

constexpr std::array<std::string_view, 4> kSlideNames = {"text", "question", "answer", "summary"};  // as Slide
constexpr std::string_view kComparisonSlide = "comparison";

void restore_question(Document& document, const lecture::SavedSlide& slide, size_t question) {
  course::Session& session = *document.session();
  const std::optional<course::Prediction>& asked = session.lesson().beats[question].predict;
  if (!asked) return;
  if (const auto option = slide.chosen ? course::option_for(*asked, *slide.chosen) : std::nullopt)
    static_cast<void>(session.choose(question, *option));
  while (slide.answered && !session.quiz(question).answer && session.next(document.tape())) continue;
}

void note_turn(const Workspace& workspace, const script::Turn& turn, lecture::SavedSlide& slide) {
  for (const std::vector<size_t>& positions : workspace.models.get<turns::TurnState>().slider_history()) {
    if (positions.size() == turn.vary.sliders.size()) slide.sliders.push_back(script::setting_at(turn.vary, positions));
  }
  const auto& tried = workspace.view.tried;
  if (tried && tried->option < turn.choices.size()) slide.outcome = turn.choices[tried->option].id;
}

void show_turn(Workspace& workspace, const script::Turn& turn, const lecture::SavedSlide& slide) {
  std::vector<std::vector<size_t>> history;
  history.reserve(slide.sliders.size());
  for (const script::SliderSetting& setting : slide.sliders)
    history.push_back(script::nearest_positions(turn.vary, setting));
  const size_t option = course::index_of(turn.choices, slide.outcome);
  const bool has_option = option < turn.choices.size();
  workspace.run(cmd::RestoreSliders{history});
  if (has_option) workspace.run(cmd::OpenOutcome{option});
}

}  // namespace

lecture::SavedSlide current_slide(const Workspace& workspace, const std::string& file) {
  const Document& document = *workspace.document;
  const course::Session* session = document.session();
  lecture::SavedSlide slide = {.file = file, .id = document.id(), .client = workspace.view.chosen};
  if (const auto part = workspace.view.presenter.text_slide)
    slide.text_slide = workspace.models.get<lecture::Plan>().name_of(*part);
  if (session == nullptr) {
    slide.event = document.tape().position();
    return slide;
  }
  slide.step = course::mark_of(*document.lesson(), shown_place(document));
  const std::optional<size_t> verdict = session->verdict();
  if (verdict) slide.verdict = course::mark_of(*document.lesson(), shown_place(document, verdict));
  const bool compares = workspace.models.get<RouteState>().comparison.has_value();
  slide.shows = compares ? kComparisonSlide : kSlideNames.at(static_cast<size_t>(workspace.view.presenter.slide()));
  if (const auto& direction = session->shown().direction; direction && direction->turn)
    note_turn(workspace, *direction->turn, slide);
  const size_t question = verdict.value_or(session->beat());
  if (const auto& asked = session->lesson().beats[question].predict) {
    if (const auto option = session->quiz(question).chosen) slide.chosen = asked->options[*option].value;
    slide.answered = session->quiz(question).answer.has_value();
  }
  return slide;
}

void show_slide(Workspace& workspace, const lecture::SavedSlide& slide) {
  const auto& plan = workspace.models.get<lecture::Plan>();
  for (size_t part = 0; part < plan.parts.size(); ++part) {
    if (plan.parts[part].text && plan.name_of(part) == slide.text_slide) return workspace.run(cmd::ShowTextSlide{part});
  }
  workspace.view.presenter.text_slide.reset();
  Document& document = *workspace.document;
  if (document.session() == nullptr) return workspace.run(cmd::SkipToEvent{slide.event});
  const course::Lesson& lesson = *document.lesson();
  if (slide.shows == kComparisonSlide && !lesson.route.compare.empty()) return workspace.run(cmd::ShowComparison{});
  const size_t step = resume::restart_marked_run(workspace, slide.step);
  const std::optional<size_t> verdict = slide.verdict ? resume::marked_step(document, *slide.verdict) : std::nullopt;
  // What was chosen and shown on a step that has been removed does not apply to the nearest one.
  const bool has_step = resume::marked_step(document, slide.step).has_value();
  const bool has_question = slide.verdict ? verdict.has_value() : has_step;
  if (has_question) restore_question(document, slide, verdict.value_or(step));
  workspace.run(cmd::SkipToStep{step});
  if (verdict && document.session()->verdict() != verdict) workspace.run(cmd::SkipToVerdict{*verdict});
  if (document.number_of(slide.client) >= 0) workspace.run(cmd::SelectClient{slide.client});
  if (const auto& direction = document.session()->shown().direction; has_step && direction && direction->turn)
    show_turn(workspace, *direction->turn, slide);
  if (!has_question) return workspace.run(cmd::ShowSlide{Slide::kText});
  const auto name = std::find(kSlideNames.begin(), kSlideNames.end(), slide.shows);
  if (name != kSlideNames.end()) workspace.run(cmd::ShowSlide{static_cast<Slide>(name - kSlideNames.begin())});
}

bool is_on_last_slide(const Workspace& workspace) {
  const Document& document = *workspace.document;
  const auto& plan = workspace.models.get<lecture::Plan>();
  if (const auto part = presented_part(plan, workspace.view, document); part && plan.after(*part)) return false;
  if (workspace.view.presenter.text_slide) return true;
  if (document.session() == nullptr)
    return document.tape().ended() && document.tape().position() + 1 == document.trace().size();
  if (workspace.models.get<RouteState>().comparison) return true;
  return document.at_lesson_end() && !route_goes_on(document) && !workspace.view.presenter.has_next();
}

}  // namespace lockstep::gui
