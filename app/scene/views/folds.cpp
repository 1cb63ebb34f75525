#include "scene/views/folds.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace lockstep::views {
namespace {

using scene::Role;

/// A card with others behind it. It says how many it stands for, and what they are if there is room.
void draw_stack(const Sheet& sheet, scene::Canvas& canvas, scene::Rect rect, size_t count, i18n::Key noun) {
  constexpr float kOffsetEm = 0.2F;
  const float u = sheet.u;
  const float offset = kOffsetEm * u;
  scene::Rect card = {rect.x + 3 * offset, rect.y - offset, rect.w - 2 * offset, rect.h - 2 * offset};
  for (int layer = 0; layer < 3; ++layer) {
    card = {card.x - offset, card.y + offset, card.w, card.h};
    canvas.box(card, kNodeRadiusEm * u, ink_of(Role::kCard), {ink_of(Role::kTextDim), kOutlineEm * u});
  }
  const std::string words = sheet.say(noun, count);
  const bool has_noun = rect.h >= 3 * u && sheet.width(words, sheet.small) <= card.w - 0.2F * u;
  const float line = sheet.line_em(1.25F) * u;
  const scene::Rect number = {card.x, card.center().y - (has_noun ? line : line / 2), card.w, line};
  canvas.text(number, "+" + std::to_string(count), centered(sheet.bold));
  if (has_noun)
    canvas.text({card.x, number.bottom(), card.w, line}, words, centered(sheet.small, ink_of(Role::kTextDim)));
}

}  // namespace

void add_folded_clients(Sheet& sheet, scene::Rect card, float server_y) {
  sheet.add(region_id(ThingKind::kFoldedClients, "clients"), card, {}, [&](scene::Canvas& canvas) {
    draw_stack(sheet, canvas, card, sheet.shown.folded.size(), "picture.fold.clients");
    if (server_y <= card.bottom()) return;
    const scene::Stroke stroke = {{Role::kTextDim, 0, kImplicitOpacity}, kHairlineEm * sheet.u};
    for (const float offset_em : {1.2F, 1.5F, 1.8F}) {
      const float x = card.x + offset_em * sheet.u;
      canvas.line({x, card.bottom()}, {x, server_y}, stroke);
    }
  });
}

void add_folded_nodes(Sheet& sheet, const QueueFold& fold, scene::Rect rect) {
  std::vector<std::string> pointers;
  pointers.reserve(fold.paths.size());
  for (const std::string& path : fold.paths) pointers.push_back(pointer_of_znode(path));
  sheet.add(region_id(ThingKind::kFoldedClients, "nodes", std::to_string(fold.place)), rect, std::move(pointers),
            [&](scene::Canvas& canvas) { draw_stack(sheet, canvas, rect, fold.paths.size(), "picture.fold.nodes"); });
}

const Sprite* fold_with_node(const Picture& picture, const std::string& path) {
  const std::string pointer = pointer_of_znode(path);
  const auto found = std::find_if(picture.sprites.begin(), picture.sprites.end(), [&](const Sprite& one) {
    return stands_for(one.id, ThingKind::kFoldedClients) &&
           std::find(one.pointers.begin(), one.pointers.end(), pointer) != one.pointers.end();
  });
  return found == picture.sprites.end() ? nullptr : &*found;
}

}  // namespace lockstep::views
