// One of several answers, and what has become of it.
#pragma once

#include <string>

#include "gui/widgets/choice_box.h"

namespace lockstep::gui {

enum class ChoiceLook : uint8_t { kPlain, kChosen, kRight, kWrong, kOffered };

struct AnswerSpec {
  std::string id;
  std::string marker;  ///< before the text: "1"
  std::string text;
  ChoiceLook look = ChoiceLook::kPlain;
  bool enabled = true;
  bool compact = false;
  std::optional<VoteShare> votes = {};
};

ChoiceSpec box_of(const AnswerSpec& spec);
/// A choice_box() that looks accordingly; true if clicked.
bool choice(const Ui& ui, const AnswerSpec& spec);

}  // namespace lockstep::gui
