#include "course/study/study_plan.h"
#include "course/catalog/ids.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "course/assessment/mastery.h"
#include "course/catalog/shelf.h"
#include "course/lesson/outline.h"
#include "course/lesson/reading.h"
#include "course/review/review_catalog.h"
#include "course/study/finished_work.h"
#include "course/study/progress_import.h"
#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::course {
namespace {

constexpr Day kPlanStart = 20000;
constexpr std::string_view kFirstLesson = "L52";  // without a focus

struct PlanMaterial {
  Course course;
  std::vector<Topic> topics;
};

const PlanMaterial& plan_material() {
  static const PlanMaterial material = [] {
    const std::string folder = scenario::data_folder() + "/lessons";
    std::vector<scenario::Problem> problems;
    Shelf shelf;
    for (const std::string& file : shelf_files(folder)) REQUIRE(add_file(file, shelf).empty());
    Course course;
    const auto files = lesson_files(folder);
    for (const std::string& file : files.value()) {
      if (const auto lesson = load_heading(file))
        course.lessons.push_back({.id = lesson->id, .builds_on = lesson->builds_on, .minutes = lesson->minutes});
    }
    const std::vector<Chapter> chapters = load_chapter_outlines(folder, problems);
    course = with_optional_lessons(in_chapter_order(course, chapters), chapters);
    for (const Lesson& lesson : load_reviews(folder, problems)) {
      if (lesson.review) course.reviews.push_back({lesson.id, lesson.review->lessons, false, lesson.minutes});
    }
    REQUIRE(problems.empty());
    return PlanMaterial{course, shelf.topics};
  }();
  return material;
}

Progress candidate_with(int32_t days, int32_t minutes) {
  Progress progress;
  progress.interview = {1, kPlanStart + days, minutes};
  return progress;
}

StudyPlan plan_on(Day day, const Progress& progress) {
  return study_plan(day, plan_material().course, progress, plan_material().topics);
}

std::vector<PlanEntry> plan_entries(const StudyPlan& plan, PlanEntry::Kind kind) {
  std::vector<PlanEntry> entries;
  for (const StudyDay& day : plan.days) {
    std::copy_if(day.entries.begin(), day.entries.end(), std::back_inserter(entries),
                 [&](const PlanEntry& entry) { return entry.kind == kind; });
  }
  return entries;
}

bool plans_lesson(const StudyPlan& plan, std::string_view id) {
  const std::vector<PlanEntry> lessons = plan_entries(plan, PlanEntry::Kind::kLesson);
  return std::any_of(lessons.begin(), lessons.end(), [&](const PlanEntry& entry) { return entry.id == id; });
}

bool plans_card(const StudyPlan& plan, const std::string& id) {
  const std::vector<PlanEntry> entries = plan_entries(plan, PlanEntry::Kind::kCards);
  return std::any_of(entries.begin(), entries.end(), [&](const PlanEntry& entry) {
    return std::count(entry.cards.begin(), entry.cards.end(), id) > 0;
  });
}

void do_plan_entry(Day day, const PlanEntry& entry, Progress& progress) {
  if (entry.kind == PlanEntry::Kind::kLesson) progress.lessons[entry.id].finished = day;
  if (entry.kind == PlanEntry::Kind::kReview) progress.reviews[entry.id].line = {day, true};
  if (entry.kind == PlanEntry::Kind::kMockInterview)
    progress.mock_interviews.insert({.number = static_cast<int64_t>(progress.mock_interviews.size()) + 1, .day = day});
  if (entry.kind == PlanEntry::Kind::kReading || entry.kind == PlanEntry::Kind::kRevisionSheet)
    progress.checked_off[entry.id] = day;
  for (const std::string& card : entry.cards) progress.cards[card][day] = Recall::kAll;
}

void check_lessons_are_planned_or_reported(const StudyPlan& plan, const Progress& progress) {
  std::vector<std::string> accounted = plan.unplanned.lessons;
  for (const PlanEntry& entry : plan_entries(plan, PlanEntry::Kind::kLesson)) accounted.push_back(entry.id);
  for (const Stop& lesson : plan_material().course.lessons) {
    const auto count = std::count(accounted.begin(), accounted.end(), lesson.id);
    CHECK(count <= (is_finished(progress, lesson.id) ? 0 : 1));
    if (!lesson.optional && !is_finished(progress, lesson.id)) CHECK(count == 1);
  }
}

}  // namespace

