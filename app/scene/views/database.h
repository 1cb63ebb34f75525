// The database on the stage: its value, its highest token, and one write on its way or just judged.
#pragma once

#include <string>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// The sprite of the write above the database.
constexpr const char* kWriteSprite = "write";

/// "write 60", with the token if the step shows tokens.
std::string write_words(const Shown& shown, const trace::EventData& write, i18n::Language language);
/// Draws what the step shows of it, which may be nothing.
void add_database(Sheet& sheet, scene::Rect rect);

}  // namespace lockstep::views
