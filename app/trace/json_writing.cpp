#include <algorithm>
#include <map>
#include <ostream>
#include <utility>

#include <nlohmann/json.hpp>

#include "scenario/passwords.h"
#include "scenario/reading.h"
#include "trace/delta.h"
#include "trace/fact_tracker.h"
#include "trace/json.h"
#include "trace/json_stream.h"
#include "trace/locks.h"
#include "trace/names.h"

namespace lockstep::trace {
namespace {

using Json = nlohmann::ordered_json;

/// Adds a member without looking whether it is there already.
void add(Json& object, std::string key, Json value) {
  object.get_ref<Json::object_t&>().emplace_back(std::move(key), std::move(value));
}

template <class T>
Json struct_to_json(const T& value, uint64_t fields);

constexpr uint64_t kAllFields = ~uint64_t{0};

template <class F>
Json field_to_json(const F& field) {
  if constexpr (Described<const F>) {
    return struct_to_json(field, kAllFields);
  } else if constexpr (std::is_enum_v<F>) {
    return std::string(name_of(field));
  } else {
    return field;
  }
}

/// The fields that the mask names, in the order of each_field.
template <class T>
Json struct_to_json(const T& value, uint64_t fields) {
  Json object = Json::object();
  size_t next = 0;
  T::each_field(value, [&](const char* name, const auto& field) {
    if (fields >> next++ & 1) add(object, name, field_to_json(field));
  });
  if constexpr (std::is_same_v<T, ClientRow>) {
    if (value.pid == 0) object.erase("pid");
    if (value.hold_count == 0) object.erase("hold_count");
    if (value.call_site == CallSite::kNone) object.erase("call_site");
    if (value.locks_held == 0) object.erase("locks_held");
    if (value.locks.empty()) object.erase("locks");
    if (value.listed.empty()) object.erase("listed");
  }
  return object;
}

/// As struct_to_json for what differs; inside of a described field, too, only what differs.
template <class T>
Json changes_to_json(const T& before, const T& after) {
  Json object = Json::object();
  const auto olds = field_addresses(before);
  size_t next = 0;
  T::each_field(after, [&]<class F>(const char* name, const F& field) {
    const F& old = *static_cast<const F*>(olds[next++]);
    if (old == field) return;
    if constexpr (Described<const F>) {
      add(object, name, changes_to_json(old, field));
    } else {
      add(object, name, field_to_json(field));
    }
  });
  return object;
}

/// What a client's row shows beyond its own fields.
struct QueueStanding {
  Danger danger = Danger::kNone;
  int64_t place = -1;

  bool operator==(const QueueStanding&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("danger", self.danger);
    visit("place", self.place);
  }
};

QueueStanding standing_of(const Snapshot& snapshot, const Truth& truth, const std::string& id, const ClientRow& row) {
  return {.danger = danger_of(snapshot, truth, id), .place = place_of(truth_for(truth, row), id)};
}

/// Everything in a snapshot's JSON that follows from its rows.
struct Derived {
  Facts facts;
  std::map<std::string, QueueStanding, ShorterFirst> standings;

  explicit Derived(const Facts& known) : facts(known) {}
  Derived(const Snapshot& snapshot, const Truth& truth) : facts(facts_of(snapshot, truth)) {
    for (const auto& [id, client] : snapshot.clients)
      standings.emplace_hint(standings.end(), id, standing_of(snapshot, truth, id, client));
  }
};

/// Follows the derived values of a run. Most events leave the queue as it is, and those cost the same however many
/// clients there are.
class DerivedTracker {
 public:
  /// The values around an event. They may lack the standings that it cannot have changed.
  struct Change {
    Derived before;
    Derived after;
  };

  /// `now` is the snapshot of a cursor over `run`. Both must outlive the tracker.
  DerivedTracker(const Trace& run, const Snapshot& now)
      : run_(run), now_(now), facts_(run, now), truth_(truth_of(now, run.lock_path())), all_(now, truth_) {}

  /// Call each time that the cursor has advanced by one event.
  Change read(int64_t index, const Snapshot& before, const std::vector<RowRef>& touched) {
    facts_.read(index);
    if (!is_trackable() || may_change_truth(before, touched)) {
      truth_ = truth_of(now_, run_.lock_path());
      return {std::exchange(all_, Derived(now_, truth_)), all_};
    }
    Change change = {Derived(all_.facts), Derived(facts_.facts())};
    all_.facts = change.after.facts;
    for (const RowRef& row : touched) {
      if (row.table != kTableNumber<ClientRow>) continue;
      const auto known = all_.standings.find(row.id);
      change.before.standings.insert(*known);
      known->second = standing_of(now_, truth_, known->first, *find(now_.clients, row.id));
      change.after.standings.insert(*known);
    }
    return change;
  }

 private:
  /// FactTracker relies on rows that agree with each other, as the simulator's do, so only crowds are worth it. In real
  /// runs and with Redis or several locks, the truth also depends on the clients' rows or on the time.
  bool is_trackable() const {
    constexpr size_t kCrowdMin = 16;
    return now_.clients.size() >= kCrowdMin && !facts_.is_real() && !run_.has_own_locks() && !truth_.by_redis;
  }

  bool may_change_truth(const Snapshot& before, const std::vector<RowRef>& touched) const {
    return std::any_of(touched.begin(), touched.end(), [&](const RowRef& row) {
      if (row.table == kTableNumber<ClientRow>) return !find(before.clients, row.id) || !find(now_.clients, row.id);
      if (row.table != kTableNumber<SessionRow>) return row.table == kTableNumber<ZnodeRow>;
      const SessionRow* was = find(before.sessions, row.id);
      const SessionRow* is = find(now_.sessions, row.id);
      return was == nullptr || is == nullptr || was->life != is->life;
    });
  }

