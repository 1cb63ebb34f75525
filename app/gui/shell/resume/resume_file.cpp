#include "gui/shell/resume/resume_file.h"

#include <filesystem>
#include <ostream>

#include "base/paths.h"
#include "gui/study/open_predictions.h"
#include "i18n/messages.h"
#include "migration/format_version.h"
#include "migration/resume.h"
#include "platform/output.h"
#include "platform/shared_file.h"
#include "scenario/reading.h"

namespace lockstep::gui::resume {
namespace {

constexpr const char* kResumeVersionKey = "lockstep_resume";
constexpr int kResumeVersion = 1;

scenario::Result<nlohmann::json> load_parts(const std::string& path) {
  std::error_code error;
  if (path.empty() || !std::filesystem::exists(path, error)) return nlohmann::json::object();
  const auto bytes = scenario::read_file(path);
  if (!bytes) return bytes.problems();
  auto parsed = scenario::parse_json(bytes.value(), path);
  if (!parsed) return parsed;
  nlohmann::json& parts = parsed.value();
  if (auto newer = migration::newer_format_problem(parts, kResumeVersionKey, kResumeVersion, {path, ""})) return *newer;
  if (!parts.contains(kResumeVersionKey) || parts.at(kResumeVersionKey) != kResumeVersion)
    return scenario::Problem{path, "", i18n::diagnostic("resume.wrong_format", kResumeVersion)};
  parts.erase(kResumeVersionKey);
  migration::convert_resume_parts(parts);
  return parsed;
}

}  // namespace

scenario::Result<nlohmann::json> ResumeFile::read() {
  auto parts = load_parts(path_);
  if (parts) {
    known_ = parts.value();
    return parts;
  }
  scenario::Problem problem = parts.problems().front();
  const std::string backup =
      scenario::free_name(base::path_text(std::filesystem::path(path_).replace_extension(".unread.json")));
  std::error_code error;
  platform::rename_file(path_, backup, error);
  if (!error) problem.message += i18n::diagnostic("error.file_moved", backup);
  return problem;
}

std::optional<scenario::Problem> ResumeFile::write(const nlohmann::json& parts, bool closing) {
  if (path_.empty() || (!closing && parts == known_)) return std::nullopt;
  const auto loaded = load_parts(path_);
  nlohmann::json all = loaded ? loaded.value() : known_;
  const bool is_empty = all.empty();
  for (const auto& [name, part] : parts.items()) {
    const bool changed = known_.value(name, nlohmann::json()) != part;
    if (changed && part.is_null()) all.erase(name);
    if (changed) own_parts_.insert(name);
    const bool is_due = changed || is_empty || (closing && own_parts_.contains(name));
    if (is_due && !part.is_null()) all[name] = part;
  }
  all[kResumeVersionKey] = kResumeVersion;
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(path_).parent_path(), error);  // If not, writing says why.
  auto problem = scenario::write_file(path_, [&](std::ostream& out) {
    out << all.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) << "\n";
  });
  if (!problem) known_ = parts;
  return problem;
}

std::optional<scenario::Problem> forget_place(const std::string& path) {
  ResumeFile file(path);
  auto parts = file.read();
  if (!parts) return std::nullopt;  // It has been moved aside.
  for (const auto& [name, part] : parts.value().items()) {
    if (name == kScreenPart || name.starts_with(kPagePartPrefix) || name.starts_with(kOpenPredictionsPrefix))
      part = nullptr;
  }
  return file.write(parts.value(), false);
}

}  // namespace lockstep::gui::resume
