#include "course/assessment/homework_link.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string_view>

#include "base/paths.h"
#include "course/assessment/teaching_file.h"
#include "course/lecture/lecture.h"
#include "i18n/messages.h"
#include "migration/assignment.h"
#include "platform/data_folder.h"

namespace lockstep::assessment {
namespace {

bool is_unreserved_in_url(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view("-._~").contains(c);
}

std::string percent_encoded(const std::string& text) {
  std::string encoded;
  for (const char c : text)
    encoded += is_unreserved_in_url(c) ? std::string(1, c) : fmt::format("%{:02X}", static_cast<uint8_t>(c));
  return encoded;
}

}  // namespace

std::string built_in_assignment(const std::string& name) {
  if (!std::all_of(name.begin(), name.end(), is_unreserved_in_url)) return {};
  for (const std::string& folder :
       {platform::data_folder() + "/lessons/lectures", migration::retired_assignments_folder()}) {
    std::string file = fmt::format("{}/{}.json", folder, name);
    if (kind_of_file(file) == course::FileKind::kAssignment) return file;
  }
  return {};
}

std::string assignment_replaced_by(const std::string& name) {
  const auto content = read_teaching_file(built_in_assignment(name), course::FileKind::kAssignment);
  return content ? content.value().value("replaces", "") : "";
}

bool is_built_in_assignment(const std::string& file) {
  const std::filesystem::path path(file);
  std::error_code error;
  return std::filesystem::equivalent(path, built_in_assignment(base::path_text(path.stem())), error);
}

std::string assignment_named_in(const std::string& plan, const std::string& name) {
  std::string beside = base::path_text(std::filesystem::path(plan).parent_path() / name);
  std::error_code error;
  if (std::filesystem::exists(beside, error) || name.contains('/')) return beside;
  const std::string built_in = built_in_assignment(base::path_text(std::filesystem::path(name).stem()));
  return built_in.empty() ? beside : built_in;
}

scenario::Result<std::string> assignment_of_plan(const std::string& plan) {
  const auto content = read_teaching_file(plan, course::FileKind::kLecture);
  if (!content) return content.problems();
  if (!content.value().contains("assignment"))
    return scenario::Problem{plan, "", i18n::diagnostic("cli.assignment.plan_has_none")};
  return assignment_named_in(plan, content.value().at("assignment"));
}

std::vector<StoredAssignment> built_in_assignments() {
  std::vector<StoredAssignment> assignments;
  for (const std::string& plan_file : lecture::plan_files(platform::data_folder() + "/lessons")) {
    const auto plan = read_teaching_file(plan_file, course::FileKind::kLecture);
    if (!plan) continue;
    const std::string file =
        base::path_text(std::filesystem::path(plan_file).replace_filename(plan.value().value("assignment", "")));
    if (const auto content = read_teaching_file(file, course::FileKind::kAssignment))
      assignments.push_back(
          {file, text_in_any_language(content.value().at("title")), text_in_any_language(plan.value().at("title"))});
  }
  return assignments;
}

std::optional<scenario::Problem> site_problem(const std::string& site) {
  constexpr size_t kSiteMax = 200;  // A longer link makes a QR code that a phone cannot read from a distance.
  const bool has_scheme = site.starts_with("https://") || site.starts_with("http://");
  const bool is_plain = std::none_of(site.begin(), site.end(), [](unsigned char c) { return c <= ' ' || c == '#'; });
  if (has_scheme && is_plain && !site.ends_with("//") && site.size() <= kSiteMax) return std::nullopt;
  return scenario::Problem{"--site", "", i18n::diagnostic("homework.error.site", kSiteMax)};
}

std::string homework_link(const std::string& site, const std::string& file) {
  const std::filesystem::path path(file);
  return site +
         "#homework=" + percent_encoded(base::path_text(is_built_in_assignment(file) ? path.stem() : path.filename()));
}

}  // namespace lockstep::assessment
