#include "grade/rules.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "grade/adapter_notes.h"
#include "grade/diagnosis/diagnosis.h"
#include "i18n/messages.h"

namespace lockstep::grade {
namespace {

using i18n::both;
using trace::EventKind;

Finding fatal_for(const std::string& client, i18n::Text what) {
  return {.what = std::move(what), .event = {client}, .fatal = true, .fix = ""};
}

Finding with_fix(Finding finding, std::string_view fix, std::string_view lesson = {}) {
  finding.fix = fix;
  finding.lesson = lesson;
  return finding;
}

std::optional<Finding> find_protocol_error(const Contender& one) {
  const live::ExternalClient& client = one.client;
  const live::LockClaim& claim = client.claim();
  const std::string& id = client.id();
  if (client.program().flooded())
    return fatal_for(id, both("grade.found.output_flood", id, live::ExternalProgram::kOutputMegabytesMax));
  if (client.traffic().malformed) return fatal_for(id, both("grade.found.malformed", id));
  if (one.floods) return Finding{.what = both("grade.found.request_flood", id), .event = {id}, .fix = ""};
  if (!claim.bad_line.empty()) return fatal_for(id, both("grade.found.bad_token", id, claim.bad_line));
  // Another method than the lock method may be a stub, or fail before it connects.
  if (!client.traffic().sessions.empty() || one.evidence.uses_other_method) return std::nullopt;
  if (claim.acquired || claim.done) return fatal_for(id, both("grade.found.never_connected", id));
  if (client.finished()) return fatal_for(id, both("grade.found.exited_unconnected", id, client.program().ending()));
  return std::nullopt;
}

std::optional<Finding> find_early_end(const Contender& one, const Case& test) {
  const live::ExternalClient& client = one.client;
  const live::LockClaim& claim = client.claim();
  const std::string& id = client.id();
  if (client.stopped() || !client.finished() || claim.told_to_release || one.resumed) return std::nullopt;
  if (test.may_give_up.contains(id) && (!claim.acquired || claim.lost)) return std::nullopt;
  if (claim.acquired) return Finding{.what = both("grade.found.early_release", id), .event = {id}, .fix = ""};
  const bool waited = !one.disconnected && one.history.waited_us() >= kShortestTimeout;
  Finding found = {
      .what = both("grade.found.gave_up", id), .event = {id}, .may_be_timeout = waited, .blames_giving_up = true};
  if (claim.done) return found;
  found.what = both("grade.found.exited", id, client.program().ending());
  found.event.kind = EventKind::kFailed;
  return found;
}

/// A stopped holder keeps the lock for as long as its session lives.
bool holds_lock(const Testbed& bed, const Contender& one) {
  return one.client.claim().holds && (!one.client.stopped() || bed.awaits_expiry(one));
}

std::optional<Finding> find_overlap(const Testbed& bed) {
  const Contender* first = nullptr;
  for (const Contender& one : bed.contenders()) {
    const Contender* second = &one;
    if (!holds_lock(bed, one)) continue;
    if (first == nullptr) {
      first = second;
      continue;
    }
    if (second->client.claim().acquired_us < first->client.claim().acquired_us) std::swap(first, second);
    return diagnosis::explain_overlap(bed, *first, *second);
  }
  return std::nullopt;
}

/// A node that the client no longer uses and has not deleted; empty if there is none.
std::string orphan_of(const live::ExternalClient& client, const live::Truth& truth) {
  std::vector<std::string> owned;
  for (const auto& [path, node] : truth.nodes()) {
    if (client.owns(node.stat.ephemeral_owner)) owned.push_back(path);
  }
  for (const std::string& path : owned) {
    if (client.claim().done || client.claim().told_to_release || (owned.size() > 1 && path != client.node()))
      return path;
  }
  return {};
}

/// The owner's orphaned node, which has kept the waiter from the lock.
std::optional<Finding> find_orphan(const Testbed& bed, const Contender& owner, const Contender& waiter) {
  const live::ExternalClient& client = owner.client;
  const std::string orphan = orphan_of(client, bed.truth());
  if (orphan.empty()) return std::nullopt;
  Finding found = {.what = &owner == &waiter ? both("grade.found.own_orphan", client.id(), orphan)
                                             : both("grade.found.orphan", waiter.client.id(), orphan, client.id()),
                   .event = {client.id()}};
  found.blames_create = owner.confirmed.count(orphan) == 0 || (!client.node().empty() && orphan != client.node());
  if (found.blames_create && !client.node().empty())
    found.what = both("grade.two_sentences", found.what, both("grade.fact.created_twice", client.id()));
  if (found.blames_create && owner.confirmed.contains(orphan)) return with_fix(found, "grade.fix.create_once", "L03");
  if (found.blames_create) return with_fix(found, "grade.fix.find_node", "L15");
  if (client.claim().told_to_release && !owner.disconnected) return with_fix(found, "grade.fix.release", "L03");
  if (client.claim().told_to_release) return with_fix(found, "grade.fix.retry_delete", "L15");
  if (diagnosis::missed_predecessor(owner)) return with_fix(found, "grade.fix.vanished", "L09");
  return with_fix(found, "grade.fix.clean_up", "L14");
}

/// A client that timed out on a lock that nobody holds is not at fault if it waited behind another's orphan.
std::optional<Finding> find_cause_of_timeout(const Testbed& bed, const Contender& waiter) {
  const auto& all = bed.contenders();
  if (std::any_of(all.begin(), all.end(), [&](const Contender& one) { return holds_lock(bed, one); }))
    return std::nullopt;
  for (const Contender& owner : all) {
    if (&owner == &waiter || !bed.is_idle(owner)) continue;
    if (auto found = find_orphan(bed, owner, waiter)) return found;
  }
  return std::nullopt;
}

/// What a stuck client is waiting for, if its packets show that it can never come.
std::optional<Finding> hopeless_wait(const Testbed& bed, const Contender& one) {
  const live::ExternalClient& client = one.client;
  const std::string& id = client.id();
  const std::set<std::string>& watches = client.traffic().watches;
  const auto waits = [&](i18n::Text what) { return Finding{.what = std::move(what), .event = {id}}; };
  for (const std::string& path : watches) {
    if (bed.truth().has(path)) continue;
    if (!bed.was_deleted(path)) return with_fix(waits(both("grade.found.unknown_watch", id, path)), "");
    return with_fix(waits(both("grade.found.dead_watch", id, path)), "grade.fix.vanished", "L09");
  }
  if (const std::string& path = one.history.ignored_deletion(); !path.empty())
    return with_fix(waits(both("grade.found.lost_notification", id, path)), "grade.fix.early", "L11");
  for (const auto& [path, node] : bed.truth().nodes()) {
    const bool is_lost = client.owns(node.stat.ephemeral_owner) && one.confirmed.count(path) == 0;
    if (!is_lost || (watches.count(path) == 0 && !bed.polls(one))) continue;
    Finding found = with_fix(waits(both("grade.found.own_orphan", id, path)), "grade.fix.find_node", "L15");
    found.blames_create = true;
    return found;
  }
  for (const std::string& path : watches) {
    if (client.owns(bed.truth().stat_of(path).ephemeral_owner))
      return with_fix(waits(both("grade.found.own_watch", id, path)), "grade.fix.predecessor");
  }
  if (!watches.empty() || one.evidence.uses_add_watch || one.history.restored_watches() || bed.polls(one))
    return std::nullopt;
  if (bed.contenders().size() == 1 && !one.disconnected) return std::nullopt;
  return waits(both("grade.found.no_watch", id, kProgressPatience / kSecond));
}

}  // namespace

bool timed_out(const Testbed& bed, const Contender& one) {
  const live::ExternalClient& client = one.client;
  if (!client.finished() || client.claim().acquired || client.stopped() || one.disconnected) return false;
  return one.history.waited_us() >= kShortestTimeout && !one.history.woken() &&
         std::any_of(bed.contenders().begin(), bed.contenders().end(),
                     [&](const Contender& other) { return holds_lock(bed, other); });
}

std::optional<Finding> find_violation(const Testbed& bed, const Case& test) {
  for (const Contender& one : bed.contenders()) {
    if (auto found = find_protocol_error(one)) return found;
  }
  if (const auto& deleted = bed.foreign_delete()) {
    const bool adopted = std::any_of(bed.contenders().begin(), bed.contenders().end(), [&](const Contender& one) {
      return one.client.id() == deleted->client && diagnosis::has_adopted(one, deleted->path);
    });
    return with_fix({.what = both("grade.found.foreign_delete", deleted->client, deleted->path, deleted->owner),
                     .event = {deleted->client, EventKind::kCommitted}},
                    adopted ? "grade.fix.unique_tag" : "grade.fix.own_node", "L16");
  }
  for (const Contender& one : bed.contenders()) {
    auto found = find_early_end(one, test);
    if (found) return found->may_be_timeout ? find_cause_of_timeout(bed, one).value_or(*found) : found;
  }
  if (auto found = find_overlap(bed)) return found;
  return test.checks_tokens ? check_token_order(bed) : std::nullopt;
}

Finding explain_stall(const Testbed& bed, const Contender& one) {
  const live::ExternalClient& client = one.client;
  const std::string& id = client.id();
  const TimeUs seconds = kProgressPatience / kSecond;
  if (client.traffic().sessions.empty()) return fatal_for(id, both("grade.found.never_connected", id));
  if (client.claim().told_to_release) return {.what = both("grade.found.never_released", id, seconds), .event = {id}};
  for (const Contender& other : bed.contenders()) {
    const std::string& owner = other.client.id();
    if (auto found = find_orphan(bed, other, one)) return *found;
    const std::string& node = other.client.node();
    if (other.client.stopped() && bed.truth().has(node) && bed.truth().stat_of(node).ephemeral_owner == 0) {
      return {.what = both("grade.found.persistent", id, node, owner),
              .event = {owner, other.expired ? EventKind::kSessionClosed : EventKind::kSessionExpired},
              .fix = "grade.fix.ephemeral",
              .lesson = "L04"};
    }
  }
  if (auto found = hopeless_wait(bed, one)) return *found;
  const bool alone = bed.contenders().size() == 1 && !one.disconnected;
  if (alone) return {.what = both("grade.found.silent", id, seconds), .event = {id}, .fix = ""};
  return {.what = both("grade.found.stuck", id, seconds), .event = {id}};
}

std::optional<Finding> find_failed_release(const Testbed& bed) {
  for (const Contender& one : bed.contenders()) {
    const live::LockClaim& claim = one.client.claim();
    if (!claim.told_to_release || !claim.gave_up || one.disconnected || !bed.truth().has(one.client.node())) continue;
    if (!bed.owns_lock_node(one)) continue;
    return Finding{.what = both("grade.found.release_threw", one.client.id(), one.client.node()),
                   .event = {one.client.id()},
                   .fix = "grade.fix.release"};
  }
  return std::nullopt;
}

std::optional<Finding> find_error_exit(const Testbed& bed) {
  for (const Contender& one : bed.contenders()) {
    const live::ExternalClient& client = one.client;
    if (client.stopped() || client.claim().done || client.program().running()) continue;
    const bool succeeded = client.program().succeeded();
    if (succeeded && (!one.disconnected || client.claim().lost)) continue;
    return Finding{.verdict = Verdict::kWarn,
                   .what = both(succeeded ? "grade.found.silent_exit" : "grade.found.error_exit", client.id(),
                                client.program().ending()),
                   .event = {client.id(), EventKind::kFailed},
                   .fix = succeeded ? "" : "grade.fix.error"};
  }
  return std::nullopt;
}

std::optional<Finding> check_tokens(const Contender& old_holder, const Contender& new_holder) {
  const std::optional<int64_t> before = old_holder.client.claim().token;
  const std::optional<int64_t> after = new_holder.client.claim().token;
  const DecidingEvent grant = {new_holder.client.id(), EventKind::kAcquired};
  if (!before || !after) return Finding{Verdict::kWarn, both("grade.found.no_token"), grant};
  if (*after > *before) return std::nullopt;
  return with_fix({Verdict::kFail, both("grade.found.token_order", *after, *before), grant}, "grade.fix.token", "L21");
}

std::optional<Finding> check_token_order(const Testbed& bed) {
  for (const Contender& earlier : bed.contenders()) {
    for (const Contender& later : bed.contenders()) {
      const live::LockClaim& first = earlier.client.claim();
      const live::LockClaim& second = later.client.claim();
      if (!first.token || !second.token || first.acquired_us >= second.acquired_us) continue;
      if (auto found = check_tokens(earlier, later)) return found;
    }
  }
  return std::nullopt;
}

std::optional<Finding> check_wake_ups(const Testbed& bed, std::string_view waiters) {
  std::set<std::string> released;
  for (const Contender& one : bed.contenders()) {
    if (one.client.claim().told_to_release) released.insert(one.changed.begin(), one.changed.end());
  }
  std::vector<std::string> woken;
  for (const Contender& one : bed.contenders()) {
    const std::string& id = one.client.id();
    const std::set<std::string>& notified = one.client.traffic().notified;
    const bool by_release = std::any_of(notified.begin(), notified.end(),
                                        [&](const std::string& path) { return released.count(path) > 0; });
    if (waiters.contains(id) && by_release) woken.push_back(id);
  }
  if (woken.empty()) return Finding{Verdict::kSkipped, both("grade.skip.no_wake_up")};
  if (woken.size() == 1) return std::nullopt;
  return Finding{Verdict::kWarn, both("grade.found.herd", woken.size()), {woken.back(), EventKind::kWatchFired}};
}

std::optional<Finding> check_threads(const Testbed& bed, const Contender& one) {
  const live::ExternalClient& client = one.client;
  const auto stays = [&](const std::string& node) { return bed.truth().has(node); };
  std::string_view what;
  const bool still_holds = has_note(client, AdapterNote::kSecond);
  const bool has_node = std::any_of(one.confirmed.begin(), one.confirmed.end(), stays);
  if (has_node != still_holds) what = still_holds ? "grade.found.threads_closed" : "grade.found.threads_leak";
  if (!client.finished()) what = "grade.found.threads_stuck";
  if (has_note(client, AdapterNote::kOverlap)) what = "grade.found.threads_overlap";
  if (what.empty()) return std::nullopt;
  const bool must_share = has_note(client, AdapterNote::kShared);
  return Finding{
      .verdict = must_share ? Verdict::kFail : Verdict::kWarn,
      .what = both("grade.two_sentences", both(what), both(must_share ? "grade.fact.shared" : "grade.fact.unshared")),
      .event = {client.id()},
      .fix = still_holds ? "grade.fix.reuse" : "grade.fix.threads",
      .blames_create = true};
}

}  // namespace lockstep::grade
