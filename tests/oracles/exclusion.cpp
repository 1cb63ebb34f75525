#include "oracles/exclusion.h"

#include <map>

#include "oracles/clients.h"

namespace lockstep::oracles {
namespace {

/// The clients that claim one lock or work under it.
struct Users {
  int readers = 0;
  int writers = 0;
};

}  // namespace

Expectation exclusion_at(const trace::Trace& run, const trace::Snapshot& now) {
  std::map<std::string, Users> users;
  int unlocked_workers = 0;
  for (const auto& [id, row] : now.clients) {
    const bool uses_all = row.belief == trace::Belief::kHolding || row.works;
    if (row.process == trace::Process::kCrashed || (!uses_all && row.locks_held == 0)) continue;
    if (options_as<recipes::NoLockOptions>(spec_in(run, id)) != nullptr) ++unlocked_workers;
    std::vector<std::string> locks = locks_wanted(run, id);
    if (!uses_all) locks.resize(static_cast<size_t>(row.locks_held));
    const auto* queue = options_as<recipes::FairLockOptions>(spec_in(run, id));
    const bool reads = queue != nullptr && queue->access == recipes::Access::kRead;
    for (const std::string& lock : locks) ++(reads ? users[lock].readers : users[lock].writers);
  }
  Expectation expected;
  if (unlocked_workers > 1) expected.raise(Truth::kDoubtful, "several work without a lock");
  for (const auto& [lock, count] : users) {
    const int places = count.writers + (count.readers > 0 ? 1 : 0);
    if (places > permits_of(run)) expected.raise(Truth::kBroken, "too many use a lock");
  }
  return expected;
}

}  // namespace lockstep::oracles
