#include "course/study/study_plan.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "course/assessment/mastery.h"

namespace lockstep::course {
namespace {

using EntryKind = PlanEntry::Kind;
using Stops = std::vector<const Stop*>;

constexpr int32_t kNewCardMinutes = 2;
constexpr int32_t kRepeatedCardMinutes = 1;
/// The first mock interview leaves a few days to work on its misses. The second is on the last day.
constexpr int32_t kFirstMockDaysBefore = 4;
/// A mock interview before that no longer counts as one of the two.
constexpr int32_t kMockDaysBeforeMax = 7;

bool is_weak_topic(const Progress& progress, const std::string& lesson) {
  return std::any_of(progress.checkpoints.begin(), progress.checkpoints.end(), [&](const auto& chapter) {
    const CheckpointAttempt& attempt = chapter.second.latest;
    const auto reviewed = chapter.second.reviewed.find(lesson);
    return std::count(attempt.missed.begin(), attempt.missed.end(), lesson) > 0 &&
           (reviewed == chapter.second.reviewed.end() || reviewed->second < attempt.number);
  });
}

/// In the course's order.
Stops lessons_to_study(const Course& course, const Progress& progress) {
  Stops lessons;
  for (const Stop& lesson : course.lessons) {
    const auto checkpoint = progress.checkpoints.find(lesson.chapter);
    const bool mastered = checkpoint != progress.checkpoints.end() && checkpoint->second.is_mastered();
    const bool is_due = lesson.id == kModelAnswerLesson || (!lesson.optional && !mastered);
    if ((is_due && !is_finished(progress, lesson.id)) || is_weak_topic(progress, lesson.id)) lessons.push_back(&lesson);
  }
  return lessons;
}

/// The days that these lessons take in this order.
int32_t days_for_lessons(const Stops& lessons, int32_t minutes) {
  int32_t days = 0;
  int32_t room = 0;
  for (const Stop* lesson : lessons) {
    if (lesson->minutes > room) {
      ++days;
      room = minutes;
    }
    room -= lesson->minutes;
  }
  return days;
}

/// The model answer, then the lessons that most cards lead to, each with what it builds on.
Stops lessons_that_fit(const Stops& lessons, const std::vector<Topic>& topics, int32_t days, int32_t minutes) {
  if (days_for_lessons(lessons, minutes) <= days) return lessons;
  std::map<std::string, int32_t> cards;
  for (const Topic& topic : topics) {
    for (const Card& card : topic.cards) ++cards[card.show.lesson];
  }
  Stops ranked = lessons;
  std::stable_sort(ranked.begin(), ranked.end(),
                   [&](const Stop* one, const Stop* other) { return cards[one->id] > cards[other->id]; });
  std::set<std::string> chosen = {std::string(kModelAnswerLesson)};
  const auto in_order = [&](const std::set<std::string>& ids) {
    Stops kept = lessons;
    std::erase_if(kept, [&](const Stop* lesson) { return !ids.contains(lesson->id); });
    return kept;
  };
  for (const Stop* wanted : ranked) {
    std::set<std::string> added = {wanted->id};
    for (size_t i = lessons.size(); i-- > 0;) {
      if (added.contains(lessons[i]->id)) added.insert(lessons[i]->builds_on.begin(), lessons[i]->builds_on.end());
    }
    added.insert(chosen.begin(), chosen.end());
    if (days_for_lessons(in_order(added), minutes) <= days) chosen = std::move(added);
  }
  return in_order(chosen);
}

int32_t mock_interviews_left(const Progress& progress) {
  const Day first = progress.interview.day.value_or(0) - kMockDaysBeforeMax;
  const auto done = std::count_if(progress.mock_interviews.begin(), progress.mock_interviews.end(),
                                  [&](const InterviewRecord& record) { return record.day >= first; });
  return std::max(0, kPlannedMockInterviews - static_cast<int32_t>(done));
}

/// Fills one day, given the progress at its start.
class DayPlanner {
 public:
  DayPlanner(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics)
      : day_(day),
        days_(progress.interview.day.value_or(day) - day),
        course_(course),
        progress_(progress),
        topics_(topics),
        room_(daily_minutes(progress)),
        lessons_(lessons_that_fit(lessons_to_study(course, progress), topics, days_, room_)) {}

  const Stops& lessons() const { return lessons_; }

  std::vector<PlanEntry> fill() {
    add_lessons(lesson_minutes());
    add_mock_interviews();
    add_repeated_cards();
    add_reviews(room_ / 3);
    add_new_cards();
    add_reviews(room_);
    add_lessons(room_);
    if (!cards_.cards.empty()) entries_.push_back(cards_);
    std::stable_sort(entries_.begin(), entries_.end(),
                     [](const PlanEntry& one, const PlanEntry& other) { return one.kind < other.kind; });
    return entries_;
  }

