// The stage of a phone with up to two clients: the service at the top, a column for each client, and the resource.
#include <algorithm>

#include "scene/views/layout.h"
#include "scene/views/stage_slots.h"

namespace lockstep::views {
namespace {

/// An empty band for wires.
flex::Node wire_band(const Sheet& sheet, std::string id, float least_em, float most_em) {
  return {std::move(id), {}, {.least = least_em * sheet.u, .grow = 1, .most = most_em * sheet.u}};
}

flex::Node upright_service(const Sheet& sheet, const Stage& stage, const flex::Solution* widths) {
  const Service& service = *stage.service;
  const float around = -slot::title(sheet, {}).w;
  flex::Node title = {.width = {widths_of(sheet, service.title).least + around}};
  flex::Node nodes = {slot::lock(0)};
  if (widths != nullptr) {
    const float wide = slot::title(sheet, widths->at(slot::kService)).w;
    title.height.least = height_of(sheet, service.title, wide) + sheet.down(kPaddingDownEm);
    const float column = widths->at(slot::row(0, stage.rows.size())).w;
    for (const Row& row : stage.rows)
      nodes.height.least = std::max(nodes.height.least, height_of(sheet, row.nodes.front(), column));
  }
  return {.id = slot::kService,
          .children = {title,
                       {slot::gutter(slot::lock(0)), {}, flex::fixed(kUprightGutterEm * sheet.u)},
                       nodes,
                       {.height = flex::fixed(kStemEm.compact * sheet.u)}}};
}

/// The columns have the same width.
flex::Node upright_cards(const Sheet& sheet, const Stage& stage, const flex::Solution* widths) {
  const float inset = sheet.across(kInsetEm);
  flex::Node node = {.id = slot::kCards, .direction = flex::Direction::kRow, .padding = {inset, 0}, .gap = inset};
  float least = 0;
  for (const Row& row : stage.rows) {
    least = std::max(least, widths_of(sheet, row.card).least);
    for (const Plates& nodes : row.nodes) least = std::max(least, widths_of(sheet, nodes).least);
  }
  for (size_t index = 0; index < stage.rows.size(); ++index) {
    flex::Node& column = node.children.emplace_back(
        flex::Node{slot::row(index, stage.rows.size()), {.least = least, .grow = 1, .most = kWidestCardEm * sheet.u}});
    if (widths != nullptr) column.height.least = height_of(sheet, stage.rows[index].card, widths->at(column.id).w);
  }
  return node;
}

flex::Node upright_store(const Sheet& sheet, const Store& store, const flex::Solution* widths) {
  const float least = std::max(widths_of(sheet, store.top).least, widths_of(sheet, store.bottom).least);
  flex::Node node = {
      slot::kStores, {2 * (least - slot::store_half(sheet, 0))}, {.grow = 1, .most = kStoreWidthEm.roomy * sheet.u}};
  if (widths == nullptr) return node;
  const float half = slot::store_half(sheet, widths->at(slot::kStores).w);
  node.height.least = std::max(height_of(sheet, store.top, half), height_of(sheet, store.bottom, half)) +
                      2 * sheet.down(kPaddingDownEm);
  return node;
}

}  // namespace

float slot::store_half(const Sheet& sheet, float width) { return width / 2 - sheet.across(kPaddingAcrossEm); }

bool can_stand_upright(const Sheet& sheet, const Stage& stage) {
  const auto is_client = [](const Row& row) { return !row.client.empty(); };
  const bool has_plain_service = !stage.service || (stage.service->locks == 1 && stage.service->lists.empty());
  return sheet.look.is_narrow() && has_plain_service && stage.counters.empty() && stage.stores.size() == 1 &&
         !stage.rows.empty() && std::max(stage.rows.size(), sheet.shown.cast.size()) <= kUprightClientsMax &&
         std::all_of(stage.rows.begin(), stage.rows.end(), is_client);
}

flex::Node upright_tree(const Sheet& sheet, const Stage& stage, const flex::Solution* widths) {
  flex::Node root = {.id = slot::kStage, .height = {.grow = 1}};
  if (stage.service) {
    root.children.push_back(upright_service(sheet, stage, widths));
    root.children.push_back(wire_band(sheet, slot::kWire, kWireColumnEm.folded, kWireColumnEm.roomy));
  }
  root.children.push_back(upright_cards(sheet, stage, widths));
  root.children.push_back(wire_band(sheet, slot::kApproach, kApproachEm.compact, kWidestStemEm));
  root.children.push_back(upright_store(sheet, stage.stores.front(), widths));
  return root;
}

}  // namespace lockstep::views
