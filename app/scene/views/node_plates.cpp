// What a node of the queue says: its name, and its role or its owner.
#include <utility>

#include "scene/stage/stage_history.h"
#include "scene/views/parts.h"
#include "scene/views/queue.h"
#include "trace/facts.h"
#include "trace/formats/text.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// Its client has given up, or has queued again, and has left it in the queue.
bool is_abandoned(const Sheet& sheet, const QueueNode& node) {
  const trace::ClientRow* row = trace::find(sheet.moment.snapshot.clients, node.client);
  if (row == nullptr || node.deleted || sheet.shown.asks) return false;
  const bool has_newer_node = sheet.moment.snapshot.znodes.contains(row->node) &&
                              zk::parent_of(row->node) == zk::parent_of(node.path) &&
                              trace::ShorterFirst()(node_number(node.path), node_number(row->node));
  if (has_newer_node && !node.holds && row->call_site != trace::CallSite::kSecondAcquire) return true;
  return row->belief == trace::Belief::kTimedOut || row->belief == trace::Belief::kCancelled ||
         row->belief == trace::Belief::kFailed;
}

/// All nodes of a picture are shortened alike. A tree, which introduces them, spells them out for longer.
Span node_name(const Sheet& sheet, const QueueNode& node) {
  std::string guid = sheet.shown.has("/clients/" + node.client + "/guid") ? scene::short_guid(node.path) : "";
  if (!guid.empty()) guid += "-";
  Density density = sheet.densities.width;
  if (sheet.shown.view == Kind::kTree && density == Density::kCompact) density = Density::kRoomy;
  std::string name = trace::short_name(node.path);
  if (density == Density::kCompact) name = abridged_name(node.path);
  // Other libraries put a long random prefix before the name.
  const size_t usual = name.rfind("lock");
  if (node.is_outside && usual != std::string::npos && usual > 0) name.replace(0, usual, "…");
  if (density == Density::kFolded && !node_number(node.path).empty()) name = "#" + node_number(node.path);
  return {.kind = Span::Kind::kNodeName,
          .text = guid + name,
          .type = Type::kMono,
          .ink = ink_of(node.deleted ? Role::kTextDim : Role::kText),
          .is_struck = node.deleted};
}

/// "czxid 6", if that is where its owner's shown token comes from.
std::string czxid_words(const Sheet& sheet, const QueueNode& node) {
  const trace::ClientRow* client = trace::find(sheet.moment.snapshot.clients, node.client);
  const trace::ZnodeRow* row = trace::find(sheet.moment.snapshot.znodes, node.path);
  const bool is_token = client != nullptr && row != nullptr && client->token == row->stat.czxid &&
                        sheet.shown.has("/clients/" + node.client + "/token") && !sheet.shown.withholds("/czxids");
  return is_token ? "czxid " + std::to_string(client->token) : "";
}

/// What is said of a node beside its name, and whether a low picture can do without it.
struct NodeRole {
  Span span;
  bool is_optional = true;
};

NodeRole role_of(const Sheet& sheet, const QueueNode& node, const std::string& watch_words) {
  const auto in_hue = [&](std::string words, std::string brief) {
    return Span{
        .text = std::move(words), .type = Type::kSmallBold, .ink = sheet.hue(node.client), .brief = std::move(brief)};
  };
  if (node.is_outside && node.is_first) {
    return {text_span(sheet.say("picture.node.outside_holds"), Role::kText, Type::kSmallBold,
                      sheet.say("picture.node.outside_holds_brief")),
            false};
  }
  if (node.is_outside) {
    return {text_span(sheet.say("picture.node.outside"), Role::kText, Type::kSmall,
                      sheet.say("picture.node.outside_brief")),
            false};
  }
  if (const std::string czxid = czxid_words(sheet, node); !czxid.empty()) return {in_hue(czxid, {}), false};
  if (node.deleted) return {text_span(sheet.say("picture.node.deleted"), Role::kTextDim)};
  if (is_abandoned(sheet, node)) return {text_span(sheet.say("picture.node.abandoned"), Role::kWarn), false};
  const bool names_place = sheet.shown.has("/clients/" + node.client + "/place");
  const std::string first = sheet.say("picture.node.first");
  if (node.is_first && node.holds) return {in_hue(sheet.say("picture.node.first_holder"), first), !names_place};
  if (node.is_first && names_place) return {in_hue(first, {}), false};
  if (node.holds) return {in_hue(sheet.say("picture.node.holder"), {})};
  return {in_hue(sheet.is_wide() ? watch_words : "", {})};
}

