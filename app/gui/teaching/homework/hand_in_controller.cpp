// Hands the student's work in: as a file, through the clipboard or by sharing.
#include <imgui.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "course/assessment/hand_in_text.h"
#include "gui/model/controller.h"
#include "gui/teaching/homework/homework_files.h"
#include "gui/teaching/homework/stored_homework.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

/// Notes when the work counts as handed in, which in a browser is only once it has arrived.
class HandInController final : public Controller {
 public:
  explicit HandInController(Workspace& workspace) : Controller(workspace) {
    on<cmd::HandInHomework>([this] { hand_in(); });
    on<cmd::ConfirmDownload>([this] {
      state().awaits_download = false;
      homework().dismiss_read_problem();
    });
    on<cmd::CopyHandIn>([this] { copy_hand_in(); });
    on<cmd::ShareHandIn>([this] {
      platform::host().share_hand_in("hand-in-" + portable_file_name(homework().work().student) + ".txt",
                                     hand_in_as_text());
    });
  }

  void update(double /*seconds*/) override {
    if (offered_ && platform::host().take_hand_in_sent != nullptr && platform::host().take_hand_in_sent())
      note_sent_as_text();
  }

 private:
  StoredHomework& homework() const { return workspace_.models.get<StoredHomework>(); }
  Homework& state() const { return homework().state; }

  void hand_in() {
    homework().merge_with_store();
    const std::string path = homework_output_path("hand-in-", homework().work().student);
    if (const auto problem = assessment::save_hand_in(homework().work(), path)) return homework().fail(*problem);
    state().message.clear();
    state().awaits_download = platform::host().downloads(path);
    state().handed_in = path;
    state().handed_in_as_text = false;
    state().hand_in_outdated = false;
    if (!state().awaits_download) homework().dismiss_read_problem();
  }

  /// It counts as handed in only after note_sent_as_text().
  std::string hand_in_as_text() {
    homework().merge_with_store();
    state().message.clear();
    offered_ = homework().work();
    return assessment::hand_in_text(homework().work());
  }

  /// The student may have worked on, or switched names, while the browser was asking where to share.
  void note_sent_as_text() {
    if (std::exchange(offered_, std::nullopt) != state().work) return;
    state().handed_in.clear();
    state().handed_in_as_text = true;
    state().hand_in_outdated = false;
    state().awaits_download = false;
    homework().dismiss_read_problem();
  }

  void copy_hand_in() {
    const std::string text = hand_in_as_text();
    if (platform::host().copy_hand_in != nullptr) return platform::host().copy_hand_in(text);
    ImGui::SetClipboardText(text.c_str());
    note_sent_as_text();
    state().message = i18n::tr(view_.language, "homework.copied");
    state().failed = false;
  }

  std::optional<assessment::HandIn> offered_;  ///< the work that is being copied or shared
};

}  // namespace

std::unique_ptr<Controller> hand_in_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<HandInController>(workspace);
}

}  // namespace lockstep::gui
