#include "scene/views/timeline_lanes.h"

#include <algorithm>
#include <cmath>

#include "scenario/actions.h"
#include "scenario/client_spec.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

constexpr ByDensity kLanePitchEm = {3, 2.5F, 1.45F};
constexpr float kWidestLanePitchEm = 10;
constexpr float kThickestBarEm = 3.6F;
constexpr ByDensity kLaneBarEm = {2.2F, 1.4F, 1.3F};
constexpr float kLaneLabelEm = 1.3F;
constexpr float kAfterEndEm = 1;
/// For its arrow, and for the first label of the axis.
constexpr float kLegendMarginsEm = 1.4F;

/// Of the column at the left of the lanes.
float names_width(const Sheet& sheet) {
  const i18n::Language language = sheet.look.language;
  float width =
      sheet.shown.has_any("/resources/") ? sheet.width(sheet.scenario().resource.label.in(language), sheet.bold) : 0;
  if (sheet.shown.has_any("/resources/") && sheet.is_wide())
    width = std::max(width, sheet.width(sheet.say("picture.lane.writes"), sheet.small) + kLegendMarginsEm * sheet.u);
  for (const std::string& client : shown_clients(sheet)) {
    width = std::max(width, widths_of(sheet, Plate{.lines = {{name_span(sheet, client, Type::kBold)}}}).natural);
    for (const auto& [part, name] : {std::pair{"/works", "picture.lane.job"}, {"/connection", "picture.lane.state"}}) {
      if (sheet.shown.has("/clients/" + client + part))
        width = std::max(width, sheet.width(i18n::tr(language, name, sheet.name_of(client)), sheet.small));
    }
  }
  return width + sheet.across(kPaddingAcrossEm);
}

}  // namespace

std::string_view lane_part(LaneTopic topic) {
  switch (topic) {
    case LaneTopic::kClient: break;
    case LaneTopic::kJob: return "works";
    case LaneTopic::kConnection: return "connection";
    case LaneTopic::kWrite: return "write";
  }
  return {};
}

TimelineLanes::TimelineLanes(const Sheet& sheet, scene::Rect place, TimeUs end)
    : area(place),
      end_us(std::max<TimeUs>(1, end)),
      now_us(std::min(end_us, sheet.moment.snapshot.time_us)),
      left(area.x + names_width(sheet)),
      sheet_(sheet),
      scale_(TimeScale::even(0, end_us, left, area.right() - left - kAfterEndEm * sheet.u)) {
  for (const std::string& client : shown_clients(sheet)) {
    for (const LaneTopic topic : {LaneTopic::kClient, LaneTopic::kJob, LaneTopic::kConnection, LaneTopic::kWrite}) {
      if (topic != LaneTopic::kClient && !sheet.shown.has(pointer(client, topic))) continue;
      if (topic == LaneTopic::kJob && has_job_in_own_lane(client)) continue;
      clients.push_back(client);
      topics.push_back(topic);
    }
  }
  const auto count = static_cast<float>(std::max<size_t>(1, rows()));
  const float free = area.h - height().least;
  bar_ = std::min(kThickestBarEm * sheet.u, sheet.down(kLaneBarEm) + std::max(0.0F, free) / (4 * count));
  const float spare = area.h - height_above() - height_below() - bar_;
  pitch_ = count > 1 ? std::min(kWidestLanePitchEm * sheet.u, spare / (count - 1)) : 0;
  top = area.y + height_above() + (spare - pitch_ * (count - 1)) / 2;
  find_reads();
}

float TimelineLanes::height_above() const {
  if (sheet_.shown.has_any("/sessions/")) return 2 * kLaneLabelEm * sheet_.u;
  return has_labels_above() ? kLaneLabelEm * sheet_.u : 0;
}

float TimelineLanes::height_below() const {
  return (sheet_.shown.has_any("/resources/") ? 2.2F : 1.3F) * kLaneLabelEm * sheet_.u;
}

flex::Extent TimelineLanes::height() const {
  const auto gaps = static_cast<float>(std::max<size_t>(1, rows()) - 1);
  return {height_above() + gaps * sheet_.down(kLanePitchEm) + sheet_.down(kLaneBarEm) + height_below(), 0, 1};
}

