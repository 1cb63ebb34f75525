#include "scene/views/database.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "scene/judged_writes.h"
#include "scene/views/parts.h"
#include "trace/damage.h"
#include "trace/facts.h"

namespace lockstep::views {
namespace {

using scene::Role;

constexpr float kFullDatabaseEm = 7;  // a lower one has less padding

bool shows_tokens(const VisibleItems& shown) {
  return shown.has_any("/", "/token") || shown.has_any("/", "/token_max");
}

struct ShownWrite {
  std::vector<std::string> pointers;
  std::string client;
  trace::EventData data;
  i18n::Key state;
  Role role = Role::kTextDim;
};

i18n::Key brief_write_state(i18n::Key state) {
  if (state == "picture.write.stale") return "picture.write.stale_brief";
  if (state == "picture.write.stale_read") return "picture.write.stale_read_brief";
  if (state == "picture.write.never_held") return "picture.write.never_held_brief";
  return state == "picture.write.delayed" ? "picture.write.delayed_brief" : state;
}

i18n::Key stale_write_state(scene::Staleness staleness) {
  switch (staleness) {
    case scene::Staleness::kNeverHeld: return "picture.write.never_held";
    case scene::Staleness::kReleasedEarly: return "picture.write.released_early";
    case scene::Staleness::kStaleRead: return "picture.write.stale_read";
    case scene::Staleness::kLostLock: break;
  }
  return "picture.write.stale";
}

/// The shown rows of the ledger, and then a write on each shown link.
std::vector<ShownWrite> shown_writes(const Sheet& sheet) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  std::vector<ShownWrite> writes;
  int64_t count = 0;
  for (const auto& [number, row] : snapshot.ledger) {
    ++count;
    const std::string pointer = "/ledger/" + number;
    if (!sheet.shown.has(pointer)) continue;
    ShownWrite write = {
        {pointer, pointer + "/accepted", pointer + "/value"}, row.client, {}, "picture.write.accepted", Role::kOk};
    write.data.token = row.token;
    write.data.value = row.value;
    const bool shows_damage =
        !sheet.shown.spares_data && sheet.shown.damages(pointer) && sheet.shown.damages("/resources/" + row.resource);
    const bool is_stale = row.stale && traits_in(sheet.moment.run, row.client).contends;
    // A write that looks like any other turns red only once the picture is about its damage.
    const bool is_noticed = is_stale || row.repeated || (shows_damage && count == std::ssize(snapshot.ledger));
    if (is_noticed && trace::damage_by(sheet.moment.run, row)) {
      write.role = Role::kDanger;
    } else if (is_stale || row.repeated) {
      write.role = Role::kWarn;
    }
    const int64_t verdict = scene::verdict_event(sheet.moment.run, count);
    if (is_stale) write.state = stale_write_state(scene::staleness_of(sheet.moment.run, verdict));
    if (row.repeated) write.state = "picture.write.repeated";
    if (!row.accepted) {
      write.state = "picture.write.rejected";
      write.role = Role::kWarn;
    }
    if (scene::is_forced(sheet.moment.run, verdict)) {
      write.state = row.accepted ? "picture.write.forced_accept" : "picture.write.forced_reject";
      if (sheet.shown.damages(pointer)) write.role = Role::kDanger;
    }
    if (shows_tokens(sheet.shown)) write.pointers.push_back(pointer + "/token");
    writes.push_back(std::move(write));
  }
  for (const auto& [number, message] : snapshot.messages) {
    const trace::LinkRow* link = trace::find(snapshot.links, message.link);
    if (link == nullptr || !is_write(message.what) || !sheet.shown.has("/links/" + message.link)) continue;
    ShownWrite write = {{"/links/" + message.link},
                        link->from,
                        {},
                        link->held || link->cut ? "picture.write.delayed" : "picture.write.arriving"};
    write.data.token = message.token;
    write.data.value = message.value;
    writes.push_back(std::move(write));
  }
  return writes;
}

/// Above the database, the oldest on top. A single write has three lines unless the picture is low, others two.
void add_writes(Sheet& sheet, const std::vector<ShownWrite>& writes, scene::Rect database) {
  const float u = sheet.u;
  const bool is_alone = writes.size() == 1 && !sheet.is_low();
  const float high = (is_alone ? 4.4F : 2.8F) * u;
  const bool is_beside = sheet.shown.database_is_alone;
  const float stack = (high + 0.3F * u) * static_cast<float>(writes.size());
  scene::Rect rect = {database.x - 0.7F * u, database.y - 0.3F * u - stack, database.w + 1.7F * u, high};
  if (is_beside)
    rect = {std::max(0.0F, database.x - 11.5F * u), database.center().y - stack / 2,
            std::min(rect.w, database.x - 0.8F * u), high};
  const auto is_too_wide = [&](const std::string& line) {
    return sheet.look.on_phone() && !is_beside && sheet.width(line, sheet.small) > database.w + 0.7F * u;
  };
  const auto words_of = [&](const ShownWrite& write) {
    std::string words = write_words(sheet.moment.run, sheet.shown, write.client, write.data, sheet.look.language);
    if (const std::string token = std::to_string(write.data.token); words.ends_with(token))
      words.replace(words.size() - token.size(), token.size(), brief_token(write.data.token, sheet.look));
    if (is_too_wide(words)) words.erase(0, words.find_first_of("+-0123456789"));  // the verb
    return words;
  };
  const auto state_of = [&](const ShownWrite& write) {
    const std::string whose = is_alone ? "" : write.client + ": ";
    const bool is_brief = is_too_wide(whose + sheet.say(write.state));
    return whose + sheet.say(is_brief ? brief_write_state(write.state) : write.state);
  };
  if (sheet.look.on_phone()) {  // As wide as its text.
    rect.w = database.w;
    for (const ShownWrite& write : writes) {
      for (const std::string& line : {words_of(write), state_of(write)})
        rect.w = std::max(rect.w, sheet.width(line, sheet.small) + 0.8F * u);
    }
    rect.x = is_beside ? database.x - 0.8F * u - rect.w
                       : std::min(database.center().x - rect.w / 2, sheet.look.size.w - rect.w - 0.1F * u);
  }
  for (const ShownWrite& write : writes) {
    const scene::Ink hue = {Role::kIdentity, sheet.identity(write.client)};
    const bool is_last = &write == &writes.back();
    const std::string words = words_of(write);
    sheet.add(
        kWriteSprite + (is_last ? "" : "/" + std::to_string(&write - writes.data())), rect, write.pointers,
        [&](scene::Canvas& canvas) {
          canvas.box(rect, 0.5F * u, ink_of(Role::kCard), {hue, 0.1F * u});
          const auto line = [&](float top) { return scene::Rect{rect.x, rect.y + top * u, rect.w, 1.35F * u}; };
          const scene::FontSize size = sheet.width(words, sheet.bold) < rect.w - 0.6F * u ? sheet.bold : sheet.small;
          canvas.text(line(is_alone ? 1.5F : 0.1F), words, centered(size));
          canvas.text(line(is_alone ? 2.85F : 1.35F), state_of(write), centered(sheet.small, ink_of(write.role)));
          if (is_alone)
            canvas.text(line(0.15F), sheet.say("picture.write.from", write.client), centered(sheet.small, hue));
          if (is_beside) {
            canvas.line({rect.right(), rect.center().y}, {database.x, rect.center().y}, {hue, 0.11F * u}, 0.5F * u);
          } else if (is_last) {
            canvas.line({rect.center().x, rect.bottom()}, {rect.center().x, database.y}, {hue, 0.11F * u}, 0.5F * u);
          }
        });
    rect.y += high + 0.3F * u;
  }
}

/// The value in large digits, below its label, or beside it if the picture is low.
void draw_stored_value(const Sheet& sheet, scene::Canvas& canvas, scene::Rect rect, const std::string& label,
                       const std::string& value, Role role) {
  const float u = sheet.u;
  auto [label_em, value_em] = rect.h < kFullDatabaseEm * u ? std::pair(1.9F, 2.8F) : std::pair(2.5F, 3.9F);
  if (sheet.shown.has_any("/resources/", "/rule")) {
    label_em = 3.25F;
    value_em = 4.2F;
  }
  scene::Rect label_rect = {rect.x, rect.y + label_em * u, rect.w, 1.4F * u};
  scene::Rect value_rect = {rect.x, rect.y + value_em * u, rect.w, 3.2F * u};
  const float label_width = sheet.width(label, sheet.small);
  const float value_width = sheet.width(value, sheet.large);
  const float gap = (rect.w - label_width - value_width) / 3;
  if (sheet.is_low() && !label.empty() && gap >= 0.2F * u) {
    label_rect = {rect.x + gap, value_rect.y - 0.6F * u, label_width, value_rect.h};
    value_rect = {label_rect.right() + gap, label_rect.y, value_width, value_rect.h};
  }
  canvas.text(value_rect, value, centered(sheet.large, ink_of(role)));
  canvas.text(label_rect, label, centered(sheet.small, ink_of(Role::kTextDim)));
}

i18n::Key rule_words(scenario::RegisterRule rule) {
  if (rule == scenario::RegisterRule::kNone) return "picture.rule.none";
  return rule == scenario::RegisterRule::kGreater ? "picture.rule.greater" : "picture.rule.checks";
}

void draw_cylinder(const Sheet& sheet, scene::Canvas& canvas, scene::Rect rect, float lid_height,
                   const std::string& name, bool is_wrong) {
  const float u = sheet.u;
  const float radius = (sheet.look.on_phone() ? 0.6F : 1.1F) * u;  // There its text reaches into the corners.
  const scene::Stroke frame = {ink_of(is_wrong ? Role::kDanger : Role::kLine), 0.08F * u};
  canvas.box(rect, radius, ink_of(is_wrong ? Role::kDangerWash : Role::kPanel), frame);
  canvas.box({rect.x, rect.y, rect.w, lid_height}, radius, ink_of(Role::kCard), frame);
  canvas.text({rect.x, rect.y, rect.w, 2.0F * u}, name, centered(sheet.bold, ink_of(Role::kTextDim)));
}

}  // namespace

