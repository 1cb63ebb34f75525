// Draws the results of earlier classes on the Teach page.
#if LOCKSTEP_WITH_CLASSROOM
#include <numeric>

#include "base/printable.h"
#include "gui/study/page/card.h"
#include "gui/teaching/jobs/job_view.h"
#include "gui/teaching/vote/past_votes.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/choice_box.h"

namespace lockstep::gui {
namespace {

/// "12 of 30 correct", and with several rounds, that for each.
std::string vote_result_line(const Frame& frame, const voting::VoteResult& result) {
  const i18n::Language language = frame.ui.language;
  const std::optional<size_t> answer = result.question.answer;
  std::string line;
  size_t number = 0;
  for (const std::vector<size_t>& round : result.rounds) {
    const size_t total = std::accumulate(round.begin(), round.end(), size_t{0});
    const std::string text = answer ? i18n::tr(language, "teach.votes.correct", round[*answer - 1], total)
                                    : i18n::tr(language, "teach.votes.unrevealed", total);
    if (!line.empty()) line += "  ·  ";
    line += result.rounds.size() > 1 ? i18n::tr(language, "vote.round", ++number, text) : text;
  }
  return line;
}

std::string class_label(const Frame& frame, const voting::DatedLog& log) {
  const std::string time = base::printable(log.time);
  if (log.lecture.empty()) return frame.say("teach.votes.class", {time});
  return time + "  ·  " + base::printable(log.lecture);
}

void draw_vote_result(const Frame& frame, const voting::VoteResult& result, size_t number) {
  const Ui& ui = frame.ui;
  gap(ui, 0.7F);
  paragraph(ui, base::printable(result.question.ask), kStrongText,
            {.indent = ui.em(1.6F), .marker = std::to_string(number) + "."});
  paragraph(ui, vote_result_line(frame, result), kDimText, {.indent = ui.em(1.6F)});
  for (size_t option = 0; option < result.question.options.size(); ++option) {
    const std::string id = "teach/votes/" + std::to_string(number) + "/" + std::to_string(option + 1);
    const bool is_right = result.question.answer == option + 1;
    gap(ui, 0.2F);
    choice_box(ui, {.id = id,
                    .key = std::to_string(option + 1),
                    .text = {{base::printable(result.question.options[option]) + (is_right ? " ✓" : "")}},
                    .role = is_right ? scene::Role::kOk : scene::Role::kLine,
                    .enabled = false,
                    .compact = true,
                    .votes = vote_share(id + "/count", result.rounds, option)});
  }
}

void draw_open_votes(const Frame& frame, Walk& walk, const PastVotes& votes) {
  const Ui& ui = frame.ui;
  gap(ui, 0.4F);
  if (!votes.problem.empty()) return paragraph(ui, votes.problem, {.ink = {scene::Role::kDanger}});
  if (votes.results.empty()) return paragraph(ui, frame.word("vote.nothing_to_export"), kDimText);
  {
    ButtonRow buttons(ui, frame.presses);
    if (walk.step(ui, buttons.add({.id = "teach/votes/csv", .text = frame.words("teach.votes.save")})))
      frame.ask(cmd::SavePastVotes{voting::CsvNames::kNamed});
    if (walk.step(ui, buttons.add({.id = "teach/votes/anonymous", .text = frame.words("teach.votes.save_anonymous")})))
      frame.ask(cmd::SavePastVotes{voting::CsvNames::kAnonymous});
  }
  if (votes.saved) draw_teach_job(frame, walk, *votes.saved);
  for (size_t index = 0; index < votes.results.size(); ++index)
    draw_vote_result(frame, votes.results[index], index + 1);
  gap(ui, 0.6F);
}

}  // namespace

void draw_past_votes(const Frame& frame, Walk& walk) {
  const auto& votes = frame.model<PastVotes>();
  if (votes.logs.empty()) return;
  const Ui& ui = frame.ui;
  if (votes.reveal_frames > 0) {
    ImGui::SetScrollFromPosY(ImGui::GetCursorScreenPos().y - ImGui::GetWindowPos().y - ui.em(0.5F), 0);
    frame.redraw_in(0);
  }
  const page::Card card(ui);
  paragraph(ui, frame.word("teach.votes.title"), kStrongText);
  gap(ui, 0.3F);
  for (size_t log = 0; log < votes.logs.size(); ++log) {
    const RowSpec spec = {.id = "teach/votes/class/" + std::to_string(log + 1),
                          .text = class_label(frame, votes.logs[log]),
                          .on = votes.open == log};
    if (walk.step(ui, row(ui, spec))) frame.ask(cmd::TogglePastVotes{log});
    if (spec.on) draw_open_votes(frame, walk, votes);
  }
}

}  // namespace lockstep::gui
#endif
