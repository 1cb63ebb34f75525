#include "grade/case_run.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "grade/adapter_notes.h"
#include "grade/diagnosis/bug_kind.h"
#include "grade/diagnosis/diagnosis.h"
#include "grade/diagnosis/slips.h"
#include "grade/giving_up.h"
#include "grade/rules.h"
#include "grade/suspect.h"
#include "grade/testbed.h"
#include "i18n/messages.h"
#include "live/system/main_thread_hold.h"
#include "live/system/monotonic.h"
#include "trace/summary/lock_bugs.h"

namespace lockstep::grade {
namespace {

i18n::Text as_sentence(const i18n::Text& phrase) {
  const i18n::Text period = i18n::both("common.period");
  return {phrase.zh + period.zh, phrase.en + period.en};
}

/// In real time, for a machine on which the ProgramClock hardly advances.
constexpr TimeUs kCaseTimeMax = 300 * kSecond;
constexpr int kAttemptsPerCase = 3;
/// Names that begin with a timestamp are always in order.
constexpr int kLuckyAttemptsMax = 10;
constexpr const char* kTimedAttempt = "LOCKSTEP_TRY_MS=1000";

Finding skipped(std::string_view reason, Skip kind = Skip::kOther) {
  return {.verdict = Verdict::kSkipped, .what = i18n::both(reason), .skip = kind};
}

class CaseRun {
 public:
  CaseRun(const Case& test, const live::CommandLine& command, SharedServer& server, const std::atomic<bool>& cancel,
          const CaseSetup& setup)
      : test_(test), command_(command), cancel_(cancel), setup_(setup), bed_(test, server) {}

  scenario::Result<CaseOutcome> run() {
    for (const Step& step : test_.steps) {
      if (!over()) perform(step);
    }
    if (finding_ && finding_->blames_giving_up) examine_giving_up(*finding_);
    if (!problems_.empty()) return problems_;
    if (!finding_) finding_ = find_failed_release(bed_);
    if (!finding_ && warning_) {
      finding_ = warning_;
      situation_ = warning_situation_;
    }
    return outcome();
  }

 private:
  using Condition = std::function<bool(const Contender&)>;

  bool over() const { return finding_ || !problems_.empty() || cancel_; }

  void perform(const Step& step) {
    switch (step.verb) {
      case Verb::kDescribe: return describe(step);
      case Verb::kAwaitTrap: return await_trap(step);
      case Verb::kAwaitLock:
        return await(step.clients,
                     [](const Contender& one) { return one.client.claim().holds || one.client.finished(); });
      case Verb::kAwaitAnyHolder: return await_any_holder();
      case Verb::kAwaitSettled: return await_settled();
      case Verb::kAwaitReleased: return await_released(step.clients);
      case Verb::kServeAll: return serve_all();
      case Verb::kCheckTokens: finding_ = check_tokens(bed_[step.clients[0]], bed_[step.clients[1]]); return;
      case Verb::kCheckWakeUps: finding_ = check_wake_ups(bed_, step.clients); return;
      case Verb::kCheckPolling: return check_polling(step.clients);
      case Verb::kCheckLockedAgain: return check_locked_again(bed_[step.clients[0]]);
      case Verb::kRequireLockAgain: return require_lock_again(bed_[step.clients[0]]);
      case Verb::kResume: return resume(step.clients);
      case Verb::kDeliverEarly: return deliver_early(step.clients);
      case Verb::kHoldLong: return hold_long(bed_[step.clients[0]]);
      case Verb::kRequireTryLock:
        if (!bed_[step.clients[0]].client.can_try_lock())
          finding_ = skipped("grade.skip.no_try_lock", Skip::kNoTryLock);
        return;
      case Verb::kAwaitTimeout: return await_timeout(bed_[step.clients[0]]);
      case Verb::kCheckReleased: return check_released(bed_[step.clients[0]]);
      case Verb::kOutlastWaits: return outlast_waits(bed_[step.clients[0]]);
      case Verb::kCheckThreads: return run_second_thread(bed_[step.clients[0]]);
      case Verb::kRequireAbility: return require_ability(bed_[step.clients[0]], step.text);
      case Verb::kCheckMethod: return check_method(bed_[step.clients[0]]);
      case Verb::kInterrupt: return interrupt(bed_[step.clients[0]]);
      case Verb::kNest: return nest(bed_[step.clients[0]]);
      case Verb::kCheckSecondWait: return check_second_wait(bed_[step.clients[0]]);
      case Verb::kCompareNames: return compare_names(bed_[step.clients[0]], bed_[step.clients[1]]);
      case Verb::kAwaitPatience: return await_patience(bed_[step.clients[0]]);
      case Verb::kRecord: bed_[step.clients[0]].recorded.emplace_back(); return;
      case Verb::kAwaitSessionEnd:
        return await(step.clients, [&](const Contender& one) { return !bed_.has_session(one); });
      case Verb::kServeAndProbe: return serve_and_probe(step.clients[0]);
      default:
        for (const char id : step.clients) {
          if (!over()) act(step, id);
        }
    }
  }

