#include "scene/views/znodes.h"

#include <algorithm>
#include <utility>

#include "trace/conditions.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// Digits, or a short value such as "1O0" that begins with one and has capital letters. It may be drawn large.
bool looks_like_number(const std::string& data) {
  constexpr size_t kLongestMixed = 4;
  if (data.find_first_not_of("-0123456789") == std::string::npos) return true;
  const auto is_digit_or_capital = [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z'); };
  return data.size() <= kLongestMixed && data.front() >= '0' && data.front() <= '9' &&
         std::all_of(data.begin(), data.end(), is_digit_or_capital);
}

/// Amber for data that only looks like a number.
scene::Role data_role(const std::string& data) {
  const bool has_letter = data.find_first_not_of("-0123456789") != std::string::npos;
  return has_letter && looks_like_number(data) ? scene::Role::kWarn : scene::Role::kText;
}

Span data_span(const Sheet& sheet, const std::string& data) {
  constexpr size_t kLargeDataMax = 6;
  const Role role = sheet.shown.should_be ? Role::kDanger : data_role(data);
  const bool is_large = sheet.is_tall() && !data.empty() && data.size() <= kLargeDataMax && looks_like_number(data);
  return is_large ? text_span(data, role, Type::kLarge) : text_span("= " + data, role, Type::kBold);
}

Span field_span(const Sheet& sheet, const trace::ZnodeRow& node, const std::string& pointer) {
  const std::string name = pointer.substr(pointer.rfind('/') + 1);
  if (name == "data") return data_span(sheet, node.data);
  if (name == "owner") return text_span(sheet.say(node.owner.empty() ? "scene.persistent" : "scene.ephemeral"));
  if (name == "counter") {  // cversion counts creates and deletes, and the counter only creates.
    const int64_t changes = static_cast<uint32_t>(node.stat.cversion);
    return text_span(sheet.say("picture.node.counter", (changes + node.stat.num_children) / 2));
  }
  return text_span(name + " " +
                   trace::to_text(trace::value_at(sheet.moment.snapshot, sheet.moment.run.lock_path(), pointer)));
}

}  // namespace

bool names_znode(const VisibleItems& shown, const std::string& path) {
  return shown.has(pointer_of_znode(path)) || shown.has_any(pointer_of_znode(path) + "/");
}

std::vector<std::string> named_znodes(const Sheet& sheet, const ShownQueue& queue) {
  std::vector<std::string> paths;
  if (!sheet.shown.has_any("/znodes/")) return paths;
  for (const auto& [path, node] : sheet.moment.snapshot.znodes) {
    const auto is_same = [&, &path = path](const QueueNode& queued) { return queued.path == path; };
    if (names_znode(sheet.shown, path) && std::none_of(queue.nodes.begin(), queue.nodes.end(), is_same))
      paths.push_back(path);
  }
  return paths;
}

Plates field_plates(const Sheet& sheet, const std::string& path) {
  const trace::ZnodeRow* node = trace::find(sheet.moment.snapshot.znodes, path);
  Plates fields;
  for (const std::string& pointer : sheet.shown.pointers) {
    if (node == nullptr || !pointer.starts_with(pointer_of_znode(path) + "/")) continue;
    const Span words = field_span(sheet, *node, pointer);
    const bool is_wrong = words.ink.role == Role::kDanger;
    fields.push_back({.id = region_id(ThingKind::kField, pointer.substr(1)),
                      .pointers = {pointer},
                      .frame = Frame{.fill = ink_of(is_wrong ? Role::kDangerWash : Role::kPanel),
                                     .ink = ink_of(is_wrong ? Role::kDanger : Role::kAccent),
                                     .is_label = true},
                      .lines = {{words}},
                      .hugs = true});
  }
  return fields;
}

Plate znode_plate(const Sheet& sheet, const std::string& path, const std::string& name) {
  return {.id = region_id(ThingKind::kZnode, path),
          .pointers = {pointer_of_znode(path)},
          .frame = Frame{.ink = ink_of(Role::kTextDim)},
          .lines = {{text_span(name, Role::kText, Type::kMono)}},
          .align = scene::Align::kCenter,
          .parts = field_plates(sheet, path)};
}

}  // namespace lockstep::views
