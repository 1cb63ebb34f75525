// Breadth first through every world that a scenario can come to, so that what is found is found by the fewest moves.
//
// It looks for what breaks a property that always has to hold, and for what must happen at some time, lest a model in which
// nothing happens passes for right. The same scenario gives the same counts and the same stories.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "explore/model.h"
#include "explore/properties.h"
#include "explore/steps.h"
#include "explore/symmetry.h"
#include "explore/worker.h"
#include "explore/worlds.h"

namespace lockstep::explore {

/// Beyond so many clients no search ends.
constexpr size_t kClientsMax = 12;
/// refusal_of() in coverage.h gives the reason when it is false.
bool can_explore(const scenario::Scenario& scenario);

struct Limits {
  uint64_t worlds_max = 100'000'000;
  uint64_t bytes_max = uint64_t{4} << 30;
  int32_t threads = 1;  ///< more than two bring nothing: one finds what comes next, one keeps it
};

/// The default Limits::bytes_max for built-in lessons, which keeps them to a few seconds. Memory is estimated from counts of
/// states, parts and transitions, so a search always stops at the same state.
constexpr uint64_t kLessonBytesMax = uint64_t{160} << 20;

/// What makes a search shorter. All but the last change neither what is found nor how few moves lead there.
struct Shortcuts {
  bool remembers = true;  ///< each step is worked out once (steps.h)
  bool symmetry = true;  ///< of worlds that differ in who is who among clients that are alike, one is kept (symmetry.h)
  bool ranks = true;     ///< of numbers that only grow, only the order is kept (numbers.h)
  bool forgets = true;   ///< what can make no difference any more is no part of a world
  bool covers = true;    ///< a world stands for those like it in which less may still go wrong (worlds.h)
  Links links = Links::kAtomic;  ///< fewer moves, of which each does more
};

struct Progress {
  uint64_t worlds = 0;    ///< different ones, so far
  uint64_t explored = 0;  ///< of them, those whose moves have all been tried
  uint64_t moves = 0;     ///< tried
  uint32_t depth = 0;     ///< how many moves from the start
  uint64_t bytes = 0;     ///< of memory that the program takes with it
};

/// What became of a property.
struct Finding {
  Property property = Property::kNoDoubleWrite;
  bool found = false;            ///< what breaks it, or what must happen sometimes, or what is worth knowing
  std::vector<Move> story = {};  ///< the fewest moves that lead there
  /// Of kNobodyStuck: the clients that wait for ever then, whatever happens.
  std::vector<std::string> stuck = {};

  bool holds() const {
    return kind_of(property) == Kind::kWorthKnowing || found == (kind_of(property) == Kind::kSometimes);
  }
};

/// A finding in a word. Of what was not found only a complete search knows that it is not there.
enum class Outcome : uint8_t { kHolds, kBroken, kOccurs, kNever, kUnseen };
Outcome outcome_of(const Finding& finding, bool complete);

class Search {
 public:
  /// `begin`: the moves that have been made before it begins, each of them possible. What they have broken is found
  /// already, by no move. `from`: a world to begin with instead of the first (standstill.h).
  explicit Search(const scenario::Scenario& scenario, const Limits& limits = {}, const Shortcuts& shortcuts = {},
                  const std::vector<Move>& begin = {}, std::optional<sim::World> from = {});
  Search(const Search&) = delete;
  Search& operator=(const Search&) = delete;

  /// Explores up to so many more worlds; false: there is nothing more to do.
  bool advance(uint64_t worlds);
  Progress progress() const;
  /// All worlds have been visited: what was not found is not there.
  bool is_complete() const { return explored_ == worlds_.size() && !ran_out_of_ranks(); }
  /// Some states were skipped because they hold too many distinct zxids or sequence numbers.
  bool ran_out_of_ranks() const { return steps_.ran_out_of_ranks(); }
  int32_t threads_used() const { return worker_ == nullptr ? 1 : 2; }
  /// How many worlds are first reached after 0, 1, 2, ... moves.
  const std::vector<uint64_t>& worlds_by_depth() const { return by_depth_; }
  /// About how many worlds there are in all; nullopt: it cannot be told yet. It can once ever fewer are found from one
  /// number of moves to the next.
  std::optional<uint64_t> worlds_expected() const;
  /// Whether that has been found already. That somebody is stuck is seen in findings() only.
  bool has_found(Property property) const { return !decided_[static_cast<size_t>(property)].empty(); }
  /// One for each property. Who is stuck is known only once the search is complete.
  std::vector<Finding> findings() const;
  /// The first examples of a property, shortest first; number 0 is the one in findings(). nullopt if no more were kept.
  /// Those of kNobodyStuck are not kept.
  std::optional<std::vector<Move>> example(Property property, size_t number) const;
  const Limits& limits() const { return limits_; }
  const Model& model() const { return model_; }
  /// What can happen first.
  std::vector<Move> choices() const;
  /// How often this fault of the scenario's may still happen when it begins.
  int32_t left(size_t fault) const;

