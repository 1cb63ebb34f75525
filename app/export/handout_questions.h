// A lesson's questions in the order in which it is presented, each with what leads up to it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "course/lesson/evidence.h"
#include "course/lesson/lesson.h"
#include "trace/trace.h"

namespace lockstep::picture {

struct ToldStep {
  size_t segment = 0;
  course::Beat beat;
  int64_t at = trace::kNoEvent;
  std::optional<course::Answer> answer;

  /// The index of the correct option; nullopt if the run gives none of them.
  std::optional<size_t> outcome() const;
};

/// The lesson as the presenter tells it. A lesson without a route has one segment.
struct Telling {
  std::vector<trace::Trace> runs;  ///< by segment
  std::vector<ToldStep> steps;     ///< those that the runs reach
  std::vector<size_t> questions;   ///< indexes of the steps that ask
};

Telling telling_of(const std::shared_ptr<const course::Lesson>& lesson);

/// The first step that is printed with this question, which counts from 0. It follows the previous question, but
/// leaves out the rest of that question's segment if this one is in a later segment.
size_t first_step_for(const Telling& telling, size_t question);

/// Whether the text has this id as a word of its own, in either language.
bool names_id(const scenario::Text& text, const std::string& id);

}  // namespace lockstep::picture
