// The top of a page: where the learner is, the one main action, and a picture.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "gui/study/page/links.h"

namespace lockstep::page {

struct Hero {
  std::string label = {};  ///< above the title
  std::string title = {};
  std::string text = {};
  Link action = {};
  std::string note = {};                 ///< beside the action
  std::optional<Link> about = {};        ///< below it, on a line of its own: where the action leads
  std::vector<Link> other_actions = {};  ///< below that
  /// Draws at the top of its column, and returns the height that it has used. In a narrow window it comes last.
  std::function<float(scene::Rect column)> picture = {};
  float top_em = kSpacingEm;   ///< above the label, when the picture is beside it
  float picture_share = 0.5F;  ///< of the page's width
};

/// At Dear ImGui's cursor, which it moves below.
void draw_hero(const gui::Ui& ui, const Hero& hero, Links& links);

}  // namespace lockstep::page
