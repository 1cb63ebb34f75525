#include "storyboard/harm_words.h"

namespace lockstep::storyboard {

Consequence explain(const trace::Trace& run, const trace::Harm& harm, i18n::Language language) {
  const trace::HarmText text = trace::text_of(run, harm, language);
  return {.headline = text.headline, .text = text.why, .tone = Tone::kHarmful, .lesson = text.lesson};
}

std::string harm_caption(const trace::Trace& run, const trace::Harm& harm, i18n::Language language) {
  return trace::text_of(run, harm, language).caption;
}

}  // namespace lockstep::storyboard
