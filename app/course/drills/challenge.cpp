#include "course/drills/challenge.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "course/lesson/prose.h"
#include "explore/coverage.h"
#include "i18n/messages.h"
#include "migration/server_name.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
scenario::Result<Challenge> challenge_from_json(const nlohmann::json& value, const std::string& file) {
  const scenario::Place place{file, ""};
  std::vector<scenario::Problem> problems = scenario::check_against_schema(value, "challenge.schema.json", place);
  if (!problems.empty()) return problems;
  const scenario::Text text = prose_from_json(value.at("text"), place.at("text"), problems);
  const scenario::Text after = prose_from_json(value.at("after"), place.at("after"), problems);
  scenario::Text idea;
  if (value.contains("idea")) idea = prose_from_json(value.at("idea"), place.at("idea"), problems);
  if (!problems.empty()) return problems;
  auto scenario =
      scenario::scenario_from_json(migration::with_server_name(value).at("scenario"), file, "/scenario");
  if (!scenario) return scenario.problems();
  if (const auto refusal = explore::refusal_of(scenario.value()))
    return place.at("scenario").problem(i18n::diagnostic("error.course.challenge_not_explorable", *refusal));
  Challenge challenge{.file = file,
                      .id = value.at("id").get<std::string>(),
                      .title = scenario::text_from_json(value.at("title")),
                      .level = value.at("level").get<int32_t>(),
                      .text = text,
                      .after = after,
                      .scenario = std::move(scenario.value()),
                      .idea = idea};
  const auto goal = value.at("goal").get<std::string>();
  for (const explore::PropertyRow& row : explore::kProperties) {
    if (row.name == goal) challenge.goal = row.property;
  }
  if (!explore::is_asked(challenge.goal, challenge.scenario))
    return place.at("goal").problem(i18n::diagnostic("error.course.challenge_goal", goal));
  return challenge;
}

}  // namespace lockstep::course
