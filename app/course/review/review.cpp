#include "course/review/review.h"

#include <algorithm>

#include "i18n/messages.h"

namespace lockstep::course {

bool is_right_line(const std::vector<size_t>& faulty_lines, size_t line) {
  return faulty_lines.empty() ? line == kNoBug : std::count(faulty_lines.begin(), faulty_lines.end(), line) > 0;
}

std::vector<ListingLine> listing_lines(const Review& review, std::optional<size_t> fix) {
  using Change = ListingLine::Change;
  std::vector<ListingLine> lines;
  size_t next = 1;
  const auto copy_until = [&](size_t end, Change change) {
    for (; next < end; ++next) lines.push_back({review.code[next - 1], next, change});
  };
  if (fix) {
    for (const CodeEdit& edit : review.fixes[*fix].edits) {
      copy_until(edit.line, Change::kNone);
      copy_until(edit.line + edit.remove, Change::kRemoved);
      for (const std::string& text : edit.insert) lines.push_back({text, 0, Change::kAdded});
    }
  }
  copy_until(review.code.size() + 1, Change::kNone);
  return lines;
}

i18n::Text bug_location(const Review& review) {
  if (!review.has_bug()) return i18n::both("review.is_correct");
  std::string numbers;
  for (const size_t line : review.faulty_lines) numbers += (numbers.empty() ? "" : ", ") + std::to_string(line);
  return i18n::both(review.faulty_lines.size() == 1 ? "review.bug_on_line" : "review.bug_on_lines", numbers);
}

}  // namespace lockstep::course
