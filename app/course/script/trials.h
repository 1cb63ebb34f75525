// The runs that the positions of a step's sliders make. They are always simulated.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "base/problem.h"
#include "course/script/direction.h"
#include "trace/summary/harms.h"

namespace lockstep::script {

/// The runs for one position of the sliders.
struct Trial {
  std::vector<trace::Trace> runs = {};
  std::optional<size_t> outcome = {};  ///< of the first run
  std::vector<scenario::Problem> problems = {};
  std::optional<int64_t> shown_at = {};  ///< in the first run; nullopt: its end
  std::vector<trace::Harm> harms = {};   ///< the judge's, in the first run; empty if the sliders only draw a count
};

/// The sliders of a turn, and every position that has been tried.
class Experiment {
 public:
  explicit Experiment(Vary vary);

  const Vary& vary() const { return vary_; }
  const std::vector<size_t>& positions() const { return positions_; }
  /// Also tries the positions on the way. `position` is clamped.
  void move(size_t slider, int64_t position);
  const Trial& current() const { return current_; }
  /// The outcome with one slider elsewhere; nullopt if that has not been tried, or has none.
  std::optional<size_t> found(size_t slider, size_t position) const;
  /// The harms at that position; empty if it has not been tried.
  std::vector<trace::Harm> harms_found(size_t slider, size_t position) const;
  /// False if the sliders have no goal.
  bool has_reached_goal() const;
  /// The positions that have been tried, with the current ones last.
  std::vector<std::vector<size_t>> history() const;
  /// Tries them again. Positions that the sliders do not have are ignored.
  void restore(const std::vector<std::vector<size_t>>& history);
  Trial trial_at(const std::vector<size_t>& positions) const;

 private:
  /// What is remembered of a trial.
  struct Finding {
    std::optional<size_t> outcome = {};
    std::vector<trace::Harm> harms = {};
  };

  void try_positions();
  Finding finding_at(size_t slider, size_t position) const;

  Vary vary_;
  std::vector<size_t> positions_;
  Trial current_;
  std::map<std::vector<size_t>, Finding> outcomes_;
};

}  // namespace lockstep::script
