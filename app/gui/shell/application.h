// The application without its window: composes the controllers and runs one frame at a time. Elapsed time is an
// argument, so that a script gets the same frames on every run.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/shell/compositor.h"
#include "gui/shell/press_guard.h"
#include "gui/shell/startup/course_loader.h"

namespace lockstep::gui {

class App {
 public:
  explicit App(const GuiOptions& options);

  /// On failure the current document stays open.
  [[nodiscard]] std::vector<scenario::Problem> open(const std::string& file);
  /// Opens a run without clients, which is quicker than a lesson, so that a page can be drawn over it.
  void open_empty_run();

  /// A course that loads in stages starts with what the home page shows, and frame() reads more when it must. This reads the rest.
  void load_course();
  /// Reads one more of its files. False if none was left.
  bool load_course_file();

  /// Call before Dear ImGui's frame begins. True if the font atlas has changed.
  bool prepare(ImFontAtlas& atlas);
  /// Call within Dear ImGui's frame. Draws all panels, then runs their commands.
  void frame(const Input& input, scene::Size size, double seconds);
  /// Draws the speaker notes' window.
  void draw_notes(scene::Size size) { compositor_.draw_notes(size, presenter_keys_); }

  /// True if the next frame would look different without any input.
  bool moving() const;
  /// True while an export is being written.
  bool is_taking() const { return workspace_.models.get<Taking>().is_under_way(); }
  /// Seconds until an idle window must draw again; negative: never.
  double rest_seconds() const;
  /// Whether the open lesson's file was edited. The next frame reloads it.
  bool file_has_changed() const;
  /// See Controller.
  std::optional<double> poll_seconds() const;
  bool has_news() const;

  Items& items() { return compositor_.items(); }
  const Fonts& fonts() const { return fonts_; }
  const scene::Palette& palette() const { return scene::palette_of(view().theme); }
  View& view() { return workspace_.view; }
  const View& view() const { return workspace_.view; }
  Learner& learner() { return workspace_.models.get<Learner>(); }
  const Catalog& catalog() const { return workspace_.catalog; }
  const Models& models() const { return workspace_.models; }
  const SandboxStatus& sandbox() const { return workspace_.models.get<SandboxStatus>(); }
  bool has_document() const { return workspace_.document != nullptr; }
  /// Requires has_document().
  Document& document() { return *workspace_.document; }
  const Document& document() const { return *workspace_.document; }
  std::string title() const;

  /// Clears the notice and runs the command.
  void perform(const AnyCommand& command);
  /// Skips the time for which a new screen ignores Continue. A script or test calls it before its next input.
  void wait_out_press_guard() { guard_.pass_time(PressGuard::kTimeToSeeS); }
  /// What the next start needs to continue from here: the parts of the resume file.
  const nlohmann::json& save_state();
  /// Without `any_screen`, the saved screen is restored only if it is about the file that is open now.
  void restore_state(nlohmann::json parts, bool any_screen);
  /// Shows only this participant's queue.
  void join(std::shared_ptr<live::Joined> participant);
  /// Shows a class's run with the teacher's controls. Requires LOCKSTEP_WITH_CLASSROOM.
  void teach(std::shared_ptr<live::ClassRun> run);

 private:
  const std::vector<BindingGroup>& keys() const {
    if (view().presenter.on()) return presenter_keys_;
    return sandbox().shown ? sandbox_keys_ : keys_;
  }

  void load_shown_course();
  void after_loading();
  void perform_for_user(const AnyCommand& command);
  std::vector<KeyPress> guard_presses(const Input& input, double seconds);
  /// See PressGuard::note_screen().
  std::string screen_key() const;

  Fonts fonts_;
  Workspace workspace_{fonts_};
  CourseLoader course_loader_{workspace_.catalog};
  size_t topics_loaded_ = 0;
  std::vector<std::unique_ptr<Controller>> controllers_;
  Compositor compositor_{workspace_};
  std::vector<BindingGroup> keys_ = binding_groups();
  std::vector<BindingGroup> sandbox_keys_ = sandbox_groups();
  std::vector<BindingGroup> presenter_keys_ = presenter_groups();
  PressGuard guard_;
};

}  // namespace lockstep::gui