  void act(const Step& step, char id) {
    switch (step.verb) {
      case Verb::kStart: start(id); break;
      case Verb::kStartTimed: start(id, {kTimedAttempt}); break;
      case Verb::kStartShortWaits: start(id, {"LOCKSTEP_SHORT_WAITS=1"}); break;
      case Verb::kStartThreads: start(id, {"LOCKSTEP_THREADS=1"}); break;
      case Verb::kStartMethod: start_with_method(id); break;
      case Verb::kRelease: bed_[id].client.release(); break;
      case Verb::kCrash: bed_[id].client.crash(); break;
      case Verb::kPause: bed_[id].client.pause(); break;
      case Verb::kExpire:
        if (!bed_[id].expired) bed_.expire(bed_[id]);
        break;
      case Verb::kSetTrap:
        bed_[id].trap = step.trap;
        bed_[id].target = step.request;
        break;
      case Verb::kDisconnect: bed_.disconnect(bed_[id]); break;
      case Verb::kRestore: bed_.restore(bed_[id]); break;
      case Verb::kLockAgain:
        bed_[id].history = {};
        bed_[id].evidence = {.is_second_use = true};
        bed_[id].client.lock_again();
        break;
      default: break;
    }
    const bool stops = step.verb == Verb::kCrash || step.verb == Verb::kPause;
    if (stops && setup_.quick_expiry) bed_.expire(bed_[id]);
    bed_.expect_reactions();
  }

  void start(char id, std::vector<std::string> variables = {}) {
    if (setup_.repeats) variables.emplace_back("LOCKSTEP_REPEAT=1");
    problems_ = bed_.start(id, command_, std::move(variables));
  }

  void describe(const Step& step) {
    const std::string request = step.clients.empty() ? "" : bed_[step.clients[0]].trapped;
    situation_ = i18n::both(step.text, step.clients, request, test_.method.signature);
  }

  const Contender* first_where(const Condition& condition) const {
    const auto found = std::find_if(bed_.contenders().begin(), bed_.contenders().end(), condition);
    return found == bed_.contenders().end() ? nullptr : &*found;
  }

  const Contender* holder() const {
    return first_where([](const Contender& one) { return one.client.claim().holds && !one.client.stopped(); });
  }

  bool may_give_up(const Contender& one) const { return test_.may_give_up.contains(one.client.id()); }

