#include "course/study/due_lessons.h"

#include <algorithm>
#include <set>
#include <utility>

#include "course/assessment/mastery.h"
#include "course/study/walkthroughs.h"

namespace lockstep::course {
namespace {

bool is_weak_topic(const Progress& progress, const std::string& lesson) {
  return std::any_of(progress.checkpoints.begin(), progress.checkpoints.end(), [&](const auto& chapter) {
    const CheckpointAttempt& attempt = chapter.second.latest;
    const auto reviewed = chapter.second.reviewed.find(lesson);
    return std::count(attempt.missed.begin(), attempt.missed.end(), lesson) > 0 &&
           (reviewed == chapter.second.reviewed.end() || reviewed->second < attempt.number);
  });
}

Recall recorded_recall(const CardAnswer& answer, bool has_bonus_points) {
  size_t said = 0;
  size_t points = 0;
  for (size_t i = 0; i < answer.said.size(); ++i) {
    if (has_bonus_points && i < answer.asked.points.size() && answer.asked.points[i].is_bonus) continue;
    ++points;
    if (answer.said[i]) ++said;
  }
  return recall_of(said, points);
}

/// The lessons behind weak answers and behind missed bugs, unless they were studied on that day or later, or marked as
/// known on a later day.
std::set<std::string> missed_lessons(const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  std::set<std::string> missed;
  const auto add = [&](const std::string& lesson, Day day) {
    const bool is_known_since = progress.checked_off.contains(lesson) && progress.checked_off.at(lesson) > day;
    if (last_ended(progress, lesson) < day && !is_known_since) missed.insert(lesson);
  };
  for (const InterviewRecord& record : progress.mock_interviews) {
    for (const std::string& lesson : record.study_first) add(lesson, record.day);
    for (const CardAnswer& answer : record.card_answers()) {
      const Card* card = find_card(topics, answer.card);
      if (card == nullptr) continue;
      const Recall recall = recorded_recall(answer, record.is_adaptive);
      const bool has_wrong_claim = std::count(answer.claimed.begin(), answer.claimed.end(), true) > 0;
      if (recall == Recall::kLittle || has_wrong_claim) add(card->show.lesson, record.day);
    }
  }
  // A card that was missed in practice comes again by itself, so it only brings a lesson that is still to be studied.
  for (const Card* card : weak_cards(progress, topics)) {
    const bool is_missed = progress.cards.at(card->id).rbegin()->second == Recall::kLittle;
    const std::string& lesson = card->show.lesson;
    if (is_missed && !last_ended(progress, lesson) && !progress.checked_off.contains(lesson)) missed.insert(lesson);
  }
  for (const Stop& review : course.reviews) {
    const auto saved = progress.reviews.find(review.id);
    if (saved == progress.reviews.end() || review.builds_on.empty()) continue;
    const auto& line = saved->second.line;
    if (line && !line->right) add(review.builds_on.front(), line->day);
  }
  return missed;
}

/// The days that these lessons take in this order. `minutes` must be positive.
int32_t days_for_lessons(const Stops& lessons, int32_t minutes) {
  int32_t days = 0;
  int32_t room = 0;
  for (const Stop* lesson : lessons) {
    if (lesson->minutes > room) {
      days += (lesson->minutes + minutes - 1) / minutes;
      room = minutes;
    }
    room -= lesson->minutes;
  }
  return days;
}

/// The ids of the lessons that these build on, also through others. The opening lessons of the focus need none.
std::set<std::string> prerequisites_of(const Stops& lessons, const Course& course, Focus focus) {
  const std::vector<std::string_view>& opening = opening_lessons(focus);
  std::set<std::string> needed;
  for (const Stop* lesson : lessons) {
    if (std::count(opening.begin(), opening.end(), lesson->id) == 0)
      needed.insert(lesson->builds_on.begin(), lesson->builds_on.end());
  }
  for (auto lesson = course.lessons.rbegin(); lesson != course.lessons.rend(); ++lesson) {
    if (needed.contains(lesson->id)) needed.insert(lesson->builds_on.begin(), lesson->builds_on.end());
  }
  return needed;
}

}  // namespace

bool is_tested_out(const Stop& lesson, const Progress& progress) {
  return !lesson.optional && checkpoint_progress_of(progress, lesson.chapter).is_mastered();
}

bool is_required_lesson(const Progress& progress, const std::string& lesson) {
  constexpr std::string_view kGcPause = "L18";
  return lesson == kGcPause || lesson == opening_lessons(progress.interview.focus).front();
}

DueLessons::DueLessons(const Course& course, const Progress& progress, const std::vector<Topic>& topics,
                       const InterviewValue& value)
    : course_(course) {
  const std::set<std::string> missed = missed_lessons(course, progress, topics);
  const std::vector<std::string_view>& opening = opening_lessons(progress.interview.focus);
  // A beginner makes many mistakes in a walkthrough, so their lessons must not displace the most frequent ones.
  std::set<std::string> mistaken;
  for (const WalkthroughMistake& mistake : walkthrough_mistakes(progress, topics))
    mistaken.insert(mistake.card->show.lesson);
  Stops studied;
  for (const Stop& lesson : course.lessons) {
    if (last_ended(progress, lesson.id)) studied.push_back(&lesson);
  }
  const std::set<std::string> skipped = prerequisites_of(studied, course, progress.interview.focus);
  for (const Stop& lesson : course.lessons) {
    const bool is_weak = is_weak_topic(progress, lesson.id);
    const bool has_mistake = is_weak || mistaken.contains(lesson.id);
    const int32_t lists = value.of(lesson.id) + (has_mistake ? kEssentialLists : 0);
    const bool is_wanted = lesson.optional ? lists >= kFrequentLists : !is_tested_out(lesson, progress);
    const bool is_open = is_weak || (is_wanted && !last_ended(progress, lesson.id));
    if (!missed.contains(lesson.id) && (!is_open || progress.checked_off.contains(lesson.id))) continue;
    in_course_order_.push_back(&lesson);
    needs_[&lesson] = {.is_first = lesson.id == opening.front(),
                       .is_required = is_required_lesson(progress, lesson.id),
                       .is_missed = missed.contains(lesson.id),
                       .is_opening = std::count(opening.begin(), opening.end(), lesson.id) > 0,
                       .has_mistake = has_mistake,
                       .was_skipped = skipped.contains(lesson.id),
                       .lists = lists};
  }
  const std::set<std::string> needed = prerequisites_of(in_course_order_, course, progress.interview.focus);
  for (const Stop& lesson : course.lessons) {
    const bool is_known = last_ended(progress, lesson.id) || progress.checked_off.contains(lesson.id);
    if (lesson.optional && needed.contains(lesson.id) && !is_known && !needs_.contains(&lesson))
      optional_prerequisites_.push_back(&lesson);
  }
  by_need_ = in_course_order_;
  std::stable_sort(by_need_.begin(), by_need_.end(),
                   [&](const Stop* one, const Stop* other) { return needs_.at(one).rank() > needs_.at(other).rank(); });
}

Stops DueLessons::appended(Stops planned, const Stop& wanted, bool prepares) const {
  std::set<std::string> needed = {wanted.id};
  if (prepares && !needs_.at(&wanted).is_urgent()) {
    for (auto lesson = in_course_order_.rbegin(); lesson != in_course_order_.rend(); ++lesson) {
      if (needed.contains((*lesson)->id)) needed.insert((*lesson)->builds_on.begin(), (*lesson)->builds_on.end());
    }
  }
  for (const Stop* lesson : in_course_order_) {
    if (needed.contains(lesson->id) && std::find(planned.begin(), planned.end(), lesson) == planned.end())
      planned.push_back(lesson);
  }
  return planned;
}

bool DueLessons::is_short_plan(int32_t days, int32_t minutes) const {
  Stops lessons;
  for (const Stop* wanted : by_need_) {
    if (needs_.at(wanted).is_important()) lessons = appended(std::move(lessons), *wanted, /*prepares=*/true);
  }
  return days_for_lessons(lessons, minutes) > days;
}

DueLessons::Stage DueLessons::Need::stage() const {
  // The two most asked Redis topics reach this, and so does every frequent card in the focus.
  constexpr int32_t kMostAskedLists = 10;
  if (is_first) return Stage::kFirst;
  if (is_missed) return Stage::kMissed;
  if (is_opening) return Stage::kOpening;
  if (is_required || has_mistake || lists >= kMostAskedLists) return Stage::kMostAsked;
  return is_important() ? Stage::kImportant : Stage::kRest;
}

Stops DueLessons::in_study_order(const Stops& chosen) const {
  std::map<std::string_view, Stage> stages;
  const auto move_up = [&](std::string_view lesson, Stage stage) {
    Stage& present = stages.try_emplace(lesson, stage).first->second;
    present = std::min(present, stage);
  };
  for (const Stop* lesson : chosen)
    move_up(lesson->id, needs_.contains(lesson) ? needs_.at(lesson).stage() : Stage::kRest);
  for (auto lesson = course_.lessons.rbegin(); lesson != course_.lessons.rend(); ++lesson) {
    if (!stages.contains(lesson->id)) continue;
    const Stage stage = stages.at(lesson->id);
    if (stage == Stage::kFirst || stage == Stage::kOpening) continue;
    for (const std::string& earlier : lesson->builds_on) move_up(earlier, stage);
  }
  // The course's first lesson says what the others are for.
  if (!chosen.empty()) move_up(course_.lessons.front().id, Stage::kMostAsked);
  Stops ordered = chosen;
  std::sort(ordered.begin(), ordered.end(), [&](const Stop* one, const Stop* other) {
    return std::pair(stages.at(one->id), one) < std::pair(stages.at(other->id), other);
  });
  return ordered;
}

Stops DueLessons::planned(int32_t days, int32_t minutes) const {
  const bool is_short = is_short_plan(days, minutes);
  Stops chosen;
  for (const Stop* wanted : by_need_) {
    const Need& need = needs_.at(wanted);
    // With little time, a lesson that interviews ask about matters more than those that lead up to it.
    Stops longer = appended(chosen, *wanted, /*prepares=*/!is_short || !need.is_important());
    // A day often has room for more than its share. That must not bring back a prerequisite that had no room earlier.
    const bool is_late = is_short && need.was_skipped && !need.is_urgent() && !need.has_mistake;
    if (need.is_required || days_for_lessons(longer, minutes) <= (is_late ? days / 2 : days))
      chosen = std::move(longer);
  }
  Stops prepared = chosen;
  prepared.insert(prepared.end(), optional_prerequisites_.begin(), optional_prerequisites_.end());
  const bool has_room = chosen.size() == by_need_.size() && days_for_lessons(prepared, minutes) <= days;
  return in_study_order(has_room ? prepared : chosen);
}

}  // namespace lockstep::course
