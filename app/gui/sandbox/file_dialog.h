// A modal dialog: a question, a name to enter, or a file to choose.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "gui/model/command.h"
#include "i18n/messages.h"

namespace lockstep::gui {

struct FileDialog {
  enum class Kind : uint8_t { kQuestion, kName, kPath };
  struct Button {
    const char* id;
    i18n::Key label;
    const char* key;
    std::function<void(const std::string& input)> action;
  };

  Kind kind = Kind::kQuestion;
  std::string title;
  std::string input = {};            ///< the initial name or path
  std::vector<Button> buttons = {};  ///< Cancel is added
  std::string error = {};
  bool opens = false;  ///< the first button reads a file, so a dropped file answers the dialog
  std::vector<std::string> extensions = {".json", ".jsonl"};  ///< of the files that are listed
  bool takes_folder = false;     ///< a folder answers it, and without a name the folder that is shown does
  bool is_for_received = false;  ///< it offers Downloads and Documents instead of the user's scenarios and lessons
};

/// Only the last dialog is shown; cancelling it returns to the one before.
struct FileDialogs {
  std::vector<FileDialog> stack;
  uint64_t revision = 0;  ///< changes when another dialog comes to the top
};

namespace cmd {
struct AnswerDialog {
  size_t button = 0;
  std::string input;
};
struct CancelDialog {};
/// Runs `command` only if the user agrees.
struct Confirm {
  std::string question;
  i18n::Key label;  ///< of the button that agrees
  AnyCommand command;
};
/// Asks for a file that the user has received, starting in Downloads. The dialog stays while `use` returns a problem.
struct ChooseReceivedFile {
  std::string title;
  i18n::Key label;  ///< of the button that chooses
  std::vector<std::string> extensions;
  bool takes_folder = false;
  std::function<std::optional<scenario::Problem>(const std::string& path)> use;
};
/// Edits a copy of a lecture plan.
struct OpenPlan {
  std::string path;
};
struct DropFile {
  std::string path;
};
}  // namespace cmd

}  // namespace lockstep::gui
