#include "course/authoring/report_table.h"

#include <algorithm>
#include <ostream>
#include <set>

#include "i18n/messages.h"
#include "trace/conditions.h"

namespace lockstep::course {
namespace {

using trace::Language;
using Row = std::vector<std::string>;

/// The table's own words.
struct Words {
  Language language = Language::kEn;

  std::string of(const Text& text) const { return text.in(language); }
  std::string verdict(bool passed) const {
    return passed ? i18n::tr(language, "check.ok") : i18n::tr(language, "check.failed");
  }
  std::string effect(Effect effect) const {
    switch (effect) {
      case Effect::kHarm: return i18n::tr(language, "check.effect.harm");
      case Effect::kStands: return i18n::tr(language, "check.effect.stands");
      case Effect::kWorse: return i18n::tr(language, "check.effect.worse");
      case Effect::kSame: return i18n::tr(language, "check.effect.same");
      case Effect::kBetter: return i18n::tr(language, "check.effect.better");
    }
    return {};
  }
  std::string verdict(Verdict verdict) const {
    switch (verdict) {
      case Verdict::kHolds: return i18n::tr(language, "check.verdict.holds");
      case Verdict::kBroken: return i18n::tr(language, "check.verdict.broken");
      case Verdict::kOpen: return i18n::tr(language, "check.verdict.open");
    }
    return {};
  }
};

std::string value_text(const std::optional<Answer>& answer) { return answer ? trace::to_text(answer->value) : "-"; }

std::vector<Row> rows_of(const LessonReport& report, const Words& words) {
  std::vector<Row> rows;
  Row head{report.id + " " + words.of(report.title), i18n::tr(words.language, "check.base")};
  head.insert(head.end(), report.variants.begin(), report.variants.end());
  head.push_back(i18n::tr(words.language, "check.result"));
  rows.push_back(std::move(head));
  for (const ClaimRow& claim : report.claims) {
    Row row{i18n::tr(words.language, "check.claim", claim.id), words.verdict(claim.base.verdict)};
    for (const Finding& finding : claim.variants) row.push_back(words.verdict(finding.verdict));
    row.push_back(words.verdict(claim.passed));
    rows.push_back(std::move(row));
  }
  for (const AnswerRow& answer : report.answers) {
    Row row{i18n::tr(words.language, "check.answer", answer.beat + 1), value_text(answer.base)};
    for (const std::optional<Answer>& variant : answer.variants) row.push_back(value_text(variant));
    row.push_back(words.verdict(answer.passed));
    rows.push_back(std::move(row));
  }
  return rows;
}

std::vector<Row> rows_of(const SweepRow& sweep, const Words& words) {
  const Language language = words.language;
  Row head{i18n::tr(words.language, "check.sweep", sweep.id)};
  Row body{words.of(sweep.text)};
  for (size_t i = 0; i < sweep.titles.size(); ++i) {
    head.push_back(words.of(sweep.titles[i]));
    body.push_back(value_words(sweep.at, sweep.found[i], language));
  }
  head.push_back("");
  body.push_back(words.verdict(sweep.passed));
  return {head, body};
}

void write_rows(const std::vector<Row>& rows, std::ostream& out) {
  std::vector<size_t> widths;
  for (const Row& row : rows) {
    widths.resize(std::max(widths.size(), row.size()), 0);
    for (size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], columns_of(row[i]));
  }
  for (const Row& row : rows) {
    std::string line;
    for (size_t i = 0; i < row.size(); ++i) {
      line += row[i];
      if (i + 1 < row.size()) line += std::string(widths[i] - columns_of(row[i]) + 2, ' ');
    }
    line.erase(line.find_last_not_of(' ') + 1);
    out << line << "\n";
  }
}

void write_lesson(const LessonReport& report, const Words& words, std::ostream& out) {
  write_rows(rows_of(report, words), out);
  for (const SweepRow& sweep : report.sweeps) write_rows(rows_of(sweep, words), out);
  for (const scenario::Problem& problem : report.problems) out << "  " << describe(problem) << "\n";
  if (report.to_write > 0) {
    const std::string count = std::to_string(report.to_write);
    out << "  " << i18n::tr(words.language, "check.still_to_write", count) << "\n";
  }
  out << "\n";
}

void write_drill(const DrillReport& report, const Words& words, std::ostream& out) {
  std::vector<Row> rows = {{report.id + " " + words.of(report.title)}, {i18n::tr(words.language, "check.no_action")}};
  for (const std::string& remedy : report.remedies) rows.push_back({remedy});
  for (const FaultRow& fault : report.faults) {
    rows[0].push_back(fault.id);
    rows[1].push_back(words.effect(fault.alone));
    for (size_t i = 0; i < fault.remedies.size(); ++i) rows[i + 2].push_back(words.effect(fault.remedies[i]));
  }
  write_rows(rows, out);
  for (const scenario::Problem& problem : report.problems) out << "  " << describe(problem) << "\n";
  out << "\n";
}

}  // namespace

void write_report(const CourseReport& report, Language language, std::ostream& out) {
  const Words words{language};
  size_t failed = 0;
  for (const LessonReport& lesson : report.lessons) {
    write_lesson(lesson, words, out);
    if (!lesson.passed()) ++failed;
  }
  for (const DrillReport& drill : report.drills) write_drill(drill, words, out);
  for (const scenario::Problem& problem : report.not_shown) out << "  " << describe(problem) << "\n";
  const size_t count = report.lessons.size();
  out << i18n::tr(words.language, "check.lesson_totals", count, failed);
  if (report.showings > 0) {
    out << i18n::tr(words.language, "check.demo_totals", report.showings, report.not_shown.size());
  }
  if (!report.drills.empty()) {
    const auto bad = std::count_if(report.drills.begin(), report.drills.end(),
                                   [](const DrillReport& drill) { return !drill.passed(); });
    out << i18n::tr(words.language, "check.drill_totals", report.drills.size(), bad);
  }
  std::set<std::string> unreadable;
  for (const scenario::Problem& problem : report.unreadable) unreadable.insert(problem.file);
  if (!unreadable.empty()) {
    out << i18n::tr(words.language, "check.unreadable_total", unreadable.size());
  }
  out << "\n";
}

}  // namespace lockstep::course
