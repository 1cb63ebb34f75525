// A pass over a step's events that collects those which its picture shows.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scene/motion/key_events.h"

namespace lockstep::motion {

struct EventScan {
  const trace::Trace& run;
  const views::VisibleItems& shown;
  trace::Cursor cursor;
  std::vector<KeyEvent> found = {};
  std::optional<trace::Cursor> cursor_before = {};

  /// The state just after the current event.
  const trace::Snapshot& now() const { return cursor.snapshot(); }
  /// The state just before the current event.
  const trace::Snapshot& before() {
    if (!cursor_before) cursor_before.emplace(run);
    cursor_before->seek(cursor.index() - 1);
    return cursor_before->snapshot();
  }
  trace::ClientRow row_of(const std::string& client) const {
    const trace::ClientRow* row = trace::find(now().clients, client);
    return row == nullptr ? trace::ClientRow() : *row;
  }
  /// Does nothing unless the client or its node is shown.
  void add(Happening what, const trace::Event& event, const std::string& client, i18n::Key words = {},
           Topic topic = Topic::kOther) {
    add({what, {event}, {client}, words, topic});
  }
  void add(KeyEvent key) {
    if (shown.has_client(key.clients.front()) || shown.has_node(key.clients.front())) found.push_back(std::move(key));
  }
};

/// Just after event `position`; the defaults if there is no such client.
inline trace::ClientRow row_at(const trace::Trace& run, int64_t position, const std::string& client) {
  const trace::Snapshot snapshot = run.snapshot(position);
  const trace::ClientRow* row = trace::find(snapshot.clients, client);
  return row == nullptr ? trace::ClientRow() : *row;
}

inline bool waits_for_lock(const trace::ClientRow& row) {
  return row.belief == trace::Belief::kWaiting || row.belief == trace::Belief::kAcquiring;
}

/// Adds what the picture shows of this event, on the way to `to`.
void scan_event(EventScan& scan, const trace::Event& event, int64_t to);

// client_events.cpp. `before` is the row of the event's client.
void classify_belief(EventScan& scan, const trace::Event& event, const trace::ClientRow& before);
void classify_state(EventScan& scan, trace::Event event, const trace::ClientRow& before);
void add_stuck_waiters(EventScan& scan, int64_t from, int64_t to);
/// If this release frees a permit for a client that watches another node. Whether or not a picture shows it.
std::optional<KeyEvent> unnoticed_release(const trace::Trace& run, trace::Event release);

// server_events.cpp
void classify_commit(EventScan& scan, const trace::Event& event);
/// Of a committed setData or multi, whether or not a picture shows it. `now` is the state just after it.
KeyEvent znode_write(const trace::Snapshot& now, trace::Event commit);
void classify_notification(EventScan& scan, const trace::Event& event);
void classify_session_end(EventScan& scan, const trace::Event& event);
void classify_server(EventScan& scan, const trace::Event& event);

// fault_events.cpp
void classify_fault(EventScan& scan, trace::Event event);
/// Whether or not a picture shows it.
KeyEvent fault_event(const trace::Trace& run, trace::Event event);

// request_events.cpp and loss_events.cpp. These read no later event, so a caption stays the same while the run grows.
/// If the event shows what a client does about a request to release the lock or to stop waiting.
std::optional<KeyEvent> response_event(const trace::Trace& run, const trace::Event& event);
/// For a client's notice, or for the step that has caused it.
i18n::Key loss_words(const trace::Trace& run, const trace::Event& event);
i18n::Key suspension_words(const trace::Trace& run, const trace::Event& event);

}  // namespace lockstep::motion