TEST_CASE("study plan: for 1 to 90 days, it keeps to the minutes, and everything is planned once or reported") {
  using enum PlanEntry::Kind;
  const Course& course = plan_material().course;
  const size_t cards = unasked_cards(kPlanStart, {}, plan_material().topics).size();
  for (int32_t days = 1; days <= kPlanDaysMax; ++days) {
    std::mt19937 random(static_cast<uint32_t>(days));
    const int32_t minutes = kDailyMinutesChoices.at(random() % kDailyMinutesChoices.size());
    CAPTURE(days, minutes);
    Progress progress = candidate_with(days, minutes);
    for (const Stop& lesson : course.lessons) {
      if (random() % 5 == 0 && lesson.id != kFirstLesson) progress.lessons[lesson.id].finished = kPlanStart - 1;
    }
    const StudyPlan plan = plan_on(kPlanStart, progress);
    REQUIRE(std::ssize(plan.days) == days);
    for (const StudyDay& day : plan.days) CHECK(day.minutes() <= minutes);
    CHECK(plans_lesson(plan, kFirstLesson));
    check_lessons_are_planned_or_reported(plan, progress);
    std::set<std::string> asked;
    for (const PlanEntry& entry : plan_entries(plan, kCards)) asked.insert(entry.cards.begin(), entry.cards.end());
    CHECK(asked.size() + static_cast<size_t>(plan.unplanned.cards) == cards);
    CHECK(std::ssize(plan_entries(plan, kReview)) + plan.unplanned.reviews == std::ssize(course.reviews));
    CHECK(std::ssize(plan_entries(plan, kMockInterview)) + plan.unplanned.mock_interviews == 2);
    for (const StudyDay& day : plan.days) {
      if (plan.unplanned.cards > 0) CHECK(day.minutes() >= minutes - 1);
    }
    if (days * minutes >= 1500) CHECK(plan.unplanned.empty());
    if (plan.enough_minutes == 0) continue;
    progress.interview.minutes = plan.enough_minutes;
    CHECK(plan_on(kPlanStart, progress).unplanned.empty());
  }
}

TEST_CASE(
    "study plan: a week of one hour a day leaves out only lessons without a frequent card, and has two mock "
    "interviews") {
  const StudyPlan plan = plan_on(kPlanStart, candidate_with(7, 60));
  for (const Topic& topic : plan_material().topics) {
    for (const Card& card : topic.cards) {
      if (card.is_frequent_or_essential())
        CHECK_THAT(plan.unplanned.lessons, !Catch::Matchers::VectorContains(card.show.lesson));
    }
  }
  CHECK(plan.unplanned.mock_interviews == 0);
  CHECK(plan_entries({{plan.days.back()}}, PlanEntry::Kind::kMockInterview).size() == 1);
  CHECK(plan_on(kPlanStart, candidate_with(7, 90)).unplanned.lessons.empty());
}

TEST_CASE("study plan: a week opens with a walkthrough and real questions, and covers what interviews ask") {
  const StudyPlan plan = plan_on(kPlanStart, candidate_with(7, 60));
  CHECK(plan.days.front().entries.front().id == kFirstLesson);
  CHECK_THAT(plan_entries({{plan.days.front()}}, PlanEntry::Kind::kCards).at(0).cards,
             Catch::Matchers::Contains(std::vector<std::string>{"Q17", "Q78"}));
  for (const char* lesson : {"L27", "L36", "L45", "L43"}) CHECK(plans_lesson(plan, lesson));
  std::set<std::string> planned;
  for (const StudyDay& day : plan.days) {
    CHECK(day.minutes() >= 59);
    for (const PlanEntry& entry : day.entries) {
      planned.insert(entry.id);
      planned.insert(entry.cards.begin(), entry.cards.end());
    }
  }
  for (const Topic& topic : plan_material().topics) {
    for (const Card& card : topic.cards) {
      CAPTURE(card.id);
      if (card.is_frequent() || card.essential) CHECK(planned.contains(card.id));
    }
  }
  CHECK(planned.contains("R03"));  // Redis
}

