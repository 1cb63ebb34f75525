// An interview card in its parts, as practising and the mock interview show them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "gui/model/panel.h"

namespace lockstep::gui {

/// "Question 3 of 12 · Watches · Q11", and the question.
void draw_question(const Frame& frame, const course::Card& card, const std::string& place);

/// The points of a good answer, to be ticked off by mouse or by their numbers.
void draw_points(const Frame& frame, const course::Card& card, std::vector<bool>& said);

/// The self-check of a mock interview, in compact rows: the points, and beside them the wrong claims, whose numbers
/// follow. `draw_below` continues the second column.
void draw_self_check(const Frame& frame, const course::Card& card, std::vector<bool>& said, std::vector<bool>& claimed,
                     const std::function<void()>& draw_below);
/// Whether an interview is ahead, and this day comes after it.
bool is_after_interview(const Frame& frame, course::Day day);

/// The claim, and why it is wrong.
void draw_wrong_answer(const Ui& ui, const course::WrongAnswer& wrong);
/// Nothing if the card has neither.
void draw_table_and_code(const Ui& ui, const course::Card& card);

/// What can be said in half a minute and in two, and what is often said and wrong.
void draw_answers(const Frame& frame, const course::Card& card);

}  // namespace lockstep::gui
