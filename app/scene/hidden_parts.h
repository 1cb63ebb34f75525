// The parts and details that a lesson leaves out until it has explained them.
#pragma once

#include <string>
#include <vector>

#include "trace/event.h"
#include "trace/formats/text.h"

namespace lockstep::scene {

struct HiddenParts {
  bool servers = false;
  bool database = false;
  bool sessions = false;
  bool zxids = false;
  bool tokens = false;
  bool watches = false;

  bool operator==(const HiddenParts&) const = default;
};

/// Converts a lesson's `stage_hide` list, whose names the lesson schema has validated.
HiddenParts hidden_parts(const std::vector<std::string>& names);

/// Describes the event, without the tokens and zxids that are hidden.
std::string visible_sentence(trace::Event event, const HiddenParts& hidden, trace::Language language);

}  // namespace lockstep::scene
