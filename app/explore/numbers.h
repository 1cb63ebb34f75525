// Numbers that only grow: zxids, sequence numbers, the tokens that are taken from them, and the claims of tasks; with Redis
// the count of grants. Nobody can tell more of them than their order. So an explored world keeps their ranks, and worlds
// that differ only in how much has happened before become equal.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

#include "explore/walk.h"
#include "recipes/bug.h"
#include "recipes/zookeeper.h"
#include "scenario/scenario.h"

namespace lockstep::explore {

/// Which numbers are ranks. With tokens from several sources or from Redis, or a counter that begins near its end, numbers
/// stay as they are: there are more worlds then, not other ones.
struct Numbering {
  enum class Tokens : uint8_t { kPlain, kZxids, kSequences };
  bool zxids = true;
  bool sequences = true;
  Tokens tokens = Tokens::kPlain;
  bool keeps_serials = false;  ///< else the numbers of writes are forgotten
  bool keeps_changes = true;   ///< else nobody asks when a node or its children have last changed
  bool keeps_writer = true;    ///< else tokens tell who has written before whom
  bool keeps_shown = true;     ///< else a client forgets what it only shows
  bool has_gate = false;       ///< all clients are semaphores, so only the order of the nodes at their gate matters
};

bool has_clock_tokens(const scenario::Scenario& scenario);
/// Whether the later holder has the higher token.
bool tokens_have_order(const scenario::Scenario& scenario);
/// Whether anybody asks when a node or its children have last changed: by it, who watches them learns what was missed.
bool asks_for_changes(const scenario::Scenario& scenario);
/// `forgets`: whatever makes no difference to what can happen.
Numbering numbering_of(const scenario::Scenario& scenario, bool forgets = true);
/// All numbers stay as they are: worlds may differ in how much has happened, and where that has no end, so has a search.
Numbering as_they_are(const scenario::Scenario& scenario);

/// Whether its GUIDs say more than whose a node is: where GUIDs are compared, as in the order of whole names or for a
/// token, it matters who has the greater one.
bool needs_guids(const recipes::RecipeOptions& options);

// Numbers that are never compared with each other are ranked apart. Otherwise each way in which they can interleave would
// be a state of its own.

/// The sequence numbers at a semaphore's gate are moved up to here, which tells them from those of its leases.
constexpr int32_t kGateBase = 1'000'000;
/// Tasks are spread over this many groups, and the claims of each group are ranked apart.
constexpr size_t kTaskGroups = 4;

/// Numbers from 0 to 63, as bits.
struct Numbers {
  uint64_t zxids = 1;  // 0, for none, is always there
  uint64_t sequences = 0;
  uint64_t claims = 3;  // likewise, and 1: a worker treats a first claim differently
  // What the next number follows: the last zxid, and how many sequential children a node has had. That has no rank of its
  // own, since it makes no difference how many numbers were given to what is gone.
  uint64_t last_zxids = 0;
  uint64_t next_sequences = 0;
  uint64_t gate_sequences = 0;  // above kGateBase
  uint64_t next_gate_sequences = 0;
  std::array<uint64_t, kTaskGroups - 1> other_claims = {3, 3, 3};  // `claims` is the first group

  uint64_t& claims_of(size_t group) { return group == 0 ? claims : other_claims[group - 1]; }

  Numbers& operator|=(const Numbers& other) {
    zxids |= other.zxids;
    sequences |= other.sequences;
    claims |= other.claims;
    last_zxids |= other.last_zxids;
    next_sequences |= other.next_sequences;
    gate_sequences |= other.gate_sequences;
    next_gate_sequences |= other.next_gate_sequences;
    for (size_t i = 0; i < other_claims.size(); ++i) other_claims[i] |= other.other_claims[i];
    return *this;
  }
  bool operator==(const Numbers&) const = default;
  /// The highest bit stands for all numbers that are too large to rank.
  bool overflows() const {
    uint64_t all = zxids | sequences | claims | last_zxids | next_sequences | gate_sequences | next_gate_sequences;
    for (const uint64_t mask : other_claims) all |= mask;
    return all >> 63 != 0;
  }
  /// True if each is its own rank.
  bool are_ranks() const {
    const auto gaps_in = [](uint64_t mask) { return mask & (mask + 1); };
    uint64_t gaps = gaps_in(zxids) | gaps_in(sequences) | gaps_in(claims) | gaps_in(gate_sequences);
    for (const uint64_t mask : other_claims) gaps |= gaps_in(mask);
    return (gaps | (last_zxids & ~zxids) | (next_sequences >> 1 & ~sequences) |
            (next_gate_sequences >> 1 & ~gate_sequences)) == 0;
  }
};

/// Those of the numbers on which the ranks of the mentioned ones depend: none above them.
inline Numbers below(const Numbers& all, const Numbers& mentioned) {
  const auto up_to = [](uint64_t mask) { return mask == 0 ? 0 : ~uint64_t{0} >> std::countl_zero(mask); };
  Numbers relevant = mentioned;
  relevant.zxids = all.zxids & up_to(mentioned.zxids | mentioned.last_zxids);
  relevant.sequences = all.sequences & up_to(mentioned.sequences | mentioned.next_sequences >> 1);
  relevant.gate_sequences = all.gate_sequences & up_to(mentioned.gate_sequences | mentioned.next_gate_sequences >> 1);
  relevant.claims = all.claims & up_to(mentioned.claims);
  for (size_t i = 0; i < all.other_claims.size(); ++i)
    relevant.other_claims[i] = all.other_claims[i] & up_to(mentioned.other_claims[i]);
  return relevant;
}

/// The numbers that a part of a world mentions.
class Mentioned {
 public:
  explicit Mentioned(const Numbering& numbering) : numbering_(numbering) {}

