// Key bindings of the player of two runs.
#include <utility>
#include <vector>

#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/player/side_by_side/side_by_side.h"

namespace lockstep::gui {
namespace {

std::vector<BindingGroup> make_pair_keys(bool presenting) {
  using Move = cmd::MovePair;
  std::vector<BindingGroup> groups;
  const auto bind = [&](const char* key, AnyCommand command, i18n::Key what) {
    KeyPress press;
    if (key_named(key, press)) groups.back().bindings.push_back({press, std::move(command), what});
  };
  groups.push_back({"gui.keys_time", {}});
  bind("space", cmd::PlayPair{}, "gui.play");
  bind("right", Move{Move::kEvent, true}, "gui.step_forward");
  bind("left", Move{Move::kEvent, false}, "gui.step_back");
  for (const char* key : {"pagedown", "shift+right"}) bind(key, Move{Move::kKeyEvent, true}, "gui.jump_forward");
  for (const char* key : {"pageup", "shift+left"}) bind(key, Move{Move::kKeyEvent, false}, "gui.jump_back");
  bind("down", Move{Move::kFraction, true}, "pair.scrub_forward");
  bind("up", Move{Move::kFraction, false}, "pair.scrub_back");
  bind("home", Move{Move::kEnd, false}, "gui.to_start");
  bind("end", Move{Move::kEnd, true}, "gui.to_end");
  bind("]", cmd::Faster{}, "gui.faster");
  bind("[", cmd::Slower{}, "gui.slower");

  groups.push_back({"pair.title", {}});
  bind("d", Move{Move::kDifference}, "pair.go_to_difference");
  bind("1", cmd::CyclePairVariant{0}, "pair.change_upper");
  bind("2", cmd::CyclePairVariant{1}, "pair.change_lower");
  bind("tab", cmd::SwitchPairSide{}, "route.show_after");
  bind("y", cmd::RevealPair{}, "pair.reveal");
  for (const char* key : {"escape", "enter", "shift+c"}) bind(key, cmd::ClosePair{}, "stop.close");

  groups.push_back({"gui.keys_look", {}});
  bind("l", cmd::ToggleLanguage{}, "gui.toggle_language");
  bind("t", cmd::ToggleTheme{}, "gui.toggle_theme");
  bind("equal", cmd::FontLarger{}, "gui.larger");
  bind("minus", cmd::FontSmaller{}, "gui.smaller");
  bind("e", cmd::ToggleExportPanel{}, "gui.take");
  bind("?", cmd::ToggleHelp{}, "gui.keys_tip");
  bind("f5", cmd::TogglePresenter{}, presenting ? "gui.present_end" : "gui.present");
  if (presenting) {
    for (const char* key : {"b", "."}) bind(key, cmd::ToggleBlank{}, "gui.blank");
    bind("s", cmd::ToggleSpotlight{}, "gui.spotlight");
    bind("n", cmd::ToggleSpeakerNotes{}, "gui.speaker_notes");
  }
  return groups;
}

}  // namespace

const std::vector<BindingGroup>& pair_keys(bool presenting) {
  static const std::vector<BindingGroup> kNormal = make_pair_keys(false);
  static const std::vector<BindingGroup> kPresenting = make_pair_keys(true);
  return presenting ? kPresenting : kNormal;
}

}  // namespace lockstep::gui
