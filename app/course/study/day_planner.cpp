#include "course/study/day_planner.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "course/study/finished_work.h"

namespace lockstep::course {
namespace {

using EntryKind = PlanEntry::Kind;

constexpr int32_t kRevisionSheetMinutes = 5;
/// So many of the most frequent cards are asked on the day of their lessons, however full that is.
constexpr size_t kOpeningCards = 4;
/// The first mock interview leaves a few days to work on its misses. The second is on the last day.
constexpr int32_t kFirstMockDaysBefore = 4;

/// The order of a day's entries: first what teaches, and then what asks.
int32_t place_in_day(EntryKind kind) {
  constexpr EntryKind kDayOrder[] = {EntryKind::kLesson, EntryKind::kReading,       EntryKind::kCards,
                                     EntryKind::kReview, EntryKind::kMockInterview, EntryKind::kRevisionSheet};
  return static_cast<int32_t>(std::find(std::begin(kDayOrder), std::end(kDayOrder), kind) - std::begin(kDayOrder));
}

/// Three quarters. The rest is for cards and code reviews.
int32_t share_for_lessons(int32_t minutes) { return minutes * 3 / 4; }

/// Of the last day, before its lessons.
int32_t share_for_weak_cards(int32_t minutes) { return minutes / 3; }

/// Their share of what the mock interviews leave, but at least one minute. On the last day, the revision sheet and the
/// weak cards come first too, and no later day takes a lesson that is chosen but does not fit.
int32_t daily_lesson_minutes(const Progress& progress, const std::vector<Topic>& topics, int32_t days) {
  const int32_t interviews = std::min(days, mock_interviews_left(progress)) * kMockInterviewMinutes;
  int32_t room = daily_minutes(progress) - interviews / std::max(1, days);
  if (days == 1) {
    room = std::max(0, room - kRevisionSheetMinutes);
    const auto weak = static_cast<int32_t>(weak_cards(progress, topics).size());
    room -= std::min(share_for_weak_cards(room), weak * kRepeatedCardMinutes);
  }
  return std::max(1, share_for_lessons(room));
}

/// Fills one day, given the progress at its start. The lessons in `known` keep their place, but take no time.
class DayPlanner {
 public:
  DayPlanner(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics,
             const InterviewValue& value, std::set<std::string> known)
      : day_(day),
        days_(progress.interview.day.value_or(day) - day),
        course_(course),
        progress_(progress),
        topics_(topics),
        value_(value),
        known_(std::move(known)),
        room_(daily_minutes(progress)),
        lesson_minutes_(daily_lesson_minutes(progress, topics, days_)),
        lessons_(planned_lessons(day, course, progress, topics, value)) {}

  /// Call before fill(). Adds the work that keep_finished_work() has noted in `now`, even if the day has no room for it.
  void add_finished_work(const Progress& now) {
    const auto finished = [&](EntryKind kind) { return finished_work(day_, now, kind); };
    for (const std::string& id : finished(EntryKind::kLesson)) {
      if (const size_t at = index_of(course_.lessons, id); at < course_.lessons.size())
        entries_.push_back(lesson_entry(course_.lessons[at]));
    }
    for (const std::string& id : finished(EntryKind::kReview)) {
      if (const size_t at = index_of(course_.reviews, id); at < course_.reviews.size())
        entries_.push_back({.kind = EntryKind::kReview, .id = id, .minutes = course_.reviews[at].minutes});
    }
    for (const std::string& id : finished(EntryKind::kReading)) {
      if (const PlannedReading* reading = find_reading(id))
        entries_.push_back({.kind = EntryKind::kReading, .id = id, .minutes = reading->minutes});
    }
    for (const std::string& id : finished(EntryKind::kRevisionSheet))
      entries_.push_back({.kind = EntryKind::kRevisionSheet, .id = id, .minutes = kRevisionSheetMinutes});
    if (!finished(EntryKind::kMockInterview).empty())
      entries_.push_back({.kind = EntryKind::kMockInterview, .minutes = kMockInterviewMinutes});
    finished_cards_ = finished(EntryKind::kCards);
    if (!finished_cards_.empty()) entries_.push_back(cards_entry(finished_cards_));
    for (const PlanEntry& entry : entries_) room_ = std::max(0, room_ - entry.minutes);
    std::erase_if(lessons_, [&](const Stop* lesson) { return has(lesson->id); });
  }

