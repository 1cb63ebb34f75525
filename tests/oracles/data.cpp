#include "oracles/data.h"

#include <algorithm>
#include <stdexcept>

#include "oracles/clients.h"

namespace lockstep::oracles {
namespace {

bool is_amount(const std::string& change) { return change.starts_with('+') || change.starts_with('-'); }

std::optional<int64_t> as_number(const std::string& text) {
  if (text.empty() || text.find_first_not_of("-0123456789") != std::string::npos) return std::nullopt;
  return std::stoll(text);
}

}  // namespace

Data data_in(const scenario::Scenario& played) {
  Data data = played.resource.tasks.empty() ? Data::kNone : Data::kSome;
  for (const scenario::ClientSpec& client : played.clients) {
    if (!client.job.writes.empty()) return Data::kSome;
    const auto* watcher = options_as<recipes::ConfigWatchOptions>(client);
    if (watcher == nullptr) continue;
    if (std::any_of(watcher->changes.begin(), watcher->changes.end(), is_amount)) return Data::kSome;
    data = std::max(data, Data::kCopies);
  }
  return data;
}

DataOracle::DataOracle(const trace::Trace& run)
    : run_(run),
      right_value_(run.header().scenario.resource.initial_value),
      right_number_(as_number(run.header().scenario.lock_data)) {}

void DataOracle::read(const trace::Event& event, const trace::Snapshot& now) {
  using Kind = trace::EventKind;
  const trace::EventData& data = event.data;
  const bool edits = data.what == "setData" && data.path == run_.lock_path();
  if (event.kind == Kind::kStarted) editors_.erase(event.lane);
  if (event.kind == Kind::kSent && edits && now.clients.contains(event.lane)) {
    editors_[event.lane].sent = now.clients.at(event.lane).rounds_done;
    editors_[event.lane].version = now.clients.at(event.lane).token;
  }
  if (event.kind == Kind::kCommitted && edits) read_edit(data.peer, now);
  if (event.kind == Kind::kResourceRead && data.what != "known") reads_[data.peer].push_back(data.value);
  if (event.kind == Kind::kWriteAccepted) read_write(event, now);
  if (event.kind == Kind::kWriteRefused && !data.stale) expected_.raise(Truth::kDoubtful, "a valid write is rejected");
  if (event.kind == Kind::kResourceRead && data.what == "claim refused")
    expected_.raise(Truth::kDoubtful, "a token is rejected, perhaps the holder's");
  if (event.kind == Kind::kTaskChanged) read_task(now.tasks.at(data.path));
}

void DataOracle::read_write(const trace::Event& event, const trace::Snapshot& now) {
  const scenario::ClientSpec& writer = spec_in(run_, event.data.peer);
  const trace::LedgerRow& write = now.ledger.rbegin()->second;
  if (writer.job.sum == recipes::Sum::kNone) {
    right_value_ = write.value;
    const Truth truth = writer.job.writes.empty() ? Truth::kDoubtful : Truth::kBroken;  // Followers have no such job.
    if (write.stale) expected_.raise(truth, "a stale plain write is accepted");
    if (write.repeated) expected_.raise(truth, "a plain write is accepted twice");
  } else if (!write.repeated) {
    right_value_ += change_in(event);
  }
  const int64_t value = now.resources.at(write.resource).value;
  if (value == right_value_) return;
  expected_.raise(Truth::kBroken, "the value is wrong");
}

/// A client's requests arrive in order, so its last read is the one that it has added to.
int64_t DataOracle::change_in(const trace::Event& write) const {
  const scenario::ClientSpec& writer = spec_in(run_, write.data.peer);
  int64_t change = write.data.value;
  if (writer.job.sum == recipes::Sum::kByClient) {
    const auto* queue = options_as<recipes::FairLockOptions>(writer);
    const size_t token_checks = queue != nullptr && queue->check_in_client ? 1 : 0;
    const std::vector<int64_t>& reads = reads_.at(write.data.peer);
    change -= reads.at(reads.size() - 1 - token_checks);
  }
  if (std::count(writer.job.writes.begin(), writer.job.writes.end(), change) > 0) return change;
  throw std::logic_error("the scenario has no change of " + std::to_string(change));
}

void DataOracle::read_edit(const std::string& client, const trace::Snapshot& now) {
  const auto* watcher = options_as<recipes::ConfigWatchOptions>(spec_in(run_, client));
  if (watcher == nullptr) return;
  Editor& editor = editors_[client];
  const std::string& change = watcher->changes.at(static_cast<size_t>(editor.sent));
  const std::string& text = now.znodes.at(run_.lock_path()).data;
  const bool is_new = editor.sent >= editor.applied;
  editor.applied = editor.sent + 1;
  if (!is_amount(change) || !right_number_) {
    const bool was_usable =
        right_number_ || watcher->uses == recipes::Uses::kOwnShards;  // Else it is read, not adopted.
    if (watcher->any_version && now.znodes.at(run_.lock_path()).stat.version != editor.version + 1) {
      expected_.raise(was_usable ? Truth::kBroken : Truth::kDoubtful, "unread znode data is overwritten");
    }
    right_number_ = as_number(text);
    return;
  }
  if (is_new) *right_number_ += std::stoll(change);
  if (as_number(text) == right_number_) return;
  expected_.raise(Truth::kBroken, "the znode's number is wrong");
}

void DataOracle::read_task(const trace::TaskRow& task) {
  if (task.bills > 1) expected_.raise(Truth::kBroken, "a task is billed twice");
  if (task.bills == 0 && task.state == trace::TaskState::kSucceeded) {
    expected_.raise(Truth::kBroken, "a task is finished without a bill");
  }
}

}  // namespace lockstep::oracles
