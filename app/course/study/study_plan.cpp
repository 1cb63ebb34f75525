#include "course/study/study_plan.h"

#include <algorithm>

#include "course/assessment/mastery.h"
#include "course/study/day_planner.h"
#include "course/study/finished_work.h"

namespace lockstep::course {
namespace {

/// Later days assume that the entry gets done, and that every card is known.
void assume_done(Day day, const PlanEntry& entry, Progress& progress) {
  if (entry.done) return;
  for (const std::string& card : entry.cards) progress.cards[card].emplace(day, Recall::kAll);
  if (entry.kind == PlanEntry::Kind::kReading) progress.checked_off[entry.id] = day;
  if (entry.kind == PlanEntry::Kind::kReview) progress.reviews[entry.id].line = {day, true};
  if (entry.kind == PlanEntry::Kind::kMockInterview) {
    const int64_t unused_number = -1 - static_cast<int64_t>(progress.mock_interviews.size());
    progress.mock_interviews.insert({.number = unused_number, .day = day});
  }
  if (entry.kind != PlanEntry::Kind::kLesson) return;
  if (!is_finished(progress, entry.id)) progress.lessons[entry.id].finished = day;
  progress.lessons[entry.id].ended.insert(day);
  progress = merged(progress, review_weak_topic(progress, entry.id));
}

StudyPlan schedule_days(Day today, const Course& course, Progress progress, const std::vector<Topic>& topics,
                        const InterviewValue& value) {
  const int32_t days = progress.interview.day.value_or(today) - today;
  StudyPlan plan = {.goes_on = days > kPlanDaysMax};
  for (Day day = today; day < today + std::min(days, kPlanDaysMax); ++day) {
    plan.days.push_back(plan_day(day, course, progress, topics, value));
    for (const PlanEntry& entry : plan.days.back().entries) assume_done(day, entry, progress);
  }
  if (plan.goes_on) return plan;
  const DueLessons left(course, progress, topics, value);
  for (const Stop* lesson : left.by_need()) plan.unplanned.lessons.push_back(lesson->id);
  plan.unplanned.cards = static_cast<int32_t>(unasked_cards(today, progress, topics).size());
  for (const Stop& review : course.reviews) plan.unplanned.reviews += progress.reviews.contains(review.id) ? 0 : 1;
  plan.unplanned.mock_interviews = mock_interviews_left(progress);
  return plan;
}

}  // namespace

int32_t minutes_left(const PlanEntry& entry, Day day, const Progress& progress) {
  if (entry.done) return 0;
  int32_t minutes = entry.minutes;
  const size_t first_new = entry.cards.size() - static_cast<size_t>(entry.new_cards);
  for (size_t index = 0; index < entry.cards.size(); ++index) {
    if (is_answered_on(day, progress, entry.cards[index]))
      minutes -= index < first_new ? kRepeatedCardMinutes : kNewCardMinutes;
  }
  return minutes;
}

int32_t StudyDay::minutes() const {
  int32_t sum = 0;
  for (const PlanEntry& entry : entries) sum += entry.minutes;
  return sum;
}

int32_t daily_minutes(const Progress& progress) {
  return progress.interview.minutes > 0 ? progress.interview.minutes : kDefaultDailyMinutes;
}

int32_t mock_interviews_left(const Progress& progress) {
  // A mock interview before that no longer counts as one of the two.
  constexpr int32_t kMockDaysBeforeMax = 7;
  const Day first = progress.interview.day.value_or(0) - kMockDaysBeforeMax;
  const auto done = std::count_if(progress.mock_interviews.begin(), progress.mock_interviews.end(),
                                  [&](const InterviewRecord& record) { return record.day >= first; });
  return std::max(0, kPlannedMockInterviews - static_cast<int32_t>(done));
}

const PlannedReading* find_reading(const std::string& id) {
  for (const PlannedReading& reading : kPlannedReadings) {
    if (reading.id == id) return &reading;
  }
  return nullptr;
}

std::optional<size_t> block_of(const PlannedReading& reading, const Chapter& chapter) {
  for (size_t index = 0; index < std::min(chapter.en.size(), chapter.zh.size()); ++index) {
    if (chapter.en[index].kind == Block::Kind::kHeading && chapter.en[index].text() == reading.heading) return index;
  }
  return std::nullopt;
}

std::string revision_sheet_id(const Progress& progress) {
  return "sheet-" + date_of(progress.interview.day.value_or(0));
}

std::vector<std::string> interview_day_cards(Day today, const Progress& progress, const std::vector<Topic>& topics) {
  constexpr size_t kRecapCards = 8;
  if (progress.interview.day != today) return {};
  const Progress morning = at_start_of(today, progress);
  std::vector<const Card*> cards = InterviewValue(topics, progress.interview.focus).cards();
  std::erase_if(cards, [](const Card* card) { return !card->is_frequent_or_essential(); });
  std::stable_partition(cards.begin(), cards.end(), [&](const Card* card) { return is_weak_card(morning, card->id); });
  std::vector<std::string> open;
  for (size_t i = 0; i < std::min(kRecapCards, cards.size()); ++i) {
    if (!is_answered_on(today, progress, cards[i]->id)) open.push_back(cards[i]->id);
  }
  return open;
}

bool has_study_plan(Day day, const Progress& progress) { return progress.interview.day.value_or(day) > day; }

std::vector<PlanEntry> entries_of(Day today, const Course& course, const Progress& progress,
                                  const std::vector<Topic>& topics) {
  return plan_day(today, course, progress, topics, InterviewValue(topics, progress.interview.focus)).entries;
}

StudyPlan study_plan(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  const InterviewValue value(topics, progress.interview.focus);
  StudyPlan plan = schedule_days(today, course, progress, topics, value);
  Progress longer = progress;
  for (const int32_t minutes : kDailyMinutesChoices) {
    if (plan.unplanned.empty() || plan.enough_minutes > 0 || minutes <= daily_minutes(progress)) continue;
    longer.interview.minutes = minutes;
    if (schedule_days(today, course, longer, topics, value).unplanned.empty()) plan.enough_minutes = minutes;
  }
  return plan;
}

DayCards planned_cards(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  return planned_cards(plan_day(today, course, progress, topics, InterviewValue(topics, progress.interview.focus)),
                       progress, topics);
}

DayCards planned_cards(const StudyDay& today, const Progress& progress, const std::vector<Topic>& topics) {
  DayCards open;
  for (const PlanEntry& entry : today.entries) {
    for (const std::string& card : open_cards_of(entry, today.day, progress)) {
      open.cards.push_back(card);
      if (!progress.cards.contains(card)) ++open.fresh;
    }
  }
  open.cards = mixed(open.cards, topics);
  return open;
}

Next next_in_plan(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  return next_in_plan(plan_day(today, course, progress, topics, InterviewValue(topics, progress.interview.focus)),
                      course, progress, topics);
}

Next next_in_plan(const StudyDay& today, const Course& course, const Progress& progress,
                  const std::vector<Topic>& topics) {
  for (const PlanEntry& entry : today.entries) {
    if (entry.done) continue;
    if (entry.kind == PlanEntry::Kind::kLesson) return {.kind = Next::Kind::kLesson, .id = entry.id};
    if (entry.kind != PlanEntry::Kind::kCards) continue;
    const size_t cards = open_cards_of(entry, today.day, progress).size();
    return {.kind = Next::Kind::kCards, .cards = static_cast<int32_t>(cards)};
  }
  const InterviewValue value(topics, progress.interview.focus);
  Stops later = planned_lessons(today.day, course, progress, topics, value);
  std::erase_if(later, [&](const Stop* lesson) { return last_ended(progress, lesson->id) == today.day; });
  return later.empty() ? Next{} : Next{.kind = Next::Kind::kLesson, .id = later.front()->id};
}

}  // namespace lockstep::course
