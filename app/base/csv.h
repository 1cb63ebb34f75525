// Writes text as a CSV cell.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::base {

/// Quotes the text as RFC 4180 requires. Text that a spreadsheet would change gets a leading apostrophe: a formula such as
/// "=x", or a value such as "007", "1/2", "Mar 4", "$5" or "TRUE". Write numbers without this function.
std::string csv_cell(std::string_view text);

}  // namespace lockstep::base