  const Trace& run_;
  const Snapshot& now_;
  FactTracker facts_;
  Truth truth_;
  Derived all_;
};

void append_members(Json& object, Json more) {
  for (auto& [key, value] : more.get_ref<Json::object_t&>()) add(object, key, std::move(value));
}

// ---- Deltas ------------------------------------------------------------------------------------

/// A moment of the trace with what follows from it.
struct Moment {
  const Snapshot& snapshot;
  const Derived& derived;
};

template <class Row>
Json row_patch(const Row* before, const Row* after) {
  if (!after) return nullptr;
  return before ? changes_to_json(*before, *after) : struct_to_json(*after, kAllFields);
}

/// Patches by row for one table, in the order of the ids.
using Patches = std::map<std::string, Json, ShorterFirst>;

void patch_standings(const Moment& before, const Moment& after, Patches& patches) {
  for (const auto& [id, standing] : after.derived.standings) {
    const QueueStanding* known = find(before.derived.standings, id);
    if (known && *known == standing) continue;
    Json& patch = patches.try_emplace(id, Json::object()).first->second;
    append_members(patch, row_patch(known, &standing));
  }
}

/// The merge patch (RFC 7396) that turns one moment's JSON into the next one's.
Json delta_to_json(const Moment& before, const Moment& after, const std::vector<RowRef>& touched) {
  Json delta = Json::object();
  if (before.snapshot.time_us != after.snapshot.time_us) add(delta, "time_us", after.snapshot.time_us);
  Snapshot::each_table(after.snapshot, [&]<class Row>(const char* name, const Table<Row>& table) {
    Patches patches;
    for (const RowRef& row : touched) {
      if (row.table != kTableNumber<Row>) continue;
      const Row* was = find(before.snapshot.*kTableOf<Row>, row.id);
      const Row* is = find(table, row.id);
      // Put and taken back within one event: nothing to tell.
      if (was == is || (was && is && *was == *is)) continue;
      patches.emplace(row.id, row_patch(was, is));
    }
    if (std::is_same_v<Row, ClientRow>) patch_standings(before, after, patches);
    if (patches.empty()) return;
    Json rows = Json::object();
    for (auto& [id, patch] : patches) add(rows, id, std::move(patch));
    add(delta, name, std::move(rows));
  });
  Json facts = changes_to_json(before.derived.facts, after.derived.facts);
  if (!facts.empty()) add(delta, "facts", std::move(facts));
  return delta;
}

void write_line(const Json& line, std::ostream& out) {
  // Data of foreign nodes need not be UTF-8; JSON must be.
  out << line.dump(-1, ' ', false, Json::error_handler_t::replace) << '\n';
}

Json header_line(const Trace& trace) {
  Json header = Json::object();
  add(header, "lockstep_trace", 1);
  add(header, "version", LOCKSTEP_VERSION);
  add(header, "source", std::string(name_of(trace.header().source)));
  add(header, "events", trace.size());
  add(header, "scenario", scenario::scenario_to_json(scenario::with_masked_passwords(trace.header().scenario)));
  add(header, "initial", snapshot_to_json(Cursor(trace).snapshot(), trace.lock_path()));
  return header;
}

}  // namespace

nlohmann::ordered_json snapshot_to_json(const Snapshot& snapshot, std::string_view lock_path) {
  const Derived derived(snapshot, truth_of(snapshot, lock_path));
  Json whole = Json::object();
  add(whole, "time_us", snapshot.time_us);
  Snapshot::each_table(snapshot, [&]<class Row>(const char* name, const Table<Row>& table) {
    Json rows = Json::object();
    for (const auto& [id, row] : table) {
      Json object = struct_to_json(row, kAllFields);
      if constexpr (std::is_same_v<Row, ClientRow>) {
        append_members(object, struct_to_json(derived.standings.at(id), kAllFields));
      }
      add(rows, id, std::move(object));
    }
    add(whole, name, std::move(rows));
  });
  add(whole, "facts", struct_to_json(derived.facts, kAllFields));
  if (!has_own_locks(snapshot)) whole["facts"].erase("deadlocked");
  return whole;
}

nlohmann::ordered_json event_to_json(const Event& event) {
  Json object = Json::object();
  add(object, "i", event.index);
  add(object, "t_us", event.time_us);
  add(object, "lane", event.lane);
  add(object, "kind", std::string(name_of(event.kind)));
  if (event.cause != kNoEvent) add(object, "cause", event.cause);
  const uint64_t told = changed_fields(EventData{}, event.data);
  if (told != 0) add(object, "data", struct_to_json(event.data, told));
  return object;
}

void write_header(const Trace& trace, std::ostream& out) { write_line(header_line(trace), out); }

void write_json_lines(const Trace& trace, std::ostream& out) {
  write_header(trace, out);
  EventLineWriter(trace).write_new(out);
}

void write_stream_header(const Trace& trace, std::ostream& out) {
  Json header = header_line(trace);
  header.erase("events");
  write_line(header, out);
}

void EventLineWriter::write_new(std::ostream& out, int64_t limit) {
  DerivedTracker derived(trace_, after_.snapshot());
  const int64_t end = written() + std::min(limit, trace_.size() - written());
  for (int64_t index = written(); index < end && out; ++index) {
    after_.seek(index);
    const std::vector<RowRef> touched = trace_.touched(index);
    const DerivedTracker::Change change = derived.read(index, before_.snapshot(), touched);
    Json line = event_to_json(trace_.event(index));
    Json delta = delta_to_json({before_.snapshot(), change.before}, {after_.snapshot(), change.after}, touched);
    if (!delta.empty()) add(line, "delta", std::move(delta));
    write_line(line, out);
    before_.seek(index);
  }
}

}  // namespace lockstep::trace