  /// Relays for a moment, and applies the rules that always hold.
  void advance() {
    problems_ = bed_.advance();
    finding_ = find_violation(bed_, test_);
    if (!warning_) {
      warning_ = find_error_exit(bed_);
      warning_situation_ = situation_;
    }
    for (const Contender& one : bed_.contenders()) {
      if (timed_out(bed_, one) && &one != timed_) note_timeout(one);
      has_polled_ = has_polled_ || (!one.evidence.is_second_use && bed_.polls(one));
      repeats_ = repeats_ || declined_at_once(bed_, one, bed_.recording().now());
    }
    const bool needs_other_setup = (bed_.locks_in_parent() && !setup_.without_lock_path) || repeats_ != setup_.repeats;
    if (needs_other_setup) finding_ = Finding{Verdict::kSkipped};
  }

  /// Giving up is safe if it leaves no node. A disconnect or the lock's own timeout then turns the failure into a skip.
  void examine_giving_up(Finding& failure) {
    const std::string id = failure.event.client;
    Contender& one = bed_[id.front()];
    if (!gave_up_while_blocked(bed_, one, failure)) return;
    const TimeUs tried_us = one.history.tried_us(bed_.recording().now());
    await_clean_up(one);
    if (has_left_node(bed_, one)) {
      if (!one.disconnected) return;
      failure.what = i18n::both("grade.found.left_node", id, one.client.node());
      failure.fix = "grade.fix.clean_up";
    } else if (one.disconnected && warning_) {
      failure = *warning_;  // It has exited.
    } else if (one.disconnected || setup_.gives_up_early) {
      failure = {.verdict = Verdict::kSkipped,
                 .what = i18n::both(one.disconnected ? "grade.skip.gave_up_disconnected" : "grade.skip.gave_up", id),
                 .may_be_timeout = failure.may_be_timeout,
                 .skip = Skip::kGaveUp};
    } else {
      doubted_patience_us_ = tried_us + kSecond;
    }
  }

  /// Its library may still delete the node in the background, once it has a connection.
  void await_clean_up(Contender& one) {
    bed_.restore(one);
    const TimeUs until = bed_.now() + kProgressPatience;
    while (has_left_node(bed_, one) && !bed_.is_idle(one) && bed_.now() < until && problems_.empty() && !cancel_)
      problems_ = bed_.advance();
  }

  void await_patience(const Contender& one) {
    while (!over() && !one.client.finished() && one.history.tried_us(bed_.recording().now()) < test_.patience_us &&
           bed_.recording().now() < kCaseTimeMax)
      advance();
    has_given_up_ = !over() && one.client.finished();
  }

  /// A timeout is legal, but the case cannot go on without the client.
  void note_timeout(const Contender& one) {
    timeout_seconds_ = (one.history.waited_us() + kSecond / 2) / kSecond;
    if (test_.expects_timeout && may_give_up(one)) return;
    if (finding_ && !finding_->may_be_timeout) return;
    finding_ = Finding{.verdict = Verdict::kSkipped,
                       .what = i18n::both("grade.skip.timeout", one.client.id(), timeout_seconds_),
                       .may_be_timeout = true,
                       .skip = Skip::kGaveUp};
  }

  /// Runs until these clients (empty: all) meet the condition, or until there is a finding.
  void await(std::string_view clients, const Condition& condition) {
    std::string connected;
    for (TimeUs since = bed_.now(); !over();) {
      advance();
      for (const Contender& one : bed_.contenders()) {
        if (connected.contains(one.client.id()) || !bed_.has_session(one)) continue;
        connected += one.client.id();
        since = bed_.now();  // A slow start must not use up the time for locking.
      }
      const Contender* late = first_where([&](const Contender& one) {
        return (clients.empty() || clients.contains(one.client.id())) && !condition(one);
      });
      if (over() || late == nullptr) return;
      if (first_where([&](const Contender& one) { return bed_.awaits_expiry(one); })) since = bed_.now();
      if (bed_.now() - since > kProgressPatience) finding_ = explain_stall(bed_, *late);
      if (bed_.recording().now() > kCaseTimeMax) finding_ = skipped("grade.skip.overloaded", Skip::kOverloaded);
    }
  }

