// A drill at work: one of its faults has been put in, the call has come, and one can look, and try what to do.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "course/drills/drill.h"
#include "course/drills/readout.h"
#include "play/run.h"

namespace lockstep::course {

/// Which of the drill's faults is in it the `turn`-th time, from 0. The same seed gives the same ones; another turn than
/// the last always brings another fault.
size_t fault_drawn(const Drill& drill, uint64_t seed, int32_t turn);

/// One of a drill's cases, by name: "D01/stuck" is this fault left alone, "D01/stuck/restart-all" with that done to it.
struct Case {
  const Drill* drill = nullptr;
  size_t fault = 0;
  std::optional<size_t> remedy = {};
};
std::string name_of(const Case& one);
std::optional<Case> case_named(const std::vector<Drill>& drills, const std::string& name);

/// What has happened in a stretch of time.
struct Stretch {
  int64_t grants = 0;
  int64_t served = 0;        ///< clients that got the lock at all
  int64_t waiters = 0;       ///< at its end
  int64_t writers = 0;       ///< the most clients whose jobs ran at once
  int64_t stale_writes = 0;  ///< accepted
  int64_t refused_writes = 0;
  int64_t expired = 0;  ///< sessions
  int64_t lost = 0;     ///< grants that ended before the work was done
  int64_t watch_events = 0;
  int64_t broken_off = 0;  ///< jobs that were getting on when an action stopped their process
  bool checked = false;    ///< the database looks at tokens, at its end
  bool damaged = false;    ///< the judge has found an accepted write that is stale or harms the data
  bool conflict = false;   ///< the judge has found too many clients under the lock

  /// A conflict does harm only if several jobs run, and the database does not check tokens.
  bool has_unfenced_conflict() const { return conflict && writers > 1 && !checked; }
  bool operator==(const Stretch&) const = default;
};
Stretch stretch_of(const trace::Trace& trace, TimeUs from_us, TimeUs to_us);

/// What an action has come to, beside leaving things alone.
enum class Effect : uint8_t {
  kHarm,    ///< the data is damaged, or clients conflict and the database takes what comes
  kStands,  ///< nobody gets the lock
  kWorse,   ///< than leaving things alone, as all below
  kSame,
  kBetter,
};
Effect effect_of(Measure measure, const Stretch& alone, const Stretch& after);

class Incident {
 public:
  Incident(Drill drill, size_t fault);

  const Drill& drill() const { return drill_; }
  const Fault& fault() const { return drill_.faults[fault_]; }
  size_t fault_number() const { return fault_; }

  /// What is to be seen when the call comes.
  std::string read_out(Readout readout) const { return course::read_out(readout, trace(), drill_.call_us); }
  /// Whether the clue is to be seen then. Text counts as present if any wording contains it.
  bool shows(const Clue& clue) const;
  bool shows(const Clue& clue, ClueWording wording) const;
  /// The line in which it stands, below the first one of its part; empty if it is about something that is missing.
  std::string excerpt(const Clue& clue) const;

  /// Who is in front when the call comes.
  HeadOfQueue head() const;

  /// Left alone, until the call.
  const trace::Trace& trace() const { return run_.trace(); }
  /// The event that decided what happened; nullopt: there is none before the call.
  std::optional<int64_t> decided_at() const;

  /// The run with this done to it, or nothing, standing there.
  play::Run run(std::optional<size_t> remedy) const;
  Effect effect(const Stretch& alone, const Stretch& after) const { return effect_of(drill_.measure, alone, after); }
  /// Whether anything of it can be done in this case.
  bool can_do(size_t remedy) const;
  /// For as long before the call as things are watched after it.
  Stretch before() const;
  Stretch after(std::optional<size_t> remedy) const;

 private:
  std::optional<ClueLines> find(const Clue& clue) const;
  int64_t broken_off_by(const Remedy& remedy) const;
  scenario::Scenario scenario_with(size_t remedy) const;

  Drill drill_;
  size_t fault_ = 0;
  play::Run run_;
};

}  // namespace lockstep::course