 private:
  /// What a world is like, as bits.
  struct Look {
    uint32_t told = 0;
    uint32_t waiting = 0;  // clients
  };
  /// Where a move leads, before it is known whether that is a new world.
  struct Successor {
    uint64_t hash = 0;
    uint32_t told = 0;  // bits of what happened, and of what the world is like
    uint32_t waiting = 0;
    uint32_t places = 0;
    uint16_t move = 0;
  };
  /// What comes next in some worlds that follow each other.
  struct Batch {
    std::vector<uint32_t> parents;  // their states
    std::vector<Successor> successors;
    std::vector<uint32_t> states;  // of these
    std::vector<size_t> ends;      // for each of the worlds, where its successors end

    void clear() {
      parents.clear();
      successors.clear();
      states.clear();
      ends.clear();
    }
  };

  void go_before(const std::vector<Move>& begin);
  bool has_room() const;
  void choose(uint32_t first, uint64_t most, Batch& batch);
  void find(Batch& batch);
  void find_successors(Batch& batch);
  bool take(const Batch& batch);
  void take(const Successor& successor, const uint32_t* state);
  void note(Property property, uint32_t number, uint16_t move);
  void tell_of(uint32_t happened, uint32_t number, uint16_t move);
  Look look_at(const State& state) const;
  bool are_too_many(const State& state, uint32_t holders, const std::string& lock) const;
  /// The first world in which somebody is, and who, as bits of places.
  struct Stuck {
    uint32_t number = 0;
    uint32_t clients = 0;
  };
  std::optional<Stuck> first_stuck() const;
  std::vector<uint16_t> moves_to(uint32_t number) const;
  /// `at_end`: by place, which client stands there then.
  std::vector<Move> told(const std::vector<uint16_t>& moves, Places* at_end = nullptr) const;
  void follow(State& state, uint16_t move, const Step& step) const;

  /// A move from a world.
  struct Moment {
    uint32_t number = 0;
    uint16_t move = 0;
  };
  /// How a world was first reached.
  struct Origin {
    uint32_t parent = 0;
    uint16_t move = 0;
    uint16_t depth = 0;
  };

  Model model_;
  Limits limits_;
  // Looking things up is remembered, and changes nothing else.
  mutable Steps steps_;
  mutable Symmetry symmetry_;
  bool uses_symmetry_;
  State first_;           // in which it begins, with everybody in its own place
  uint32_t every_fault_;  // none of them spent yet
  std::vector<std::pair<std::string, uint32_t>> locks_;  // each path, and its clients as bits
  MoveSet all_moves_;
  std::vector<bool> is_certain_;  // by move: a waiter can count on it
  std::vector<MoveSet> paid_by_;  // by fault: the moves that it pays for
  // While successors are looked for:
  State state_;      // the one being explored
  State successor_;  // one of its successors
  MoveSet possible_;

  size_t at_once_;  // so many worlds
  Batch found_;
  Batch next_found_;                // while others are taken in
  std::unique_ptr<Worker> worker_;  // who finds it; nullptr: there is one thread only
  State next_;
  Worlds worlds_;
  // Of the worlds by their numbers. None of it moves as it grows: memory has a bound.
  std::deque<Origin> origins_;
  std::deque<uint32_t> waiting_;      // by world: bits of the clients that wait
  std::deque<uint32_t> ways_on_;      // successors by moves that are no faults
  std::deque<uint32_t> ways_places_;  // with symmetry: which places the clients took on the way
  std::deque<uint64_t> ways_from_;    // by world: where its ones begin
  std::vector<uint64_t> by_depth_;
  std::array<std::vector<Moment>, kPropertyCount> decided_;  // by property: where its first examples end
  bool saw_rejected_write_ = false;
  uint32_t explored_ = 0;
  uint64_t moves_ = 0;
};

}  // namespace lockstep::explore
