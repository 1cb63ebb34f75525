#include "gui/model/learner.h"

#include <algorithm>
#include <utility>

#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/ids.h"
#include "course/lecture/part_address.h"
#include "course/study/finished_work.h"
#include "course/study/lesson_marks.h"
#include "gui/model/lesson_position.h"

namespace lockstep::gui {
namespace {

using course::LessonProgress;
using course::Progress;

int64_t next_turn(const Progress& progress) {
  int64_t last = 0;
  for (const auto& [id, lesson] : progress.lessons) last = std::max(last, lesson.turn);
  return last + 1;
}

/// Answers that have come out, where the learner has chosen one.
std::map<std::string, bool> predictions_of(const Document& document) {
  const course::Session& session = *document.session();
  std::map<std::string, bool> predictions;
  for (size_t beat = 0; beat < session.lesson().beats.size(); ++beat) {
    const std::optional<course::Prediction>& question = session.lesson().beats[beat].predict;
    if (!question) continue;
    if (const std::optional<bool> is_right = session.quiz(beat).is_right()) predictions[question->id] = *is_right;
  }
  return predictions;
}

/// The index of the shown step in the script, or else in the run that the learner has selected.
size_t step_in_run(const Document& document) {
  return course::number_in_run(*document.lesson(), shown_place(document));
}

/// Every step of the script has been studied, and no question has been skipped.
bool is_complete(const Document& document, const LessonProgress& lesson, const course::LessonKeys& keys) {
  if (!follows_script(document) || course::studied_steps(lesson, keys) < keys.steps.size()) return false;
  if (!document.segment()) {
    const StepCounter counter = step_counter(document);  // A fault can end the run before the remaining steps.
    if (!document.session()->at_last() || counter.number != counter.total) return false;
  }
  return skipped_questions(document, lesson).empty();
}

course::LessonPlace place_in(const Document& document, const course::LessonPlace& before) {
  course::LessonPlace place = {before.version, course::mark_of(*document.lesson(), shown_place(document))};
  if (place != before) ++place.version;
  return place;
}

}  // namespace

void Learner::turn_to(course::Day today) {
  if (std::exchange(today_, today) != today) look_ahead();
}

void Learner::take_up(course::Course course) {
  course_ = std::move(course);
  look_ahead();
}

void Learner::look_ahead() {
  study_plan_.reset();
  planned_today_ = {today_, {}};
  if (has_study_plan()) planned_today_.entries = course::entries_of(today_, course_, progress(), topics_);
  next_ = course::next_for(planned_today_, course_, progress(), topics_);
}

const course::StudyPlan& Learner::study_plan() const {
  return study_plan_ ? *study_plan_ : study_plan_.emplace(course::study_plan(today_, course_, progress(), topics_));
}

course::DayCards Learner::cards_today() const {
  if (has_study_plan()) return course::planned_cards(planned_today_, progress(), topics_);
  if (progress().interview.day == today_) return {course::interview_day_cards(today_, progress(), topics_)};
  return course::cards_for(today_, progress(), topics_);
}

void Learner::learn(const Progress& news) {
  if (course::merged(progress(), news) == progress()) return;
  take_notice(file_.add(news), /*writing=*/true);
  look_ahead();
}

std::optional<scenario::Problem> Learner::keep() {
  const bool writing = !file_.is_kept();
  const std::optional<scenario::Problem> problem = writing ? file_.write() : file_.read();
  take_notice(problem, writing);
  look_ahead();
  return problem;
}

/// What goes wrong again and again is told once.
void Learner::take_notice(const std::optional<scenario::Problem>& problem, bool writing) {
  const std::optional<course::ProgressBackup> backup = file_.take_backup();
  if (backup) {
    backup_ = backup;
    saved_since_backup_ = false;
  }
  if (writing) {
    save_problem_ = is_kept() ? std::nullopt : problem;
    saved_since_backup_ |= is_kept();
  }
  const std::string text = problem && !writing && !backup ? describe(*problem) : "";
  if (!text.empty() && text != last_) problem_ = problem;
  last_ = text;
}

std::optional<scenario::Problem> Learner::take_problem() { return std::exchange(problem_, std::nullopt); }

const std::string& Learner::key_of(const std::string& id, const std::string& file) const {
  const auto [entry, is_new] = keys_.try_emplace({id, file});
  if (is_new) entry->second = course::progress_key(id, file);
  return entry->second;
}

void Learner::follow(const Document& document, bool went_on) {
  if (document.attempt() != nullptr) follow_attempt(*document.attempt());
  const course::Session* session = document.session();
  if (session == nullptr || document.file().starts_with(course::kCheckpointScheme)) return;
  if (lecture::is_part_address(document.file())) return;  // A lecture's range does not finish its lesson.
  if (session->lesson().review) return;  // A review saves only its first answers.
  const bool still = key_of(session->lesson().id, session->lesson().file) == lesson_ && step_in_run(document) == step_ &&
                     document.revision() == revision_;
  revision_ = document.revision();
  if (!still) follow_lesson(document, went_on);
}

void Learner::overlook(const Document& document) {
  if (document.session() == nullptr) return;
  lesson_ = key_of(document.lesson()->id, document.lesson()->file);
  step_ = step_in_run(document);
  revision_ = document.revision();
  is_at_presented_place_ = true;
  for (const auto& [key, right] : predictions_of(document)) presented_answers_.insert(key);
}

void Learner::forget_presentation() {
  presented_answers_.clear();
  is_at_presented_place_ = false;
}

void Learner::follow_attempt(const course::Attempt& attempt) {
  const bool reached = attempt.from_here().way == course::Way::kReached;
  const bool proven = attempt.denied() && attempt.from_start().way == course::Way::kNone;
  if (!reached && !proven) return;
  const std::string& key = key_of(attempt.challenge().id, attempt.challenge().file);
  const auto known = progress().challenges.find(key);
  if (known != progress().challenges.end() && known->second <= static_cast<int32_t>(attempt.moves().size())) return;
  Progress news;
  news.challenges[key] = reached ? static_cast<int32_t>(attempt.moves().size()) : 0;
  learn(news);
}

LessonProgress Learner::progress_of(const course::Lesson& lesson) const {
  const auto found = progress().lessons.find(key_of(lesson.id, lesson.file));
  return found == progress().lessons.end() ? LessonProgress{} : found->second;
}

void Learner::follow_lesson(const Document& document, bool went_on) {
  const std::string& id = key_of(document.lesson()->id, document.lesson()->file);
  const bool on_route = document.segment().has_value();
  const bool same_lesson = std::exchange(lesson_, id) == id;
  const bool same = std::exchange(on_route_, on_route) == on_route && same_lesson;
  const size_t before = std::exchange(step_, step_in_run(document));
  const size_t step = step_;
  const course::LessonKeys keys = course::keys_of_lesson(*document.lesson());
  const LessonProgress known = progress_of(*document.lesson());
  LessonProgress lesson = known;
  // An injected fault can change the answer to a question, so only the lesson's own run counts.
  const bool has_fault = document.tape().own_after().has_value();
  for (const auto& [question, right] : predictions_of(document)) {
    if ((!right && has_fault) || presented_answers_.contains(question)) continue;
    if (!lesson.answers.contains(question)) learn(course::answer_round(progress(), id, question, {today_, right}));
    lesson.answers[question] |= right;
  }
  // What was jumped over is not studied.
  size_t studied = course::studied_steps(known, keys);
  const size_t beat = document.session()->beat();
  const bool has_gap = on_route && step > before + 1 && (beat == 0 || !document.session()->beat_at(beat - 1));
  const bool stepped = same && went_on && step > before && !has_gap;
  const bool in_script = follows_script(document);
  if (in_script && stepped && before <= studied) {
    studied = std::min(std::max(studied, step + 1), keys.steps.size());
    for (size_t i = 0; i < studied; ++i) lesson.studied.insert(keys.steps[i]);
  }
  if (!lesson.finished && is_complete(document, lesson, keys)) lesson.finished = today_;
  if (in_script && stepped && step < studied && document.at_lesson_end()) lesson.ended.insert(today_);
  // Only stepping moves the learner's place. A jump, a link or a restart does not.
  const bool stepped_back = same && step + 1 == before && (in_script == known.place.step.in_script || !keys.has_segments);
  const bool may_stay = in_script ? step < studied : lesson.finished || (!keys.has_segments && studied > 0);
  if ((stepped || stepped_back) && may_stay) lesson.place = place_in(document, known.place);
  if (lesson == known) return;
  course::note_if_passed(lesson, keys);
  lesson.turn = next_turn(progress());
  Progress news;
  news.lessons[id] = std::move(lesson);
  learn(news);
}

void Learner::answered(const std::string& card, course::Recall recall, const std::vector<bool>& said) {
  Progress news;
  if (const course::Card* asked = course::find_card(topics_, card); asked != nullptr && !said.empty())
    news = course::note_missed_points(progress(), *asked, said, today_);
  news.cards[card][today_] = recall;
  learn(news);
}

void Learner::set_interview(std::optional<course::Day> day) {
  course::InterviewDate plan = progress().interview;
  plan.day = day;
  change_plan(plan);
}

void Learner::set_daily_minutes(int32_t minutes) {
  course::InterviewDate plan = progress().interview;
  plan.minutes = minutes;
  change_plan(plan);
}

void Learner::set_focus(course::Focus focus) {
  course::InterviewDate plan = progress().interview;
  plan.focus = focus;
  change_plan(plan);
}

void Learner::change_plan(course::InterviewDate plan) {
  if (plan == progress().interview) return;
  ++plan.version;
  Progress news = course::keep_finished_work(planned_today_, progress());
  news.interview = plan;
  learn(news);
}

}  // namespace lockstep::gui
