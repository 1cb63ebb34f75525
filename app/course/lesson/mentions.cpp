#include "course/lesson/mentions.h"

#include <algorithm>
#include <string>

#include "course/lesson/lesson.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

/// The tabs that a lesson hides unless it mentions them.
constexpr i18n::Key kOptionalTabs[] = {"gui.inspect",    "gui.why",     "gui.metrics",
                                       "gui.transcript", "gui.history", "gui.explore"};

bool has_phrase(const std::string& text, const std::string& phrase) { return text.contains(phrase); }

/// A Chinese-only lesson has its Chinese text in place of the English one.
bool narration_has(const Beat& step, const i18n::Text& phrase) {
  return has_phrase(step.text.en, phrase.en) || has_phrase(step.text.en, phrase.zh);
}

bool names_tab(const Beat& step, i18n::Key title) {
  const i18n::Text name = i18n::both(title);
  if (!narration_has(step, name)) return false;  // This saves formatting the phrases for most steps.
  return narration_has(step, i18n::both("gui.mention.tab", name)) ||
         narration_has(step, i18n::both("gui.mention.tab_emphasized", name));
}

}  // namespace

bool Mentions::has_tab(std::string_view title) const {
  return std::find(tabs.begin(), tabs.end(), title) != tabs.end();
}

Mentions parse_mentions(const Beat& step) {
  Mentions found = {.token = narration_has(step, i18n::both("gui.mention.token")),
                    .variant = narration_has(step, i18n::both("gui.mention.variant"))};
  for (const i18n::Key title : kOptionalTabs) {
    if (names_tab(step, title)) found.tabs.push_back(title);
  }
  return found;
}

}  // namespace lockstep::course
