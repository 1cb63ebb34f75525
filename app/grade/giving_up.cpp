#include "grade/giving_up.h"

#include "grade/adapter_notes.h"
#include "grade/diagnosis/diagnosis.h"
#include "grade/diagnosis/slips.h"

namespace lockstep::grade {
namespace {

// A client that gives up later than this after its way became free has missed its turn.
constexpr TimeUs kCleanUpTime = kSecond;
constexpr TimeUs kCleanUpTimeWithRetries = 3 * kSecond;

}  // namespace

bool declined_at_once(const Testbed& bed, const Contender& one, TimeUs real_now_us) {
  const live::ExternalClient& client = one.client;
  const diagnosis::Evidence& seen = one.evidence;
  if (!client.finished() || !has_note(client, AdapterNote::kDeclined)) return false;
  if (one.disconnected || seen.is_interrupted || seen.last != diagnosis::Evidence::Last::kReply) return false;
  const bool has_waited = one.history.waited_us() >= kShortestTimeout || one.history.woken() ||
                          real_now_us - seen.last_us >= kShortestTimeout || has_note(client, AdapterNote::kTimedWait);
  return !has_waited && !diagnosis::failed_on_parent(one) && !diagnosis::missed_predecessor(one) &&
         !diagnosis::has_slip(bed, one, {});
}

bool gave_up_while_blocked(const Testbed& bed, const Contender& one, const Finding& found) {
  const TimeUs allowed_us = one.disconnected ? kCleanUpTimeWithRetries : kCleanUpTime;
  if (!one.blocked_us || bed.now() - *one.blocked_us > allowed_us) return false;
  return !diagnosis::failed_on_parent(one) && !diagnosis::has_slip(bed, one, found);
}

bool has_left_node(const Testbed& bed, const Contender& one) {
  const std::string& node = one.client.node();
  if (!bed.truth().has(node)) return false;
  const zk::SessionId owner = bed.truth().stat_of(node).ephemeral_owner;
  return owner == 0 || one.client.owns(owner);
}

}  // namespace lockstep::grade
