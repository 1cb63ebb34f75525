#include "storyboard/mentions.h"

#include <cctype>
#include <string>

namespace lockstep::storyboard {
namespace {

bool has_phrase(const std::string& text, const std::string& phrase) { return text.find(phrase) != std::string::npos; }

/// A Chinese-only lesson has its Chinese text in place of the English one.
bool narration_has(const course::Beat& step, const i18n::Text& phrase) {
  return has_phrase(step.text.en, phrase.en) || has_phrase(step.text.en, phrase.zh);
}

i18n::Text phrase_for(Mention thing) {
  switch (thing) {
    case Mention::kToken: return i18n::both("gui.mention.token");
    case Mention::kTimeline: return i18n::both("gui.mention.timeline");
    case Mention::kVariant: return i18n::both("gui.mention.variant");
  }
  return {};
}

}  // namespace

bool mentions(const course::Beat& step, Mention thing) { return narration_has(step, phrase_for(thing)); }

bool mentions_tab(const course::Beat& step, i18n::Key title) {
  const i18n::Text name = i18n::both(title);
  if (!narration_has(step, name)) return false;  // This is asked in every frame, and saves formatting the phrases.
  return narration_has(step, i18n::both("gui.mention.tab", name)) ||
         narration_has(step, i18n::both("gui.mention.tab_emphasized", name));
}

bool assigns_role(const i18n::Text& text) {
  const i18n::Text role = i18n::both("choice.role");
  std::string capitalized = role.en;
  capitalized.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(capitalized.front())));
  return has_phrase(text.en, role.en) || has_phrase(text.en, capitalized) || has_phrase(text.zh, role.zh);
}

}  // namespace lockstep::storyboard
