#include "export/lecture_slides.h"

#include <utility>

#include "storyboard/choices.h"
#include "storyboard/describe.h"
#include "storyboard/slider_positions.h"

namespace lockstep::picture {
namespace {

/// Collects the slides of one part.
class SlideLister {
 public:
  SlideLister(const lecture::Part& part, const course::Script& script, i18n::Language language)
      : part_(part),
        script_(script),
        reader_{.language = language, .audience = storyboard::Audience::kClass, .has_teacher = true} {}

  std::vector<LectureSlide> list() && {
    for (size_t index = 0; index < script_.stops.size(); ++index) add_stop(index);
    if (!script_.comparison.empty())
      slides_.push_back(
          {describe(storyboard::comparison_of(*part_.lesson, script_), reader_), script_.steps.size() + 1});
    return std::move(slides_);
  }

 private:
  void add_stop(size_t index) {
    const course::ScriptStop& stop = script_.stops[index];
    const size_t step = stop.step + 1;
    storyboard::AtStep place = storyboard::place_of(*part_.lesson, script_, index);
    place.offers_turn = false;  // A page has no buttons.
    if (stop.verdict) slides_.push_back({described(place, storyboard::Part::kAnswer), step});
    if (stop.narrates) {
      slides_.push_back({described(place, storyboard::Part::kText), step, true});
      add_slider_positions(slides_.back());
      add_outcomes(place, step);
    }
    const bool has_summary = script_.comparison.empty() && !part_.lesson->summary.in(reader_.language).empty();
    if (index + 1 == script_.stops.size() && has_summary)
      slides_.push_back({described(place, storyboard::Part::kSummary), step});
  }

  storyboard::Stop described(storyboard::AtStep place, storyboard::Part part) const {
    place.part = part;
    return describe(place, reader_);
  }

  lecture::Plays planned_plays(size_t step) const {
    for (const lecture::StepNote& note : part_.steps) {
      if (note.step == step && !note.plays.empty()) return note.plays;
    }
    return {};
  }

  void add_slider_positions(LectureSlide slide) {
    if (slide.stop.figures.empty()) return;
    slide.is_step = false;
    const storyboard::Figure& figure = slide.stop.figures.front();
    const std::vector<std::vector<size_t>> planned = planned_plays(slide.step).positions;
    const std::vector<storyboard::SliderPosition> positions =
        planned.empty() ? slider_choices(figure, reader_.language) : slider_settings(figure, planned, reader_.language);
    for (const storyboard::SliderPosition& position : positions) {
      // The step's own slide has the start, but a plan may return to it.
      if (position.is_start && (planned.empty() || &position == positions.data())) continue;
      slide.stop.figures.front().still = [still = position.still] { return still; };
      slides_.push_back(slide);
    }
  }

  void add_outcomes(const storyboard::AtStep& place, size_t step) {
    const script::Turn* turn = storyboard::played_turn(place);
    if (turn == nullptr) return;
    for (const size_t option : lecture::presented_options(*turn, planned_plays(step).options)) {
      if (const auto played = storyboard::with_option(place, option))
        slides_.push_back({described(played.value(), storyboard::Part::kText), step});
    }
  }

  const lecture::Part& part_;
  const course::Script& script_;
  const storyboard::Reader reader_;
  std::vector<LectureSlide> slides_;
};

}  // namespace

std::vector<LectureSlide> lecture_slides(const lecture::Part& part, const course::Script& script,
                                         i18n::Language language) {
  return SlideLister(part, script, language).list();
}

}  // namespace lockstep::picture
