// Finds errors by what a user sees in production: a pasted log or a part of a message.
// assets/book/book.js recognizes errors by the same rules; tests/course/pasted_errors.json tests both.
#pragma once

#include <string>
#include <vector>

#include "course/errors/known_errors.h"

namespace lockstep::course {

struct SymptomHit {
  std::string id;     ///< an error's moment id
  std::string label;  ///< the message's project
  std::string title;
  std::string text;    ///< the cause or the incident report, without markup
  bool exact = false;  ///< the query quotes the message or the title, rather than only sharing words with it
};

/// Exact hits come first, and otherwise the list's order is kept.
std::vector<SymptomHit> find_errors(const KnownErrors& errors, const std::string& query, bool chinese);

}  // namespace lockstep::course
