// The challenges: each can be won in so many moves, or not at all; and a learner who follows the hints wins.
#include <nlohmann/json.hpp>

#include "course/catalog/opening.h"
#include "course/drills/attempt.h"
#include "course/drills/consequences.h"
#include "course/lesson/reading.h"
#include "play/counterexample/story.h"
#include "scenario/reading.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::course;

namespace {

struct Par {
  const char* file;
  size_t moves;  // the fewest; 0: it cannot be done
};

// Counted as in tests/explore/mistakes_test.cpp: a move is a line of a client, or a fault.
const Par kPars[] = {
    {"C01-lost-reply", 3}, {"C02-vanished", 5},      {"C03-early-event", 7},      {"C04-late-write", 8},
    {"C05-woken", 9},      {"C06-smallest", 10},     {"C07-reconnected", 10},     {"C08-under-work", 11},
    {"C09-claimed", 0},    {"C10-double-write", 13}, {"C11-check-in-client", 15}, {"C12-right-lock", 0},
    {"C13-plain-del", 8}};

std::string folder() { return scenario::data_folder() + "/lessons/" + kChallengesFolder; }

Attempt attempt_at(const std::string& file) {
  const auto opened = open_file(folder() + "/" + file + ".json");
  if (!opened) FAIL(scenario::describe(opened.problems().front()));
  REQUIRE(opened.value().challenge != nullptr);
  return Attempt(opened.value().challenge);
}

void look_ahead(Attempt& attempt) {
  while (attempt.thinks()) attempt.work(10'000);
}

}  // namespace

TEST_CASE("every challenge is listed, and can be won in so many moves or not at all") {
  const auto files = lesson_files(folder());
  REQUIRE(files.ok());
  CHECK(files.value().size() == std::size(kPars));
  for (const Par& par : kPars) {
    CAPTURE(par.file);
    Attempt attempt = attempt_at(par.file);
    CHECK(attempt.challenge().id == std::string(par.file).substr(0, 3));
    look_ahead(attempt);
    CHECK(attempt.from_start().way == (par.moves == 0 ? Way::kNone : Way::kOpen));
    CHECK(attempt.from_start().moves.size() == par.moves);
  }
}

TEST_CASE("who follows the hints gets there, and every moment on the way can be shown") {
  for (const Par& par : kPars) {
    if (par.moves == 0) continue;
    CAPTURE(par.file);
    Attempt attempt = attempt_at(par.file);
    for (size_t left = par.moves; left > 0; --left) {
      look_ahead(attempt);
      REQUIRE(attempt.from_here().way == Way::kOpen);
      CHECK(attempt.from_here().moves.size() == left);
      const auto& choices = attempt.choices();
      const auto next = std::find(choices.begin(), choices.end(), attempt.from_here().moves.front());
      REQUIRE(next != choices.end());
      attempt.make(static_cast<size_t>(next - choices.begin()));
      CHECK(play::tell(attempt.challenge().scenario, attempt.moves()).size() > 0);
    }
    look_ahead(attempt);
    CHECK(attempt.from_here().way == Way::kReached);
    attempt.take_back();
    look_ahead(attempt);
    CHECK(attempt.from_here().moves.size() == 1);
  }
}

TEST_CASE("a fault that is spent is no choice any more, and a wasted one may leave no way") {
  Attempt attempt = attempt_at("C10-double-write");
  CHECK(attempt.left(0) == 1);
  const auto& choices = attempt.choices();
  const auto pause = std::find_if(choices.begin(), choices.end(), [](const explore::Move& move) {
    return move.intervention && move.intervention->action == scenario::Action::kPause;
  });
  REQUIRE(pause != choices.end());
  const explore::Move paused = *pause;
  attempt.make(static_cast<size_t>(pause - choices.begin()));
  CHECK(attempt.left(0) == 0);
  const auto resume = std::find_if(attempt.choices().begin(), attempt.choices().end(), [](const explore::Move& move) {
    return move.intervention && move.intervention->action == scenario::Action::kResume;
  });
  REQUIRE(resume != attempt.choices().end());
  attempt.make(static_cast<size_t>(resume - attempt.choices().begin()));
  CHECK(std::find(attempt.choices().begin(), attempt.choices().end(), paused) == attempt.choices().end());
  look_ahead(attempt);
  CHECK(attempt.from_here().way == Way::kNone);
  attempt.restart();
  CHECK(attempt.left(0) == 1);
}

TEST_CASE("a challenge that nobody could win or lose is refused") {
  const auto refused = [](const char* goal, const char* client) {
    const nlohmann::json text = {{"zh", "一"}, {"en", "one"}};
    const auto challenge = challenge_from_json({{"id", "C99"},
                                                {"title", text},
                                                {"level", 1},
                                                {"goal", goal},
                                                {"text", text},
                                                {"after", text},
                                                {"scenario", {{"clients", {nlohmann::json::parse(client)}}}}},
                                               "test");
    REQUIRE_FALSE(challenge.ok());
    return scenario::describe(challenge.problems().front());
  };
  CHECK_THAT(refused("billed_once", R"({"id": "A"})"), Catch::Contains("#/goal: \"billed_once\" does not apply"));
  CHECK_THAT(refused("one_holder", R"({"id": "A", "recipe": "redlock"})"),
             Catch::Contains("#/scenario: the scenario cannot be explored"));
}

TEST_CASE("the consequences of a win replay in the simulator until nothing more can happen") {
  for (const char* file : {"C01-lost-reply", "C02-vanished", "C03-early-event", "C08-under-work"}) {
    CAPTURE(file);
    Attempt attempt = attempt_at(file);
    look_ahead(attempt);
    std::vector<explore::Move> moves = attempt.from_start().moves;
    const std::vector<explore::Move> consequences = consequences_of(attempt.challenge(), moves);
    REQUIRE_FALSE(consequences.empty());
    for (const explore::Move& move : consequences) CHECK(move.fault == explore::kFree);
    moves.insert(moves.end(), consequences.begin(), consequences.end());
    CHECK(play::replay(attempt.challenge().scenario, moves).faithful);
    CHECK(explore::Search(attempt.challenge().scenario, {}, {}, moves).choices().empty());
  }
}
