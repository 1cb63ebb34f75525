#include "gui/shell/compositor.h"

#include <algorithm>

#include "gui/details/actions.h"
#include "gui/details/timeline_tools.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/home.h"
#include "gui/model/interventions.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/limits.h"
#include "gui/player/turns/turn_state.h"
#include "gui/shell/progress_warning.h"
#include "gui/shell/run_content.h"
#include "gui/study/chapters/figure_view.h"
#include "gui/teaching/lecture/text_slide_panel.h"
#include "gui/teaching/presenting/speaker_notes.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

constexpr double kTooltipSeconds = 0.45;

/// Such a panel decides by itself whether it has anything to draw.
bool is_overlay(Place place) {
  return place == Place::kOver || place == Place::kNotice || place == Place::kJoin || place == Place::kOverview;
}

bool is_shown(const Panel& panel, const View& view) {
  const Place place = panel.place();
  const screen::State& state = view.screen;
  if (state.kind == screen::Kind::kJoin) return place == Place::kJoin;
  if (state.kind == screen::Kind::kLectureOverview) return place == Place::kOverview || place == Place::kNotice;
  if (is_overlay(place)) return true;
  const bool shows_run = state.subject == screen::Subject::kRun && state.kind != screen::Kind::kTwoRuns &&
                         state.kind != screen::Kind::kTextSlide;
  const bool is_page = state.subject == screen::Subject::kPage && state.kind != screen::Kind::kTwoRuns;
  const bool in_details = view.screen.kind == screen::Kind::kDetails;
  switch (place) {
    case Place::kTop: return in_details || state.kind == screen::Kind::kPage;
    case Place::kCourse: return !view.presenter.on() && state.kind != screen::Kind::kTwoRuns && view.page != kHomePage;
    case Place::kPage: return is_page;
    case Place::kLive: return shows_run;
    case Place::kVote:
      return view.presenter.on() && view.presenter.vote_panel && (shows_run || state.kind == screen::Kind::kTextSlide);
    case Place::kTextSlide: return state.kind == screen::Kind::kTextSlide;
    case Place::kCaption: return state.kind == screen::Kind::kDetailsSlide;
    case Place::kStage: return in_details || state.kind == screen::Kind::kDetailsSlide;
    case Place::kTimeline: return in_details || (state.kind == screen::Kind::kDetailsSlide && view.presenter.timeline);
    default: return in_details;
  }
}

/// A phone shows the course's contents in place of everything else.
bool is_covered_on_phone(const Panel& panel, const View& view) {
  const Place place = panel.place();
  if (place == Place::kTop || is_overlay(place)) return false;
  if (place == Place::kPage && view.screen.shows_stop()) return false;  // It draws the toolbar.
  return view.course_open && view.page != kHomePage && place != Place::kCourse;
}

/// Two runs have the text sizes of a stop.
bool has_stop_sizes(const View& view) { return view.screen.shows_stop() || view.screen.kind == screen::Kind::kTwoRuns; }

bool has_type_scale(const View& view) {
  return has_stop_sizes(view) || view.screen.kind == screen::Kind::kPage || view.presenter.offers_lecture;
}

}  // namespace

Fonts::Choice Compositor::fonts() const {
  const View& view = workspace_.view;
  const layout::TypeScale scale = layout::type_scale(view, workspace_.size);
  const bool is_details = view.screen.kind == screen::Kind::kDetails;
  Fonts::Choice choice = {.px = has_type_scale(view) || is_details ? scale.reading : view.font_px,
                          .stage_px = stage_px_,
                          .language = view.language,
                          .large_numbers = true,
                          .least_px = view.least_px()};
  if (has_stop_sizes(view) || view.screen.kind == screen::Kind::kTextSlide) choice.question_px = scale.question;
  if (has_stop_sizes(view)) {
    choice.floor_px = std::min(scale.least, choice.px);
    choice.detail_px = scale.reading;
    if (!view.presenter.on()) choice.headline_px = scale.headline;
  }
  if (view.screen.kind == screen::Kind::kPage) choice.headline_px = page_title_px(choice.px, choice.least_px > 0);
  if (is_details) choice.floor_px = std::min(scale.least, choice.px);
  if (view.presenter.on()) choice.detail_px = presenter_small_px(view.font_px);
  return choice;
}

