#include "course/lesson/released_course.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>

#include "base/paths.h"
#include "course/lesson/evidence.h"
#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "platform/data_folder.h"
#include "play/run.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

std::string released_folder() { return platform::data_folder() + "/assets/migration/course-0.2.0"; }

int32_t& released_course_users() {
  thread_local int32_t users = 0;
  return users;
}

std::vector<StepIds> step_ids_from_json(const nlohmann::json& list) {
  std::vector<StepIds> ids;
  for (const nlohmann::json& entry : list)
    ids.push_back({entry.value("step", ""), entry.value("question", ""), !entry.contains("only_in_variants")});
  return ids;
}

/// nullptr unless the file is a built-in lesson that the table lists.
const Positions* table_entry(const Lesson& lesson) {
  static const std::map<std::string, Positions> kTable = [] {
    std::map<std::string, Positions> table;
    const auto bytes = scenario::read_file(released_folder() + "/positions.json");
    const auto root = scenario::try_parse_json(bytes ? bytes.value() : "");
    if (!root.is_object()) return table;
    for (const auto& [id, entry] : root.items())
      table[id] = {step_ids_from_json(entry.at("beats")), step_ids_from_json(entry.at("route"))};
    return table;
  }();
  const auto found = kTable.find(lesson.id);
  return found == kTable.end() || released_file(lesson.file).empty() ? nullptr : &found->second;
}

}  // namespace

std::string released_file(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path folder = fs::absolute(path, error).parent_path();
  for (const std::string part : {"", "/reviews", "/checkpoints", "/interview", "/drills"}) {
    if (!fs::equivalent(folder, platform::data_folder() + "/lessons" + part, error)) continue;
    std::string frozen = released_folder() + part + "/" + base::path_text(fs::path(path).filename());
    if (fs::is_regular_file(frozen, error)) return frozen;
  }
  return {};
}

ReleasedCourse::ReleasedCourse() { ++released_course_users(); }
ReleasedCourse::~ReleasedCourse() { --released_course_users(); }

bool uses_released_course() { return released_course_users() > 0; }

std::string file_in_use(const std::string& path) {
  const std::string frozen = uses_released_course() ? released_file(path) : "";
  return frozen.empty() ? path : frozen;
}

Positions positions_of(const Lesson& lesson) {
  Positions positions;
  const auto ids_of = [&](const Beat& step) {
    return StepIds{step.id, step.predict ? step.predict->id : "", is_told(lesson, step, std::nullopt)};
  };
  for (const Beat& step : lesson.beats) positions.beats.push_back(ids_of(step));
  for (const Segment& segment : lesson.route.segments) {
    for (const Beat& step : segment.steps) positions.route.push_back(ids_of(step));
  }
  return positions;
}

const Positions* released_positions(const Lesson& lesson) { return lesson.format > 1 ? table_entry(lesson) : nullptr; }

std::optional<size_t> nearest_step(const Lesson& lesson, const std::vector<StepPlace>& steps,
                                   const std::vector<StepIds>& released, size_t position) {
  for (size_t count = std::min(position + 1, released.size()); count > 0; --count) {
    if (const auto found = find_step(lesson, steps, released[count - 1].step)) return found;
  }
  return std::nullopt;
}

Lesson released_lesson(const Lesson& lesson) {
  if (released_positions(lesson) == nullptr) return lesson;
  thread_local Lesson last;  // One link needs it twice, and the file never changes.
  if (const std::string file = released_file(lesson.file); file != last.file) {
    const auto frozen = load_lesson(file);
    if (!frozen) return lesson;
    last = frozen.value();
  }
  return last;
}

StepMoment released_moment(const Lesson& lesson, std::optional<size_t> variant, size_t beat) {
  const Positions* released = released_positions(lesson);
  if (released == nullptr) return {{{}, variant, std::min(beat, lesson.beats.size() - 1)}};

  const auto frozen = std::make_shared<const Lesson>(released_lesson(lesson));
  const trace::Trace run = play::play_to_end(scenario_of(lesson, variant));
  Evidence before(frozen, variant_named(*frozen, variant_id(lesson, variant)));
  before.read(run, true);
  beat = std::min(beat, frozen->beats.size() - 1);
  while (beat > 0 && !before.beat_at(beat)) --beat;
  const int64_t event = before.beat_at(beat).value_or(trace::kNoEvent);
  return moment_in_run(lesson, variant, run, event, beat < released->beats.size() ? released->beats[beat].step : "");
}

StepMoment moment_in_run(const Lesson& lesson, std::optional<size_t> variant, const trace::Trace& run, int64_t event,
                         const std::string& id) {
  Evidence now(std::make_shared<const Lesson>(lesson), variant);
  now.read(run, true);
  const std::vector<StepPlace> steps = run_steps(lesson, variant);
  StepPlace nearest = steps.front();
  for (const StepPlace& step : steps) {
    const std::optional<int64_t> at = now.beat_at(step.step);
    if (!at || *at > event) continue;
    nearest = step;
    if (*at == event && step_at(lesson, step).id == id) break;
  }
  return {nearest, now.beat_at(nearest.step) == event ? std::nullopt : std::optional(event)};
}

std::optional<size_t> beat_named(const Lesson& lesson, const std::string& id) {
  const Positions* released = lesson.format == 1 ? table_entry(lesson) : nullptr;
  for (size_t beat = 0; beat < lesson.beats.size(); ++beat) {
    const bool had_id = released != nullptr && beat < released->beats.size() && released->beats[beat].step == id;
    if (had_id || lesson.beats[beat].id == id) return beat;
  }
  return std::nullopt;
}

}  // namespace lockstep::course
