// The classes and methods in a user's sources, as an inspector reports them. See README.md for the format.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::grade::adapt {

using Words = std::vector<std::string>;

constexpr std::string_view kConstructor = "<init>";

/// What an optional parameter's default is.
enum class DefaultValue : uint8_t { kOther, kUnset, kFalse };

struct Parameter {
  std::string type;  ///< "?" if Python code does not declare it
  std::string name;
  bool optional = false;
  DefaultValue default_value = DefaultValue::kOther;
};

struct Method {
  std::string name;
  Words flags = {};
  std::string result = {};
  Words calls = {};
  std::vector<Parameter> parameters = {};
};

struct Class {
  std::string name;  ///< qualified, with "$" before a nested class
  size_t file = 0;
  Words flags = {};
  Words bases = {};
  std::vector<Method> methods = {};
  std::vector<Parameter> injected_fields = {};

  std::string simple_name() const { return name.substr(name.find_last_of(".$") + 1); }
};

struct SourceFile {
  std::string path;
  std::string root;  ///< the folder that contains its outermost package
  std::string text;
  Words flags = {};
  std::vector<size_t> uses = {};
  Words imports = {};
  Words missing_imports = {};
};

struct Inventory {
  bool java = false;
  std::vector<SourceFile> files;
  std::vector<Class> classes;

  /// The file, followed by those that it uses directly or indirectly.
  std::vector<size_t> closure(size_t file) const;
  /// Whether `other` is in the closure.
  bool reaches(size_t file, size_t other) const;
  /// Whether the text occurs in the closure.
  bool mentions(size_t file, std::string_view text) const;
};

Inventory read_inventory(const std::string& work_folder, bool java);

/// The records of a tab-separated file; none if it is missing.
std::vector<Words> read_records(const std::string& path);
std::string read_text(const std::string& path);
/// Keeps empty pieces.
Words split(std::string_view text, char separator);
std::string join(const Words& words, std::string_view separator);
bool contains(const Words& words, std::string_view word);
bool contains_any(const Words& words, const Words& wanted);
/// Whether any of the parts occurs in the text.
bool has_any(const std::string& text, const Words& parts);
/// "tryZKLock" and "try_zk_lock" both give "try", "zk" and "lock".
Words words_of(std::string_view identifier);

}  // namespace lockstep::grade::adapt
