// The overview of a presentation: its parts and their steps, to jump to any of them.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/command.h"
#include "i18n/language.h"

namespace lockstep::gui {

class Panel;
struct PreviewedLesson;

struct OverviewStep {
  std::optional<size_t> index;  ///< on the route or in the lesson; nullopt: the comparison
  i18n::Text text;              ///< plain
  i18n::Text kind;              ///< "Question", "Vote" or empty
  /// The number of an earlier step whose answer is still to come, and which the text or the picture would give away.
  std::optional<size_t> spoils = {};
  std::optional<size_t> stop = {};  ///< in the part's script, which has its picture
};

struct OverviewPart {
  i18n::Text title;
  i18n::Text minutes = {};                ///< in a lecture plan
  std::string file = {};                  ///< empty for a text slide, and for a part without slides
  std::vector<OverviewStep> steps = {};   ///< empty unless it is a lesson
  std::optional<size_t> text_slide = {};  ///< its part in the lecture plan
  std::shared_ptr<const PreviewedLesson> lesson = {};
  size_t first_number = 1;  ///< of its first step, as the whole lesson counts
};

struct OverviewPlace {
  size_t part = 0;
  size_t step = 0;
};

/// Published by the overview controller. Valid while Presenter::overview is set.
struct Overview {
  std::vector<OverviewPart> parts;
  OverviewPlace current;
  OverviewPlace selected;
};

namespace cmd {
struct SelectInOverview {
  OverviewPlace place;
};
struct JumpFromOverview {
  OverviewPlace place;
};
}  // namespace cmd

std::unique_ptr<Panel> overview_panel();

}  // namespace lockstep::gui
