// Whom we run for: where their data belongs, and which day it is there.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "i18n/language.h"

namespace lockstep {

/// "$XDG_DATA_HOME/lockstep", else "~/.local/share/lockstep" ("%APPDATA%/lockstep" on Windows); empty: the
/// environment names neither.
std::string user_folder();

/// The file of what they have learnt; empty: there is no place for it.
std::string progress_file();

/// The file that says where the user left off; empty: likewise.
std::string resume_file();

/// The file of how their window looked: "$XDG_CONFIG_HOME/lockstep/window.json", else below "~/.config"; empty: likewise.
std::string window_file();

/// Chinese for a zh locale, English for any other, and nothing for an unset, C or POSIX locale.
std::optional<i18n::Language> locale_language();

/// The local date, in days since 1970-01-01.
int32_t today();

}  // namespace lockstep
