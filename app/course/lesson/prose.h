// A lesson's texts: a small part of Markdown (paragraphs, lists, *emphasis*, **strong**, `code`, code
// blocks), taken apart into what a panel draws. What is not in this part is refused when a lesson is
// read, so that no text ever shows as something else than its author meant.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "base/place.h"
#include "base/problem.h"
#include "scenario/scenario.h"

namespace lockstep::course {

struct Entry;

/// A run of text in one style.
struct Span {
  std::string text;
  bool strong = false;
  bool emphasis = false;
  bool code = false;
  const Entry* entry = nullptr;  ///< of the glossary, whose word this is (mark_mentions)
  std::string link = {};         ///< its target; only chapters have links

  bool operator==(const Span&) const = default;
};

struct Paragraph {
  std::vector<Span> spans;  ///< a code block has one, with its line breaks
  int32_t depth = 0;        ///< of the list that it stands in; 0: in none
  std::string marker;       ///< "•" or "1." before a list's item; empty: none
  bool code_block = false;

  bool operator==(const Paragraph&) const = default;
};

std::vector<Paragraph> paragraphs_of(const std::string& markdown);
/// What it says, without markup and on one line.
std::string plain_text(const std::string& markdown);
/// For a text that is shown without formatting.
scenario::Text without_backticks(scenario::Text text);

/// What is wrong with the markup, as a sentence; nullopt if it is all understood.
std::optional<std::string> markup_problem(const std::string& markdown);
/// The same of a text in both languages, whose place is known.
std::vector<scenario::Problem> markup_problems(const scenario::Text& text, const scenario::Place& place);
/// Reads such a text, and adds the problems of its markup to `problems`.
scenario::Text prose_from_json(const nlohmann::json& value, const scenario::Place& place,
                               std::vector<scenario::Problem>& problems);

}  // namespace lockstep::course
