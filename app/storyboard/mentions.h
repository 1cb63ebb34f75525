// The only code that looks for words in a lesson's prose. The words come from the catalog, in both languages.
// A lesson without directions has no other way to say what it needs on the screen.
#pragma once

#include <cstdint>

#include "course/lesson/lesson.h"
#include "i18n/messages.h"

namespace lockstep::storyboard {

/// Something that is shown only if the narration speaks of it.
enum class Mention : uint8_t { kToken, kTimeline, kVariant };

bool mentions(const course::Beat& step, Mention thing);
/// As in "the Inspect tab". `title` is the tab's.
bool mentions_tab(const course::Beat& step, i18n::Key title);

/// Whether the text gives the learner a role, as in "You are the database".
bool assigns_role(const i18n::Text& text);

}  // namespace lockstep::storyboard
