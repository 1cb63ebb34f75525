// Everything that a run has at one moment, as lists whose rows open the inspector.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "gui/model/panel.h"
#include "gui/widgets/controls.h"
#include "scene/thing.h"

namespace lockstep::inspector {

/// A thing in one line.
struct ListedThing {
  scene::Thing thing;
  gui::RowSpec row;
};

/// Each list folds under its heading. Its rows are made only while it is open, and drawn only while they are in view.
class ThingList {
 public:
  void draw(const gui::Frame& frame);

 private:
  using MakeRows = std::vector<ListedThing> (*)(const gui::Frame&);

  void draw_section(const gui::Frame& frame, const std::string& id, i18n::Key title, size_t count, MakeRows make);

  std::map<std::string, bool> is_open_;  // of the sections that the user has clicked
  std::map<std::string, std::vector<ListedThing>> rows_;
  std::tuple<const gui::Document*, uint64_t, i18n::Language, float> key_;  // of `rows_`
  double made_at_s_ = 0;
};

}  // namespace lockstep::inspector
