#include "grade/diagnosis/causes.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "grade/adapt/inventory.h"
#include "grade/diagnosis/bug_kind.h"
#include "grade/passed_cases.h"
#include "i18n/messages.h"
#include "trace/summary/lock_bugs.h"

namespace lockstep::diagnosis {
namespace {

using grade::CaseResult;
using grade::Verdict;
using grade::adapt::join;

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

std::string entry_text(const Cause& cause, i18n::Language language, const std::string& program) {
  const CaseResult& found = *cause.finding;
  std::vector<std::string> lines = {grade::label_of(found.verdict, language) + "  " + found.why.in(language)};
  if (!found.locations.empty()) lines.push_back(place_in(found) + ":  " + found.locations.back().frames.front().code);
  if (!cause.exception().empty()) lines.push_back(cause.exception());
  if (!found.fix.en.empty()) lines.push_back(i18n::tr(language, "grade.usual_fix", found.fix));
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

std::string Cause::exception() const {
  if (bug_kind(finding->cause) == BugKind::kStart) return {};
  for (const grade::SourceLocation& at : finding->locations) {
    if (at.kind != grade::SourceLocation::Kind::kException || at.detail.starts_with("ConnectionLoss")) continue;
    const std::string heading = at.detail + ":";
    const auto has_message = [&](const std::string& line) { return line.contains(heading); };
    const auto line = std::find_if(finding->output.rbegin(), finding->output.rend(), has_message);
    const std::string text = line == finding->output.rend() ? at.detail : line->substr(line->find(heading));
    const std::string place = grade::place_of(at.frames.front());
    return place == place_in(*finding) ? text : fmt::format("{} ({})", text, place);
  }
  return {};
}

std::vector<Cause> causes_of(const grade::Report& report) {
  std::vector<Cause> causes;
  for (size_t index = 0; index < report.cases.size(); ++index) {
    const CaseResult& own = report.cases[index];
    if (own.client.empty()) continue;
    for (size_t failure = 0; failure <= own.other_failures.size(); ++failure) {
      const CaseResult& found = failure == 0 ? own : own.other_failures[failure - 1];
      auto cause = std::find_if(causes.begin(), causes.end(),
                                [&](const Cause& one) { return has_same_cause(*one.finding, found); });
      if (cause == causes.end()) cause = causes.emplace(cause);
      if (cause->finding == nullptr || (found.verdict == Verdict::kFail && cause->finding->verdict != Verdict::kFail)) {
        cause->finding = &found;
        cause->index = index;
        cause->failure = failure;
        const trace::LockBug* bug = trace::find_lock_bug(found.cause);
        cause->lesson = bug == nullptr ? found.lesson : bug->lesson;
      }
      add_once(cause->cases, own.id);
      add_once(cause->places, place_in(found));
    }
  }
  const auto rank = [](const Cause& cause) {
    const trace::LockBug* bug = trace::find_lock_bug(cause.finding->cause);
    const bool is_warning = cause.finding->verdict != Verdict::kFail;
    const bool is_later_case = cause.finding->id != "hand-off";
    const trace::LockBug* place_in_table = bug == nullptr ? std::end(trace::kLockBugs) : bug;
    return std::tuple(is_warning, is_later_case, place_in_table);
  };
  std::stable_sort(causes.begin(), causes.end(),
                   [&](const Cause& one, const Cause& other) { return rank(one) < rank(other); });
  return causes;
}

std::string brief_text(const grade::Report& report, i18n::Language language, const std::string& program) {
  std::string text;
  int number = 0;
  for (const Cause& cause : causes_of(report)) {
    ++number;
    text += fmt::format("{}. {}", number, entry_text(cause, language, program));
  }
  if (number > 0) text = i18n::tr(language, "grade.cause.title") + "\n" + text + "\n";
  const std::vector<std::string> passed = grade::passed_cases(report);
  if (!passed.empty()) text += fmt::format("{}  {}\n", grade::label_of(Verdict::kPass, language), join(passed, ", "));
  std::vector<std::string> skipped;  // for the same reason
  for (size_t index = 0; index < report.cases.size(); ++index) {
    const CaseResult& result = report.cases[index];
    if (result.verdict != Verdict::kSkipped) continue;
    skipped.push_back(result.id);
    if (grade::shares_next_reason(report, index)) continue;
    text += fmt::format("{}  {}  {}\n", grade::label_of(result.verdict, language), join(skipped, ", "),
                        result.why.in(language));
    skipped.clear();
  }
  return text + join(grade::summary_of(report, language), " ") + "\n";
}

}  // namespace lockstep::diagnosis
