// Decodes GBK, the default encoding of Chinese Windows, and its extension GB 18030. Not available in the browser.
#pragma once

#include <optional>
#include <string>

namespace lockstep::platform {

/// nullopt if the text is valid in neither, or the system has no converter.
std::optional<std::string> gbk_to_utf8(const std::string& text);

}  // namespace lockstep::platform
