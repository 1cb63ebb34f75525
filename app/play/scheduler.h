// The scheduler: always the mover that comes due first. It keeps a heap of due times and renews only those
// that a step may have changed, so that a step's cost does not grow with the number of clients.
//
// Most due times only ever move away: every message puts off a ping, and every ping a session's end. So each
// mover has one entry in the heap, no later than it is due, which finds its place once it comes up.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/world.h"

namespace lockstep::play {

class Scheduler {
 public:
  /// Looks at the whole world.
  explicit Scheduler(const sim::World& world);

  /// The choice that comes due first, ties by kind and number; nullopt if nothing ever will.
  std::optional<sim::Enabled> next(const sim::World& world);
  /// Call after each apply(), with what it reported.
  void renew(const sim::World& world, const sim::Moved& moved);

 private:
  /// Those that belong to a client: what is known of them lies together, since they are looked at together.
  static constexpr std::array kClientMovers = sim::kClientMovers;
  struct Due {
    TimeUs at_us = sim::kNever;
    uint64_t who = 0;  // mover and index, in this order

    bool operator<(const Due& other) const { return at_us != other.at_us ? at_us < other.at_us : who < other.who; }
  };
  /// Due times, the first on top. Each has four below it, which lie in one line of memory: with thousands of clients,
  /// these lines are what a step costs.
  class Heap {
   public:
    bool empty() const { return size_ == 0; }
    const Due& top() const { return fours_.front()[0]; }
    void push(const Due& due);
    void pop();

   private:
    static constexpr size_t kBelow = 4;
    struct alignas(64) Four {
      std::array<Due, kBelow> dues;
      Due& operator[](size_t i) { return dues[i]; }
      const Due& operator[](size_t i) const { return dues[i]; }
    };
    /// Number 0 has the first four for itself.
    Due& at(size_t number) { return number == 0 ? fours_[0][0] : fours_[(number + 3) / kBelow][(number + 3) % kBelow]; }

    std::vector<Four> fours_;
    size_t size_ = 0;
  };

  void look(const sim::World& world, sim::Mover mover, uint32_t index);
  void look_at_client(const sim::World& world, uint32_t client);

  /// What is known of one mover.
  struct Known {
    TimeUs due_us = sim::kNever;
    TimeUs entry_us = sim::kNever;  // its entry in the heap; others of it are stale
  };
  Known& known(sim::Mover mover, uint32_t index);
  void enter(Known& known, sim::Mover mover, uint32_t index);

  Heap heap_;
  std::vector<std::array<Known, kClientMovers.size()>> clients_;
  std::vector<Known> links_;
  std::vector<Known> expiries_;
  std::vector<Known> servers_;
};

}  // namespace lockstep::play
