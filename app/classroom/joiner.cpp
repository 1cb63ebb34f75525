#include "classroom/joiner.h"

#include <csignal>
#include <cstdio>
#include <random>
#include <utility>

#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"

namespace lockstep::live {
namespace {

/// A read may stay unanswered until something else is asked; see ZookeeperSession::nudge.
constexpr TimeUs kNudgeEveryUs = kSecond;

uint64_t random_seed() {
  std::random_device random;
  return uint64_t{random()} << 32 | random();
}

std::string name_of_node(const std::string& path) { return std::string(path.empty() ? "" : zk::name_in(path)); }

}  // namespace

Joiner::Joiner(JoinerOrder begin) : begin_(std::move(begin)), session_({.connect = begin_.connect}) {}

void Joiner::run() {
  while (!quit_) {
    Polled ready[] = {{standard_input()}, {session_.wake()}};
    if (!wait_any(ready, kNudgeEveryUs) && state_.connected) session_.nudge();
    if (!hear_orders()) break;  // Nobody is there any more.
    hear_library();
    while (lock_ && lock_->ready()) handle(recipes::NextLine{});
    tell();
  }
  session_.close();
}

bool Joiner::hear_orders() {
  const bool open = orders_.read_from(standard_input());
  std::string line;
  while (orders_.take(line)) {
    JoinerOrder order;
    if (from_line(line, order)) obey(order.verb);
  }
  return open;
}

void Joiner::obey(JoinerVerb verb) {
  switch (verb) {
    case JoinerVerb::kBegin: return;  // It has.
    case JoinerVerb::kQueue: return queue();
    case JoinerVerb::kLetGo: return let_go();
    case JoinerVerb::kQuit: quit_ = true; return;
  }
}

void Joiner::queue() {
  if (lock_) return;
  state_ = {};
  if (!session_.open().empty()) return part(Parting::kFailed);
  if (!begin_.credentials.empty()) {  // The library shows them before anything else, on each connection.
    session_.send({.op = zk::Op::kAddAuth, .acl = {{.id = {"digest", begin_.credentials}}}});
  }
  lock_.emplace(recipes::Setting{.path = begin_.path, .guid_seed = random_seed(), .job = {.until_told = true}});
  handle(recipes::Start{});
}

void Joiner::let_go() {
  if (!lock_) return;
  const recipes::Belief belief = lock_->belief();
  const bool has = belief == recipes::Belief::kHolding || belief == recipes::Belief::kSuspended;
  handle(recipes::Command{has ? recipes::CommandKind::kRelease : recipes::CommandKind::kCancel});
}

void Joiner::hear_library() {
  SessionNews news;
  while (session_.take(news)) {
    if (const auto* change = std::get_if<recipes::SessionChanged>(&news.input)) {
      state_.connected = change->state == zk::SessionState::kConnected;
      if (change->state == zk::SessionState::kExpired) return part(Parting::kExpired);
    }
    if (const auto* fired = std::get_if<recipes::WatchFired>(&news.input)) {
      if (!watched_.empty() && fired->path == watched_ && fired->type == zk::WatchEventType::kNodeDeleted) {
        // By somebody else, or with this very session, whose server tells of the node before it hangs up: the next answer,
        // or that there is none, will say.
        watched_.clear();
        watch_own_node();
        continue;
      }
    }
    // What the lock has not asked for.
    if (news.request.op == zk::Op::kAddAuth) continue;
    const bool about_own = !watched_.empty() && news.request.path == watched_ && news.request.watch;
    const auto* arrived = std::get_if<recipes::ReplyArrived>(&news.input);
    if (arrived && about_own) {
      if (arrived->reply.error == zk::Error::kNoNode) return part(Parting::kRemoved);
      if (zk::is_outcome_unknown(arrived->reply.error)) watched_.clear();  // Asked again once there is a connection.
      continue;
    }
    handle(news.input);
  }
}

/// One step of the lock, and what it asks for.
void Joiner::handle(const recipes::Input& input) {
  if (!lock_) return;
  recipes::Outputs outputs;
  lock_->handle(input, monotonic_us(), outputs);
  state_.belief = lock_->belief();
  state_.token = lock_->token();
  state_.node = name_of_node(lock_->node());
  state_.waits_for = lock_->waits_for();
  for (const recipes::Output& output : outputs) {
    if (const auto* notice = std::get_if<recipes::Notice>(&output)) {
      if (notice->error != zk::Error::kOk) state_.error = zk::name_of(notice->error);
    }
    if (const auto* asked = std::get_if<recipes::SendRequest>(&output)) send(asked->request);
  }
  if (!lock_) return;  // It has let go.
  if (lock_->ended()) {
    const bool refused = state_.error == zk::name_of(zk::Error::kNoAuth);
    return part(refused ? Parting::kRefused : state_.error.empty() ? Parting::kLeft : Parting::kFailed);
  }
  watch_own_node();
}

void Joiner::send(zk::Request request) {
  if (request.op == zk::Op::kDelete) return part(state_.error.empty() ? Parting::kLeft : Parting::kFailed);
  if (request.op == zk::Op::kCreate && zk::is_ephemeral(request.mode)) {
    request.data = begin_.name;
    request.acl = {{zk::kPermRead, {"world", "anyone"}}};
  }
  if (request.op == zk::Op::kGetData) request.op = zk::Op::kExists;
  session_.send(request);
}

void Joiner::watch_own_node() {
  if (!state_.connected || lock_->node().empty() || lock_->node() == watched_) return;
  watched_ = lock_->node();
  session_.send({.op = zk::Op::kExists, .path = watched_, .watch = true});
}

/// The stay is over, and so is its session: the node goes with it.
void Joiner::part(Parting parting) {
  lock_.reset();
  watched_.clear();
  state_ = {.parting = parting, .error = std::move(state_.error)};
  tell();  // Before the node is deleted, or this client would briefly be shown as a stale holder.
  session_.forget();
}

void Joiner::tell() {
  if (state_ == told_) return;
  told_ = state_;
  std::puts(to_line(state_).c_str());
  std::fflush(stdout);
}

int joiner_main() {
  JoinerOrder begin;
  if (!from_line(first_line(), begin) || begin.verb != JoinerVerb::kBegin) {
    std::fprintf(stderr,
                 "lockstep joiner: invalid first line of input; this is an internal command used by `lockstep join`\n");
    return 2;
  }
  Joiner(std::move(begin)).run();
  return 0;
}

}  // namespace lockstep::live
