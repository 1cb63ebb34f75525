// What a write says: in its sender's row or card, and in the resource's list.
#include <algorithm>
#include <utility>

#include "scenario/actions.h"
#include "scene/views/database.h"
#include "scene/views/writes.h"

namespace lockstep::views {
namespace {

using scene::Role;

i18n::Key brief_write_state(i18n::Key state) {
  if (state == "picture.write.stale") return "picture.write.stale_brief";
  if (state == "picture.write.stale_read") return "picture.write.stale_read_brief";
  if (state == "picture.write.never_held") return "picture.write.never_held_brief";
  if (state == "picture.write.overwrites") return "picture.write.overwrites_brief";
  return state == "picture.write.delayed" ? "picture.write.delayed_brief" : state;
}

/// The model rejects it, but in the system that it stands for it is lost before the database.
bool never_arrives(const Sheet& sheet, const ShownWrite& write) {
  const std::optional<Terms>& terms = sheet.shown.terms;
  return terms && !terms->failure.empty() && write.verdict != nullptr && !write.verdict->accepted;
}

Arrival arrival_of(const Sheet& sheet, const ShownWrite& write) {
  if (!write.has_arrived()) return write.state == "picture.write.delayed" ? Arrival::kHeld : Arrival::kPending;
  if (never_arrives(sheet, write)) return Arrival::kLost;
  return write.enters() ? Arrival::kEnters : Arrival::kBounces;
}

/// Its request's ID, its value and its token.
Line write_line(const Sheet& sheet, const ShownWrite& write) {
  Line line;
  if (write.request > 0) {
    const bool is_id = sheet.scenario().resource.knows_requests;
    line.push_back(badge_span(sheet.say(is_id ? "picture.write.id" : "picture.write.number", write.request),
                              sheet.hue(write.client)));
  }
  if (!write.is_registered) {
    line.push_back(text_span(write_value(sheet.moment.run, write.client, write.data.value, sheet.look.language),
                             Role::kText, Type::kBold));
  }
  if (write.is_registered || (shows_tokens(sheet.shown) && write.data.token >= 0))
    line.push_back(token_badge(sheet, write.client, write.data.token));
  return line;
}

Line state_line(const Sheet& sheet, const ShownWrite& write) {
  if (never_arrives(sheet, write)) return {text_span(sheet.shown.terms->failure, write.role)};
  const Span words =
      text_span(sheet.say(write.state), write.role, write.role == Role::kTextDim ? Type::kSmall : Type::kSmallBold,
                sheet.is_tall() ? "" : sheet.say(brief_write_state(write.state)));
  if (!write.has_arrived()) return {words};
  scene::Glyph glyph = write.enters() ? scene::Glyph::kCheck : scene::Glyph::kCross;
  if (write.role == Role::kDanger) glyph = scene::Glyph::kWarning;
  return {words, icon_span(glyph, ink_of(write.role))};
}

/// `number` counts the writes of one row.
Plate write_plate(const Sheet& sheet, const ShownWrite& write, size_t number) {
  const bool is_harmful = write.role == Role::kDanger;
  std::vector<Line> lines = {write_line(sheet, write), state_line(sheet, write)};
  if (!sheet.densities.has_context && !is_harmful && lines.back().size() > 1) {  // Its icon says enough.
    lines.front().insert(lines.front().begin(), lines.back().back());
    lines.pop_back();
  }
  return {.id = region_id(ThingKind::kWrite, write.client, number == 0 ? "" : std::to_string(number)),
          .pointers = write.pointers,
          .frame = Frame{.fill = ink_of(is_harmful ? Role::kDangerWash : Role::kBackground),
                         .ink = sheet.hue(write.client),
                         .style = write.has_arrived() ? scene::LineStyle::kSolid : scene::LineStyle::kDashed,
                         .is_label = !sheet.is_wide()},
          .lines = std::move(lines),
          .align = scene::Align::kCenter};
}

/// In the order in which they have arrived. Only the latest few are listed, and the others are counted.
void list_writes(const Sheet& sheet, std::vector<const ShownWrite*> writes, Plates& list) {
  constexpr size_t kListedMax = 4;
  const size_t left_out = writes.size() - std::min(kListedMax, writes.size());
  if (left_out > 0) {
    list.push_back({.id = region_id(ThingKind::kLedgerRow, "earlier"),
                    .lines = {{text_span(sheet.say("picture.write.earlier", left_out), Role::kTextDim)}},
                    .align = scene::Align::kCenter});
  }
  for (size_t index = 0; index < writes.size(); ++index) {
    const ShownWrite& write = *writes[index];
    if (index < left_out) {
      list.back().pointers.insert(list.back().pointers.end(), write.pointers.begin(), write.pointers.end());
      continue;
    }
    Line line = write_line(sheet, write);
    for (Span& span : line) {
      if (span.kind == Span::Kind::kBadge) span = text_span(span.text, Role::kText, Type::kSmall, span.brief);
      span.type = Type::kSmall;
    }
    line.insert(line.begin(), name_span(sheet, write.client));
    Plate& plate = list.emplace_back(Plate{.id = region_id(ThingKind::kLedgerRow, std::to_string(index + 1)),
                                           .pointers = write.pointers,
                                           .frame = Frame{.is_label = true},
                                           .lines = {line}});
    if (write.role != Role::kTextDim || !write.has_arrived()) plate.lines.push_back(state_line(sheet, write));
  }
}

/// A card that has a write in it needs no line of its own for the same token.
void drop_repeated_token(const Span& token, Plates& parts) {
  const auto repeats = [&](const Line& line) { return line.size() == 1 && line.front().text == token.text; };
  for (Plate& part : parts) {
    if (stands_for(part.id, ThingKind::kClientChip)) std::erase_if(part.lines, repeats);
  }
}

Row* row_of_client(Stage& stage, const std::string& client) {
  const auto found =
      std::find_if(stage.rows.begin(), stage.rows.end(), [&](const Row& row) { return row.client == client; });
  return found == stage.rows.end() ? nullptr : &*found;
}

}  // namespace

void add_writes(const Sheet& sheet, const std::vector<ShownWrite>& writes, Stage& stage) {
  stage.has_write_column = sheet.is_wide() && sheet.shown.has_writes;
  // A roomy row has a client's latest write. A card has all of them, since the resource is then too narrow for a list.
  const auto is_replaced = [&](const ShownWrite& write) {
    const auto replaces = [&](const ShownWrite& other) {
      return other.client == write.client && (!other.has_arrived() || &other > &write);
    };
    return stage.has_write_column && write.has_arrived() && std::any_of(writes.begin(), writes.end(), replaces);
  };
  std::vector<const ShownWrite*> arrived;
  std::vector<const ShownWrite*> pending;
  for (const ShownWrite& write : writes) (write.has_arrived() ? arrived : pending).push_back(&write);
  std::vector<const ShownWrite*> in_order = arrived;
  in_order.insert(in_order.end(), pending.rbegin(), pending.rend());
  std::vector<const ShownWrite*> listed;
  bool needs_list = false;
  for (const ShownWrite* write : in_order) {
    Row* row = row_of_client(stage, write->client);
    const bool is_in_row = row != nullptr && !is_replaced(*write);
    needs_list = needs_list || !is_in_row;
    if (write->has_arrived() || !is_in_row) listed.push_back(write);
    if (!is_in_row) continue;
    // The latest has the plain id.
    const auto is_later = [&](const ShownWrite* other) {
      return other->client == write->client && !is_replaced(*other);
    };
    const auto later = std::count_if(std::find(in_order.begin(), in_order.end(), write) + 1, in_order.end(), is_later);
    Plates& place = stage.has_write_column ? row->writes : row->card.front().parts;
    if (!stage.has_write_column) drop_repeated_token(write_line(sheet, *write).back(), place);
    place.push_back(write_plate(sheet, *write, static_cast<size_t>(later)));
    row->arrival = arrival_of(sheet, *write);
  }
  if (needs_list) list_writes(sheet, std::move(listed), stage.stores.back().top);
}

}  // namespace lockstep::views
