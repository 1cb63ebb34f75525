#include "course/drills/clue.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "base/nearest.h"
#include "course/drills/readout_table.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

FieldTest field_test_of(const std::string& field, const nlohmann::json& wanted) {
  if (wanted.is_object()) return {field, {}, wanted.value("min", INT64_MIN), wanted.value("max", INT64_MAX)};
  if (wanted.is_boolean()) return {field, wanted.get<bool>()};
  if (wanted.is_number()) return {field, wanted.get<int64_t>()};
  if (wanted.is_string()) return {field, wanted.get<std::string>()};
  return {field, scenario::Value{}};
}

/// Rejects fields that no row has together: `lacks` would hold for them in every run.
std::vector<scenario::Problem> check_clue_fields(const Clue& clue, const scenario::Place& place) {
  const std::vector<ReadoutColumns> tables = tables_of(clue.in);
  if (tables.empty()) return {place.problem(i18n::diagnostic("error.drill.clue_needs_text", name_of(clue.in)))};
  std::vector<std::string> known;
  for (const ReadoutColumns columns : tables) {
    size_t found = 0;
    for (const ReadoutColumn& column : columns) {
      for (const FieldTest& test : clue.fields) found += test.field == column.field ? 1U : 0U;
      if (std::find(known.begin(), known.end(), column.field) == known.end()) known.emplace_back(column.field);
    }
    if (found == clue.fields.size()) return {};
  }
  for (const FieldTest& test : clue.fields) {
    if (std::find(known.begin(), known.end(), test.field) != known.end()) continue;
    return {place.at(test.field).problem(i18n::diagnostic("error.drill.clue_field", scenario::one_of(known)))};
  }
  return {place.problem(i18n::diagnostic("error.drill.clue_tables"))};
}

bool passes_field_test(const ReadoutRow& row, const FieldTest& test) {
  const auto found = row.fields.find(test.field);
  if (found == row.fields.end()) return false;
  if (test.value) return found->second == *test.value;
  const int64_t* number = std::get_if<int64_t>(&found->second);
  return number != nullptr && *number >= test.min && *number <= test.max;
}

}  // namespace

scenario::Result<Clue> clue_from_json(const nlohmann::json& value, const scenario::Place& place) {
  if (value.contains("has") == value.contains("lacks")) return place.problem(i18n::diagnostic("error.drill.clue"));
  Clue clue;
  for (const Readout readout : kReadouts) {
    if (name_of(readout) == value.at("in").get<std::string>()) clue.in = readout;
  }
  clue.there = value.contains("has");
  const std::string key = clue.there ? "has" : "lacks";
  const nlohmann::json& wanted = value.at(key);
  if (wanted.is_string()) {
    clue.text = wanted.get<std::string>();
    return clue;
  }
  for (const auto& item : wanted.items()) {
    const FieldTest& test = clue.fields.emplace_back(field_test_of(item.key(), item.value()));
    const auto describe = [&](const char* relation, const std::string& operand) {
      clue.text.append(clue.text.empty() ? "" : ", ").append(test.field).append(relation).append(operand);
    };
    if (test.value) describe(" = ", item.value().is_string() ? item.value().get<std::string>() : item.value().dump());
    if (item.value().contains("min")) describe(" ≥ ", std::to_string(test.min));
    if (item.value().contains("max")) describe(" ≤ ", std::to_string(test.max));
  }
  std::vector<scenario::Problem> problems = check_clue_fields(clue, place.at(key));
  if (!problems.empty()) return problems;
  return clue;
}

std::vector<ClueWording> clue_wordings() {
  std::vector<ClueWording> wordings = {std::nullopt};
  wordings.insert(wordings.end(), migration::kReadoutWordings.begin(), migration::kReadoutWordings.end());
  return wordings;
}

ReadoutContent content_for(const Clue& clue, const trace::Trace& trace, TimeUs now_us, ClueWording wording) {
  if (!wording) return readout_content(clue.in, trace, now_us, trace::ServerReport::kRealistic);
  ReadoutContent content = readout_content(clue.in, trace, now_us, trace::ServerReport::kSimplified);
  if (!clue.fields.empty()) return content;
  return {migration::readout_in_wording(*wording, name_of(clue.in), content.text, trace.header().scenario)};
}

std::optional<ClueLines> find_clue(const Clue& clue, const ReadoutContent& content) {
  const auto line_at = [&](size_t offset) {
    const std::string_view text = content.text;
    size_t number = 0;
    for (size_t end = text.find('\n'); end < offset; end = text.find('\n', end + 1))
      number += is_continuation(clue.in, text.substr(end + 1)) ? 0U : 1U;
    return number;
  };
  if (clue.fields.empty()) {
    const size_t at = content.text.find(clue.text);
    if (at == std::string::npos) return std::nullopt;
    return ClueLines{line_at(at), line_at(at + std::max<size_t>(clue.text.size(), 1) - 1)};
  }
  for (const ReadoutRow& row : content.rows) {
    const auto passes = [&](const FieldTest& test) { return passes_field_test(row, test); };
    if (std::all_of(clue.fields.begin(), clue.fields.end(), passes))
      return ClueLines{line_at(row.offset), line_at(row.offset)};
  }
  return std::nullopt;
}

}  // namespace lockstep::course
