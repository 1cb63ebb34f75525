#pragma once

#include <string_view>
#include <type_traits>
#include <variant>

#include "explore/unfolding.h"
#include "scenario/scenario.h"

namespace lockstep::explore {

/// The links that a search uses. With atomic links a client reconnects within one step, so its retries could not run
/// out meanwhile.
inline Links required_links(const scenario::Scenario& scenario, Links links) {
  const auto check = [&]<class Field>(std::string_view name, const Field& value) {
    if constexpr (std::is_same_v<Field, TimeUs>) {
      if (name == "retry_for_us" && value > 0) links = Links::kFull;
    }
  };
  for (const scenario::ClientSpec& client : scenario.clients)
    std::visit([&]<class Options>(const Options& options) { Options::each_field(options, check); }, client.options);
  return links;
}

}  // namespace lockstep::explore
