#include "gui/compositor.h"

#include <algorithm>

#include "course/lesson/released_course.h"
#include "gui/calm/calm_screen.h"
#include "gui/lecture/text_slide_panel.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/home.h"
#include "gui/model/interventions.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/limits.h"
#include "gui/model/time_range.h"
#include "gui/panels/actions.h"
#include "gui/panels/progress_warning.h"
#include "gui/panels/speaker_notes.h"
#include "gui/panels/stage_input.h"
#include "gui/panels/timeline_tools.h"
#include "gui/route/route_comparison.h"
#include "gui/scaling/scaling.h"
#include "gui/side_by_side/side_by_side.h"
#include "gui/turns/turn_state.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/figure_view.h"
#include "scene/timeline/timeline.h"

namespace lockstep::gui {
namespace {

constexpr double kTooltipSeconds = 0.45;

bool is_shown(const Panel& panel, const View& view) {
  if (view.joined != nullptr && std::string_view(panel.id()) != "join") return false;
  if (std::string_view(panel.id()) == "notice") return true;
  if (view.presenter.overview) return std::string_view(panel.id()) == "overview";
  const Place place = panel.place();
  if (place == Place::kVote) return view.presenter.on() && view.presenter.vote_panel;
  if (view.presents_text_slide())
    return place == Place::kTextSlide || (place == Place::kOver && std::string_view(panel.id()) != "comparison");
  if (place == Place::kTextSlide) return false;
  if (view.page == kHomePage) return place == Place::kTop || place == Place::kPage || place == Place::kOver;
  if (!view.presenter.on()) return place != Place::kCaption;
  if (place == Place::kTimeline) return view.presenter.timeline;
  return place == Place::kStage || place == Place::kLive || place == Place::kCaption || place == Place::kOver;
}

/// A phone shows one thing at a time: the course's contents, a page, or the run.
bool is_covered_on_phone(const Panel& panel, const View& view) {
  const Place place = panel.place();
  if (place == Place::kTop || place == Place::kOver || std::string_view(panel.id()) == "notice") return false;
  if (view.course_open && view.page != kHomePage) return place != Place::kCourse;
  if (view.page != Page::kNone) return place != Place::kPage && place != Place::kCourse;
  return place == Place::kTransport && view.overview;
}

}  // namespace

Commands Compositor::draw(const Input& input, const std::vector<BindingGroup>& keys, double seconds) {
  View& view = workspace_.view;
  still_s_ = input.mouse() == mouse_ ? still_s_ + seconds : 0;
  mouse_ = input.mouse();
  items_.begin_frame();
  const bool tooltips = still_s_ >= kTooltipSeconds && !view.presenter.on();
  Terms* const terms = view.presenter.on() ? nullptr : &terms_;
  Ui ui = {items_, workspace_.fonts, scene::palette_of(view.theme), view.language, view.font_px, tooltips, terms};
  if (view.follows_routes) ui.numbers = &workspace_.catalog.numbers;
  apply_theme(ui);
  if (!view.presenter.on())
    workspace_.size.h -= draw_progress_warning(ui, workspace_.models.get<Learner>(), workspace_.size);
  view.portrait = view.interactive && !view.presenter.on() && is_portrait(workspace_.size);
  view.narrow = view.portrait && workspace_.size.w < ui.em(kTwoColumnsEm);
  if (!course::uses_released_course()) ui.least_px = view.least_px();
  Layout layout = view.calm ? arrange_calm(ui) : arrange(ui);
  if (ui.on_phone() && view.course_open) layout.course.w = workspace_.size.w;
  stage_px_ = view.directed || view.overview ? picture_px(ui, layout) : whole_stage_px(ui, layout);
  if (view.page_has_pictures()) stage_px_ = FigureView::picture_px(ui);
  view.stage_scrolls = ui.px > natural_font_px(view, workspace_.size);
  view.clock_s = -1;
  const bool paired = pair_is_open(workspace_.models);
  if (paired) stage_px_ = pair_stage_px(workspace_.models, view, ui, workspace_.size);
  const bool compares = comparison_is_open(workspace_.models) && !view.presents_text_slide();
  if (view.presents_text_slide()) stage_px_ = slide_title_px(ui.px);
  if (compares) stage_px_ = comparison_stage_px(workspace_.models, *workspace_.document, view, ui, workspace_.size);

  Commands commands;
  Frame frame = frame_for(ui, keys, commands);
  frame.presses = input.presses();
  frame.mouse = input.mouse();
  for (const auto& panel : panels_) {
    if ((paired || compares) && panel->place() != Place::kOver) continue;
    if (panel->place() == Place::kTimeline && layout.timeline.h <= 0) continue;
    if (view.calm && (panel->place() == Place::kActions || panel->place() == Place::kTransport)) continue;
    if (ui.on_phone() && is_covered_on_phone(*panel, view)) continue;
    if (is_shown(*panel, view)) panel->draw(frame, layout.at(panel->place()));
  }
  const std::string term = terms_.take_clicked();
  if (!term.empty()) frame.ask(cmd::ShowPage{Page::kGlossary, term});
  return commands;
}

void Compositor::draw_notes(scene::Size size, const std::vector<BindingGroup>& keys) {
  const View& view = workspace_.view;
  constexpr float kNotesWidthEm = 25;  // The notes can be on a far smaller screen than the slides.
  const float px = std::min(presenter_small_px(view.font_px), std::max(kFontPxMin, size.w / kNotesWidthEm));
  Ui ui = {notes_items_, workspace_.fonts, scene::palette_of(view.theme), view.language, px};
  if (view.follows_routes) ui.numbers = &workspace_.catalog.numbers;
  apply_theme(ui);
  notes_items_.begin_frame();
  Commands ignored;
  draw_speaker_notes(frame_for(ui, keys, ignored), {0, 0, size.w, size.h});
}

std::optional<double> Compositor::wake_after() const {
  return still_s_ < kTooltipSeconds ? std::optional(kTooltipSeconds - still_s_ + 0.01) : std::nullopt;
}

float Compositor::whole_stage_px(const Ui& ui, const Layout& layout) {
  const View& view = workspace_.view;
  const float natural_px = natural_font_px(view, workspace_.size);
  const scene::Rect natural =
      natural_px == ui.px ? layout.stage : arrange({items_, ui.fonts, ui.palette, ui.language, natural_px}).stage;
  const float px = scaled_stage_px(*workspace_.document, view, ui.fonts, {natural.w, natural.h}, natural_px);
  return std::min(view.stage_zoom * px, scaling::fitted_px_max(view, workspace_.size));
}

float Compositor::picture_px(const Ui& ui, const Layout& layout) const {
  const float most =
      std::min(workspace_.view.calm ? screen_.picture_px : (workspace_.view.overview ? 1.5F : 1.2F) * ui.px,
               scaling::fitted_px_max(workspace_.view, workspace_.size));
  return views::fitting_px(workspace_.models.get<turns::TurnState>().display.shown(),
                           {&ui.fonts,
                            {layout.stage.w, layout.stage.h},
                            most,
                            ui.language,
                            !workspace_.view.votes_below_picture(),
                            ui.least_px});
}

Layout Compositor::arrange_calm(const Ui& ui) {
  const View& view = workspace_.view;
  const scene::Size size = workspace_.size;
  Layout layout = layout_of({.size = size,
                             .px = ui.px,
                             .course_open = view.course_open,
                             .live = workspace_.document->world() == World::kLive,
                             .portrait = view.portrait});
  screen_ = calm::screen_of(view, size, layout.course.w);
  const scene::Rect& picture = screen_.picture;
  layout.top = {0, 0, size.w, screen_.bar.h};
  layout.course = {0, picture.y, layout.course.w, size.h - picture.y};
  layout.live = {picture.x, picture.y, picture.w, std::min(layout.live.h, picture.h / 2)};
  layout.stage = {picture.x, layout.live.bottom(), picture.w, picture.h - layout.live.h};
  layout.side = screen_.side;
  layout.timeline = {};
  return layout;
}

Layout Compositor::arrange(const Ui& ui) const {
  const View& view = workspace_.view;
  const Document& document = *workspace_.document;
  const scene::Size size = workspace_.size;
  const std::vector<std::string>& possible = workspace_.models.get<PossibleInterventions>().names;
  const TimeRange range = shown_range(view.range, document, view.playback.now_us);
  const float timeline = scene::timeline_height({.trace = document.trace(),
                                                 .index = document.index(),
                                                 .measure = ui.fonts,
                                                 .size = {size.w, size.h},
                                                 .font_px = ui.px,
                                                 .language = ui.language,
                                                 .from_us = range.from_us,
                                                 .to_us = range.to_us,
                                                 .flags = flags_of(document)});
  const bool presents = view.presenter.on();
  LayoutInput input = {.size = size,
                       .px = ui.px,
                       .course_open = view.course_open,
                       .timeline_wanted = timeline,
                       .presents = presents,
                       .caption_wanted = view.presenter.wanted * ui.px / view.font_px,
                       .live = document.world() == World::kLive && !view.shows_class()};
  input.presents_timeline = view.presenter.timeline;
  input.presents_vote = view.presenter.vote_panel;
  input.caption_beside = view.presents_picture();
  input.votes_below = view.votes_below_picture();
  input.text_slide = view.presents_text_slide();
  input.portrait = view.portrait;
  input.has_transport = !ui.on_phone() || !view.overview;
  input.side_share = view.panels.side_share;
  input.timeline_open = shows_timeline(document, view);
  input.side_is_split = keeps_narration(document, view);
  input.clients = document.snapshot().clients.size();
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
  if (view.page == kHomePage) layout.page = {0, layout.page.y, size.w, layout.page.h};
  return layout;
}

Frame Compositor::frame_for(const Ui& ui, const std::vector<BindingGroup>& keys, Commands& commands) const {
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
          .models = &models};
}

}  // namespace lockstep::gui