TEST_CASE("study plan: three days start with the most asked question, and have Redis, watches and the herd") {
  const Progress progress = candidate_with(3, 60);
  const StudyPlan plan = plan_on(kPlanStart, progress);
  const std::vector<Topic>& topics = plan_material().topics;
  const Card& first = *find_card(topics, planned_cards(plan.days.front(), progress, topics).cards.front());
  for (const Topic& topic : topics) {
    for (const Card& card : topic.cards) CHECK(card.lists <= first.lists);
  }
  CHECK_THAT(first.lessons, Catch::Matchers::VectorContains(plan.days.front().entries.front().id));
  for (const char* lesson : {"L52", "L03", "L44", "L27", "L06", "L08"}) {
    CAPTURE(lesson);
    CHECK(plans_lesson(plan, lesson));
  }
  for (const char* card : {"Q17", "Q62", "Q19"}) {
    CAPTURE(card);
    CHECK(plans_card(plan, card));
  }
}

TEST_CASE("study plan: a focus comes first, and gets more of the cards") {
  const auto cards_in = [](Focus focus, const StudyPlan& plan) {
    std::set<std::string> cards;
    for (const PlanEntry& entry : plan_entries(plan, PlanEntry::Kind::kCards)) {
      for (const std::string& card : entry.cards) {
        if (is_in_focus(focus, topic_of(plan_material().topics, card)->id)) cards.insert(card);
      }
    }
    return cards.size();
  };
  for (const auto& [focus, lesson] :
       {std::pair(Focus::kRedis, "L52"), std::pair(Focus::kZooKeeper, "L03"), std::pair(Focus::kDesign, "L53")}) {
    CAPTURE(lesson);
    Progress progress = candidate_with(3, 60);
    const StudyPlan usual = plan_on(kPlanStart, progress);
    progress.interview.focus = focus;
    const StudyPlan focused = plan_on(kPlanStart, progress);
    CHECK(focused.days.front().entries.front().id == lesson);
    CHECK(cards_in(focus, {{focused.days.front()}}) > cards_in(focus, {{usual.days.front()}}));
    CHECK(cards_in(focus, focused) > cards_in(focus, usual));
    for (const StudyDay& day : focused.days) CHECK(day.minutes() <= 60);
    CHECK(with_imported({}, progress_from_json(progress_to_json(progress), "").value()) == progress);
  }
}

TEST_CASE("study plan: a mistake in a walkthrough brings its card and its lesson from the next day on") {
  Progress progress = candidate_with(3, 60);
  const StudyPlan before = plan_on(kPlanStart, progress);
  REQUIRE_FALSE(plans_card(before, "Q22"));
  REQUIRE_FALSE(plans_lesson({{before.days.at(0), before.days.at(1)}}, "L19"));
  progress = merged(progress, answer_round(progress, "L44", "start", {kPlanStart, false}));
  const Progress with_two = merged(progress, answer_round(progress, "L52", "protect-stock", {kPlanStart, false}));
  const StudyPlan after = plan_on(kPlanStart, with_two);
  CHECK(after.days.front().entries == before.days.front().entries);
  CHECK(after.days.at(1).entries.front().id == "L15");  // for the mistake in L44, and earlier in the course
  CHECK(plans_lesson({{after.days.at(1)}}, "L19"));
  CHECK(plans_lesson(after, "L06"));
  CHECK(plans_lesson(after, "L08"));
  CHECK(plans_card({{after.days.at(1)}}, "Q22"));

  progress.cards["Q22"] = {{kPlanStart, Recall::kAll}, {kPlanStart + 1, Recall::kSome}};
  CHECK(walkthrough_mistakes(progress, plan_material().topics).size() == 1);
  progress.cards["Q22"][kPlanStart + 2] = Recall::kAll;
  CHECK(walkthrough_mistakes(progress, plan_material().topics).empty());
}

