// The words for what the judge has found: a headline, a caption, the cause with its cure, and a lesson.
#pragma once

#include <string>
#include <string_view>

#include "storyboard/stop.h"
#include "trace/summary/harm_words.h"

namespace lockstep::storyboard {

using trace::name_of;

/// What happened, in one sentence.
std::string harm_caption(const trace::Trace& run, const trace::Harm& harm, i18n::Language language);
/// Its headline, its cause and the lesson about that cause.
Consequence explain(const trace::Trace& run, const trace::Harm& harm, i18n::Language language);

}  // namespace lockstep::storyboard
