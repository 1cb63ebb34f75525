#include "grade/diagnosis/causes.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "grade/adapt/inventory.h"
#include "i18n/messages.h"

namespace lockstep::diagnosis {
namespace {

using grade::CaseResult;
using grade::Verdict;
using grade::adapt::join;

/// With their lessons: first what breaks every use, then what makes two holders, then what blocks the lock.
constexpr std::pair<std::string_view, std::string_view> kKnownCauses[] = {
    {"start", "L03"},    {"queue", "L03"},     {"create_once", "L03"}, {"sort", "L03"},         {"timeout", "L14"},
    {"recheck", "L10"},  {"reset", "L16"},     {"error", "L17"},       {"own_check", "L17"},    {"unique_tag", "L15"},
    {"own_node", "L16"}, {"threads", "L26"},   {"release", "L03"},     {"ephemeral", "L04"},    {"vanished", "L09"},
    {"early", "L11"},    {"find_node", "L15"}, {"clean_up", "L14"},    {"retry_delete", "L15"}, {"reconnect", "L17"},
    {"expired", "L17"},  {"parent", "L12"},    {"token", "L21"},       {"predecessor", "L08"},  {"watch", "L07"},
    {"reuse", "L16"}};

const auto* known_cause(const CaseResult& result) {
  return std::find_if(std::begin(kKnownCauses), std::end(kKnownCauses),
                      [&](const auto& one) { return one.first == result.cause; });
}

std::string place_in(const CaseResult& result) {
  return result.locations.empty() ? "" : grade::place_of(result.locations.back().frames.front());
}

bool has_same_cause(const CaseResult& one, const CaseResult& other) {
  if (!one.fix.en.empty() || !other.fix.en.empty()) return one.fix == other.fix;
  return one.why == other.why || (!one.locations.empty() && place_in(one) == place_in(other));
}

void add_once(std::vector<std::string>& words, const std::string& word) {
  if (!word.empty() && !grade::adapt::contains(words, word)) words.push_back(word);
}

/// With its message, if the program printed it.
std::string exception_text(const CaseResult& result, const std::string& type) {
  const auto line = std::find_if(result.output.rbegin(), result.output.rend(),
                                 [&](const std::string& one) { return one.find(type + ":") != std::string::npos; });
  return line == result.output.rend() ? type : *line;
}

std::string entry_text(const Cause& cause, i18n::Language language, const std::string& program) {
  const CaseResult& found = *cause.finding;
  std::vector<std::string> lines = {grade::label_of(found.verdict, language) + "  " + found.why.in(language)};
  if (!found.locations.empty()) lines.push_back(place_in(found) + ":  " + found.locations.back().frames.front().code);
  if (!found.fix.en.empty()) lines.push_back(i18n::tr(language, "grade.usual_fix", found.fix));
  for (const grade::SourceLocation& at : found.locations) {
    if (found.fix.en.empty() && at.kind == grade::SourceLocation::Kind::kException)
      lines.push_back(exception_text(found, at.detail));
  }
  lines.push_back(cause.extent(language));
  lines.push_back(i18n::tr(language, "grade.lesson_command", cause.lesson, program) + "    " +
                  i18n::tr(language, "grade.trace_command", grade::shell_word(found.trace), program));
  return join(lines, "\n   ") + "\n";
}

}  // namespace

std::string Cause::extent(i18n::Language language) const {
  std::vector<std::string> others = places;
  std::erase(others, place_in(*finding));
  return i18n::tr(language, others.empty() ? "grade.cause.cases" : "grade.cause.cases_and_lines", join(cases, ", "),
                  join(others, ", "));
}

std::vector<Cause> causes_of(const grade::Report& report) {
  std::vector<Cause> causes;
  for (size_t index = 0; index < report.cases.size(); ++index) {
    const CaseResult& own = report.cases[index];
    for (size_t failure = 0; failure <= own.other_failures.size() && !own.client.empty(); ++failure) {
      const CaseResult& found = failure == 0 ? own : own.other_failures[failure - 1];
      auto cause = std::find_if(causes.begin(), causes.end(),
                                [&](const Cause& one) { return has_same_cause(*one.finding, found); });
      if (cause == causes.end()) cause = causes.emplace(cause);
      if (cause->finding == nullptr || (found.verdict == Verdict::kFail && cause->finding->verdict != Verdict::kFail)) {
        std::tie(cause->finding, cause->index, cause->failure) = std::tuple(&found, index, failure);
        cause->lesson = known_cause(found) == std::end(kKnownCauses) ? found.lesson : known_cause(found)->second;
      }
      add_once(cause->cases, own.id);
      add_once(cause->places, place_in(found));
    }
  }
  const auto rank = [](const Cause& cause) {
    return std::tuple(cause.finding->verdict != Verdict::kFail, cause.finding->id != "hand-off",
                      known_cause(*cause.finding));
  };
  std::stable_sort(causes.begin(), causes.end(),
                   [&](const Cause& one, const Cause& other) { return rank(one) < rank(other); });
  return causes;
}

std::string brief_text(const grade::Report& report, i18n::Language language, const std::string& program) {
  std::string text;
  int number = 0;
  for (const Cause& cause : causes_of(report))
    text += fmt::format("{}. {}", ++number, entry_text(cause, language, program));
  if (number > 0) text = i18n::tr(language, "grade.cause.title") + "\n" + text + "\n";
  std::vector<std::string> ids;
  for (const CaseResult& result : report.cases) {
    if (result.verdict == Verdict::kPass) ids.push_back(result.id);
  }
  if (!ids.empty())
    text += fmt::format("{}  {}\n", grade::label_of(Verdict::kPass, language), join(std::exchange(ids, {}), ", "));
  for (size_t index = 0; index < report.cases.size(); ++index) {
    const CaseResult& result = report.cases[index];
    if (result.verdict != Verdict::kSkipped) continue;
    ids.push_back(result.id);
    if (grade::shares_next_reason(report, index)) continue;
    text += fmt::format("{}  {}  {}\n", grade::label_of(result.verdict, language), join(std::exchange(ids, {}), ", "),
                        result.why.in(language));
  }
  return text + join(grade::summary_of(report, language), " ") + "\n";
}

}  // namespace lockstep::diagnosis
