// A lecture plan's speaker notes, for paper and for the notes window.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "course/assessment/assignment.h"
#include "course/lecture/lecture.h"

namespace lockstep::lecture {

struct NoteLine {
  enum class Kind : uint8_t { kTitle, kHeading, kStep, kVote, kText };
  Kind kind = Kind::kText;
  std::string text;
  std::string picture = {};  ///< of a step: an <svg> element, or empty
};

/// Draws the steps of a part that has a lesson: NoteLine::picture by the step's number, from 1.
using DrawSteps = std::function<std::map<size_t, std::string>(const Part&, i18n::Language)>;

/// The whole plan. `assignment` may be nullptr, and `draw_steps` empty.
std::vector<NoteLine> printed_notes(const Plan& plan, const assessment::Assignment* assignment, i18n::Language language,
                                    const DrawSteps& draw_steps);

/// The notes for one step of a part, counted from 1. Parts without slides come with the next slide, or else with the
/// last one.
std::vector<NoteLine> notes_of_part(const Plan& plan, size_t part, size_t step, bool at_end, i18n::Language language);
/// The same for a lesson, given by its file.
std::vector<NoteLine> notes_at(const Plan& plan, const std::string& file, size_t step, bool at_end,
                               i18n::Language language);

std::string notes_text(const std::vector<NoteLine>& lines);
std::string notes_html(const std::vector<NoteLine>& lines, i18n::Language language);

}  // namespace lockstep::lecture
