#include "storyboard/slider_positions.h"

#include <set>

#include "i18n/messages.h"
#include "storyboard/shown.h"

namespace lockstep::storyboard {
namespace {

/// A figure's experiment, in which every position of the first slider has been tried.
class SliderSweep {
 public:
  SliderSweep(const Figure& figure, i18n::Language language, Sliders look)
      : sliders_(figure.vary->sliders),
        look_(look),
        language_(language),
        shown_(figure.still().shown),
        experiment_(*figure.vary),
        start_(experiment_.positions()),
        count_max_(count_max(experiment_)) {
    move_to_end(0);
    experiment_.move(0, 0);
  }

  std::vector<SliderPosition> samples(bool with_start) {
    const size_t last = sliders_.front().positions() - 1;
    const bool has_outcomes = !experiment_.vary().outcomes.empty();
    std::set<std::optional<size_t>> seen;
    if (with_start && has_outcomes) seen.insert(experiment_.found(0, start_.front()));
    std::vector<SliderPosition> positions;
    for (size_t position = 0; position <= last; ++position) {
      const bool is_new = seen.insert(experiment_.found(0, position)).second;
      const bool is_middle = !has_outcomes && position == last / 2;
      const bool is_start = with_start && position == start_.front();
      if (!is_new && !is_middle && !is_start && position != last) continue;
      experiment_.move(0, static_cast<int64_t>(position));
      positions.push_back(current());
    }
    return positions;
  }

  std::vector<SliderPosition> choices() {
    std::vector<SliderPosition> positions = samples(true);
    const std::vector<size_t> before = experiment_.positions();
    for (size_t slider = 1; slider < sliders_.size(); ++slider) move_to_end(slider);
    if (experiment_.positions() != before && !experiment_.current().runs.empty()) positions.push_back(current());
    return positions;
  }

  SliderPosition at_setting(const std::vector<size_t>& setting) {
    for (size_t slider = 0; slider < setting.size(); ++slider)
      experiment_.move(slider, static_cast<int64_t>(setting[slider]));
    return current();
  }

 private:
  void move_to_end(size_t slider) { experiment_.move(slider, static_cast<int64_t>(sliders_[slider].positions() - 1)); }

  SliderPosition current() const {
    const std::vector<size_t>& at = experiment_.positions();
    std::string value = slider_words(sliders_.front(), at.front(), language_);
    for (size_t slider = 1; slider < sliders_.size(); ++slider) {
      if (at[slider] == start_[slider]) continue;
      const std::string words = slider_words(sliders_[slider], at[slider], language_);
      value = i18n::tr(language_, "common.with_note", value,
                       i18n::tr(language_, "picture.slider", sliders_[slider].label, words));
    }
    const auto draw = [experiment = experiment_, most = count_max_, shown = shown_,
                       sliders = look_](const views::Look& look) {
      return experiment_picture(experiment, most, shown, look, sliders);
    };
    return {sliders_.front().label.in(language_), value, {shown_, draw}, at == start_, at};
  }

  const std::vector<script::Slider>& sliders_;
  const Sliders look_;
  const i18n::Language language_;
  const views::VisibleItems shown_;
  script::Experiment experiment_;
  const std::vector<size_t> start_;
  const int64_t count_max_;
};

}  // namespace

std::vector<SliderPosition> slider_samples(const Figure& figure, i18n::Language language) {
  if (figure.vary == nullptr) return {};
  return SliderSweep(figure, language, Sliders::kDraggable).samples(false);
}

std::vector<SliderPosition> slider_choices(const Figure& figure, i18n::Language language) {
  if (figure.vary == nullptr) return {};
  return SliderSweep(figure, language, Sliders::kFixed).choices();
}

std::vector<SliderPosition> slider_settings(const Figure& figure, const std::vector<std::vector<size_t>>& settings,
                                            i18n::Language language) {
  if (figure.vary == nullptr) return {};
  SliderSweep sweep(figure, language, Sliders::kFixed);
  std::vector<SliderPosition> positions;
  positions.reserve(settings.size());
  for (const std::vector<size_t>& setting : settings) positions.push_back(sweep.at_setting(setting));
  return positions;
}

}  // namespace lockstep::storyboard
