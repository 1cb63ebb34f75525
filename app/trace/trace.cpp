#include "trace/trace.h"

#include <algorithm>
#include <utility>

#include "scenario/locks.h"
#include "trace/delta.h"
#include "trace/locks.h"
#include "trace/facts.h"
#include "trace/writer.h"

namespace lockstep::trace {
namespace {

/// Below this, a keyframe costs more bytes than folding costs time.
constexpr size_t kKeyframeBytesMin = 32 * 1024;
/// So many times the bytes of the last keyframe lie before the next. More of them make seeking slower, since they
/// are folded; fewer make recording slower, since a keyframe takes as long as what the snapshot holds.
constexpr size_t kKeyframeShare = 4;
/// A snapshot up to this size can be restored within a frame, so its keyframes are kept denser.
constexpr size_t kDenseKeyframeBytesMax = 1024 * 1024;

size_t keyframe_distance(size_t keyframe_bytes) {
  if (keyframe_bytes > kDenseKeyframeBytesMax) return kKeyframeShare * keyframe_bytes;
  return std::max(kKeyframeBytesMin, keyframe_bytes * 5 / 4);
}

}  // namespace

Trace::Trace() : Trace(Header{}, Snapshot{}) {}
Trace::Trace(const Trace& other) = default;
Trace::Trace(Trace&& other) = default;
Trace& Trace::operator=(const Trace& other) = default;
Trace& Trace::operator=(Trace&& other) = default;
Trace::~Trace() = default;

Trace::Trace(Header header, Snapshot initial) : header_(std::move(header)), last_(std::move(initial)) {
  has_own_locks_ = scenario::has_own_locks(header_.scenario);
  Counters& counters = last_.counters;
  counters.believers = count_believers(last_);
  counters.believers_max = std::max(counters.believers_max, counters.believers);
  keyframes_.keep(kNoEvent, last_);
}

// ---- Reading -----------------------------------------------------------------------------------

Records::Place Trace::place_of(int64_t index) const {
  return index < size() ? index_[static_cast<size_t>(index)].place : records_.end();
}

Trace::Record Trace::record(int64_t index) const {
  require(index >= 0 && index < size(), "event index is out of range");
  Unpacker head(records_.at(place_of(index), place_of(index + 1)));
  const uint64_t delta_size = head.number();
  Record record{.delta = head.rest(), .event = head.rest()};
  record.delta.shorten(delta_size);
  record.event.skip(delta_size);
  return record;
}

const std::string& Trace::lane_at(int64_t index) const { return lanes_[index_[static_cast<size_t>(index)].lane]; }

int64_t Trace::index_at(TimeUs time_us) const {
  const auto after = std::upper_bound(index_.begin(), index_.end(), time_us,
                                      [](TimeUs time, const Entry& entry) { return time < entry.time_us; });
  return (after - index_.begin()) - 1;
}

void Trace::unpack_event(int64_t index, Event& event) const {
  Unpacker unpacker = record(index).event;
  const Entry& entry = index_[static_cast<size_t>(index)];
  event.index = index;
  event.time_us = entry.time_us;
  event.kind = entry.kind;
  event.cause = index - unpacker.signed_number();
  event.data = EventData{};
  unpack_changes(event.data, unpacker);
}

Event Trace::event(int64_t index) const {
  Event event;
  unpack_event(index, event);
  event.lane = lane_at(index);
  return event;
}

void Trace::fold(Snapshot& snapshot, int64_t from, int64_t to) const {
  Event event;
  for (int64_t index = from + 1; index <= to; ++index) {
    Unpacker delta = record(index).delta;
    apply_delta(snapshot, delta);
    const Entry& entry = index_[static_cast<size_t>(index)];
    snapshot.time_us = entry.time_us;
    event.kind = entry.kind;
    if (is_counted(entry.kind)) unpack_event(index, event);
    has_own_locks_ ? count_per_lock(snapshot, event, lock_path()) : count(snapshot.counters, event);
  }
}

Snapshot Trace::snapshot(int64_t index) const {
  require(index >= kNoEvent && index < size(), "snapshot index is out of range");
  Cursor cursor(*this);
  cursor.seek(index);
  return cursor.snapshot();
}

std::vector<RowRef> Trace::touched(int64_t index) const {
  Unpacker delta = record(index).delta;
  return touched_rows(delta);
}

void Trace::follow(int64_t index, Table<ClientRow>& clients, std::vector<std::string_view>& turned) const {
  turned.clear();
  Unpacker delta = record(index).delta;
  follow_clients(clients, delta, turned);
}

size_t Trace::bytes() const { return records_.bytes() + index_.size() * sizeof(Entry) + keyframe_bytes(); }

// ---- Growing -----------------------------------------------------------------------------------

void Trace::append(Event event, const Snapshot& after) {
  Writer writer(*this);
  writer.put_all(after);
  writer.commit(event);
}

uint32_t Trace::lane_number(const Event& event) {
  const std::string& lane = event.lane;
  // Mostly it is where its cause was. That lane has just been in use; the table of all is cold memory.
  if (event.cause != kNoEvent && lane_at(event.cause) == lane) {
    return index_[static_cast<size_t>(event.cause)].lane;
  }
  const auto found = lane_numbers_.find(lane);
  if (found != lane_numbers_.end()) return found->second;
  const auto next = static_cast<uint32_t>(lanes_.size());
  lane_numbers_.emplace(lane, next);
  lanes_.push_back(lane);
  return next;
}

void Trace::commit(Event& event, uint32_t lane, Packer& delta) {
  event.index = size();
  require(event.time_us >= last_.time_us, "event timestamps are out of order");
  require(event.cause >= kNoEvent && event.cause < event.index, "an event's cause is not an earlier event");
  std::array<uint8_t, kNumberBytesMax> delta_size;
  const uint8_t* const delta_size_end = write_number(delta.size(), delta_size.data());
  delta.put_signed(event.index - event.cause);
  pack_whole(event.data, delta);
  const Records::Place place = records_.add({.begin = delta_size.data(), .end = delta_size_end}, delta.bytes());
  index_.push_back({.time_us = event.time_us, .place = place, .lane = lane, .kind = event.kind});

  last_.time_us = event.time_us;
  has_own_locks_ ? count_per_lock(last_, event, lock_path()) : count(last_.counters, event);
  if (records_.end() <= next_keyframe_) return;
  const Keyframe& previous = keyframes_.back();
  next_keyframe_ = place_of(previous.index + 1) + keyframe_distance(previous.bytes());
  if (records_.end() > next_keyframe_) keyframes_.keep(event.index, last_);
}

void Trace::truncate(int64_t index) {
  if (index >= size() - 1) return;
  const int64_t last = std::max(index, kNoEvent);
  last_ = snapshot(last);
  ++generation_;
  judge_.kept.reset();
  history_.kept.reset();
  keyframes_.truncate(last);
  next_keyframe_ = 0;
  records_.truncate(place_of(last + 1));
  index_.resize(static_cast<size_t>(last + 1));
}

// ---- Cursor ------------------------------------------------------------------------------------

Cursor::Cursor(const Trace& trace) : trace_(&trace) { jump_to(trace.keyframes_.before(kNoEvent)); }

Cursor::Cursor(const Cursor& other) = default;
Cursor::Cursor(Cursor&& other) noexcept = default;
Cursor& Cursor::operator=(const Cursor& other) = default;
Cursor& Cursor::operator=(Cursor&& other) noexcept = default;
Cursor::~Cursor() = default;

void Cursor::seek(int64_t index) {
  const int64_t target = std::clamp(index, kNoEvent, trace_->size() - 1);
  const Keyframe& keyframe = trace_->keyframes_.before(target);
  if (index_ > target) {
    jump_to(keyframe);
  } else if (keyframe.index > index_) {
    // Forwards over a keyframe: folding what lies before it may still be the shorter way.
    const uint64_t skipped = trace_->place_of(keyframe.index + 1) - trace_->place_of(index_ + 1);
    if (skipped > keyframe.packed.size()) jump_to(keyframe);
  }
  trace_->fold(snapshot_, index_, target);
  index_ = target;
}

void Cursor::jump_to(const Keyframe& keyframe) {
  trace_->keyframes_.restore(snapshot_, index_, keyframe);
  index_ = keyframe.index;
}

}  // namespace lockstep::trace
