#include "grade/report.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "grade/diagnosis/causes.h"
#include "i18n/messages.h"
#include "platform/typed_command.h"

namespace lockstep::grade {
namespace {

using i18n::Language;
using i18n::tr;

std::string xml_escaped(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (c == '<' || c == '>' || c == '&' || c == '"') {
      escaped += fmt::format("&#{};", static_cast<int>(c));
    } else {
      escaped += static_cast<unsigned char>(c) < ' ' && c != '\n' ? '?' : c;
    }
  }
  return escaped;
}

/// The summary, with what was tested after the counts.
std::vector<std::string> notes_of(const Report& report, Language language) {
  std::vector<std::string> lines = closing_lines(report, language);
  auto at = lines.begin() + 1;
  for (const i18n::Text& note : report.adaptation.notes) at = lines.insert(at, note.in(language)) + 1;
  return lines;
}

void add_finding(const CaseResult& result, Language language, const std::string& program, std::string& text) {
  const auto add = [&](const std::string& line) { text.append("      ").append(line).append("\n"); };
  add(result.why.in(language));
  if (result.verdict == Verdict::kSkipped) return;
  if (!result.same_as.empty()) return add(tr(language, "grade.same_as", result.same_as));
  for (const SourceLocation& location : result.locations) {
    for (const std::string& line : lines_of(location, language)) add(line);
  }
  if (!result.fix.en.empty()) add(tr(language, "grade.usual_fix", result.fix));
  add(tr(language, "grade.lesson_command", result.lesson, program));
  add(tr(language, "grade.trace_command", shell_word(result.trace), program));
  if (!result.output.empty()) add(tr(language, "grade.output_of", result.client));
  for (const std::string& line : result.output) add("| " + line);
}

nlohmann::ordered_json case_json(const CaseResult& one, Language language) {
  using Json = nlohmann::ordered_json;
  constexpr std::array kNames = {"pass", "warn", "fail", "skipped"};
  const auto or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
  Json locations = Json::array();
  Json line;
  for (const SourceLocation& location : one.locations) {
    line = json_of(location)["frames"][0];
    if (location.kind != SourceLocation::Kind::kChange) locations.push_back(json_of(location));
  }
  Json json = {{"id", one.id},
               {"result", kNames[static_cast<size_t>(one.verdict)]},
               {"why", one.why.in(language)},
               {"fix", or_null(one.fix.in(language))},
               {"lesson", one.lesson},
               {"trace", or_null(one.trace)},
               {"event", one.event < 0 ? Json() : Json(one.event)},
               {"locations", locations},
               {"output", one.output},
               {"duration_ms", one.duration_ms},
               {"cause", or_null(one.cause)},
               {"client", or_null(one.client)},
               {"line", line}};
  if (!one.orders && one.other_failures.empty()) return json;
  if (one.orders) {
    json["orders"] = *one.orders;
    json["same_as"] = or_null(one.same_as);
  }
  json["other_failures"] = Json::array();
  for (const CaseResult& other : one.other_failures) json["other_failures"].push_back(case_json(other, language));
  return json;
}

/// An empty suite would count as a success, so the problem becomes a test: a failure if it is the student's.
std::string problem_suite(const Report& report, Language language) {
  const bool is_error = report.could_not_run || lacks_tools(report);
  std::string details;
  for (const std::string& line : closing_lines(report, language)) details.append(line).append("\n");
  return fmt::format(
      "<testsuite name=\"lockstep grade\" tests=\"1\" failures=\"{0}\" errors=\"{1}\" skipped=\"0\">\n"
      "  <testcase classname=\"lockstep.grade\" name=\"build\" time=\"0.000\"><{2} "
      "message=\"{3}\">{4}</{2}></testcase>\n"
      "  <system-out>{4}</system-out>\n</testsuite>\n",
      is_error ? 0 : 1, is_error ? 1 : 0, is_error ? "error" : "failure",
      xml_escaped(scenario::describe(report.problems.front())), xml_escaped(details));
}

}  // namespace

std::string shell_word(const std::string& path) { return platform::shell_word(path); }

bool lacks_tools(const Report& report) {
  return std::any_of(report.problems.begin(), report.problems.end(), [](const scenario::Problem& problem) {
    return problem.kind == scenario::ProblemKind::kEnvironment;
  });
}

std::vector<std::string> error_lines(const Report& report) {
  std::vector<std::string> lines;
  if (report.problems.empty()) return lines;
  for (const scenario::Problem& problem : report.problems) lines.push_back(scenario::describe(problem));
  lines.insert(lines.end(), report.compiler_output.begin(), report.compiler_output.end());
  return lines;
}

std::vector<std::string> adapter_lines(const Report& report, Language language) {
  const AdapterFile& adapter = report.adapter;
  if (adapter.path.empty()) return {};
  std::vector<std::string> lines = {
      tr(language, adapter.is_new ? "adapt.adapter.written" : "adapt.adapter.kept", adapter.path)};
  for (const std::string& line : adapter.marked_lines) lines.push_back("    " + line);
  lines.push_back(tr(language, "adapt.adapter.command", adapter.command));
  return lines;
}

std::vector<std::string> closing_lines(const Report& report, Language language) {
  std::vector<std::string> lines = report.problems.empty() ? summary_of(report, language) : error_lines(report);
  if (!report.problems.empty() && (report.could_not_run || lacks_tools(report)))
    lines.push_back(tr(language, "grade.not_graded"));
  for (std::string& line : adapter_lines(report, language)) lines.push_back(std::move(line));
  return lines;
}

