#include "export/route_film.h"

#include <memory>
#include <vector>

#include "course/lesson/script.h"
#include "i18n/messages.h"

namespace lockstep::picture {

std::optional<scenario::Problem> record_route(const course::Lesson& lesson, const FilmOptions& options,
                                              const std::string& path) {
  const course::Script script = course::compile_script(std::make_shared<const course::Lesson>(lesson));
  if (script.problem) return script.problem;
  std::vector<Clip> clips;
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
