#include "migration/positions.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "platform/data_folder.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::migration {
namespace {

std::vector<PositionIds> position_ids_from_json(const nlohmann::json& list) {
  std::vector<PositionIds> ids;
  for (const nlohmann::json& entry : list)
    ids.push_back({entry.value("step", ""), entry.value("question", ""), !entry.contains("only_in_variants")});
  return ids;
}

}  // namespace

const std::map<std::string, LessonPositions>& positions_in_0_2() {
  static const std::map<std::string, LessonPositions> kTable = [] {
    std::map<std::string, LessonPositions> table;
    const auto bytes = scenario::read_file(platform::data_folder() + "/assets/migration/course-0.2.0/positions.json");
    const nlohmann::json root = scenario::try_parse_json(bytes ? bytes.value() : "");
    if (!root.is_object()) return table;
    for (const auto& [id, lesson] : root.items())
      table[id] = {position_ids_from_json(lesson.at("beats")), position_ids_from_json(lesson.at("route"))};
    return table;
  }();
  return kTable;
}

std::string step_at_position(const std::vector<PositionIds>& positions, size_t position,
                             const std::vector<std::string>& run) {
  // The first position stays the start, even if the lesson has gained steps before its former first one.
  for (size_t count = std::min(position + 1, positions.size()); position > 0 && count > 0; --count) {
    const std::string& id = positions[count - 1].step;
    if (std::find(run.begin(), run.end(), id) != run.end()) return id;
  }
  return run.front();
}

}  // namespace lockstep::migration