bool Report::is_incomplete() const {
  return std::any_of(cases.begin(), cases.end(), [](const CaseResult& one) {
    return one.skip == Skip::kOverloaded || (one.skip == Skip::kGaveUp && one.id == "hand-off");
  });
}

int Report::count(Verdict verdict) const {
  return static_cast<int>(
      std::count_if(cases.begin(), cases.end(), [&](const CaseResult& one) { return one.verdict == verdict; }));
}

std::string label_of(Verdict verdict, Language language) {
  constexpr std::array kKeys = {"grade.verdict.pass", "grade.verdict.warn", "grade.verdict.fail",
                                "grade.verdict.skipped"};
  return tr(language, kKeys[static_cast<size_t>(verdict)]);
}

std::vector<std::string> summary_of(const Report& report, Language language) {
  std::vector<std::string> lines = {tr(language, "grade.summary", report.count(Verdict::kPass),
                                       report.count(Verdict::kWarn), report.count(Verdict::kFail),
                                       report.count(Verdict::kSkipped))};
  const auto timeout = std::find_if(report.cases.begin(), report.cases.end(),
                                    [](const CaseResult& one) { return one.timeout_seconds > 0; });
  if (timeout != report.cases.end()) lines.push_back(tr(language, "grade.timeout", timeout->timeout_seconds));
  if (report.is_incomplete()) lines.push_back(tr(language, "grade.incomplete"));
  int orders = 0;
  for (const CaseResult& one : report.cases) orders += one.orders.value_or(0);
  if (orders > 0) lines.push_back(tr(language, "grade.orders_tried", orders));
  if (report.left_children) lines.push_back(tr(language, "grade.left_children"));
  for (const CaseResult& one : report.cases) {
    const bool is_partial = one.skip == Skip::kLongerWait || one.skip == Skip::kUntriedMethod;
    if (is_partial && one.verdict == Verdict::kPass) lines.push_back(one.why.in(language));
  }
  if (report.count(Verdict::kFail) == 0) lines.push_back(tr(language, "grade.no_proof"));
  return lines;
}

bool shares_next_reason(const Report& report, size_t index) {
  const std::vector<CaseResult>& cases = report.cases;
  return index + 1 < cases.size() && cases[index].verdict == Verdict::kSkipped &&
         cases[index].why == cases[index + 1].why;
}

std::string to_text(const CaseResult& result, Language language) { return case_text(result, language, "lockstep"); }

std::string case_text(const CaseResult& result, Language language, const std::string& program) {
  std::string text = fmt::format("{}  {}", label_of(result.verdict, language), result.id);
  if (result.orders > 0) text += "  " + tr(language, "grade.orders", *result.orders);
  text += "\n";
  if (result.verdict != Verdict::kPass) add_finding(result, language, program, text);
  for (const CaseResult& other : result.other_failures) add_finding(other, language, program, text.append("\n"));
  return text;
}

std::string to_json(const Report& report, Language language) {
  using Json = nlohmann::ordered_json;
  Json cases = Json::array();
  for (const CaseResult& one : report.cases) cases.push_back(case_json(one, language));
  Json causes = Json::array();
  for (const diagnosis::Cause& cause : diagnosis::causes_of(report)) {
    const Json found = case_json(*cause.finding, language);
    causes.push_back({{"cases", cause.cases}, {"lesson", cause.lesson}});
    for (const char* name : {"cause", "result", "why", "line", "fix", "trace"}) causes.back()[name] = found[name];
  }
  const Adaptation& chosen = report.adaptation;
  const Json lock = {
      {"class", chosen.class_name}, {"file", chosen.file}, {"lock", chosen.lock}, {"unlock", chosen.unlock}};
  const Json all = {{"cases", cases},
                    {"causes", causes},
                    {"adapted", chosen.class_name.empty() ? Json() : lock},
                    {"notes", notes_of(report, language)},
                    {"complete", report.problems.empty() && !report.is_incomplete()}};
  return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string to_junit(const Report& report, Language language) {
  std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  if (!report.problems.empty()) return xml + problem_suite(report, language);
  xml += fmt::format("<testsuite name=\"lockstep grade\" tests=\"{}\" failures=\"{}\" errors=\"0\" skipped=\"{}\">\n",
                     report.cases.size(), report.count(Verdict::kFail), report.count(Verdict::kSkipped));
  for (const CaseResult& one : report.cases) {
    const std::string why = xml_escaped(one.why.in(language));
    const std::string details = xml_escaped(to_text(one, language));
    xml += fmt::format(R"(  <testcase classname="lockstep.grade" name="{}" time="{}.{:03}">)", one.id,
                       one.duration_ms / 1000, one.duration_ms % 1000);
    if (one.verdict == Verdict::kFail) xml += fmt::format(R"(<failure message="{}">{}</failure>)", why, details);
    if (one.verdict == Verdict::kSkipped) xml += fmt::format(R"(<skipped message="{}"/>)", why);
    if (one.verdict == Verdict::kWarn) xml += fmt::format("<system-out>{}</system-out>", details);
    xml += "</testcase>\n";
  }
  xml += "  <system-out>";
  for (const std::string& line : notes_of(report, language)) xml.append(xml_escaped(line)).append("\n");
  return xml + "</system-out>\n</testsuite>\n";
}

}  // namespace lockstep::grade
