// File paths as text. Windows accepts forward slashes, so paths are compared, split and shown with those everywhere.
#pragma once

#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>

namespace lockstep::base {

inline constexpr bool kWindowsPaths = std::filesystem::path::preferred_separator != '/';

/// With forward slashes. Unlike generic_string(), it keeps both slashes of //server/share.
inline std::string path_text(const std::filesystem::path& path) {
  std::string text = path.string();
  if (kWindowsPaths) std::replace(text.begin(), text.end(), '\\', '/');
  return text;
}

/// The same, with "." and ".." resolved.
inline std::string normal_path_text(const std::filesystem::path& path) {
  const std::string text = path_text(path.lexically_normal());
  const bool lost_slash = kWindowsPaths && path_text(path).starts_with("//") && !text.starts_with("//");
  return lost_slash ? "/" + text : text;
}

/// The characters that the name of a file cannot contain.
inline constexpr std::string_view kNotInFileName = kWindowsPaths ? "/\\:*?\"<>|" : "/";

/// Replaces those characters with dashes.
inline std::string valid_file_name(std::string name) {
  for (char& c : name) {
    if (kNotInFileName.contains(c)) c = '-';
  }
  return name;
}

}  // namespace lockstep::base
