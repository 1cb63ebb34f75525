#include "gui/interview/report_view.h"

#include <algorithm>

#include "gui/interview/card_view.h"
#include "gui/model/commands/lesson.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/prose_view.h"
#include "gui/widgets/text_area.h"

namespace lockstep::gui {
namespace {

std::string round_score(const Frame& frame, const std::vector<course::ReportItem>& items, course::Round round) {
  const course::InterviewScore score = course::score_of(items, round);
  if (score.points == 0)
    return frame.words(round == course::Round::kQuestions ? "interview.not_assessed" : "interview.not_answered");
  const bool self_assessed = std::any_of(items.begin(), items.end(), [&](const course::ReportItem& item) {
    return item.round == round && !item.card.empty();
  });
  return i18n::tr(frame.ui.language, self_assessed ? "interview.self_assessed" : "interview.graded", score.right,
                  score.points);
}

/// A row for this interview and for each of the last ones before it, and a column for each round.
void draw_earlier_scores(const Frame& frame, const course::InterviewRecord& current) {
  using course::Round;
  constexpr size_t kEarlierMax = 4;
  const Ui& ui = frame.ui;
  const auto& records = frame.learner.progress().mock_interviews;
  std::vector<const course::InterviewRecord*> shown = {&current};
  for (auto record = records.rbegin(); record != records.rend() && shown.size() <= kEarlierMax; ++record) {
    if (record->number < current.number) shown.push_back(&*record);
  }
  if (shown.size() == 1) return;
  constexpr size_t kColumns = 4;
  const std::vector<float> shares(kColumns, 1.0F / kColumns);
  heading(ui, frame.word("interview.compared"));
  table_head(
      ui, shares,
      {"", frame.words("interview.questions"), frame.words("interview.review"), frame.words("interview.last_round")});
  for (const course::InterviewRecord* record : shown) {
    const std::vector<course::ReportItem> items = course::interview_report(frame.shelf, *record);
    const Style style = record == &current ? kStrongText : kBodyText;
    const std::string name = record == &current ? frame.words("interview.this_one") : course::date_of(record->day);
    std::vector<TableCell> cells = {{name, style}};
    for (const Round round : {Round::kQuestions, Round::kReview, Round::kProblem}) {
      const course::InterviewScore score = course::score_of(items, round);
      cells.push_back({score.points == 0 ? "–" : std::to_string(score.percent()) + "%", style});
    }
    table_row(ui, shares, cells);
  }
}

void draw_study_first(const Frame& frame, const std::vector<course::ReportItem>& items, Walk& walk) {
  const std::vector<std::string> lessons = course::lessons_to_study_first(frame.shelf, items);
  if (!lessons.empty()) heading(frame.ui, frame.word("interview.study_first"));
  for (const std::string& lesson : lessons) draw_lesson_row(frame, walk, "mock/first/", lesson);
}

/// Its mark and its score tell a partial answer from a missing one.
void draw_item_title(const Frame& frame, const course::ReportItem& item) {
  const Ui& ui = frame.ui;
  const size_t right = item.points - item.missed.size();
  FlowOptions place = {.indent = ui.em(1.3F), .marker = "✗", .marker_style = {.ink = {.role = scene::Role::kWarn}}};
  if (right > 0 || item.points == 0) place.marker = "•";
  if (item.points > 0 && item.missed.empty() && item.answer.claimed.empty())
    place = {.indent = place.indent, .marker = "✓", .marker_style = {.ink = {.role = scene::Role::kOk}}};
  std::vector<FlowRun> runs = runs_of(item.subject.in(ui.chinese()));
  const std::string score = item.points == 0 ? frame.words("interview.not_assessed")
                                             : std::to_string(right) + "/" + std::to_string(item.points);
  runs.push_back({.text = "  " + score, .style = {.font = scene::Font::kBold, .ink = place.marker_style.ink}});
  gap(ui, 0.4F);
  flow(ui, runs, place);
}

void draw_typed(const Ui& ui, const std::string& text, Style style) {
  if (text.empty()) return;
  gap(ui, 0.2F);
  draw_beside_bar(ui, scene::Role::kLine, [&] { draw_plain_text(ui, text, style, ImGui::GetContentRegionAvail().x); });
  gap(ui, 0.2F);
}

void draw_report_item(const Frame& frame, const course::ReportItem& item) {
  const Ui& ui = frame.ui;
  const course::Card* card = course::find_card(frame.shelf.topics, item.card);
  const course::CardAnswer& answer = item.answer;
  draw_item_title(frame, item);
  ImGui::Indent(ui.em(1.3F));
  draw_typed(ui, answer.text, card != nullptr && card->asks_for_code ? kCodeText : kBodyText);
  if (!item.missed.empty()) paragraph(ui, frame.word("interview.missed"), strong_text(scene::Role::kWarn));
  for (const course::Text& missed : item.missed)
    flow(ui, runs_of(missed.in(ui.chinese())), {.indent = ui.em(1.3F), .marker = "•"});
  for (size_t i = 0; i < std::min(answer.claimed.size(), answer.asked.wrong.size()); ++i) {
    if (answer.claimed[i]) draw_wrong_answer(ui, answer.asked.wrong[i]);
  }
  for (size_t i = 0; i < std::min(answer.replies.size(), answer.asked.points.size()); ++i) {
    if (answer.replies[i].empty()) continue;
    flow(ui, runs_of(answer.asked.points[i].probe.in(ui.chinese()), kSmallDim));
    draw_typed(ui, answer.replies[i], kBodyText);
  }
  ImGui::Unindent(ui.em(1.3F));
}

}  // namespace

std::string round_title(const Frame& frame, const course::InterviewRounds& interview, course::Round round) {
  const bool is_incident = !interview.state().record.drill.empty();
  i18n::Key name = is_incident ? i18n::Key("interview.incident") : i18n::Key("interview.design");
  if (round == course::Round::kQuestions) name = "interview.questions";
  if (round == course::Round::kReview) name = "interview.review";
  return frame.say("interview.round", {std::to_string(static_cast<int>(round) + 1), frame.word(name)});
}

void draw_lesson_row(const Frame& frame, Walk& walk, const std::string& id_prefix, const std::string& lesson) {
  const Ui& ui = frame.ui;
  const CourseEntry* entry = frame.find_entry(lesson);
  if (entry == nullptr) return;
  const RowSpec spec = {.id = id_prefix + lesson,
                        .text = frame.say("review.lesson", {ui.lesson_label(lesson), entry->title.in(ui.chinese())}),
                        .style = {.ink = {.role = scene::Role::kAccent}},
                        .indent = ui.em(1.6F)};
  if (walk.step(ui, row(ui, spec))) frame.ask(cmd::Open{entry->file});
}

void draw_interview_report(const Frame& frame, const course::InterviewRounds& interview, Walk& walk) {
  using course::Round;
  const std::vector<course::ReportItem> items = interview.report();
  paragraph(frame.ui, frame.word("interview.report"), kTitleText);
  paragraph(frame.ui, frame.word("interview.report_about"), kDimText);
  draw_study_first(frame, items, walk);
  draw_earlier_scores(frame, interview.state().record);
  for (const Round round : {Round::kQuestions, Round::kReview, Round::kProblem}) {
    heading(frame.ui, round_title(frame, interview, round) + "  ·  " + round_score(frame, items, round));
    for (size_t i = 0; i < items.size(); ++i) {
      if (items[i].round != round) continue;
      draw_report_item(frame, items[i]);
      if (items[i].missed.empty() && items[i].answer.claimed.empty()) continue;
      for (const std::string& lesson : items[i].lessons)
        draw_lesson_row(frame, walk, "mock/lesson/" + std::to_string(i + 1) + "/", lesson);
    }
  }
}

}  // namespace lockstep::gui
