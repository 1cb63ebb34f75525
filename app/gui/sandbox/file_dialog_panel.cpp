// Draws the topmost FileDialog over the whole window.
#include <algorithm>
#include <cmath>
#include <filesystem>
#include <utility>

#include "base/paths.h"
#include "course/authoring/own_lessons.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/sandbox/sandbox_ui.h"
#include "gui/sandbox/scenario_files.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/file_list.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/text_field.h"
#include "platform/host.h"
#include "platform/places.h"

namespace lockstep::gui {
namespace {

/// Draws the open FileDialog.
class FileDialogPanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    const FileDialogs& dialogs = frame.model<FileDialogs>();
    if (dialogs.stack.empty()) return;
    const FileDialog& dialog = dialogs.stack.back();
    if (std::exchange(revision_, dialogs.revision) != dialogs.revision) begin(dialog);
    const Ui& ui = frame.ui;
    draw_dialog(frame, {.id = "dialog", .room = {0, 0.1F * rect.h, rect.w, 0.9F * rect.h}, .is_modal = true}, [&] {
      paragraph(ui, dialog.title, kTitleText);
      gap(ui, 0.6F);
      if (dialog.kind == FileDialog::Kind::kPath) draw_folder(frame, std::min(ui.em(16), std::round(rect.h / 3)));
      if (dialog.kind != FileDialog::Kind::kQuestion) draw_name(frame);
      if (!dialog.error.empty()) paragraph(ui, dialog.error, {.ink = {.role = scene::Role::kDanger}});
      gap(ui, 0.6F);
      draw_buttons(frame, dialog);
    });
  }

 private:
  /// A button that leads to a folder.
  struct Shortcut {
    const char* id;
    i18n::Key label;
    std::string folder;
  };

  void begin(const FileDialog& dialog) {
    select(dialog.input);
    files_ = FileList("dialog/file", dialog.extensions);
    if (dialog.kind != FileDialog::Kind::kPath) return;
    if (dialog.is_for_received) {
      shortcuts_ = {{"dialog/downloads", "sandbox.downloads", picture::folder_of(picture::Place::kDownloads)},
                    {"dialog/documents", "sandbox.documents", picture::folder_of(picture::Place::kDocuments)}};
      // Where the desktop has neither folder, both stand for the home folder.
      if (shortcuts_[0].folder == shortcuts_[1].folder)
        shortcuts_ = {{"dialog/home", "sandbox.home_folder", shortcuts_[0].folder}};
    } else {
      shortcuts_ = {{"dialog/scenarios", "sandbox.my_scenarios", own_scenarios_folder()},
                    {"dialog/lessons", "sandbox.my_lessons", course::own_lessons_folder()}};
    }
    std::error_code error;
    shortcuts_.push_back(
        {"dialog/working", platform::host().working_folder, std::filesystem::current_path(error).string()});
  }

  void select(const std::string& path) {
    const std::string name = file_name_of(path);
    folder_ = base::path_text(path.substr(0, path.size() - name.size()));
    name_ = {name, name.size(), 0};
    filters_ = false;
  }

  std::string typed_path() const { return base::normal_path_text(std::filesystem::path(folder_) / name_.text); }

  void draw_folder(const Frame& frame, float height) {
    const Ui& ui = frame.ui;
    {
      ButtonRow places(ui, {});
      bool has_current = false;  // The working directory may be one of the others.
      for (const Shortcut& shortcut : shortcuts_) {
        const std::string place = base::path_text(shortcut.folder) + "/";
        const bool is_current = folder_ == place && !std::exchange(has_current, true);
        if (places.add({.id = shortcut.id, .text = frame.words(shortcut.label), .on = is_current})) folder_ = place;
      }
    }
    gap(ui, 0.4F);
    // A browser's folders are the program's own, and mean nothing to its user.
    if (platform::host().download_folder.empty()) paragraph(ui, folder_, kSmallDim);
    const Scroll scroll("dialog files", cursor_row(height), 0);
    const auto clicked = files_.draw(ui, filters_ ? typed_path() : folder_);
    if (!clicked) return;
    const bool keeps_name = clicked->ends_with('/') && !filters_;
    select(keeps_name ? *clicked + name_.text : *clicked);
  }

  void draw_name(const Frame& frame) {
    gap(frame.ui, 0.4F);
    if (form_field(frame.ui, {.id = "dialog/name", .hint = frame.words("sandbox.file_name")}, name_)) filters_ = true;
  }

  void draw_buttons(const Frame& frame, const FileDialog& dialog) {
    ButtonRow buttons(frame.ui, frame.presses);
    const bool ready = dialog.kind == FileDialog::Kind::kQuestion || dialog.takes_folder || !name_.text.empty();
    for (size_t i = 0; i < dialog.buttons.size(); ++i) {
      const FileDialog::Button& one = dialog.buttons[i];
      const ButtonSpec spec = {.id = std::string("dialog/") + one.id,
                               .text = frame.words(one.label),
                               .enabled = ready,
                               .primary = ready && i == 0};
      if (!buttons.add(spec, one.key)) continue;
      if (dialog.kind != FileDialog::Kind::kPath) return frame.ask(cmd::AnswerDialog{i, name_.text});
      const std::filesystem::path path = typed_path();
      std::error_code error;
      const bool is_folder = !path.has_filename() || std::filesystem::is_directory(path, error);
      if (is_folder && !dialog.takes_folder) return select((path / "").string());
      return frame.ask(cmd::AnswerDialog{i, path.string()});
    }
    const auto upload = dialog.opens ? platform::host().upload_file : nullptr;
    if (upload != nullptr && buttons.add({.id = "dialog/upload", .text = frame.words("web.upload")}, "ctrl+o"))
      upload();
    if (buttons.add({.id = "dialog/cancel", .text = frame.words("gui.connect_cancel")}, "escape"))
      frame.ask(cmd::CancelDialog{});
  }

  FileList files_{"dialog/file", {}};
  std::vector<Shortcut> shortcuts_;
  std::string folder_;  ///< ends with a slash
  Typed name_;
  bool filters_ = false;  ///< the user has typed, so only matching files are listed
  uint64_t revision_ = 0;
};

}  // namespace

std::unique_ptr<Panel> file_dialog_panel() { return make_panel<FileDialogPanel>("dialog", Place::kOver); }

}  // namespace lockstep::gui
