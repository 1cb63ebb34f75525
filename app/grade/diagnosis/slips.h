// Recognizes the programming slips behind a finding: an exception of the client's own, or a misread list of children.
#pragma once

#include "grade/rules.h"

namespace lockstep::diagnosis {

bool has_slip(const grade::Testbed& bed, const grade::Contender& one, const grade::Finding& found);
/// If a slip of this client explains the finding, adds that to its text and replaces its fix.
void explain_slip(const grade::Testbed& bed, const grade::Contender& one, grade::Finding& found);

}  // namespace lockstep::diagnosis
