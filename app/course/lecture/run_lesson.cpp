#include "course/lecture/run_lesson.h"

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <vector>

#include "base/paths.h"
#include "course/assessment/teaching_file.h"
#include "course/authoring/draft_parts.h"
#include "course/lecture/part_address.h"
#include "course/lesson/file_kind.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scenario/schema.h"
#include "trace/summary/judge.h"

namespace lockstep::lecture {
namespace {

/// Faults, what goes wrong, and the grant and the write with which the next client takes over.
std::set<int64_t> incident_events(const trace::Trace& run, const std::vector<trace::Harm>& harms) {
  using trace::EventKind;
  std::set<trace::HarmKind> kinds;
  std::set<int64_t> harmful;
  for (const trace::Harm& harm : harms) {
    if (kinds.insert(harm.kind).second) harmful.insert(harm.event);
  }
  std::set<int64_t> events;
  std::optional<EventKind> awaited;
  for (int64_t index = 0; index < run.size(); ++index) {
    const EventKind kind = run.kind_at(index);
    const bool is_write = kind == EventKind::kWriteAccepted;
    if (kind == EventKind::kSessionExpired || (harmful.contains(index) && !is_write)) awaited = EventKind::kAcquired;
    if (!trace::is_mark(kind)) continue;
    if (kind == awaited || (harmful.contains(index) && is_write) || course::is_trouble(run.event(index)))
      events.insert(index);
    if (kind == awaited) awaited = is_write ? std::nullopt : std::optional(EventKind::kWriteAccepted);
  }
  return events;
}

/// A run with an incident ends with its last effect, unless clients stay blocked.
std::vector<course::Beat> scene_steps(const trace::Trace& run, const trace::Ending& ending) {
  const trace::Judge judge = trace::judge(run);
  const std::set<int64_t> incident = incident_events(run, judge.harms());
  std::set<int64_t> moments = incident;
  for (const int64_t moment : course::deciding_moments(run)) {
    if (incident.empty() || moment < *incident.rbegin()) moments.insert(moment);
  }
  std::vector<course::Beat> steps = course::steps_of_run(run, ending, {moments.begin(), moments.end()});
  const bool is_blocked = judge.standing(trace::Invariant::kProgress, run.size() - 1) == trace::Standing::kViolated;
  const bool has_events = steps.size() > 2;
  if (!incident.empty() && has_events && !is_blocked) steps.pop_back();
  return steps;
}

}  // namespace

scenario::Result<course::Lesson> run_lesson(const nlohmann::json& entry, const scenario::Place& place) {
  if (auto problems = scenario::check_against_schema(entry, "lecture.schema.json", place, "part"); !problems.empty())
    return problems;
  const auto played = scenario::scenario_from_json(entry.at("run"), place.file, place.at("run").pointer);
  if (!played) return played.problems();
  if (auto problems = course::check_pointers(played.value(), place.at("run")); !problems.empty()) return problems;
  course::Lesson lesson;
  lesson.file = run_address(place.file, entry);
  lesson.title =
      entry.contains("title") ? assessment::text_in_any_language(entry.at("title")) : i18n::both("lecture.sandbox_run");
  lesson.scenario = played.value();
  trace::Ending ending;
  const trace::Trace run = play::play_to_end(lesson.scenario, &ending);
  lesson.beats = scene_steps(run, ending);
  return lesson;
}

scenario::Result<nlohmann::json> run_entry(const std::string& file) {
  const auto bytes = scenario::read_file(file);
  if (!bytes) return bytes.problems();
  auto content = scenario::parse_json(bytes.value(), file);
  if (!content) return content;
  if (const course::FileKind kind = course::kind_of(content.value()); kind != course::FileKind::kScenario)
    return course::wrong_kind(file, kind, i18n::diagnostic("error.file_kind.scenario"));
  content.value().erase("claims");  // They belong to the file, and a lecture does not show them.
  const auto played = scenario::scenario_from_json(content.value(), file, "");
  if (!played) return played.problems();
  // A file's name may have bytes that JSON cannot.
  const nlohmann::json name = base::path_text(std::filesystem::path(file).stem());
  const std::string title = name.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return nlohmann::json{{"title", nlohmann::json::parse(title)}, {"run", content.value()}};
}

}  // namespace lockstep::lecture
