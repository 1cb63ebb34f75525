// Names the files that homework writes.
#pragma once

#include <string>

namespace lockstep::gui {

/// Without the characters that some file systems forbid.
std::string portable_file_name(const std::string& text);
/// A free path in the user's documents.
std::string homework_output_path(const std::string& prefix, const std::string& text);

}  // namespace lockstep::gui
