// Draws the stage into its slots: frames first, and then plates.
#include <algorithm>
#include <map>
#include <utility>

#include "scene/views/curves.h"
#include "scene/views/layout.h"
#include "scene/views/parts.h"
#include "scene/views/servers.h"
#include "scene/views/stage_slots.h"

namespace lockstep::views {
namespace {

class StageDrawing {
  using Rect = scene::Rect;
  using Role = scene::Role;

 public:
  StageDrawing(Sheet& sheet, const Stage& stage, const flex::Solution& slots)
      : sheet_(sheet), stage_(stage), slots_(slots), places_{slots}, u_(sheet.u) {}

  void draw() {
    if (stage_.service) draw_service(*stage_.service);
    if (!stage_.counters.empty()) draw_plates(sheet_, stage_.counters, slot::counters(slots_));
    if (!stage_.stores.empty() && sheet_.densities.is_upright) draw_wide_store(stage_.stores.front());
    if (!stage_.stores.empty() && !sheet_.densities.is_upright) draw_stores();
    for (size_t row = 0; row < stage_.rows.size(); ++row) draw_row(row);
    draw_wires(sheet_, stage_, std::move(places_));
    for (size_t row = 0; row < stage_.rows.size(); ++row) draw_wire_labels(row);
  }

 private:
  Rect row_rect(size_t row) const { return slots_.at(slot::row(row, stage_.rows.size())); }
  Rect cell(const std::string& column, size_t row) const {
    const Rect own = slots_.at(column);
    if (sheet_.densities.is_upright) return {row_rect(row).x, own.y, row_rect(row).w, own.h};
    return {own.x, row_rect(row).y, own.w, row_rect(row).h};
  }

  void draw_frame(scene::Canvas& canvas, const Frame& frame, Rect rect) const {
    canvas.box(rect, frame.radius_em * u_, frame.fill, {frame.ink, frame.stroke_em * u_, frame.style});
  }

  void draw_service(const Service& service) {
    const Rect rect = slots_.at(slot::kService);
    sheet_.add(service.title.id, rect, service.title.pointers,
               [&](scene::Canvas& canvas) { draw_frame(canvas, service.frame, rect); });
    const float title_bottom = draw_plate(sheet_, service.title, slot::title(sheet_, rect)).bottom();
    const auto header = slots_.find(slot::kHeader);
    const float top = header == slots_.end() ? title_bottom : header->second.bottom();
    for (size_t index = 0; index < service.lists.size(); ++index) {
      const Rect column = slots_.at(slot::list(index));
      draw_list(service.lists[index], {column.x, top, column.w, column.bottom() - top});
    }
    for (size_t lock = 0; service.locks > 1 && lock < service.locks; ++lock) draw_lock_column(lock, top, rect.bottom());
    if (service.has_servers) add_leader_links(sheet_, sheet_.across(kGutterEm) - sheet_.across(kInsetEm));
  }

  /// It ties a lock's nodes to its name.
  void draw_lock_column(size_t lock, float top, float bottom) {
    const float around = sheet_.across(kSpanGapEm) / 2;
    const Rect column = slots_.at(slot::lock(lock));
    const Rect rect = {column.x - around, top, column.w + 2 * around, bottom - top - sheet_.down(kRowGapEm) / 2};
    sheet_.add("band/column/" + std::to_string(lock), rect, {}, [&](scene::Canvas& canvas) {
      canvas.box(rect, kCardRadiusEm * u_, ink_of(Role::kBackground), {ink_of(Role::kLine), kHairlineEm * u_});
    });
  }

  /// An entry of a tree hangs on the last one before it that is less deep.
  void draw_list(const PlateList& list, Rect area) {
    const flex::Solution places = flex::solve(slot::list_tree(sheet_, list, area.w), area);
    std::map<int, Rect> parents;
    for (size_t index = 0; index < list.entries.size(); ++index) {
      const PlateList::Entry& entry = list.entries[index];
      const float indent = slot::kTreeIndentEm * u_ * static_cast<float>(entry.depth);
      const Rect place = places.at(std::to_string(index));
      const Rect rect = draw_plates(sheet_, {entry.plate}, {place.x + indent, place.y, place.w - indent, place.h});
      parents[entry.depth] = rect;
      if (!parents.contains(entry.depth - 1)) continue;
      const Rect parent = parents.at(entry.depth - 1);
      const scene::Point from = {parent.x + slot::kTreeIndentEm * u_ / 2, parent.bottom()};
      sheet_.add("band/edge/" + entry.plate.id, rect, {}, [&](scene::Canvas& canvas) {
        canvas.path({from, {from.x, rect.center().y}, {rect.x, rect.center().y}},
                    {ink_of(Role::kTextDim), kOutlineEm * u_}, kPlateRadiusEm * u_);
      });
    }
  }

