// The wire from a client to its session, and the session's ring where the wire meets the service.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/views/content.h"

namespace lockstep::views {

/// How much of the run's time a heartbeat takes on its wire. The real one is too quick to see.
constexpr TimeUs kHeartbeatShownUs = 500 * kMillisecond;

/// Where a connection is drawn.
struct ConnectionPlace {
  /// A node in the client's row, which hangs on its ring.
  struct Node {
    scene::Rect cell;
    Frame frame;
  };

  std::string client;
  scene::Point card;
  scene::Point ring;
  std::optional<scene::Rect> curves = {};  ///< through which the wire goes on to one of several servers
  std::vector<Node> nodes = {};            ///< from left to right
  bool is_deadlocked = false;
};

/// What is said of a session that the step names.
struct SessionWords {
  std::string subject;  ///< "session"
  std::string state;    ///< "expired", which follows the subject
  std::string whole;    ///< both in one phrase
  std::string brief;    ///< of `whole`
  scene::Role role = scene::Role::kTextDim;
};

/// Its session that the step names, or else its current one; empty if it has none, or if that is withheld.
std::string shown_session(const Sheet& sheet, const std::string& client);
/// The server at which its wire ends; empty if it has no wire.
std::string connected_server(const Sheet& sheet, const std::string& client);
std::optional<SessionWords> session_words(const Sheet& sheet, const std::string& client);
/// Otherwise the cards say what the labels would.
inline bool has_wire_labels(const Sheet& sheet) {
  return sheet.is_wide() && sheet.densities.height != Density::kFolded;
}
/// Fills in the labels above and below the wire of the row's client.
void label_wire(const Sheet& sheet, Row& row);

/// The wires and the rings. They are thin and dim unless the step names them.
void add_connections(Sheet& sheet, const std::vector<ConnectionPlace>& places);
/// nullptr if the picture has no wire from this client. The sprite's first shape is a path that starts at the card.
const Sprite* connection_of(const Picture& picture, const std::string& client);

}  // namespace lockstep::views
