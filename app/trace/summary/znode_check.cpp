#include "trace/summary/znode_check.h"

#include <algorithm>

#include "recipes/plan.h"

namespace lockstep::trace {
namespace {

/// Of "+10" or "-10"; nullopt for a change that sets new data.
std::optional<int64_t> amount_of(std::string_view change) {
  if (change.starts_with('+')) return recipes::number_in(change.substr(1));
  return change.starts_with('-') ? recipes::number_in(change) : std::nullopt;
}

bool changes_by_amount(const ClientPlan& plan) {
  return std::any_of(plan.changes.begin(), plan.changes.end(),
                     [](const std::string& change) { return amount_of(change).has_value(); });
}

}  // namespace

ZnodeCheck::ZnodeCheck(CheckInput input)
    : in_(input),
      has_editors_(in_.plans.any([](const ClientPlan& plan) { return !plan.changes.empty(); })),
      has_consoles_(in_.plans.any([](const ClientPlan& plan) { return plan.traits.is_console; })),
      applies_(in_.plans.any(changes_by_amount)),
      value_(recipes::number_in(in_.scenario().lock_data)),
      expected_(value_) {}

void ZnodeCheck::read(int64_t index) {
  const EventKind kind = in_.run.kind_at(index);
  const bool changes_nodes =
      kind == EventKind::kCommitted || kind == EventKind::kSessionExpired || kind == EventKind::kSessionClosed;
  if (has_consoles_ && changes_nodes) follow_lock_nodes(in_.run.event(index));
  if (!has_editors_) return;
  if (kind == EventKind::kStarted) edits_.erase(in_.run.lane_at(index));  // A new process makes its changes again.
  if (kind == EventKind::kLine) read_line(in_.run.event(index));
  if (kind != EventKind::kCommitted) return;
  const Event commit = in_.run.event(index);
  const ZnodeRow* node = find(in_.now().znodes, in_.run.lock_path());
  if (node != nullptr && node->stat.mzxid == commit.data.zxid) read_commit(commit, *node);
}

void ZnodeCheck::follow_lock_nodes(const Event& event) {
  const EventData& data = event.data;
  if (event.kind == EventKind::kCommitted && in_.plans.of(data.peer).traits.is_console) {
    const auto own = lock_nodes_.find(data.peer);
    const bool writes = data.what == zk::name_of(zk::Op::kSetData) || data.what == zk::name_of(zk::Op::kMulti);
    if (writes && own != lock_nodes_.end() && own->second.is_gone)
      in_.harms.add({.kind = HarmKind::kStaleWrite, .clients = {data.peer}, .cause = Cause::kUncheckedNode},
                    event.index);
    const ZnodeRow* node = data.what == zk::name_of(zk::Op::kCreate) ? find(in_.now().znodes, data.path) : nullptr;
    if (node != nullptr && !node->owner.empty() && zk::parent_of(data.path) == in_.run.lock_path())
      lock_nodes_[data.peer] = {data.path};
  }
  for (auto& [client, node] : lock_nodes_) node.is_gone = find(in_.now().znodes, node.path) == nullptr;
}

void ZnodeCheck::read_line(const Event& line) {
  const ClientRow* row = find(in_.now().clients, line.lane);
  if (row == nullptr || line.data.what != "publish") return;
  const auto number = static_cast<size_t>(row->rounds_done);
  Edit& edit = edits_[line.lane];
  edit = {.number = number, .read_version = row->token, .is_applied = edit.is_applied && edit.number == number};
}

void ZnodeCheck::read_commit(const Event& commit, const ZnodeRow& node) {
  const std::string& writer = commit.data.peer;
  const ClientPlan& plan = in_.plans.of(writer);
  const auto edit = edits_.find(writer);
  const bool is_planned = edit != edits_.end() && edit->second.number < plan.changes.size();
  const std::optional<int64_t> amount = is_planned ? amount_of(plan.changes[edit->second.number]) : std::nullopt;
  const std::optional<int64_t> value = recipes::number_in(node.data);
  std::optional<HarmKind> harm;
  if (amount && value && value_ && expected_) {
    const int64_t change = edit->second.is_applied ? 0 : *amount;
    expected_ = recipes::added(*expected_, change);
    if (*value != recipes::added(*value_, change))
      harm = edit->second.is_applied ? HarmKind::kRepeatedZnodeUpdate : HarmKind::kLostZnodeUpdate;
  } else {
    expected_ = value;
    const bool is_blind =
        is_planned && plan.behavior.writes_any_version && !last_writer_.empty() && last_writer_ != writer;
    if (is_blind && node.stat.version > edit->second.read_version + 1) harm = HarmKind::kOverwrittenZnode;
  }
  if (harm) {
    in_.harms.add({.kind = *harm,
                   .clients = {writer},
                   .other = last_writer_,
                   .expected = expected_.value_or(0),
                   .value = value.value_or(0)},
                  commit.index);
  }
  if (is_planned) edit->second.is_applied = true;
  value_ = value;
  last_writer_ = writer;
}

}  // namespace lockstep::trace
