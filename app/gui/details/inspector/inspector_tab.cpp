// The Inspect tab: one thing's facts, actions and history, or else the lists of everything.
#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "gui/details/event_row.h"
#include "gui/details/inspector/facts.h"
#include "gui/details/inspector/thing_history.h"
#include "gui/details/inspector/thing_list.h"
#include "gui/details/inspector/things.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/interventions.h"
#include "gui/sandbox/sandbox.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"

namespace lockstep::inspector {
namespace {

constexpr float kSectionGapEm = 0.5F;

void draw_title(const gui::Frame& frame, const FactSheet& sheet) {
  constexpr float kHeightEm = 2.2F;
  constexpr float kBadgeRadiusEm = 0.8F;
  const gui::Ui& ui = frame.ui;
  const scene::Rect whole = gui::take_row(ui.em(kHeightEm));
  const gui::ButtonSpec all = {.id = "inspect/all",
                               .text = frame.words("inspect.all"),
                               .tooltip = frame.words("inspect.list_all") + "  " + frame.key_of(gui::cmd::Inspect{}),
                               .tight = true};
  const scene::Size size = gui::button_size(ui, all);
  if (gui::button(ui, all, {whole.right() - size.w, whole.y + (whole.h - size.h) / 2, size.w, size.h}))
    frame.ask(gui::cmd::Inspect{});
  ImGui::SetCursorScreenPos({whole.x, whole.bottom()});
  scene::Rect line = {whole.x, whole.y, whole.w - size.w - ui.em(kSectionGapEm), whole.h};
  if (const int32_t number = frame.document.number_of(sheet.client); number >= 0) {
    const float wide = gui::disc_width(ui, ui.em(kBadgeRadiusEm), sheet.client);
    gui::draw_disc(ui, {line.x + wide / 2, line.center().y}, ui.em(kBadgeRadiusEm), number, sheet.client, true);
    line.x += wide + ui.em(kSectionGapEm);
    line.w -= wide + ui.em(kSectionGapEm);
  }
  ui.text(sheet.title, line, gui::kTitleText);
  if (ui.width(sheet.title + "  ", gui::kTitleText) + ui.width(sheet.note, gui::kSmallDim) <= line.w)
    ui.text(sheet.note, line, gui::kSmallDim, scene::Align::kRight);
}

void draw_facts(const gui::Frame& frame, const std::vector<Fact>& facts) {
  constexpr float kNamesShareMax = 0.45F;
  constexpr float kColumnGapEm = 0.7F;
  const gui::Ui& ui = frame.ui;
  float names = 0;
  for (const Fact& fact : facts) names = std::max(names, ui.width(fact.name, gui::kDimText));
  names = std::min(names + 1, kNamesShareMax * ImGui::GetContentRegionAvail().x);
  for (size_t index = 0; index < facts.size(); ++index) {
    const Fact& fact = facts[index];
    const ImVec2 at = ImGui::GetCursorScreenPos();
    gui::paragraph(ui, fact.name, gui::kDimText, {.width = names});
    const float below_name = ImGui::GetCursorScreenPos().y;
    ImGui::SetCursorScreenPos(at);
    const std::string link = fact.link ? "inspect/fact/" + std::to_string(index + 1) : "";
    const std::string clicked =
        gui::flow(ui, {{fact.value, {.ink = {fact.role}}, link}}, {.indent = names + ui.em(kColumnGapEm)});
    if (fact.link && !clicked.empty()) frame.ask(gui::cmd::Inspect{*fact.link});
    ImGui::SetCursorScreenPos({at.x, std::max(below_name, ImGui::GetCursorScreenPos().y)});
  }
}

/// The part of the sandbox's form that has the thing's settings; nullopt if it has none.
std::optional<gui::cmd::SelectInForm> settings_of(const gui::Sandbox& sandbox, const scene::Thing& thing) {
  if (thing.kind == scene::ThingKind::kServer) return gui::cmd::SelectInForm{gui::FormSection::kServers, {}};
  if (thing.kind == scene::ThingKind::kResource) return gui::cmd::SelectInForm{gui::FormSection::kDatabase, {}};
  if (thing.kind != scene::ThingKind::kClient) return std::nullopt;
  const nlohmann::json& clients = sandbox.source.at("clients");
  for (size_t index = 0; index < clients.size(); ++index) {
    if (clients[index].value("id", "") == thing.id) return gui::cmd::SelectInForm{gui::FormSection::kClients, index};
  }
  return gui::cmd::SelectInForm{gui::FormSection::kClients, {}};
}

/// A client's faults are not repeated here, since they are below the picture.
void draw_actions(const gui::Frame& frame, const scene::Thing& thing) {
  std::vector<gui::Offer> offers;
  if (thing.kind != scene::ThingKind::kClient) {
    offers = gui::offers_for_region({frame.document.snapshot(), frame.document.scenario(), frame.possible},
                                    region_of(thing));
    std::erase_if(offers, [](const gui::Offer& offer) { return !offer.possible; });
  }
  std::optional<gui::cmd::SelectInForm> settings;
  if (frame.model<gui::SandboxStatus>().shown) settings = settings_of(frame.model<gui::Sandbox>(), thing);
  if (offers.empty() && !settings) return;
  gui::gap(frame.ui, kSectionGapEm);
  gui::ButtonRow buttons(frame.ui, {});
  for (const gui::Offer& offer : offers) {
    if (buttons.add({.id = "inspect/do/" + offer.id, .text = gui::text_of(offer, frame.ui.language), .tight = true}))
      frame.ask(gui::cmd::InjectFault{offer.fault});
  }
  if (settings && buttons.add({.id = "inspect/settings", .text = frame.words("inspect.settings"), .tight = true})) {
    frame.ask(*settings);
    frame.ask(gui::cmd::ShowTab{gui::Tab::kLesson});
  }
}

i18n::Key history_title(scene::ThingKind kind) {
  switch (kind) {
    case scene::ThingKind::kServer: return "inspect.server_log";
    case scene::ThingKind::kResource: return "inspect.reads_and_writes";
    case scene::ThingKind::kLedgerRow: return "inspect.sender_history";
    default: return "inspect.history";
  }
}

/// Makes its texts again only when the thing, the moment or the language has changed.
class InspectorTab final : public gui::TabContent {
 public:
  void draw(const gui::Frame& frame) override {
    const std::optional<scene::Thing>& thing = frame.view.inspected;
    if (std::exchange(thing_, thing) != thing) {
      ImGui::SetScrollY(0);
      frame.redraw_in(0);  // The scroll position applies in the next frame.
      history_.reset();
    }
    if (!thing) return list_.draw(frame);
    if (std::exchange(past_, {&frame.document, frame.document.past()}) != Past(&frame.document, frame.document.past()))
      history_.reset();
    if (!history_) {
      history_.emplace(*thing, frame.document.snapshot());
      rows_max_ = kRowsAtOnce;
      key_.reset();
    }
    refresh(frame, *thing, *history_);
    draw_title(frame, sheet_);
    draw_facts(frame, sheet_.facts);
    draw_actions(frame, *thing);
    draw_history(frame, thing->kind);
  }

