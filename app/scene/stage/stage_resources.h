// The parts of the stage that show the database, the billing provider and Redis.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "scene/stage/stage_bands.h"
#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// The indexes of the events that led to the snapshot, limited so that a frame's cost does not grow with the trace.
/// Empty if there is no history.
struct RecentEvents {
  int64_t begin = 0;
  int64_t end = 0;
};
RecentEvents recent_events(const StageInput& input);
/// The last line of its listing that a client ran in the events from `begin` to `index`.
std::optional<trace::Event> line_before(const StageInput& input, std::string_view client, int64_t begin, int64_t index);

/// The row key in the step's pointer if it points into `table`: "2" for "/ledger/2" and "/ledger/". Otherwise empty.
std::string_view focused_row(const StageInput& input, std::string_view table);
int32_t hue_number(const Census& census, std::string_view client);

/// "stock = 40"
std::string value_text(const StageInput& input, int64_t value);
/// "stock − 30"
std::string change_text(const StageInput& input, int64_t change);
std::string token_or_none(int64_t token, trace::Language language);

RequestLog provider_log(const StageInput& input, const Census& census);
RequestLog znode_write_log(const StageInput& input, const Census& census);
/// Names the client of each message to or from the resource, and marks those that the step is not about.
void label_resource_messages(const StageInput& input, StageModel& model);
/// Adds the keys and the clients' latest commands, and spells out the commands in flight.
void add_redis_view(const StageInput& input, const Census& census, StageModel& model);
/// Adds the clock jumps, and the blocked links to Redis servers that no client's wire shows.
void add_redis_faults(const StageInput& input, StageModel& model);

Role outcome_role(RequestOutcome outcome);
/// The background of a row or card that shows this outcome.
void draw_outcome_ground(Canvas& canvas, const Sizes& s, RequestOutcome outcome, Rect rect);
void draw_outcome_mark(Canvas& canvas, const Sizes& s, RequestOutcome outcome, Point center);
void draw_request_log(Canvas& canvas, const Band& band, const RequestLog& log, Rect panel);

/// A client's latest command and its key, in its column of the Redis band.
void draw_redis_column(Canvas& canvas, const Band& band, size_t column);
/// Tags for a server's faults, at the right end of a line of its card. Returns the width taken.
float draw_redis_faults(Canvas& canvas, const Band& band, std::string_view server, Rect line);
/// The key on one of several servers, as a line of its card. Returns false if the server has none.
bool draw_redis_key(Canvas& canvas, const Band& band, std::string_view server, Rect line);

}  // namespace lockstep::scene
