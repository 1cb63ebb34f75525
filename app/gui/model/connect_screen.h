// The state of the Connect screen. It stays open while a live run starts, and shows the error if that fails.
#pragma once

#include <optional>
#include <string>

#include "base/problem.h"
#include "gui/model/live_target.h"

namespace lockstep::gui {

class Document;

/// Why the server that the document needs cannot start on this computer.
std::optional<scenario::Problem> missing_local_server(const Document& document);

struct ConnectScreen {
  bool open = false;
  bool starting = false;
  std::string error = {};
  LiveTarget target = {};

  /// Plays the document on `target`. A lesson that cannot run there stays in the simulator.
  /// `interactive`: as View::interactive.
  void start(Document& document, bool interactive);
  /// Call once per frame. Closes the screen when the run is under way; returns to the simulator if it fails to start.
  void poll(Document& document);
  /// Closes the screen and abandons a run that is still starting.
  void cancel(Document& document);
};

}  // namespace lockstep::gui
