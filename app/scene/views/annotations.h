// What is added to a finished picture: the step's notes, its damage or benefit, and the buttons of its turn.
#pragma once

#include <string>
#include <vector>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// The note with the run's values, whose pointers are added to `pointers`. Empty if a value does not exist.
std::string note_words(const Sheet& sheet, const Note& note, std::vector<std::string>& pointers);
/// All notes but those that are below a client's card already, and the damage or benefit.
void add_notes(Sheet& sheet);
/// Each control goes next to the sprite that shows its pointer.
void add_controls(Sheet& sheet);

}  // namespace lockstep::views
