#include "gui/player/run_place.h"

#include <string>
#include <vector>

#include "course/assessment/hand_in.h"
#include "course/lesson/lesson_layout.h"
#include "course/lesson/saved_answer.h"
#include "course/script/slider_setting.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/model/saved_json.h"
#include "gui/player/homework.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/turns/turn_state.h"
#include "migration/resume.h"
#include "storyboard/describe.h"

namespace lockstep::gui::resume {
namespace {

nlohmann::json save_attempt(const course::Attempt& attempt) {
  return {{"moves", assessment::move_names(attempt)},
          {"hints", attempt.help()},
          {"denied", attempt.denied()},
          {"idea", attempt.shows_idea()}};
}

void restore_attempt(Workspace& workspace, course::Attempt& attempt, const nlohmann::json& place) {
  const std::vector<std::string> moves = strings_at(place, "moves");
  const bool denied = place.value("denied", false);
  const size_t hints = index_at(place, "hints", 3).value_or(0);
  assessment::replay_moves(moves, attempt);
  for (size_t i = 0; i < hints; ++i) attempt.ask_for_help();
  if (denied) attempt.deny();
  if (place.value("idea", false)) attempt.show_idea();
  workspace.document->show_attempt();
  workspace.after_new_run();
}

/// Of the step that is shown; nullptr if it has none.
const script::Turn* shown_turn(const course::Session& session) {
  const std::optional<script::Direction>& direction = session.shown().direction;
  return direction && direction->turn ? &*direction->turn : nullptr;
}

void save_turn(const Workspace& workspace, const script::Turn& turn, bool is_own_run, nlohmann::json& place) {
  for (const std::vector<size_t>& positions : workspace.models.get<turns::TurnState>().slider_history()) {
    if (positions.size() != turn.vary.sliders.size()) continue;
    place["sliders"].push_back(script::setting_to_json(script::setting_at(turn.vary, positions)));
  }
  const auto& tried = workspace.view.tried;
  if (is_own_run && tried && tried->option < turn.choices.size()) place["outcome"] = turn.choices[tried->option].id;
}

void restore_turn(Workspace& workspace, const script::Turn& turn, const nlohmann::json& place) {
  std::vector<std::vector<size_t>> history;
  for (const nlohmann::json& saved : place.value("sliders", nlohmann::json::array()))
    history.push_back(script::nearest_positions(turn.vary, script::setting_from_json(saved)));
  const size_t option = course::index_of(turn.choices, place.value("outcome", ""));
  const bool has_option = option < turn.choices.size();
  if (!history.empty()) workspace.run(cmd::RestoreSliders{history});
  if (has_option) workspace.run(cmd::OpenOutcome{option});
}

nlohmann::json save_session(const Workspace& workspace, const course::Session& session) {
  const Document& document = *workspace.document;
  const auto mark = [&](size_t step) {
    return course::mark_to_json(course::mark_of(*document.lesson(), shown_place(document, step)));
  };
  nlohmann::json place = {{"step", mark(session.beat())}};
  // The options on the screen keep their order. Otherwise each start shuffles anew.
  if (workspace.view.page == Page::kNone && (session.shown().predict || session.verdict()))
    place["option_seed"] = workspace.view.chance;
  if (const auto verdict = session.verdict(); verdict && !session.narrates()) place["verdict"] = mark(*verdict);
  if (comparison_is_open(workspace.models)) {
    place["comparison"] = true;
    place["side"] = workspace.models.get<RouteState>().shown_side;
  }
  // The lesson's own simulated run is restored. Answers about another run must not be judged by it.
  const bool is_own_run = document.world() == World::kSimulated && !document.tape().own_after();
  if (const script::Turn* turn = shown_turn(session)) save_turn(workspace, *turn, is_own_run, place);
  if (!is_own_run) return place;
  for (size_t step = 0; step < session.lesson().beats.size(); ++step) {
    const std::optional<course::Prediction>& question = session.lesson().beats[step].predict;
    if (!question) continue;
    const course::Quiz quiz = session.quiz(step);
    if (!quiz.chosen && !quiz.answer) continue;
    const nlohmann::json answer = quiz.chosen ? course::answer_to_json(*question, *quiz.chosen) : nlohmann::json();
    place["questions"].push_back({{"step", mark(step)}, {"answer", answer}, {"revealed", quiz.answer.has_value()}});
  }
  const int64_t event = document.tape().position();
  if (session.narrates() && !workspace.view.playback.playing && session.beat_at(session.beat()) != event)
    place["event"] = event;
  place["known_events"] = document.trace().size();  // After Back, the timeline still shows what was seen.
  return place;
}

void restore_answers(Document& document, const nlohmann::json& questions) {
  course::Session& session = *document.session();
  const std::vector<course::Beat>& steps = session.lesson().beats;
  std::vector<size_t> revealed;
  for (const nlohmann::json& question : questions) {
    const std::optional<size_t> step = marked_step(document, course::mark_from_json(question.at("step")));
    if (!step || !steps[*step].predict) continue;
    const nlohmann::json answer = question.value("answer", nlohmann::json());
    if (const auto option = course::saved_option(*steps[*step].predict, answer)) session.choose(*step, *option);
    if (question.value("revealed", false)) revealed.push_back(*step);
  }
  for (const size_t step : revealed) {
    while (!session.quiz(step).answer && session.next(document.tape())) continue;
  }
}

/// An assignment has its own copy of a built-in lesson, which may be that of any release.
migration::LessonLayout layout_of_open_lesson(const Workspace& workspace) {
  course::Lesson lesson = *workspace.document->lesson();
  if (workspace.models.get<Homework>().on_stage) lesson.file.clear();
  return course::layout_for_old_files(lesson);
}

void restore_session(Workspace& workspace, nlohmann::json place) {
  if (!place.contains("step")) return;
  migration::convert_lesson_place(place, layout_of_open_lesson(workspace));
  const size_t step = restart_marked_run(workspace, course::mark_from_json(place.at("step")));
  Document& document = *workspace.document;
  workspace.view.chance = place.value("option_seed", workspace.view.chance);
  restore_answers(document, place.value("questions", nlohmann::json::array()));
  workspace.run(cmd::SkipToStep{step});
  if (place.contains("verdict")) {
    if (const auto verdict = marked_step(document, course::mark_from_json(place.at("verdict"))))
      workspace.run(cmd::SkipToVerdict{*verdict});
  }
  const auto known_events = place.value("known_events", int64_t{0});
  while (document.trace().size() < known_events && document.tape().grow()) continue;
  document.refresh();
  if (marked_step(document, course::mark_from_json(place.at("step")))) {
    if (place.contains("event")) workspace.run(cmd::SkipToEvent{place.at("event").get<int64_t>()});
    if (const script::Turn* turn = shown_turn(*document.session())) restore_turn(workspace, *turn, place);
  }
  if (place.contains("comparison") && route_goes_on(document) && next_segment(document) == nullptr)
    workspace.run(cmd::AdvanceRoute{});
  workspace.run(cmd::ShowComparedSide{index_at(place, "side", kAnswerSide + 1).value_or(0)});
}

}  // namespace

size_t restart_marked_run(Workspace& workspace, const course::StepMark& mark) {
  const course::Lesson& lesson = *workspace.document->lesson();
  const course::StepPlace place = course::place_of(lesson, mark);
  workspace.run(go_to(lesson, {place.segment, place.variant, 0}));
  return place.step;
}

std::optional<size_t> marked_step(const Document& document, const course::StepMark& mark) {
  const course::Lesson& lesson = *document.lesson();
  const course::StepPlace place = course::place_of(lesson, mark);
  const bool is_same = place == shown_place(document, place.step) && course::mark_of(lesson, place).id == mark.id;
  return is_same ? std::optional(place.step) : std::nullopt;
}

nlohmann::json save_run_place(const Workspace& workspace) {
  const Document& document = *workspace.document;
  if (document.is_on_detour()) return workspace.models.get<BeforeDetour>().place;
  if (document.attempt() != nullptr) return save_attempt(*document.attempt());
  return document.session() != nullptr ? save_session(workspace, *document.session()) : nlohmann::json();
}

void restore_run_place(Workspace& workspace, const nlohmann::json& place) {
  Document& document = *workspace.document;
  if (document.attempt() != nullptr) return restore_attempt(workspace, *document.attempt(), place);
  if (document.session() != nullptr) restore_session(workspace, place);
}

}  // namespace lockstep::gui::resume
