#include "storyboard/run_layouts.h"

#include "scene/views/layout.h"

namespace lockstep::storyboard {

RunLayouts::RunLayouts(const course::Lesson& lesson, const course::Script& script, size_t run, const Reader& reader,
                       std::shared_ptr<const void> owner)
    : layouts_(std::make_shared<views::SharedLayouts>(script.runs[run].trace, std::move(owner))) {
  for (size_t stop = 0; stop < script.stops.size(); ++stop) {
    const course::ScriptStep& step = script.steps[script.stops[stop].step];
    if (step.run != run) continue;
    const AtStep place = place_of(lesson, script, stop);
    const Stop described = describe(place, reader);
    if (described.figures.empty() || described.figures.front().vary != nullptr) continue;
    indexes_[{step.beat.id, place.narrates}] =
        layouts_->add(place.at, place.run->snapshot(place.at), described.figures.front().still().shown);
  }
}

views::SharedStop RunLayouts::at(const std::string& step, bool narrates) const {
  const auto found = indexes_.find({step, narrates});
  return found == indexes_.end() ? views::SharedStop() : views::SharedStop{layouts_, found->second};
}

}  // namespace lockstep::storyboard