TEST_CASE("study plan: any three days have the GC pause") {
  for (const Focus focus : kFocuses) {
    for (const int32_t minutes : kDailyMinutesChoices) {
      CAPTURE(name_of(focus), minutes);
      Progress progress = candidate_with(3, minutes);
      progress.interview.focus = focus;
      CHECK(plans_lesson(plan_on(kPlanStart, progress), "L18"));
    }
  }
}

TEST_CASE("study plan: in three days, only the opening lessons come before those that they build on") {
  const std::vector<Stop>& course = plan_material().course.lessons;
  for (const Focus focus : kFocuses) {
    const std::vector<std::string_view>& opening = opening_lessons(focus);
    Progress progress = candidate_with(3, 60);
    progress.interview.focus = focus;
    const std::vector<PlanEntry> lessons = plan_entries(plan_on(kPlanStart, progress), PlanEntry::Kind::kLesson);
    for (size_t place = 0; place < lessons.size(); ++place) {
      if (std::count(opening.begin(), opening.end(), lessons[place].id) > 0) continue;
      std::set<std::string> needed = {lessons[place].id, course.front().id};
      for (auto lesson = course.rbegin(); lesson != course.rend(); ++lesson) {
        if (needed.contains(lesson->id)) needed.insert(lesson->builds_on.begin(), lesson->builds_on.end());
      }
      for (size_t later = place + 1; later < lessons.size(); ++later) {
        CAPTURE(name_of(focus), lessons[place].id, lessons[later].id);
        CHECK_FALSE(needed.contains(lessons[later].id));
      }
    }
  }
}

TEST_CASE("study plan: a prerequisite never comes after the lesson that needs it") {
  const std::vector<Stop>& course = plan_material().course.lessons;
  for (const Focus focus : kFocuses) {
    const std::vector<std::string_view>& opening = opening_lessons(focus);
    for (const int32_t minutes : kDailyMinutesChoices) {
      for (const int32_t days : {2, 3, 4, 5, 6, 7, 10, 14}) {
        Progress progress = candidate_with(days, minutes);
        progress.interview.focus = focus;
        const StudyPlan plan = plan_on(kPlanStart, progress);
        std::set<std::string> needed_earlier;
        for (const PlanEntry& entry : plan_entries(plan, PlanEntry::Kind::kLesson)) {
          CAPTURE(name_of(focus), days, minutes, entry.id);
          CHECK_FALSE(needed_earlier.contains(entry.id));
          const std::vector<std::string>& builds_on = course[index_of(course, entry.id)].builds_on;
          if (std::count(opening.begin(), opening.end(), entry.id) == 0)
            needed_earlier.insert(builds_on.begin(), builds_on.end());
        }
        if (days == 14 && minutes == 60) CHECK(plans_lesson(plan, "L30"));  // an optional one, for L35
      }
    }
  }
}

TEST_CASE("study plan: a lesson that is due on the day of a weak answer does not return the next day") {
  Progress progress = candidate_with(7, 120);
  progress.interview.focus = Focus::kRedis;
  REQUIRE(plans_lesson({{plan_on(kPlanStart, progress).days.front()}}, "L27"));
  progress.mock_interviews.insert({.day = kPlanStart, .study_first = {"L27"}});
  CHECK_FALSE(plans_lesson({{plan_on(kPlanStart, progress).days.at(1)}}, "L27"));
  CHECK(plans_lesson({{plan_on(kPlanStart + 1, progress).days.front()}}, "L27"));  // if it was left undone
}

TEST_CASE("study plan: only the first answer in a round of a walkthrough counts") {
  const Progress right = answer_round({}, "L52", "start", {kPlanStart, true});
  CHECK(walkthrough_mistakes(right, plan_material().topics).empty());
  CHECK(merged(right, answer_round(right, "L52", "start", {kPlanStart, false})) == right);
  CHECK(answer_round({}, "L18", "start", {kPlanStart, false}) == Progress());
}

