#include "export/notes_pictures.h"

#include "export/lecture_slides.h"
#include "export/pango_measure.h"
#include "export/svg.h"

namespace lockstep::picture {

std::map<size_t, std::string> notes_pictures(const lecture::Part& part, i18n::Language language) {
  std::map<size_t, std::string> pictures;
  const course::Script script = course::compile_script(part.lesson);
  if (script.problem) return pictures;
  const PangoMeasure measure;
  const views::Look look = {.measure = &measure, .size = {800, 500}, .px = 22, .language = language};
  for (const LectureSlide& slide : lecture_slides(part, script, language)) {
    if (!slide.is_step || slide.stop.figures.empty()) continue;
    const scene::Scene image = views::flatten(slide.stop.figures.front().still().draw(look));
    const std::string svg = svg_of(image, scene::palette_of(scene::Theme::kPrint), measure);
    pictures[slide.step] = svg.substr(svg.find("<svg"));
  }
  return pictures;
}

}  // namespace lockstep::picture
