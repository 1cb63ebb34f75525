// The order of a mock interview's questions.
#include "course/study/mock_interview.h"

#include "decks.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::course;

TEST_CASE("an interview asks of the chosen topics, first what was not asked for the longest time") {
  Progress progress;
  progress.cards["Qb0"][10] = Recall::kAll;
  progress.cards["Qb1"][9] = Recall::kLittle;
  CHECK(interview_cards(decks(), {"b", "c"}, progress) ==
        std::vector<std::string>{"Qb2", "Qc0", "Qb3", "Qc1", "Qb1", "Qb0"});
}
