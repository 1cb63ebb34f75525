// The metrics as plots over the run's time, and which of them shows what first. A click on a plot goes to that moment.
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/model/panel.h"
#include "gui/model/time_range.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/prose_view.h"
#include "gui/widgets/scene_view.h"
#include "scene/plots.h"

namespace lockstep::gui {
namespace {

/// What the lines of the plots depend on: not where the scrubber stands.
struct CurvesKey {
  const Document* document = nullptr;
  std::string id = {};
  uint64_t past = 0;
  int64_t known = 0;  ///< how far the run is: while it is played in whole pixels, else to the event
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  TimeUs known_to_us = 0;  ///< where the picture ends while a question is open
  float width = 0;

  bool operator==(const CurvesKey&) const = default;
};

class MetricsTab final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Ui& ui = frame.ui;
    const Shown& shown = frame.view.shown;
    if (frame.shelf.sign(shown.id) != nullptr) {
      paragraph(ui, frame.document.title(ui.chinese()), kStrongText);
      gap(ui, 0.3f);
      draw_aside(ui, shown.text.in(ui.chinese()), scene::Role::kAccent);
    } else {
      paragraph(ui, frame.word("gui.metrics_note"), kDimText);
    }
    gap(ui, 0.7f);
    if (!frame.document.is_measured()) {
      const std::string all = std::to_string(frame.document.trace().size());
      paragraph(ui, frame.say("gui.metrics_counting", {std::to_string(frame.document.metrics().events()), all}),
                kDimText);
      gap(ui, 0.5f);
    }
    draw_plots(frame);
    draw_signs(frame);
  }

 private:
  /// Lines that grow by less than a pixel are drawn as they were: of a long run they take longer than a frame may.
  static int64_t known_of(const Frame& frame, const scene::PlotsInput& input) {
    const int64_t events = input.metrics.events();
    if (!frame.view.playback.playing || events == 0) return events;
    return static_cast<int64_t>(scene::time_axis(input).x_of(frame.document.trace().time_at(events - 1)));
  }

  void draw_plots(const Frame& frame) {
    const TimeRange range = shown_range(frame.view.range, frame.document, frame.view.playback.now_us);
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const scene::PlotsInput input = {.metrics = frame.document.metrics(),
                                     .run = frame.document.trace(),
                                     .measure = frame.ui.fonts,
                                     .width = std::floor(ImGui::GetContentRegionAvail().x),
                                     .font_px = frame.ui.px,
                                     .language = frame.ui.language,
                                     .from_us = range.from_us,
                                     .to_us = range.to_us,
                                     .at_us = frame.view.playback.now_us,
                                     .position = frame.document.tape().position(),
                                     .hides_future = hides_future(frame.document)};
    const CurvesKey key = {&frame.document,
                           frame.document.id(),
                           frame.document.past(),
                           known_of(frame, input),
                           input.from_us,
                           input.to_us,
                           input.hides_future ? input.at_us : input.to_us,
                           input.width};
    if (!(key == key_)) curves_ = scene::curves_of(input);
    key_ = key;
    const scene::Scene plots = scene::compose_plots(input, curves_);
    const SceneTouch touch = show_scene(frame.ui, "plots", plots, {at.x, at.y});
    if (touch.clicked && touch.region != nullptr) frame.ask(cmd::SeekTime{scene::time_axis(input).time_at(touch.at.x)});
    if (touch.hovered && !touch.held && touch.region != nullptr) tooltip(frame.ui, touch.region->tooltip);
    ImGui::SetCursorScreenPos({at.x, at.y + plots.size.h});
  }

  static void draw_signs(const Frame& frame) {
    const Ui& ui = frame.ui;
    heading(ui, frame.word("gui.signs"));
    paragraph(ui, frame.word("gui.signs_note"), kDimText);
    gap(ui, 0.4f);
    for (const course::Sign& sign : frame.shelf.signs.all) {
      const std::string id = "sign/" + sign.id;
      const std::string link = flow(ui, {{.text = std::string(row_of(sign.first).name.in(ui.language)),
                                          .style = strong_text(scene::Role::kAccent),
                                          .link = id},
                                         {.text = "  " + sign.incident.in(ui.chinese()), .link = {}}});
      if (!link.empty()) frame.ask(cmd::ShowMoment{id});
      gap(ui, 0.35f);
    }
  }

  CurvesKey key_;
  std::vector<scene::PlotCurves> curves_;
};

}  // namespace

std::unique_ptr<TabContent> metrics_tab() { return std::make_unique<MetricsTab>(); }

}  // namespace lockstep::gui