std::string brief_token(int64_t token, const Look& look) {
  constexpr size_t kLongestDigits = 16;
  std::string text = std::to_string(token);
  if (!look.on_phone() || text.size() <= kLongestDigits) return text;
  text = fmt::format("{:.2e}", static_cast<double>(token));
  std::erase(text, '+');
  return text;
}

std::string write_words(const trace::Trace& run, const VisibleItems& shown, const std::string& client,
                        const trace::EventData& write, i18n::Language language) {
  const auto& clients = run.header().scenario.clients;
  const auto number = static_cast<size_t>(Sheet::identity_of(run, client));
  const bool adds =
      !clients.empty() && clients[std::min(number, clients.size() - 1)].job.sum == recipes::Sum::kByResource;
  const std::string words = adds ? (write.value < 0 ? "" : "+") + std::to_string(write.value)
                                 : i18n::tr(language, "picture.write.value", write.value);
  return shows_tokens(shown) && write.token >= 0 ? words + " · " + i18n::tr(language, "picture.token", write.token)
                                                 : words;
}

void add_database(Sheet& sheet, scene::Rect rect) {
  const scenario::ResourceSpec& spec = sheet.scenario().resource;
  const std::string pointer = "/resources/" + spec.id;
  const trace::ResourceRow* row = trace::find(sheet.moment.snapshot.resources, spec.id);
  if (row == nullptr || !sheet.shown.has(pointer)) return;
  const float u = sheet.u;
  const bool is_low = rect.h < kFullDatabaseEm * u;
  const bool has_rule = sheet.shown.has(pointer + "/rule");
  // Any other resource, such as a cache or a device, goes by its label.
  const bool is_database = spec.id == "db";
  const std::string& label = spec.label.in(sheet.look.language);
  std::vector<std::string> pointers = {pointer, pointer + "/value"};
  if (has_rule) pointers.push_back(pointer + "/rule");
  const auto& ledger = sheet.moment.snapshot.ledger;
  const bool is_overruled =
      scene::is_forced(sheet.moment.run, scene::verdict_event(sheet.moment.run, std::ssize(ledger)));
  // The value is right if the damage is a write that is rejected or still to come, or the load behind a cache.
  const bool is_wrong = sheet.shown.damages(pointer) && !sheet.shown.has("/facts/workers") &&
                        trace::is_damaged(sheet.moment.run, sheet.moment.position);
  sheet.add(region_id(ThingKind::kResource, spec.id), rect, std::move(pointers), [&](scene::Canvas& canvas) {
    const scene::Rect lid = {rect.x, rect.y, rect.w, (has_rule ? 3.2F : is_low ? 1.9F : 2.2F) * u};
    draw_cylinder(sheet, canvas, rect, lid.h, is_database ? sheet.say("picture.database") : label, is_wrong);
    draw_stored_value(sheet, canvas, rect, is_database ? label : "", std::to_string(row->value),
                      is_wrong ? Role::kDanger : Role::kText);
    if (!has_rule) return;
    const bool checks = row->rule != scenario::RegisterRule::kNone && !is_overruled;
    const std::string words = sheet.say(is_overruled ? "picture.rule.overruled" : rule_words(row->rule));
    const bool is_strict = row->rule == scenario::RegisterRule::kGreater;
    const std::string brief = checks ? sheet.say(is_strict ? "picture.rule.greater_brief" : "picture.rule.checks_brief")
                              : is_overruled ? words
                                             : sheet.say("picture.rule.none_brief");
    canvas.text({lid.x, lid.y + 1.6F * u, lid.w, 1.4F * u},
                canvas.first_fitting({words, sheet.look.on_phone() ? brief : words}, sheet.small, lid.w - 0.6F * u),
                centered(sheet.small, ink_of(checks ? Role::kOk : Role::kWarn)));
  });
  if (sheet.shown.has(pointer + "/token_max")) {
    const std::string words = sheet.say(row->token_max < 0 ? "picture.no_token" : "picture.highest_token",
                                        brief_token(row->token_max, sheet.look));
    const bool fits = sheet.width(words, sheet.bold) <= rect.w + 2 * u;
    const std::string shown =
        fits ? words : sheet.say("picture.highest_brief", brief_token(row->token_max, sheet.look));
    scene::Rect line = {rect.x - u, rect.bottom() + 0.2F * u, rect.w + 2 * u, 1.5F * u};
    if (sheet.look.on_phone()) {
      line.w = sheet.width(shown, fits ? sheet.bold : sheet.small);
      line.x = std::min(rect.center().x - line.w / 2, sheet.look.size.w - line.w);
    }
    sheet.label("highest token", line, shown, centered(fits ? sheet.bold : sheet.small), {pointer + "/token_max"});
  }
  if (sheet.shown.view != Kind::kCode) add_writes(sheet, shown_writes(sheet), rect);
}

