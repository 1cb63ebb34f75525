// What a picture shows at one density, without geometry. layout.h places it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scene/flex/flex.h"
#include "scene/views/plate.h"

namespace lockstep::views {

/// What happens to a write at the end of its client's row.
enum class Arrival : uint8_t {
  kNone,     ///< the client has no write in the picture
  kPending,  ///< it is still on its way
  kHeld,
  kEnters,
  kBounces,
  kLost,
};

/// One client from its node to its write, or a node that has no client beside it.
struct Row {
  std::string client = {};         ///< empty: it has no connection
  std::vector<Plates> nodes = {};  ///< for each lock
  Plates above_wire = {};
  Plates below_wire = {};
  Plates card = {};
  Plates writes = {};
  Arrival arrival = Arrival::kNone;
  bool is_deadlocked = false;  ///< the line between its nodes is a part of a red cycle
  bool is_heading = false;     ///< It takes no more height than it needs.
};

/// Plates above each other inside the service, which do not go by the rows.
struct PlateList {
  struct Entry {
    Plate plate;
    int depth = 0;  ///< in a tree
    bool is_server = false;
  };

  std::vector<Entry> entries = {};
  bool has_gutter = false;  ///< at its left, for arcs
};

/// An arrow to the znode that a client watches.
struct Watch {
  std::string id;
  std::string client;
  std::string from;  ///< the sprite of the waiter's node; empty: it starts at the client's session
  std::string to;    ///< the sprite of the watched node; empty: that is not shown, so the arrow only begins
  scene::Ink ink;
  float stroke_em = kWireEm;
  scene::LineStyle style = scene::LineStyle::kSolid;
  std::vector<std::string> pointers = {};
};

/// ZooKeeper, Redis or a system that the run only models.
struct Service {
  Plate title;
  Frame frame;
  size_t locks = 0;  ///< how many columns of nodes the rows have
  std::vector<PlateList> lists = {};
  std::vector<Watch> watches = {};
  bool has_servers = false;            ///< the connections end at them, and not at the frame
  bool is_watched_from_right = false;  ///< watches come from the sessions to its list
};

/// A database, a cache, a device or a table of tasks.
struct Store {
  std::string id;
  std::vector<std::string> pointers = {};
  Frame frame = {};
  bool is_cylinder = false;
  Plates top = {};
  Plates bottom = {};
  bool feeds_next = false;  ///< as a gateway does its device
};

/// What checks writes in front of the first store.
struct Gate {
  scene::Ink ink;
  bool checks = false;
  bool is_subject = false;
};

/// The lock service, the clients and the resource, from left to right.
struct Stage {
  std::optional<Service> service;
  Plates counters;  ///< above the clients
  std::vector<Row> rows;
  bool has_write_column = false;
  std::optional<Gate> gate;
  std::vector<Store> stores;
};

/// A part of the picture that has its whole width.
struct Band {
  std::string id;  ///< Stops share a layout only if their bands have the same ids.
  std::function<flex::Extent(const Sheet&, float width)> height;
  std::function<void(Sheet&, scene::Rect)> draw;
  std::function<float(const Sheet&)> least_width = {};
  /// If it has its own, it stays the same while the user drags it, whatever happens to the rest of the picture.
  std::function<Densities(const Look&)> densities = {};
};

/// From top to bottom.
struct Content {
  std::vector<Band> bands;  ///< sliders, and a timeline or a table that is the whole picture
  std::optional<Stage> stage;
  Plate footer;  ///< the results, and the notes and buttons that have no other slot
  Plates code;   ///< one panel for each thread
  std::optional<Band> below;
};

/// Requires that the sheet outlives the result.
Content content_of(const Sheet& sheet);

// Each is defined in the file of its name.
Stage stage_content(const Sheet& sheet);
/// Whether the stage has the lock service. Defined with it.
bool shows_service(const Sheet& sheet);
/// Empty if the step has no code, or none of its clients is shown.
Plates listing_panels(const Sheet& sheet);
/// The first shown client; empty if there is none.
std::string client_with_code(const Sheet& sheet);
/// The marker that slides from line to line, once the panels are drawn.
void add_listing_markers(Sheet& sheet);
Band table_band(bool fills_picture);

}  // namespace lockstep::views
