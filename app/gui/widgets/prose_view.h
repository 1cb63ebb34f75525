// A lesson's prose as running text.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "course/lesson/prose.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {

/// Draws the markup that course/prose.h understands, and leads from the glossary's words to it; `role` is the colour of
/// plain text.
void draw_prose(const Ui& ui, const std::string& markdown, scene::Role role = scene::Role::kText);

/// The height that draw_prose() takes in a window of this width.
float prose_height(const Ui& ui, const std::string& markdown, float width);
/// A span of a text whose plain parts have this style.
FlowRun styled_run(const course::Span& span, Style style);
/// A text of one paragraph as runs, for what draws it in its own way.
std::vector<FlowRun> runs_of(const std::string& markdown, Style style = {});
/// The same with a bar of this colour at its left: what explains something, or is somebody's own words.
void draw_aside(const Ui& ui, const std::string& markdown, scene::Role bar);
/// The same bar beside whatever `draw` draws.
void draw_beside_bar(const Ui& ui, scene::Role bar, const std::function<void()>& draw);

}  // namespace lockstep::gui