  void await_settled() {
    await({}, [&](const Contender& one) { return bed_.settled(one); });
  }

  void await_released(std::string_view clients) {
    await(clients, [&](const Contender& one) {
      return (one.client.finished() || ((one.resumed || one.expired) && one.client.claim().lost)) && bed_.settled(one);
    });
  }

  /// Also returns if no client wants the lock any more.
  void await_any_holder() {
    await({}, [&](const Contender& one) {
      const live::ExternalClient& client = one.client;
      const bool withdrew = client.claim().lost && (may_give_up(one) || one.resumed) &&
                            client.traffic().watches.empty() && bed_.settled(one);
      return holder() != nullptr || client.finished() || client.stopped() || withdrew;
    });
  }

  /// Stops early at a holder that meets `stop`.
  void serve_all(const Condition& stop = {}) {
    while (!over()) {
      await_any_holder();
      await_settled();  // A second holder must have the chance to show itself.
      const Contender* current = holder();
      if (over() || current == nullptr || (stop && stop(*current))) return;
      act({Verb::kRelease}, current->client.id().front());
    }
  }

  /// Only another client can show that a claim without a node is false, or that a node is an orphan. Starting one
  /// is the main cost of an order, so it happens only when there is a doubt.
  void serve_and_probe(char newcomer) {
    serve_all([&](const Contender& one) { return !bed_.owns_lock_node(one); });
    if (over() || (holder() == nullptr && !bed_.has_lock_nodes())) return;
    act({Verb::kStart}, newcomer);
    serve_all();
  }

  void await_timeout(const Contender& one) {
    timed_ = &one;
    const TimeUs until = bed_.now() + kProgressPatience - kSecond;
    const std::string& id = one.client.id();
    await(id, [&](const Contender& /*one*/) { return one.client.finished() || bed_.now() > until; });
    if (one.client.finished() && !one.client.claim().acquired && !one.history.has_tried()) {
      finding_ = skipped("grade.skip.no_timed_attempt");
    } else if (!over() && !one.client.finished()) {
      finding_ = Finding{.verdict = Verdict::kWarn, .what = i18n::both("grade.found.no_timeout", id), .event = {id}};
    }
  }

  void outlast_waits(const Contender& one) {
    constexpr TimeUs kWatchedUs = 3 * kSecond;  // 90 seconds for the client
    timed_ = &one;
    const live::ExternalClient& client = one.client;
    await_settled();
    const TimeUs until = bed_.now() + (has_note(client, AdapterNote::kShortWaits) ? kWatchedUs : 0);
    await(client.id(), [&](const Contender& /*one*/) { return client.finished() || bed_.now() >= until; });
    if (over() || client.finished()) return;
    if (!has_note(client, AdapterNote::kShortWaits)) finding_ = skipped("grade.skip.no_short_waits", Skip::kLongerWait);
    if (has_note(client, AdapterNote::kLongWait)) finding_ = skipped("grade.skip.long_wait", Skip::kLongerWait);
    if (has_note(client, AdapterNote::kTimedWait) && !warning_)
      passed_ = {.verdict = Verdict::kPass, .what = i18n::both("grade.pass.still_waiting"), .skip = Skip::kLongerWait};
  }

  void run_second_thread(const Contender& one) {
    const live::ExternalClient& client = one.client;
    if (!has_note(client, AdapterNote::kThreads)) {
      finding_ = skipped("grade.skip.no_threads");
      return;
    }
    const TimeUs until = bed_.now() + kSecond;
    await(client.id(), [&](const Contender& /*one*/) {
      return has_note(client, AdapterNote::kOverlap) || (bed_.now() > until && bed_.has_reacted(one));
    });
    if (!over() && !has_note(client, AdapterNote::kOverlap)) {
      act({Verb::kRelease}, client.id().front());
      await_released(client.id());
    }
    if (finding_ && finding_->verdict == Verdict::kSkipped) return;
    if (auto found = check_threads(bed_, one)) finding_ = std::move(found);
  }

