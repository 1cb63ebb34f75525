#include "scene/views/view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "scene/locks/lock_grid.h"
#include "scene/views/parts.h"
#include "scene/views/sheet.h"

namespace lockstep::views {

bool Shown::has(std::string_view pointer) const {
  return std::find(pointers.begin(), pointers.end(), pointer) != pointers.end();
}

float height_em(bool captioned) { return captioned ? 26.0F : 22.0F; }

float fitting_px(const Shown& shown, const Look& look, bool tight) {
  constexpr float kPhoneWidth = 600;
  const bool many = shown.cast.size() > 4;
  float column = look.size.w < kPhoneWidth ? (many ? 3.5F : 7.0F) : (many ? 4.2F : 8.4F);
  if (tight) column = many ? 3.1F : 7.0F;
  const float least_em = shown.view == Kind::kCode ? code_width_em(shown) : tight ? 27.0F : 30.0F;
  const float width_em = 2 + column * static_cast<float>(shown.cast.size()) + (shown.has_database ? kDatabaseEm : 0) +
                         (shown.has_lock_grid ? locks::kNamesEm : 0);
  const float px =
      std::min({look.px, look.size.w / std::max(width_em, least_em), look.size.h / height_em(look.captioned)});
  return std::max(4.0F, std::floor(2 * px) / 2);
}

Picture compose(const Moment& moment, const Shown& shown, const Look& look, const std::string& caption) {
  Sheet sheet(moment, shown, look);
  switch (shown.view) {
    case Kind::kStage: draw_stage_view(sheet); break;
    case Kind::kTree: draw_tree_view(sheet); break;
    case Kind::kCode: draw_code_view(sheet); break;
    case Kind::kTimeline: draw_timeline_view(sheet, 3, moment.snapshot.time_us + kSecond); break;
  }
  add_result(sheet, "damage", shown.damage, scene::Role::kDanger);
  add_result(sheet, "benefit", shown.benefit, scene::Role::kOk);
  add_controls(sheet);
  sheet.caption(caption);
  return std::move(sheet.picture);
}

}  // namespace lockstep::views
