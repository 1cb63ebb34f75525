#include "course/lecture/own_plans.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <ostream>

#include "base/paths.h"
#include "course/assessment/homework_link.h"
#include "course/assessment/teaching_file.h"
#include "course/authoring/written.h"
#include "course/lecture/plan_edits.h"
#include "course/lecture/plan_reader.h"
#include "i18n/messages.h"
#include "migration/lecture_plan.h"
#include "platform/output.h"

namespace lockstep::lecture {
namespace {

std::string absolute_plan_path(const std::filesystem::path& path) {
  std::error_code error;
  return base::normal_path_text(std::filesystem::absolute(path, error));
}

bool names_lesson_file(const nlohmann::json& entry) {
  return entry.contains("lesson") && entry.at("lesson").is_string() &&
         entry.at("lesson").get<std::string>().ends_with(".json");
}

scenario::Result<std::string> add_plan(const std::string& folder, const std::string& stem, const nlohmann::json& root) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);  // write_plan() reports a failure.
  const std::string file = scenario::free_name(folder + "/" + stem + ".json");
  if (const auto problem = write_plan(file, root)) return *problem;
  return file;
}

}  // namespace

scenario::Result<Plan> plan_outline(const std::string& file) {
  auto content = assessment::read_teaching_file(file, course::FileKind::kLecture);
  if (!content) return content.problems();
  content.value().at("parts").clear();
  return PlanReader().read(content.value(), file);
}

bool has_scenes(const std::string& file) {
  const auto content = assessment::read_teaching_file(file, course::FileKind::kLecture);
  if (!content) return false;
  const nlohmann::json& entries = content.value().at("parts");
  return std::any_of(entries.begin(), entries.end(), [](const nlohmann::json& entry) {
    return entry.contains("lesson") || entry.contains("run") || entry.contains("checkpoint");
  });
}

std::optional<scenario::Problem> write_plan(const std::string& file, const nlohmann::json& root) {
  return scenario::write_lasting_file(file, [&](std::ostream& out) { out << course::written(root); });
}

scenario::Result<std::string> create_plan(const std::string& folder, i18n::Language language) {
  constexpr int32_t kUsualMinutes = 45;
  return add_plan(folder, "my-lecture",
                  {{"lockstep_lecture", migration::kLecturePlanFormat},
                   {"title", i18n::tr(language, "editor.untitled")},
                   {"minutes", kUsualMinutes},
                   {"parts", nlohmann::json::array()}});
}

scenario::Result<std::string> copy_plan(const std::string& file, const std::string& folder,
                                        std::optional<i18n::Language> renamed_in) {
  auto content = assessment::read_teaching_file(file, course::FileKind::kLecture);
  if (!content) return content.problems();
  nlohmann::json& root = content.value();
  const std::filesystem::path source(file);
  if (root.contains("assignment"))
    root["assignment"] = assignment_reference(assessment::assignment_named_in(file, root.at("assignment")));
  for (nlohmann::json& entry : root.at("parts")) {
    if (names_lesson_file(entry))
      entry["lesson"] = absolute_plan_path(source.parent_path() / entry.at("lesson").get<std::string>());
  }
  if (renamed_in) {
    const i18n::Text title = assessment::text_in_any_language(root.at("title"));
    const i18n::Language other = renamed_in == i18n::Language::kZh ? i18n::Language::kEn : i18n::Language::kZh;
    for (const i18n::Language language : {other, *renamed_in})  // A title in one language keeps the last.
      set_text(root, "title", language, i18n::tr(language, "editor.copy_of", title.in(language)));
  }
  const std::string stem = base::path_text(source.stem());
  return add_plan(folder, stem.starts_with("my-") ? stem : "my-" + stem, root);
}

std::string assignment_reference(const std::string& file) {
  const std::filesystem::path path(file);
  return assessment::is_built_in_assignment(file) ? base::path_text(path.filename()) : absolute_plan_path(path);
}

scenario::Result<SharedPlan> shared_plan(const std::string& file) {
  auto content = assessment::read_teaching_file(file, course::FileKind::kLecture);
  if (!content) return content.problems();
  nlohmann::json& root = content.value();
  SharedPlan shared;
  std::map<std::string, std::string> files_by_name;
  std::vector<scenario::Problem> clashes;
  const auto name_of = [&](const std::filesystem::path& path) {
    const std::string other = absolute_plan_path(path);
    const auto [named, is_new] = files_by_name.emplace(base::path_text(path.filename()), other);
    if (is_new) shared.other_files.push_back(other);
    if (named->second != other)
      clashes.push_back({file, "", i18n::diagnostic("lecture.error.same_name", named->second, other)});
    return named->first;
  };
  if (root.contains("assignment")) {
    const std::string assignment = assessment::assignment_named_in(file, root.at("assignment"));
    if (!assessment::is_built_in_assignment(assignment)) root["assignment"] = name_of(assignment);
  }
  for (nlohmann::json& entry : root.at("parts")) {
    if (names_lesson_file(entry))
      entry["lesson"] = name_of(std::filesystem::path(file).parent_path() / entry.at("lesson").get<std::string>());
  }
  if (!clashes.empty()) return clashes;
  shared.text = course::written(root);
  return shared;
}

}  // namespace lockstep::lecture
