// The database on the stage: its value, with its fence and the writes in front of it.
#pragma once

#include <string>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// The sprite of the write that is on its way to the database, or else of the latest one.
constexpr const char* kWriteSprite = "write";

/// Takes what a message is.
inline bool is_write(std::string_view what) { return what == "write" || what == "add"; }
bool shows_tokens(const VisibleItems& shown);
/// In a tight layout, a random 64-bit token is "1.22e18", which still shows which of two is higher.
std::string brief_token(int64_t token, const Look& look);
/// Without the leading digits that it shares with `other`, if it is long.
std::string abridged_token(int64_t token, int64_t other);
/// Likewise, beside the latest other token that the database has seen.
std::string abridged_token(const Sheet& sheet, int64_t token);
/// "write 60" or "-30", with the token if the step shows tokens.
std::string write_words(const trace::Trace& run, const VisibleItems& shown, const std::string& client,
                        const trace::EventData& write, i18n::Language language);
/// Draws what the step shows of it, which may be nothing.
void add_database(Sheet& sheet, scene::Rect rect);
/// The database behind a cache, which each working client is querying.
void add_queried_database(Sheet& sheet, scene::Rect rect);

}  // namespace lockstep::views
