// What a step's prose refers to. A lesson without directions has no other way to say what it needs on the screen.
// The prose is parsed once, when the step is read, with the catalog's words in both languages.
#pragma once

#include <string_view>
#include <vector>

namespace lockstep::course {

struct Beat;

inline constexpr std::string_view kCzxidPointer = "/stat/czxid";

/// Things that are shown only if the narration speaks of them.
struct Mentions {
  bool token = false;
  bool variant = false;
  bool role = false;  ///< its prompt or question gives the learner one, as in "You are the database"
  std::vector<std::string_view> tabs = {};  ///< the message keys of their titles, as in "the Inspect tab"
  /// The ends of pointers that a directed picture draws only if a step of its segment has them here.
  std::vector<std::string_view> pointers = {};

  bool has_tab(std::string_view title) const;
};

Mentions parse_mentions(const Beat& step);

}  // namespace lockstep::course
