// A code review exercise: a Java listing that has one bug or none, and the fixes to choose from. It is a member of the
// lesson that shows the listing's behavior on the stage. See docs/code-reviews.md for the file format.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "i18n/language.h"

namespace lockstep::course {

/// Replaces `remove` lines, starting at `line`. Lines count from 1 everywhere in a review.
struct CodeEdit {
  size_t line = 1;
  size_t remove = 0;
  std::vector<std::string> insert = {};

  bool operator==(const CodeEdit&) const = default;
};

struct ReviewFix {
  i18n::Text text;
  i18n::Text why;               ///< why it works, or why it does not
  std::vector<CodeEdit> edits;  ///< in order, without overlap

  bool operator==(const ReviewFix&) const = default;
};

/// In place of a line number: the answer that the listing is correct.
inline constexpr size_t kNoBug = 0;

/// `line` may be kNoBug.
bool is_right_line(const std::vector<size_t>& faulty_lines, size_t line);

struct Review {
  std::string library;
  std::vector<std::string> lessons;  ///< ids of those that teach the subject
  i18n::Text task;                   ///< what the code must guarantee
  std::vector<std::string> code;
  std::vector<size_t> suspects;      ///< the lines that an audience votes on
  std::vector<size_t> faulty_lines;  ///< each is a right answer; empty: the listing is correct
  i18n::Text why;
  std::vector<ReviewFix> fixes;
  size_t right_fix = 0;

  bool has_bug() const { return !faulty_lines.empty(); }
  /// `line` may be kNoBug.
  bool is_right_line(size_t line) const { return course::is_right_line(faulty_lines, line); }

  bool operator==(const Review&) const = default;
};

struct ReviewAnswers {
  std::optional<size_t> line = {};
  std::optional<size_t> fix = {};

  bool is_complete(const Review& review) const { return line && (fix || !review.has_bug()); }
};

struct ListingLine {
  enum class Change : uint8_t { kNone, kRemoved, kAdded };

  std::string text;
  size_t number = 0;  ///< in the original listing; 0 for an added line
  Change change = Change::kNone;
};

/// The listing, as a diff if a fix is given.
std::vector<ListingLine> listing_lines(const Review& review, std::optional<size_t> fix = {});

/// "The bug is on line 12.", or that there is none.
i18n::Text bug_location(const Review& review);

}  // namespace lockstep::course
