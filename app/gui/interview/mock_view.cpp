#include "gui/interview/mock_view.h"

#include <algorithm>

#include "gui/interview/report_view.h"
#include "gui/model/commands/study.h"
#include "gui/study/page/card.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {
namespace {

constexpr int32_t kMinutes[] = {10, 20, 30, 45};

/// What the learner has assessed is kept apart from what Lockstep has graded.
std::string scores_text(const Frame& frame, const std::vector<course::ReportItem>& items) {
  std::string text = course::has_all_rounds(items) ? "" : frame.words("interview.incomplete");
  for (const bool is_self_assessed : {true, false}) {
    const course::InterviewScore score = course::score_of_kind(items, is_self_assessed);
    const i18n::Key words = is_self_assessed ? i18n::Key("interview.self_score") : i18n::Key("interview.graded_score");
    if (score.points > 0) text += (text.empty() ? "" : " · ") + i18n::tr(frame.ui.language, words, score.right, score.points);
  }
  return text;
}

}  // namespace

nlohmann::json MockView::save() const {
  nlohmann::json saved = {{"left_out", left_out_},
                          {"minutes", minutes_},
                          {"design_problem", problem_ == course::FinalProblem::kDesign}};
  if (rounds_) saved["interview"] = rounds_->save();
  return saved;
}

void MockView::restore(const Frame& frame, const nlohmann::json& saved) {
  left_out_ = saved.value("left_out", left_out_);
  const int32_t minutes = saved.value("minutes", 0);
  if (std::count(std::begin(kMinutes), std::end(kMinutes), minutes) > 0) minutes_ = minutes;
  if (saved.value("design_problem", false)) problem_ = course::FinalProblem::kDesign;
  if (saved.contains("interview")) rounds_.emplace(frame, saved.at("interview"));
}

void MockView::draw_setup(const Frame& frame) {
  const Ui& ui = frame.ui;
  paragraph(ui, frame.word("interview.about"), kDimText);
  gap(ui, 0.7F);
  const auto& topics = frame.shelf.topics;
  const bool any = std::any_of(topics.begin(), topics.end(),
                               [&](const course::Topic& topic) { return left_out_.count(topic.id) == 0; });
  const ButtonSpec start = {.id = "mock/start", .text = frame.words("gui.start_cards"), .enabled = any, .primary = true};
  if (ButtonRow(frame.ui, frame.presses, ButtonRow::Size::kLarge).add(start, "enter")) begin(frame);
  draw_earlier(frame);
  gap(ui, 0.7F);
  draw_settings(frame);
}

void MockView::draw_settings(const Frame& frame) {
  const Ui& ui = frame.ui;
  const page::Card card(ui);
  paragraph(ui, frame.word("gui.mock_topics"), kHeadingText);
  gap(ui, 0.3f);
  const auto& topics = frame.shelf.topics;
  {
    ButtonRow row(frame.ui, frame.presses);
    for (const course::Topic& topic : topics) {
      const bool on = left_out_.count(topic.id) == 0;
      if (!row.add({.id = "mock/topic/" + topic.id, .text = topic.title.in(ui.chinese()), .on = on})) continue;
      if (left_out_.erase(topic.id) == 0) left_out_.insert(topic.id);
    }
  }
  heading(ui, frame.word("gui.mock_minutes"));
  gap(ui, 0.3f);
  {
    ButtonRow row(frame.ui, frame.presses);
    for (const int32_t minutes : kMinutes) {
      const std::string number = std::to_string(minutes);
      if (row.add(
              {.id = "mock/minutes/" + number, .text = frame.say("gui.minutes", {number}), .on = minutes == minutes_}))
        minutes_ = minutes;
    }
  }
  draw_problem_choice(frame);
}

/// Newest first. A row opens that interview's report. A long list is folded, so that the settings stay near.
void MockView::draw_earlier(const Frame& frame) {
  const auto& records = frame.learner.progress().mock_interviews;
  if (records.empty()) return;
  heading(frame.ui, frame.word("interview.earlier"));
  const page::Card card(frame.ui, page::Card::Content::kRows);
  constexpr size_t kFoldedRows = 3;
  size_t number = records.size();
  for (auto record = records.rbegin(); record != records.rend(); ++record) {
    if (!shows_all_earlier_ && records.size() - number == kFoldedRows) {
      const std::string text = i18n::tr(frame.ui.language, "interview.all_earlier", records.size());
      shows_all_earlier_ = row(frame.ui, {.id = "mock/all-earlier", .text = text, .style = kDimText});
      return;
    }
    const RowSpec spec = {.id = "mock/earlier/" + std::to_string(number--),
                          .text = course::date_of(record->day),
                          .note = scores_text(frame, course::interview_report(frame.shelf, *record))};
    if (!row(frame.ui, spec)) continue;
    rounds_.emplace(course::InterviewRounds(frame.shelf, {*record}));
    ImGui::SetScrollY(0);
  }
}

void MockView::draw_problem_choice(const Frame& frame) {
  heading(frame.ui, frame.word("interview.last_round"));
  gap(frame.ui, 0.3f);
  ButtonRow row(frame.ui, frame.presses);
  const auto add = [&](const char* id, i18n::Key name, course::FinalProblem problem, const char* key) {
    if (row.add({.id = id, .text = frame.words(name), .on = problem_ == problem}, key)) problem_ = problem;
  };
  add("mock/incident", "interview.incident", course::FinalProblem::kIncident, "1");
  add("mock/design", "interview.design", course::FinalProblem::kDesign, "2");
}

void MockView::begin(const Frame& frame) {
  std::vector<std::string> chosen;
  for (const course::Topic& topic : frame.shelf.topics) {
    if (left_out_.count(topic.id) == 0) chosen.push_back(topic.id);
  }
  const TimeUs time = minutes_ * 60 * kSecond;
  const course::InterviewSetup setup = {chosen, time, problem_, frame.view.chance + started_++, frame.learner.today()};
  rounds_.emplace(course::InterviewRounds(frame.shelf, frame.learner.progress(), setup));
  ImGui::SetScrollY(0);
}

void MockView::pass(TimeUs time) {
  if (rounds_) rounds_->pass(time);
}

void MockView::draw(const Frame& frame, PracticeView& practice) {
  if (rounds_ && !rounds_->draw(frame, practice)) rounds_.reset();
}

}  // namespace lockstep::gui
