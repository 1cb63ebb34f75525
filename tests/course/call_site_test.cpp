// What clients of a reentrant mutex report in the snapshot, in new traces and in those of version 0.2.0.
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "course/catalog/ids.h"
#include "course/lesson/places.h"
#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "play/run.h"
#include "support/catch.h"
#include "trace/json.h"

namespace lockstep::course {
namespace {

Lesson mutex_lesson(const std::string& id) {
  const auto opened = load_lesson(built_in_file(id));
  REQUIRE(opened.ok());
  return opened.value();
}

std::vector<std::string> call_sites_of(const std::string& id, const std::string& variant, const std::string& client) {
  const Lesson lesson = mutex_lesson(id);
  const trace::Trace run = play::play_to_end(scenario_of(lesson, variant_named(lesson, variant)));
  std::vector<std::string> sites;
  trace::Cursor cursor(run);
  for (int64_t event = 0; event < run.size(); ++event) {
    cursor.seek(event);
    const std::string site(name_of(cursor.snapshot().clients.at(client).call_site));
    if (run.ends_moment(event) && (sites.empty() || sites.back() != site)) sites.push_back(site);
  }
  return sites;
}

std::string as_written_by_0_2_0(const trace::Trace& run) {
  std::stringstream lines;
  trace::write_json_lines(run, lines);
  std::string older;
  for (std::string text; std::getline(lines, text);) {
    auto line = nlohmann::json::parse(text);
    if (line.contains("version")) line["version"] = "0.2.0";
    if (line.contains("delta") && line["delta"].contains("clients")) {
      for (nlohmann::json& row : line["delta"]["clients"]) {
        row.erase("hold_count");
        row.erase("call_site");
      }
    }
    older += line.dump() + "\n";
  }
  return older;
}

TEST_CASE("a client reports what the bug at its call site is doing") {
  using Sites = std::vector<std::string>;
  CHECK(call_sites_of("L45", "release-first", "A") == Sites{"none", "in_transaction", "uncommitted", "none"});
  CHECK(call_sites_of("L46", "result-ignored", "B") == Sites{"none", "acquire_failed", "release_threw"});
  CHECK(call_sites_of("L47", "no-finally", "A") == Sites{"none", "not_released"});
  CHECK(call_sites_of("L48", "new-object", "A") == Sites{"none", "not_reentrant", "second_acquire"});
  for (const char* id : {"L45", "L46", "L47", "L48"}) CHECK(call_sites_of(id, "", "A") == Sites{"none"});
}

TEST_CASE("a trace of version 0.2.0 gets the hold counts and call sites that its clients would report") {
  for (const char* id : {"L26", "L45", "L46", "L47", "L48"}) {
    const Lesson lesson = mutex_lesson(id);
    for (size_t variant = 0; variant <= lesson.variants.size(); ++variant) {
      const trace::Trace run =
          play::play_to_end(variant == 0 ? lesson.scenario : lesson.variants[variant - 1].scenario);
      std::istringstream file(as_written_by_0_2_0(run));
      const auto older = trace::read_json_lines(file, "older.jsonl");
      REQUIRE(older.ok());
      trace::Cursor reported(run);
      trace::Cursor derived(older.value());
      for (int64_t event = 0; event < run.size(); ++event) {
        CAPTURE(id, variant, event);
        reported.seek(event);
        derived.seek(event);
        REQUIRE((derived.snapshot().clients == reported.snapshot().clients));
      }
    }
  }
}

}  // namespace
}  // namespace lockstep::course