  void require_ability(const Contender& one, std::string_view ability) {
    if (!one.client.can(std::string(ability)))
      finding_ = skipped(ability == "interrupt" ? "grade.skip.no_interrupt" : "grade.skip.no_class");
  }

  void start_with_method(char id) {
    if (test_.method.name.empty()) {
      finding_ = skipped("grade.skip.no_other_method");
      return;
    }
    start(id, {kTimedAttempt, "LOCKSTEP_METHOD=" + std::to_string(test_.method_index)});
    bed_[id].evidence.uses_other_method = true;
  }

  void check_method(const Contender& one) {
    if (one.client.claim().acquired) return;
    if (has_note(one.client, AdapterNote::kUnsupported)) {
      finding_ = skipped("grade.skip.unsupported", Skip::kUntriedMethod);
      return;
    }
    situation_ = i18n::both("grade.fault.free_lock", test_.method.signature);
    serve_and_probe('C');
    if (!over())
      finding_ = Finding{Verdict::kWarn, i18n::both("grade.found.gave_up", one.client.id()), {one.client.id()}};
  }

  void interrupt(Contender& one) {
    if (one.client.finished()) {
      finding_ = skipped("grade.skip.no_interrupt");
      return;
    }
    timed_ = &one;
    one.evidence.is_interrupted = true;
    one.client.tell("interrupt");
    await(one.client.id(), [&](const Contender& /*one*/) {
      return has_note(one.client, AdapterNote::kInterrupted) || one.client.finished();
    });
    bed_.expect_reactions();
    await_settled();
  }

  void nest(Contender& one) {
    const live::ExternalClient& client = one.client;
    one.client.tell("nest");
    bed_.expect_reactions();
    const TimeUs until = bed_.now() + kSecond;
    await(client.id(), [&](const Contender& /*one*/) {
      return has_note(client, AdapterNote::kNested) || has_note(client, AdapterNote::kRefused) ||
             (bed_.now() > until && bed_.has_reacted(one));
    });
    if (!over() && !has_note(client, AdapterNote::kNested))
      finding_ = Finding{Verdict::kPass, i18n::both("grade.pass.not_reentrant")};
  }

  std::string_view fix_for(const Finding& found, const Contender& one) const {
    for (const std::string& line : one.client.program().output()) {
      if (line.ends_with(": lock() is not implemented")) return "grade.fix.start";  // The starters throw this.
    }
    const bool only_waits = !found.fix || found.fix == "grade.fix.early";
    if (setup_.stuck_cause && only_waits && suspect_of(one, found).doing == Suspect::Doing::kWaiting) {
      const trace::LockBug* bug = trace::find_lock_bug(*setup_.stuck_cause);
      return bug == nullptr ? std::string_view() : std::string_view(bug->fix);
    }
    if (found.fix) return *found.fix;
    return found.verdict == Verdict::kWarn ? test_.fix : diagnosis::fix_for_stop(bed_, one);
  }

  void check_released(const Contender& one) {
    const std::string& id = one.client.id();
    if (one.client.claim().gave_up && bed_.has_lock_nodes())
      finding_ = Finding{.what = i18n::both("grade.found.release_failed", id), .event = {id}};
  }

  /// A program that never sends the packet is skipped, unless it fails even without the fault.
  void await_trap(const Step& step) {
    await(step.clients, [&](const Contender& one) {
      return one.trap == Trap::kNone ||
             (bed_.settled(one) && (!one.client.claim().told_to_release || one.client.finished()));
    });
    if (over() || !first_where([](const Contender& one) { return one.trap != Trap::kNone; })) return;
    const Trap trap = bed_[step.clients[0]].trap;
    perform({Verb::kRestore, step.clients});
    serve_all();
    missed_trap_ = !finding_ && (trap == Trap::kWatchRequest || trap == Trap::kWatchReply);
    if (!finding_) finding_ = skipped(step.text);
  }

