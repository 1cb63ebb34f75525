// The timeline: a space-time diagram. One lane a client, server and resource, time to the right, messages
// as slanted arrows, marks where something was decided, bars where a state lasted, and the scrubber.
//
// The same input gives the same scene. Cost: what is in view (counts a pixel column, where more is in view
// than can be told apart), and a search by time.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "scene/hidden_parts.h"
#include "scene/scene.h"
#include "scene/text_measure.h"
#include "scene/timeline/timeline_index.h"
#include "trace/formats/text.h"
#include "trace/trace.h"

namespace lockstep::scene {

/// Kinds of what lies on the lanes. The lock's own bars and marks are always there.
enum class Layer : uint8_t { kMessages, kPings, kWatches, kSessions, kWrites, kInterventions };

/// What somebody does not want to see.
struct LeftOut {
  std::set<std::string, std::less<>> lanes = {};  ///< by id; their labels stay, so that one finds them again
  std::set<Layer> layers = {};

  bool operator==(const LeftOut&) const = default;
};

/// A moment that somebody has marked.
struct Flag {
  int64_t event = trace::kNoEvent;  ///< just after it
  TimeUs time_us = 0;
  std::string name = {};  ///< may be empty

  bool operator==(const Flag&) const = default;
};

struct TimelineInput {
  const trace::Trace& trace;
  const TimelineIndex& index;  ///< extended to the trace
  const TextMeasure& measure;
  Size size = {1280, 220};
  float font_px = 14;
  trace::Language language = trace::Language::kZh;
  TimeUs from_us = 0;  ///< the visible range; requires from_us < to_us
  TimeUs to_us = kSecond;
  TimeUs at_us = 0;                    ///< the scrubber
  int64_t position = trace::kNoEvent;  ///< events after this one are drawn faintly
  std::string chosen;                  ///< id of the chosen client; empty: none
  bool hides_future = false;           ///< not even faintly: somebody is asked what will come
  LeftOut left_out = {};
  std::vector<Flag> flags = {};         ///< in their order
  std::span<const int64_t> found = {};  ///< events that a search has found, in their order
  bool compress_idle = false;           ///< draw long idle stretches narrow
  HiddenParts hidden = {};              ///< the lanes of hidden bands stay blank
};

/// Where time lies in the picture, for dragging.
struct TimeAxis {
  float left = 0;   ///< x of from_us
  float right = 0;  ///< x of to_us
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  std::vector<IdleStretch> compressed = {};  ///< within the range, in order
  TimeUs compressed_us = 0;                  ///< each of them is drawn as wide as this much time

  float x_of(TimeUs time_us) const;
  /// Clamped to the visible range.
  TimeUs time_of(float x) const;
};

/// The axis of the scene that compose_timeline gives for this input.
TimeAxis time_axis(const TimelineInput& input);

Scene compose_timeline(const TimelineInput& input);

/// The height at which every lane has its comfortable room; more is not needed.
float timeline_height(const TimelineInput& input);

}  // namespace lockstep::scene
