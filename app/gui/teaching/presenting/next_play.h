// What Next plays on a slide before the lesson goes on.
#pragma once

#include <optional>

#include "gui/model/command.h"
#include "gui/model/document.h"
#include "gui/model/models.h"
#include "gui/model/view.h"

namespace lockstep::gui {

/// The command that plays the next option or slider position of the slide; nullopt once all have been played.
/// The options are the class's choice, those of the lecture plan, and after a vote the right one. The positions are
/// those of the plan, or else those that the book shows.
std::optional<AnyCommand> next_play(const Document& document, const View& view, const Models& models);

}  // namespace lockstep::gui
