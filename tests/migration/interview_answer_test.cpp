#include "migration/interview_answer.h"

#include <nlohmann/json.hpp>

#include "support/catch.h"

namespace lockstep::migration {

TEST_CASE("an interview answer without a stage keeps all its text and its ticks") {
  const auto converted = [](const char* saved) { return current_interview_answer(nlohmann::json::parse(saved)); };
  CHECK(converted(R"({"paragraphs": ["one", "two"], "typed": "three"})").dump() ==
        R"({"stage":0,"typed":"one\ntwo\nthree"})");
  CHECK(converted(R"({"answers": ["answer", "", "reply"], "typed": "unfinished", "compares": false})").dump() ==
        R"({"stage":0,"typed":"answer\nreply\nunfinished"})");
  CHECK(converted(R"({"answers": ["answer", "reply"], "typed": "", "compares": true, "said": [true, false]})").dump() ==
        R"({"answers":["answer\nreply"],"said":[true,false],"stage":2})");
}

TEST_CASE("an interview answer with a stage stays as it is") {
  const nlohmann::json saved = {{"stage", 1}, {"answers", {"answer", "reply"}}, {"gaps", {2, 3}}};
  CHECK(current_interview_answer(saved).dump() == saved.dump());
}

}  // namespace lockstep::migration
