// Which cards are asked on which day.
#include "course/study/practice.h"

#include <algorithm>
#include <set>

#include "decks.h"
#include "support/catch.h"

using namespace lockstep::course;

namespace {

constexpr Day kToday = 1000;

/// Days from the last try to the next, for tries of one card that all came on the day they were due.
std::vector<Day> gaps_after(const std::vector<Recall>& recalls) {
  Tries tries;
  std::vector<Day> gaps;
  Day day = kToday;
  for (const Recall recall : recalls) {
    tries[day] = recall;
    gaps.push_back(due_day(tries) - day);
    day = due_day(tries);
  }
  return gaps;
}

char topic_letter(const std::string& card) { return card[1]; }

int neighbours_alike(const std::vector<std::string>& cards) {
  int alike = 0;
  for (size_t i = 1; i < cards.size(); ++i) alike += topic_letter(cards[i]) == topic_letter(cards[i - 1]) ? 1 : 0;
  return alike;
}

}  // namespace

TEST_CASE("a card that is known comes again after gently growing gaps") {
  using enum Recall;
  CHECK(gaps_after({kAll, kAll, kAll, kAll, kAll, kAll, kAll, kAll, kAll}) ==
        std::vector<Day>{1, 3, 6, 10, 15, 21, 28, 28, 28});
  CHECK(gaps_after({kAll, kAll, kSome, kAll}) == std::vector<Day>{1, 3, 3, 6});
  CHECK(gaps_after({kAll, kAll, kAll, kLittle, kAll}) == std::vector<Day>{1, 3, 6, 1, 3});
  CHECK(gaps_after({kSome}) == std::vector<Day>{1});
}

TEST_CASE("to know a card before its day changes nothing, not to know it does") {
  const Tries tries = {{kToday, Recall::kAll}, {kToday + 1, Recall::kAll}};  // Due on the fourth day.
  Tries early = tries;
  early[kToday + 2] = Recall::kAll;
  CHECK(due_day(early) == due_day(tries));
  early[kToday + 2] = Recall::kLittle;
  CHECK(due_day(early) == kToday + 3);
}

TEST_CASE("points that were said, as recall") {
  CHECK(recall_of(4, 4) == Recall::kAll);
  CHECK(recall_of(3, 4) == Recall::kSome);
  CHECK(recall_of(2, 4) == Recall::kLittle);
  CHECK(recall_of(3, 5) == Recall::kSome);
  CHECK(recall_of(0, 2) == Recall::kLittle);
}

TEST_CASE("new cards come the day after their lesson was finished, a few a day") {
  Progress progress;
  CHECK(cards_for(kToday, progress, decks()).cards.empty());
  for (int i = 0; i < 6; ++i) progress.lessons["La" + std::to_string(i)].finished = kToday - 1;
  progress.lessons["Lb0"].finished = kToday;
  const DayCards cards = cards_for(kToday, progress, decks());
  CHECK(cards.fresh == kNewCardsADay);
  CHECK(cards.cards == std::vector<std::string>{"Qa0", "Qa1", "Qa2", "Qa3", "Qa4"});

  progress.cards["Qa0"][kToday] = Recall::kAll;  // One of them is done.
  CHECK(cards_for(kToday, progress, decks()).fresh == kNewCardsADay - 1);
  CHECK(more_cards(kToday, progress, decks()) == std::vector<std::string>{"Qb0", "Qa1", "Qa2", "Qa3", "Qa4"});
}

TEST_CASE("with an interview ahead all cards are begun, evenly, and the last day is for repeating") {
  Progress progress;
  progress.interview.day = kToday + 5;  // 12 cards on four days.
  std::vector<int32_t> fresh;
  for (Day day = kToday; day <= kToday + 5; ++day) {
    const DayCards cards = cards_for(day, progress, decks());
    fresh.push_back(cards.fresh);
    for (const std::string& card : cards.cards) progress.cards[card][day] = Recall::kAll;
    CHECK(cards_for(day, progress, decks()).cards.empty());
  }
  CHECK(fresh == std::vector<int32_t>{3, 3, 3, 3, 0, 0});
}

TEST_CASE("on one day there is a most, what has waited longest comes first, and topics are mixed") {
  const std::vector<Topic> topics = {deck("a", 20), deck("b", 20)};
  Progress progress;
  for (int i = 0; i < 20; ++i) {
    progress.cards["Qa" + std::to_string(i)][kToday - 30 - i] = Recall::kAll;
    progress.cards["Qb" + std::to_string(i)][kToday - 10] = Recall::kAll;
  }
  progress.cards["Qx0"][kToday - 30] = Recall::kAll;  // Of a course that once was.
  const DayCards cards = cards_for(kToday, progress, topics);
  CHECK(cards.cards.size() == kCardsADay);
  CHECK(std::count_if(cards.cards.begin(), cards.cards.end(),
                      [](const std::string& card) { return topic_letter(card) == 'a'; }) == kCardsADay);

  const std::vector<std::string> some = {"Qa0", "Qa1", "Qa2", "Qa3", "Qb0", "Qb1", "Qb2"};
  const std::vector<std::string> order = mixed(some, topics);
  CHECK(neighbours_alike(order) == 0);
  CHECK(std::set<std::string>(order.begin(), order.end()) == std::set<std::string>(some.begin(), some.end()));
}

