// What a timeline shows, without geometry, and the slots that it is drawn into.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/flex/flex.h"
#include "scene/icons.h"
#include "scene/timeline/options.h"
#include "scene/views/sheet.h"
#include "trace/history.h"

namespace lockstep::timeline {

enum class Form : uint8_t { kCompact, kFull, kZoomable };

enum class LaneKind : uint8_t { kClient, kJob, kConnection, kWrite, kServer, kHolders, kValue };

enum class BarKind : uint8_t {
  kState,
  kWait,   ///< a dotted line
  kFault,  ///< lies on the other bars of its lane, which stay visible through it
};

/// A stretch of time on a lane.
struct Bar {
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  BarKind kind = BarKind::kState;
  scene::Ink fill = {.role = scene::Role::kCard};
  std::optional<scene::Ink> outline = {};
  std::optional<scene::Glyph> icon = {};
  std::vector<std::string> labels = {};  ///< the first that fits is drawn
  scene::Ink ink = {};                   ///< of those
  bool is_open = false;                  ///< it lasts until the present
  bool is_landmark = false;              ///< the scale keeps its start apart from other marks
  bool needs_label = false;              ///< the scale gives it room for its shortest label
};

/// One row of the timeline.
struct Lane {
  LaneKind kind = LaneKind::kClient;
  std::string owner;  ///< the id of its client, server or resource
  std::string name;
  std::vector<std::string> pointers = {};
  bool is_hidden = false;
  std::vector<Bar> bars = {};  ///< those of one kind are in order
};

/// A timeline's content.
struct Chart {
  Form form = Form::kCompact;
  const Zoom* zoom = nullptr;   ///< of a zoomable one
  trace::Interval period = {};  ///< that has bars and marks
  std::vector<Lane> lanes = {};
  std::vector<trace::HistoryMark> marks = {};  ///< of the clients that have lanes
  std::vector<trace::Stretch<std::vector<size_t>>> overlaps = {};

  bool shows(Layer layer) const { return zoom == nullptr || !zoom->left_out.layers.contains(layer); }
  /// nullopt if it has no such lane, or if that is hidden. An empty owner matches any.
  std::optional<size_t> find(LaneKind kind, std::string_view owner = {}) const;
  /// Where the client's reads and writes begin.
  std::optional<size_t> lowest_lane(std::string_view client) const;
};

/// The height of a zoomable timeline's axis, beside which the window has its buttons.
constexpr float kZoomableAxisEm = 1.6F;

/// A track has at most about this many bars, however long the run is.
constexpr size_t kBarsMax = 160;

// Defined in lanes.cpp.
/// The clients that get a lane if only `room` of `clients` can, in the run's order: the selected one, those with a
/// fault, and then those that have held the lock last.
std::vector<std::string> chosen_clients(const trace::History& history, const std::vector<std::string>& clients,
                                        const trace::Interval& period, size_t room, std::string_view selected = {});
/// Without their bars.
std::vector<Lane> lanes_for(const views::Sheet& sheet, Form form, const std::vector<std::string>& clients);
/// Whether the run's clients write a value.
bool has_value(const trace::Trace& run);

// Defined in bars.cpp.
/// Gives the chart its bars, marks and overlaps.
void fill_chart(const views::Sheet& sheet, Chart& chart);

/// Where a chart's parts are.
struct Slots {
  scene::Rect area;
  scene::Rect flags;   ///< a row for bookmarks, which may have no height
  scene::Rect labels;  ///< a row above the lanes, for what is not in one lane
  std::vector<scene::Rect> lanes;
  scene::Rect axis;
  bool has_labels_above_lanes = false;
  views::TimeScale scale;
  float tail = 0;  ///< What still lasts is this much longer, so that it is seen even if it has only just begun.

  scene::Rect span(size_t lane, TimeUs from_us, TimeUs to_us, bool is_open = false) const;
  scene::Rect span(size_t lane, const Bar& bar) const { return span(lane, bar.from_us, bar.to_us, bar.is_open); }
};

// Defined in slots.cpp.
flex::Extent height_for(const views::Sheet& sheet, const Chart& chart);
/// The scale is left to the caller. Its axis is that of the result.
Slots slots_in(const views::Sheet& sheet, const Chart& chart, scene::Rect area, float names_width);
float names_width(const views::Sheet& sheet, const Chart& chart);
/// What keeps the chart's marks apart, and gives its most important labels room.
std::vector<views::Clearance> clearances_of(const views::Sheet& sheet, const Chart& chart, float width);

// Defined in drawing.cpp.
void draw_chart(views::Sheet& sheet, const Chart& chart, const Slots& slots);

}  // namespace lockstep::timeline
