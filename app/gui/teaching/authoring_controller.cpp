// Saves a run as a lesson, and reloads the open lesson when its file is edited.
#include <filesystem>
#include <utility>

#include "course/authoring/own_lessons.h"
#include "gui/backend/file_watch.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/controller.h"
#include "gui/model/problem_text.h"
#include "gui/model/signals.h"

namespace lockstep::gui {
namespace {

class AuthoringController final : public Controller {
 public:
  explicit AuthoringController(Workspace& workspace) : Controller(workspace) {
    on<cmd::SaveDraft>([this] { save_draft(); });
    on<cmd::DocumentReplaced>([this] { watch_file(); });
  }

  void update(double seconds) override {
    since_check_s_ += seconds;
    if (since_check_s_ < kLookSeconds) return;
    since_check_s_ = 0;
    if (file_has_changed()) reload();
  }

  /// A live run or a counterexample is never replaced.
  bool file_has_changed() const override {
    return document().session() != nullptr && document().world() != World::kLive && file_.has_changed();
  }

 private:
  void watch_file() {
    file_.turn_to(document().file());
    view_.file_problems.clear();
  }

  /// Stays at the same step. If the file has errors, they are shown and the old version stays open.
  void reload() {
    watch_file();
    scenario::Result<std::unique_ptr<Document>> opened = Document::open(document().file());
    if (!opened) {
      for (const scenario::Problem& problem : opened.problems()) view_.file_problems.push_back(problem_text(problem));
      return workspace_.notice(view_.file_problems.front());
    }
    opened.value()->go_where(document());
    workspace_.document = std::move(opened.value());
    workspace_.ensure_selection();
    view_.playback.reset();
    workspace_.catalog.reload_own_lessons();
    workspace_.after_seek();
    notify("gui.read_again");
  }

  /// Saves the whole run, wherever the playhead is.
  void save_draft() {
    const play::Run* run = tape().run();
    course::DraftHead head;
    if (const course::Lesson* lesson = document().lesson())
      head = {.title = lesson->title, .group = lesson->group, .builds_on = {lesson->id}};
    const auto kept = course::keep_draft(run != nullptr ? run->whole() : tape().whole(0), head);
    if (!kept) return report(kept.problems().front());
    workspace_.catalog.reload_own_lessons();
    const std::string id = std::filesystem::path(kept.value()).filename().string().substr(0, 3);
    notify_done("gui.draft_kept", id, shown_path(kept.value()));
  }

  FileWatch file_;
  double since_check_s_ = 0;
};

}  // namespace

std::unique_ptr<Controller> authoring_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<AuthoringController>(workspace);
}

}  // namespace lockstep::gui
