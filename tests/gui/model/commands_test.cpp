// Typed commands, and the registries of tabs and pages.
#include <any>
#include <set>

#include "gui/details/tabs/tabs.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/shell/application.h"
#include "gui/shell/pages.h"
#include "support/catch.h"

namespace lockstep::gui {

TEST_CASE("commands: equal only with the same type and fields") {
  CHECK(AnyCommand(cmd::Undo{}) == AnyCommand(cmd::Undo{}));
  CHECK(AnyCommand(cmd::Answer{1}) == AnyCommand(cmd::Answer{1}));
  CHECK_FALSE(AnyCommand(cmd::Undo{}) == AnyCommand(cmd::UndoAll{}));
  CHECK_FALSE(AnyCommand(cmd::Answer{1}) == AnyCommand(cmd::Answer{2}));
}

TEST_CASE("commands: reading another type, or a command that was moved away, throws as std::any does") {
  AnyCommand command = cmd::Answer{1};
  CHECK_THROWS_AS(command.as<cmd::Undo>(), std::bad_any_cast);
  const AnyCommand moved = std::move(command);
  // NOLINTBEGIN(bugprone-use-after-move)
  CHECK_FALSE(moved == command);
  CHECK_THROWS_AS(command.as<cmd::Answer>(), std::bad_any_cast);
  // NOLINTEND(bugprone-use-after-move)
}

TEST_CASE("registered tabs and pages have distinct numbers") {
  std::set<Tab> tabs;
  for (const TabSpec& spec : all_tabs()) CHECK(tabs.insert(spec.tab).second);
  std::set<Page> pages = {Page::kNone};
  for (const PageSpec& spec : all_pages()) CHECK(pages.insert(spec.page).second);
}

}  // namespace lockstep::gui
