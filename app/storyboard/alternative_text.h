// A picture in words, for readers who cannot see it. It reads only the sprites, so it says nothing that is not drawn.
#pragma once

#include <functional>
#include <string>

#include "scene/views/view.h"

namespace lockstep::storyboard {

/// The labels of a sprite of an unknown kind are quoted.
std::string alternative_text(const views::Picture& picture, i18n::Language language);
/// Draws the picture with enough room that no label is abridged or wrapped. Needs no fonts.
std::string alternative_text(const std::function<views::Picture(const views::Look&)>& draw, i18n::Language language);

}  // namespace lockstep::storyboard
