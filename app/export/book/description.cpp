#include "export/book/description.h"

#include "storyboard/stage_text.h"

namespace lockstep::book {

Description describe_stage(const scene::StageInput& input) {
  const storyboard::StageText text = storyboard::stage_text(input);
  Html bands;
  for (const storyboard::StageText::Band& band : text.bands) {
    Html items;
    for (const std::string& item : band.items) items += element("li", item);
    bands += element("dt", band.title) + element("dd", element("ul", items));
  }
  return {text.brief, element("dl", bands)};
}

}  // namespace lockstep::book
