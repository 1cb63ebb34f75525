// The stage: the moment in three bands. Composed again only when something is different.
#include <algorithm>
#include <cmath>

#include "gui/backend/imgui_versions.h"
#include "gui/details/stage_camera.h"
#include "gui/interview/review/review_stage.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/interventions.h"
#include "gui/model/limits.h"
#include "gui/model/panel.h"
#include "gui/player/stage_input.h"
#include "gui/player/turns/picture_view.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/scene_view.h"
#include "scene/stage/stage.h"
#include "scene/thing.h"

namespace lockstep::gui {
namespace {

/// What the composed stage depends on.
struct StageKey {
  const Document* document = nullptr;
  uint64_t revision = 0;
  TimeUs now_us = 0;
  scene::Size size = {};
  float px = 0;
  trace::Language language = trace::Language::kZh;
  std::string chosen = {};
  bool unfolded = false;
  scene::HiddenParts hidden = {};
  std::string focus = {};
  bool keeps_font = false;
  float line_height = 0;  ///< changes when the font atlas is rebuilt for `px`

  bool operator==(const StageKey&) const = default;
};

StageKey key_of(const Document& document, const scene::StageInput& input) {
  return {.document = &document,
          .revision = document.revision(),
          .now_us = input.now_us,
          .size = input.size,
          .px = input.font_px,
          .language = input.language,
          .chosen = input.chosen,
          .unfolded = input.unfolded,
          .hidden = input.hidden,
          .focus = input.focus,
          .keeps_font = input.keeps_font,
          .line_height = input.measure.height({scene::Font::kSans, input.font_px})};
}

/// In the top right corner, which the scene leaves free.
void draw_details_switch(const Frame& frame, scene::Rect rect) {
  if (!step_hides_parts(frame.document)) return;
  Ui ui = frame.ui;
  ui.px = std::min(ui.px, frame.stage_px);
  const ButtonSpec spec = {.id = "stage/everything",
                           .text = frame.words("stage.show_everything"),
                           .tooltip = frame.words("stage.show_everything_tip"),
                           .on = frame.view.show_everything,
                           .tight = true};
  const float width = button_size(ui, spec).w;
  if (button(ui, spec, {rect.right() - width - ui.em(0.8f), rect.y + ui.em(0.15f), width, ui.em(1.55f)}))
    frame.ask(cmd::ToggleShowEverything{});
}

OfferInput offers_input(const Frame& frame) {
  return {frame.document.snapshot(), frame.document.scenario(), frame.possible};
}

void menu_row(const Frame& frame, const RowSpec& spec, const AnyCommand& command) {
  if (!row(frame.ui, spec)) return;
  frame.ask(command);
  ImGui::CloseCurrentPopup();
}

/// The rows of the menu for a region, and what they are headed with.
void menu_rows(const Frame& frame, const std::string& region) {
  const std::string client = client_of_region(frame.document.snapshot(), region);
  for (const Offer& offer : offers_for_region(offers_input(frame), region)) {
    const RowSpec spec = {.id = "menu/" + offer.id,
                          .text = text_of(offer, frame.ui.language),
                          .enabled = offer.possible,
                          .key = frame.key_of(cmd::ClientAction{offer.key})};
    menu_row(frame, spec, cmd::InjectFault{offer.fault});
  }
  if (!client.empty())
    menu_row(frame, {.id = "menu/choose", .text = frame.words("gui.focus")}, cmd::SelectClient{client});
  menu_row(frame, {.id = "menu/inspect", .text = frame.words("gui.show_inspect")}, cmd::ShowTab{Tab::kInspect});
}

float menu_width(const Frame& frame, const std::string& region) {
  float widest = std::max(frame.ui.width(region, kSmallDim), frame.ui.width(frame.word("gui.show_inspect"), kBodyText));
  for (const Offer& offer : offers_for_region(offers_input(frame), region)) {
    widest = std::max(widest, frame.ui.width(text_of(offer, frame.ui.language), kBodyText) + frame.ui.em(2));
  }
  return std::ceil(widest) + frame.ui.em(2.4f);
}

void draw_menu(const Frame& frame) {
  const OpenMenu& menu = frame.view.menu;
  if (menu.region.empty()) return;
  if (menu.fresh) {
    ImGui::OpenPopup("stage menu");
    frame.change([](View& next) { next.menu.fresh = false; });
  }
  ImGui::SetNextWindowPos(vec(menu.at), ImGuiCond_Appearing);
  ImGui::SetNextWindowSize({menu_width(frame, menu.region), 0});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, frame.ui.em(0.4f)});
  const bool open = ImGui::BeginPopup("stage menu", ImGuiWindowFlags_NoMove);
  if (open) {
    const scene::Rect title = take_row(frame.ui.row_height());
    frame.ui.text(menu.region.substr(menu.region.find('/') + 1),
                  {title.x + frame.ui.em(1), title.y, title.w - frame.ui.em(1.5f), title.h}, kSmallDim);
    menu_rows(frame, menu.region);
    if (menu.closing) ImGui::CloseCurrentPopup();
    extend_content_to_cursor();
    ImGui::EndPopup();
  } else {
    frame.change([](View& next) { next.menu.region.clear(); });
  }
  ImGui::PopStyleVar();
}

class StagePanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    if (frame.view.screen.has_sprites()) return picture_.draw(frame, rect);
    if (shows_listing(frame.document)) return draw_listing_stage(frame, rect);
    const scene::Size size = {rect.w * frame.view.stage_zoom, rect.h * frame.view.stage_zoom};
    scene::StageInput input = stage_input(frame.document, frame.view, frame.ui.fonts, size, frame.stage_px);
    input.keeps_font = frame.view.stage_scrolls;
    const StageKey key = key_of(frame.document, input);
    if (!(key == key_)) scene_ = scene::compose_stage(input);
    if (key.chosen != key_.chosen) follows_focus_ = false;
    if (key.keeps_font && (key.focus != key_.focus || !key_.keeps_font)) {
      follows_focus_ = true;
      camera_.follow();
    }
    key_ = key;
    const Pane pane(frame.ui, {.id = "stage", .rect = rect, .role = scene::Role::kBackground});
    aim(frame, rect);
    const scene::Point corner = camera_.corner();
    // The controls come first so that they get the mouse, but are painted over the scene.
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const bool layered = camera_.can_move();
    if (layered) {
      list.ChannelsSplit(2);
      list.ChannelsSetCurrent(1);
    }
    draw_details_switch(frame, {rect.x, rect.y - corner.y, rect.w, rect.h});
    draw_scrollbars(frame.ui, rect);
    if (layered) list.ChannelsSetCurrent(0);
    const SceneTouch touch = show_scene(frame.ui, "stage scene", scene_, {rect.x - corner.x, rect.y - corner.y});
    if (layered) list.ChannelsMerge();
    if (touch.held) camera_.move(-ImGui::GetIO().MouseDelta.x, -ImGui::GetIO().MouseDelta.y);
    draw_menu(frame);
    react(frame, touch);
  }

 private:
  /// The wheel moves what is larger than its pane, with Ctrl it zooms; whoever is chosen is followed.
  void aim(const Frame& frame, scene::Rect rect) {
    if (zoom_ != frame.view.stage_zoom || chosen_ != frame.view.chosen) camera_.follow();
    if (zoom_ != frame.view.stage_zoom) camera_.zoom(zoom_, frame.view.stage_zoom, {rect.w / 2, rect.h / 2});
    zoom_ = frame.view.stage_zoom;
    chosen_ = frame.view.chosen;
    camera_.fit({rect.w, rect.h}, scene_.size);
    if (rect.contains(frame.mouse)) turn_wheel(frame, rect);
    const scene::Region* card = scene::find_region(scene_, scene::region_id(scene::ThingKind::kClient, chosen_));
    const scene::Region* focus = follows_focus_ ? scene::focused_region(scene_, key_.focus) : nullptr;
    if (focus != nullptr) {
      camera_.keep_in_view(focus->rect.inset(-2 * key_.px));
    } else if (card != nullptr) {
      camera_.keep_in_view(card->rect);
    }
  }

  void draw_scrollbars(const Ui& ui, scene::Rect rect) {
    const auto is_dragged = [&](const char* id, scene::Rect thumb) {
      ui.fill(thumb, {scene::Role::kTextDim}, ui.em(0.2f));
      return touch(ui, {.id = id, .rect = thumb}).held;
    };
    const float thick = ui.em(0.35f);
    const scene::Size part = {rect.w / scene_.size.w, rect.h / scene_.size.h};
    const scene::Point at = {rect.x + camera_.corner().x * part.w, rect.y + camera_.corner().y * part.h};
    const ImVec2 by = ImGui::GetIO().MouseDelta;
    if (part.h < 1 && is_dragged("stage/scroll_y", {rect.right() - thick, at.y, thick, rect.h * part.h}))
      camera_.move(0, by.y / part.h);
    if (part.w < 1 && is_dragged("stage/scroll_x", {at.x, rect.bottom() - thick, rect.w * part.w, thick}))
      camera_.move(by.x / part.w, 0);
  }

  void turn_wheel(const Frame& frame, scene::Rect rect) {
    const ImGuiIO& io = ImGui::GetIO();
    if (io.KeyCtrl && io.MouseWheel != 0) {
      const float zoom = std::clamp(zoom_ * std::pow(1.2f, io.MouseWheel), 1.0f, kStageZoomMax);
      camera_.zoom(zoom_, zoom, {frame.mouse.x - rect.x, frame.mouse.y - rect.y});
      zoom_ = zoom;
      return frame.change([zoom](View& next) { next.stage_zoom = zoom; });
    }
    const bool upright = scene_.size.h > rect.h;  // An unfolded stage is only wider: there the wheel moves it sideways.
    const float by = -io.MouseWheel * frame.ui.em(4);
    camera_.move((upright ? 0 : by) - io.MouseWheelH * frame.ui.em(4), upright ? by : 0);
  }

  void react(const Frame& frame, const SceneTouch& touch) {
    if (touch.region == nullptr) return;
    const std::string& region = touch.region->id;
    const std::string client = client_of_region(frame.document.snapshot(), region);
    if (touch.clicked && !client.empty()) frame.ask(cmd::SelectClient{client});
    if (touch.clicked && scene::stands_for(region, scene::ThingKind::kLedgerRow)) {
      frame.ask(cmd::ShowTab{Tab::kWhy});
    }
    if (touch.clicked && scene::stands_for(region, scene::ThingKind::kFoldedClients)) frame.ask(cmd::ToggleUnfold{});
    if (touch.menu) frame.change([menu = OpenMenu{region, frame.mouse, true}](View& next) { next.menu = menu; });
    if (touch.hovered && !touch.held && frame.view.menu.region.empty()) tooltip(frame.ui, touch.region->tooltip);
  }

  turns::PictureView picture_;
  StageKey key_;
  scene::Scene scene_;
  StageCamera camera_;
  float zoom_ = 1;
  bool follows_focus_ = false;  ///< the step's focus changed more recently than the selection
  std::string chosen_;
};

}  // namespace

std::unique_ptr<Panel> stage_panel() { return make_panel<StagePanel>("stage", Place::kStage); }

}  // namespace lockstep::gui
