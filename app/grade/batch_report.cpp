#include "grade/batch_report.h"

#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/csv.h"
#include "grade/diagnosis/causes.h"
#include "grade/score.h"
#include "i18n/messages.h"

namespace lockstep::grade {
namespace {

std::string score_row(const StudentResult& result, const std::vector<Case>& cases) {
  const Report& report = result.report;
  const Score score = score_of(report);
  const bool completed = report.problems.empty();
  std::string row = base::csv_cell(result.student.name) + ",";
  if (has_score(report)) row += fmt::format("{:g}", score.percent());
  row += completed && has_score(report) ? fmt::format(",{:g},{}", score.points, score.max_points) : ",,";
  for (size_t index = 0; index < cases.size(); ++index) {
    row += ",";
    if (!completed) continue;
    if (const auto points = points_of(report.cases.at(index))) row += fmt::format("{:g}", *points);
  }
  std::string error = completed ? "" : report.problems.front().message;
  if (completed && report.is_incomplete()) error = i18n::diagnostic("grade.incomplete");
  return row + "," + (error.empty() ? "" : base::csv_cell(error)) + "\r\n";
}

}  // namespace

std::string to_csv(const std::vector<StudentResult>& results, const std::vector<Case>& cases) {
  std::string csv = "\xEF\xBB\xBF";  // Without a byte order mark, Excel garbles Chinese names.
  csv += "student,score,points,max_points";
  for (const Case& test : cases) csv.append(",").append(test.id);
  csv += ",error\r\n";
  std::map<std::string, std::string> rows;
  for (const StudentResult& result : results) rows[result.student.name] = score_row(result, cases);
  for (const auto& [name, row] : rows) csv += row;
  return csv;
}

std::string student_text(const Report& report, i18n::Language language) {
  return detailed_text(report, language, "lockstep");
}

std::string detailed_text(const Report& report, i18n::Language language, const std::string& program) {
  std::string text;
  if (!diagnosis::causes_of(report).empty()) text = diagnosis::brief_text(report, language, program) + "\n";
  for (const i18n::Text& note : report.adaptation.notes) text.append(note.in(language)).append("\n");
  for (const CaseResult& result : report.cases) text += case_text(result, language, program);
  if (!text.empty()) text += "\n";
  for (const std::string& line : closing_lines(report, language)) text.append(line).append("\n");
  return text;
}

std::string student_json(const StudentResult& result, i18n::Language language) {
  using Json = nlohmann::ordered_json;
  const Report& report = result.report;
  Json all = {{"student", result.student.name},
              {"score", has_score(report) ? Json(score_of(report).percent()) : Json()},
              {"error", report.problems.empty() ? Json() : Json(error_lines(report))}};
  all.update(Json::parse(to_json(report, language)));
  return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace lockstep::grade
