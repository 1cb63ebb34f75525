// Recovers the JSON of a hand-in that was pasted into a chat, a mail or a form.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace lockstep::assessment {

/// The hand-in at whose opening brace `text` starts. Sender names, times and quoting may come between its lines, or
/// before them, and it may be inside a CSV cell or a JSON string. JSON has no checksum, so the result is nullopt for a
/// hand-in that could be read only by guessing.
std::optional<std::string> repaired_json(std::string_view text);

}  // namespace lockstep::assessment
