// A text in a box of its own that can be chosen: an answer, a point to tick off.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/widgets/flow.h"

namespace lockstep::gui {

/// The votes for an answer, as a bar and a number in its box.
struct VoteShare {
  std::string id;
  std::string count;
  float share = 0;                   ///< from 0 to 1
  std::optional<float> before = {};  ///< in the previous round
};

/// Of one option in the last two of these rounds; nullopt if the last one has no such option.
std::optional<VoteShare> vote_share(std::string id, const std::vector<std::vector<size_t>>& rounds, size_t option);

struct ChoiceSpec {
  std::string id;
  std::string key;  ///< before the text
  std::vector<FlowRun> text;
  scene::Role role = scene::Role::kLine;  ///< any other: the box is marked with it
  bool enabled = true;
  bool compact = false;  ///< less padding, for one of many
  std::optional<VoteShare> votes = {};
  std::string tag = {};  ///< a few small words at the right edge
};

/// As wide as the window; true if it was clicked.
bool choice_box(const Ui& ui, const ChoiceSpec& spec);
bool choice_box(const Ui& ui, const ChoiceSpec& spec, scene::Rect box);
float choice_height(const Ui& ui, const ChoiceSpec& spec, float width);

}  // namespace lockstep::gui
