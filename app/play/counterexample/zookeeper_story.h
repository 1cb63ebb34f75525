// Replays a ZooKeeper counterexample with a clock, on one server or on an ensemble.
#pragma once

#include <cstdint>
#include <optional>

#include "play/counterexample/teller.h"

namespace lockstep::play {

class ZooKeeperTeller final : public Teller {
 public:
  using Teller::Teller;

 private:
  bool make(const explore::Move& move) override;
  bool is_chosen_by_nobody(const sim::Enabled& one) const override;
  bool is_busy() const override;

  bool pass_deadline(uint32_t client);
  bool time_out(uint32_t client);
  bool inject(const explore::Move& move);
  bool move_session(uint32_t client);
  bool resume_late(const explore::Move& move);
  bool resume_server(const explore::Move& move);
  void await_replication(const scenario::Intervention& crash, uint32_t requester);
  std::optional<sim::Choice> expiry_of(uint32_t client) const;

  bool is_awake(uint32_t client) const;
  bool has_extra_deadline(uint32_t client) const;
  bool times_out_early(uint32_t client) const;
  bool stays_in_flight(uint32_t index) const;
  bool lags(uint32_t client) const;

  std::optional<uint32_t> timing_out_;  // the client that the current transition disconnects
};

}  // namespace lockstep::play
