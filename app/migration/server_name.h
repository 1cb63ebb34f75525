// Earlier releases called the default Redis server zk1.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace lockstep::migration {

/// If a lesson, drill or challenge mentions zk1 anywhere, this lists that server in its "scenario" member, so that the
/// document keeps its meaning. Call it after the schema check.
nlohmann::json with_server_name(nlohmann::json document);

}  // namespace lockstep::migration
