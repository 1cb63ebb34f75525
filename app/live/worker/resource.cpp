// `lockstep resource`: the thing that the lock protects, as a process of its own. It listens on loopback,
// one WriteRequest a line, and writes a Judgement of each to its standard output, whose first line is the
// port. On its standard input it takes what it is to be, then new rules, and ends when that ends.

#include <cstdio>
#include <map>

#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"
#include "live/system/sockets.h"
#include "live/worker/entry_points.h"
#include "live/worker/register_database.h"
#include "live/worker/task_database.h"
#include "live/worker/wire.h"
#include "scenario/lock_tokens.h"

namespace lockstep::live {
namespace {

constexpr int kBadInput = 2;
constexpr int kEnvironment = 3;

struct Caller {
  Descriptor socket;
  LineBuffer lines;
};

class Resource {
 public:
  Resource(RegisterDatabase database, TaskDatabase tasks, Descriptor listening)
      : database_(std::move(database)), tasks_(std::move(tasks)), listening_(std::move(listening)) {}

  /// Serves until its standard input ends.
  void serve() {
    while (serve_once()) continue;
  }

 private:
  bool serve_once() {
    std::vector<Polled> waiting = {{standard_input()}, {listening_.get()}};
    for (const auto& [number, caller] : callers_) waiting.push_back({number});
    if (!wait_any(waiting, kNoTimeout)) return true;
    if (waiting[0].ready != 0 && !hear_orders()) return false;
    if (waiting[1].ready != 0) let_in();
    for (size_t i = 2; i < waiting.size(); ++i) {
      const int number = waiting[i].descriptor;
      if (waiting[i].ready != 0 && !hear(callers_.at(number))) callers_.erase(number);
    }
    return true;
  }

  bool hear_orders() {
    char buffer[4096];
    const ptrdiff_t count = receive_now(standard_input(), buffer);
    if (count <= 0) return count == kNothingYet;
    orders_.add(buffer, static_cast<size_t>(count));
    std::string line;
    while (orders_.take(line)) {
      RuleOrder order;
      if (!from_line(line, order)) continue;
      database_.set_rule(order.rule);
      std::puts(to_line(Judgement{.time_us = monotonic_us(), .outcome = kRuled}).c_str());
      std::fflush(stdout);
    }
    return true;
  }

  void let_in() {
    const int number = accept_connection(listening_.get()).release();
    if (number >= 0) callers_[number].socket = Descriptor(number);
  }

  bool hear(Caller& caller) {
    char buffer[4096];
    const ptrdiff_t count = receive_now(caller.socket.get(), buffer);
    if (count <= 0) return count == kNothingYet;
    caller.lines.add(buffer, static_cast<size_t>(count));
    std::string line;
    while (caller.lines.take(line)) {
      WriteRequest request;
      if (!from_line(line, request) || !answer(caller, request)) return false;
    }
    return caller.lines.ok();
  }

  static std::string name_of(const WriteRequest& request) {
    return request.client + " " + std::to_string(request.start) + " " + std::to_string(request.serial);
  }

  /// Judges first, tells our parent, then answers: so nobody hears of a write that is not on record.
  bool answer(Caller& caller, WriteRequest request) {
    const scenario::LockTokens tokens = {request.locks, request.tokens};
    tokens.select_outdated(database_.lock_tokens(), request.lock, request.token);
    Judgement judgement = {.request = request};
    judgement.answer.request = request.request;
    RegisterVerdict verdict = {.accepted = request.read_only};
    const bool claims = request.read_only && request.token != -1;
    const RegisterWrite write = {.token = request.token,
                                 .value = request.value,
                                 .claim = claims,
                                 .adds = request.adds,
                                 .request = claims ? "" : name_of(request)};
    const bool ok = request.about_task             ? tasks_.apply(request, monotonic_us(), judgement)
                    : !database_.select_lock(request.lock) ? false
                    : request.read_only && !claims ? database_.read(verdict.after)
                                                   : database_.write(write, verdict);
    judgement.time_us = monotonic_us();
    if (!ok) {
      const std::string trouble = request.about_task ? tasks_.trouble() : database_.trouble();
      std::fprintf(stderr, "lockstep resource: %s\n", trouble.c_str());
      return false;
    }
    if (verdict.accepted && !request.about_task) {
      database_.lock_tokens()[request.lock] = verdict.after.token_max;
      tokens.raise(database_.lock_tokens());
    }
    judgement.token_max_before = verdict.before.token_max;
    judgement.repeated = verdict.repeated;
    judgement.below_zero =
        !request.about_task && !verdict.accepted && database_.goes_below_zero(write, verdict.before);
    judgement.answer.accepted = verdict.accepted;
    judgement.answer.value = verdict.after.value;
    judgement.answer.token_max = verdict.after.token_max;
    judgement.answer.read_only = request.read_only;
    std::puts(to_line(judgement).c_str());
    std::fflush(stdout);
    return send_all(caller.socket.get(), to_line(judgement.answer) + "\n", kNoTimeout);
  }

  RegisterDatabase database_;
  TaskDatabase tasks_;
  Descriptor listening_;
  LineBuffer orders_;
  std::map<int, Caller> callers_;
};

int fail(const scenario::Problem& problem, int code) {
  std::fprintf(stderr, "lockstep resource: %s\n", scenario::describe(problem).c_str());
  return code;
}

}  // namespace

int resource_main() {
  ResourceBegin begin;
  if (!from_line(first_line(), begin) || begin.database.empty()) {
    return fail({"standard input", "",
                 "expected a JSON object on the first line; this is an internal command used by live runs"},
                kBadInput);
  }
  scenario::ResourceSpec spec;
  spec.id = begin.id;
  spec.rule = begin.rule;
  spec.initial_value = begin.initial;
  spec.knows_requests = begin.knows_requests;
  spec.never_negative = begin.never_negative;
  auto database = RegisterDatabase::open(begin.database, spec);
  if (!database) return fail(database.problems().front(), kEnvironment);
  std::vector<std::string> keys;
  if (!begin.tasks.empty()) keys = scenario::members_of(begin.tasks);
  auto tasks = TaskDatabase::open(begin.database, keys, begin.bills_keys_once);
  if (!tasks) return fail(tasks.problems().front(), kEnvironment);
  uint16_t port = 0;
  Descriptor listening = listen_on_free_port(port);
  if (!listening.ok()) return fail({"127.0.0.1", "", "no free port to listen on"}, kEnvironment);
  std::printf("%d\n", port);
  std::fflush(stdout);
  Resource(std::move(database.value()), std::move(tasks.value()), std::move(listening)).serve();
  return 0;
}

}  // namespace lockstep::live