  void resume(std::string_view client) {
    bed_.resume(bed_[client[0]]);
    bed_.expect_reactions();
    await(client, [&](const Contender& one) { return bed_.has_recovered(one); });
  }

  /// Otherwise the scheduler would decide whether the notification is handled before the caller starts to wait.
  void deliver_early(std::string_view client) {
    const live::ExternalClient& waiter = bed_[client[0]].client;
    const live::MainThreadHold hold(waiter.program().processes());
    const int64_t requests = waiter.traffic().requests;
    perform({Verb::kRestore, client});
    await(client, [&](const Contender& one) { return bed_.has_reacted(one); });
    const bool went_on = waiter.claim().acquired ||
                         (waiter.traffic().requests > requests && !has_note(waiter, AdapterNote::kCallbackRequest));
    // A failure still counts, but a pass would prove nothing.
    if (!hold.is_holding()) {
      passed_ = skipped("grade.skip.no_thread_hold");
    } else if (went_on) {
      passed_ = skipped("grade.skip.other_thread");
    }
  }

  void hold_long(const Contender& waiter) {
    const TimeUs until = bed_.recording().now() + kLongHoldSeconds * kSecond;
    while (!over() && !waiter.client.finished() && bed_.recording().now() < until) {
      advance();
      live::sleep_us(20000);  // Keeps the trace of a program that polls within the limits.
    }
  }

  void require_lock_again(const Contender& one) {
    if (!one.client.can_lock_again()) finding_ = skipped("grade.skip.no_lock_again", Skip::kNoLockAgain);
  }

  void check_locked_again(const Contender& one) {
    const std::string& id = one.client.id();
    if (!one.client.claim().acquired)
      finding_ = Finding{Verdict::kWarn, i18n::both("grade.found.single_use", id), {id}};
  }

  void check_second_wait(const Contender& waiter) {
    constexpr int64_t kSpinningRequestsPerSecond = 40;
    if (has_polled_ || !bed_.polls(waiter)) return;
    const int64_t before = waiter.client.traffic().requests;
    const TimeUs until = bed_.now() + kSecond;
    const auto spins = [&] { return waiter.client.traffic().requests - before >= kSpinningRequestsPerSecond; };
    const std::string& id = waiter.client.id();
    await(id, [&](const Contender& /*one*/) { return spins() || bed_.now() > until; });
    if (over() || !spins()) return;
    finding_ = Finding{Verdict::kWarn, i18n::both("grade.found.spins", id), {id}};
    finding_->fix = "grade.fix.reset";
  }

  void compare_names(const Contender& first, const Contender& second) {
    constexpr size_t kSequenceDigits = 10;
    const auto prefix_of = [](const std::string& node) {
      int32_t number = 0;
      return zk::sequence_of(node, number) ? node.substr(0, node.size() - kSequenceDigits) : std::string();
    };
    const std::string earlier = prefix_of(first.client.node());
    was_lucky_ = !earlier.empty() && earlier < prefix_of(second.client.node());
  }

  /// The verdict depends on whether the waiter repeats itself, not on its rate, which changes with the load.
  void check_polling(std::string_view client) {
    const Contender& waiter = bed_[client[0]];
    const int64_t requests = waiter.client.traffic().requests;
    const TimeUs start = bed_.recording().now();
    bed_.expect_reactions();
    await_settled();
    if (!bed_.polls(waiter)) return;
    const TimeUs seconds = (bed_.recording().now() - start) / kSecond + 1;
    while (!over() && bed_.recording().now() < start + seconds * kSecond) advance();
    if (over()) return;
    finding_ = Finding{Verdict::kWarn,
                       i18n::both("grade.found.polling", client, waiter.client.traffic().requests - requests, seconds),
                       {waiter.client.id()}};
    finding_->fix = "grade.fix.watch";
  }

