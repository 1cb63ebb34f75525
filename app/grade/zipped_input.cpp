#include "grade/zipped_input.h"

#include <filesystem>
#include <ostream>

#include "i18n/messages.h"
#include "platform/output.h"

namespace lockstep::grade {
namespace {

constexpr uint64_t kZippedFileBytesMax = 4 << 20;

}  // namespace

scenario::Result<std::vector<std::string>> list_zip(const std::string& path) {
  const auto files = archive::read_zip(path, kZippedFileBytesMax);
  if (!files) return files.problems();
  std::vector<std::string> names;
  for (const archive::ZipFile& file : files.value()) names.push_back(file.name);
  return names;
}

scenario::Result<std::string> unpack_input(const std::string& path, const std::string& scratch) {
  namespace fs = std::filesystem;
  fs::path zip = path;
  while (zip.has_relative_path() && !is_zip_file(zip.string())) zip = zip.parent_path();
  if (!zip.has_relative_path()) return path;
  const auto files = archive::read_zip(zip.string(), kZippedFileBytesMax);
  if (!files) return files.problems();
  const std::string member = zip == path ? "" : fs::path(path).lexically_relative(zip).generic_string();
  const std::string prefix = member.empty() ? "" : member + "/";
  std::error_code error;
  fs::create_directories(scratch, error);
  for (const archive::ZipFile& file : files.value()) {
    const bool is_named = file.name == member;
    if (!is_named && !file.name.starts_with(prefix)) continue;
    // A large jar or video does not keep the sources beside it from being graded.
    const bool matters = is_named || file.name.ends_with(".java") || file.name.ends_with(".py");
    if (!file.content && matters) return file.content.problems();
    if (!file.content) continue;
    const fs::path target =
        fs::path(scratch) / (is_named ? fs::path(member).filename() : fs::path(file.name.substr(prefix.size())));
    fs::create_directories(target.parent_path(), error);  // write_file() reports a failure.
    const auto problem = scenario::write_file(target.string(), [&](std::ostream& out) { out << file.content.value(); });
    if (problem && matters)
      return scenario::Problem{path, "", i18n::diagnostic("grade.zip.unwritable", file.name, problem->message)};
    if (is_named) return target.string();
  }
  return scratch;
}

}  // namespace lockstep::grade
