// The report of a mock interview: what was missed in each round, and the lessons that teach it.
#pragma once

#include <string>

#include "course/study/interview_rounds.h"
#include "gui/model/panel.h"
#include "gui/widgets/walk.h"

namespace lockstep::gui {

/// "Round 2 of 3 · Code review"
std::string round_title(const Frame& frame, const course::InterviewRounds& interview, course::Round round);

/// A row that opens the lesson, if the course has it.
void draw_lesson_row(const Frame& frame, Walk& walk, const std::string& id_prefix, const std::string& lesson);

void draw_interview_report(const Frame& frame, const course::InterviewRounds& interview, Walk& walk);

}  // namespace lockstep::gui