Commands Compositor::draw(const Input& input, const std::vector<BindingGroup>& keys, double seconds, bool scrolls,
                          const std::vector<KeyPress>* presses) {
  const View& view = workspace_.view;
  still_s_ = input.mouse() == mouse_ ? still_s_ + seconds : 0;
  mouse_ = input.mouse();
  items_.begin_frame();
  const bool tooltips = still_s_ >= kTooltipSeconds && !view.presenter.on();
  Terms* const terms = view.presenter.on() ? nullptr : &terms_;
  const Fonts::Choice sizes = fonts();
  const layout::TypeScale scale = layout::type_scale(view, workspace_.size);
  Ui ui = {items_, workspace_.fonts, scene::palette_of(view.theme), view.language, sizes.px, tooltips, terms};
  ui.numbers = &workspace_.catalog.numbers;
  ui.least_px = sizes.least_px;
  if (has_type_scale(view)) ui.touch_px = scale.touch;
  apply_theme(ui);
  scene::Size size = workspace_.size;
  if (!view.presenter.on()) size.h -= draw_progress_warning(ui, workspace_.models.get<Learner>(), size);
  Layout layout = arrange(ui, size);
  if (ui.on_phone() && view.course_open) layout.course.w = size.w;
  stage_px_ = picture_px(ui);
  stop_.begin(scale, layout, scrolls);

  Commands commands;
  Frame frame = frame_for(ui, keys, commands);
  frame.presses = presses != nullptr ? *presses : input.presses();
  frame.mouse = input.mouse();
  if (view.screen.shows_stop() && view.screen.subject != screen::Subject::kPage) {
    ui.floor_px = sizes.floor_px;
    Frame own = frame;
    if (view.more) own.presses.clear();  // They are for the menu.
    stop_.draw(own, stop::content_of_run(own));
    ui.floor_px = 0;
    layout.live = stop_.panes().live;
    layout.vote = stop_.panes().vote;
  }
  for (const auto& panel : panels_) {
    const scene::Rect rect = layout.at(panel->place());
    if (rect.h <= 0 && (panel->place() == Place::kTimeline || panel->place() == Place::kTransport)) continue;
    if (!is_shown(*panel, view)) continue;
    if (ui.on_phone() && is_covered_on_phone(*panel, view)) continue;
    panel->draw(frame, rect);
  }
  if (view.screen.shows_stop()) stage_px_ = picture_px(ui);
  const std::string term = terms_.take_clicked();
  if (!term.empty()) frame.ask(cmd::ShowPage{Page::kGlossary, term});
  apply_changes();
  return commands;
}

void Compositor::apply_changes() {
  workspace_.view.clock_s = -1;
  workspace_.view.has_text_below = false;
  for (const auto& change : std::exchange(changes_, {})) change(workspace_.view);
}

void Compositor::draw_notes(scene::Size size, const std::vector<BindingGroup>& keys) {
  const View& view = workspace_.view;
  constexpr float kNotesWidthEm = 25;  // The notes can be on a far smaller screen than the slides.
  const float px = std::min(presenter_small_px(view.font_px), std::max(kFontPxMin, size.w / kNotesWidthEm));
  Ui ui = {notes_items_, workspace_.fonts, scene::palette_of(view.theme), view.language, px};
  ui.numbers = &workspace_.catalog.numbers;
  apply_theme(ui);
  notes_items_.begin_frame();
  Commands ignored;
  draw_speaker_notes(frame_for(ui, keys, ignored), {0, 0, size.w, size.h});
}

