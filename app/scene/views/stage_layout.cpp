// The stage as a tree: its columns from left to right, and the clients' rows.
#include <algorithm>
#include <map>

#include "scene/views/layout.h"
#include "scene/views/stage_slots.h"

namespace lockstep::views {
namespace {

/// Builds the tree of one stage.
class StageTree {
 public:
  StageTree(const Sheet& sheet, const Stage& stage, const flex::Solution* widths)
      : sheet_(sheet), stage_(stage), widths_(widths), u_(sheet.u) {}

  flex::Node build() const {
    flex::Node root = {.id = slot::kStage, .height = {.grow = 1}, .direction = flex::Direction::kRow};
    const float header = header_height();
    if (stage_.service) root.children.push_back(service_node(*stage_.service, header));
    if (stage_.service && has_cards()) {
      if (stage_.service->has_servers) root.children.push_back(spacer(slot::kCurves, kCurvesEm, kWidestCurvesEm));
      root.children.push_back(wire_node());
    }
    if (!stage_.rows.empty() || !stage_.counters.empty()) root.children.push_back(cards_node(header));
    if (stage_.has_write_column) {
      root.children.push_back(spacer("", {kLeadEm, kLeadEm, kLeadEm}, kWidestStemEm));
      root.children.push_back(plates_node(slot::kWrites, widest(&Row::writes), kWriteWidthEm * u_, kWidestWriteEm));
    }
    if (!stage_.stores.empty()) {
      root.children.push_back(spacer(slot::kApproach, kApproachEm, stage_.service ? kWidestStemEm : kWidestWireEm));
      root.children.push_back(stores_node());
    }
    return root;
  }

 private:
  float width_of(const std::string& id) const { return widths_->at(id).w; }
  bool has_cards() const {
    return std::any_of(stage_.rows.begin(), stage_.rows.end(), [](const Row& row) { return !row.card.empty(); });
  }

  static Widths wider(Widths one, Widths other) {
    return {std::max(one.least, other.least), std::max(one.natural, other.natural)};
  }
  Widths widest(Plates Row::* cell) const {
    Widths all;
    for (const Row& row : stage_.rows) all = wider(all, widths_of(sheet_, row.*cell));
    return all;
  }

  flex::Node spacer(std::string id, const ByDensity& least_em, float most_em) const {
    return {std::move(id), {.least = sheet_.across(least_em), .grow = 1, .most = most_em * u_}};
  }

  flex::Node inset_node(const ByDensity& em) const { return {.width = flex::fixed(sheet_.across(em))}; }

  /// In a run that plays on, a column must not change with every word in it.
  flex::Node plates_node(std::string id, Widths widths, float usual, float most_em) const {
    return {std::move(id),
            {std::max(usual, widths.least), sheet_.shown.is_steady ? usual : widths.natural, 1, most_em * u_}};
  }

  /// It grows with the largest number of watches on one node.
  flex::Node gutter_node(const std::string& column) const {
    std::map<std::string, int> watchers;
    int most = 1;
    for (const Watch& watch : stage_.service->watches) {
      if (!watch.to.empty()) most = std::max(most, ++watchers[watch.to]);
    }
    const bool is_unused = stage_.service->locks > 1 && stage_.service->watches.empty() && !sheet_.is_wide();
    const float least = sheet_.across(is_unused ? kSpanGapEm : kGutterEm);
    const float fan = kFanPerWatchEm * u_ * static_cast<float>(most - 1);
    return {slot::gutter(column), {least + fan / 4, least + fan, 0, least + fan}};
  }

  flex::Node list_node(size_t index, float header) const {
    const PlateList& list = stage_.service->lists[index];
    Widths widths;
    bool has_servers = false;
    for (const PlateList::Entry& entry : list.entries) {
      const float indent = slot::kTreeIndentEm * u_ * static_cast<float>(entry.depth);
      const Widths own = widths_of(sheet_, entry.plate);
      widths = wider(widths, {own.least + indent, own.natural + indent});
      has_servers = has_servers || entry.is_server;
    }
    const float usual = has_servers ? sheet_.across(kServerWidthEm) : 0;
    const bool is_only_list = stage_.service->lists.size() == 1;
    flex::Node node = plates_node(slot::list(index), widths, usual, is_only_list ? kWidestListEm : kWidestNodeEm);
    if (!stage_.service->has_servers) node.width.most = std::max(widths.natural, sheet_.across(kStoreWidthEm));
    if (has_servers)
      node.width.preferred = std::max(node.width.preferred, std::min(widths.natural, kWidestNodeEm * u_));
    if (widths_ != nullptr)
      node.height.least = header + flex::least_size(slot::list_tree(sheet_, list, width_of(node.id))).h;
    return node;
  }

