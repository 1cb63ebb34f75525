#include "course/drills/application_log.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "course/drills/readout_table.h"
#include "recipes/traits.h"
#include "trace/formats/text.h"

namespace lockstep::course {
namespace {

struct LogMessage {
  trace::EventKind kind;
  bool warns;
  std::string_view name;  ///< in clues
  std::string_view text;
};

constexpr std::array kLogMessages = {
    LogMessage{trace::EventKind::kStarted, false, "started", "application started"},
    LogMessage{trace::EventKind::kConnected, false, "connected", "connection state: SyncConnected"},
    LogMessage{trace::EventKind::kDisconnected, true, "disconnected", "connection state: Disconnected"},
    LogMessage{trace::EventKind::kExpired, true, "expired", "connection state: Expired"},
    LogMessage{trace::EventKind::kAcquired, false, "acquired", "lock acquired"},
    LogMessage{trace::EventKind::kSuspended, true, "suspended", "lock in doubt"},
    LogMessage{trace::EventKind::kConfirmed, false, "confirmed", "lock still held"},
    LogMessage{trace::EventKind::kLost, true, "lost", "lock lost"},
    LogMessage{trace::EventKind::kReleased, false, "released", "lock released"},
    LogMessage{trace::EventKind::kTimedOut, true, "timed_out", "timed out waiting for the lock"},
    LogMessage{trace::EventKind::kFailed, true, "failed", "could not acquire the lock"},
};
constexpr LogMessage kRejectedWrite = {trace::EventKind::kInput, true, "rejected", "database rejected a write"};

/// nullptr if no application logs this event.
const LogMessage* log_message_of(const trace::Trace& trace, const trace::Event& event) {
  const auto& clients = trace.header().scenario.clients;
  const auto client =
      std::find_if(clients.begin(), clients.end(), [&](const auto& one) { return one.id == event.lane; });
  if (client == clients.end() || recipes::traits_of(client->options).is_console) return nullptr;
  if (event.kind == kRejectedWrite.kind && event.data.what == "refused") return &kRejectedWrite;
  for (const LogMessage& message : kLogMessages) {
    if (message.kind == event.kind) return &message;
  }
  return nullptr;
}

}  // namespace

ReadoutContent application_log(const trace::Trace& trace, int64_t index) {
  constexpr size_t kLatestLines = 20;
  constexpr size_t kLatestWarnings = 10;
  std::vector<ReadoutCells> rows;
  size_t warnings = 0;
  for (int64_t i = index; i >= 0 && (rows.size() < kLatestLines || warnings < kLatestWarnings); --i) {
    const trace::Event event = trace.event(i);
    const LogMessage* message = log_message_of(trace, event);
    if (message == nullptr || (!message->warns && rows.size() >= kLatestLines)) continue;
    warnings += message->warns ? 1 : 0;
    const std::string level = message->warns ? "WARN" : "INFO";
    rows.push_back({{event.time_us / kMillisecond, trace::time_text(event.time_us)},
                    {event.lane, event.lane},
                    {level, level},
                    {std::string(message->name), std::string(message->text)}});
  }
  std::reverse(rows.begin(), rows.end());
  ReadoutContent content{"$ grep WARN *.log; tail *.log\n\n"};
  add_table(tables_of(Readout::kLog).front(), rows, content);
  return content;
}

}  // namespace lockstep::course
