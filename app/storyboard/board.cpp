#include "storyboard/board.h"

#include <algorithm>
#include <set>

#include "i18n/messages.h"
#include "storyboard/labels.h"

namespace lockstep::storyboard {

const script::Direction& Board::direction(size_t stop) const {
  static const script::Direction kNone;
  const std::optional<script::Direction>& direction = step(stop).beat.direction;
  return direction ? *direction : kNone;
}

const script::Turn* Board::turn(size_t stop) const {
  return script_.stops[stop].narrates ? turn_of(step(stop).beat) : nullptr;
}

std::string Board::id(size_t stop) const {
  const course::ScriptStop& one = script_.stops[stop];
  return one.narrates || !one.verdict ? step(stop).beat.id : script_.steps[*one.verdict].beat.id + "-result";
}

views::Shown Board::shown(size_t stop, bool with_controls) const {
  views::Shown shown = shown_of(lesson_, step(stop).run, direction(stop), language_);
  if (!script_.stops[stop].narrates) shown.hide_results();
  if (with_controls && turn(stop) != nullptr) shown.controls = controls_of(*turn(stop), std::nullopt, language_);
  if (turn(stop) == nullptr || turn(stop)->kind != script::TurnKind::kVary)
    reserve_width(shown, run(stop), script_.stops[stop].at, language_);
  return shown;
}

motion::Motion Board::motion(size_t stop) const {
  const size_t before = stop > 0 && step(stop - 1).run == step(stop).run ? stop - 1 : stop;
  return motion::direct(run(stop), script_.stops[before].at, script_.stops[stop].at,
                        shown_of(lesson_, step(stop).run, direction(stop), language_), language_);
}

views::Picture Board::picture(size_t stop, views::Look look, bool with_controls) const {
  const views::Shown things = shown(stop, with_controls);
  look.px = views::fitting_px(things, look);
  if (turn(stop) != nullptr && turn(stop)->kind == script::TurnKind::kVary) {
    const script::Experiment experiment(turn(stop)->vary);
    const int64_t most = count_max(experiment);
    return legible_picture([&](const views::Look& how) { return experiment_picture(experiment, most, things, how); },
                           look);
  }
  const int64_t at = script_.stops[stop].at;
  return legible_picture({run(stop), at, run(stop).snapshot(at)}, things, look,
                         look.captioned ? motion(stop).caption() : "");
}

std::vector<std::pair<std::string, views::Picture>> Board::samples(size_t stop, views::Look look) const {
  std::vector<std::pair<std::string, views::Picture>> pictures;
  if (turn(stop) == nullptr || turn(stop)->kind != script::TurnKind::kVary) return pictures;
  const views::Shown things = shown(stop, false);
  look.px = views::fitting_px(things, look);
  script::Experiment experiment(turn(stop)->vary);
  const script::Slider& slider = experiment.vary().sliders.front();
  const int64_t most = count_max(experiment);
  const size_t last = slider.positions() - 1;
  experiment.move(0, static_cast<int64_t>(last));
  experiment.move(0, 0);
  std::set<std::optional<size_t>> seen;
  for (size_t position = 0; position <= last; ++position) {
    const bool is_new = seen.insert(experiment.found(0, position)).second;
    if (!is_new && position != last && (position != last / 2 || !experiment.vary().outcomes.empty())) continue;
    experiment.move(0, static_cast<int64_t>(position));
    pictures.emplace_back(
        i18n::tr(language_, "picture.slider", slider.label, slider_words(slider, position, language_)),
        experiment_picture(experiment, most, things, look));
  }
  return pictures;
}

views::Picture Board::side(size_t index, views::Look look) const {
  const course::ScriptSide& compared = script_.comparison[index];
  look.px = comparison_px(lesson_, look);
  return side_picture(lesson_, index, script_.runs[compared.run].trace, compared.at, look);
}

views::Picture side_picture(const course::Lesson& lesson, size_t index, const trace::Trace& run, int64_t position,
                            views::Look look) {
  const course::ComparedRun& side = lesson.route.compare[index];
  look.captioned = false;
  views::Shown shown = shown_of(lesson, side, look.language);
  reserve_width(shown, run, position, look.language);
  if (shown.least_em * look.px > look.size.w) look.px = views::fitting_px(shown, look);
  return legible_picture({run, position, run.snapshot(position)}, shown, look);
}

float comparison_px(const course::Lesson& lesson, views::Look look, bool tight) {
  look.captioned = false;
  for (const course::ComparedRun& side : lesson.route.compare)
    look.px = views::fitting_px(shown_of(lesson, side, look.language), look, tight);
  return look.px;
}

}  // namespace lockstep::storyboard
