#include "scene/stage/stage_census.h"

#include <algorithm>
#include <cstdlib>

#include "trace/locks.h"

namespace lockstep::scene {
namespace {

using Entry = std::pair<std::string_view, size_t>;

bool earlier(const Entry& entry, std::string_view id) { return trace::ShorterFirst()(entry.first, id); }

/// The members in the table's order, and the table of their places there.
std::vector<Member> members_in_table_order(const trace::Snapshot& snapshot, std::vector<Entry>& by_id) {
  std::vector<Member> members;
  members.reserve(snapshot.clients.size());
  for (const auto& [id, row] : snapshot.clients) {
    by_id.emplace_back(id, members.size());
    members.push_back({.id = id, .row = &row});
  }
  return members;
}

size_t find_entry(const std::vector<Entry>& by_id, std::string_view id) {
  const auto found = std::lower_bound(by_id.begin(), by_id.end(), id, earlier);
  return found == by_id.end() || found->first != id ? by_id.size() : static_cast<size_t>(found - by_id.begin());
}

}  // namespace

Census census_of(const trace::Snapshot& snapshot, const scenario::Scenario& scenario) {
  Census census;
  census.truth = trace::truth_of(snapshot, scenario.lock_path);
  if (!scenario::has_lock(scenario)) census.truth.holders.clear();
  std::vector<Member> in_table = members_in_table_order(snapshot, census.by_id);
  const auto take = [&](size_t entry, const scenario::ClientSpec* spec) {
    Member& source = in_table[entry];
    if (source.id.empty()) return;  // taken already
    Member member = source;
    source.id = {};
    member.spec = spec;
    member.place = trace::place_of(trace::truth_for(census.truth, *member.row), member.id);
    census.by_id[entry].second = census.members.size();
    census.members.push_back(member);
  };
  for (const scenario::ClientSpec& spec : scenario.clients) {
    const size_t entry = find_entry(census.by_id, spec.id);
    if (entry < census.by_id.size()) take(entry, &spec);
  }
  for (size_t entry = 0; entry < in_table.size(); ++entry) take(entry, nullptr);
  return census;
}

const Member* member_named(const Census& census, std::string_view id) {
  const size_t entry = find_entry(census.by_id, id);
  return entry == census.by_id.size() ? nullptr : &census.members[census.by_id[entry].second];
}

bool has_independent_servers(const scenario::Scenario& scenario) {
  return std::all_of(scenario.servers.begin(), scenario.servers.end(),
                     [](const auto& server) { return server.replica_of.empty(); }) &&
         scenario::uses_redis(scenario);
}

bool any_client(const scenario::Scenario& scenario, bool recipes::Traits::*trait) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(),
                     [&](const auto& client) { return recipes::traits_of(client.options).*trait; });
}

}  // namespace lockstep::scene
