#include "grade/search/orders.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace lockstep::grade::search {
namespace {

using Steps = std::vector<Step>;
using enum Verb;

constexpr size_t kRequestsPerPhaseMax = 12;
/// A lock may list the queue before and after its create. Further repeats are polling.
constexpr int kRepeatsMax = 2;

Steps operator+(Steps steps, const Steps& more) {
  steps.insert(steps.end(), more.begin(), more.end());
  return steps;
}

/// A stretch of a run in which one client sends requests.
struct Phase {
  std::string_view client;
  std::string_view newcomer;
  Steps before;   ///< until the client is quiet
  Steps trigger;  ///< what makes it send them
};

Steps a_holds() { return {{kStart, "A"}, {kAwaitLock, "A"}}; }
Steps a_releases() { return {{kRelease, "A"}, {kAwaitReleased, "A"}}; }
Steps b_waits() { return a_holds() + Steps{{kStart, "B"}, {kAwaitSettled}}; }
Steps b_leaves() { return {{kCrash, "B"}, {kExpire, "B"}, {kAwaitSessionEnd, "B"}}; }

Phase acquiring() { return {"B", "C", a_holds() + Steps{{kStart, "B"}}, {}}; }
Phase waking() { return {"B", "C", b_waits(), a_releases()}; }
Phase releasing() { return {"A", "C", b_waits(), {{kRelease, "A"}}}; }
Phase acquiring_third() { return {"C", "D", b_waits() + Steps{{kStart, "C"}}, {}}; }
Phase rechecking() { return {"C", "D", b_waits() + Steps{{kStart, "C"}, {kAwaitSettled}}, b_leaves()}; }

std::vector<Request> distinct_requests(const Recording& recording, size_t phase) {
  std::vector<Request> requests;
  if (phase >= recording.size()) return requests;
  for (const Request& request : recording[phase]) {
    const auto repeats = std::count_if(requests.begin(), requests.end(), [&](const Request& earlier) {
      return earlier.operation == request.operation && earlier.path == request.path;
    });
    if (repeats < kRepeatsMax && requests.size() < kRequestsPerPhaseMax) requests.push_back(request);
  }
  return requests;
}

bool is_read(const Request& request) {
  return request.operation.starts_with("get") || request.operation == "exists" || request.operation == "sync";
}

class OrderList {
 public:
  OrderList(Case test, const Recording& after_holder, const Recording& after_waiter)
      : test_(std::move(test)),
        acquire_(distinct_requests(after_holder, 0)),
        wake_(distinct_requests(after_holder, 1)),
        release_(distinct_requests(after_holder, 2)),
        acquire_third_(distinct_requests(after_waiter, 0)),
        recheck_(distinct_requests(after_waiter, 1)) {}

  std::vector<Case> make() && {
    if (test_.search == Disturbance::kDelay) {
      for (const Request& one : acquire_) delay(acquiring(), one, "grade.fault.delay_release", a_releases());
      for (const Request& one : acquire_third_) delay(acquiring_third(), one, "grade.fault.delay_leave", b_leaves());
      for (const Request& one : recheck_) delay(rechecking(), one, "grade.fault.delay_recheck", a_releases());
      return std::move(orders_);
    }
    for (const Request& one : acquire_) drop(acquiring(), one);
    for (const Request& one : recheck_) drop(rechecking(), one);
    for (const Request& one : wake_) {
      drop(waking(), one);
      // The client may already have seen that it is first. No lock can prevent an expiry after that moment.
      if (test_.search == Disturbance::kExpiry && &one != &wake_.front()) orders_.back().steps.back() = {kServeAll};
    }
    for (const Request& one : release_) drop(releasing(), one);
    return std::move(orders_);
  }

 private:
  Case& add(const Phase& phase, Trap trap, const Request& request, std::string_view situation, const Steps& fault) {
    Case& order = orders_.emplace_back(test_);
    order.checks_tokens = true;
    order.steps = phase.before + Steps{{kSetTrap, phase.client, "", trap, request}} + phase.trigger +
                  Steps{{kAwaitTrap, phase.client, "grade.skip.no_request"}, {kDescribe, phase.client, situation}} +
                  fault + Steps{{kServeAndProbe, phase.newcomer}};
    return order;
  }

  void delay(const Phase& phase, const Request& request, std::string_view situation, const Steps& meanwhile) {
    add(phase, Trap::kRequest, request, situation, meanwhile + Steps{{kRestore, phase.client}});
  }

  void drop(const Phase& phase, const Request& request) {
    const bool expires = test_.search == Disturbance::kExpiry;
    const bool releases = !phase.trigger.empty() && phase.trigger.back().verb == kRelease;
    Steps fault = {{kDisconnect, phase.client}};
    if (expires) fault = fault + Steps{{kExpire, phase.client}, {kAwaitSessionEnd, phase.client}};
    // The next client gets the chance to take the lock before a delete is repeated.
    if (releases) {
      fault = fault + Steps{{kAwaitSettled}, {kRestore, phase.client}, {kAwaitReleased, phase.client}};
    } else {
      fault = fault + Steps{{kRestore, phase.client}};
    }
    const auto add_order = [&](Trap trap, std::string_view situation) {
      Case& order = add(phase, trap, request, situation, fault);
      order.may_give_up = phase.client;
    };
    add_order(Trap::kRequest, expires ? "grade.fault.expiry" : "grade.fault.lost_request");
    // A client cannot tell a read whose reply is lost from one that never arrived, and the tree is the same.
    if (!expires && !is_read(request)) add_order(Trap::kReply, "grade.fault.lost_reply");
  }

  const Case test_;
  const std::vector<Request> acquire_;
  const std::vector<Request> wake_;
  const std::vector<Request> release_;
  const std::vector<Request> acquire_third_;
  const std::vector<Request> recheck_;
  std::vector<Case> orders_;
};

}  // namespace

Case behind_holder() {
  return {.id = "search",
          .lesson = "L03",
          .passed = "grade.pass.hand_off",
          .steps = acquiring().before + Steps{{kRecord, "B"}, {kAwaitSettled}, {kRecord, "B"}} + a_releases() +
                   Steps{{kAwaitLock, "B"}, {kRecord, "B"}, {kRelease, "B"}, {kAwaitReleased, "B"}},
          .search = Disturbance::kDelay};
}

Case behind_waiter() {
  return {
      .id = "search",
      .lesson = "L10",
      .passed = "grade.pass.middle_waiter_dies",
      .steps =
          acquiring_third().before +
          Steps{{kRecord, "C"}, {kAwaitSettled}, {kRecord, "C"}, {kDescribe, "", "grade.fault.middle_waiter_dies"}} +
          b_leaves() + Steps{{kAwaitSettled}},
      .search = Disturbance::kDelay};
}

std::vector<Case> orders_of(const Case& test, const Recording& after_holder, const Recording& after_waiter) {
  return OrderList(test, after_holder, after_waiter).make();
}

}  // namespace lockstep::grade::search