void add_queried_database(Sheet& sheet, scene::Rect rect) {
  const bool is_wrong = sheet.shown.damages("/facts/workers");
  const int64_t queries = trace::facts_of(sheet.moment.snapshot, sheet.moment.run.lock_path()).workers;
  sheet.add("resource/queried", rect, {"/facts/workers"}, [&](scene::Canvas& canvas) {
    draw_cylinder(sheet, canvas, rect, 2.2F * sheet.u, sheet.say("picture.database"), is_wrong);
    draw_stored_value(sheet, canvas, rect, sheet.say("picture.queries"), std::to_string(queries),
                      is_wrong ? Role::kDanger : Role::kText);
  });
  for (const auto& [client, row] : sheet.moment.snapshot.clients) {
    const Sprite* card = sheet.picture.find(region_id(ThingKind::kClient, client));
    if (card == nullptr || !row.works || row.process == trace::Process::kCrashed) continue;
    const scene::Point from = {card->rect.center().x, card->rect.bottom()};
    const scene::Point to = {std::clamp(from.x, rect.x + 0.2F * rect.w, rect.x + 0.8F * rect.w), rect.y};
    const scene::Stroke stroke = {{Role::kIdentity, sheet.identity(client)}, 0.11F * sheet.u};
    sheet.connectors.push_back({"band/query/" + client, client, rect});
    sheet.add("band/query/" + client, rect, {}, [&](scene::Canvas& canvas) {
      canvas.path({from, to}, stroke, 0.4F * sheet.u, 0.55F * sheet.u);
    });
  }
}

}  // namespace lockstep::views
