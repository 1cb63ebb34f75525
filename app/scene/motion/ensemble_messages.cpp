#include "scene/motion/ensemble_messages.h"

#include <algorithm>
#include <optional>

#include "scene/thing.h"

namespace lockstep::motion {
namespace {

/// A kind of message between servers.
struct ServerMessage {
  std::string_view what;  ///< as the trace calls it
  i18n::Key label;
  i18n::Key caption;
  TimeUs within_us = 0;  ///< of the event that it leads to
};

std::optional<ServerMessage> message_before(const trace::Event& event) {
  using trace::EventKind;
  constexpr TimeUs kRoundUs = 100 * kMillisecond;
  if (event.kind == EventKind::kRoleChanged && event.data.what != "LOOKING")
    return ServerMessage{"notification", "motion.message.vote", "motion.server.votes", kSecond};
  if (event.kind == EventKind::kLogged)
    return ServerMessage{"PROPOSAL", "motion.message.proposal", "motion.server.proposes", kRoundUs};
  if (event.kind == EventKind::kCommitted)
    return ServerMessage{"ACK", "motion.message.ack", "motion.server.acknowledges", kRoundUs};
  return std::nullopt;
}

}  // namespace

EnsembleMessages ensemble_messages(const trace::Trace& run, const KeyEvent& key, i18n::Language language) {
  EnsembleMessages found;
  for (const trace::Event& event : key.events) {
    const std::optional<ServerMessage> message = message_before(event);
    if (!message || run.header().scenario.servers.size() < 2) continue;
    found.caption = i18n::tr(language, message->caption);
    for (int64_t index = event.index - 1; index >= 0 && event.time_us - run.time_at(index) <= message->within_us;
         --index) {
      if (run.lane_at(index) != event.lane) continue;
      if (run.kind_at(index) == event.kind) break;  // What came before has led to that one.
      if (run.kind_at(index) != trace::EventKind::kArrived) continue;
      const trace::EventData data = run.event(index).data;
      const Flight flight = {scene::region_id(scene::ThingKind::kServer, data.peer),
                             scene::region_id(scene::ThingKind::kServer, event.lane),
                             i18n::tr(language, message->label), ""};
      const auto is_same = [&](const Flight& other) { return other.from == flight.from && other.to == flight.to; };
      if (data.what == message->what && std::none_of(found.flights.begin(), found.flights.end(), is_same))
        found.flights.push_back(flight);
    }
  }
  return found;
}

}  // namespace lockstep::motion
