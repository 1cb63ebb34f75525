#include "course/lesson/route.h"

#include <algorithm>

#include "course/lesson/evidence.h"
#include "course/lesson/sweep.h"
#include "trace/conditions.h"

namespace lockstep::course {

size_t step_count(const Route& route) { return step_number(route, {route.segments.size(), 0}); }

size_t step_number(const Route& route, RoutePosition position) {
  size_t number = position.step;
  for (size_t segment = 0; segment < position.segment; ++segment) number += route.segments[segment].steps.size();
  return number;
}

const scenario::Scenario& scenario_of(const Lesson& lesson, std::optional<size_t> variant) {
  return variant ? lesson.variants[*variant].scenario : lesson.scenario;
}

std::shared_ptr<const Lesson> segment_lesson(const Lesson& lesson, size_t segment) {
  auto part = std::make_shared<Lesson>(lesson);
  part->beats = lesson.route.segments[segment].steps;
  for (Beat& step : part->beats) step.only_in.clear();
  part->route = {};
  return part;
}

std::optional<int64_t> compared_event(const Lesson& lesson, const ComparedRun& side, const trace::Trace& run,
                                      bool ended) {
  const Segment& segment = lesson.route.segments[side.segment];
  auto part = std::make_shared<Lesson>(lesson);
  part->beats = segment.steps;
  if (side.moment) part->beats = {Beat{.moment = *side.moment}};
  Evidence evidence(part, segment.variant);
  evidence.read(run, ended);
  return evidence.beat_at(part->beats.size() - 1);
}

std::vector<std::string> placeholders_in(const Text& text) {
  std::vector<std::string> pointers;
  for (const std::string* words : {&text.zh, &text.en}) {
    for (size_t begin = words->find("{/"); begin != std::string::npos; begin = words->find("{/", begin + 1)) {
      const size_t end = words->find('}', begin);
      if (end == std::string::npos) break;
      const std::string pointer = words->substr(begin + 1, end - begin - 1);
      if (std::count(pointers.begin(), pointers.end(), pointer) == 0) pointers.push_back(pointer);
    }
  }
  return pointers;
}

Text with_values(Text text, const trace::Trace& run, int64_t event) {
  const trace::Snapshot snapshot = run.snapshot(event);
  for (const std::string& pointer : placeholders_in(text)) {
    const std::string placeholder = "{" + pointer + "}";
    const auto fill = [&](std::string& words, trace::Language language) {
      const std::string value = value_words(pointer, trace::value_at(snapshot, run.lock_path(), pointer), language);
      for (size_t at = words.find(placeholder); at != std::string::npos;
           at = words.find(placeholder, at + value.size()))
        words.replace(at, placeholder.size(), value);
    };
    fill(text.zh, trace::Language::kZh);
    fill(text.en, trace::Language::kEn);
  }
  return text;
}

}  // namespace lockstep::course
