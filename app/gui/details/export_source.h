// The run that the Export panel offers, divided into the steps from which the user selects a range.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/commands/export.h"
#include "gui/model/commands/export_scene.h"
#include "gui/model/workspace.h"
#include "storyboard/clips.h"

namespace lockstep::gui {

/// Indexes into ExportSource::steps. Both belong to the range.
struct StepRange {
  size_t first = 0;
  size_t last = 0;
};

/// The events of a lesson's stop, or those up to a mark of a run without a script.
struct ExportStep {
  std::shared_ptr<const trace::Trace> run;
  trace::Span span;
};

/// Owns a copy of the run, so it stays valid while the window goes on and an export may use it on another thread.
struct ExportSource {
  std::shared_ptr<const trace::Trace> run;  ///< up to its end
  /// Never empty. A lesson's end with the one on screen, because a later one could give an answer away.
  std::vector<ExportStep> steps = {};
  size_t current = 0;
  StepRange suggested = {};  ///< from before the cause until after the effect
  std::string step_id = {};  ///< of the lesson's step on screen; empty if the picture is not a step's own
  std::function<std::string(size_t step)> label = {};
  /// Without a range, it plays the whole run.
  std::function<std::vector<storyboard::Clip>(std::optional<StepRange>)> clips = {};
  std::string scene_name = {};  ///< for a file; empty unless it is a scene, which is only exported as an animation

  bool is_scene() const { return !scene_name.empty(); }
  trace::Span span_of(StepRange range) const { return {steps[range.first].span.first, steps[range.last].span.last}; }
};

/// Of the open document, in the window's language.
ExportSource export_source(Workspace& workspace);
scenario::Result<ExportSource> export_source(const cmd::ExportScene& scene, i18n::Language language);

/// What the export controller publishes for its panel.
struct ExportState {
  std::optional<ExportSource> source;  ///< while the panel is open
  cmd::ExportRange range = cmd::ExportRange::kSteps;
  StepRange selected;                 ///< for ExportRange::kSteps
  std::optional<scene::Theme> theme;  ///< nullopt: the window's
  std::string result;                 ///< of the last export; it stays until the next one

  /// nullopt for the whole run. Requires a source.
  std::optional<StepRange> steps() const;
};

}  // namespace lockstep::gui
