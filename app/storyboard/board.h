// The picture and the motion of every stop of a lesson, from its simulated runs.
// These are shorthands for describe().
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "course/lesson/script.h"
#include "scene/motion/player.h"
#include "storyboard/describe.h"
#include "storyboard/run_layouts.h"
#include "storyboard/shown.h"

namespace lockstep::storyboard {

class Board {
 public:
  /// Both must outlive it. Requires a script without a problem.
  Board(const course::Lesson& lesson, const course::Script& script, i18n::Language language)
      : lesson_(lesson), script_(script), language_(language) {}

  const course::Lesson& lesson() const { return lesson_; }
  const course::Script& script() const { return script_; }
  i18n::Language language() const { return language_; }

  // These take an index into Script::stops.
  Stop described(size_t stop, Audience audience = Audience::kLearner) const;
  const course::ScriptStep& step(size_t stop) const { return script_.steps[script_.stops[stop].step]; }
  const trace::Trace& run(size_t stop) const { return script_.runs[step(stop).run].trace; }
  /// False while a code review shows its listing.
  bool has_picture(size_t stop) const { return step(stop).beat.direction.has_value(); }
  const script::Direction& direction(size_t stop) const;
  /// nullptr if the learner has nothing to do in the picture.
  const script::Turn* turn(size_t stop) const;
  /// The step's id, or for a stop that only judges a question, the question's id and "-result".
  std::string id(size_t stop) const;
  views::VisibleItems shown(size_t stop, bool with_controls) const;
  /// Has no key events at the first stop of a run.
  motion::Motion motion(size_t stop) const;
  /// A slider is at its start.
  StopPicture still(size_t stop, bool with_controls) const;
  /// `look`, with the layout that the stop shares with its neighbors.
  views::Look look_at(size_t stop, views::Look look, bool with_controls) const;
  views::Picture picture(size_t stop, const views::Look& look, bool with_controls) const;
  /// A slider's picture for each outcome, or else for its start and ends, with the slider's label and value.
  std::vector<std::pair<std::string, views::Picture>> samples(size_t stop, const views::Look& look) const;

  /// The left (0) or right side of the comparison. `look.captioned` is ignored.
  views::Picture side(size_t index, const views::Look& look) const;

 private:
  const course::Lesson& lesson_;
  const course::Script& script_;
  i18n::Language language_;
  mutable std::map<std::pair<size_t, Audience>, RunLayouts> layouts_;  // by run
};

/// The picture of a comparison's side at `position` of its run.
views::Picture side_picture(const course::Lesson& lesson, size_t index, const trace::Trace& run, int64_t position,
                            views::Look look);

}  // namespace lockstep::storyboard
