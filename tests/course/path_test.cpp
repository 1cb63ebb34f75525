// What comes next, and what to do until an interview.
#include "course/study/path.h"

#include <algorithm>

#include "decks.h"
#include "support/catch.h"

using namespace lockstep::course;

namespace {

constexpr Day kMonday = 2000;

/// b0 and b1 build on each other, and b2 on a1 too.
Course small_course() {
  return {.lessons = {{"La0", {}}, {"La1", {"La0"}}, {"Lb0", {}}, {"Lb1", {"Lb0"}}, {"Lb2", {"Lb1", "La1"}}},
          .challenges = {"C01", "C02"}};
}

void finish(Progress& progress, const std::string& lesson, Day day = kMonday) {
  int64_t turn = 0;
  for (const auto& [id, other] : progress.lessons) turn = std::max(turn, other.turn);
  progress.lessons[lesson] = {.turn = turn + 1, .finished = day};
}

std::string next_id(const Progress& progress, Day day = kMonday) {
  const Next next = next_for(day, small_course(), progress, decks());
  return next.kind == Next::Kind::kCards ? std::to_string(next.cards) + " cards" : next.id;
}

}  // namespace

TEST_CASE("next is the lesson begun, else the day's cards, else the next in the course") {
  Progress progress;
  CHECK(next_id(progress) == "La0");
  finish(progress, "La0", kMonday - 1);
  CHECK(next_id(progress) == "1 cards");
  progress.cards["Qa0"][kMonday] = Recall::kAll;
  CHECK(next_id(progress) == "La1");
  progress.lessons["Lb0"] = {.turn = 7};
  CHECK(next_id(progress) == "Lb0");
  progress.cards.clear();
  CHECK(next_id(progress) == "Lb0");
}

TEST_CASE("who begins in the middle goes on from there, and comes to the beginnings later") {
  Progress progress;
  finish(progress, "Lb0");
  CHECK(next_id(progress) == "Lb1");
  finish(progress, "Lb1");
  CHECK(next_id(progress) == "Lb2");  // Though it builds on La1, too: the order is the course's.
  finish(progress, "Lb2");
  CHECK(next_id(progress) == "La0");
  finish(progress, "La0");
  CHECK(next_id(progress) == "La1");
  finish(progress, "La1");
  CHECK(next_id(progress) == "C01");
  progress.challenges["C01"] = 0;
  CHECK(next_id(progress) == "C02");
  progress.challenges["C02"] = 5;
  CHECK(next_for(kMonday, small_course(), progress, decks()).kind == Next::Kind::kNothing);
}

TEST_CASE("where there is no time for all lessons, those come that questions lead to, with what they build on") {
  Course course;
  for (int i = 0; i < 12; ++i) course.lessons.push_back({"L" + std::to_string(i), {}});
  course.lessons[9].builds_on = {"L3"};
  std::vector<Topic> topics = {deck("a", 7)};
  for (size_t i = 0; i < 7; ++i) topics[0].cards[i].show.lesson = i < 3 ? "L9" : i < 5 ? "L7" : "L11";
  Progress progress;
  progress.interview.day = kMonday + 1;
  CHECK(lessons_ahead(kMonday, course, progress, topics) == std::vector<std::string>{"L3", "L7", "L9", "L11"});
  progress.interview.day = kMonday + 3;
  CHECK(lessons_ahead(kMonday, course, progress, topics).size() == 12);
}

TEST_CASE("the plan until an interview: every day's cards and lessons, and what there is no time for") {
  Progress progress;
  CHECK(plan_from(kMonday, small_course(), progress, decks()).days.empty());
  progress.interview.day = kMonday + 4;
  const Plan plan = plan_from(kMonday, small_course(), progress, decks());
  REQUIRE(plan.days.size() == 4);
  CHECK(plan.days[0].day == kMonday);
  // 12 new cards on three days; those that are known come again a day later, then after three more.
  std::vector<int32_t> fresh;
  std::vector<int32_t> repeated;
  std::vector<std::string> lessons;
  for (const PlannedDay& day : plan.days) {
    fresh.push_back(day.fresh);
    repeated.push_back(day.repeated);
    lessons.insert(lessons.end(), day.lessons.begin(), day.lessons.end());
  }
  CHECK(fresh == std::vector<int32_t>{4, 4, 4, 0});
  CHECK(repeated == std::vector<int32_t>{0, 4, 4, 4});
  CHECK(lessons == std::vector<std::string>{"La0", "La1", "Lb0", "Lb1", "Lb2"});
  CHECK(plan.cards_left == 0);
  CHECK(plan.lessons_left == 0);

  const Plan late = plan_from(kMonday + 3, small_course(), progress, {deck("a", 30)});
  REQUIRE(late.days.size() == 1);
  CHECK(late.days[0].fresh == kCardsADay);
  CHECK(late.cards_left == 10);
  CHECK(late.lessons_left == 1);
}
