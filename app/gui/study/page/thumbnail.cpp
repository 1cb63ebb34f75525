#include "gui/study/page/thumbnail.h"

#include <algorithm>
#include <variant>

#include "gui/widgets/painter.h"
#include "storyboard/board.h"
#include "storyboard/labels.h"

namespace lockstep::page {
namespace {

/// Scales a shape about the origin.
struct ShapeScaler {
  float factor = 1;

  void operator()(scene::Point& point) const { point = {factor * point.x, factor * point.y}; }
  void operator()(scene::Box& box) const {
    box.rect = {factor * box.rect.x, factor * box.rect.y, factor * box.rect.w, factor * box.rect.h};
    scale({&box.radius, &box.stroke.width});
  }
  void operator()(scene::Circle& disc) const {
    scale({&disc.center.x, &disc.center.y, &disc.radius, &disc.stroke.width});
  }
  void operator()(scene::Line& line) const {
    scale({&line.from.x, &line.from.y, &line.to.x, &line.to.y, &line.arrow, &line.stroke.width});
  }
  void operator()(scene::Path& path) const {
    std::for_each(path.points.begin(), path.points.end(), *this);
    scale({&path.radius, &path.arrow, &path.stroke.width});
  }
  void operator()(scene::Text& /*text*/) const {}
  void scale(std::initializer_list<float*> lengths) const {
    for (float* length : lengths) *length *= factor;
  }
};

}  // namespace

scene::Scene thumbnail_of(const std::function<views::Picture(const views::Look&)>& draw) {
  const storyboard::EstimatedMeasure measure;
  const views::Look look = {
      .measure = &measure, .size = {800, 480}, .px = 20, .language = i18n::Language::kEn, .captioned = false};
  scene::Scene whole = flatten(draw(look));
  scene::Point from = {look.size.w, look.size.h};
  scene::Point to;
  for (scene::Shape& shape : whole.shapes) {
    if (const auto* text = std::get_if<scene::Text>(&shape)) {
      const scene::Rect letters = views::ink_rect(*text, measure);
      constexpr float kBarOpacity = 0.6F;
      const scene::Rect bar = {letters.x, letters.center().y - letters.h / 5, letters.w, 2 * letters.h / 5};
      scene::Ink ink = text->ink;
      ink.opacity *= kBarOpacity;
      shape = scene::Box{bar, 0, ink, {}};
    }
    const scene::Rect bounds = scene::bounds_of(shape);
    from = {std::min(from.x, bounds.x), std::min(from.y, bounds.y)};
    to = {std::max(to.x, bounds.right()), std::max(to.y, bounds.bottom())};
  }
  scene::Scene cropped = {{to.x - from.x, to.y - from.y}, {}, {}};
  scene::append(cropped, whole, {-from.x, -from.y});
  return cropped;
}

void paint_thumbnail(const gui::Ui& ui, scene::Scene shown, scene::Rect box) {
  if (shown.shapes.empty()) return;
  const ShapeScaler scaler = {std::min(box.w / shown.size.w, box.h / shown.size.h)};
  for (scene::Shape& shape : shown.shapes) std::visit(scaler, shape);
  gui::paint(ui, shown,
             {box.center().x - scaler.factor * shown.size.w / 2, box.center().y - scaler.factor * shown.size.h / 2});
}

}  // namespace lockstep::page
