#include "storyboard/labels.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <variant>

#include "base/utf8.h"

namespace lockstep::storyboard {

Labels labels_of(const views::Picture& picture, const scene::TextMeasure& measure) {
  Labels labels;
  std::vector<scene::Rect> taken;
  for (const views::Sprite& sprite : picture.sprites) {
    std::set<float> lines;
    for (const scene::Shape& shape : sprite.shapes) {
      const auto* text = std::get_if<scene::Text>(&shape);
      if (text == nullptr || text->size.font == scene::Font::kIcon) continue;
      const std::string& whole = text->whole.empty() ? text->text : text->whole;
      const scene::Rect rect = views::ink_rect(*text, measure);
      labels.smallest_px = taken.empty() ? text->size.px : std::min(labels.smallest_px, text->size.px);
      labels.texts.push_back(whole);
      const bool is_badge =
          text->ink.role == scene::Role::kOnIdentity && scene::stands_for(sprite.id, scene::ThingKind::kZnode);
      const bool begins_line = !is_badge && lines.insert(std::round(rect.center().y)).second;
      if (begins_line && !sprite.follows_time && !scene::stands_for(sprite.id, scene::ThingKind::kHistory))
        ++labels.count;
      const bool is_inside =
          rect.x >= -1 && rect.y >= -1 && rect.right() <= picture.size.w + 1 && rect.bottom() <= picture.size.h + 1;
      if (!text->whole.empty() || !is_inside) labels.clipped.push_back(whole);
      const auto meets = [&](const scene::Rect& other) { return views::intersects(rect, other); };
      const auto covers = [&](const views::Sprite& other) {
        return &other > &sprite && other.is_solid() && meets(other.rect);
      };
      if (std::any_of(taken.begin(), taken.end(), meets) ||
          std::any_of(picture.sprites.begin(), picture.sprites.end(), covers))
        labels.overlapping.push_back(whole);
      taken.push_back(rect);
    }
  }
  return labels;
}

float EstimatedMeasure::width(std::string_view text, scene::FontSize size) const {
  if (size.font == scene::Font::kIcon) return size.px;
  constexpr std::string_view kNarrow = " iljtfrI'.,:;!()/";
  constexpr std::string_view kBroad = "mwMW";
  float ems = 0;
  for (size_t at = 0; at < text.size();) {
    const Utf8Character character = character_at(text, at);
    at += character.bytes.size();
    const auto is_in = [&](std::string_view set) { return set.contains(character.bytes[0]); };
    if (character.wide() || size.font == scene::Font::kMono) {
      ems += character.wide() ? 1 : 0.61F;
    } else {
      ems += (is_in(kNarrow) ? 0.32F : is_in(kBroad) ? 0.9F : 0.6F) * (size.font == scene::Font::kBold ? 1.06F : 1);
    }
  }
  return ems * size.px;
}

}  // namespace lockstep::storyboard
