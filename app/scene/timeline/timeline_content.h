// What lies on the lanes of a timeline.
#pragma once

#include "scene/canvas.h"
#include "scene/timeline/timeline_rows.h"

namespace lockstep::scene {

/// What the contents are drawn from.
struct Plot {
  const TimelineInput& input;
  const TimelineRows& rows;
  TimeAxis axis;
};

/// Room for labels along the rows: a label is placed only where no other is.
class LabelRoom {
 public:
  explicit LabelRoom(size_t rows) : taken_(2 * rows) {}
  /// True, and taken from then on, if x to x + w is free above (or below) the row's line, and no label of a
  /// neighbouring line reaches into `rect`.
  bool take(size_t row, bool below, Rect rect);

 private:
  std::vector<std::vector<Rect>> taken_;
};

/// Whether a label at `rect` would cover one of the lane's marks.
bool covers_mark(const Plot& plot, uint32_t lane, Rect rect);

void draw_spans(Canvas& canvas, const Plot& plot, LabelRoom& room);
/// As arrows, or, where there are too many, as counts a column of pixels.
void draw_flights(Canvas& canvas, const Plot& plot);
void draw_marks(Canvas& canvas, const Plot& plot, LabelRoom& room);

/// Where a search has found something: one tick where several lie too close to be told apart.
void draw_found(Canvas& canvas, const Plot& plot);
void draw_flags(Canvas& canvas, const Plot& plot);

/// More messages than this to an em of width are shown as counts: their arrows would be one thicket.
constexpr float kFlightsPerEm = 8;

}  // namespace lockstep::scene
