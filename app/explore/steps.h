// Moves as steps between states, each worked out once. While the simulated world makes a move, the explorer stands by and
// notes which parts it looks at; in any other state in which these parts are the same, the same happens. So the rules run
// once for every situation that they can tell apart, and worlds go by at the speed of a table.
#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include "explore/model.h"
#include "explore/part_store.h"

namespace lockstep::explore {

/// Part `part` takes the place `slot`.
struct Write {
  uint32_t slot = 0;
  uint32_t part = 0;
};

struct Step {
  bool possible = false;
  bool changes_numbers = false;   ///< mentions others than before: a state may have to be ranked anew
  uint32_t happened = 0;          ///< bits of Happened
  std::span<const Write> writes;  ///< valid as long as the steps are
};

/// A set of moves, bit by bit.
using MoveSet = std::vector<uint64_t>;

class Steps : private sim::Bystander {
 public:
  /// `remembers`: false works out every step anew, from all parts. `ranks`: false leaves numbers as they are.
  explicit Steps(const Model& model, bool remembers = true, bool ranks = true);

  State first() const { return first_; }
  /// What the move does in this state.
  Step step(const State& state, uint16_t move);
  /// Takes out of the set what is known to be impossible from the look of one client alone.
  void rule_out(const State& state, MoveSet& moves) const;
  PartStore& parts() { return parts_; }
  const PartStore& parts() const { return parts_; }
  bool ran_out_of_ranks() const { return ran_out_of_ranks_; }
  size_t bytes() const;

 private:
  /// What comes next on the way to a step: the slot whose part decides, or the step itself.
  struct Junction {
    uint32_t slot = kNone;  // not known yet, or `step` is set
    uint32_t step = kNone;
  };

  void on_look(sim::PartKind kind, size_t index) override;
  Step work_out(const State& state, uint16_t move);
  std::span<const Write> keep(const std::vector<Write>& writes);
  void never_possible(uint32_t client_part, uint16_t move);
  void remember(const State& state, uint16_t move, uint32_t step);
  void look_at(uint32_t slot);

  const Model& model_;
  bool remembers_;
  bool ran_out_of_ranks_ = false;
  PartStore parts_;
  sim::World world_;  // in which steps are worked out
  uint32_t links_of_client_;
  State first_;

  const State* state_ = nullptr;  // being stepped from
  std::vector<uint32_t> looked_;  // slots, in the order in which they were looked at
  std::vector<bool> is_looked_at_;
  std::vector<uint32_t> held_;  // by slot: the part that the world has there

  std::vector<Junction> junctions_;  // the first ones are those of the moves
  FlatMap ways_;                     // junction and part -> junction
  std::vector<Step> steps_;
  std::deque<std::vector<Write>> writes_;  // of all steps, in pieces that never move
  std::vector<uint64_t> impossible_;       // a set of moves for each client part
};

}  // namespace lockstep::explore
