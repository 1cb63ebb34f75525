#include "gui/teaching/presenting/presenter_bar.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "course/lecture/lecture.h"
#include "course/lecture/question_position.h"
#include "course/lecture/step_notes.h"
#include "course/lecture/step_numbers.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/commands/vote_commands.h"
#include "gui/model/free_play.h"
#include "gui/model/interventions.h"
#include "gui/model/lesson_position.h"
#include "gui/player/export_button.h"
#include "gui/player/places.h"
#include "gui/player/turns/turn_state.h"
#include "gui/teaching/presenting/next_play.h"
#include "gui/teaching/vote/vote_status.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

/// Whole minutes, so that an idle presentation need not be redrawn every second.
std::string presenter_clock(const Frame& frame) {
  const double elapsed = frame.view.presenter.seconds;
  const int32_t now = frame.view.presenter.second_of_day;
  frame.redraw_in(60 - std::max(std::fmod(elapsed, 60), static_cast<double>(now % 60)));
  return fmt::format("{}  ·  {:02}:{:02}",
                     i18n::tr(frame.ui.language, "presenter.elapsed", static_cast<int64_t>(elapsed / 60)), now / 3600,
                     now / 60 % 60);
}

/// What Next does at a run's last stop. It starts the next run only when the stop has nothing left to play or show.
std::string next_label(const Frame& frame) {
  const auto& turn = frame.model<turns::TurnState>();
  if (turn.is_sweeping || turn.is_trying) return frame.words("turn.skip");
#if LOCKSTEP_WITH_CLASSROOM
  if (frame.model<VoteStatus>().can_vote) return frame.words("gui.next");
#endif
  const std::optional<AnyCommand> play = next_play(frame.document, frame.view, *frame.models);
  if (play && play->is<cmd::SweepSliders>()) return frame.words("presenter.move_slider");
  if (play || frame.view.presenter.has_next()) return frame.words("gui.next");
  return screen::shown_stop(frame.document, frame.view).onward;
}

StepCounter counter_in_whole_lesson(const lecture::Plan& plan, const Document& document) {
  const StepCounter counter = step_counter(document);
  const std::optional<size_t> index = plan.part_with_lesson(document.file());
  if (!index) return counter;
  const lecture::Part& part = plan.parts[*index];
  if (part.whole == nullptr || part.whole == part.lesson) return counter;
  return {.number = lecture::skipped_steps(part) + counter.number, .total = lecture::slide_ids(*part.whole).size()};
}

/// In a lecture, whose handout names a question by this number and its step.
std::string lesson_number_prefix(const Frame& frame) {
  const auto& plan = frame.model<lecture::Plan>();
  const std::optional<size_t> part = plan.part_with_lesson(frame.document.file());
  if (!part || plan.parts[*part].whole == nullptr || plan.parts[*part].label.empty()) return {};
  const std::string& label = plan.parts[*part].label;
  return label.substr(0, label.find(' ')) + "  ·  ";
}

}  // namespace

std::string presented_step(const Frame& frame) {
  if (const auto part = frame.view.presenter.text_slide)
    return frame.model<lecture::Plan>().parts.at(*part).title.in(frame.ui.language);
  const Document& document = frame.document;
  if (document.is_on_detour() || frame.view.screen.is_free()) return frame.words("presenter.detour");
  if (!document.has_steps())
    return i18n::tr(frame.ui.language, "gui.step", document.tape().position() + 1, document.trace().size());
  const auto& plan = frame.model<lecture::Plan>();
  const StepCounter counter = counter_in_whole_lesson(plan, document);
  if (frame.view.screen.subject == screen::Subject::kComparison)
    return i18n::tr(frame.ui.language, "gui.beat", counter.total, counter.total);
  if (const auto asked = lecture::question_position(plan, document.file()))
    return i18n::tr(frame.ui.language, "course.checkpoint.position", asked->number, asked->total);
  if (plan.part_with_lesson(document.file()))
    return i18n::tr(frame.ui.language, "gui.beat", counter.number, counter.total);
  return step_text(document, frame.ui.language);
}

