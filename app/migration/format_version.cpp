#include "migration/format_version.h"

#include <nlohmann/json.hpp>

#include "i18n/messages.h"

namespace lockstep::migration {

std::optional<scenario::Problem> newer_format_problem(const nlohmann::json& root, const std::string& key,
                                                      int64_t current, const scenario::Place& place) {
  const auto version = root.find(key);
  if (version == root.end() || !version->is_number_integer() || *version <= current) return std::nullopt;
  return place.at(key).problem(i18n::diagnostic("error.progress.newer_version", version->dump(), current));
}

}  // namespace lockstep::migration