  flex::Node service_node(const Service& service, float header) const {
    const Widths title = widths_of(sheet_, service.title);
    const float around = -slot::title(sheet_, {}).w;
    flex::Node node = {slot::kService, {title.least + around, title.natural + around}, {}, flex::Direction::kRow};
    // A tree or a single lock stands in the middle.
    const bool is_centered = !service.has_servers && !service.lists.empty();
    node.children.push_back(is_centered ? spacer("", kStemEm, kWidestStemEm) : inset_node(kInsetEm));
    for (size_t index = 0; index < service.lists.size(); ++index) {
      if (service.lists[index].has_gutter) node.children.push_back(gutter_node(slot::list(index)));
      node.children.push_back(list_node(index, header));
    }
    for (size_t lock = 0; lock < service.locks; ++lock) {
      Widths widths;
      for (const Row& row : stage_.rows) widths = wider(widths, widths_of(sheet_, row.nodes[lock]));
      node.children.push_back(gutter_node(slot::lock(lock)));
      node.children.push_back(plates_node(slot::lock(lock), widths, 0, kWidestNodeEm));
    }
    if (service.is_watched_from_right) node.children.push_back(spacer(slot::kReach, kCurvesEm, kWidestStemEm));
    if (service.has_servers) {
      node.children.push_back(inset_node(sheet_.is_wide() ? kStemEm : kInsetEm));
    } else {
      node.children.push_back(spacer("", kStemEm, kWidestStemEm));
    }
    float most = 0;
    for (const flex::Node& child : node.children) {
      most += std::max(child.width.most, child.width.least);
      node.width.grow += child.width.grow;
    }
    if (has_cards() || !stage_.stores.empty()) node.width.most = std::max(most, node.width.preferred);
    return node;
  }

  flex::Node wire_node() const {
    const Widths labels = wider(widest(&Row::above_wire), widest(&Row::below_wire));
    const float around = -slot::wire_labels(sheet_, {}).w;
    const float bare_em = stage_.service->has_servers ? kWireColumnEm.roomy : kWidestBareWireEm;
    const Widths widths = labels.least > 0 ? Widths{labels.least + around, labels.natural + around} : Widths{};
    flex::Node node = plates_node(slot::kWire, widths, sheet_.across(kWireColumnEm),
                                  std::clamp(widths.natural / u_, bare_em, kWidestWireEm));
    node.width.preferred = std::max(node.width.preferred, std::min(widths.natural, kWidestBareWireEm * u_));
    return node;
  }

  float header_height() const {
    if (widths_ == nullptr) return 0;
    float height = 0;
    if (stage_.service) {
      height = height_of(sheet_, stage_.service->title, slot::title(sheet_, widths_->at(slot::kService)).w) +
               sheet_.down(kPaddingDownEm) + sheet_.down(kPartGapEm);
    }
    if (!stage_.counters.empty())
      height = std::max(height, height_of(sheet_, stage_.counters, slot::counters(*widths_).w));
    return height;
  }

  float row_height(const Row& row) const {
    float height = height_of(sheet_, row.card, width_of(slot::kCards));
    for (size_t lock = 0; lock < row.nodes.size(); ++lock)
      height = std::max(height, height_of(sheet_, row.nodes[lock], width_of(slot::lock(lock))));
    if (stage_.has_write_column) height = std::max(height, height_of(sheet_, row.writes, width_of(slot::kWrites)));
    for (const Plates* labels : {&row.above_wire, &row.below_wire}) {
      if (labels->empty()) continue;
      const float own = height_of(sheet_, *labels, slot::wire_labels(sheet_, widths_->at(slot::kWire)).w);
      height = std::max(height, 2 * (sheet_.down(kWireClearanceEm) + own) - sheet_.down(kRowGapEm));
    }
    if (!row.client.empty()) height = std::max(height, 2 * kRingRadiusEm * u_);
    return height + sheet_.down(kRowGapEm);
  }

