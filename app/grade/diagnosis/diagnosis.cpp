#include "grade/diagnosis/diagnosis.h"

#include <algorithm>

#include "grade/adapter_notes.h"
#include "grade/operation.h"
#include "i18n/messages.h"

namespace lockstep::diagnosis {
namespace {

using grade::Contender;
using Last = Evidence::Last;

/// Why a client claimed the lock wrongly, as message keys. The fact takes the client, the rightful holder and the
/// client's last operation.
struct Reason {
  std::string_view fact = {};
  std::string_view fix = {};
};

/// A reply is described as "OPERATION RESULT".
Evidence::Result result_of(const live::DecodedPacket& reply) {
  const std::string name = reply.what.substr(reply.what.find(' ') + 1);
  if (name == "ok") return Evidence::Result::kOk;
  if (name == "NoNode") return Evidence::Result::kNoNode;
  if (name == "NodeExists") return Evidence::Result::kNodeExists;
  return Evidence::Result::kOtherError;
}

bool sorts_first_by_name_only(const std::string& own, const std::string& other) {
  int32_t own_number = 0;
  int32_t other_number = 0;
  return zk::sequence_of(own, own_number) && zk::sequence_of(other, other_number) && own_number > other_number &&
         own < other && zk::parent_of(own) == zk::parent_of(other);
}

/// The request did not reach the relay, so only the adapter knows of it.
bool listed_while_disconnected(const Contender& one) {
  return one.evidence.last == Last::kDisconnect &&
         grade::has_note(one.client, grade::AdapterNote::kListedAfterDisconnect);
}

Reason reason_for_claim(const grade::Testbed& bed, const Contender& one, const Contender& holder) {
  const Evidence& seen = one.evidence;
  if (grade::has_note(one.client, grade::AdapterNote::kEnteredFalse))
    return {"grade.fact.entered_false", "grade.fix.stub"};
  if (seen.is_interrupted) return {"grade.fact.interrupted", "grade.fix.interrupt"};
  if (grade::has_note(one.client, grade::AdapterNote::kNested)) return {"grade.fact.nested", "grade.fix.nested"};
  if (seen.last == Last::kNothing && seen.uses_other_method) return {"grade.fact.no_request", "grade.fix.stub"};
  if (seen.last == Last::kNothing)
    return {"grade.fact.no_request", seen.is_second_use ? "grade.fix.reset" : "grade.fix.queue"};
  if (seen.last == Last::kUnanswered) return {"grade.fact.unanswered", one.disconnected ? "grade.fix.error" : ""};
  if (seen.last == Last::kNotification) return {"grade.fact.no_list", "grade.fix.recheck"};
  if (listed_while_disconnected(one)) return {"grade.fact.list_failed", "grade.fix.error"};
  if (seen.last == Last::kDisconnect) return {"grade.fact.disconnect", "grade.fix.recheck"};
  if (has_adopted(one, holder.client.node())) return {"grade.fact.adopted", "grade.fix.unique_tag"};
  if (missed_predecessor(one)) return {"grade.fact.vanished", "grade.fix.vanished"};
  if (one.expired && !bed.owns_lock_node(one)) return {"grade.fact.no_node", "grade.fix.own_check"};
  if (grade::is_request_for(seen.request.what, {grade::Operation::kGetChildren}) &&
      sorts_first_by_name_only(one.client.node(), holder.client.node()))
    return {"grade.fact.name_order", "grade.fix.sort"};
  // A library that cleans up after a timeout sends further requests, so the last reply may be recent.
  const TimeUs waited_us = std::max(one.client.claim().acquired_us - seen.last_us, one.history.waited_us());
  const bool has_waited = seen.has_watched && waited_us >= grade::kShortestTimeout;
  if (has_waited || bed.polls(one) || grade::has_note(one.client, grade::AdapterNote::kTimedWait))
    return {"grade.fact.timeout", "grade.fix.timeout"};
  if (seen.result != Evidence::Result::kOk) {
    // To exists, NoNode is an ordinary answer, and no error that the code could have swallowed.
    const bool is_answer = grade::is_request_for(seen.request.what, {grade::Operation::kExists});
    return {"grade.fact.failed", failed_on_parent(one) && !is_answer ? "grade.fix.parent" : ""};
  }
  if (one.disconnected || one.client.traffic().notifications > 0) return {};
  if (seen.is_second_use) return {"grade.fact.no_wait", "grade.fix.reset"};
  return {"grade.fact.no_wait", grade::has_note(one.client, grade::AdapterNote::kRecipe) ? "" : "grade.fix.queue"};
}

}  // namespace

void Evidence::observe(const live::SeenPacket& seen, const std::string& own_node, TimeUs now_us) {
  const live::DecodedPacket& packet = seen.packet;
  if (seen.stage == live::RelayStage::kClosed || live::is_system_node(packet.path)) return;
  uses_add_watch = uses_add_watch || grade::is_request_for(packet.what, {grade::Operation::kAddWatch});
  const bool is_request = seen.direction == live::Direction::kForth;
  // A request counts once the client has sent it, and a reply once the client can receive it.
  const live::RelayStage counted_stage = is_request ? live::RelayStage::kRead : live::RelayStage::kForwarded;
  if (seen.stage != counted_stage) return;
  note_names(packet, is_request);
  if (packet.role == live::PacketRole::kWatchEvent && last != Last::kUnanswered) last = Last::kNotification;
  if (packet.role != live::PacketRole::kCall || packet.path.empty() ||
      grade::operation_of(packet.what) == grade::Operation::kDelete)
    return;
  if (is_request) {
    if (packet.path == own_node && !packet.sets_watch && !packet.creates_lock_node) return;
    last = Last::kUnanswered;
    request = packet;
    if (packet.creates_lock_node) open_create = packet.path;
  } else if (last == Last::kUnanswered && packet.path == request.path) {
    last = Last::kReply;
    last_us = now_us;
    result = result_of(packet);
    has_watched = has_watched || packet.sets_watch;
  }
  // Another thread's request may have come between the create and its reply.
  if (!is_request && packet.path == open_create && grade::operation_of(packet.what) == grade::Operation::kCreate)
    open_create.clear();
}

void Evidence::note_names(const live::DecodedPacket& packet, bool is_request) {
  const bool lists = grade::operation_of(packet.what) == grade::Operation::kGetChildren;
  if (!is_request) {
    if (lists) listed = packet.children;
    return;
  }
  if (lists) listed_path = packet.path;
  if (packet.sets_watch && !lists) watched = packet.path;
  for (const std::string& name : listed) {
    if (listed_path != "/" && (packet.path == "/" + name || packet.path == listed_path + name)) bare_path = packet.path;
  }
}

bool has_adopted(const Contender& one, const std::string& node) {
  const Evidence& seen = one.evidence;
  return !seen.open_create.empty() && !seen.request.creates_lock_node && node.starts_with(seen.open_create);
}

bool missed_predecessor(const Contender& one) {
  const Evidence& seen = one.evidence;
  const bool reads_node =
      grade::is_request_for(seen.request.what, {grade::Operation::kExists, grade::Operation::kGetData});
  return seen.last == Last::kReply && seen.result == Evidence::Result::kNoNode && reads_node && one.history.has_tried();
}

bool failed_on_parent(const Contender& one) {
  const Evidence& seen = one.evidence;
  if (seen.last != Last::kReply || missed_predecessor(one)) return false;
  return seen.result == Evidence::Result::kNoNode ||
         (seen.result == Evidence::Result::kNodeExists && !seen.request.creates_lock_node);
}

grade::Finding explain_overlap(const grade::Testbed& bed, const Contender& first, const Contender& second) {
  const bool blames_first = !bed.owns_lock_node(first) && bed.owns_lock_node(second);
  const Contender& one = blames_first ? first : second;
  const Contender& holder = blames_first ? second : first;
  const std::string& id = one.client.id();
  const Reason reason = reason_for_claim(bed, one, holder);
  i18n::Text what =
      i18n::both(blames_first ? "grade.found.no_node" : "grade.found.two_holders", id, holder.client.id());
  if (!reason.fact.empty())
    what = i18n::both("grade.two_sentences", what,
                      i18n::both(reason.fact, id, holder.client.id(), one.evidence.request.what));
  return {.what = what, .event = {id, trace::EventKind::kAcquired}, .fix = reason.fix};
}

std::string_view fix_for_stop(const grade::Testbed& bed, const Contender& one) {
  const Evidence& seen = one.evidence;
  if (one.client.claim().acquired || seen.last == Last::kNothing) return {};
  // These fixes are for code that sends its own requests, and not for a caller of a library's lock.
  if (!one.client.finished() && grade::has_note(one.client, grade::AdapterNote::kRecipe)) return {};
  if (one.expired && one.disconnected && !one.client.finished()) return "grade.fix.expired";
  if (seen.last == Last::kUnanswered) return one.disconnected ? "grade.fix.error" : "";
  if (listed_while_disconnected(one)) return "grade.fix.error";
  if (seen.last == Last::kDisconnect) return "grade.fix.reconnect";
  if (seen.last == Last::kNotification) return "grade.fix.recheck";
  if (missed_predecessor(one)) return "grade.fix.vanished";
  if (failed_on_parent(one)) return "grade.fix.parent";
  const bool had_to_wait = one.history.has_tried() && bed.contenders().size() > 1;
  return had_to_wait && !seen.has_watched && !one.disconnected ? "grade.fix.queue" : "";
}

}  // namespace lockstep::diagnosis
