#include <nlohmann/json.hpp>

#include <filesystem>

#include "course/authoring/own_lessons.h"
#include "course/catalog/ids.h"
#include "course/lecture/part_address.h"
#include "course/lesson/reading.h"
#include "course/lesson/single_language.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

std::vector<std::string> built_in_files(std::vector<scenario::Problem>& problems) {
  std::vector<std::string> all;
  for (const char* folder : {"/lessons", "/lessons/challenges", "/lessons/drills", "/lessons/reviews"}) {
    const auto files = lesson_files(scenario::data_folder() + folder);
    if (files) {
      all.insert(all.end(), files.value().begin(), files.value().end());
    } else {
      problems.push_back(files.problems().front());
    }
  }
  return all;
}

/// Reads only the id and title: it is faster, and a lesson with an error elsewhere can still be named.
scenario::Result<Listed> read_listed(const std::string& file, bool built_in) {
  const auto parsed = scenario::read_json_file(file);
  if (!parsed) return parsed.problems();
  const nlohmann::json& root = parsed.value();
  const auto text_at = [&](const char* path) {
    const nlohmann::json::json_pointer pointer(path);
    return root.contains(pointer) && root.at(pointer).is_string() ? root.at(pointer).get<std::string>() : "";
  };
  const std::string id = text_at(root.contains("id") ? "/id" : "/drill");
  if (id.empty()) return scenario::Problem{file, "", i18n::diagnostic("course.list.no_id")};
  i18n::Text title = {text_at("/title/zh"), text_at("/title/en")};
  const auto language = built_in ? std::nullopt : single_language_of(root);
  if (language) title = {title.in(*language), title.in(*language)};
  return Listed{id, title, file, built_in};
}

}  // namespace

std::vector<Listed> list_course(std::vector<scenario::Problem>& problems) {
  std::vector<Listed> all;
  for (const bool built_in : {true, false}) {
    for (const std::string& file : built_in ? built_in_files(problems) : own_lessons()) {
      const auto listed = read_listed(file, built_in);
      if (listed) {
        all.push_back(listed.value());
      } else {
        problems.push_back(listed.problems().front());
      }
    }
  }
  return all;
}

std::string built_in_file(const std::string& id) {
  std::vector<scenario::Problem> ignored;
  for (const std::string& file : built_in_files(ignored)) {
    if (std::filesystem::path(file).filename().string().starts_with(id + "-")) return file;
  }
  return {};
}

std::string template_file(const std::string& name) {
  return scenario::data_folder() + "/assets/templates/" + name + ".json";
}

std::vector<std::string> files_with_id(const std::string& id) {
  if (const std::string file = built_in_file(id); !file.empty()) return {file};
  std::vector<std::string> files;
  for (const std::string& file : own_lessons()) {
    const auto listed = read_listed(file, false);
    if (listed && listed.value().id == id) files.push_back(file);
  }
  return files;
}

std::string progress_key(const std::string& id, const std::string& file) {
  if (lecture::is_part_address(file)) return progress_key(id, lecture::file_of_address(file));
  const std::string original = built_in_file(id);
  if (original.empty() || file.empty() || file == original) return id;
  std::error_code error;
  const std::filesystem::path path = std::filesystem::absolute(file, error);
  if (std::filesystem::is_regular_file(path, error) &&
      !std::filesystem::equivalent(path.parent_path(), own_lessons_folder(), error)) {
    // An unchanged copy, such as the one in a checkout, is still the built-in lesson.
    const auto copy = scenario::read_file(file);
    const auto bytes = scenario::read_file(original);
    if (copy && bytes && copy.value() == bytes.value()) return id;
  }
  // A file name can contain bytes that the progress file cannot.
  const std::string quoted =
      nlohmann::json(path.stem().string()).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
  return id + "@" + quoted.substr(1, quoted.size() - 2);
}

}  // namespace lockstep::course
