#include "scene/views/content.h"

#include <utility>

#include "scene/timeline/timeline.h"
#include "scene/views/annotations.h"
#include "scene/views/folded_cast.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

/// The stage of a picture that is very short of room, in which the middle of the queue folds early.
Stage folded_stage(const Sheet& sheet) {
  const bool can_fold = !sheet.shown.has_lock_grid && sheet.shown.view != Kind::kCode;
  const std::optional<VisibleItems> few = can_fold ? with_fold(sheet.moment, sheet.shown, kTightFold) : std::nullopt;
  return few ? stage_content(Sheet(sheet.moment, *few, sheet.look, sheet.densities)) : stage_content(sheet);
}

}  // namespace

Content content_of(const Sheet& sheet) {
  const VisibleItems& shown = sheet.shown;
  Content content;
  if (shown.view == Kind::kTimeline) {
    content.bands.push_back(timeline::full_band());
  } else if (shown.view == Kind::kTable) {
    if (!shown.table.empty()) content.bands.push_back(table_band(true));
  } else {
    content.stage = sheet.densities.has_context ? stage_content(sheet) : folded_stage(sheet);
  }
  const bool has_extras = content.stage && sheet.densities.has_extras;
  if (shown.view == Kind::kCode || has_extras) content.code = listing_panels(sheet);
  if (has_extras && content.code.empty())
    content.below = shown.table.empty() ? timeline::compact_band(sheet) : std::optional(table_band(false));
  annotate(sheet, content);
  return content;
}

}  // namespace lockstep::views
