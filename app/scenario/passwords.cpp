#include "scenario/passwords.h"

#include <map>
#include <string>
#include <variant>

#include "recipes/console.h"
#include "recipes/passwords.h"
#include "recipes/traits.h"

namespace lockstep::scenario {

Scenario with_masked_passwords(Scenario scenario) {
  std::map<std::string, size_t> numbers;  // by credentials, from 1
  for (ClientSpec& client : scenario.clients) {
    auto* console = std::get_if<recipes::ConsoleOptions>(&client.options);
    if (console == nullptr) continue;
    for (std::string& command : console->commands) {
      std::string mask(recipes::kPasswordMask);
      const auto request = recipes::request_of(command);
      if (request && request->op == zk::Op::kAddAuth) {
        const size_t number = numbers.try_emplace(request->acl.front().id.id, numbers.size() + 1).first->second;
        if (number > 1) mask += std::to_string(number);
      }
      command = recipes::masked_command(command, mask);
    }
  }
  return scenario;
}

bool has_passwords(const Scenario& scenario) { return with_masked_passwords(scenario) != scenario; }

bool has_masked_hash(const Scenario& scenario) {
  const std::string masked_hash = ":" + std::string(recipes::kPasswordMask) + ":";
  for (const ClientSpec& client : scenario.clients) {
    for (const std::string& command : recipes::traits_of(client.options).commands) {
      for (size_t at = command.find(masked_hash); at != std::string::npos; at = command.find(masked_hash, at + 1)) {
        const size_t entry = command.find_last_of(" ,;", at) + 1;
        if (std::string_view(command).substr(entry).starts_with("digest:")) return true;
      }
    }
  }
  return false;
}

}  // namespace lockstep::scenario
