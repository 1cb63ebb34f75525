// A moment of a trace as one picture: a header line, the stage, and the timeline below.
#pragma once

#include <string>
#include <vector>

#include "scene/hidden_parts.h"
#include "scene/scene.h"
#include "scene/text_measure.h"
#include "scene/timeline/timeline_index.h"
#include "trace/formats/text.h"
#include "trace/trace.h"

namespace lockstep::picture {

struct PictureOptions {
  scene::Size size = {1280, 800};
  float font_px = 0;  ///< 0: chosen by the size
  trace::Language language = trace::Language::kZh;
  std::string title;   ///< empty: the scenario's name
  std::string chosen;  ///< id of the chosen client; empty: none
  bool timeline = true;
  TimeUs from_us = 0;  ///< where the timeline begins
  TimeUs to_us = -1;   ///< where it ends; -1: with the run
  scene::HiddenParts hidden = {};
  bool compress_idle = false;
  std::string focus = {};  ///< see StageInput::focus
};

/// The font size that suits a picture of this size.
float font_for(scene::Size size);

/// Pictures of a trace, one after another.
class Pictures {
 public:
  static constexpr TimeUs kItsTime = -1;

  /// The trace and the measure must outlive it.
  Pictures(const trace::Trace& trace, const scene::TextMeasure& measure, PictureOptions options);

  /// The moment just after event `index`, clamped to the trace (kNoEvent: before the first). With `now_us`, a time before
  /// the next event, messages have flown on until then.
  scene::Scene at(int64_t index, TimeUs now_us = kItsTime) const;

 private:
  scene::Scene timeline_at(int64_t index, TimeUs now_us, float height_max) const;

  const trace::Trace& trace_;
  const scene::TextMeasure& measure_;
  PictureOptions options_;
  scene::TimelineIndex timeline_;
};

/// The moment just after event `index`, clamped to the trace (kNoEvent: before the first).
scene::Scene picture_of(const trace::Trace& trace, int64_t index, const scene::TextMeasure& measure,
                        const PictureOptions& options);

/// Scenes side by side with a gap between them, their tops aligned.
scene::Scene beside(const std::vector<scene::Scene>& scenes, float gap);

}  // namespace lockstep::picture
