// Turns the content of a lecture plan into its parts. See docs/presenting.md.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <utility>
#include <vector>

#include "base/place.h"
#include "course/lecture/lecture.h"

namespace lockstep::lecture {

/// The lesson that the entry `value` of a plan names.
scenario::Result<course::Lesson> planned_lesson(const nlohmann::json& value, const scenario::Place& place);

/// Keeps what it has simulated, so that reading a plan again after an edit is quick.
class PlanReader {
 public:
  /// `root` is from read_teaching_file(). A part that cannot be read stays in the plan, without slides.
  Plan read(const nlohmann::json& root, const std::string& path);

 private:
  using Parts = scenario::Result<std::vector<Part>>;

  Parts read_entry(const nlohmann::json& value, const scenario::Place& place, Plan& plan);
  Parts read_checkpoint(const nlohmann::json& value, const scenario::Place& place, Plan& plan);
  Parts read_scene(const nlohmann::json& value, const scenario::Place& place, Plan& plan);
  scenario::Result<Part> whole_scene(const nlohmann::json& value, const scenario::Place& place);
  void narrow(Part& part, const Plan& plan);

  std::map<std::string, Part> scenes_;                                         // by lesson name or run address
  std::map<std::string, course::Script> scripts_;                              // by file
  std::map<std::string, std::shared_ptr<const course::Lesson>> excerpts_;      // by address
  std::map<std::string, std::pair<std::vector<Part>, Findings>> checkpoints_;  // by place and questions
};

}  // namespace lockstep::lecture
