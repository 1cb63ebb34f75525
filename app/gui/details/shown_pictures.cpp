#include "gui/details/shown_pictures.h"

#include <string>
#include <utility>

#include "gui/details/pictured_run.h"
#include "gui/player/places.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/shown_log.h"
#include "gui/player/side_by_side/run_pair.h"
#include "gui/player/turns/turn_state.h"
#include "gui/sandbox/free_play/state.h"
#include "storyboard/clips.h"
#include "storyboard/stills.h"

namespace lockstep::gui {
namespace {

/// It draws a copy, because a display remembers the look that it was last drawn for.
picture::Exhibit exhibit_of(const turns::Display& display) {
  return {[copy = display](const views::Look& look) { return copy.at_rest(look); }};
}

std::vector<picture::Exhibit> compared_pictures(const Workspace& workspace, const std::array<ComparedSide, 2>& sides) {
  storyboard::AtComparison place = {.lesson = workspace.document->lesson()};
  for (size_t side = 0; side < sides.size(); ++side)
    place.sides[side] = {&sides[side].run->trace(), sides[side].run->tape().position(), sides[side].live};
  std::vector<picture::Exhibit> exhibits;
  for (const storyboard::Figure& figure : describe(place, {workspace.view.language}).figures)
    exhibits.push_back({figure.still().draw, figure.title});
  return exhibits;
}

std::vector<picture::Exhibit> paired_pictures(const RunPair& pair, i18n::Language language) {
  const auto side = [&](const PlayedRun& run) {
    return picture::Exhibit{exhibit_of(run.display()).draw, run.source().title.in(language)};
  };
  return {side(pair.run(0)), side(pair.run(1))};
}

/// The buttons of the learner's turn are left out.
picture::Exhibit step_picture(const Workspace& workspace) {
  const turns::Display& display = workspace.models.get<turns::TurnState>().display;
  if (display.looked_at() || display.shown().controls.empty()) return exhibit_of(display);
  const storyboard::AtStep place = screen::step_place(*workspace.document, workspace.view);
  return {describe(place, {workspace.view.language, storyboard::Audience::kPaper}).figures.front().still().draw};
}

/// The timeline and the caption, which Details has in panes of their own, become part of the picture.
picture::Exhibit detailed_picture(const Workspace& workspace) {
  const Tape& tape = workspace.document->tape();
  const storyboard::RunLog log(tape.trace(), tape.ended());
  const storyboard::StopPicture automatic = still_at(log, tape.position(), workspace.view.language);
  views::VisibleItems shown = workspace.models.get<PicturedRun>().display.shown();
  if (shown.pointers.empty()) return {automatic.draw};  // A page covers Details.
  shown.has_history = automatic.shown.has_history;
  const std::string caption = caption_at(log, tape.position(), workspace.view.language);
  return {storyboard::still_of(tape.trace(), tape.position(), std::move(shown), caption).draw};
}

}  // namespace

std::vector<picture::Exhibit> shown_pictures(const Workspace& workspace) {
  const View& view = workspace.view;
  if (const RunPair* pair = workspace.models.get<PairState>().pair.get()) return paired_pictures(*pair, view.language);
  if (const auto& sides = workspace.models.get<RouteState>().comparison) return compared_pictures(workspace, *sides);
  if (workspace.models.get<ShownLog>().is_behind()) return {};
  switch (view.screen.picture) {
    case screen::Picture::kListing: return {};
    case screen::Picture::kDirected:
    case screen::Picture::kAutomatic: return {step_picture(workspace)};
    case screen::Picture::kFree: return {exhibit_of(workspace.models.get<free_play::State>().player.display())};
    case screen::Picture::kDetailed: break;
  }
  return {detailed_picture(workspace)};
}

}  // namespace lockstep::gui
