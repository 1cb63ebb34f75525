#include "gui/resume/run_place.h"

#include <algorithm>
#include <string>
#include <vector>

#include "course/assessment/hand_in.h"
#include "course/lesson/route.h"
#include "gui/model/commands/lesson.h"
#include "gui/resume/saved_json.h"
#include "gui/route/lesson_position.h"
#include "gui/route/route_commands.h"
#include "gui/route/route_comparison.h"

namespace lockstep::gui::resume {
namespace {

nlohmann::json save_attempt(const course::Attempt& attempt) {
  return {{"moves", assessment::move_names(attempt)}, {"hints", attempt.help()}, {"denied", attempt.denied()}};
}

void restore_attempt(Workspace& workspace, course::Attempt& attempt, const nlohmann::json& place) {
  const std::vector<std::string> moves = strings_at(place, "moves");
  const bool denied = place.value("denied", false);
  const size_t hints = index_at(place, "hints", 3).value_or(0);
  assessment::replay_moves(moves, attempt);
  for (size_t i = 0; i < hints; ++i) attempt.ask_for_help();
  if (denied) attempt.deny();
  workspace.document->show_attempt();
  workspace.after_new_run();
}

nlohmann::json save_session(const Workspace& workspace, const course::Session& session) {
  const Document& document = *workspace.document;
  nlohmann::json place = {{"step", session.beat()}};
  // The options on the screen keep their order. Otherwise each start shuffles anew.
  if (workspace.view.page == Page::kNone && (session.shown().predict || session.verdict()))
    place["option_seed"] = workspace.view.chance;
  if (const auto segment = document.segment()) {
    place["segment"] = *segment;
  } else if (const auto variant = session.variant()) {
    place["variant"] = document.lesson()->variants[*variant].id;
  }
  if (!session.narrates()) place["verdict"] = or_null(session.verdict());
  if (comparison_is_open(workspace.models)) place["comparison"] = true;
  // The lesson's own simulated run is restored. Answers about another run must not be judged by it.
  if (document.world() != World::kSimulated || document.tape().own_after()) return place;
  for (size_t step = 0; step < session.lesson().beats.size(); ++step) {
    if (!session.lesson().beats[step].predict) continue;
    const course::Quiz quiz = session.quiz(step);
    if (!quiz.chosen && !quiz.answer) continue;
    place["questions"].push_back(
        {{"step", step}, {"option", or_null(quiz.chosen)}, {"revealed", quiz.answer.has_value()}});
  }
  const int64_t event = document.tape().position();
  if (session.narrates() && !workspace.view.playback.playing && session.beat_at(session.beat()) != event)
    place["event"] = event;
  return place;
}

/// Starts the saved run with all its questions open. False if the lesson no longer has that run.
bool restart_saved_run(Workspace& workspace, const nlohmann::json& place) {
  const course::Lesson& lesson = *workspace.document->lesson();
  if (place.contains("segment")) {
    const std::optional<size_t> segment = index_at(place, "segment", lesson.route.segments.size());
    if (segment) workspace.run(cmd::ShowRouteStep{course::step_number(lesson.route, {*segment, 0})});
    return segment.has_value();
  }
  const std::string variant = place.value("variant", "");
  if (!variant.empty() && course::index_of(lesson.variants, variant) == lesson.variants.size()) return false;
  workspace.run(cmd::GoToStep{variant, 0});
  return true;
}

void restore_answers(course::Session& session, Tape& tape, const nlohmann::json& questions) {
  const std::vector<course::Beat>& steps = session.lesson().beats;
  std::vector<size_t> revealed;
  for (const nlohmann::json& question : questions) {
    const std::optional<size_t> step = index_at(question, "step", steps.size());
    if (!step || !steps[*step].predict) continue;
    if (const auto option = index_at(question, "option", SIZE_MAX)) session.choose(*step, *option);
    if (question.value("revealed", false)) revealed.push_back(*step);
  }
  for (const size_t step : revealed) {
    while (!session.quiz(step).answer && session.next(tape)) continue;
  }
}

void restore_session(Workspace& workspace, const nlohmann::json& place) {
  if (!place.contains("step") || !restart_saved_run(workspace, place)) return;
  Document& document = *workspace.document;
  course::Session& session = *document.session();
  Tape& tape = document.tape();
  workspace.view.chance = place.value("option_seed", workspace.view.chance);
  restore_answers(session, tape, place.value("questions", nlohmann::json::array()));
  const size_t steps = session.lesson().beats.size();
  workspace.run(cmd::SkipToStep{index_at(place, "step", steps).value_or(steps - 1)});
  if (const auto verdict = index_at(place, "verdict", steps)) workspace.run(cmd::SkipToVerdict{*verdict});
  if (place.contains("event")) {
    const auto event = place.at("event").get<int64_t>();
    while (tape.trace().size() <= event && tape.grow()) continue;
    tape.seek(std::clamp<int64_t>(event, trace::kNoEvent, tape.trace().size() - 1));
    workspace.after_seek();
  }
  if (place.contains("comparison") && route_goes_on(document) && next_segment(document) == nullptr)
    workspace.run(cmd::AdvanceRoute{});
}

}  // namespace

nlohmann::json save_run_place(const Workspace& workspace) {
  const Document& document = *workspace.document;
  if (document.attempt() != nullptr) return save_attempt(*document.attempt());
  return document.session() != nullptr ? save_session(workspace, *document.session()) : nlohmann::json();
}

void restore_run_place(Workspace& workspace, const nlohmann::json& place) {
  Document& document = *workspace.document;
  if (document.attempt() != nullptr) return restore_attempt(workspace, *document.attempt(), place);
  if (document.session() != nullptr) restore_session(workspace, place);
}

}  // namespace lockstep::gui::resume
