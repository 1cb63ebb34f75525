// A Redis server as far as locks need it: keys that expire, two scripts, and replicas that lag behind. It is held
// against real servers (tests/redis); its rules, and how each is known, stand in docs/redis.md.
//
// What to know before using it:
//   1. It is a value and does nothing by itself. Whoever plays it says what time it is, carries the changes to the
//      replicas and their acknowledgements back, and calls expire() and end_waits() when they are due.
//   2. Keys expire by the server's wall clock, which can jump. An expired key is gone for whoever asks, and deleted by
//      that or by expire(), whichever comes first; a clock that is set back before revives it.
//   3. A master replies before its replicas have heard of a write. One that is promoted has what it had received.
//   4. A replica deletes no expired key: it answers as if there were none, by its own clock, and waits to be told.
//   5. Nothing is kept on disk: after a restart all is forgotten.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "recipes/fields.h"
#include "recipes/redis.h"
#include "recipes/zookeeper.h"

namespace lockstep::sim {

struct RedisValue {
  std::string data;
  std::optional<int64_t> expires_at_ms;  // by the wall clock of whoever set it: replicas are told the same number

  bool operator==(const RedisValue&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("data", self.data);
    visit("expires_at_ms", self.expires_at_ms);
  }
};

using RedisKeys = std::map<std::string, RedisValue>;

/// What a write has made of one key, for the replicas. They have to receive all changes, in order.
struct RedisChange {
  int64_t offset = 0;  ///< of the stream, with this change
  std::string key;
  std::optional<RedisValue> value;  ///< none: deleted, by whomever, or expired

  bool operator==(const RedisChange&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("offset", self.offset);
    visit("key", self.key);
    visit("value", self.value);
  }
};

/// All that a master has, for a replica that begins to follow it.
struct RedisCopy {
  int64_t offset = 0;
  RedisKeys keys;

  bool operator==(const RedisCopy&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("offset", self.offset);
    visit("keys", self.keys);
  }
};

struct RedisAnswer {
  uint32_t client = 0;
  redis::Reply reply;
};

/// What follows from a call: replies to clients, and the changes to send to each replica.
struct RedisOutputs {
  std::vector<RedisAnswer> answers;
  std::vector<RedisChange> changes;
};

class RedisServer {
 public:
  // ---- Clients: each has a number and one connection ------------------------------------------------

  /// Carries out a request. The answer comes at once, but to a WAIT that has to wait.
  void apply(const redis::Request& request, uint32_t client, TimeUs now, RedisOutputs& out);
  /// Its connection has ended: it gets no answer any more, and a new connection has asked nothing yet.
  void forget(uint32_t client);

  // ---- Time ----------------------------------------------------------------------------------------

  /// What the server's wall clock shows.
  int64_t clock_ms(TimeUs now) const { return (now + clock_us_) / kMillisecond; }
  void jump(TimeUs by) { clock_us_ += by; }
  /// Deletes what has expired; nothing on a replica.
  void expire(TimeUs now, RedisOutputs& out);
  /// Answers the WAITs whose time is up.
  void end_waits(TimeUs now, RedisOutputs& out);
  /// When expire() and end_waits() will first have something to do, unless the clock jumps; none: never.
  std::optional<TimeUs> expires_at() const;
  std::optional<TimeUs> waits_until() const;

  // ---- Replication: a master's end -------------------------------------------------------------------

  RedisCopy copy() const { return {offset_, keys_}; }
  /// A replica says how far it is; only those that have said so, and are not lost, count for WAIT.
  void acknowledge(uint32_t replica, int64_t offset, RedisOutputs& out);
  void lose(uint32_t replica) { replicas_.erase(replica); }

  // ---- Replication: a replica's end ------------------------------------------------------------------

  /// Becomes the replica of a master that has sent this; what it had itself is gone.
  void follow(RedisCopy copy, RedisOutputs& out);
  void receive(const RedisChange& change);
  /// Becomes a master, with what it has.
  void promote() { is_replica_ = false; }

  // ---- Mishaps -------------------------------------------------------------------------------------

  /// Killed and started again, as a master that has nothing.
  void restart();
  /// Memory is short, and the key was chosen to go.
  void evict(const std::string& key, RedisOutputs& out);

  bool is_replica() const { return is_replica_; }
  /// How much of the stream it has written, or received.
  int64_t offset() const { return offset_; }
  /// What it has stored, expired keys that nobody has met yet included.
  const RedisKeys& keys() const { return keys_; }

  bool operator==(const RedisServer&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("is_replica", self.is_replica_);
    visit("clock_us", self.clock_us_);
    visit("keys", self.keys_);
    visit("offset", self.offset_);
    visit("offset_seen", self.seen_);
    visit("offset_acknowledged", self.replicas_);
    visit("waits", self.waits_);
  }

 private:
  struct Wait {
    int64_t offset = 0;
    int64_t replicas = 0;
    std::optional<int64_t> until_ms;

    bool operator==(const Wait&) const = default;

    template <class Self, class Visit>
    static void each_field(Self& self, Visit&& visit) {
      visit("offset", self.offset);
      visit("replicas", self.replicas);
      visit("until_ms", self.until_ms);
    }
  };
  using Changes = std::vector<RedisChange>;

  redis::Reply answer(const redis::Request& request, int64_t clock, Changes& changes);
  redis::Reply set(const redis::Request& request, int64_t clock, Changes& changes);
  redis::Reply del(const std::string& key, int64_t clock, Changes& changes);
  redis::Reply pttl(const std::string& key, int64_t clock, Changes& changes);
  redis::Reply pexpire(const redis::Request& request, int64_t clock, Changes& changes);
  redis::Reply incr(const std::string& key, int64_t clock, Changes& changes);
  redis::Reply eval(const redis::Request& request, int64_t clock, Changes& changes);
  redis::Reply set_and_count(const redis::Request& request, int64_t clock, Changes& changes);
  std::optional<redis::Reply> wait(const redis::Request& request, uint32_t client, int64_t clock);

  const RedisValue* look(const std::string& key, int64_t clock, Changes& changes);
  void write(const std::string& key, std::optional<RedisValue> value, Changes& changes);
  int64_t replicas_at(int64_t offset) const;

  bool is_replica_ = false;
  TimeUs clock_us_ = 1'700'000'000 * kSecond;  // what the wall clock shows when the run begins
  RedisKeys keys_;
  int64_t offset_ = 0;
  std::map<uint32_t, int64_t> seen_;      // by client: the offset after its last request, which its WAIT asks for
  std::map<uint32_t, int64_t> replicas_;  // what each has acknowledged
  std::map<uint32_t, Wait> waits_;        // by client
};

}  // namespace lockstep::sim
