// One row of the table of contents.
#pragma once

#include <optional>
#include <string>

#include "gui/model/panel.h"
#include "gui/study/path/progress_mark.h"
#include "scene/icons.h"

namespace lockstep::gui {

struct ContentsRow {
  enum class Kind : uint8_t { kNext, kSection, kEntry, kHeading, kPage };

  Kind kind = Kind::kEntry;
  std::string id = {};       ///< item id: "course/L18", "chapter/06-fencing", "page/1"
  std::string section = {};  ///< the section that it heads or belongs to
  std::string label = {};    ///< before the title: "6.1"
  std::string title = {};
  std::string key = {};
  std::string tooltip = {};
  Commands commands = {};  ///< what a click does; empty for a section without a chapter
  ProgressMark mark = {};
  bool current = false;
  bool optional = false;                   ///< a lesson that is not core
  std::string caption = {};                ///< above the row: names the list that it begins
  std::optional<scene::Glyph> glyph = {};  ///< in the place of a mark
};

}  // namespace lockstep::gui