TEST_CASE("study plan: each card's count is that of the public lists") {
  const std::string file = scenario::data_folder() + "/tests/course/question_lists.json";
  const nlohmann::json lists = nlohmann::json::parse(scenario::read_file(file).value()).at("lists");
  std::map<std::string, int32_t> counts;
  for (const nlohmann::json& list : lists) {
    ++counts[list.at("language")];
    for (const nlohmann::json& card : list.at("cards")) ++counts[card];
  }
  CHECK(counts["zh"] >= 10);
  CHECK(counts["en"] == counts["zh"]);
  for (const Topic& topic : plan_material().topics) {
    for (const Card& card : topic.cards) {
      CAPTURE(card.id);
      CHECK(card.lists == counts[card.id]);
      for (const std::string& lesson : card.lessons)
        CHECK(index_of(plan_material().course.lessons, lesson) < plan_material().course.lessons.size());
    }
  }
}

TEST_CASE("study plan: a lesson returns once after a weak answer in a mock interview") {
  Progress progress = candidate_with(7, 60);
  progress.lessons["L27"].finished = progress.lessons["L03"].finished = kPlanStart - 2;
  progress.mock_interviews.insert({1, kPlanStart - 1, {{"Q78", {true, false, false}}, {"Q17", {true, true, false}}}});
  CHECK(plans_lesson(plan_on(kPlanStart, progress), "L27"));
  CHECK_FALSE(plans_lesson(plan_on(kPlanStart, progress), "L03"));
  progress.lessons["L09"].finished = kPlanStart - 2;
  progress.reviews["R04"].line = {kPlanStart - 1, false};
  CHECK(plans_lesson(plan_on(kPlanStart + 5, progress), "L09"));  // although no list asks about it
  progress.lessons["L27"].ended = {kPlanStart};
  CHECK_FALSE(plans_lesson(plan_on(kPlanStart + 1, progress), "L27"));
}

TEST_CASE("study plan: following it checks off today's entries and changes no other day") {
  Progress progress = candidate_with(7, 45);
  std::vector<StudyDay> expected = plan_on(kPlanStart, progress).days;
  for (; !expected.empty(); expected.erase(expected.begin())) {
    const Day today = expected.front().day;
    for (PlanEntry& entry : expected.front().entries) {
      const Next next = next_for(today, plan_material().course, progress, plan_material().topics);
      if (entry.kind == PlanEntry::Kind::kLesson) CHECK(next.id == entry.id);
      if (entry.kind == PlanEntry::Kind::kCards) CHECK(next.cards == std::ssize(entry.cards));
      do_plan_entry(today, entry, progress);
      entry.done = true;
      const StudyPlan plan = plan_on(today, progress);
      for (size_t i = 0; i < expected.size(); ++i) REQUIRE(plan.days.at(i).entries == expected[i].entries);
    }
  }
}

TEST_CASE("study plan: today's finished work stays finished when the date or the minutes change") {
  for (const int32_t days : {1, 4, 14}) {
    Progress progress = candidate_with(days, 60);
    const StudyDay planned = plan_on(kPlanStart, progress).days.front();
    for (const PlanEntry& entry : planned.entries) do_plan_entry(kPlanStart, entry, progress);
    progress = merged(progress, keep_finished_work(plan_on(kPlanStart, progress).days.front(), progress));
    for (const auto& [new_days, minutes] : {std::pair(1, 60), std::pair(2, 20), std::pair(30, 120)}) {
      CAPTURE(days, new_days, minutes);
      progress.interview = {2, kPlanStart + new_days, minutes};
      const StudyDay today = plan_on(kPlanStart, progress).days.front();
      for (const PlanEntry& before : planned.entries) {
        CAPTURE(before.id);
        const auto is_kept = [&](const PlanEntry& now) {
          return now.done && now.kind == before.kind && now.id == before.id && now.cards.size() == before.cards.size();
        };
        CHECK(std::count_if(today.entries.begin(), today.entries.end(), is_kept) == 1);
      }
      CHECK(today.minutes() <= std::max(minutes, planned.minutes()));
      if (minutes > planned.minutes() + kMockInterviewMinutes) CHECK(today.minutes() > planned.minutes());
    }
  }
}

