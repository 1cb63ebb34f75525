// Pictures of moments that no step directs: the runs of challenges and checkpoints, and figures off a lesson's route.
#pragma once

#include <optional>

#include "course/drills/challenge.h"
#include "course/lesson/lesson.h"
#include "scene/views/view.h"

namespace lockstep::storyboard {

/// Which clients a picture has rows for.
enum class ClientOrder : uint8_t {
  kArrival,  ///< all of the run
  kQueue,    ///< for a class, whose clients come and go: only those that take part now
  kStarted,  ///< for free play from a slide: without those that the lesson has yet to introduce
};

/// Chooses the view and the things in it from what the run uses. In a `challenge`, each client also lists what it has
/// read and what is in flight, and the database is shown only if the goal is about writes.
views::VisibleItems overview_of(const trace::Trace& run, int64_t position, i18n::Language language,
                                const course::Challenge* challenge = nullptr);

/// For a run that plays on: things keep their places, and it is quick enough for every frame.
views::VisibleItems steady_overview_of(const views::Moment& moment, i18n::Language language,
                                       ClientOrder order = ClientOrder::kArrival);

/// For Details: a steady overview that also has the messages in flight, and that never leaves out `selected`.
views::VisibleItems detailed_overview_of(const views::Moment& moment, i18n::Language language,
                                         const std::string& selected, ClientOrder order = ClientOrder::kArrival);

/// The step's own picture if the route shows it in this run, and else an overview. `look.px` is the largest text size.
/// Requires is_directed(lesson).
views::Picture figure_picture(const course::Lesson& lesson, std::optional<size_t> variant, const std::string& step,
                              const views::Moment& moment, views::Look look);

}  // namespace lockstep::storyboard
