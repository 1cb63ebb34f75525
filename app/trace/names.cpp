#include "trace/names.h"

#include "trace/trace.h"

namespace lockstep::trace {

std::string_view name_of(Process process) {
  switch (process) {
    case Process::kNotStarted: return "not_started";
    case Process::kRunning: return "running";
    case Process::kPaused: return "paused";
    case Process::kHung: return "hung";
    case Process::kCrashed: return "crashed";
  }
  return "unknown";
}

std::string_view name_of(Connection connection) {
  switch (connection) {
    case Connection::kNone: return "none";
    case Connection::kConnecting: return "connecting";
    case Connection::kConnected: return "connected";
    case Connection::kExpired: return "expired";
    case Connection::kClosed: return "closed";
  }
  return "unknown";
}

std::string_view name_of(SessionLife life) {
  switch (life) {
    case SessionLife::kLive: return "live";
    case SessionLife::kExpired: return "expired";
    case SessionLife::kClosed: return "closed";
  }
  return "unknown";
}

std::string_view name_of(WatchTable table) {
  switch (table) {
    case WatchTable::kData: return "data";
    case WatchTable::kChildren: return "children";
  }
  return "unknown";
}

std::string_view name_of(ServerRole role) {
  switch (role) {
    case ServerRole::kStandalone: return "standalone";
    case ServerRole::kLooking: return "looking";
    case ServerRole::kFollowing: return "following";
    case ServerRole::kLeading: return "leading";
    case ServerRole::kObserving: return "observing";
    case ServerRole::kMaster: return "master";
    case ServerRole::kReplica: return "replica";
  }
  return "unknown";
}

std::string_view name_of(RegisterRule rule) {
  switch (rule) {
    case RegisterRule::kNone: return "none";
    case RegisterRule::kGreater: return "greater";
    case RegisterRule::kGreaterOrEqual: return "greater_or_equal";
    case RegisterRule::kClaimed: return "claimed";
  }
  return "unknown";
}

std::string_view name_of(EventKind kind) {
  switch (kind) {
    case EventKind::kStarted: return "started";
    case EventKind::kLine: return "line";
    case EventKind::kInput: return "input";
    case EventKind::kSent: return "sent";
    case EventKind::kArrived: return "arrived";
    case EventKind::kDropped: return "dropped";
    case EventKind::kRead: return "read";
    case EventKind::kCommitted: return "committed";
    case EventKind::kKeyChanged: return "key_changed";
    case EventKind::kFailedRequest: return "failed_request";
    case EventKind::kWatchFired: return "watch_fired";
    case EventKind::kSessionOpened: return "session_opened";
    case EventKind::kSessionReattached: return "session_reattached";
    case EventKind::kSessionExpired: return "session_expired";
    case EventKind::kSessionClosed: return "session_closed";
    case EventKind::kConnectionClosed: return "connection_closed";
    case EventKind::kConnected: return "connected";
    case EventKind::kDisconnected: return "disconnected";
    case EventKind::kExpired: return "expired";
    case EventKind::kAcquired: return "acquired";
    case EventKind::kSuspended: return "suspended";
    case EventKind::kConfirmed: return "confirmed";
    case EventKind::kLost: return "lost";
    case EventKind::kReleased: return "released";
    case EventKind::kTimedOut: return "timed_out";
    case EventKind::kCancelled: return "cancelled";
    case EventKind::kFailed: return "failed";
    case EventKind::kAdopted: return "adopted";
    case EventKind::kWriteAccepted: return "write_accepted";
    case EventKind::kWriteRefused: return "write_refused";
    case EventKind::kResourceRead: return "resource_read";
    case EventKind::kTaskChanged: return "task_changed";
    case EventKind::kIntervened: return "intervened";
    case EventKind::kDeadline: return "deadline";
    case EventKind::kEnded: return "ended";
    case EventKind::kRoleChanged: return "role_changed";
    case EventKind::kServing: return "serving";
    case EventKind::kLogged: return "logged";
    case EventKind::kTruncated: return "truncated";
    case EventKind::kApplied: return "applied";
  }
  return "unknown";
}

std::string_view name_of(Source source) {
  switch (source) {
    case Source::kSimulated: return "simulated";
    case Source::kExplored: return "explored";
    case Source::kLive: return "live";
    case Source::kSampled: return "sampled";
  }
  return "unknown";
}

std::string_view role_label(ServerRole role) {
  switch (role) {
    case ServerRole::kLooking: return "LOOKING";
    case ServerRole::kFollowing: return "FOLLOWING";
    case ServerRole::kLeading: return "LEADING";
    case ServerRole::kObserving: return "OBSERVING";
    case ServerRole::kStandalone: return "standalone";
    case ServerRole::kMaster: return "master";
    case ServerRole::kReplica: return "replica";
  }
  return {};
}

std::string input_name(const recipes::Input& input) {
  return std::visit(
      overloaded{
          [](const recipes::Start&) -> std::string { return "start"; },
          [](const recipes::ReplyArrived& arrived) -> std::string {
            return "reply " + std::string(zk::name_of(arrived.reply.error));
          },
          [](const recipes::WatchFired& fired) -> std::string { return std::string(zk::name_of(fired.type)); },
          [](const recipes::SessionChanged& change) -> std::string { return std::string(zk::name_of(change.state)); },
          [](const recipes::DeadlinePassed& passed) -> std::string { return std::string(recipes::name_of(passed.id)); },
          [](const recipes::NextLine&) -> std::string { return "next line"; },
          [](const recipes::Command& command) -> std::string {
            return command.kind == recipes::CommandKind::kRelease ? "release" : "cancel";
          },
          [](const recipes::ResourceReplied& reply) -> std::string { return std::string(recipes::name_of(reply)); },
          [](const recipes::TaskReplied& replied) -> std::string {
            if (!replied.reply.key.empty()) return "task " + replied.reply.key;
            return replied.reply.done ? "yes" : "no";
          },
          [](const recipes::RedisReplied& replied) -> std::string { return "reply " + text_of(replied.reply); },
      },
      input);
}

EventKind event_kind_of(recipes::NoticeKind kind) {
  switch (kind) {
    case recipes::NoticeKind::kAcquired: return EventKind::kAcquired;
    case recipes::NoticeKind::kSuspended: return EventKind::kSuspended;
    case recipes::NoticeKind::kConfirmed: return EventKind::kConfirmed;
    case recipes::NoticeKind::kLost: return EventKind::kLost;
    case recipes::NoticeKind::kReleased: return EventKind::kReleased;
    case recipes::NoticeKind::kTimedOut: return EventKind::kTimedOut;
    case recipes::NoticeKind::kCancelled: return EventKind::kCancelled;
    case recipes::NoticeKind::kFailed: return EventKind::kFailed;
    case recipes::NoticeKind::kAdopted: return EventKind::kAdopted;
  }
  return EventKind::kFailed;
}

template <class E>
bool from_name(std::string_view name, E& value) {
  bool found = false;
  each_enumerator<E>([&](E candidate) {
    if (name_of(candidate) != name) return;
    value = candidate;
    found = true;
  });
  return found;
}

template bool from_name(std::string_view, Process&);
template bool from_name(std::string_view, Connection&);
template bool from_name(std::string_view, Belief&);
template bool from_name(std::string_view, CallSite&);
template bool from_name(std::string_view, SessionLife&);
template bool from_name(std::string_view, WatchTable&);
template bool from_name(std::string_view, ServerRole&);
template bool from_name(std::string_view, RegisterRule&);
template bool from_name(std::string_view, TaskState&);

bool from_name(std::string_view name, EventKind& kind) { return from_name<EventKind>(name, kind); }
bool from_name(std::string_view name, Source& source) { return from_name<Source>(name, source); }

}  // namespace lockstep::trace
