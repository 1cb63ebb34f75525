#include "export/route_film.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "course/lesson/script.h"
#include "export/pango_measure.h"
#include "i18n/messages.h"
#include "storyboard/board.h"
#include "storyboard/run_log.h"
#include "storyboard/slider_positions.h"

namespace lockstep::picture {
namespace {

/// The picture fills the frame.
views::Look film_look(const PictureOptions& picture, const scene::TextMeasure& measure) {
  constexpr float kWidthEm = 40;
  const float px = picture.font_px > 0 ? picture.font_px : picture.size.w / kWidthEm;
  return {&measure, picture.size, px, picture.language};
}

/// Some positions of the stop's slider. Empty if it has none.
std::vector<views::Picture> slider_frames(const storyboard::Stop& stop, const views::Look& look) {
  std::vector<views::Picture> frames;
  for (const storyboard::Figure& figure : stop.figures) {
    for (const storyboard::SliderPosition& sample : slider_samples(figure, look.language))
      frames.push_back(sample.still.draw(look));
  }
  return frames;
}

/// Plays the stop's motion, or for a slider shows some of its positions.
Clip directed_clip(const storyboard::Board& board, size_t stop, const PictureOptions& options,
                   const views::Look& look) {
  Clip clip = {&board.run(stop), options};
  clip.picture.timeline = false;
  if (std::vector<views::Picture> frames = slider_frames(board.described(stop), look); !frames.empty()) {
    constexpr double kFrameSeconds = 2.5;
    clip.seconds = kFrameSeconds * static_cast<double>(frames.size() - 1);
    clip.draw = [frames = std::move(frames)](double seconds) {
      return views::flatten(frames[std::min(frames.size() - 1, static_cast<size_t>(seconds / kFrameSeconds))]);
    };
    return clip;
  }
  std::optional<views::Picture> previous;
  if (stop > 0) previous = board.picture(stop - 1, look, false);
  const views::VisibleItems shown = board.shown(stop, false);
  motion::Motion motion = board.motion(stop);
  const views::Look shared = board.look_at(stop, look, false);
  clip.seconds = motion.ms() / 1000.0;
  clip.draw = [player = motion::Player(board.run(stop), std::move(motion), shown, shared, previous)](double seconds) {
    return views::flatten(player.at(1000 * seconds));
  };
  return clip;
}

}  // namespace

std::optional<scenario::Problem> record_stops(const trace::Trace& run, const FilmOptions& options,
                                              const std::string& path) {
  const PangoMeasure measure;
  const PictureOptions& picture = options.picture;
  const views::Look look = film_look(picture, measure);
  const storyboard::RunLog log(run);
  std::vector<Clip> clips;
  std::optional<views::Picture> previous;
  int64_t from = trace::kNoEvent;
  for (const int64_t at : log.stops()) {
    const storyboard::StopPicture still =
        describe(storyboard::AtRun{&log, at}, {picture.language}).figures.front().still();
    const views::Picture end = still.draw(look);
    const motion::Motion motion = motion::direct(run, from, at, still.shown, picture.language);
    from = at;
    Clip clip = {&run, picture};
    clip.picture.timeline = false;
    clip.seconds = motion.ms() / 1000.0;
    const motion::Player player(run, motion, still.shown, look, previous);
    // The motion ends by fading into the stop's picture, which has another caption.
    clip.draw = [player, end, fade_from_ms = motion.ms() - motion::kFadeMs](double seconds) {
      const double ms = 1000 * seconds;
      if (ms <= fade_from_ms) return views::flatten(player.at(ms));
      const auto share = static_cast<float>((ms - fade_from_ms) / motion::kFadeMs);
      return views::flatten(views::blend(player.at(fade_from_ms), end, share));
    };
    clips.push_back(std::move(clip));
    previous = end;
  }
  return record(clips, options, path);
}

std::optional<scenario::Problem> record_route(const course::Lesson& lesson, const FilmOptions& options,
                                              const std::string& path) {
  const course::Script script = course::compile_script(std::make_shared<const course::Lesson>(lesson));
  if (script.problem) return script.problem;
  std::vector<Clip> clips;
  if (storyboard::is_directed(lesson)) {
    const PangoMeasure measure;
    const PictureOptions& picture = options.picture;
    const storyboard::Board board(lesson, script, picture.language);
    const views::Look look = film_look(picture, measure);
    for (size_t stop = 0; stop < script.stops.size(); ++stop) {
      if (board.has_picture(stop)) clips.push_back(directed_clip(board, stop, picture, look));
    }
    return record(clips, options, path);
  }
  for (const course::ScriptStep& step : script.steps) {
    const course::ScriptRun& run = script.runs[step.run];
    Clip clip = {&run.trace, options.picture};
    clip.picture.timeline = false;
    if (step.place.segment) {
      clip.picture.title = i18n::tr(clip.picture.language, "route.run", step.run + 1, script.runs.size(),
                                    run.title.in(clip.picture.language));
    }
    clip.first = step.place.step == 0 || clips.empty() ? step.at : clips.back().last;
    clip.last = step.at;
    clip.picture.focus = step.beat.focus;
    clip.picture.hidden = scene::hidden_parts(step.beat.stage_hide);
    clips.push_back(clip);
  }
  return record(clips, options, path);
}

}  // namespace lockstep::picture
