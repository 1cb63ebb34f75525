// The table of actions. tests/play/actions_test.cpp and tests/live/free_play_test.cpp compare it with real runs.
#include <set>

#include "scenario/actions.h"
#include "support/catch.h"

namespace lockstep::scenario {
namespace {

/// The compiler prints a value that has no enumerator as a number.
template <Action kAction>
bool has_enumerator() {
  return std::string_view(__PRETTY_FUNCTION__).contains("Action::k");
}

template <uint8_t kFrom = 0>
size_t count_actions() {
  constexpr uint8_t kActionsMax = 40;
  if constexpr (kFrom < kActionsMax) {
    if (has_enumerator<static_cast<Action>(kFrom)>()) return count_actions<kFrom + 1>();
  }
  return kFrom;
}

TEST_CASE("every action has a row in the table, in the order of the enumeration") {
  REQUIRE(action_table().size() == count_actions());
  for (size_t index = 0; index < action_table().size(); ++index)
    CHECK(action_table()[index].action == static_cast<Action>(index));
}

TEST_CASE("an action is read back from its name") {
  for (const ActionInfo& info : action_table()) {
    INFO(info.word);
    CHECK(action_named(info.word) == info.action);
    const Intervention whole = {info.action, "A", info.takes_argument ? "1" : ""};
    CHECK(intervention_named(name_of(whole)) == whole);
    CHECK_FALSE(intervention_named(name_of({info.action, "A", info.takes_argument ? "" : "1"})));
    CHECK_FALSE(intervention_named(std::string(info.word)));
    CHECK_FALSE(intervention_named(std::string(info.word) + "d A"));
  }
}

TEST_CASE("a reverse has the targets and the labels of its action, and no reverse of its own") {
  for (const ActionInfo& info : action_table()) {
    if (!info.reverse) continue;
    INFO(info.word);
    const ActionInfo& reverse = info_of(*info.reverse);
    CHECK(is_reverse(reverse.action));
    CHECK_FALSE(reverse.reverse);
    CHECK(reverse.target == info.target);
    CHECK(reverse.works_live() == info.works_live());
    CHECK(reverse.button.place == 0);
    CHECK(reverse.label.empty() == info.label.empty());
    CHECK(reverse.server_label.empty() == info.server_label.empty());
    CHECK(reverse.link_label.empty() == info.link_label.empty());
  }
}

TEST_CASE("the table's messages are in the catalog") {
  for (const ActionInfo& info : action_table()) {
    INFO(info.word);
    const LiveRefusal refusal = info.live_refusal.value_or(LiveRefusal());
    for (const i18n::Key key : {info.label, info.server_label, info.link_label, info.menu_label, info.button.tip,
                                info.caption, info.log, info.branch, refusal.error, refusal.lesson_note})
      CHECK((key.empty() || i18n::message(i18n::Language::kEn, key) != key));
    if (info.in_menu || info.explores_any_target) CHECK_FALSE(info.label.empty());
  }
}

TEST_CASE("each button of the fault bar has its own place and key, a label and a tip") {
  std::set<std::string_view> keys;
  int place = 0;
  for (const Action action : button_actions()) {
    const ActionInfo& info = info_of(action);
    INFO(info.word);
    CHECK(info.button.place == ++place);
    REQUIRE(info.button.key.size() == 1);
    CHECK((info.button.key >= "A" && info.button.key <= "Z"));
    CHECK(keys.insert(info.button.key).second);
    CHECK_FALSE(info.label.empty());
    CHECK_FALSE(info.button.tip.empty());
  }
}

}  // namespace
}  // namespace lockstep::scenario
