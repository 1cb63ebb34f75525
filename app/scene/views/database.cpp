#include "scene/views/database.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

using scene::Role;

struct ShownWrite {
  std::vector<std::string> pointers;
  std::string client;
  trace::EventData data;
  i18n::Key state;
  Role role = Role::kTextDim;
};

/// The last shown row of the ledger, or else a write that is on a shown link.
ShownWrite shown_write(const Sheet& sheet) {
  ShownWrite write;
  for (const auto& [number, row] : sheet.moment.snapshot.ledger) {
    const std::string pointer = "/ledger/" + number;
    if (!sheet.shown.has(pointer)) continue;
    write = {{pointer, pointer + "/accepted", pointer + "/value"}, row.client, {}, "picture.write.accepted", Role::kOk};
    write.data.token = row.token;
    write.data.value = row.value;
    if (row.stale) write.state = "picture.write.stale", write.role = Role::kDanger;
    if (!row.accepted) write.state = "picture.write.rejected", write.role = Role::kWarn;
  }
  for (const auto& [number, message] : sheet.moment.snapshot.messages) {
    if (message.what != "write" || !sheet.shown.has("/links/" + message.link)) continue;
    write = {{"/links/" + message.link}, message.link.substr(0, message.link.find('>')), {}, "picture.write.arriving"};
    write.data.token = message.token;
    write.data.value = message.value;
  }
  return write;
}

void add_write(Sheet& sheet, const ShownWrite& write, scene::Rect database) {
  const float u = sheet.u;
  const scene::Rect rect = sheet.row(database.x - 0.5F * u, database.w + u, 5.2F, 4.4F);
  const scene::Ink hue = {Role::kIdentity, sheet.identity(write.client)};
  sheet.add(kWriteSprite, rect, write.pointers, [&](scene::Canvas& canvas) {
    canvas.box(rect, 0.5F * u, ink_of(Role::kCard), {hue, 0.1F * u});
    canvas.line({rect.center().x, rect.bottom()}, {rect.center().x, database.y}, {hue, 0.11F * u}, 0.5F * u);
    const auto line = [&](float top) { return scene::Rect{rect.x, rect.y + top * u, rect.w, 1.35F * u}; };
    canvas.text(line(0.15F), sheet.say("picture.write.from", write.client), centered(sheet.small, hue));
    canvas.text(line(1.5F), write_words(sheet.shown, write.data, sheet.look.language), centered(sheet.bold));
    canvas.text(line(2.85F), sheet.say(write.state), centered(sheet.small, ink_of(write.role)));
  });
}

}  // namespace

std::string write_words(const Shown& shown, const trace::EventData& write, i18n::Language language) {
  const bool has_tokens = std::any_of(shown.pointers.begin(), shown.pointers.end(), [](const std::string& pointer) {
    return pointer.ends_with("/token") || pointer.ends_with("/token_max");
  });
  const std::string words = i18n::tr(language, "picture.write.value", write.value);
  return has_tokens && write.token >= 0 ? words + " · " + i18n::tr(language, "picture.token", write.token) : words;
}

void add_database(Sheet& sheet, scene::Rect rect) {
  const scenario::ResourceSpec& spec = sheet.scenario().resource;
  const std::string pointer = "/resources/" + spec.id;
  const trace::ResourceRow* row = trace::find(sheet.moment.snapshot.resources, spec.id);
  if (row == nullptr || !sheet.shown.has(pointer)) return;
  const float u = sheet.u;
  const bool has_rule = sheet.shown.has(pointer + "/rule");
  std::vector<std::string> pointers = {pointer, pointer + "/value"};
  if (has_rule) pointers.push_back(pointer + "/rule");
  sheet.add("resource/" + spec.id, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    const bool is_wrong = !sheet.shown.damage.empty();
    const scene::Stroke frame = {ink_of(is_wrong ? Role::kDanger : Role::kLine), 0.08F * u};
    canvas.box(rect, 1.1F * u, ink_of(is_wrong ? Role::kDangerWash : Role::kPanel), frame);
    const scene::Rect lid = {rect.x, rect.y, rect.w, (has_rule ? 3.2F : 2.2F) * u};
    canvas.box(lid, 1.1F * u, ink_of(Role::kCard), frame);
    canvas.text({lid.x, lid.y, lid.w, 2.1F * u}, sheet.say("picture.database"),
                centered(sheet.bold, ink_of(Role::kTextDim)));
    canvas.text({rect.x, rect.y + (has_rule ? 4.2F : 3.9F) * u, rect.w, 3.2F * u}, std::to_string(row->value),
                centered(sheet.large, ink_of(is_wrong ? Role::kDanger : Role::kText)));
    canvas.text({rect.x, rect.y + (has_rule ? 3.25F : 2.5F) * u, rect.w, 1.4F * u}, spec.label.in(sheet.look.language),
                centered(sheet.small, ink_of(Role::kTextDim)));
    if (!has_rule) return;
    const bool checks = row->rule != scenario::RegisterRule::kNone;
    canvas.text({lid.x, lid.y + 1.6F * u, lid.w, 1.4F * u},
                sheet.say(checks ? "picture.rule.checks" : "picture.rule.none"),
                centered(sheet.small, ink_of(checks ? Role::kOk : Role::kWarn)));
  });
  if (sheet.shown.has(pointer + "/token_max") && row->token_max >= 0) {
    sheet.label("highest token", {rect.x - 0.5F * u, rect.bottom() + 0.2F * u, rect.w + u, 1.5F * u},
                sheet.say("picture.highest_token", row->token_max), centered(sheet.bold), {pointer + "/token_max"});
  }
  if (const ShownWrite write = shown_write(sheet); !write.pointers.empty()) add_write(sheet, write, rect);
}

}  // namespace lockstep::views