TEST_CASE("study plan: each answered card takes its minutes off what is left") {
  Progress progress = candidate_with(7, 60);
  const std::vector<PlanEntry> entries = plan_on(kPlanStart, progress).days.front().entries;
  const auto cards = std::find_if(entries.begin(), entries.end(), [](const auto& one) { return one.new_cards > 2; });
  REQUIRE(cards != entries.end());
  PlanEntry first_two = *cards;
  first_two.cards.resize(2);
  do_plan_entry(kPlanStart, first_two, progress);
  CHECK(minutes_left(*cards, kPlanStart, progress) == cards->minutes - 4);
}

TEST_CASE("study plan: missed days cost other lessons, never the first one") {
  const Progress progress = candidate_with(7, 60);
  const StudyPlan late = plan_on(kPlanStart + 5, progress);
  CHECK(plans_lesson(late, kFirstLesson));
  CHECK_FALSE(late.unplanned.lessons.empty());
  check_lessons_are_planned_or_reported(late, progress);
}

TEST_CASE("study plan: it skips a mastered chapter, and repeats what was missed") {
  Progress progress = candidate_with(7, 60);
  CheckpointProgress& fencing = progress.checkpoints["06-fencing"];
  fencing.best_percent = 83;
  CHECK_FALSE(plans_lesson(plan_on(kPlanStart, progress), "L18"));

  progress.lessons["L18"].finished = kPlanStart - 3;
  fencing.latest = {.number = 1, .missed = {"L18"}};
  const std::vector<PlanEntry> lessons = plan_entries(plan_on(kPlanStart, progress), PlanEntry::Kind::kLesson);
  CHECK(std::count_if(lessons.begin(), lessons.end(), [](const PlanEntry& entry) { return entry.again; }) == 1);
  CHECK_FALSE(plans_lesson(plan_on(kPlanStart, merged(progress, review_weak_topic(progress, "L18"))), "L18"));

  progress.cards["Q29"] = {{kPlanStart - 2, Recall::kAll}, {kPlanStart - 1, Recall::kLittle}};
  progress.cards["Q30"] = {{kPlanStart - 2, Recall::kAll}, {kPlanStart - 1, Recall::kAll}};
  const DayCards today = planned_cards(kPlanStart, plan_material().course, progress, plan_material().topics);
  CHECK_THAT(today.cards, Catch::Matchers::VectorContains(std::string("Q29")));
  CHECK_THAT(today.cards, !Catch::Matchers::VectorContains(std::string("Q30")));
}

TEST_CASE("study plan: a card comes after its lesson or walkthrough, and Redis comes in the first two days") {
  const StudyPlan plan = plan_on(kPlanStart, candidate_with(7, 60));
  std::set<std::string> taught;
  for (const StudyDay& day : std::span(plan.days).first(plan.days.size() - 1)) {
    for (const PlanEntry& entry : day.entries) {
      taught.insert(entry.id);
      for (const std::string& id : entry.cards) {
        const Card& card = *find_card(plan_material().topics, id);
        const bool is_taught = std::any_of(card.lessons.begin(), card.lessons.end(),
                                           [&](const std::string& lesson) { return taught.contains(lesson); });
        CAPTURE(id);
        CHECK((is_taught || !plans_lesson(plan, card.show.lesson)));
      }
    }
    if (day.day == kPlanStart + 1) CHECK(taught.contains("L27"));
  }
  for (const std::string_view walkthrough : kWalkthroughs) CHECK(plans_lesson(plan, walkthrough));
  CHECK(plan_entries(plan, PlanEntry::Kind::kReading).size() == kPlannedReadings.size());
}

