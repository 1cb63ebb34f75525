#include "grade/adapt/inventory.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>

namespace lockstep::grade::adapt {
namespace {

Words list_in(const std::string& field) {
  Words words = split(field, ' ');
  std::erase(words, "");
  return words;
}

Parameter parameter_in(const std::string& field) {
  Words words = split(field, ' ');
  words.resize(3);
  Parameter parameter = {words[0], words[1], !words[2].empty()};
  if (words[2] == "unset") parameter.default_value = DefaultValue::kUnset;
  if (words[2] == "false") parameter.default_value = DefaultValue::kFalse;
  return parameter;
}

}  // namespace

std::vector<size_t> Inventory::closure(size_t file) const {
  std::vector<size_t> found = {file};
  for (size_t next = 0; next < found.size(); ++next) {
    for (const size_t used : files[found[next]].uses) {
      if (used < files.size() && std::find(found.begin(), found.end(), used) == found.end()) found.push_back(used);
    }
  }
  return found;
}

bool Inventory::reaches(size_t file, size_t other) const {
  const std::vector<size_t> all = closure(file);
  return std::find(all.begin(), all.end(), other) != all.end();
}

bool Inventory::mentions(size_t file, std::string_view text) const {
  const std::vector<size_t> all = closure(file);
  return std::any_of(all.begin(), all.end(), [&](size_t one) { return files[one].text.contains(text); });
}

Inventory read_inventory(const std::string& work_folder, bool java) {
  Inventory inventory;
  inventory.java = java;
  std::vector<SourceFile>& files = inventory.files;
  std::vector<Class>& classes = inventory.classes;
  for (Words& fields : read_records(work_folder + "/inventory")) {
    fields.resize(std::max<size_t>(fields.size(), 5));
    const std::string& kind = fields[0];
    if (kind == "file") {
      const std::string copy = work_folder + "/source-" + std::to_string(files.size());
      files.push_back({fields[1], fields[2], read_text(copy), list_in(fields[3])});
      for (const std::string& used : list_in(fields[4]))
        files.back().uses.push_back(std::strtoul(used.c_str(), nullptr, 10));
    }
    if (files.empty()) continue;
    if (kind == "import") files.back().imports.push_back(fields[1]);
    if (kind == "missing") files.back().missing_imports.push_back(fields[1]);
    if (kind == "class") classes.push_back({fields[1], files.size() - 1, list_in(fields[2]), list_in(fields[3])});
    if (classes.empty()) continue;
    if (kind == "field") classes.back().injected_fields.push_back(parameter_in(fields[1]));
    if (kind != "method") continue;
    Method method = {fields[1], list_in(fields[2]), fields[3], list_in(fields[4])};
    for (size_t i = 5; i < fields.size(); ++i) method.parameters.push_back(parameter_in(fields[i]));
    if (java && method.name == "main") files.back().flags.emplace_back("main");
    classes.back().methods.push_back(std::move(method));
  }
  return inventory;
}

std::vector<Words> read_records(const std::string& path) {
  std::vector<Words> records;
  std::ifstream in(path, std::ios::binary);
  for (std::string line; std::getline(in, line);) {
    if (line.ends_with('\r')) line.pop_back();
    records.push_back(split(line, '\t'));
  }
  return records;
}

std::string read_text(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

Words split(std::string_view text, char separator) {
  Words pieces;
  for (size_t start = 0; start <= text.size();) {
    const size_t end = std::min(text.find(separator, start), text.size());
    pieces.emplace_back(text.substr(start, end - start));
    start = end + 1;
  }
  return pieces;
}

std::string join(const Words& words, std::string_view separator) {
  std::string text;
  for (size_t i = 0; i < words.size(); ++i) text.append(i == 0 ? "" : separator).append(words[i]);
  return text;
}

bool contains(const Words& words, std::string_view word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

bool contains_any(const Words& words, const Words& wanted) {
  return std::find_first_of(words.begin(), words.end(), wanted.begin(), wanted.end()) != words.end();
}

bool has_any(const std::string& text, const Words& parts) {
  return std::any_of(parts.begin(), parts.end(), [&](const auto& part) { return text.contains(part); });
}

Words words_of(std::string_view identifier) {
  const auto upper = [&](size_t i) { return identifier[i] >= 'A' && identifier[i] <= 'Z'; };
  const auto lower = [&](size_t i) { return i < identifier.size() && identifier[i] >= 'a' && identifier[i] <= 'z'; };
  std::string spaced;
  for (size_t i = 0; i < identifier.size(); ++i) {
    if (i > 0 && upper(i) && (!upper(i - 1) || lower(i + 1))) spaced += ' ';
    spaced += upper(i) ? static_cast<char>(identifier[i] - 'A' + 'a') : lower(i) ? identifier[i] : ' ';
  }
  return list_in(spaced);
}

}  // namespace lockstep::grade::adapt
