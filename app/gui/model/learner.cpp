#include "gui/model/learner.h"

#include <algorithm>
#include <utility>

#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/ids.h"
#include "course/lesson/route.h"
#include "course/study/lesson_marks.h"
#include "gui/model/lesson_position.h"
#include "gui/model/switches.h"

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
std::map<int32_t, bool> predictions_of(const Document& document) {
  const course::Session& session = *document.session();
  const size_t first = saved_step(document) - session.beat();
  std::map<int32_t, bool> predictions;
  for (size_t beat = 0; beat < session.lesson().beats.size(); ++beat) {
    if (!session.lesson().beats[beat].predict) continue;
    const course::Quiz quiz = session.quiz(beat);
    if (quiz.chosen && quiz.answer) predictions[question_key(document, first + beat)] = quiz.chosen == quiz.right;
  }
  return predictions;
}

/// Every step has been studied. With verdicts as stops of their own, no question has been skipped either.
bool is_complete(const Document& document, const LessonProgress& lesson) {
  if (!follows_script(document)) return false;  // Such a run has only some steps.
  const size_t step = saved_step(document);
  const bool studied = document.segment()
                           ? static_cast<size_t>(lesson.route_steps) >= course::step_count(document.lesson()->route)
                           : static_cast<size_t>(lesson.parts) > step && step > 0 && document.session()->at_last();
  if (!studied || !document.stops_for_verdicts()) return studied;
  const StepCounter counter = step_counter(document);  // A fault can end the run before the remaining steps.
  return (document.segment() || counter.number == counter.total) && skipped_questions(document, lesson).empty();
}

course::LessonPlace place_in(const Document& document, const course::LessonPlace& before) {
  const bool on_route = document.segment().has_value();
  const std::optional<size_t> variant = on_route ? std::nullopt : document.variant();
  course::LessonPlace place = {before.version, on_route, variant ? document.lesson()->variants[*variant].id : "",
                               static_cast<int32_t>(saved_step(document)), before.id};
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
  if (const Progress all = course::with_merged_cards(progress(), topics_); all != progress())
    take_notice(file_.add(all), /*writing=*/true);
  plan_.reset();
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
  if (progress().interview.day == today_ && switches().adapts_interview)
    return {course::interview_day_cards(today_, progress(), topics_)};
  return course::cards_for(today_, progress(), topics_);
}

const course::Plan& Learner::plan() const {
  return plan_ ? *plan_ : plan_.emplace(course::plan_from(today_, course_, progress(), topics_));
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
  if (session->lesson().review) return;  // A review saves only its first answers.
  const bool still = key_of(session->lesson().id, session->lesson().file) == lesson_ && saved_step(document) == beat_ &&
                     document.revision() == revision_;
  revision_ = document.revision();
  if (!still) follow_lesson(document, went_on);
}

void Learner::overlook(const Document& document) {
  if (document.session() == nullptr) return;
  lesson_ = key_of(document.lesson()->id, document.lesson()->file);
  beat_ = saved_step(document);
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
  return course::in_current_positions(saved_progress_of(lesson), keys_for(lesson));
}

course::LessonKeys Learner::keys_for(const course::Lesson& lesson) const {
  const auto [entry, is_new] = released_.try_emplace({lesson.file, lesson.has_positional_ids});
  if (is_new) entry->second = course::released_positions(lesson);
  return {course::positions_of(lesson), entry->second, !lesson.has_positional_ids};
}

LessonProgress Learner::saved_progress_of(const course::Lesson& lesson) const {
  const auto found = progress().lessons.find(key_of(lesson.id, lesson.file));
  return found == progress().lessons.end() ? LessonProgress{} : found->second;
}

void Learner::follow_lesson(const Document& document, bool went_on) {
  const std::string& id = key_of(document.lesson()->id, document.lesson()->file);
  const bool on_route = document.segment().has_value();
  const bool same_lesson = std::exchange(lesson_, id) == id;
  const bool same = std::exchange(on_route_, on_route) == on_route && same_lesson;
  const auto before = static_cast<int32_t>(std::exchange(beat_, saved_step(document)));
  const auto step = static_cast<int32_t>(beat_);
  const LessonProgress known = progress_of(*document.lesson());
  LessonProgress lesson = known;
  // An injected fault can change the answer to a question, so only the lesson's own run counts.
  const bool has_fault = document.stops_for_verdicts() && document.tape().own_after();
  for (const auto& [key, right] : predictions_of(document)) {
    if ((right || !has_fault) && !presented_answers_.contains(key)) lesson.predictions[key] |= right;
  }
  // What was jumped over is not studied.
  int32_t& studied = on_route ? lesson.route_steps : lesson.parts;
  const size_t beat = document.session()->beat();
  const bool has_gap = on_route && step > before + 1 && (beat == 0 || !document.session()->beat_at(beat - 1));
  const bool stepped = same && went_on && step > before && !has_gap;
  const bool counts = follows_script(document);
  if (counts && stepped && before <= studied) studied = std::max(studied, step + 1);
  if (!lesson.finished && is_complete(document, lesson)) lesson.finished = today_;
  const bool has_ended = counts && stepped && step < studied && document.at_lesson_end();
  if (has_ended && (lesson.finished || switches().follows_line)) lesson.ended.insert(today_);
  // Only stepping moves the learner's place. A jump, a link or a restart does not.
  const bool stepped_back = same && step + 1 == before && on_route == known.place.on_route;
  const bool keeps_place = (stepped || stepped_back) && (on_route ? step < studied : lesson.finished || lesson.parts > 0);
  if (document.stops_for_verdicts() && keeps_place) lesson.place = place_in(document, known.place);
  if (lesson == known) return;
  lesson.turn = next_turn(progress());
  Progress news;
  news.lessons[id] = course::for_saving(lesson, saved_progress_of(*document.lesson()), keys_for(*document.lesson()));
  learn(news);
}

void Learner::answered(const std::string& card, course::Recall recall) {
  Progress news;
  news.cards[card][today_] = recall;
  learn(news);
}

void Learner::set_interview(std::optional<course::Day> day) {
  if (day != progress().interview.day) change_plan(day, progress().interview.minutes);
}

void Learner::set_daily_minutes(int32_t minutes) {
  if (minutes != progress().interview.minutes) change_plan(progress().interview.day, minutes);
}

void Learner::change_plan(std::optional<course::Day> day, int32_t minutes) {
  Progress news = course::keep_finished_work(planned_today_, progress());
  news.interview = {progress().interview.version + 1, day, minutes};
  learn(news);
}

}  // namespace lockstep::gui
