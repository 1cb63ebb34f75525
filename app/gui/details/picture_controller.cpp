// Keeps the picture and the lights of Details at the run's position.
#include <imgui.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/details/pictured_run.h"
#include "gui/model/controller.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/signals.h"
#include "gui/player/long_run.h"
#include "gui/player/shown_log.h"
#include "scene/views/layout.h"
#include "storyboard/lights.h"
#include "storyboard/stills.h"

namespace lockstep::gui {
namespace {

/// Owns PicturedRun, and makes its picture again whenever what it depends on has changed.
class PictureController final : public Controller {
 public:
  explicit PictureController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(pictured_);
    on<cmd::DocumentReplaced>([this] { forget(); });
    on<cmd::ChooseScreen>([this] { follow(); });
  }

  void update(double seconds) override { age_s_ += seconds; }

  void after_frame(double /*seconds*/) override { view_.picture_moves = view_.picture_moves || busy(); }

  bool busy() const override { return log_ != nullptr && view_.fade_left_ms > 0; }

 private:
  /// What the picture depends on, apart from the moment.
  struct Subject {
    i18n::Language language;
    std::string selected;
    scene::HiddenParts hidden;
    std::vector<std::string> withheld;
    size_t harms;

    bool operator==(const Subject&) const = default;
  };

  void follow() {
    if (!is_shown() || !prepare_log(workspace_)) return forget();
    follow_log();
    const Subject subject = {view_.language, view_.chosen, hidden_parts(document(), view_), withheld(),
                             log_->harms().size()};
    const bool has_moved = position_ != tape().position() || now_us_ != view_.playback.now_us;
    if (subject == subject_ && !(has_moved && is_due())) return;
    if (subject_ && moves_things()) view_.fade_left_ms = motion::kFadeMs;
    subject_ = subject;
    show_moment();
  }

  /// What would answer the question on screen.
  std::vector<std::string> withheld() const {
    const course::Session* session = document().session();
    if (session == nullptr || !session->asks() || !session->shown().direction || tape().own_after()) return {};
    return session->shown().direction->gives_away;
  }

  bool is_shown() const {
    const screen::State& shown = view_.screen;
    const bool has_panel = shown.kind == screen::Kind::kDetails || shown.kind == screen::Kind::kDetailsSlide;
    return workspace_.document != nullptr && has_panel && shown.picture == screen::Picture::kDetailed;
  }

  void forget() {
    if (log_ == nullptr) return;
    pictured_ = {};
    *layout_ = {};
    log_.reset();
    subject_.reset();
  }

  void follow_log() {
    const auto& shown = workspace_.models.get<ShownLog>().read_all(document());
    if (log_ != shown) {
      forget();
      log_ = shown;
    }
    if (tape().runs_by_itself() && tape().position() + 1 == tape().trace().size())
      log_->wait_until(view_.playback.now_us);
  }

  /// A picture's cost grows with the clients, so a large run that plays or is dragged gets fewer pictures per second.
  bool is_due() const {
    constexpr double kTimerSeconds = 0.04;
    constexpr double kSecondsPerClient = 0.0005;
    constexpr double kLongestSeconds = 2;
    if (!view_.playback.playing && !ImGui::IsMouseDown(ImGuiMouseButton_Left)) return true;
    const double crowd_s = kSecondsPerClient * static_cast<double>(tape().snapshot().clients.size());
    return age_s_ >= std::min(kLongestSeconds, std::max(crowd_s, position_ == tape().position() ? kTimerSeconds : 0));
  }

  /// Whether the run has stepped over an event that adds, removes or reorders things. A seek does not fade.
  bool moves_things() const {
    constexpr int64_t kStepEventsMax = 20;
    if (tape().position() - position_ > kStepEventsMax) return false;
    for (int64_t index = position_ + 1; index <= tape().position(); ++index) {
      const trace::EventKind kind = tape().trace().kind_at(index);
      if (kind == trace::EventKind::kCommitted || trace::is_mark(kind)) return true;
    }
    return false;
  }

  void show_moment() {
    position_ = tape().position();
    now_us_ = view_.playback.now_us;
    age_s_ = 0;
    const trace::Trace& run = tape().trace();
    const auto now = std::make_shared<trace::Snapshot>(tape().snapshot());
    now->time_us = std::max(now->time_us, now_us_);
    const auto order = view_.shows_class() ? storyboard::ClientOrder::kQueue : storyboard::ClientOrder::kArrival;
    views::VisibleItems shown =
        storyboard::detailed_overview_of({run, position_, *now}, view_.language, view_.chosen, order);
    storyboard::add_consequence(*log_, position_, view_.language, shown);
    storyboard::hide_parts(hidden_parts(document(), view_), shown);
    storyboard::withhold(withheld(), shown);
    auto draw = [&run, position = position_, now, shown](const views::Look& look) {
      return views::compose({run, position, *now}, shown, look);
    };
    pictured_.display.show({std::move(shown), std::move(draw)}, {.running = layout_});
    pictured_.lights = storyboard::lights_at(*log_, position_, view_.language);
  }

  PicturedRun pictured_;
  std::shared_ptr<storyboard::RunLog> log_;  // nullptr while there is no picture
  std::shared_ptr<views::RunningLayout> layout_ = std::make_shared<views::RunningLayout>();
  std::optional<Subject> subject_;
  int64_t position_ = trace::kNoEvent;
  TimeUs now_us_ = 0;
  double age_s_ = 0;  // of the picture
};

}  // namespace

std::unique_ptr<Controller> picture_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<PictureController>(workspace);
}

}  // namespace lockstep::gui