  void draw_cylinder(scene::Canvas& canvas, const Frame& frame, Rect rect) const {
    const float cap = 2 * sheet_.down(kCylinderCapEm);
    const Rect lid = {rect.x, rect.y, rect.w, cap};
    const scene::Stroke stroke = {frame.ink, frame.stroke_em * u_};
    Way outline = half_ellipse(lid, -1);
    const Way base = half_ellipse({rect.x, rect.bottom() - cap, rect.w, cap}, 1);
    outline.insert(outline.end(), base.rbegin(), base.rend());
    outline.push_back(outline.front());
    canvas.shape(scene::Path{.points = std::move(outline), .stroke = stroke, .fill = frame.fill});
    canvas.path(half_ellipse(lid, 1), stroke, 0);
  }

  void draw_wide_store(const Store& store) {
    const Rect rect = places_.stores.emplace_back(slots_.at(slot::kStores));
    sheet_.add(store.id, rect, store.pointers, [&](scene::Canvas& canvas) { draw_frame(canvas, store.frame, rect); });
    const float half = slot::store_half(sheet_, rect.w);
    draw_plates(sheet_, store.top, {rect.center().x - half, rect.y, half, rect.h});
    draw_plates(sheet_, store.bottom, {rect.center().x, rect.y, half, rect.h});
  }

  void draw_stores() {
    const Rect column = slots_.at(slot::kStores);
    // Each has a fixed share of the height if that is enough, so that it stays in place while its content changes.
    flex::Node tree = slot::stores_tree(sheet_, stage_.stores, column.w);
    const auto count = static_cast<float>(tree.children.size());
    for (flex::Node& store : tree.children) store.height.preferred = (column.h - tree.gap * (count - 1)) / count;
    const flex::Solution places = flex::solve(tree, column);
    for (const Store& store : stage_.stores) {
      const Rect rect = places.at(store.id);
      places_.stores.push_back(rect);
      sheet_.add(store.id, rect, store.pointers, [&](scene::Canvas& canvas) {
        if (store.is_cylinder) return draw_cylinder(canvas, store.frame, rect);
        draw_frame(canvas, store.frame, rect);
        if (!store.feeds_next) return;
        canvas.line({rect.center().x, rect.bottom()}, {rect.center().x, rect.bottom() + 2 * kArrowEm * u_},
                    {ink_of(Role::kTextDim), kWireEm * u_}, kArrowEm * u_);
      });
      const scene::Size padding = slot::store_padding(sheet_, store);
      const float top = rect.y + padding.h * (store.is_cylinder ? 2.3F : 1.0F);
      Rect inner = {rect.x + padding.w, top, rect.w - 2 * padding.w, 0};
      inner.h = height_of(sheet_, store.top, inner.w);
      draw_plates(sheet_, store.top, inner);
      // The value is in the middle of what the top leaves.
      draw_plates(sheet_, store.bottom, {inner.x, inner.bottom(), inner.w, rect.bottom() - padding.h - inner.bottom()});
    }
  }

  void draw_row(size_t index) {
    const Row& row = stage_.rows[index];
    std::vector<Rect>& nodes = places_.nodes.emplace_back();
    for (size_t lock = 0; lock < row.nodes.size(); ++lock)
      nodes.push_back(draw_plates(sheet_, row.nodes[lock], cell(slot::lock(lock), index)));
    places_.cards.push_back(draw_plates(sheet_, row.card, cell(slot::kCards, index)));
    if (stage_.has_write_column) draw_plates(sheet_, row.writes, cell(slot::kWrites, index));
  }

  void draw_wire_labels(size_t index) {
    const Row& row = stage_.rows[index];
    if (row.above_wire.empty() && row.below_wire.empty()) return;
    const Rect area = slot::wire_labels(sheet_, cell(slot::kWire, index));
    const float clearance = sheet_.down(kWireClearanceEm);
    const float above = height_of(sheet_, row.above_wire, area.w);
    draw_plates(sheet_, row.above_wire, {area.x, area.center().y - clearance - above, area.w, above});
    draw_plates(sheet_, row.below_wire,
                {area.x, area.center().y + clearance, area.w, height_of(sheet_, row.below_wire, area.w)});
  }

  Sheet& sheet_;
  const Stage& stage_;
  const flex::Solution& slots_;
  StagePlaces places_;
  const float u_;
};

}  // namespace

void draw_stage(Sheet& sheet, const Stage& stage, const flex::Solution& slots) {
  StageDrawing(sheet, stage, slots).draw();
}

}  // namespace lockstep::views
