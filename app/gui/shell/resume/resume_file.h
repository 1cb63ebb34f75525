// The file that says where the user left off. Each feature has one member in it, called a part.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/problem.h"

namespace lockstep::gui::resume {

/// The part that says what is on the screen. The others hold work that can also wait in the background.
inline constexpr const char* kScreenPart = "screen";
/// A page's part is this and its name.
inline constexpr const char* kPagePartPrefix = "page/";

class ResumeFile {  // NOLINT(bugprone-exception-escape): nlohmann::json
 public:
  /// With an empty path, nothing is read or written.
  explicit ResumeFile(std::string path) : path_(std::move(path)) {}

  /// The parts, as an object. A file that cannot be understood is renamed, and the problem names the backup.
  scenario::Result<nlohmann::json> read();
  /// Writes the parts that have changed in this window, and keeps what other windows have written to the rest.
  /// A file that has gone gets all parts. `closing`: writes the screen and every part that this window has ever
  /// changed, so that the next start continues this window.
  [[nodiscard]] std::optional<scenario::Problem> write(const nlohmann::json& parts, bool closing);

 private:
  std::string path_;
  nlohmann::json known_ = nlohmann::json::object();  ///< the parts as this window last read or wrote them
  std::set<std::string> own_parts_ = {kScreenPart};  ///< what closing writes
};

/// Removes the screen, the pages and open predictions from the file, but keeps the homework and the sandbox.
[[nodiscard]] std::optional<scenario::Problem> forget_place(const std::string& path);

}  // namespace lockstep::gui::resume
