// Opens a browser link without a browser.
#pragma once

#include <map>
#include <memory>
#include <sstream>
#include <string>

#include "course/lesson/route.h"
#include "course/lesson/script.h"
#include "course/lesson/step_links.h"
#include "play/run.h"
#include "support/catch.h"

namespace lockstep::course {

inline LinkedStep open_step_link(const Lesson& lesson, const std::string& link) {
  std::map<std::string, std::string> fields;
  std::istringstream parts(link);
  for (std::string part; std::getline(parts, part, '&');)
    fields[part.substr(0, part.find('='))] = part.substr(part.find('=') + 1);
  const scenario::Result<LinkedStep> step = linked_step_of(lesson, fields, lesson.id, i18n::Language::kEn);
  INFO(link << (step ? "" : ": " + step.problems().front().message));
  REQUIRE(step.ok());
  return step.value();
}

/// "lesson/variant/event" of each run that a link shows, as in tests/compat/saved-aa98f138/links.txt.
inline std::string moments_at(const Lesson& lesson, const Script& script, const LinkedStep& step) {
  const auto moment = [&](size_t run, int64_t event) {
    return lesson.id + "/" + variant_id(lesson, script.runs[run].variant) + "/" + std::to_string(event);
  };
  if (step.comparison) {
    return moment(script.comparison[0].run, script.comparison[0].at) + " " +
           moment(script.comparison[1].run, script.comparison[1].at);
  }
  if (const StepPlace& place = step.moment.place; !place.segment) {
    Evidence evidence(std::make_shared<const Lesson>(lesson), place.variant);
    evidence.read(play::play_to_end(scenario_of(lesson, place.variant)), true);
    const std::optional<int64_t> event = step.moment.event ? step.moment.event : evidence.beat_at(place.step);
    return lesson.id + "/" + variant_id(lesson, place.variant) + "/" + (event ? std::to_string(*event) : "nothing");
  }
  for (const ScriptStop& stop : script.stops) {
    const ScriptStep& shown = script.steps[stop.step];
    const bool is_verdict = stop.verdict && script.steps[*stop.verdict].place.step == step.verdict;
    if (shown.place == step.moment.place && (step.verdict ? is_verdict : stop.narrates))
      return moment(shown.run, step.moment.event.value_or(stop.at));
  }
  return "nothing";
}

}  // namespace lockstep::course
