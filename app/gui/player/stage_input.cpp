#include "gui/player/stage_input.h"

namespace lockstep::gui {

bool step_hides_parts(const Document& document) {
  if (document.tape().own_after()) return false;  // A fault may involve any detail.
  return document.has_steps() && !document.stage_hide().empty();
}

scene::HiddenParts hidden_parts(const Document& document, const View& view) {
  if (view.show_everything || !step_hides_parts(document)) return {};
  return scene::hidden_parts(document.stage_hide());
}

}  // namespace lockstep::gui
