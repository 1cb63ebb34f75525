#include "course/lecture/part_address.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "course/assessment/teaching_file.h"
#include "course/lecture/excerpt.h"
#include "course/lecture/run_lesson.h"
#include "course/lecture/saved_slide.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"

namespace lockstep::lecture {
namespace {

constexpr std::string_view kStepsMark = "#steps=";
constexpr std::string_view kRunMark = "#run=";

scenario::Result<course::Lesson> excerpt_at(const std::string& address, size_t mark) {
  const auto whole = course::load_lesson(address.substr(0, mark));
  if (!whole) return whole.problems();
  std::istringstream fields(address.substr(mark + kStepsMark.size()));
  std::string first;
  std::string last;
  std::getline(fields, first, ',');
  std::getline(fields, last, ',');
  const auto range = range_between(whole.value(), first, last, {address, ""});
  if (!range) return range.problems();
  return excerpt_of(whole.value(), range.value(), address);
}

scenario::Result<course::Lesson> run_at(const std::string& address) {
  const std::string file = file_of_address(address);
  const auto plan = assessment::read_teaching_file(file, course::FileKind::kLecture);
  if (!plan) return plan.problems();
  const nlohmann::json& entries = plan.value().at("parts");
  for (size_t index = 0; index < entries.size(); ++index) {
    const nlohmann::json& entry = entries[index];
    const scenario::Place place = scenario::Place{file, "/parts"}.at(index);
    if (entry.contains("run") && run_address(file, entry) == address) return run_lesson(entry, place);
  }
  return scenario::Problem{file, "", i18n::diagnostic("lecture.error.run_gone")};
}

}  // namespace

std::string excerpt_address(const std::string& lesson, const std::string& first, const std::string& last, size_t use) {
  return fmt::format("{}{}{},{},{}", lesson, kStepsMark, first, last, use);
}

std::string run_address(const std::string& plan, const nlohmann::json& entry) {
  const std::string content = entry.at("run").dump() + entry.value("title", nlohmann::json()).dump();
  return fmt::format("{}{}{}", plan, kRunMark, digest_of(content));
}

bool is_part_address(const std::string& name) { return name.contains(kStepsMark) || name.contains(kRunMark); }

std::string file_of_address(const std::string& name) {
  return name.substr(0, std::min(name.find(kStepsMark), name.find(kRunMark)));
}

std::string whole_of_address(const std::string& name) { return name.substr(0, name.rfind(kStepsMark)); }

scenario::Result<course::Lesson> lesson_at_address(const std::string& address) {
  const size_t mark = address.rfind(kStepsMark);
  return mark == std::string::npos ? run_at(address) : excerpt_at(address, mark);
}

}  // namespace lockstep::lecture
