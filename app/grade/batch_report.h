// The files that a batch writes: a table of scores, and each student's reports.
#pragma once

#include <string>
#include <vector>

#include "grade/batch.h"
#include "grade/cases.h"

namespace lockstep::grade {

/// One row per student, sorted by name, and one column per case. The column names are the same in every language.
std::string to_csv(const std::vector<StudentResult>& results, const std::vector<Case>& cases);

/// Like the output for a single program, but it also covers a run that could not be completed.
std::string student_text(const Report& report, i18n::Language language);
/// The same, with `program` in the suggested commands.
std::string detailed_text(const Report& report, i18n::Language language, const std::string& program);
/// to_json() with the members `student`, `score` and `error`.
std::string student_json(const StudentResult& result, i18n::Language language);

}  // namespace lockstep::grade
