// A handout's page: its content set in type, as large as it fits.
#pragma once

#include <optional>
#include <vector>

#include "export/handout_content.h"
#include "export/typesetting.h"
#include "scene/scene.h"

namespace lockstep::picture {

/// A4, in points.
constexpr scene::Size kSheet = {595.276f, 841.89f};
constexpr float kSheetMargin = 36;
/// How far the lower half of a sheet is below the upper one.
constexpr float kLowerHalf = 392;

/// Nothing if the texts are too long for one page, even in the smallest letters.
std::optional<Sheet> sheet_of(const Content& content, trace::Language language, PangoContext* context);
/// Usually one sheet. If the texts do not fit, the summary moves to a sheet after it, then the narration to sheets
/// before it, and last the programs. Empty if that is not enough.
std::vector<Sheet> sheets_of(const Content& content, trace::Language language, PangoContext* context);
/// The head and the parts, in two columns on as many sheets as they need. Empty if a part is longer than a column.
std::vector<Sheet> flowing_sheets_of(const Content& content, trace::Language language, PangoContext* context);

}  // namespace lockstep::picture
