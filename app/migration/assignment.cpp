#include "migration/assignment.h"

#include <filesystem>
#include <optional>
#include <utility>
#include <vector>

#include "base/paths.h"
#include "base/place.h"
#include "platform/data_folder.h"
#include "scenario/reading.h"

namespace lockstep::migration {
namespace {

/// Where the content is that an assignment of one format names.
struct AssignedCourse {
  std::vector<std::string> lesson_folders;  ///< the first that has a lesson provides it
  std::string challenge_folder;
  std::string checkpoint_edition;
};

std::string assignment_data_path(const std::string& name) {
  return platform::data_folder() + "/assets/migration/" + name;
}

/// Only the wording of the challenges changed between 0.2.0 and 0.5.0, so both formats use the same copy.
AssignedCourse course_of_assignment(const nlohmann::json& assignment) {
  AssignedCourse course = {{"course-0.5.0", "course-0.5.0/reviews"}, "course-0.5.0/challenges", "0.4.0"};
  if (assignment.at("lockstep_assignment") == 1) {
    course.lesson_folders.insert(course.lesson_folders.begin(), {"course-0.2.0", "course-0.2.0/reviews"});
    course.checkpoint_edition = "0.2.0";
  }
  return course;
}

/// Empty if none of the folders has the lesson or challenge.
std::string file_of_assigned_item(const std::string& id, const std::vector<std::string>& folders) {
  for (const std::string& folder : folders) {
    std::error_code error;
    std::filesystem::directory_iterator entry(assignment_data_path(folder), error);
    for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
      if (base::path_text(entry->path().filename()).starts_with(id + "-")) return base::path_text(entry->path());
    }
  }
  return {};
}

/// Completes the `content` of one assignment. What it embeds already stays as it is.
class ContentEmbedder {
 public:
  ContentEmbedder(const nlohmann::json& assignment, TemplateLoader load_templates)
      : course_(course_of_assignment(assignment)),
        load_templates_(std::move(load_templates)),
        content_(assignment.value("content", nlohmann::json::object())) {}

  const nlohmann::json& content() const { return content_; }

  /// Also replaces a lesson's number, or a chapter's number or name, with its id.
  std::optional<scenario::Problem> embed(nlohmann::json& item, const scenario::Place& place) {
    if (item.contains("lesson")) return embed_lesson(item.at("lesson"));
    if (item.contains("checkpoint")) return embed_checkpoint(item.at("checkpoint"), place.at("checkpoint"));
    if (item.contains("challenge"))
      return embed_file(item.at("challenge").get<std::string>(), {course_.challenge_folder});
    return std::nullopt;
  }

 private:
  std::optional<scenario::Problem> embed_file(const std::string& id, const std::vector<std::string>& folders) {
    if (content_.contains(id)) return std::nullopt;
    const std::string file = file_of_assigned_item(id, folders);
    if (file.empty()) return std::nullopt;
    auto read = scenario::read_json_file(file);
    if (!read) return read.problems().front();
    content_[id] = std::move(read.value());
    return std::nullopt;
  }

  std::optional<scenario::Problem> embed_lesson(nlohmann::json& name) {
    const auto ids = scenario::read_json_file(assignment_data_path("lesson-numbers-0.5.0.json"));
    if (!ids) return ids.problems().front();
    const auto given = name.get<std::string>();
    const std::string id = ids.value().value(given, given);
    name = id;
    return embed_file(id, course_.lesson_folders);
  }

  std::optional<scenario::Problem> embed_checkpoint(nlohmann::json& name, const scenario::Place& place) {
    auto loaded = load_templates_(name.get<std::string>(), course_.checkpoint_edition);
    if (!loaded) return place.problem(loaded.problems().front().message);
    name = loaded.value().chapter;
    nlohmann::json& templates = content_["checkpoint:" + loaded.value().chapter];
    if (!templates.is_array()) templates = std::move(loaded.value().templates);
    return std::nullopt;
  }

  AssignedCourse course_;
  TemplateLoader load_templates_;
  nlohmann::json content_;
};

}  // namespace

scenario::Result<nlohmann::json> current_assignment(nlohmann::json assignment, const std::string& file,
                                                    const TemplateLoader& load_templates) {
  if (assignment.at("lockstep_assignment") == kAssignmentFormat) return assignment;
  ContentEmbedder embedder(assignment, load_templates);
  nlohmann::json& items = assignment.at("items");
  for (size_t index = 0; index < items.size(); ++index) {
    if (const auto problem = embedder.embed(items[index], scenario::Place{file, "/items"}.at(index))) return *problem;
  }
  assignment["content"] = embedder.content();
  assignment["lockstep_assignment"] = kAssignmentFormat;
  return assignment;
}

std::string retired_assignments_folder() { return assignment_data_path("homework"); }

}  // namespace lockstep::migration