  std::vector<PlanEntry> fill() {
    if (!lessons_.empty() && lessons_.front()->id == opening_lessons(progress_.interview.focus).front())
      add_lessons(minutes_of(*lessons_.front()));
    const int32_t lesson_minutes = lesson_minutes_ - (daily_minutes(progress_) - room_);
    add_mock_interview();
    add_revision_sheet();
    if (days_ == 1) add_weak_cards(share_for_weak_cards(room_));
    add_lessons(std::min(lesson_minutes, share_for_lessons(room_)));
    add_required_lesson();
    add_walkthrough_mistakes();
    for (size_t i = 0; i < std::min(kOpeningCards, value_.cards().size()); ++i) {
      if (!waits(*value_.cards()[i])) add_new_card(*value_.cards()[i]);
    }
    add_repeated_cards(Recall::kLittle);
    add_readings();
    if (days_ == 1) add_weak_cards(room_);
    add_frequent_cards();
    add_repeated_cards(Recall::kAll);
    add_frequent_reviews();
    add_lessons(room_);
    add_frequent_cards();
    add_the_rest();
    if (!cards_.empty()) entries_.push_back(cards_entry(cards_));
    std::stable_sort(entries_.begin(), entries_.end(), [](const PlanEntry& one, const PlanEntry& other) {
      return place_in_day(one.kind) < place_in_day(other.kind);
    });
    return entries_;
  }

 private:
  bool has(const std::string& id) const { return index_of(entries_, id) < entries_.size(); }

  /// False if the day has no room for it, or has it already.
  bool add(PlanEntry entry) {
    const auto is_same = [&](const PlanEntry& one) { return one.kind == entry.kind && one.id == entry.id; };
    if (entry.minutes > room_ || std::any_of(entries_.begin(), entries_.end(), is_same)) return false;
    room_ -= entry.minutes;
    entries_.push_back(std::move(entry));
    return true;
  }

  int32_t minutes_of(const Stop& lesson) const { return known_.contains(lesson.id) ? 0 : lesson.minutes; }

  PlanEntry lesson_entry(const Stop& lesson) const {
    return {.id = lesson.id, .minutes = minutes_of(lesson), .again = last_ended(progress_, lesson.id).has_value()};
  }

  PlanEntry cards_entry(std::vector<std::string> cards) const {
    const auto first_new = std::stable_partition(
        cards.begin(), cards.end(), [&](const std::string& card) { return progress_.cards.contains(card); });
    const auto repeated = static_cast<int32_t>(first_new - cards.begin());
    const auto new_cards = static_cast<int32_t>(cards.end() - first_new);
    return {.kind = EntryKind::kCards,
            .minutes = repeated * kRepeatedCardMinutes + new_cards * kNewCardMinutes,
            .cards = std::move(cards),
            .new_cards = new_cards};
  }

  void add_lesson(const Stop& lesson) { add(lesson_entry(lesson)); }

  void add_lessons(int32_t minutes) {
    for (; planned_ < lessons_.size() && minutes_of(*lessons_[planned_]) <= minutes; ++planned_) {
      minutes -= minutes_of(*lessons_[planned_]);
      add_lesson(*lessons_[planned_]);
    }
  }

  /// If it is the next one, it may take the time of the cards.
  void add_required_lesson() {
    if (planned_ < lessons_.size() && is_required_lesson(progress_, lessons_[planned_]->id))
      add_lessons(std::min(room_, minutes_of(*lessons_[planned_])));
  }

  void add_mock_interview() {
    const int32_t left = mock_interviews_left(progress_);
    // The first waits for a day of study.
    const bool is_first_day =
        progress_.cards.empty() && has(std::string(opening_lessons(progress_.interview.focus).front()));
    const bool is_first_due = left == kPlannedMockInterviews && days_ <= kFirstMockDaysBefore && !is_first_day;
    if (is_first_due || (left > 0 && days_ == 1))
      add({.kind = EntryKind::kMockInterview, .minutes = kMockInterviewMinutes});
  }

  void add_revision_sheet() {
    const int32_t minutes = std::min(room_, kRevisionSheetMinutes);  // Exporting it takes none.
    if (days_ == 1) add({.kind = EntryKind::kRevisionSheet, .id = revision_sheet_id(progress_), .minutes = minutes});
  }

  void add_readings() {
    for (const PlannedReading& reading : kPlannedReadings) {
      const std::string id(reading.id);
      const std::string lesson(reading.lesson);
      const bool is_in_course = index_of(course_.lessons, lesson) < course_.lessons.size();
      if (is_in_course && is_taught(lesson) && !progress_.checked_off.contains(id))
        add({.kind = EntryKind::kReading, .id = id, .minutes = reading.minutes});
    }
  }

  /// On the last day, whether or not they are due.
  void add_weak_cards(int32_t minutes) {
    for (const Card* card : weak_cards(progress_, topics_)) {
      if (minutes >= kRepeatedCardMinutes && add_card(card->id, kRepeatedCardMinutes)) minutes -= kRepeatedCardMinutes;
    }
  }

  void add_walkthrough_mistakes() {
    for (const WalkthroughMistake& mistake : walkthrough_mistakes(progress_, topics_)) {
      const std::string& id = mistake.card->id;
      add_card(id, progress_.cards.contains(id) ? kRepeatedCardMinutes : kNewCardMinutes);
    }
  }

  bool is_taught(const std::string& lesson) const {
    const size_t at = index_of(course_.lessons, lesson);
    return at == course_.lessons.size() || has(lesson) || last_ended(progress_, lesson) ||
           progress_.checked_off.contains(lesson) || is_tested_out(course_.lessons[at], progress_);
  }