size_t TimelineLanes::rows() const { return clients.size() + (sheet_.shown.has_any("/resources/") ? 1 : 0); }

void TimelineLanes::find_reads() {
  for (int64_t index = 0; index <= sheet_.moment.position; ++index) {
    if (sheet_.moment.run.kind_at(index) != trace::EventKind::kResourceRead) continue;
    const trace::Event read = sheet_.moment.run.event(index);
    if (sheet_.shown.has("/resources/" + read.lane) && lowest_lane(read.data.peer) < clients.size() &&
        scenario::spec_of(sheet_.scenario(), read.data.peer).job.sum == recipes::Sum::kByClient)
      reads.push_back(read);
  }
}

scene::Rect TimelineLanes::rect(size_t lane, TimeUs from_us, TimeUs to_us) const {
  return {x_of(from_us), top + pitch_ * static_cast<float>(lane), x_of(to_us) - x_of(from_us), bar_};
}

std::string TimelineLanes::pointer(const std::string& client, LaneTopic topic) const {
  if (topic == LaneTopic::kWrite) return "/links/" + scenario::one_way_link(client, sheet_.scenario().resource.id);
  return "/clients/" + client + "/" + std::string(lane_part(topic));
}

bool TimelineLanes::has_job_in_own_lane(const std::string& client) const {
  return sheet_.shown.has(pointer(client, LaneTopic::kJob)) && !traits_in(sheet_.moment.run, client).contends;
}

size_t TimelineLanes::lowest_lane(const std::string& client) const {
  const auto last = std::find(clients.rbegin(), clients.rend(), client);
  return last == clients.rend() ? clients.size() : static_cast<size_t>(clients.rend() - last - 1);
}

void TimelineLanes::add_axis(Sheet& sheet) const {
  const scene::Rect last = rect(std::max<size_t>(1, rows()) - 1, 0, end_us);
  // A value that does not fit into its bar is written between the last lane and the axis.
  const float y = last.bottom() + height_below() - kLaneLabelEm * sheet.u;
  const scene::Rect all = {last.x, y, last.w, kLaneLabelEm * sheet.u};
  sheet.add(region_id(ThingKind::kTimeAxis), all, {"/time_us"},
            [&](scene::Canvas& canvas) { scale_.draw_axis(sheet, canvas, y); });
}

std::vector<float> TimelineLanes::crossings(size_t lane) const {
  std::vector<float> xs;
  for (const auto& [id, session] : sheet_.moment.snapshot.sessions) {
    if (session.life == trace::SessionLife::kExpired && sheet_.shown.has("/sessions/" + id))
      xs.push_back(x_of(session.expires_us));
  }
  for (const auto& [number, row] : sheet_.moment.snapshot.ledger) {
    if (sheet_.shown.has("/resources/" + row.resource) && lowest_lane(row.client) < lane)
      xs.push_back(x_of(row.time_us));
  }
  for (const trace::Event& read : reads) {
    if (lowest_lane(read.data.peer) < lane) xs.push_back(x_of(read.time_us));
  }
  return xs;
}

std::optional<scene::Rect> TimelineLanes::uncrossed(size_t lane, scene::Rect label, float from_x, float to_x) const {
  const float gap = 0.2F * sheet_.u;
  std::vector<float> walls = crossings(lane);
  std::erase_if(walls, [&](float x) { return x < from_x - gap || x > to_x + gap; });
  walls.insert(walls.end(), {from_x - gap, to_x + gap});
  std::sort(walls.begin(), walls.end());
  std::optional<scene::Rect> best;
  for (size_t i = 1; i < walls.size() && from_x < to_x; ++i) {
    const float first = walls[i - 1] + gap;
    const float last = walls[i] - gap - label.w;
    if (last < first) continue;
    const float x = std::clamp(label.x, first, last);
    if (!best || std::abs(x - label.x) < std::abs(best->x - label.x)) best = scene::Rect{x, label.y, label.w, label.h};
  }
  return best;
}

}  // namespace lockstep::views
