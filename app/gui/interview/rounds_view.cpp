#include "gui/interview/rounds_view.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "gui/interview/card_view.h"
#include "gui/interview/report_view.h"
#include "gui/model/commands/study.h"
#include "gui/model/saved_json.h"
#include "gui/player/stop/stop_view.h"
#include "gui/widgets/page_keys.h"

namespace lockstep::gui {
namespace {

course::InterviewState saved_interview_state(const nlohmann::json& saved) {
  constexpr size_t kRounds = static_cast<size_t>(course::Round::kReport) + 1;
  constexpr size_t kSecondsMax = size_t{24} * 60 * 60;
  const auto time_at = [&](const char* name) {
    return static_cast<TimeUs>(resume::index_at(saved, name, kSecondsMax).value_or(0)) * kSecond;
  };
  const nlohmann::json& record = saved.at("record");
  return {course::interview_record_from_json(record, course::day_named(record.value("day", "")).value_or(0)),
          static_cast<course::Round>(resume::index_at(saved, "round", kRounds).value_or(kRounds - 1)),
          resume::strings_at(saved, "upcoming"), time_at("seconds"), time_at("seconds_left")};
}

}  // namespace

RoundsView::RoundsView(const Frame& frame, const nlohmann::json& saved)
    : interview_(frame.shelf, saved_interview_state(saved)) {
  const course::Card* card = interview_.card();
  if (card != nullptr && saved.value("card", "") == card->id) {
    answer_.restore(saved.at("answer"));
    answer_.follow_edits(course::asked_card_from_json(saved.at("asked")), *card);
  }
  const course::Lesson* lesson = interview_.review();
  if (saved.contains("review") && lesson != nullptr && lesson->review)
    review_.emplace(*lesson, *lesson->review, ReviewView::Runs::kOnRequest).restore(saved.at("review"));
  if (!saved.contains("drill") || interview_.drill() == nullptr) return;
  drill_ = drill_view(*interview_.drill(), interview_.fault());
  drill_->restore(frame, saved.at("drill"));
}

nlohmann::json RoundsView::save() const {
  const course::InterviewState& state = interview_.state();
  nlohmann::json saved = {{"record", course::interview_record_to_json(state.record)},
                          {"round", state.round},
                          {"upcoming", state.upcoming},
                          {"seconds", state.time / kSecond},
                          {"seconds_left", (state.left + kSecond - 1) / kSecond}};
  if (const course::Card* card = interview_.card()) {
    saved["card"] = card->id;
    saved["asked"] = course::asked_to_json(course::asked_card(*card));
    saved["answer"] = answer_.save();
  }
  if (review_) saved["review"] = review_->save();
  if (drill_ != nullptr) saved["drill"] = drill_->save();
  return saved;
}

std::optional<float> RoundsView::width_em() const {
  constexpr float kTwoAnswersEm = 64;
  if (interview_.card() != nullptr) return kTwoAnswersEm;
  return drill_ != nullptr && !shows_report() ? drill_->width_em() : std::nullopt;
}

bool RoundsView::draw(const Frame& frame, PracticeView& practice) {
  if (interview_.round() == course::Round::kReport) return draw_report(frame, practice);
  if (!shows_review()) draw_clock(frame);
  if (const course::Card* card = interview_.card()) {
    draw_card(frame, *card);
  } else if (interview_.round() == course::Round::kReview) {
    draw_review(frame);
  } else {
    draw_incident(frame);
  }
  if (leave_ == Leave::kRound) interview_.next_round();
  if (leave_ == Leave::kInterview) interview_.stop();
  if (std::exchange(leave_, Leave::kNo) != Leave::kNo) begin_next();
  return true;
}

void RoundsView::begin_next() {
  answer_ = {};
  ImGui::SetScrollY(0);
}

void RoundsView::pass(TimeUs time) {
  if (runs_clock()) interview_.pass(time);
}

bool RoundsView::runs_clock() const {
  const bool is_marking = interview_.card() != nullptr && !answer_.is_typing();
  return !shows_report() && !is_marking;
}

std::string RoundsView::time_left_text(const Frame& frame) const {
  const TimeUs left = interview_.left();
  if (left > 0 && runs_clock()) frame.redraw_in(static_cast<double>(left % kSecond + 1) / static_cast<double>(kSecond));
  const std::string clock = fmt::format("{}:{:02}", left / kSecond / 60, left / kSecond % 60);
  if (left == 0) return frame.words("interview.time_up");
  return frame.say(runs_clock() ? "gui.mock_left" : "interview.clock_paused", {clock});
}

void RoundsView::draw_clock(const Frame& frame) {
  const Ui& ui = frame.ui;
  const scene::Rect line = take_row(ui.line_height());
  ui.text(round_title(frame, interview_, interview_.round()), line, kHeadingText);
  const Style style = small_text(interview_.left() == 0 ? scene::Role::kWarn : scene::Role::kTextDim);
  ui.text(time_left_text(frame), line, style, scene::Align::kRight);
  gap(ui, 0.4F);
}

void RoundsView::add_leave_buttons(const Frame& frame, ButtonRow& buttons, bool has_keys) {
  if (interview_.round() != course::Round::kProblem &&
      buttons.add({.id = "mock/round", .text = frame.words("interview.next_round")}, has_keys ? "n" : ""))
    leave_ = Leave::kRound;
  if (buttons.add({.id = "mock/stop", .text = frame.words("gui.mock_stop")}, has_keys ? "shift+delete" : ""))
    leave_ = Leave::kInterview;
}

void RoundsView::draw_card(const Frame& frame, const course::Card& card) {
  const course::Round round = interview_.round();
  const bool is_design = round == course::Round::kProblem;
  draw_question(frame, card,
                is_design ? "" : frame.say("gui.question", {std::to_string(interview_.question_number())}));
  const bool typing = answer_.is_typing();
  const bool done = answer_.draw(frame, card, is_design ? card.full : card.brief,
                                 [&](ButtonRow& buttons) { add_leave_buttons(frame, buttons, !typing); });
  if (!done && leave_ == Leave::kNo) return;
  const course::CardAnswer answer = answer_.answer();
  // Leaving keeps what is already checked off, and otherwise what has been typed.
  if (!done && !answer_.is_worth_keeping()) return interview_.keep_unassessed(answer.text, answer.replies);
  course::Recall recall = course::recall_for(card, answer.said);
  if (!answer.claimed.empty()) recall = std::min(recall, course::Recall::kSome);
  frame.ask(cmd::RecordRecall{card.id, recall, answer.said});
  interview_.record_answer(answer);
  if (leave_ == Leave::kRound && interview_.round() != round) leave_ = Leave::kNo;
  begin_next();
}

void RoundsView::draw_review(const Frame& frame) {
  const course::Lesson& lesson = *interview_.review();
  if (!lesson.review) return interview_.next_round();
  ReviewView& view = review_ ? *review_ : review_.emplace(lesson, *lesson.review, ReviewView::Runs::kOnRequest);
  stop::Content content = view.content(frame);
  content.text.front() =
      stop::note(round_title(frame, interview_, interview_.round()) + "  ·  " + time_left_text(frame));
  const stop::Control next_round = {.spec = {.id = "mock/round", .text = frame.words("interview.next_round")},
                                    .run = [this] { leave_ = Leave::kRound; },
                                    .key = "n"};
  const stop::Control end = {.spec = {.id = "mock/stop", .text = frame.words("gui.mock_stop")},
                             .run = [this] { leave_ = Leave::kInterview; },
                             .key = "shift+delete"};
  content.back = next_round;
  if (view.is_complete() && content.next) {
    // Its runs would lead out of the interview, so they are only offered.
    content.back =
        stop::Control{.spec = {.id = "review/watch", .text = content.next->spec.text}, .run = content.next->run};
    content.next = next_round;
    content.next->spec.primary = true;
    content.next->key = "enter";
    if (was_pressed(frame.presses, next_round.key)) next_round.run();
  }
  content.text.push_back(stop::buttons({end}));
  stop::show(frame, content);
  interview_.set_review_answers(view.answers());
}

void RoundsView::draw_incident(const Frame& frame) {
  if (drill_ == nullptr) drill_ = drill_view(*interview_.drill(), interview_.fault());
  scroll_with_page_keys(frame.ui, frame.presses);
  const auto draw_report_button = [&] {
    const ButtonSpec report = {
        .id = "mock/round", .text = frame.words("interview.show_report"), .primary = !drill_->first_remedy().empty()};
    gap(frame.ui, 0.3F);
    if (ButtonRow(frame.ui, frame.presses).add(report, "n")) leave_ = Leave::kRound;
    gap(frame.ui, 0.5F);
  };
  drill_->draw_scored(frame, draw_report_button);
  interview_.set_diagnosis(drill_->diagnosis());
  interview_.set_harmful_remedy(drill_->harmful_remedy());
  if (interview_.state().record.is_adaptive)
    interview_.set_remedy(drill_->first_remedy(), drill_->first_remedy_helps());
  if (drill_->diagnosis()) return;
  gap(frame.ui, 0.8F);
  ButtonRow buttons(frame.ui, frame.presses);
  add_leave_buttons(frame, buttons, true);
}

bool RoundsView::draw_report(const Frame& frame, PracticeView& practice) {
  const course::InterviewRecord& record = interview_.state().record;
  if (record.has_answers() && !frame.learner.progress().mock_interviews.contains(record)) {
    course::Progress news;
    course::InterviewRecord finished = record;
    if (record.is_adaptive) finished.study_first = course::lessons_to_study_first(frame.shelf, interview_.report());
    news.mock_interviews.insert(finished);
    frame.ask(cmd::ImportProgress{news});
  }
  scroll_with_page_keys(frame.ui, frame.presses);
  walk_.begin(frame.presses);
  // With the typed answers, a report can be several screens long.
  if (!draw_report_buttons(frame, practice)) return false;
  gap(frame.ui, 0.8F);
  draw_interview_report(frame, interview_, walk_);
  return true;
}

bool RoundsView::draw_report_buttons(const Frame& frame, PracticeView& practice) {
  std::vector<std::string> retry;
  for (const course::ReportItem& item : interview_.report()) {
    if (course::find_card(frame.shelf.topics, item.card) == nullptr) continue;
    if (!item.missed.empty() || !item.answer.claimed.empty()) retry.push_back(item.card);
  }
  ButtonRow buttons(frame.ui, frame.presses);
  const std::string retry_text = frame.say("gui.report_repeat", {std::to_string(retry.size())});
  const bool again = !retry.empty() && buttons.add({.id = "mock/repeat", .text = retry_text, .primary = true}, "r");
  const bool close = buttons.add({.id = "mock/close", .text = frame.words("gui.leave_cards")}, "backspace");
  if (again) practice.begin(course::mixed(retry, frame.shelf.topics));
  return !again && !close;
}

}  // namespace lockstep::gui
