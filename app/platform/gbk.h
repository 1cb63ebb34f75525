// Decodes GBK, the default encoding of Chinese Windows. Not available in the browser.
#pragma once

#include <optional>
#include <string>

namespace lockstep::platform {

/// nullopt if the text is not valid GBK, or the system has no converter.
std::optional<std::string> gbk_to_utf8(const std::string& text);

}  // namespace lockstep::platform
