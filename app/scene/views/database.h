// The resource at the right of the picture: a database, a cache, a device behind a gateway, or a table of tasks.
#pragma once

#include <string>
#include <vector>

#include "scene/views/content.h"

namespace lockstep::views {

/// Takes what a message is.
inline bool is_write(std::string_view what) { return what == "write" || what == "add"; }
bool shows_tokens(const VisibleItems& shown);
/// Otherwise it is a cache or a device.
bool is_database(const scenario::ResourceSpec& resource);
/// The narrowest and the lowest density leave out a resource that is only context.
bool shows_resource(const Sheet& sheet);
/// Without the leading digits that it shares with `other`, if it is long.
std::string abridged_token(int64_t token, int64_t other);
/// Likewise, beside the latest other token that the database has seen.
std::string abridged_token(const Sheet& sheet, int64_t token);
/// "token 6" on the client's color.
Span token_badge(const Sheet& sheet, const std::string& client, int64_t token, i18n::Key words = "picture.token");
/// "write 60" or "-30".
std::string write_value(const trace::Trace& run, const std::string& client, int64_t value, i18n::Language language);
/// The same, with the token if the step shows tokens.
std::string write_words(const trace::Trace& run, const VisibleItems& shown, const std::string& client,
                        const trace::EventData& write, i18n::Language language);

/// Whether the resource has a wrong value after this event.
bool is_value_wrong(const Sheet& sheet, int64_t position);
/// Adds the stores and the gate, and puts the writes into the rows of their senders.
void add_resource(const Sheet& sheet, Stage& stage);
/// The shown tasks, and what the provider has billed for them. Defined in tasks.cpp.
std::vector<Store> task_stores(const Sheet& sheet);
/// A store's title.
Plate store_title(const Sheet& sheet, const Store& store, const std::string& name, std::optional<scene::Glyph> glyph);

}  // namespace lockstep::views
