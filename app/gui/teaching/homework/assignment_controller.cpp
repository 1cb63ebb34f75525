// Creates an assignment from the items that a teacher picks.
#include <filesystem>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "gui/model/controller.h"
#include "gui/model/saved_message.h"
#include "gui/teaching/homework/homework_choices.h"
#include "gui/teaching/homework/homework_files.h"
#include "gui/teaching/homework/stored_homework.h"
#include "platform/output.h"

namespace lockstep::gui {
namespace {

/// Opens the form, and writes its result to a file.
class AssignmentController final : public Controller {
 public:
  explicit AssignmentController(Workspace& workspace) : Controller(workspace) {
    on<cmd::NewAssignment>([this] { show_form(); });
    on<cmd::SaveAssignment>([this](const auto& command) { save_assignment(command.title, command.picks); });
  }

 private:
  StoredHomework& homework() const { return workspace_.models.get<StoredHomework>(); }
  Homework& state() const { return homework().state; }

  void show_form() {
    state().message.clear();
    state().choices = homework_choices(workspace_.catalog, view_.recent);
  }

  void save_assignment(const std::string& title, const std::vector<std::string>& picks) {
    const auto made = assessment::make_assignment(title, picks);
    if (!made) return homework().fail(made.problems().front());
    const std::string path = homework_output_path("assignment-", title);
    const auto problem = scenario::write_file(path, [&](std::ostream& out) { out << made.value().source; });
    if (problem) return homework().fail(*problem);
    state().message = i18n::tr(view_.language, "homework.created", saved_message(view_.language, path),
                               std::filesystem::path(path).filename().string());
    state().failed = false;
  }
};

}  // namespace

std::unique_ptr<Controller> assignment_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<AssignmentController>(workspace);
}

}  // namespace lockstep::gui
