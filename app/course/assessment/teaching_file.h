// What the readers of assignments, hand-ins and lecture plans share.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "base/problem.h"
#include "course/lesson/file_kind.h"
#include "i18n/language.h"

namespace lockstep::assessment {

/// Reads an assignment, a hand-in or a lecture plan, and checks its kind, version and schema.
scenario::Result<nlohmann::json> read_teaching_file(const std::string& path, course::FileKind kind);
/// The same for a file that is already in memory.
scenario::Result<nlohmann::json> parse_teaching_file(const std::string& text, const std::string& path,
                                                     course::FileKind kind);

/// kOther if the path is not a regular file of JSON.
course::FileKind kind_of_file(const std::string& path);

/// A missing language gets the text of the other.
i18n::Text text_in_any_language(const nlohmann::json& text);

}  // namespace lockstep::assessment
