#include "gui/shell/action_list.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "course/catalog/search_index.h"
#include "course/lesson/letters.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/explore.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/study.h"
#include "i18n/messages.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

/// How one gets to the list, or out of it; and what is chosen where it can be read.
bool needs_no_name(const AnyCommand& command) {
  return command.is<cmd::ToggleSearch>() || command.is<cmd::Close>() || command.is<cmd::Answer>();
}

/// The message that lists what users call this command; empty if there is none.
i18n::Key phrases_of(const AnyCommand& command) {
  static const std::vector<std::pair<AnyCommand, i18n::Key>> kPhrases = {
      {cmd::ShowPage{Page::kDrills}, "feature.drills"},
      {cmd::ShowPage{Page::kGlossary}, "feature.glossary"},
#if LOCKSTEP_WITH_LIVE
      {cmd::ShowPage{Page::kGrade}, "feature.grade"},
#endif
      {cmd::ShowPage{Page::kHomework}, "feature.homework"},
      {cmd::ShowPage{Page::kInterview}, "feature.interview"},
      {cmd::ShowPage{Page::kNotes}, "feature.notes"},
      {cmd::ShowPage{Page::kReviews}, "feature.reviews"},
      {cmd::ShowPage{Page::kTeach}, "feature.teach"},
      {cmd::ChooseProgressFile{}, "feature.import_progress"},
      {cmd::ExportProgress{}, "feature.export_progress"},
      {cmd::ExportRevisionSheet{}, "feature.sheet"},
      {cmd::FontLarger{}, "feature.larger"},
      {cmd::FontSmaller{}, "feature.smaller"},
      {cmd::OpenSandbox{}, "feature.sandbox"},
      {cmd::ToggleExportPanel{}, "feature.export"},
      {cmd::ToggleHelp{}, "feature.keys"},
      {cmd::ToggleLanguage{}, "feature.language"},
      {cmd::TogglePresenter{}, "feature.present"},
      {cmd::ToggleTheme{}, "feature.theme"}};
  const auto found = std::find_if(kPhrases.begin(), kPhrases.end(), [&](const auto& one) { return one.first == command; });
  return found == kPhrases.end() ? i18n::Key() : found->second;
}

bool contains_all(const std::string& text, const std::vector<std::string>& words) {
  return std::all_of(words.begin(), words.end(),
                     [&](const std::string& word) { return !course::places_of({word}, text).empty(); });
}

size_t letters_in(const std::vector<std::string>& words) {
  size_t letters = 0;
  for (const std::string& word : words) letters += word.size();
  return letters;
}

/// "how to test my lock" asks for the feature, but a long question that mentions it asks for an answer.
bool is_most_of(const std::vector<std::string>& phrase, const std::vector<std::string>& typed) {
  const auto is_typed = [&](const std::string& word) {
    const bool is_chinese = !course::is_word_letter(word.front());  // It has no spaces between its words.
    return std::any_of(typed.begin(), typed.end(), [&](const std::string& one) {
      return is_chinese ? one.contains(word) : one == word || one == word + "s";
    });
  };
  return std::all_of(phrase.begin(), phrase.end(), is_typed) && 2 * letters_in(phrase) >= letters_in(typed);
}

}  // namespace

std::vector<NamedAction> named_actions(const std::vector<BindingGroup>& keys) {
  std::vector<NamedAction> actions;
  const auto add = [&](const AnyCommand& command, i18n::Key what, std::string key) {
    const bool known = std::any_of(actions.begin(), actions.end(),
                                   [&](const NamedAction& action) { return action.command == command; });
    if (!known && !needs_no_name(command)) actions.push_back({command, what, std::move(key), phrases_of(command)});
  };
  for (const BindingGroup& group : keys) {
    for (const Binding& binding : group.bindings) add(binding.command, binding.what, shown_name(binding.press));
  }
  add(cmd::ToggleLive{}, "gui.world_tip", "");
  add(cmd::ToggleExploration{}, "gui.explore_start", "");
  add(cmd::UndoAll{}, "gui.back_to_lesson", "");
  add(cmd::ShowPage{Page::kTeach}, "teach.title", "");
#if LOCKSTEP_WITH_LIVE
  add(cmd::ShowPage{Page::kGrade}, "grade.page.title", "");
#endif
  add(cmd::ShowPage{Page::kHomework}, "homework.title", "");
  add(cmd::ExportRevisionSheet{}, "recap.sheet", "");
  add(cmd::ExportProgress{}, "home.export_progress", "");
  add(cmd::ChooseProgressFile{}, "home.import_progress", "");
  if (platform::host().show_licenses != nullptr) add(cmd::ShowLicenses{}, "web.licenses", "");
  return actions;
}

ActionMatch match_of(const NamedAction& action, const std::vector<std::string>& words) {
  const i18n::Text name = i18n::both(action.what);
  ActionMatch match = contains_all(name.zh + " " + name.en, words) ? ActionMatch::kPartial : ActionMatch::kNone;
  if (action.phrases.empty()) return match;
  const i18n::Text phrases = i18n::both(action.phrases);
  std::istringstream list(phrases.en + "," + phrases.zh);
  for (std::string phrase; std::getline(list, phrase, ',');) {
    if (is_most_of(course::typed_words(phrase), words)) return ActionMatch::kPhrase;
    if (contains_all(phrase, words)) match = ActionMatch::kPartial;
  }
  return match;
}

}  // namespace lockstep::gui
