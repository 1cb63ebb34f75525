// The lowest row of a timeline: the database's value over time, with the reads and writes that lead to it.
#include <algorithm>
#include <string>
#include <vector>

#include "scene/views/timeline_lanes.h"
#include "trace/damage.h"

namespace lockstep::views {
namespace {

using scene::Rect;
using scene::Role;

void draw_rejections(const Sheet& sheet, const TimelineLanes& lanes, scene::Canvas& canvas, Rect strip) {
  for (const auto& [number, row] : sheet.moment.snapshot.ledger) {
    const auto lane = lanes.lowest_lane(row.client);
    if (row.accepted || lane == lanes.clients.size()) continue;
    const scene::Point end = {lanes.x_of(row.time_us), strip.y - 0.45F * sheet.u};
    canvas.line({end.x, lanes.rect(lane, 0, 0).bottom()}, end,
                {ink_of(Role::kWarn), kWireEm * sheet.u, scene::LineStyle::kDashed});
    canvas.cross(end, 0.7F * sheet.u, {ink_of(Role::kWarn), 0.16F * sheet.u});
  }
}

/// Dotted, and upward, with a dot on the value that was read.
void draw_reads(const Sheet& sheet, const TimelineLanes& lanes, scene::Canvas& canvas, Rect strip) {
  for (const trace::Event& read : lanes.reads) {
    const scene::Ink hue = {Role::kIdentity, sheet.identity(read.data.peer)};
    const scene::Point start = {lanes.x_of(read.time_us), strip.y};
    canvas.line(start, {start.x, lanes.rect(lanes.lowest_lane(read.data.peer), 0, 0).bottom()},
                {hue, kWireEm * sheet.u, scene::LineStyle::kDotted}, 0.5F * sheet.u);
    canvas.circle(start, 0.2F * sheet.u, hue);
  }
}

/// Below the name of the value, at the left of the axis.
void draw_arrow_legend(const Sheet& sheet, const TimelineLanes& lanes, scene::Canvas& canvas, Rect strip) {
  const float u = sheet.u;
  const scene::Ink ink = ink_of(Role::kTextDim);
  const float x = lanes.area.x + kArrowEm * u / 2;
  Rect line = {x + 0.4F * u, strip.bottom() + 0.2F * u, lanes.left - x - 1.5F * u, 1.15F * u};
  const auto fits = [&](i18n::Key word) { return sheet.width(sheet.say(word), sheet.small) <= line.w; };
  if (lanes.reads.empty() || !fits("picture.lane.reads") || !fits("picture.lane.writes")) return;
  canvas.line({x, line.bottom() - 0.1F * u}, {x, line.y + 0.1F * u}, {ink, kWireEm * u, scene::LineStyle::kDotted},
              0.4F * u);
  canvas.text(line, sheet.say("picture.lane.reads"), {sheet.small, ink});
  line.y += line.h;
  canvas.line({x, line.y + 0.1F * u}, {x, line.bottom() - 0.1F * u}, {ink, kWireEm * u}, 0.4F * u);
  canvas.text(line, sheet.say("picture.lane.writes"), {sheet.small, ink});
}

}  // namespace

void add_timeline_values(Sheet& sheet, const TimelineLanes& lanes) {
  const scenario::ResourceSpec& spec = sheet.scenario().resource;
  if (!sheet.shown.has("/resources/" + spec.id)) return;
  const Rect all = lanes.rect(lanes.clients.size(), 0, lanes.end_us);
  std::vector<trace::LedgerRow> writes(1);
  writes.front().value = spec.initial_value;
  // Red means damage: the harmful writes, and the value that remains.
  const bool harms = sheet.shown.damages("/resources/" + spec.id);
  for (const auto& [number, row] : sheet.moment.snapshot.ledger) {
    if (!row.accepted) continue;
    const int64_t before = writes.back().value;
    writes.push_back(row);
    writes.back().stale = harms && trace::damage_by(sheet.moment.run, row);
    if (row.adds) writes.back().value += before;
  }
  writes.back().stale = sheet.shown.should_be || (harms && trace::is_damaged(sheet.moment.run, sheet.moment.position));
  sheet.add(region_id(ThingKind::kResource, spec.id), all, {"/resources/" + spec.id}, [&](scene::Canvas& canvas) {
    draw_rejections(sheet, lanes, canvas, all);
    canvas.text({lanes.area.x, all.y, lanes.left - lanes.area.x, all.h}, spec.label.in(sheet.look.language),
                {sheet.bold, ink_of(Role::kTextDim)});
    float free_x = lanes.left;  // below the strip, for values that do not fit into it
    for (size_t i = 0; i < writes.size(); ++i) {
      const trace::LedgerRow& write = writes[i];
      const Rect bar =
          lanes.rect(lanes.clients.size(), write.time_us, i + 1 < writes.size() ? writes[i + 1].time_us : lanes.end_us);
      const auto lane = lanes.lowest_lane(write.client);
      const scene::Ink hue =
          write.stale ? ink_of(Role::kDanger) : scene::Ink{Role::kIdentity, sheet.identity(write.client)};
      canvas.box(bar, 0.2F * sheet.u, ink_of(write.stale ? Role::kDangerWash : Role::kCard),
                 {i == 0 ? ink_of(Role::kLine) : hue, kOutlineEm * sheet.u});
      if (lane < lanes.clients.size())
        canvas.line({bar.x, lanes.rect(lane, 0, 0).bottom()}, {bar.x, bar.y}, {hue, kWireEm * sheet.u}, 0.5F * sheet.u);
      const std::string value = std::to_string(write.value);
      const float wide = sheet.width(value, sheet.bold) + 0.3F * sheet.u;
      const Rect below = {std::max(free_x, bar.center().x - wide / 2), bar.bottom(), wide, 1.4F * sheet.u};
      if (wide > bar.w) free_x = below.right();
      canvas.text(wide > bar.w ? below : bar, value,
                  centered(sheet.bold, ink_of(write.stale ? Role::kDanger : Role::kText)));
    }
    draw_reads(sheet, lanes, canvas, all);
    draw_arrow_legend(sheet, lanes, canvas, all);
  });
}

}  // namespace lockstep::views
