#include "export/route_film.h"

#include <deque>
#include <vector>

#include "course/lesson/evidence.h"
#include "course/lesson/route.h"
#include "i18n/messages.h"
#include "play/run.h"

namespace lockstep::picture {

std::optional<scenario::Problem> record_route(const course::Lesson& lesson, const FilmOptions& options,
                                              const std::string& path) {
  const std::vector<course::Segment>& segments = lesson.route.segments;
  std::deque<trace::Trace> runs;  // The clips point into it.
  std::vector<Clip> clips;
  for (size_t index = 0; index < segments.size(); ++index) {
    const course::Segment& segment = segments[index];
    const trace::Trace& run = runs.emplace_back(play::play_to_end(course::scenario_of(lesson, segment.variant)));
    course::Evidence evidence(course::segment_lesson(lesson, index), segment.variant);
    evidence.read(run, true);
    Clip clip = {&run, options.picture};
    clip.picture.timeline = false;
    clip.picture.title = i18n::tr(clip.picture.language, "route.run", index + 1, segments.size(),
                                  segment.title.in(clip.picture.language));
    for (size_t step = 0; step < segment.steps.size(); ++step) {
      const std::optional<int64_t> at = evidence.beat_at(step);
      if (!at) return scenario::Problem{lesson.file, "/route", i18n::diagnostic("error.route.not_playable")};
      clip.first = step == 0 ? *at : clip.last;
      clip.last = *at;
      clip.picture.focus = segment.steps[step].focus;
      clip.picture.hidden = scene::hidden_parts(segment.steps[step].stage_hide);
      clips.push_back(clip);
    }
  }
  return record(clips, options, path);
}

}  // namespace lockstep::picture