  /// The rows have the same height if there is room for that.
  flex::Node cards_node(float header) const {
    const bool is_alone = !stage_.service && stage_.stores.empty();
    const Widths widths = wider(widest(&Row::card), {widths_of(sheet_, stage_.counters).least});
    const float usual = has_cards() ? sheet_.across(kCardWidthEm) : 0;
    flex::Node node = plates_node(slot::kCards, widths, usual, is_alone ? kWidestListEm : kWidestCardEm);
    if (!has_cards()) node.width = {widths.least, widths_of(sheet_, stage_.counters).natural};
    if (has_cards() && !sheet_.is_tall()) node.width.preferred = std::max(node.width.preferred, kOneLineCardEm * u_);
    node.children.push_back({slot::kHeader, {}, flex::fixed(header)});
    float tallest = 0;
    for (size_t index = 0; index < stage_.rows.size(); ++index) {
      const Row& row = stage_.rows[index];
      const float height = widths_ == nullptr ? 0 : row_height(row);
      node.children.push_back({slot::row(index, stage_.rows.size()), {}, {height, 0, row.is_heading ? 0.0F : 1.0F}});
      if (!row.is_heading) tallest = std::max(tallest, height);
    }
    for (flex::Node& row : node.children) {
      if (row.height.grow > 0) row.height.preferred = tallest;
    }
    node.children.push_back({.height = {sheet_.down(kRowGapEm) / 2, 0, stage_.rows.empty() ? 1.0F : 0.0F}});
    return node;
  }

  flex::Node stores_node() const {
    Widths widths;
    for (const Store& store : stage_.stores) {
      const Widths own = wider(widths_of(sheet_, store.top), widths_of(sheet_, store.bottom));
      const float around = 2 * slot::store_padding(sheet_, store).w;
      widths = wider(widths, {own.least + around, own.natural + around});
    }
    const float most_em = stage_.service ? kWidestStoreEm : kWidestCardEm;
    flex::Node node = plates_node(slot::kStores, widths, sheet_.across(kStoreWidthEm), most_em);
    if (widths_ != nullptr)
      node.height.least = flex::least_size(slot::stores_tree(sheet_, stage_.stores, width_of(slot::kStores))).h;
    return node;
  }

  const Sheet& sheet_;
  const Stage& stage_;
  const flex::Solution* widths_;
  const float u_;
};

}  // namespace

flex::Node stage_tree(const Sheet& sheet, const Stage& stage, const flex::Solution* widths) {
  return StageTree(sheet, stage, widths).build();
}

flex::Node slot::list_tree(const Sheet& sheet, const PlateList& list, float width) {
  constexpr float kWidestGapEm = 1.6F;
  flex::Node node = {.padding = {0, sheet.down(kRowGapEm) / 4}};
  float tallest = 0;
  for (const PlateList::Entry& entry : list.entries) {
    const float indent = kTreeIndentEm * sheet.u * static_cast<float>(entry.depth);
    const float height = height_of(sheet, entry.plate, width - indent) + sheet.down(kRowGapEm);
    flex::Node& own = node.children.emplace_back(flex::Node{std::to_string(node.children.size()), {}, {height, 0, 1}});
    if (entry.is_server) tallest = std::max(tallest, height);
    if (!entry.is_server) own.height.most = height + (entry.plate.frame ? kWidestGapEm * sheet.u : 0);
  }
  // Servers have the same height, so that each is level with a client if there are as many.
  for (size_t index = 0; index < list.entries.size(); ++index) {
    if (list.entries[index].is_server) node.children[index].height.preferred = tallest;
  }
  return node;
}

scene::Size slot::store_padding(const Sheet& sheet, const Store& store) {
  return {sheet.across(kPaddingAcrossEm), sheet.down(store.is_cylinder ? kCylinderCapEm : kPaddingDownEm)};
}

flex::Node slot::stores_tree(const Sheet& sheet, const std::vector<Store>& stores, float width) {
  const bool has_arrow = stores.front().feeds_next;
  flex::Node node = {.gap = has_arrow ? 2 * kArrowEm * sheet.u : 2 * sheet.down(kRowGapEm)};
  for (const Store& store : stores) {
    const scene::Size padding = store_padding(sheet, store);
    const float inner = width - 2 * padding.w;
    const float height = height_of(sheet, store.top, inner) + height_of(sheet, store.bottom, inner) +
                         sheet.down(kPartGapEm) + padding.h * (store.is_cylinder ? 3.5F : 2.0F);
    node.children.push_back({store.id, {}, {height, 0, 1}});
  }
  return node;
}

}  // namespace lockstep::views
