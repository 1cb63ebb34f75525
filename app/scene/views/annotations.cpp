#include "scene/views/annotations.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "scene/views/parts.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

constexpr float kFooterEm = 19.7F;

const Sprite* sprite_showing(const Sheet& sheet, const std::string& pointer) {
  const auto found = std::find_if(sheet.picture.sprites.begin(), sheet.picture.sprites.end(), [&](const Sprite& one) {
    return std::count(one.pointers.begin(), one.pointers.end(), pointer) > 0;
  });
  return found == sheet.picture.sprites.end() ? nullptr : &*found;
}

/// Whether a plate there would cover no text, card or other plate.
bool is_vacant(const Sheet& sheet, const scene::Rect& rect) {
  if (rect.y < sheet.y(-0.1F) || rect.bottom() > sheet.y(kFooterEm + 1.9F)) return false;
  return std::none_of(sheet.picture.sprites.begin(), sheet.picture.sprites.end(), [&](const Sprite& sprite) {
    if (sprite.is_solid()) return intersects(rect, sprite.rect);
    return std::any_of(sprite.shapes.begin(), sprite.shapes.end(), [&](const scene::Shape& shape) {
      const auto* text = std::get_if<scene::Text>(&shape);
      return text != nullptr && intersects(rect, ink_rect(*text, *sheet.look.measure));
    });
  });
}

/// The nearest vacant place in the directions that suit the view. If there is none, `check` reports the overlap.
scene::Rect place_beside(const Sheet& sheet, const Sprite& owner, scene::Size size) {
  const float u = sheet.u;
  const scene::Rect& near = owner.rect;
  const auto at = [&](float x, float y) {
    return scene::Rect{std::max(0.2F * u, std::min(x, sheet.look.size.w - size.w - 0.2F * u)), y, size.w, size.h};
  };
  const scene::Point middle = {near.center().x - size.w / 2, near.center().y - size.h / 2};
  if (!owner.pointers.empty() && owner.pointers.front().starts_with("/code/"))
    return at(near.right() - size.w, middle.y);
  for (int row = 0; row < 20 && owner.id.starts_with("resource/") && sheet.shown.database_is_alone; ++row) {
    const scene::Rect rect = at(near.right() + 0.6F * u, near.y + 0.4F * u * static_cast<float>(row));
    if (is_vacant(sheet, rect.inset(-0.15F * u))) return rect;
  }
  const scene::Point below = {0, 1};
  const scene::Point above = {0, -1};
  const scene::Point right = {1, 0};
  std::vector<scene::Point> directions = {below, above, right, {-1, 0}};
  if (owner.id.starts_with("resource/") && sheet.shown.view != Kind::kTimeline)
    directions.insert(directions.begin(), above);
  if (owner.id.starts_with("znode/") && sheet.shown.view == Kind::kTree) directions.insert(directions.begin(), right);
  for (const scene::Point direction : directions) {
    for (int gap = 0; gap < 44; ++gap) {
      const float away = 0.2F * u * static_cast<float>(gap + 2);
      const scene::Rect rect = at(middle.x + direction.x * ((near.w + size.w) / 2 + away),
                                  middle.y + direction.y * ((near.h + size.h) / 2 + away));
      if (is_vacant(sheet, rect.inset(-0.15F * u))) return rect;
    }
  }
  return at(middle.x, near.bottom());
}

void add_note(Sheet& sheet, const Note& note, const std::function<scene::Rect(scene::Size)>& place) {
  std::vector<std::string> pointers;
  const std::string words = note_words(sheet, note, pointers);
  if (words.empty()) return;
  const scene::Rect rect = place({sheet.width(words, sheet.small) + sheet.u, 1.4F * sheet.u});
  sheet.add("note/" + note.on + note.text, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.box(rect, rect.h / 2, ink_of(scene::Role::kCard), {ink_of(scene::Role::kAccent), 0.07F * sheet.u});
    canvas.text(rect, words, centered(sheet.small));
  });
}

/// Below the database if there is one, and right of `left`.
void add_result(Sheet& sheet, const char* id, const std::string& text, scene::Role role, float left) {
  if (text.empty()) return;
  const Sprite* database = sheet.picture.find("resource/" + sheet.scenario().resource.id);
  const float right = sheet.look.size.w - sheet.u;
  const float wide = std::min(right - sheet.u, sheet.width(text, sheet.bold));
  const float middle = database != nullptr ? database->rect.center().x : sheet.look.size.w / 2;
  const float x = std::max(left, std::min(middle - wide / 2, right - wide));
  sheet.label(id, sheet.row(x, wide, kFooterEm, 1.6F), text, {sheet.bold, ink_of(role)});
}

}  // namespace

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
    words.replace(at, pointer.size() + 2, text);
    at += text.size();
    pointers.push_back(pointer);
  }
  return words;
}

void add_notes(Sheet& sheet) {
  float left = sheet.u;
  for (const Note& note : sheet.shown.notes) {
    if (!note.on.empty()) continue;
    add_note(sheet, note, [&](scene::Size size) {
      return scene::Rect{std::exchange(left, left + size.w + 0.6F * sheet.u), sheet.y(kFooterEm + 0.1F), size.w,
                         size.h};
    });
  }
  add_result(sheet, "damage", sheet.shown.damage, scene::Role::kDanger, left);
  add_result(sheet, "benefit", sheet.shown.benefit, scene::Role::kOk, left);
  for (const Note& note : sheet.shown.notes) {
    const Sprite* owner = sprite_showing(sheet, note.on);
    if (owner != nullptr && !(owner->id.starts_with("client/") && note.on == owner->pointers.front()))
      add_note(sheet, note, [&](scene::Size size) { return place_beside(sheet, *owner, size); });
  }
}

void add_controls(Sheet& sheet) {
  using scene::Role;
  const float u = sheet.u;
  std::string last_on;
  for (size_t place = 0; place < sheet.shown.controls.size(); ++place) {
    const size_t index = sheet.shown.control_order.empty() ? place : sheet.shown.control_order[place];
    const Control& control = sheet.shown.controls[index];
    const Sprite* owner = sprite_showing(sheet, control.on);
    if (owner == nullptr) continue;
    // The buttons on one thing stay together.
    const bool follows = std::exchange(last_on, control.on) == control.on && sheet.shown.view == Kind::kTree;
    const float high = control.on.starts_with("/code/") ? owner->rect.h - 0.1F * u : 2.1F * u;
    const scene::Rect rect = place_beside(sheet, follows ? sheet.picture.sprites.back() : *owner,
                                          {sheet.width(control.label, sheet.bold) + 1.4F * u, high});
    sheet.add("turn/" + std::to_string(index + 1), rect, {}, [&](scene::Canvas& canvas) {
      canvas.box(rect, 0.45F * u, ink_of(control.emphasized ? Role::kWarn : Role::kCard),
                 {ink_of(Role::kWarn), 0.08F * u});
      canvas.text(rect, control.label, centered(sheet.bold, ink_of(control.emphasized ? Role::kCard : Role::kWarn)));
    });
  }
}

}  // namespace lockstep::views