std::optional<double> Compositor::wake_after() const {
  constexpr double kMarginSeconds = 0.01;  // so that the frame comes after the tooltip is due
  if (still_s_ >= kTooltipSeconds) return std::nullopt;
  return kTooltipSeconds - still_s_ + kMarginSeconds;
}

float Compositor::picture_px(const Ui& ui) {
  const View& view = workspace_.view;
  const screen::State& state = view.screen;
  if (state.kind == screen::Kind::kTextSlide) return slide_title_px(ui.px);
  if (state.kind == screen::Kind::kPage && view.page_has_pictures()) return FigureView::picture_px(ui);
  if (state.kind == screen::Kind::kPage) return ui.px;
  if (state.shows_stop()) return stop_.picture_px();
  return layout::type_scale(view, workspace_.size).picture;
}

Layout Compositor::arrange(const Ui& ui, scene::Size size) const {
  const View& view = workspace_.view;
  if (!has_type_scale(view) || view.screen.kind == screen::Kind::kDetails) return arrange_details(ui, size);
  const bool shows_run = view.screen.subject == screen::Subject::kRun;
  const bool is_live = shows_run && workspace_.document->world() == World::kLive && !view.shows_class();
  if (!view.presenter.on()) return layout::usual_panes(ui, view, size, is_live);
  LayoutInput slide = {.size = size, .px = ui.px, .presents = true, .live = is_live, .caption_beside = true};
  slide.presents_vote = shows_run && view.presenter.vote_panel;
  slide.votes_below = view.votes_below_picture();
  Layout layout = layout_of(slide);
  layout.side = layout.caption;
  return layout;
}

Layout Compositor::arrange_details(const Ui& ui, scene::Size size) const {
  const View& view = workspace_.view;
  const Document& document = *workspace_.document;
  const std::vector<std::string>& possible = workspace_.models.get<PossibleInterventions>().names;
  const bool presents = view.presenter.on();
  LayoutInput input = {.size = size,
                       .px = ui.px,
                       .course_open = view.course_open,
                       .timeline_wanted = timeline_height(ui, document, view),
                       .presents = presents,
                       .caption_wanted = view.presenter.wanted * ui.px / view.font_px,
                       .live = document.world() == World::kLive && !view.shows_class()};
  input.presents_timeline = view.presenter.timeline;
  input.presents_vote = view.presenter.vote_panel;
  input.text_slide = view.presents_text_slide();
  input.portrait = view.portrait;
  input.has_transport = !ui.on_phone() || view.screen.picture != screen::Picture::kAutomatic;
  input.side_share = view.panels.side_share;
  input.timeline_open = shows_timeline(document, view);
  input.side_is_split = keeps_narration(document, view);
  input.action_rows = needs_fault_bar(document, view) ? 1 : 0;
  Layout layout = layout_of(input);
  const auto actions = shown_actions(ui, document, view, possible);
  const auto rows = rows_of(ui, actions, room_for_actions(ui, layout.actions.w, view.chosen));
  if (!rows.empty() && rows.back() > 0) {
    input.action_rows = rows.back() + 1;
    layout = layout_of(input);
  }
  if (view.tools.open) {
    input.timeline_tools = tools_height(ui, layout.timeline.w);
    layout = layout_of(input);
  }
  return layout;
}

Frame Compositor::frame_for(const Ui& ui, const std::vector<BindingGroup>& keys, Commands& commands) {
  const Models& models = workspace_.models;
  return {.ui = ui,
          .document = *workspace_.document,
          .view = workspace_.view,
          .exploration = models.get<Exploration>(),
          .foresight = models.get<Foresight>(),
          .commands = commands,
          .possible = models.get<PossibleInterventions>().names,
          .course = workspace_.catalog.entries,
          .shelf = workspace_.catalog.shelf,
          .index = workspace_.catalog.index,
          .learner = models.get<Learner>(),
          .taking = models.get<Taking>(),
          .keys = keys,
          .presses = {},
          .mouse = {-1, -1},
          .stage_px = stage_px_,
          .models = &models,
          .changes = &changes_};
}

}  // namespace lockstep::gui