std::string presenter_status(const Frame& frame) {
  if (frame.view.presenter.text_slide) return presenter_clock(frame);
  return lesson_number_prefix(frame) + presented_step(frame) + "  ·  " + presenter_clock(frame);
}

void draw_presenter_bar(const Frame& frame, scene::Rect rect) {
  Ui ui = frame.ui;
  ui.px = presenter_small_px(ui.px);
  const bool has_lesson = !frame.view.presenter.text_slide;
  const std::string status = presenter_status(frame);
  const bool shown = frame.view.presenter.shows_controls || rect.contains(frame.mouse);
  ui.floor_px = 0;  // The buttons are for the teacher, and the status is for the class too.
  const Ui& status_ui = shown ? ui : frame.ui;
  status_ui.text(status, rect, kSmallDim);
  const float left = rect.x + ui.width(status, kSmallDim) + ui.em(1);
  float right = rect.right();
  const auto add = [&](ButtonSpec spec, const AnyCommand& command) {
    if (spec.icon == Icon::kNone) spec.key = command.is<cmd::NextStep>() ? "Enter" : frame.key_of(command);
    spec.frame = false;
    spec.tight = true;
    const float width = button_size(ui, spec).w;
    right -= width + ui.em(0.3f);
    const scene::Rect place = {right, rect.y, width, rect.h};
    if (right < left) return;
    if (shown ? button(ui, spec, place) : touch(ui, {spec.id, place, spec.text, spec.enabled}).clicked)
      frame.ask(command);
  };
  if (has_lesson) add(export_button(frame, "presenter/export"), cmd::ToggleExportPanel{});
  if (has_lesson && frame.view.screen.subject == screen::Subject::kComparison) {
    add({.id = "presenter/overview", .text = frame.words("overview.title")}, cmd::ToggleOverview{});
    add({.id = "comparison/play", .text = frame.words("route.play_both")}, cmd::OpenPair{});
    return add({.id = "comparison/back", .text = frame.words("gui.previous")}, cmd::CloseComparison{});
  }
  const bool fencing = has_fencing({frame.document.snapshot(), frame.document.scenario(), frame.possible});
#if LOCKSTEP_WITH_CLASSROOM
  if (const auto vote = vote_button(frame)) add(*vote, cmd::Vote{});
#endif
  if (has_lesson && frame.document.has_steps() && route_goes_on(frame.document))
    add({.id = "presenter/next", .text = next_label(frame), .on = true}, cmd::NextStep{});
  add({.id = "presenter/keys", .text = frame.words("presenter.keys")}, cmd::ToggleHelp{});
  if (has_lesson && frame.document.has_steps())
    add({.id = "presenter/detour", .text = frame.words("presenter.detour")}, cmd::BeginDetour{});
  if (has_lesson) {
    add({.id = "presenter/fencing",
         .text = frame.words(fencing ? "gui.fencing_on" : "gui.fencing_off"),
         .enabled = frame.document.attempt() == nullptr},
        cmd::ToggleFencing{});
    if (!frame.view.chosen.empty())
      add({.id = "presenter/client", .text = frame.say("presenter.client", {frame.view.chosen})}, cmd::NextClient{});
    add({.id = "presenter/timeline", .text = frame.words("presenter.timeline"), .on = frame.view.presenter.timeline},
        cmd::TogglePresenterTimeline{});
  }
#if LOCKSTEP_WITH_CLASSROOM
  add({.id = "presenter/vote", .text = frame.words("vote.button"), .on = frame.view.presenter.vote_panel},
      cmd::ToggleVotePanel{});
#endif
  add({.id = "presenter/overview", .text = frame.words("overview.title")}, cmd::ToggleOverview{});
}

void draw_presenter_strip(const Frame& frame, float width) {
  const Ui& ui = frame.ui;
  const float height = presenter_bar_height(ui.px);
  const scene::Rect bar = {0, ImGui::GetIO().DisplaySize.y - height, width, height};
  const Pane pane(ui, {.id = "caption bar", .rect = bar});
  draw_edge(ui, bar, Edge::kTop);
  draw_presenter_bar(frame, {ui.em(1.6f), bar.y + ui.em(0.15f), bar.w - ui.em(3.2f), ui.em(1.55f)});
}

}  // namespace lockstep::gui
