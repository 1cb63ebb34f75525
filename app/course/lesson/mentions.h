// What a step's prose refers to. A lesson without directions has no other way to say what it needs on the screen.
// The prose is parsed once, when the step is read, with the catalog's words in both languages.
#pragma once

#include <string_view>
#include <vector>

namespace lockstep::course {

struct Beat;

/// Things that are shown only if the narration speaks of them.
struct Mentions {
  bool token = false;
  bool variant = false;
  std::vector<std::string_view> tabs = {};  ///< the message keys of their titles, as in "the Inspect tab"

  bool has_tab(std::string_view title) const;
};

Mentions parse_mentions(const Beat& step);

}  // namespace lockstep::course