 private:
  using Past = std::pair<const gui::Document*, uint64_t>;
  /// The document's revision, the language and the number of rows.
  using Key = std::tuple<uint64_t, i18n::Language, size_t>;

  static constexpr size_t kRowsAtOnce = 30;

  void refresh(const gui::Frame& frame, const scene::Thing& thing, ThingHistory& history) {
    const Key key = {frame.document.revision(), frame.ui.language, rows_max_};
    if (key == key_) return;
    const trace::Trace& run = frame.document.trace();
    const int64_t position = frame.document.tape().position();
    sheet_ = facts_of(thing, {run, position, frame.document.snapshot()}, frame.ui.language);
    rows_.clear();
    earlier_ = 0;
    if (!history.read_to(run, position)) return frame.redraw_in(0);
    key_ = key;
    const std::span<const int64_t> events = history.events(position);
    earlier_ = events.size() - std::min(events.size(), rows_max_);
    for (size_t index = events.size(); index > earlier_; --index)
      rows_.push_back(gui::event_row(run, events[index - 1], frame.ui.language));
  }

  void draw_history(const gui::Frame& frame, scene::ThingKind kind) {
    if (rows_.empty()) return;
    gui::heading(frame.ui, frame.word(history_title(kind)));
    gui::draw_event_rows(frame, "inspect/event/", rows_);
    if (earlier_ == 0) return;
    const gui::RowSpec more = {.id = "inspect/earlier",
                               .text = frame.say("inspect.earlier", {std::to_string(earlier_)}),
                               .style = {.ink = {scene::Role::kAccent}}};
    if (gui::row(frame.ui, more)) rows_max_ += kRowsAtOnce;
  }

  ThingList list_;
  std::optional<scene::Thing> thing_;
  Past past_;  // of `history_`
  std::optional<ThingHistory> history_;
  std::optional<Key> key_;  // of `sheet_` and `rows_`
  FactSheet sheet_;
  std::vector<gui::EventRow> rows_;  // the newest first
  size_t rows_max_ = kRowsAtOnce;
  size_t earlier_ = 0;  // events before those rows
};

}  // namespace
}  // namespace lockstep::inspector

namespace lockstep::gui {

std::unique_ptr<TabContent> inspect_tab() { return std::make_unique<inspector::InspectorTab>(); }

}  // namespace lockstep::gui
