// Names a deciding event in the words of the picture's captions.
#pragma once

#include "i18n/language.h"
#include "trace/trace.h"

namespace lockstep::course {

/// Plain text. An event without a caption has the trace's own sentence.
i18n::Text event_headline(const trace::Trace& run, const trace::Event& event);
/// Sentences with what the headline leaves out, such as a token. Plain text; empty if there is nothing.
i18n::Text event_details(const trace::Trace& run, const trace::Event& event);

}  // namespace lockstep::course
