#include "gui/details/inspector/thing_history.h"

#include <algorithm>
#include <string>
#include <utility>

#include "trace/formats/sentences.h"

namespace lockstep::inspector {
namespace {

using trace::EventKind;

/// Lines of code and single messages would bury the rest.
bool is_notable(EventKind kind) { return trace::is_told(kind) && kind != EventKind::kLine; }

bool is_about_session(EventKind kind) { return kind >= EventKind::kSessionOpened && kind <= EventKind::kExpired; }

bool is_at_resource(EventKind kind) { return kind >= EventKind::kWriteAccepted && kind <= EventKind::kTaskChanged; }

bool concerns_client(const trace::Trace& run, int64_t index, const std::string& client) {
  return is_notable(run.kind_at(index)) && (run.lane_at(index) == client || run.event(index).data.peer == client);
}

/// The sender's grants, losses and faults, and what it has asked of the resource.
bool concerns_writer(const trace::Trace& run, int64_t index, const std::string& client) {
  const EventKind kind = run.kind_at(index);
  return (is_at_resource(kind) || trace::is_mark(kind)) && concerns_client(run, index, client);
}

/// Faults on it, and every message but heartbeats. `link` is "FROM>TO".
bool concerns_link(const trace::Trace& run, int64_t index, const std::string& link) {
  const EventKind kind = run.kind_at(index);
  if (kind != EventKind::kSent && kind != EventKind::kDropped && kind != EventKind::kIntervened) return false;
  const std::string from = link.substr(0, link.find('>'));
  const std::string to = link.substr(link.find('>') + 1);
  const std::string& lane = run.lane_at(index);
  if (lane != from && lane != to) return false;
  const trace::EventData data = run.event(index).data;
  const std::string& other = lane == from ? to : from;
  if (kind == EventKind::kIntervened) return data.what.contains(other);
  return data.peer == other && data.what != "ping" && data.what != "pong" && data.what != "PING";
}

}  // namespace

ThingHistory::ThingHistory(scene::Thing thing, const trace::Snapshot& now) : thing_(std::move(thing)) {
  if (thing_.kind == scene::ThingKind::kLedgerRow) {
    const trace::LedgerRow* write = trace::find(now.ledger, thing_.id);
    thing_ = write == nullptr ? scene::Thing() : scene::Thing{scene::ThingKind::kWrite, write->client};
  } else if (thing_.kind == scene::ThingKind::kMessage) {
    const trace::MessageRow* message = trace::find(now.messages, thing_.id);
    thing_ = message == nullptr ? scene::Thing() : scene::Thing{scene::ThingKind::kLink, message->link};
  }
}

bool ThingHistory::read_to(const trace::Trace& run, int64_t position) {
  constexpr int64_t kEventsAtOnce = 200000;
  for (const int64_t end = std::min(position + 1, read_ + kEventsAtOnce); read_ < end; ++read_) {
    if (concerns(run, read_)) found_.push_back(read_);
  }
  return read_ > position;
}

std::span<const int64_t> ThingHistory::events(int64_t position) const {
  return {found_.data(),
          static_cast<size_t>(std::upper_bound(found_.begin(), found_.end(), position) - found_.begin())};
}

bool ThingHistory::concerns(const trace::Trace& run, int64_t index) const {
  const EventKind kind = run.kind_at(index);
  switch (thing_.kind) {
    case scene::ThingKind::kClient: return concerns_client(run, index, thing_.id);
    case scene::ThingKind::kWrite: return concerns_writer(run, index, thing_.id);
    case scene::ThingKind::kLink: return concerns_link(run, index, thing_.id);
    case scene::ThingKind::kSession: return is_about_session(kind) && run.event(index).data.session == thing_.id;
    case scene::ThingKind::kZnode: return is_notable(kind) && run.event(index).data.path == thing_.id;
    case scene::ThingKind::kServer:
    case scene::ThingKind::kResource:
      return (is_notable(kind) || kind == EventKind::kSessionOpened) && run.lane_at(index) == thing_.id;
    default: return false;
  }
}

}  // namespace lockstep::inspector