  CaseOutcome outcome() {
    const bool disturbed = bed_.disturbed();
    Finding found = finding_.value_or(passed_);
    // The relay cannot follow persistent watches, so these results prove nothing about a client that uses them.
    const bool is_blind = found.verdict == Verdict::kPass ? test_.checks_tokens : missed_trap_;
    if (is_blind && first_where([](const Contender& one) { return one.evidence.uses_add_watch; }))
      found = skipped("grade.skip.add_watch");
    if (disturbed) found = skipped("grade.skip.overloaded", Skip::kOverloaded);
    if (!found.event.client.empty()) diagnosis::explain_slip(bed_, bed_[found.event.client.front()], found);
    CaseResult result = {.id = std::string(test_.id),
                         .verdict = found.verdict,
                         .why = found.what,
                         .lesson = std::string(test_.lesson),
                         .client = found.event.client,
                         .duration_ms = bed_.recording().now() / kMillisecond,
                         .timeout_seconds = timeout_seconds_,
                         .skip = found.skip,
                         .is_repeated = setup_.repeats};
    if (!result.client.empty()) {
      result.why = i18n::both("grade.two_sentences", situation_.value_or(i18n::both("grade.fault.none")), found.what);
      const std::string_view fix = fix_for(found, bed_[result.client.front()]);
      result.cause = fix.substr(fix.rfind('.') + 1);
      found.event.cause = result.cause;
      if (diagnosis::bug_kind(result.cause) == diagnosis::BugKind::kStart)
        result.why = as_sentence(i18n::both("grade.bug.start"));
      if (!fix.empty()) result.fix = i18n::both(fix);
      if (test_.search != Disturbance::kNone && !found.lesson.empty()) result.lesson = found.lesson;
      result.output = bed_[result.client.front()].client.program().output();
      std::erase_if(result.output, [](const std::string& line) { return line.starts_with("lockstep: note "); });
      result.suspect = suspect_of(bed_[result.client.front()], found);
      result.suspect.method = test_.method;
    }
    trace::Trace recorded = bed_.recording().finish(found.event);
    result.event = recorded.event(recorded.size() - 1).cause;
    const bool fails_alone = found.verdict == Verdict::kFail && bed_.contenders().size() == 1;
    const bool stopped_one = first_where([](const Contender& one) { return one.client.stopped(); }) != nullptr;
    const std::string& parent = bed_.first_parent();
    const bool lacks_parent = found.verdict == Verdict::kFail && setup_.own_parent.empty() && test_.parent_exists &&
                              !parent.empty() && !bed_.truth().has(parent) && !bed_.was_deleted(parent);
    const Contender* recorded_one = first_where([](const Contender& one) { return !one.recorded.empty(); });
    CaseSetup needed = setup_;
    needed.without_lock_path = setup_.without_lock_path || bed_.locks_in_parent();
    needed.quick_expiry = setup_.quick_expiry || (found.may_be_timeout && stopped_one);
    if (lacks_parent) needed.own_parent = parent;
    needed.repeats = repeats_;
    // If its lock method never waits, the client should have been called again.
    const bool has_declined = found.verdict == Verdict::kFail && !result.client.empty() && !repeats_ &&
                              has_note(bed_[result.client.front()].client, AdapterNote::kDeclined);
    if (has_declined && !doubted_patience_us_) doubted_patience_us_ = kSecond;
    return {.result = std::move(result),
            .trace = std::move(recorded),
            .fatal = !situation_ && (found.fatal || fails_alone),
            .disturbed = disturbed,
            .left_children =
                first_where([](const Contender& one) { return one.client.program().left_children(); }) != nullptr,
            .doubtful = found.may_be_timeout,
            .needed = std::move(needed),
            .reached_fault = situation_.has_value(),
            .connected =
                first_where([](const Contender& one) { return !one.client.traffic().sessions.empty(); }) != nullptr,
            .recorded = recorded_one == nullptr ? std::vector<std::vector<Request>>() : recorded_one->recorded,
            .doubted_patience_us = doubted_patience_us_,
            .has_given_up = has_given_up_,
            .was_lucky = was_lucky_ && found.verdict == Verdict::kPass};
  }

