// The lesson steps that `draw --at` and `record --from` and `--to` name.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "base/problem.h"
#include "course/catalog/opening.h"
#include "course/lesson/script.h"

namespace lockstep {

/// Whether the moment is "step:ID", "step:N" or "beat:N".
bool names_step(const std::string& moment);

/// A step, in the script that shows it.
struct NamedStep {
  std::shared_ptr<const course::Script> script;
  size_t stop = 0;  ///< an index into Script::stops

  const course::StepPlace& place() const { return script->steps[script->stops[stop].step].place; }
  const trace::Trace& run() const { return script->runs[script->steps[script->stops[stop].step].run].trace; }
  int64_t position() const { return script->stops[stop].at; }
};

/// The stop that narrates the step; nullopt if the script does not have it.
std::optional<size_t> stop_of(const course::Script& script, const course::StepPlace& place);

/// Without a variant, the script is the lesson's route if that has the step. A problem lists the steps.
/// Requires names_step(moment).
scenario::Result<NamedStep> named_step(const course::Opened& opened, const std::string& variant,
                                       const std::string& option, const std::string& moment);

}  // namespace lockstep
