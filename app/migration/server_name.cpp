#include "migration/server_name.h"

#include <nlohmann/json.hpp>
#include <string>

namespace lockstep::migration {

nlohmann::json with_server_name(nlohmann::json document) {
  constexpr const char* kServer = "zk1";
  const auto scenario = document.find("scenario");
  if (scenario == document.end() || !scenario->is_object() || scenario->contains("servers")) return document;
  const std::string text = document.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (text.contains(kServer)) (*scenario)["servers"] = nlohmann::json::array({kServer});
  return document;
}

}  // namespace lockstep::migration
