#include "export/pango_measure.h"

#include <bit>
#include <optional>
#include <string>
#include <unordered_map>

#include "export/bundled_fonts.h"
#include "export/fonts.h"
#include "scene/scene.h"

namespace lockstep::picture {
namespace {

constexpr size_t kRememberedMax = 200'000;

}  // namespace

struct PangoMeasure::State {
  /// Lets a table of strings be searched with a string_view.
  struct TextHash : std::hash<std::string_view> {
    using is_transparent = void;
  };

  /// What has been measured in one font at one size.
  struct Measurements {
    std::unordered_map<std::string, float, TextHash, std::equal_to<>> widths;
    std::optional<float> height;
  };

  Measurements& measurements_at(scene::FontSize size) {
    const uint64_t key = (static_cast<uint64_t>(size.font) << 32) | std::bit_cast<uint32_t>(size.px);
    return by_size[key];
  }

  scene::Size extent_of(std::string_view text, scene::FontSize size) const {
    fill(layout.get(), text, size);
    PangoRectangle logical;
    pango_layout_get_extents(layout.get(), nullptr, &logical);
    return {static_cast<float>(logical.width) / PANGO_SCALE, static_cast<float>(logical.height) / PANGO_SCALE};
  }

  Context context;
  Layout layout;
  std::unordered_map<uint64_t, Measurements> by_size;
  size_t remembered = 0;  // widths
};

PangoMeasure::PangoMeasure() : state_(std::make_unique<State>()) {
  use_bundled_fonts();
  state_->context.reset(pango_font_map_create_context(pango_cairo_font_map_get_default()));
  set_up(state_->context.get());
  state_->layout.reset(pango_layout_new(state_->context.get()));
}

PangoMeasure::~PangoMeasure() = default;

float PangoMeasure::width(std::string_view text, scene::FontSize size) const {
  if (size.font == scene::Font::kIcon) return size.px;
  if (state_->remembered == kRememberedMax) {
    state_->by_size.clear();
    state_->remembered = 0;
  }
  auto& widths = state_->measurements_at(size).widths;
  if (const auto found = widths.find(text); found != widths.end()) return found->second;
  ++state_->remembered;
  return widths.emplace(text, state_->extent_of(text, size).w).first->second;
}

float PangoMeasure::height(scene::FontSize size) const {
  if (size.font == scene::Font::kIcon) return size.px;
  std::optional<float>& height = state_->measurements_at(size).height;
  if (!height) height = state_->extent_of("Ag锁", size).h;
  return *height;
}

}  // namespace lockstep::picture
