// A place in the user's code that explains a failure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "base/problem.h"
#include "grade/adaptation.h"
#include "i18n/language.h"

namespace lockstep::grade {

/// The client that a finding is about, as far as locating the finding needs it.
struct Suspect {
  enum class Doing : uint8_t {
    kNothing,
    kClaiming,
    kDeleting,
    kCreating,
    kWaiting,
    kOther,
    kLeaking,
    kGivingUp,
    kThrowing
  };

  Doing doing = Doing::kNothing;
  int port = 0;  ///< of its relay
  bool stayed_connected = false;
  OtherMethod method = {};   ///< that the case has called in place of the lock method
  bool has_watched = false;  ///< in its last call of the lock method
};

struct SourceFrame {
  std::string file;
  int line = 0;
  std::string function;
  std::string code;

  bool operator==(const SourceFrame&) const = default;
};

struct SourceLocation {
  /// kChange is the line that decided the failure. It comes after a result's other locations.
  enum class Kind : uint8_t { kWaiting, kClaim, kDelete, kCreate, kException, kRequest, kChange };

  Kind kind = Kind::kRequest;
  std::string client = {};
  std::string detail = {};               ///< the thread, the exception's type or the operation
  std::vector<SourceFrame> frames = {};  ///< innermost first; never empty
  /// The lines around the first frame, from `first_line` on.
  std::vector<std::string> listing = {};
  int first_line = 1;
};

/// A line of the user's code, with control characters escaped.
std::string shown_code(std::string_view line);
/// "ZkLock.java:42"
std::string place_of(const SourceFrame& frame);
/// The sentence that introduces the first frame.
std::string heading_of(const SourceLocation& location, i18n::Language language);
std::string caller_of(const SourceFrame& frame, i18n::Language language);
/// The heading, the line, and the callers.
std::vector<std::string> lines_of(const SourceLocation& location, i18n::Language language);
/// Without the listing.
nlohmann::ordered_json json_of(const SourceLocation& location);

/// Keeps the locations in a file beside the trace, or removes that file if there are none.
[[nodiscard]] std::optional<scenario::Problem> save_locations(const std::string& trace,
                                                              const std::vector<SourceLocation>& locations);
/// None if the file is missing or damaged. The source files that it names are not opened.
std::vector<SourceLocation> load_locations(const std::string& trace);

}  // namespace lockstep::grade
