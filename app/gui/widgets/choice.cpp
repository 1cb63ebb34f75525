#include "gui/widgets/choice.h"

#include "gui/widgets/choice_box.h"

namespace lockstep::gui {
namespace {

scene::Role frame_of(ChoiceLook look) {
  switch (look) {
    case ChoiceLook::kPlain: return scene::Role::kLine;
    case ChoiceLook::kChosen: return scene::Role::kAccent;
    case ChoiceLook::kOffered: return scene::Role::kWarn;
    case ChoiceLook::kRight: return scene::Role::kOk;
    case ChoiceLook::kWrong: return scene::Role::kDanger;
  }
  return scene::Role::kLine;
}

}  // namespace

bool choice(const Ui& ui, const AnswerSpec& spec) { return choice_box(ui, box_of(spec)); }

ChoiceSpec box_of(const AnswerSpec& spec) {
  const char* mark = spec.look == ChoiceLook::kRight ? " ✓" : spec.look == ChoiceLook::kWrong ? " ✗" : "";
  return {spec.id, spec.marker, {{.text = spec.text + mark}}, frame_of(spec.look), spec.enabled, spec.compact, spec.votes};
}

}  // namespace lockstep::gui