TEST_CASE("study plan: the last day goes to the misses, and ends with the revision sheet") {
  Progress progress = candidate_with(1, 60);
  progress.lessons[std::string(kFirstLesson)].finished = kPlanStart - 3;
  progress.mock_interviews.insert({1, kPlanStart - 1, {{"Q78", {false, false}}, {"Q34", {false, false}}}});
  progress.cards["Q78"][kPlanStart - 1] = progress.cards["Q34"][kPlanStart - 1] = Recall::kLittle;
  const StudyPlan plan = plan_on(kPlanStart, progress);
  for (const char* lesson : {"L27", "L36"}) CHECK(plans_lesson(plan, lesson));
  CHECK(plan.days.back().entries.back().kind == PlanEntry::Kind::kRevisionSheet);

  std::vector<std::string> recap = interview_day_cards(kPlanStart + 1, progress, plan_material().topics);
  recap.resize(2);
  CHECK_THAT(recap, Catch::Matchers::UnorderedEquals(std::vector<std::string>{"Q78", "Q34"}));
  CHECK(interview_day_cards(kPlanStart, progress, plan_material().topics).empty());
}

TEST_CASE("study plan: a lesson that the candidate knows is checked off, and does not return") {
  Progress progress = candidate_with(7, 60);
  const std::string known = plan_on(kPlanStart, progress).days.front().entries.at(1).id;
  progress.checked_off[known] = kPlanStart;
  CHECK(plan_on(kPlanStart, progress).days.front().entries.at(1).done);
  CHECK_FALSE(plans_lesson(plan_on(kPlanStart + 1, progress), known));
}

TEST_CASE("study plan: a known lesson frees its time on the same day") {
  const Progress before = candidate_with(7, 60);
  const StudyDay full = plan_on(kPlanStart, before).days.front();
  const std::string known = full.entries.at(1).id;
  const StudyDay freed = plan_on(kPlanStart, merged(before, check_off(before, known, kPlanStart))).days.front();
  CHECK(freed.entries.at(1).id == known);
  CHECK(freed.entries.at(1).minutes == 0);
  CHECK(freed.minutes() > full.minutes() - full.entries.at(1).minutes);
  CHECK(freed.minutes() <= 60);
}

TEST_CASE("study plan: a known lesson can be put back, also if an older copy of the progress is merged") {
  const Progress before = candidate_with(7, 60);
  const Progress marked = merged(before, check_off(before, "L27", kPlanStart));
  const Progress undone = merged(marked, undo_check_off(marked, "L27"));
  CHECK(plan_on(kPlanStart, undone).days.front().entries == plan_on(kPlanStart, before).days.front().entries);
  CHECK(merged(undone, marked) == undone);
  CHECK(merged(marked, undone) == undone);
  CHECK(progress_from_json(progress_to_json(undone), "").value() == undone);

  const Progress again = merged(undone, check_off(undone, "L27", kPlanStart + 1));
  CHECK(again.checked_off.at("L27") == kPlanStart + 1);
  CHECK(merged(undone, again) == again);
}

TEST_CASE("study plan: what a mock interview advises comes next, even if it was marked as known") {
  Progress progress = candidate_with(7, 60);
  progress.checked_off["L27"] = kPlanStart;
  progress.mock_interviews.insert({.day = kPlanStart + 1, .study_first = {"L27"}});
  const auto entry_on = [&](Day day) {
    const std::vector<PlanEntry> entries = plan_on(day, progress).days.front().entries;
    return entries.at(index_of(entries, "L27"));
  };
  CHECK_FALSE(entry_on(kPlanStart + 2).done);
  Progress news;
  news.checked_off["L27"] = kPlanStart + 2;
  progress = merged(progress, news);
  CHECK(entry_on(kPlanStart + 2).done);
  CHECK_FALSE(plans_lesson(plan_on(kPlanStart + 3, progress), "L27"));
}

TEST_CASE("study plan: each reading is a section of its chapter") {
  std::vector<scenario::Problem> problems;
  const std::vector<Chapter> chapters = load_chapters(scenario::data_folder() + "/lessons", problems);
  for (const PlannedReading& reading : kPlannedReadings) {
    CAPTURE(reading.heading);
    const Chapter& chapter = *find_chapter(chapters, std::string(reading.chapter));
    CHECK(chapter.zh.at(block_of(reading, chapter).value_or(SIZE_MAX)).kind == Block::Kind::kHeading);
  }
}

}  // namespace lockstep::course