  const Case& test_;
  const live::CommandLine& command_;
  const std::atomic<bool>& cancel_;
  const CaseSetup setup_;
  Testbed bed_;
  int64_t timeout_seconds_ = 0;
  const Contender* timed_ = nullptr;     // Its timeout is the case's own.
  std::optional<i18n::Text> situation_;  // Unset before the fault.
  Finding passed_ = {Verdict::kPass, i18n::both(test_.passed)};
  bool missed_trap_ = false;  // It was set for a watch request.
  bool has_polled_ = false;   // Some client has, in the first use of its lock.
  bool repeats_ = setup_.repeats;
  bool has_given_up_ = false;
  bool was_lucky_ = false;
  std::optional<TimeUs> doubted_patience_us_;
  std::optional<Finding> finding_;
  std::optional<Finding> warning_;  // Does not end the case.
  std::optional<i18n::Text> warning_situation_;
  std::vector<scenario::Problem> problems_;
};

}  // namespace

scenario::Result<CaseOutcome> run_case(const Case& test, const live::CommandLine& command, SharedServer& server,
                                       const std::atomic<bool>& cancel, const CaseSetup& setup, const Locate& locate) {
  std::vector<std::string> paths = {zk::parent_of(kLockPath)};
  if (!setup.without_lock_path) paths.emplace_back(kLockPath);
  if (!setup.own_parent.empty()) paths.clear();
  for (std::string path = setup.own_parent; path.size() > 1; path = zk::parent_of(path))
    paths.insert(paths.begin(), path);
  if (!test.parent_exists) paths.pop_back();
  if (auto problems = server.reset_to(paths); !problems.empty()) return problems;
  CaseRun attempt(test, command, server, cancel, setup);
  scenario::Result<CaseOutcome> outcome = attempt.run();
  if (outcome && !cancel && locate) outcome.value().result.locations = locate(outcome.value().result);
  return outcome;
}

scenario::Result<CaseOutcome> decide_case(const Case& test, const live::CommandLine& command, SharedServer& server,
                                          const std::atomic<bool>& cancel, CaseSetup& setup, const Locate& locate) {
  int64_t timeout_seconds = 0;
  int lucky_attempts = 0;
  bool knows_patience = false;
  for (int attempts = 0;;) {
    auto attempt = run_case(test, command, server, cancel, setup, locate);
    if (!attempt || cancel) return attempt;
    CaseOutcome& outcome = attempt.value();
    timeout_seconds = std::max(timeout_seconds, outcome.result.timeout_seconds);
    if (std::exchange(setup, outcome.needed) != outcome.needed) continue;  // Each setting changes at most once.
    if (outcome.doubted_patience_us && !std::exchange(knows_patience, true)) {
      auto trial = run_case(patience_case(*outcome.doubted_patience_us), command, server, cancel, setup);
      if (!trial || cancel) return trial;
      setup.repeats = trial.value().needed.repeats;
      setup.gives_up_early = trial.value().has_given_up;
      if (setup != outcome.needed) continue;
    }
    if (outcome.was_lucky && ++lucky_attempts < kLuckyAttemptsMax) continue;
    if ((outcome.disturbed || outcome.doubtful) && ++attempts < kAttemptsPerCase) continue;
    CaseResult& result = outcome.result;
    result.timeout_seconds = timeout_seconds;
    if (timeout_seconds > 0 && result.verdict == Verdict::kPass) {
      result.why = i18n::both("grade.two_sentences", result.why, i18n::both("grade.timeout", timeout_seconds));
    }
    return attempt;
  }
}

}  // namespace lockstep::grade
