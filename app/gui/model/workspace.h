// What all controllers share: the open document, the view, the catalog and the command handlers.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <typeindex>
#include <vector>

#include "gui/backend/fonts.h"
#include "gui/model/catalog.h"
#include "gui/model/command.h"
#include "gui/model/document.h"
#include "gui/model/models.h"
#include "gui/model/view.h"

namespace lockstep::gui {

/// Handles commands of one type. This is not a std::function, which is slow to compile for each of some 200 handlers.
class CommandHandler {
 public:
  virtual ~CommandHandler() = default;
  virtual void handle(const AnyCommand& command) const = 0;
};

class Workspace {
 public:
  explicit Workspace(Fonts& window_fonts) : fonts(window_fonts) {}

  void subscribe(std::type_index command, std::unique_ptr<CommandHandler> handler);
  /// Calls the command's handlers in the order of subscription. Throws std::logic_error if it has none.
  void run(const AnyCommand& command);

  /// An empty name opens the first lesson. On failure the current document stays open.
  [[nodiscard]] std::vector<scenario::Problem> open(const std::string& file);
  /// Like open(), but shows a failure as a notice and returns false.
  bool try_open(const std::string& file);
  /// Replaces the document and resets the view.
  void show(std::unique_ptr<Document> next);
  /// Also lists its file among the recent ones, unless that is part of the course.
  void show_file(std::unique_ptr<Document> next);

  /// Updates playhead, timeline and document. Call it after moving the tape.
  void after_seek();
  /// Also stops playback and resets the timeline. Call it after replacing the tape.
  void after_new_run();
  /// Selects the client if the run has one with this id.
  void select_client(const std::string& id);
  /// Selects the client that a focus such as "/clients/A" names, if any.
  void select_focus(const std::string& focus);
  /// Selects the first client if the selected one is not in the run.
  void ensure_selection();
  /// Shows a message for a few seconds.
  void notice(std::string text, NoticeStyle style = {});

  Fonts& fonts;
  View view;
  Catalog catalog;
  Models models;
  std::unique_ptr<Document> document;  ///< nullptr until the first open()
  scene::Size size;                    ///< of the window

 private:
  std::map<std::type_index, std::vector<std::unique_ptr<CommandHandler>>> handlers_;
};

}  // namespace lockstep::gui
