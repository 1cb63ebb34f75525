// The state of the Connect screen. It stays open while a live run starts, and shows the error if that fails.
#pragma once

#include <string>

#include "gui/model/live_target.h"

namespace lockstep::gui {

class Document;

/// Why the document's server, or Curator, cannot start on this computer. Empty if it can.
std::string why_no_local_server(const Document& document);
std::string why_no_curator();

struct ConnectScreen {
  bool open = false;
  bool starting = false;
  std::string error = {};
  LiveTarget target = {};
  bool asks_for_address = false;  ///< it opens with the user's own servers selected

  /// Plays the document on `target`. A lesson that cannot run there stays in the simulator.
  void start(Document& document);
  /// Call once per frame. Closes the screen when the run is under way; returns to the simulator if it fails to start.
  void poll(Document& document);
  /// Closes the screen and abandons a run that is still starting.
  void cancel(Document& document);
};

}  // namespace lockstep::gui