 private:
  /// Lessons leave part of the day for practice, if they then still end with a third of the days to spare.
  int32_t lesson_minutes() const {
    for (const int32_t share : {room_ / 2, room_ * 3 / 4}) {
      if (days_for_lessons(lessons_, share) <= days_ * 2 / 3) return share;
    }
    return room_;
  }

  void add(PlanEntry entry) {
    room_ -= entry.minutes;
    entries_.push_back(std::move(entry));
  }

  void add_lessons(int32_t minutes) {
    for (; planned_ < lessons_.size() && lessons_[planned_]->minutes <= minutes; ++planned_) {
      const Stop& lesson = *lessons_[planned_];
      minutes -= lesson.minutes;
      add({.id = lesson.id, .minutes = lesson.minutes, .again = is_finished(progress_, lesson.id)});
    }
  }

  void add_mock_interviews() {
    const int32_t left = mock_interviews_left(progress_);
    const bool is_first_due = left == kPlannedMockInterviews && days_ <= kFirstMockDaysBefore;
    for (int32_t due = days_ == 1 ? left : static_cast<int32_t>(is_first_due); due > 0; --due) {
      if (room_ >= kMockInterviewMinutes) add({.kind = EntryKind::kMockInterview, .minutes = kMockInterviewMinutes});
    }
  }

  /// Practice waits for its lesson, or for the last planned lesson if its own is not planned.
  bool is_taught(const std::string& lesson) const {
    const auto is_it = [&](const Stop* one) { return one->id == lesson; };
    const auto place = static_cast<size_t>(std::find_if(lessons_.begin(), lessons_.end(), is_it) - lessons_.begin());
    if (place < lessons_.size()) return place < planned_;
    return planned_ == lessons_.size() || is_finished(progress_, lesson);
  }

  bool add_card(const std::string& id, int32_t minutes) {
    if (minutes > room_) return false;
    room_ -= minutes;
    cards_.minutes += minutes;
    cards_.cards.push_back(id);
    return true;
  }

  /// Those that went worst come first.
  void add_repeated_cards() {
    std::multimap<std::pair<Recall, Day>, std::string> due;
    for (const auto& [id, tries] : progress_.cards) {
      if (due_day(tries) <= day_ && is_current_card(topics_, id))
        due.emplace(std::pair(tries.rbegin()->second, due_day(tries)), id);
    }
    for (const auto& [rank, id] : due) add_card(id, kRepeatedCardMinutes);
  }

  void add_new_cards() {
    for (const std::string& id : unasked_cards(day_, progress_, topics_)) {
      if (is_taught(find_card(topics_, id)->show.lesson) && add_card(id, kNewCardMinutes)) ++cards_.new_cards;
    }
  }

  void add_reviews(int32_t minutes) {
    const auto taught = [&](const std::string& lesson) { return is_taught(lesson); };
    for (const Stop& review : course_.reviews) {
      const auto is_it = [&](const PlanEntry& entry) { return entry.id == review.id; };
      if (review.minutes > minutes || progress_.reviews.contains(review.id) ||
          std::any_of(entries_.begin(), entries_.end(), is_it) ||
          !std::all_of(review.builds_on.begin(), review.builds_on.end(), taught))
        continue;
      minutes -= review.minutes;
      add({.kind = EntryKind::kReview, .id = review.id, .minutes = review.minutes});
    }
  }