Plate stack_plate(const Sheet& sheet, std::string id, size_t count, i18n::Key noun) {
  const std::string number = "+" + std::to_string(count);
  return {.id = std::move(id),
          .frame = Frame{ink_of(Role::kCard), ink_of(Role::kTextDim), kOutlineEm, scene::LineStyle::kDotted},
          .lines = {{text_span(number + " " + sheet.say(noun, count), Role::kTextDim, Type::kSmallBold, number)}},
          .align = scene::Align::kCenter};
}

}  // namespace

Frame node_frame(scene::Ink hue, bool holds) {
  if (holds) return {{Role::kIdentityWash, hue.identity}, hue, kStrongOutlineEm};
  return {ink_of(Role::kCard), {hue.role, hue.identity, kImplicitOpacity}};
}

Plate node_plate(const Sheet& sheet, const QueueNode& node, NodePlace place, const std::string& watch_words) {
  const std::string pointer = "/clients/" + node.client;
  Plate plate = {.id = region_id(ThingKind::kZnode, node.path),
                 .pointers = {pointer + "/node", pointer + "/place", pointer_of_znode(node.path)},
                 .frame = node_frame(sheet.hue(node.client), node.holds),
                 .lines = {{node_name(sheet, node)}},
                 .align = scene::Align::kCenter};
  if (!sheet.shown.has_node(node.client) || node.is_outside) plate.pointers.clear();
  if (node.is_outside) plate.frame = Frame{.ink = ink_of(Role::kTextDim)};
  if (node.is_outside && node.is_first) plate.frame = Frame{.ink = ink_of(Role::kText), .stroke_em = kStrongOutlineEm};
  if (node.deleted)
    plate.frame = Frame{ink_of(Role::kPanel), ink_of(Role::kTextDim), kOutlineEm, scene::LineStyle::kDashed};
  if (is_abandoned(sheet, node)) plate.frame->fill = ink_of(Role::kWarnWash);
  const NodeRole role = role_of(sheet, node, watch_words);
  const bool has_role = !role.span.text.empty() && (sheet.is_tall() || !role.is_optional);
  if (has_role) plate.lines.push_back({role.span});
  if (!has_role && node.deleted && sheet.is_wide()) plate.lines.back().push_back(role.span);
  if (place == NodePlace::kApart && !node.is_outside) {
    Line& line = sheet.is_tall() && !has_role && sheet.shown.view != Kind::kTree ? plate.lines.emplace_back()
                                                                                 : plate.lines.back();
    line.insert(line.begin(), name_span(sheet, node.client));
  }
  return plate;
}

Plate model_lock_plate(const Sheet& sheet) {
  const std::vector<std::string>& holders = sheet.truth().holders;
  Plate plate = {
      .id = region_id(ThingKind::kModelLock),
      .frame = Frame{.ink = ink_of(Role::kTextDim), .style = scene::LineStyle::kDashed},
      .lines = {{text_span(sheet.shown.terms->lock)}, {text_span(sheet.say("picture.model.free"), Role::kTextDim)}},
      .align = scene::Align::kCenter};
  if (holders.empty()) return plate;
  plate.frame = node_frame(sheet.hue(holders.front()), true);
  plate.lines.back() = {name_span(sheet, holders.front()), text_span(sheet.say("picture.node.holder"))};
  return plate;
}

Plate folded_nodes_plate(const Sheet& sheet, const QueueFold& fold) {
  Plate plate = stack_plate(sheet, region_id(ThingKind::kFoldedClients, "nodes", std::to_string(fold.place)),
                            fold.paths.size(), "picture.fold.nodes");
  plate.pointers.reserve(fold.paths.size());
  for (const std::string& path : fold.paths) plate.pointers.push_back(pointer_of_znode(path));
  return plate;
}

Plate folded_clients_plate(const Sheet& sheet, size_t count, size_t number) {
  return stack_plate(sheet, region_id(ThingKind::kFoldedClients, "clients", number == 0 ? "" : std::to_string(number)),
                     count, "picture.fold.clients");
}

}  // namespace lockstep::views
