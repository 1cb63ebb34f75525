// The results of a grading run, and their output formats.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "grade/adaptation.h"
#include "grade/code_location.h"
#include "i18n/language.h"

namespace lockstep::grade {

/// A case's trace is named with this prefix and the case's id.
constexpr const char* kTraceNamePrefix = "grade/";

enum class Verdict : uint8_t { kPass, kWarn, kFail, kSkipped };

/// Why a case, or a part of it, did not run.
enum class Skip : uint8_t { kOther, kOverloaded, kNoLockAgain, kNoTryLock, kLongerWait, kUntriedMethod, kGaveUp };

struct SearchProgress {
  int done = 0;
  int total = 0;  ///< orders; 0 until they are known
};

struct CaseResult {
  std::string id;
  Verdict verdict = Verdict::kSkipped;
  i18n::Text why = {};
  std::string lesson = {};               ///< "L09"
  std::string trace = {};                ///< a file; empty if the case did not run
  int64_t event = -1;                    ///< the deciding event in the trace; -1: none
  std::string client = {};               ///< the client that a failure or warning is about
  std::vector<std::string> output = {};  ///< its last lines, escaped
  int64_t duration_ms = 0;
  int64_t timeout_seconds = 0;  ///< how long a client waited for a held lock before it gave up; 0: none did
  Suspect suspect = {};
  std::vector<SourceLocation> locations = {};
  Skip skip = Skip::kOther;
  i18n::Text fix = {};  ///< one sentence; may be empty
  // Of a case of the search.
  std::optional<int> orders = {};  ///< how many it has tried
  std::string same_as = {};        ///< the earlier case that has reported this failure
  std::vector<CaseResult> other_failures = {};
  std::string cause = {};    ///< "recheck"; empty if the facts fit no known cause
  bool is_repeated = false;  ///< the lock method does not wait, so it was called until it succeeded
};

struct Report {
  std::vector<CaseResult> cases;
  bool left_children = false;
  std::vector<scenario::Problem> problems;  ///< why the run could not be completed
  std::vector<std::string> compiler_output;
  Adaptation adaptation = {};
  std::vector<Candidate> candidates = {};  ///< if the problem is an ambiguity
  /// The problem is not the student's, unlike a compile error: Lockstep could not run the lock.
  bool could_not_run = false;
  AdapterFile adapter = {};
  SearchProgress search = {};

  int count(Verdict verdict) const;
  /// The machine's load has kept a case or an order of the search from running, or the lock gave up even in hand-off.
  bool is_incomplete() const;
};

std::string label_of(Verdict verdict, i18n::Language language);
/// The counts, followed by the remarks that apply to the whole run.
std::vector<std::string> summary_of(const Report& report, i18n::Language language);

/// Why the run could not be completed, followed by the compiler's output; empty if it was completed.
std::vector<std::string> error_lines(const Report& report);
/// Where the adapter is and how to run it; empty if there is none.
std::vector<std::string> adapter_lines(const Report& report, i18n::Language language);
/// The run failed because of the machine, such as a missing JDK, so its score says nothing about the program.
bool lacks_tools(const Report& report);
/// The summary, or why there is none.
std::vector<std::string> closing_lines(const Report& report, i18n::Language language);
/// Quoted for the system's shell if necessary.
std::string shell_word(const std::string& path);

/// True if this case and the next were skipped for the same reason, which then follows only the last of them.
bool shares_next_reason(const Report& report, size_t index);
/// Its suggested commands begin with `program`.
std::string case_text(const CaseResult& result, i18n::Language language, const std::string& program);
/// For reports that are read on other computers.
std::string to_text(const CaseResult& result, i18n::Language language);
std::string to_json(const Report& report, i18n::Language language);
std::string to_junit(const Report& report, i18n::Language language);

}  // namespace lockstep::grade