  Day day_;
  int32_t days_;  ///< until the interview
  const Course& course_;
  const Progress& progress_;
  const std::vector<Topic>& topics_;
  int32_t room_;  ///< minutes
  Stops lessons_;
  size_t planned_ = 0;  ///< how many of `lessons_` are in `entries_`
  PlanEntry cards_ = {.kind = EntryKind::kCards};
  std::vector<PlanEntry> entries_;
};

/// Without what was done today, so that today's entries stay the same all day.
Progress at_start_of(Day day, Progress progress) {
  for (auto& [id, lesson] : progress.lessons) {
    if (lesson.finished == day) lesson.finished.reset();
  }
  for (auto& [id, tries] : progress.cards) tries.erase(day);
  std::erase_if(progress.cards, [](const auto& card) { return card.second.empty(); });
  std::erase_if(progress.reviews, [&](const auto& one) { return one.second.line && one.second.line->day == day; });
  std::erase_if(progress.mock_interviews, [&](const InterviewRecord& record) { return record.day == day; });
  return progress;
}

bool is_answered_on(Day day, const Progress& progress, const std::string& card) {
  const auto tries = progress.cards.find(card);
  return tries != progress.cards.end() && tries->second.contains(day);
}

std::vector<PlanEntry> entries_of(Day today, const Course& course, const Progress& progress,
                                  const std::vector<Topic>& topics) {
  const Progress morning = at_start_of(today, progress);
  std::vector<PlanEntry> entries = DayPlanner(today, course, morning, topics).fill();
  size_t interviews = progress.mock_interviews.size() - morning.mock_interviews.size();
  const auto answered = [&](const std::string& card) { return is_answered_on(today, progress, card); };
  for (PlanEntry& entry : entries) {
    switch (entry.kind) {
      case EntryKind::kLesson: entry.done = !entry.again && is_finished(progress, entry.id); break;
      case EntryKind::kCards: entry.done = std::all_of(entry.cards.begin(), entry.cards.end(), answered); break;
      case EntryKind::kReview: entry.done = progress.reviews.contains(entry.id); break;
      case EntryKind::kMockInterview:
        entry.done = interviews > 0;
        interviews -= entry.done ? 1 : 0;
        break;
    }
  }
  return entries;
}

/// Later days assume that the entry gets done, and that every card is known.
void assume_done(Day day, const PlanEntry& entry, Progress& progress) {
  if (entry.done) return;
  for (const std::string& card : entry.cards) progress.cards[card].emplace(day, Recall::kAll);
  if (entry.kind == EntryKind::kReview) progress.reviews[entry.id].line = {day, true};
  if (entry.kind == EntryKind::kMockInterview)
    progress.mock_interviews.insert({.number = -1 - static_cast<int64_t>(progress.mock_interviews.size()), .day = day});
  if (entry.kind != EntryKind::kLesson) return;
  if (!entry.again) progress.lessons[entry.id].finished = day;
  progress = merged(progress, review_weak_topic(progress, entry.id));
}

StudyPlan schedule_days(Day today, const Course& course, Progress progress, const std::vector<Topic>& topics) {
  const int32_t days = progress.interview.day.value_or(today) - today;
  StudyPlan plan = {.goes_on = days > kPlanDaysMax};
  for (Day day = today; day < today + std::min(days, kPlanDaysMax); ++day) {
    plan.days.push_back({day, entries_of(day, course, progress, topics)});
    for (const PlanEntry& entry : plan.days.back().entries) assume_done(day, entry, progress);
  }
  if (plan.goes_on) return plan;
  for (const Stop* lesson : lessons_to_study(course, progress)) plan.unplanned.lessons.push_back(lesson->id);
  plan.unplanned.cards = static_cast<int32_t>(unasked_cards(today, progress, topics).size());
  for (const Stop& review : course.reviews) plan.unplanned.reviews += progress.reviews.contains(review.id) ? 0 : 1;
  plan.unplanned.mock_interviews = mock_interviews_left(progress);
  return plan;
}

}  // namespace

int32_t StudyDay::minutes() const {
  int32_t sum = 0;
  for (const PlanEntry& entry : entries) sum += entry.minutes;
  return sum;
}

int32_t daily_minutes(const Progress& progress) {
  return progress.interview.minutes > 0 ? progress.interview.minutes : kDefaultDailyMinutes;
}

bool has_study_plan(Day day, const Course& course, const Progress& progress) {
  return course.has_durations && progress.interview.day.value_or(day) > day;
}

StudyPlan study_plan(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  StudyPlan plan = schedule_days(today, course, progress, topics);
  Progress longer = progress;
  for (const int32_t minutes : kDailyMinutesChoices) {
    if (plan.unplanned.empty() || plan.enough_minutes > 0 || minutes <= daily_minutes(progress)) continue;
    longer.interview.minutes = minutes;
    if (schedule_days(today, course, longer, topics).unplanned.empty()) plan.enough_minutes = minutes;
  }
  return plan;
}

DayCards planned_cards(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  DayCards open;
  for (const PlanEntry& entry : entries_of(today, course, progress, topics)) {
    for (const std::string& card : entry.cards) {
      if (is_answered_on(today, progress, card)) continue;
      open.cards.push_back(card);
      open.fresh += progress.cards.contains(card) ? 0 : 1;
    }
  }
  open.cards = mixed(open.cards, topics);
  return open;
}

Next next_in_plan(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  for (const PlanEntry& entry : entries_of(today, course, progress, topics)) {
    if (entry.done) continue;
    if (entry.kind == EntryKind::kLesson) return {.kind = Next::Kind::kLesson, .id = entry.id};
    if (entry.kind != EntryKind::kCards) continue;
    const size_t cards = planned_cards(today, course, progress, topics).cards.size();
    return {.kind = Next::Kind::kCards, .cards = static_cast<int32_t>(cards)};
  }
  const Stops later = DayPlanner(today, course, progress, topics).lessons();
  return later.empty() ? Next{} : Next{.kind = Next::Kind::kLesson, .id = later.front()->id};
}

}  // namespace lockstep::course
