#include "scene/views/annotations.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "scene/views/parts.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// The note with the run's values, whose pointers are added to `pointers`. Empty if a value does not exist.
std::string note_words(const Sheet& sheet, const Note& note, std::vector<std::string>& pointers) {
  std::string words = note.text;
  for (size_t at = words.find("{/"); at != std::string::npos && words.find('}', at) != std::string::npos;
       at = words.find("{/", at)) {
    const std::string pointer = words.substr(at + 1, words.find('}', at) - at - 1);
    const scenario::Value value = trace::value_at(sheet.moment.snapshot, sheet.moment.run.lock_path(), pointer);
    if (std::holds_alternative<std::monostate>(value)) return {};
    std::string text = trace::to_text(value);
    if (const auto* name = std::get_if<std::string>(&value))
      text = pointer.ends_with("/node") || pointer.ends_with("/waits_for") ? abridged_name("/" + *name) : *name;
    if (const auto* span = std::get_if<int64_t>(&value); span != nullptr && pointer.ends_with("_us"))
      text = seconds_text(*span, sheet.look.language);
    if (pointer.ends_with("/life"))
      text = sheet.say(text == "live" ? i18n::Key("picture.session.alive") : i18n::Key("picture.session.ended"));
    words.replace(at, pointer.size() + 2, text);
    at += text.size();
    pointers.push_back(pointer);
  }
  return words;
}

/// The innermost of the plates or their parts that shows the value; nullptr if none does.
Plate* plate_showing(Plates& plates, const std::string& pointer) {
  for (Plate& plate : plates) {
    if (stands_for(plate.id, ThingKind::kNote)) continue;
    if (Plate* part = plate_showing(plate.parts, pointer))
      return stands_for(part->id, ThingKind::kField) ? &plate : part;
    if (std::count(plate.pointers.begin(), plate.pointers.end(), pointer) > 0) return &plate;
  }
  return nullptr;
}

/// Whether the pointer names a part of this client, its session or one of its links.
bool is_about_client(const std::string& pointer, const std::string& client) {
  return pointer == "/clients/" + client || pointer.starts_with("/clients/" + client + "/") ||
         pointer.starts_with("/sessions/" + client + "#") || pointer.starts_with("/links/" + client + ">") ||
         (pointer.starts_with("/links/") && pointer.ends_with(">" + client));
}

/// Finds the slot for what belongs to the thing at a pointer.
class Slots {
 public:
  Slots(const Sheet& sheet, Content& content) : sheet_(sheet), content_(content) {}

  Plate& of(const std::string& pointer) {
    Plate* owner = pointer.empty() ? nullptr : plate_showing(content_.code, pointer);
    if (owner == nullptr && content_.stage && !pointer.empty()) owner = on_stage(*content_.stage, pointer);
    return owner != nullptr ? *owner : content_.footer;
  }

 private:
  /// Only a roomy node, write or store is wide enough. What belongs to another goes to its client's card.
  Plate* on_stage(Stage& stage, const std::string& pointer) const {
    for (Row& row : stage.rows) {
      Plate* owner = plate_showing(row.writes, pointer);
      for (Plates& nodes : row.nodes) owner = owner != nullptr ? owner : plate_showing(nodes, pointer);
      if (owner != nullptr && (sheet_.is_wide() || row.client.empty())) return sheet_.is_wide() ? owner : nullptr;
      if (owner != nullptr || plate_showing(row.card, pointer) != nullptr) return &row.card.front();
    }
    if (Plate* listed = stage.service ? in_list(*stage.service, pointer) : nullptr) return listed;
    for (Row& row : stage.rows) {
      if (!row.client.empty() && is_about_client(pointer, row.client)) return &row.card.front();
    }
    for (Store& store : stage.stores) {
      if (!sheet_.is_wide() || store.bottom.empty()) continue;
      if (plate_showing(store.top, pointer) != nullptr || plate_showing(store.bottom, pointer) != nullptr)
        return &store.bottom.back();
    }
    return nullptr;
  }

  static Plate* in_list(Service& service, const std::string& pointer) {
    for (PlateList& list : service.lists) {
      for (PlateList::Entry& entry : list.entries) {
        const std::vector<std::string>& own = entry.plate.pointers;
        if (std::count(own.begin(), own.end(), pointer) > 0 || plate_showing(entry.plate.parts, pointer) != nullptr)
          return &entry.plate;
      }
    }
    return nullptr;
  }

  const Sheet& sheet_;
  Content& content_;
};

Plate result_plate(ThingKind kind, const std::string& text, Role role) {
  return {.id = region_id(kind),
          .lines = {{text_span(text, role, Type::kBold)}},
          .align = scene::Align::kCenter,
          .hugs = true};
}

Plate button_plate(const Control& control, size_t index) {
  return {.id = region_id(ThingKind::kTurnControl, std::to_string(index + 1)),
          .frame = Frame{.fill = ink_of(control.emphasized ? Role::kWarn : Role::kCard),
                         .ink = ink_of(Role::kWarn),
                         .is_label = control.on.starts_with("/code/")},
          .lines = {{text_span(control.label, control.emphasized ? Role::kCard : Role::kWarn, Type::kBold)}},
          .align = scene::Align::kCenter};
}

}  // namespace

void annotate(const Sheet& sheet, Content& content) {
  const VisibleItems& shown = sheet.shown;
  content.footer = {.id = "band/footer", .align = scene::Align::kCenter};
  Slots slots(sheet, content);
  for (const Note& note : shown.notes) {
    std::vector<std::string> pointers;
    const std::string words = note_words(sheet, note, pointers);
    if (words.empty()) continue;
    Plate& owner = slots.of(note.on);
    if (&owner == &content.footer && !sheet.densities.has_context) continue;
    owner.parts.push_back({.id = region_id(ThingKind::kNote, note.on + note.text),
                           .pointers = std::move(pointers),
                           .frame = Frame{.fill = ink_of(Role::kPanel), .ink = ink_of(Role::kAccent), .is_label = true},
                           .lines = {{text_span(words)}},
                           .align = scene::Align::kCenter,
                           .hugs = true});
    // In the footer, a note says whose it is.
    for (const std::string& client : &owner == &content.footer ? shown.cast : std::vector<std::string>()) {
      Line& line = owner.parts.back().lines.front();
      if (is_about_client(note.on, client)) line.insert(line.begin(), name_span(sheet, client));
    }
  }
  // A run that can be scrubbed has its lights above the picture, and the red one names the damage.
  if (!shown.damage.empty() && (!shown.scrub || sheet.look.is_narrow()))
    content.footer.parts.push_back(result_plate(ThingKind::kDamage, shown.damage, Role::kDanger));
  if (!shown.benefit.empty())
    content.footer.parts.push_back(result_plate(ThingKind::kBenefit, shown.benefit, Role::kOk));
  for (size_t place = 0; place < shown.controls.size(); ++place) {
    const size_t index = shown.control_order.empty() ? place : shown.control_order[place];
    // In a znode of a tree, a button would look like its data.
    const std::string& on = shown.controls[index].on;
    Plate& owner = slots.of(shown.view == Kind::kTree && on.starts_with("/znodes") ? "" : on);
    owner.parts.push_back(button_plate(shown.controls[index], index));
    owner.parts.back().hugs = &owner == &content.footer || owner.has_parts_beside;
  }
}

}  // namespace lockstep::views
