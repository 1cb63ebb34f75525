// Reads the course's texts, so that a test need not repeat their wording. course_files.py does this for Python.
#pragma once

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <regex>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "scenario/reading.h"

namespace lockstep::course_texts {

/// A file below lessons/ by its name, or by the part before a dash: "L18", "lecture-45" or "06".
inline std::string read(const std::string& name, const std::string& ending) {
  for (const auto& entry : std::filesystem::recursive_directory_iterator(scenario::data_folder() + "/lessons")) {
    const std::string file = entry.path().filename().string();
    if (file == name + ending || (file.starts_with(name + "-") && file.ends_with(ending)))
      return scenario::read_file(entry.path().string()).value();
  }
  throw std::out_of_range("the course has no file " + name);
}

/// Follows a file's name and then keys, ids or list positions: "L18/steps/a-paused/predict/options/0".
inline nlohmann::json value_at(const std::string& path) {
  std::istringstream keys(path);
  std::string key;
  std::getline(keys, key, '/');
  const nlohmann::json file = nlohmann::json::parse(read(key, ".json"));
  const nlohmann::json* value = &file;
  while (std::getline(keys, key, '/')) {
    if (value->is_object()) {
      value = &value->at(key);
    } else if (std::isdigit(static_cast<unsigned char>(key.front())) != 0) {
      value = &value->at(std::stoul(key));
    } else {
      size_t index = 0;
      while (value->at(index).at("id") != key) ++index;
      value = &value->at(index);
    }
  }
  return *value;
}

/// The text as it is written.
inline std::string text_at(const std::string& path, const std::string& language = "en") {
  return value_at(path).at(language);
}

/// The longest part of a text that the program shows as it is written, without Markdown.
inline std::string quote(const std::string& path, const std::string& language = "en") {
  // The program replaces numbers from the run, lesson ids and list markers, and shows each paragraph by itself.
  static const std::regex kNotShownAsWritten(R"( *(\{[^}]*\}|L\d\d|(^|\n)(- |\d+\. )|\n) *)");
  std::string text = text_at(path, language);
  std::erase_if(text, [](char character) { return character == '*' || character == '`'; });
  const std::sregex_token_iterator parts(text.begin(), text.end(), kNotShownAsWritten, -1);
  std::string longest;
  std::for_each(parts, {}, [&](const std::ssub_match& part) {
    if (static_cast<size_t>(part.length()) > longest.size()) longest = part;
  });
  return longest;
}

/// Of a chapter such as "06". The first is its title.
inline std::vector<std::string> headings(const std::string& chapter, const std::string& language = "en") {
  std::istringstream lines(read(chapter, "." + language + ".md"));
  std::vector<std::string> found;
  bool is_code = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("```")) is_code = !is_code;
    if (!is_code && line.starts_with('#')) found.push_back(line.substr(line.find(' ') + 1));
  }
  return found;
}

}  // namespace lockstep::course_texts
