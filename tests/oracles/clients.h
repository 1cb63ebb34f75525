// What the oracles need to know about a client from its scenario.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "scenario/client_spec.h"
#include "scenario/locks.h"
#include "trace/trace.h"

namespace lockstep::oracles {

inline const scenario::ClientSpec& spec_in(const trace::Trace& run, const std::string& client) {
  return scenario::spec_of(run.header().scenario, client);
}

/// Its options if they are of this type or derive from it, or else nullptr.
template <class Options>
const Options* options_as(const scenario::ClientSpec& spec) {
  return std::visit(
      [](const auto& options) -> const Options* {
        if constexpr (std::is_base_of_v<Options, std::decay_t<decltype(options)>>) return &options;
        return nullptr;
      },
      spec.options);
}

/// In the order of acquisition. Empty for a recipe without a lock.
inline std::vector<std::string> locks_wanted(const trace::Trace& run, const std::string& client) {
  const scenario::ClientSpec& spec = spec_in(run, client);
  if (!scenario::contends(spec)) return {};
  return scenario::locks_of(run.header().scenario, spec);
}

inline int permits_of(const trace::Trace& run) {
  const scenario::Scenario& played = run.header().scenario;
  return options_as<recipes::SemaphoreOptions>(played.clients.front()) == nullptr ? 1 : std::stoi(played.lock_data);
}

}  // namespace lockstep::oracles
