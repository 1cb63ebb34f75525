// The study plan: the minutes per day, the focus, what does not fit, and each day's entries.
#pragma once

#include <optional>

#include "course/study/study_plan.h"
#include "gui/interview/mistakes_view.h"
#include "gui/model/commands/study.h"
#include "gui/model/panel.h"
#include "gui/study/path/next_titles.h"

namespace lockstep::gui {

/// A heading, and the buttons that export and open the sheet.
void draw_revision_sheet(const Frame& frame);

/// Opens lessons, readings, code reviews and the revision sheet itself. Returns cards or a mock interview that the user has chosen.
std::optional<course::PlanEntry> draw_study_plan(const Frame& frame, MistakesView& mistakes);

/// "2026-01-10 Sat"
std::string day_text(const Frame& frame, course::Day day);

}  // namespace lockstep::gui
