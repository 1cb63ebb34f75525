// Makes a picture lower by taking away empty space.
#pragma once

#include <optional>

#include "scene/views/picture.h"

namespace lockstep::views {

/// Crops the picture to what it draws and centres that in `height`. If it is too high, gaps and padding shrink, while
/// text, discs, icons and buttons keep their size. Sprites and shapes keep their order and their horizontal place, and
/// edges that were level stay level. If `height` is not enough, the result has the least height that is.
/// Sliders stay at the top, whatever is below them. `px` is the Look::px that it was composed with.
Picture squeezed(Picture picture, float height, float px, const scene::TextMeasure& measure);

/// The same, but the column at the right of ZooKeeper or the servers is squeezed on its own. That needs less height,
/// and its rows are no longer level with the others. nullopt if there is no such column, or `height` is not enough.
std::optional<Picture> squeezed_in_columns(Picture picture, float height, float px, const scene::TextMeasure& measure);

}  // namespace lockstep::views
