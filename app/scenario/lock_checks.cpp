// Validates the lock paths of a scenario and its clients.
#include <algorithm>
#include <optional>
#include <set>

#include "i18n/messages.h"
#include "recipes/paths.h"
#include "scenario/checks.h"
#include "scenario/locks.h"

namespace lockstep::scenario {
namespace {

constexpr size_t kLockPathBytesMax = 4096;

/// ZooKeeper's rules for a path, without the root and the server's own znodes.
bool is_lock_path(const std::string& path) {
  if (path.size() < 2 || path[0] != '/' || path.back() == '/') return false;
  if (path == "/zookeeper" || path.starts_with("/zookeeper/")) return false;
  size_t begin = 1;
  while (begin <= path.size()) {
    const size_t end = std::min(path.find('/', begin), path.size());
    const std::string name = path.substr(begin, end - begin);
    if (name.empty() || name == "." || name == "..") return false;
    begin = end + 1;
  }
  return std::all_of(path.begin(), path.end(),
                     [](char c) { return static_cast<unsigned char>(c) >= 0x20 && c != 0x7f; });
}

std::optional<Problem> lock_path_problem(const std::string& path, bool is_redis_key, const Place& place) {
  if (path.size() > kLockPathBytesMax) {
    return place.problem(i18n::diagnostic("error.scenario.lock_path_too_long", kLockPathBytesMax));
  }
  if (!is_lock_path(path)) return place.problem(i18n::diagnostic("error.scenario.lock_path", path));
  if (is_redis_key || zk::is_valid_path(path)) return std::nullopt;
  return place.problem(i18n::diagnostic("error.scenario.lock_path_character"));
}

std::optional<Problem> own_locks_problem(const ClientSpec& client, const Place& place) {
  const auto* several = std::get_if<recipes::MultiLockOptions>(&client.options);
  if (!client.lock_path.empty()) {
    const Place member = place.at("lock_path");
    if (several != nullptr) return member.problem(i18n::diagnostic("error.scenario.lock_path_and_locks"));
    if (!contends(client) || recipes::speaks_redis(client.options)) {
      return member.problem(i18n::diagnostic("error.scenario.own_lock_path", recipes::name_of(client.options)));
    }
    return lock_path_problem(client.lock_path, false, member);
  }
  std::set<std::string> seen;
  for (size_t index = 0; several != nullptr && index < several->locks.size(); ++index) {
    const std::string& path = several->locks[index];
    const Place element = place.at("options").at("locks").at(index);
    if (auto problem = lock_path_problem(path, false, element)) return problem;
    if (!seen.insert(path).second) return element.problem(i18n::diagnostic("error.scenario.repeated_lock", path));
  }
  return std::nullopt;
}

std::optional<Problem> first_lock_problem(const Draft& draft) {
  const Scenario& scenario = draft.scenario;
  if (auto problem = lock_path_problem(scenario.lock_path, uses_redis(scenario), draft.place.at("lock_path"))) {
    return problem;
  }
  for (size_t index = 0; index < scenario.clients.size(); ++index) {
    if (!has_own_locks(scenario.clients[index])) continue;
    if (auto problem = own_locks_problem(scenario.clients[index], draft.client_places[index].whole)) return problem;
  }
  const std::vector<std::string> locks = locks_of(scenario);
  const Place clients = draft.place.at("clients");
  if (locks.size() > kLocksMax) {
    return clients.problem(i18n::diagnostic("error.scenario.too_many_locks", locks.size(), kLocksMax));
  }
  for (const std::string& outer : locks) {
    for (const std::string& inner : locks) {
      if (!inner.starts_with(outer + "/")) continue;
      return clients.problem(i18n::diagnostic("error.scenario.nested_locks", inner, outer));
    }
  }
  return std::nullopt;
}

}  // namespace

void check_locks(const Draft& draft, std::vector<Problem>& problems) {
  if (const std::optional<Problem> problem = first_lock_problem(draft)) problems.push_back(*problem);
}

}  // namespace lockstep::scenario
