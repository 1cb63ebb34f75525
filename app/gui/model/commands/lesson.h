// Commands that open a file and step through a lesson.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "gui/model/command.h"

namespace lockstep::gui::cmd {

struct Open {
  std::string file;
  size_t step = 0;
};
/// Opens the moment that a card, claim, drill case or warning sign refers to.
struct ShowMoment {
  std::string id;
};
/// Saves the run as one of the user's lessons.
struct SaveDraft {};
struct NextStep {};
/// The key for NextStep that also passes a question or a mistake.
struct SkipQuestion {};
struct PreviousStep {};
struct GoToStep {
  std::string variant;  ///< empty: the lesson's own scenario
  size_t step = 0;
};
struct Answer {
  size_t option = 0;  ///< in display order
  bool operator==(const Answer&) const = default;
};
struct PlayVariant {
  std::optional<size_t> variant;  ///< nullopt: the lesson's own scenario
};

}  // namespace lockstep::gui::cmd
