#include "scene/views/view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "scene/locks/lock_grid.h"
#include "scene/views/annotations.h"
#include "scene/views/parts.h"
#include "scene/views/routing.h"
#include "scene/views/sheet.h"

namespace lockstep::views {

bool VisibleItems::has(std::string_view pointer) const {
  return std::find(pointers.begin(), pointers.end(), pointer) != pointers.end();
}

bool VisibleItems::has_any(std::string_view prefix, std::string_view suffix) const {
  return std::any_of(pointers.begin(), pointers.end(),
                     [&](const std::string& one) { return one.starts_with(prefix) && one.ends_with(suffix); });
}

bool VisibleItems::withholds(std::string_view pointer) const {
  return std::any_of(withheld.begin(), withheld.end(), [&](const std::string& one) {
    return pointer.contains(one) || one.starts_with(std::string(pointer) + "/");
  });
}

bool VisibleItems::damages(std::string_view pointer) const {
  return (harms || !damage.empty()) && std::count(dimmed.begin(), dimmed.end(), pointer) == 0;
}

void VisibleItems::hide_results() {
  damage = benefit = std::string();
  should_be.reset();
  std::erase_if(notes, [](const Note& note) { return !note.lasts; });
}

std::string pointer_of_znode(const std::string& path) {
  std::string pointer = "/znodes/";
  for (const char c : path) pointer += c == '/' ? "~1" : c == '~' ? "~0" : std::string(1, c);
  return pointer;
}

float height_em(bool captioned) { return captioned ? 26.0F : 22.0F; }

bool fits_history(const VisibleItems& shown, const Look& look) {
  return shown.has_history && look.captioned && !look.on_phone() && look.size.h >= kHeightWithHistoryEm * look.px;
}

bool fits_code_below_stage(const VisibleItems& shown, const Look& look) {
  if (shown.code_em == 0 || !look.captioned || look.on_phone()) return false;
  return look.size.h >= (kHeightAboveCodeEm + shown.code_em) * look.px &&
         look.size.w >= listing_width_em(shown) * look.px;
}

float fitting_px(const VisibleItems& shown, const Look& look) {
  const auto rounded = [](float px) { return std::max(4.0F, std::floor(2 * px) / 2); };
  if (look.on_phone()) return rounded(std::min({look.px, look.size.w / 30, look.size.h / height_em(look.captioned)}));
  constexpr float kPhoneWidth = 600;
  const bool many = shown.cast.size() > 4;
  const float column = look.size.w < kPhoneWidth ? (many ? 3.5F : 7.0F) : (many ? 4.2F : 8.4F);
  // A run with code gives up some text size to keep its stage while the code is shown.
  constexpr float kLeastShareForCode = 0.86F;
  const float with_code = look.size.h / (kHeightAboveCodeEm + shown.code_em);
  const bool keeps_stage = shown.code_em > 0 && look.captioned && with_code >= kLeastShareForCode * look.px;
  float least_em = 30.0F;
  if (shown.view == Kind::kCode) least_em = keeps_stage ? listing_width_em(shown) : code_width_em(shown);
  const bool has_columns =
      shown.view == Kind::kStage || shown.view == Kind::kServers || (shown.view == Kind::kCode && keeps_stage);
  const float columns =
      std::max(column * static_cast<float>(column_count(shown)), 4.6F * static_cast<float>(shown.servers));
  const float width_em = 2 + (has_columns ? columns : 0) + (shown.has_database ? kDatabaseEm : 0) +
                         (shown.has_lock_grid ? locks::kNamesEm : 0);
  const float px = std::min(
      {look.px, look.size.w / std::max({width_em, least_em, shown.least_em}), look.size.h / height_em(look.captioned)});
  if (keeps_stage) return rounded(std::min(px, with_code));
  // Free play gives up some text size for its history strip. A lesson gives up only what a title bar has taken.
  const float least_share = shown.is_steady ? 0.78F : 0.96F;
  const float with_history = look.size.h / kHeightWithHistoryEm;
  if (shown.has_history && look.captioned && with_history >= least_share * look.px)
    return rounded(std::min(px, with_history));
  return rounded(px);
}

Picture compose(const Moment& moment, const VisibleItems& shown, const Look& look, const std::string& caption) {
  Sheet sheet(moment, shown, look);
  switch (sheet.shown.view) {
    case Kind::kStage:
    case Kind::kServers:
      draw_stage_view(sheet, 0);
      add_listing(sheet);
      add_table_below_stage(sheet);
      add_history_strip(sheet);
      break;
    case Kind::kTree: draw_tree_view(sheet); break;
    case Kind::kTable: draw_table_view(sheet); break;
    case Kind::kCode: draw_code_view(sheet); break;
    case Kind::kTimeline:
      draw_timeline_view(sheet, 1.5F - spare_height_em(sheet, kTimelineRaisedMaxEm), moment.snapshot.time_us + kSecond);
      break;
  }
  add_notes(sheet);
  add_controls(sheet);
  route_connectors(sheet);
  sheet.caption(caption);
  return std::move(sheet.picture);
}

}  // namespace lockstep::views