  const Numbers& numbers() const { return numbers_; }
  template <class Integer>
  void number(Stands member, Integer& number);
  void text(Stands member, const std::string& text);

 private:
  void add(Stands stands, int64_t number);

  Numbering numbering_;
  Numbers numbers_;
  size_t task_group_ = 0;
};

/// Replaces each number by its rank among all.
class Ranking {
 public:
  Ranking(const Numbering& numbering, const Numbers& all) : numbering_(numbering), all_(all) {}

  template <class Integer>
  void number(Stands member, Integer& number);
  void text(Stands member, std::string& text);

 private:
  int64_t rank_of(Stands stands, int64_t number);

  Numbering numbering_;
  Numbers all_;
  size_t task_group_ = 0;
};

/// Forgets what only tells the story of a part: causes, counts of what has been, and what the numbering does not keep.
class Forgetting {
 public:
  explicit Forgetting(const Numbering& numbering)
      : keeps_serials_(numbering.keeps_serials), keeps_changes_(numbering.keeps_changes) {}

  template <class Integer>
  void number(Stands member, Integer& number);

 private:
  bool keeps_serials_;
  bool keeps_changes_;
};

/// Sets every integer of one class to the same value.
struct FieldSetter {
  Stands stands = Stands::kUnclassified;
  int64_t value = 0;

  template <class Integer>
  void number(Stands member, Integer& number) const {
    if (member == stands) number = static_cast<Integer>(value);
  }
};

/// Gives a session another place among all.
class SessionMoving {
 public:
  SessionMoving(uint32_t from, zk::SessionId from_id, uint32_t to, zk::SessionId to_id)
      : from_(from), from_id_(from_id), to_(to), to_id_(to_id) {}

  template <class Integer>
  void number(Stands member, Integer& number);

 private:
  uint32_t from_;
  zk::SessionId from_id_;
  uint32_t to_;
  zk::SessionId to_id_;
};

/// The number behind "-", as servers append it to names; -1 if there is none.
int64_t number_behind(std::string_view name);
/// Requires that there is one.
void replace_number_behind(std::string& name, int32_t number);
/// The mask in which a member's numbers are kept; nullptr: they are no ranks.
uint64_t* mask_of(const Numbering& numbering, Stands stands, Numbers& numbers);

/// A token that is the hash of a UUID. It stays as it is, above all ranks.
inline bool is_hashed_token(Stands stands, int64_t number) { return stands == Stands::kToken && number > INT32_MAX; }

inline uint64_t bit_of(int64_t number) { return uint64_t{1} << std::min<int64_t>(number, 63); }

template <class Integer>
void Mentioned::number(Stands member, Integer& number) {
  if (member != Stands::kForItself && number >= 0) add(member, static_cast<int64_t>(number));
}

template <class Integer>
void Ranking::number(Stands member, Integer& number) {
  if (member == Stands::kForItself || number < 0) return;
  number = static_cast<Integer>(rank_of(member, static_cast<int64_t>(number)));
}

template <class Integer>
void Forgetting::number(Stands member, Integer& number) {
  const Stands stands = member;
  if (stands == Stands::kCause) number = static_cast<Integer>(-1);
  if (stands == Stands::kCount || (stands == Stands::kSerial && !keeps_serials_)) number = 0;
  if (stands == Stands::kChange && !keeps_changes_) number = 0;
  if (stands == Stands::kMessage) number = 0;
}

template <class Integer>
void SessionMoving::number(Stands member, Integer& number) {
  if (member != Stands::kSession) return;
  if constexpr (sizeof(Integer) == 8) {
    if (static_cast<zk::SessionId>(number) == from_id_) number = static_cast<Integer>(to_id_);
  } else {
    if (static_cast<uint32_t>(number) == from_) number = static_cast<Integer>(to_);
  }
}

}  // namespace lockstep::explore
