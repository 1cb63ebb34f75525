// Finds a lesson's steps by id. Nothing here plays a run.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/lesson/lesson.h"

namespace lockstep::course {

/// Names the comparison wherever a step's id is expected.
inline constexpr std::string_view kComparisonId = "comparison";

/// A step in one run: in a segment, or in a run that is shown by itself.
struct StepPlace {
  std::optional<size_t> segment = {};
  std::optional<size_t> variant = {};
  size_t step = 0;  ///< an index into the segment's steps, or else into Lesson::beats

  bool operator==(const StepPlace&) const = default;
};

const Beat& step_at(const Lesson& lesson, const StepPlace& place);
/// The steps of one run that is shown by itself.
std::vector<StepPlace> run_steps(const Lesson& lesson, std::optional<size_t> variant);
/// The lesson's script: the steps of its segments or, if it has none, of its base run.
std::vector<StepPlace> script_steps(const Lesson& lesson);
/// The script's steps if the place is one of them, and otherwise those of its run.
std::vector<StepPlace> steps_around(const Lesson& lesson, const StepPlace& place);
/// The index of the place in steps_around().
size_t number_in_run(const Lesson& lesson, const StepPlace& place);
/// False in a run that the learner has selected by hand.
bool is_in_script(const Lesson& lesson, const StepPlace& place);

/// The index of the step with this id; nullopt if there is none.
std::optional<size_t> find_step(const Lesson& lesson, const std::vector<StepPlace>& steps, const std::string& id);
/// Where the window shows an entry of `beats`: in the script if it is there, or else in the first run that has it.
StepPlace usual_place(const Lesson& lesson, size_t beat);

/// How a saved file names a step.
struct StepMark {
  std::string id = {};  ///< as saved_id()
  size_t number = 0;    ///< its index in `order`
  bool in_script = true;
  std::string variant = {};  ///< the id of its run, outside the script
  /// The ids of steps_around() when it was saved. They lead to the nearest step once this one has been removed.
  std::vector<std::string> order = {};

  bool operator==(const StepMark&) const = default;
};
/// The step's id. If the lesson has positional ids, a digest of its text.
std::string saved_id(const Lesson& lesson, const Beat& step);
StepMark mark_of(const Lesson& lesson, const StepPlace& place);
/// The marked step, or the nearest that the lesson still has.
StepPlace place_of(const Lesson& lesson, const StepMark& mark);
/// The same as an index into the ids of a run, which must not be empty. Of two equally near steps, the earlier counts.
size_t nearest_to_mark(const std::vector<std::string>& ids, const StepMark& mark);

nlohmann::json mark_to_json(const StepMark& mark);
/// Throws nlohmann::json::exception if it is none.
StepMark mark_from_json(const nlohmann::json& value);

/// nullopt for the base run and for an unknown id.
std::optional<size_t> variant_named(const Lesson& lesson, const std::string& id);
/// Empty for the base run.
std::string variant_id(const Lesson& lesson, std::optional<size_t> variant);

}  // namespace lockstep::course
