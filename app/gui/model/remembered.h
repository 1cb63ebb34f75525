// What a window leaves for the next one: its looks, its place, and what was open.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "gui/model/panel_sizes.h"
#include "scene/palette.h"
#include "scene/scene.h"
#include "trace/formats/text.h"

namespace lockstep::gui {

struct Remembered {
  trace::Language language = trace::Language::kZh;
  scene::Theme theme = scene::Theme::kDark;
  float font_px = 0;  ///< on a screen of usual fineness; 0: fitting the window
  scene::Size size = {1440, 900};
  std::optional<scene::Point> place = {};  ///< on the desktop
  std::string file = {};                   ///< what was open; empty: nothing that can be opened again
  std::vector<std::string> recent = {};    ///< View::recent
  PanelSizes panels = {};

  bool operator==(const Remembered&) const = default;
};

/// Puts a file in front of those that were opened before, of which the last few are kept.
void note_opened(std::vector<std::string>& recent, const std::string& file);

/// nullopt: there is nothing, or nothing that can be made sense of. What is wrong with one value leaves the others.
std::optional<Remembered> read_remembered(const std::string& file);
[[nodiscard]] std::optional<scenario::Problem> write_remembered(const std::string& file, const Remembered& remembered);

}  // namespace lockstep::gui
