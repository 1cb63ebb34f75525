#include "scene/views/database.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "scenario/client_spec.h"
#include "scene/views/fence.h"
#include "scene/views/parts.h"
#include "scene/views/writes.h"
#include "trace/damage.h"
#include "trace/facts.h"

namespace lockstep::views {
namespace {

using scene::Role;

constexpr size_t kLongestDigits = 16;

/// "1.2e18"
std::string in_powers_of_ten(int64_t token, int decimals) {
  std::string text = fmt::format("{:.{}e}", static_cast<double>(token), decimals);
  std::erase(text, '+');
  return text;
}

/// What a database's card says.
struct DatabaseContent {
  std::string name;
  std::string label;  ///< of its value
  int64_t value = 0;
  bool is_wrong = false;
  std::optional<int64_t> right_value = {};
};

/// What the harmful write in this row of the ledger has replaced, if the value is still that write's.
std::optional<int64_t> overwritten_value(const Sheet& sheet, size_t harmful) {
  const auto& ledger = sheet.moment.snapshot.ledger;
  for (size_t number = ledger.size(); number > 0; --number) {
    const trace::LedgerRow& row = ledger.at(std::to_string(number));
    if (!row.accepted || number == harmful) continue;
    if (number > harmful) break;
    if (trace::damage_by(sheet.moment.run, row)) continue;
    if (row.stale || row.adds || row.value == ledger.at(std::to_string(harmful)).value) break;
    return row.value;
  }
  return std::nullopt;
}

/// What the value would be without the harmful writes; nullopt if the judge's arithmetic cannot tell.
std::optional<int64_t> right_value_of(const Sheet& sheet, int64_t value) {
  const auto& ledger = sheet.moment.snapshot.ledger;
  for (size_t number = ledger.size(); number > 0; --number) {
    const trace::LedgerRow* row = trace::find(ledger, std::to_string(number));
    const std::optional<trace::Harm> harm = row == nullptr ? std::nullopt : trace::damage_by(sheet.moment.run, *row);
    if (!harm) continue;
    const bool is_sum = scenario::spec_of(sheet.scenario(), row->client).job.sum != recipes::Sum::kNone;
    // A fixed value for the stock hides how much its writer has sold.
    if (!is_sum) return sheet.scenario().resource.is_stock ? std::nullopt : overwritten_value(sheet, number);
    if (harm->expected == harm->value) break;
    return value + harm->expected - harm->value;  // Each later write has changed both by the same amount.
  }
  return std::nullopt;
}

/// In large digits. Its label is above it, or beside it if `area` is low. False if the label has no room.
bool draw_stored_value(const Sheet& sheet, scene::Canvas& canvas, scene::Rect area, const DatabaseContent& content) {
  constexpr float kDigitsEm = 2.6F;
  const float u = sheet.u;
  const std::string value = std::to_string(content.value);
  const float label_height = content.label.empty() ? 0 : sheet.line_em(1.2F) * u;
  const float top = area.center().y - (label_height + kDigitsEm * u) / 2;
  scene::Rect label = {area.x, top, area.w, label_height};
  scene::Rect digits = {area.x, label.bottom(), area.w, kDigitsEm * u};
  const float digits_width = sheet.width(value, sheet.large);
  const std::string should = sheet.say("picture.should_be");
  const std::string right = content.right_value ? std::to_string(*content.right_value) : "";
  const float right_width = std::max(sheet.width(should, sheet.small), sheet.width(right, sheet.bold));
  const bool has_right = content.right_value && digits_width + right_width + 0.7F * u <= area.w;
  const float label_width = sheet.width(content.label, sheet.small);
  const bool is_low = sheet.look.on_phone() || area.h < label_height + (kDigitsEm + 0.4F) * u;
  if (has_right) {
    digits.w = area.w - right_width - (area.w - right_width - digits_width) / 3;
    if (label_width <= digits.w) label.w = digits.w;
    if (is_low) digits.y = area.center().y - digits.h / 2;
  } else if (const float gap = (area.w - label_width - digits_width) / 3; is_low && gap >= 0.2F * u) {
    label = {area.x + gap, area.center().y - digits.h / 2, label_width, digits.h};
    if (!content.label.empty()) digits = {label.right() + gap, label.y, digits_width, digits.h};
  }
  canvas.text(digits, value, centered(sheet.large, ink_of(content.is_wrong ? Role::kDanger : Role::kText)));
  if (!has_right || !is_low) canvas.text(label, content.label, centered(sheet.small, ink_of(Role::kTextDim)));
  if (!has_right) return true;
  const scene::Rect upper = {digits.right(), digits.y, right_width, digits.h / 2};
  canvas.text(upper, should, centered(sheet.small, ink_of(Role::kTextDim)));
  canvas.text({upper.x, upper.bottom(), upper.w, upper.h}, right, centered(sheet.bold));
  return !is_low || content.label.empty();
}

/// Leaves `reserved` free at its top.
void draw_database_card(const Sheet& sheet, scene::Canvas& canvas, scene::Rect rect, float reserved,
                        const DatabaseContent& content) {
  const float u = sheet.u;
  canvas.box(rect, kFrameRadiusEm * u, ink_of(content.is_wrong ? Role::kDangerWash : Role::kPanel),
             {ink_of(content.is_wrong ? Role::kDanger : Role::kLine), kOutlineEm * u});
  const float inset = sheet.look.on_phone() ? 0.2F * u : 0.7F * u;
  const scene::Rect name = {rect.x + inset, rect.bottom() - 1.7F * u, rect.w - inset, 1.6F * u};
  const bool fits_bold = sheet.width(content.name, sheet.bold) <= name.w;
  const float taken = canvas.text(name, content.name, {fits_bold ? sheet.bold : sheet.small, ink_of(Role::kTextDim)});
  const float top = rect.y + std::max(reserved, 0.3F * u);
  if (draw_stored_value(sheet, canvas, {rect.x, top, rect.w, name.y + 0.15F * u - top}, content)) return;
  const scene::Rect rest = {name.x + taken + 0.2F * u, name.y, name.w - taken - 0.4F * u, name.h};
  const std::string label = "· " + content.label;
  if (sheet.width(label, sheet.small) <= rest.w) canvas.text(rest, label, {sheet.small, ink_of(Role::kTextDim)});
}

/// The gateway has the upper part of `rect`, which it returns, and its only line leads to the device below it.
scene::Rect add_device_behind_gateway(Sheet& sheet, scene::Rect rect, const DatabaseContent& content) {
  constexpr float kDeviceEm = 2.9F;
  constexpr float kLineEm = 0.9F;
  const float u = sheet.u;
  const scene::Rect device = {rect.x, rect.bottom() - kDeviceEm * u, rect.w, kDeviceEm * u};
  const scene::Rect gateway = {rect.x, rect.y, rect.w, device.y - kLineEm * u - rect.y};
  sheet.add(region_id(ThingKind::kGateway), gateway, {}, [&](scene::Canvas& canvas) {
    canvas.box(gateway, kFrameRadiusEm * u, ink_of(Role::kPanel), {ink_of(Role::kLine), kOutlineEm * u});
    canvas.text({gateway.x + 0.7F * u, gateway.bottom() - 1.55F * u, gateway.w - 0.7F * u, 1.5F * u},
                sheet.say("picture.gateway"), {sheet.bold, ink_of(Role::kTextDim)});
    canvas.line({rect.center().x, gateway.bottom()}, {rect.center().x, device.y}, {ink_of(Role::kTextDim), kWireEm * u},
                0.5F * u);
  });
  const std::string& id = sheet.scenario().resource.id;
  const std::string pointer = "/resources/" + id;
  sheet.add(region_id(ThingKind::kResource, id), device, {pointer, pointer + "/value"}, [&](scene::Canvas& canvas) {
    canvas.box(device, kFrameRadiusEm * u, ink_of(content.is_wrong ? Role::kDangerWash : Role::kPanel),
               {ink_of(content.is_wrong ? Role::kDanger : Role::kLine), kOutlineEm * u});
    const std::string value = std::to_string(content.value);
    const bool is_large = sheet.width(value, sheet.large) + sheet.width(content.name, sheet.bold) + 2 * u <= device.w;
    const scene::Rect inner = {device.x + 0.7F * u, device.y, device.w - 1.4F * u, device.h};
    canvas.text(inner, content.name, {sheet.bold, ink_of(Role::kTextDim)});
    canvas.text(inner, value,
                {is_large ? sheet.large : sheet.bold, ink_of(content.is_wrong ? Role::kDanger : Role::kText),
                 scene::Align::kRight});
  });
  return gateway;
}

}  // namespace

bool shows_tokens(const VisibleItems& shown) {
  return shown.has_any("/", "/token") || shown.has_any("/", "/token_max");
}

std::string brief_token(int64_t token, const Look& look) {
  const std::string text = std::to_string(token);
  return look.on_phone() && text.size() > kLongestDigits ? in_powers_of_ten(token, 2) : text;
}

std::string abridged_token(const Sheet& sheet, int64_t token) {
  int64_t other = token;
  for (const auto& [number, row] : sheet.moment.snapshot.ledger) {
    if (row.token >= 0 && row.token != token) other = row.token;
  }
  return abridged_token(token, other);
}

std::string abridged_token(int64_t token, int64_t other) {
  constexpr size_t kKeptDigits = 3;
  std::string text = std::to_string(token);
  const std::string compared = std::to_string(other);
  const auto differs = std::mismatch(text.begin(), text.end(), compared.begin(), compared.end()).first;
  const size_t shared = text.size() == compared.size() ? static_cast<size_t>(differs - text.begin()) : 0;
  // The last digits of two random tokens would not show their order.
  if (text.size() > kLongestDigits && shared < 2) return in_powers_of_ten(token, 1);
  if (text.size() <= kKeptDigits + 1) return text;
  return shared == 0 ? text : "…" + text.substr(std::min(shared, text.size() - kKeptDigits));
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
  const std::string& label = spec.label.in(sheet.look.language);
  // Any other resource, such as a cache or a device, goes by its label.
  DatabaseContent content = {.name = label, .label = "", .value = row->value};
  if (spec.id == "db") content = {sheet.say("picture.database"), label, row->value};
  if (sheet.shown.terms && !sheet.shown.terms->store.empty()) content.name = sheet.shown.terms->store;
  // The value is right if the damage is a write that is rejected or still to come, or the load behind a cache.
  content.is_wrong = sheet.shown.reveals_wrong_value(pointer) && !sheet.shown.has("/facts/workers") &&
                     trace::is_damaged(sheet.moment.run, sheet.moment.position);
  if (content.is_wrong) content.right_value = right_value_of(sheet, row->value);
  if (sheet.shown.should_be) {
    content.is_wrong = true;
    content.right_value = sheet.shown.should_be;
  }
  if (sheet.shown.has_gateway && sheet.shown.view != Kind::kCode) {
    rect = add_device_behind_gateway(sheet, rect, content);
  } else {
    sheet.add(region_id(ThingKind::kResource, spec.id), rect, {pointer, pointer + "/value"},
              [&](scene::Canvas& canvas) { draw_database_card(sheet, canvas, rect, fence_height(sheet), content); });
  }
  add_fence(sheet, rect, writes_at_gate(sheet));
  if (sheet.shown.view != Kind::kCode) add_writes(sheet, rect);
}

void add_queried_database(Sheet& sheet, scene::Rect rect) {
  const bool is_wrong = sheet.shown.damages("/facts/workers");
  const int64_t queries = trace::facts_of(sheet.moment.snapshot, sheet.moment.run.lock_path()).workers;
  sheet.add("resource/queried", rect, {"/facts/workers"}, [&](scene::Canvas& canvas) {
    draw_database_card(sheet, canvas, rect, 0,
                       {sheet.say("picture.database"), sheet.say("picture.queries"), queries, is_wrong});
  });
  for (const auto& [client, row] : sheet.moment.snapshot.clients) {
    const Sprite* card = sheet.picture.find(region_id(ThingKind::kClient, client));
    if (card == nullptr || !row.works || row.process == trace::Process::kCrashed) continue;
    const scene::Point from = {card->rect.center().x, card->rect.bottom()};
    const scene::Point to = {std::clamp(from.x, rect.x + 0.2F * rect.w, rect.x + 0.8F * rect.w), rect.y};
    const scene::Stroke stroke = {{Role::kIdentity, sheet.identity(client)}, 0.11F * sheet.u};
    sheet.connectors.push_back({"band/query/" + client, client, rect});
    sheet.add("band/query/" + client, rect, {},
              [&](scene::Canvas& canvas) { canvas.path({from, to}, stroke, 0.4F * sheet.u, 0.55F * sheet.u); });
  }
}

}  // namespace lockstep::views
