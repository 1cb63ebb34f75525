#include "course/catalog/pseudocode.h"

namespace lockstep::course {

recipes::Listing with_unused_lines(const recipes::Listing& listing) {
  recipes::Listing lines;
  for (const recipes::ListingLine& line : listing) {
    for (int number = static_cast<int>(lines.size()) + 1; number < line.number; ++number)
      lines.push_back({number, "", "// only in other variants", ""});
    lines.push_back(line);
  }
  return lines;
}

}  // namespace lockstep::course
