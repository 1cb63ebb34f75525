// Where the lanes of a timeline are, and what crosses them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scene/views/content.h"
#include "scene/views/time_axis.h"

namespace lockstep::views {

/// What a lane shows of its client. Those that the step shows follow the client's own, in this order.
enum class LaneTopic : uint8_t { kClient, kJob, kConnection, kWrite };

/// In the lane's id. Except for the write, it is also the member of the client's row.
std::string_view lane_part(LaneTopic topic);

/// The layout that the clients' bars and the row of values share. That row follows the last lane.
class TimelineLanes {
 public:
  TimelineLanes(const Sheet& sheet, scene::Rect place, TimeUs end);

  /// That of the timeline as a whole.
  flex::Extent height() const;

  float x_of(TimeUs time_us) const { return scale_.x_of(time_us); }
  scene::Rect rect(size_t lane, TimeUs from_us, TimeUs to_us) const;
  std::string pointer(const std::string& client, LaneTopic topic) const;
  /// The lane of a client without a lock would otherwise be empty.
  bool has_job_in_own_lane(const std::string& client) const;
  /// Where its writes start; the number of lanes if it has none.
  size_t lowest_lane(const std::string& client) const;
  /// `label`, moved as little as possible to where no line crosses it, between `from_x` and `to_x`.
  std::optional<scene::Rect> uncrossed(size_t lane, scene::Rect label, float from_x, float to_x) const;
  /// Whether a label that does not fit into its bar has room above it.
  bool has_labels_above() const { return sheet_.densities.height != Density::kFolded; }
  void add_axis(Sheet& sheet) const;

  std::vector<std::string> clients;  ///< one for each lane
  std::vector<LaneTopic> topics;     ///< likewise
  std::vector<trace::Event> reads;   ///< those that a client computes its write from
  const scene::Rect area;
  float top = 0;  ///< of the first lane
  const TimeUs end_us;
  const TimeUs now_us;
  const float left;

 private:
  size_t rows() const;
  /// The room for labels above the first lane, and for those and the axis below the last.
  float height_above() const;
  float height_below() const;
  void find_reads();
  /// Where the lines of expiries, and of writes from the lanes above, cross a lane.
  std::vector<float> crossings(size_t lane) const;

  const Sheet& sheet_;
  const TimeScale scale_;
  float bar_ = 0;  // its height
  float pitch_ = 0;
};

/// Does nothing unless the step shows the database.
void add_timeline_values(Sheet& sheet, const TimelineLanes& lanes);

}  // namespace lockstep::views
