// Code written against export/book/material.h of release aa98f138.
#include "export/book/material.h"

namespace {

// This precedes the other includes, because it must compile with that header alone.
size_t segments(const lockstep::book::BookLesson& lesson) { return lesson.tellings.size(); }

}  // namespace

#include <algorithm>

#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::book {

TEST_CASE("a book's lesson has a telling for each segment, or one without a route") {
  const std::string saved = scenario::data_folder() + "/tests/compat/saved-aa98f138/";
  auto material = load_material({saved + "routed-lesson.json", saved + "../saved-6832928/lesson.json"});
  REQUIRE(material);
  REQUIRE(material.value().lessons.back().lesson->route.segments.empty());
  for (BookLesson& entry : material.value().lessons) {
    INFO(entry.name);
    const auto& route = entry.lesson->route.segments;
    REQUIRE(segments(entry) == std::max<size_t>(route.size(), 1));
    std::vector<int64_t> events;
    for (size_t index = 0; index < segments(entry); ++index) {
      const Telling& telling = entry.tellings[index];
      CHECK(telling.variant == (route.empty() ? std::nullopt : route[index].variant));
      CHECK(telling.lesson->beats.size() == (route.empty() ? entry.lesson->beats : route[index].steps).size());
      CHECK(telling.evidence.whole());
      CHECK(telling.stops == course::stops_of(*telling.lesson, telling.evidence, entry.run(telling.variant)));
      for (const course::LessonStop& stop : telling.stops) events.push_back(stop.at);
    }
    REQUIRE(events.size() == entry.script.stops.size());
    for (size_t index = 0; index < events.size(); ++index) CHECK(events[index] == entry.script.stops[index].at);
  }
}

}  // namespace lockstep::book
