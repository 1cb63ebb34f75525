#include "explore/relabeling.h"

#include <algorithm>
#include <string_view>

#include "recipes/guid.h"
#include "recipes/shelf.h"

namespace lockstep::explore {
namespace {

constexpr uint32_t kAttemptsAtOnce = 16;
constexpr uint32_t kAttemptsMax = 1u << 12;
constexpr size_t kGuidLength = 36;
constexpr std::string_view kBeforeGuid = "_c_";

bool is_guid(std::string_view text) {
  constexpr std::string_view kForm = "00000000-0000-0000-0000-000000000000";
  return text.size() == kGuidLength && std::equal(text.begin(), text.end(), kForm.begin(),
                                                  [](char one, char form) { return (one == '-') == (form == '-'); });
}

}  // namespace

Identities::Identities(const scenario::Scenario& scenario, uint32_t started) {
  uint32_t starts = std::max(started, 1u);
  for (const scenario::AllowedFault& fault : scenario.faults) {
    if (fault.action == scenario::Action::kRestart) starts += static_cast<uint32_t>(fault.at_most);
  }
  int32_t semaphore_locks = 0;
  for (const scenario::ClientSpec& client : scenario.clients) {
    const auto* semaphore = std::get_if<recipes::SemaphoreOptions>(&client.options);
    if (semaphore != nullptr) semaphore_locks = std::max(semaphore_locks, 2 * semaphore->rounds);
  }
  for (uint32_t client = 0; client < scenario.clients.size(); ++client) {
    ids_.push_back(scenario.clients[client].id);
    std::vector<Start>& own = starts_.emplace_back();
    const auto add = [&](uint64_t seed) {
      owners_[seed] = {client, static_cast<uint32_t>(own.size())};
      own.push_back({.seed = seed});
    };
    for (uint32_t start = 0; start < starts; ++start) {
      const uint64_t seed = scenario::guid_seed_of(scenario, scenario.clients[client], start + 1);
      add(seed);
      for (int32_t lock = 0; lock < semaphore_locks; ++lock) add(recipes::Semaphore::lock_seed(seed, lock));
    }
  }
}

void Identities::learn_attempts(uint32_t end) {
  for (const auto& [seed, owner] : owners_) {
    std::vector<std::string>& guids = starts_[owner.client][owner.incarnation].guids;
    for (uint32_t attempt = attempts_; attempt < end; ++attempt) {
      guids.push_back(recipes::guid_of(seed, attempt));
      guids_[guids.back()] = {owner, attempt};
    }
  }
  attempts_ = end;
}

uint32_t Identities::client_of(const std::string& id) const {
  return static_cast<uint32_t>(std::find(ids_.begin(), ids_.end(), id) - ids_.begin());
}

const std::string& Identities::guid_in(const Places& places, const std::string& guid) {
  auto known = guids_.find(guid);
  for (; known == guids_.end(); known = guids_.find(guid)) {
    if (attempts_ >= kAttemptsMax) return guid;  // It comes from the scenario, not from a client.
    learn_attempts(attempts_ + kAttemptsAtOnce);
  }
  const auto& [owner, attempt] = known->second;
  return starts_[places[owner.client]][owner.incarnation].guids[attempt];
}

uint64_t Identities::seed_in(const Places& places, uint64_t seed) const {
  const auto owner = owners_.find(seed);
  return owner == owners_.end() ? seed : starts_[places[owner->second.client]][owner->second.incarnation].seed;
}

void Relabeling::text(Stands member, std::string& text) {
  if (member == Stands::kClientId) {
    const uint32_t client = identities_.client_of(text);
    if (client < identities_.clients()) text = identities_.id(places_[client]);
    return;
  }
  if (is_guid(text)) {  // as the value of a Redis lock
    text = identities_.guid_in(places_, text);
    return;
  }
  const size_t at = text.rfind(kBeforeGuid);
  if (at == std::string::npos) return;
  const size_t begin = at + kBeforeGuid.size();
  if (!is_guid(std::string_view(text).substr(begin, kGuidLength))) return;
  text.replace(begin, kGuidLength, identities_.guid_in(places_, text.substr(begin, kGuidLength)));
}

void Relabeling::reorder(sim::Server& server) const {
  reorder_by_place(server.connections);
  reorder_by_place(server.tracker);
  reorder_by_place(server.database.sessions);
  trim(server);
}

void Relabeling::reorder(sim::RedisNode& node) const { reorder_by_place(node.connections); }

void trim(sim::Server& server) {
  while (!server.tracker.empty() && server.tracker.back() == sim::Tracked{}) server.tracker.pop_back();
  while (!server.database.sessions.empty() && server.database.sessions.back() == 0) server.database.sessions.pop_back();
}

}  // namespace lockstep::explore
