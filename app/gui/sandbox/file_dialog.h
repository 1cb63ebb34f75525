// A modal dialog: a question, a name to enter, or a file to choose.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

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
struct DropFile {
  std::string path;
};
}  // namespace cmd

}  // namespace lockstep::gui
