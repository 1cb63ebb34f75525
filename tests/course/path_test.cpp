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