  bool are_taught(const std::vector<std::string>& lessons) const {
    return std::all_of(lessons.begin(), lessons.end(), [&](const std::string& lesson) { return is_taught(lesson); });
  }

  /// A card waits for a lesson that is planned for a later day, unless a walkthrough has taught it.
  bool waits(const Card& card) const {
    const auto was_walked_through = [&](const std::string& id) { return is_walkthrough(id) && is_taught(id); };
    if (std::any_of(card.lessons.begin(), card.lessons.end(), was_walked_through)) return false;
    return std::any_of(lessons_.begin() + static_cast<ptrdiff_t>(planned_), lessons_.end(), [&](const Stop* lesson) {
      return days_ > 1 && lesson->id == card.show.lesson && !is_taught(lesson->id);
    });
  }

  bool add_card(const std::string& id, int32_t minutes) {
    if (minutes > room_ || std::count(cards_.begin(), cards_.end(), id) > 0) return false;
    if (std::count(finished_cards_.begin(), finished_cards_.end(), id) > 0) return false;
    room_ -= minutes;
    cards_.push_back(id);
    return true;
  }

  /// Those that went no better than this, the worst first.
  void add_repeated_cards(Recall best) {
    std::multimap<std::pair<Recall, Day>, std::string> due;
    for (const auto& [id, tries] : progress_.cards) {
      if (tries.rbegin()->second <= best && due_day(tries) <= day_ && find_card(topics_, id) != nullptr)
        due.emplace(std::pair(tries.rbegin()->second, due_day(tries)), id);
    }
    for (const auto& [rank, id] : due) add_card(id, kRepeatedCardMinutes);
  }

  void add_new_card(const Card& card) {
    if (!progress_.cards.contains(card.id)) add_card(card.id, kNewCardMinutes);
  }

  void add_frequent_cards() {
    for (const Card* card : value_.cards()) {
      if (value_.is_frequent(*card) && !waits(*card)) add_new_card(*card);
    }
  }

  bool add_review(const Stop& review) {
    return !progress_.reviews.contains(review.id) && !has(review.id) && are_taught(review.builds_on) &&
           add({.kind = EntryKind::kReview, .id = review.id, .minutes = review.minutes});
  }

  /// One for each lesson of a frequent card.
  void add_frequent_reviews() {
    std::set<std::string> reviewed;
    for (const Stop& review : course_.reviews) {
      const std::string lesson = review.builds_on.empty() ? "" : review.builds_on.front();
      if (value_.is_frequent(lesson) && reviewed.insert(lesson).second) add_review(review);
    }
  }

  /// Only once the due lessons are planned, and after those that it builds on.
  void add_further_lesson(const Stop& lesson) {
    if (planned_ == lessons_.size() && !has(lesson.id) && !is_finished(progress_, lesson.id) &&
        !progress_.checked_off.contains(lesson.id) && !is_tested_out(lesson, progress_) && are_taught(lesson.builds_on))
      add_lesson(lesson);
  }

  void add_the_rest() {
    for (const Card* card : value_.cards()) {
      if (value_.of(*card) == 0) break;
      if (!is_taught(card->show.lesson))
        add_further_lesson(course_.lessons[index_of(course_.lessons, card->show.lesson)]);
      if (is_taught(card->show.lesson)) add_new_card(*card);
    }
    for (const Stop& review : course_.reviews) add_review(review);
    for (const Card* card : value_.cards()) {
      if (is_taught(card->show.lesson)) add_new_card(*card);
    }
    for (const Stop& lesson : course_.lessons) add_further_lesson(lesson);
    for (const Stop& review : course_.reviews) add_review(review);
    for (const Card* card : value_.cards()) {
      if (!waits(*card)) add_new_card(*card);
    }
  }

  Day day_;
  int32_t days_;  ///< until the interview
  const Course& course_;
  const Progress& progress_;
  const std::vector<Topic>& topics_;
  const InterviewValue& value_;
  std::set<std::string> known_;
  int32_t room_;  ///< minutes
  int32_t lesson_minutes_;
  Stops lessons_;
  size_t planned_ = 0;  ///< how many of `lessons_` are in `entries_`
  std::vector<std::string> cards_;
  std::vector<std::string> finished_cards_;  ///< these have an entry of their own
  std::vector<PlanEntry> entries_;
};

}  // namespace

Stops planned_lessons(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics,
                      const InterviewValue& value) {
  const int32_t days = progress.interview.day.value_or(day) - day;
  return DueLessons(course, progress, topics, value).planned(days, daily_lesson_minutes(progress, topics, days));
}

StudyDay plan_day(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics,
                  const InterviewValue& value) {
  const Progress morning = at_start_of(day, progress);
  std::set<std::string> known;
  for (const auto& [id, marked] : progress.checked_off) {
    if (marked == day && last_ended(progress, id) != day) known.insert(id);
  }
  DayPlanner planner(day, course, morning, topics, value, std::move(known));
  planner.add_finished_work(progress);
  StudyDay plan = {day, planner.fill()};
  mark_finished_entries(plan, morning, progress);
  return plan;
}

}  // namespace lockstep::course
