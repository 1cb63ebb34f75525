// Nothing opens Details unless the user asks for it.
#include "course/catalog/ids.h"
#include "course/lesson/places.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "platform/data_folder.h"
#include "play/fault_script.h"
#include "player.h"
#include "trace/faults.h"

namespace lockstep::free_play_test {
namespace {

constexpr size_t kStepWithHolder = 1;

void open_at_step(Player& player, const std::string& lesson, size_t step) {
  player.open(course::built_in_file(lesson));
  player.perform(gui::cmd::ShowRouteStep{step});
}

TEST_CASE("a fault during a lesson starts free play from that moment, and Escape returns") {
  Player player;
  open_at_step(player, "L18", kStepWithHolder);
  const std::vector<std::string> texts = player.items().texts();
  const TimeUs time_us = player.now().time_us;
  const nlohmann::json place = player.app().save_state().at("screen").at("place");
  player.app().view().chosen = "B";
  player.click("client/A");
  player.press("k");
  CHECK(player.app().view().screen.is_free());
  CHECK(player.now().clients.at("A").process_since_us == time_us);
  player.await("B gets the lock");
  // The lesson's own pause does not follow.
  CHECK(player.now().clients.at("A").stops == 1);
  CHECK(player.app().save_state().at("screen").at("place") == place);
  player.click("client/B");
  player.press("escape");
  CHECK(player.app().view().screen.is_free());
  player.press("escape");
  CHECK(player.items().texts() == texts);
  CHECK_FALSE(player.app().document().tape().own_after());
}

TEST_CASE("a fault that is not possible leaves the lesson where it is") {
  Player player;
  open_at_step(player, "L18", kStepWithHolder);
  player.app().view().chosen = "B";
  player.press("r");
  CHECK(player.app().view().screen.picture == screen::Picture::kDirected);
  CHECK(player.app().document().has_steps());
}

TEST_CASE("a detour from an outcome starts where that outcome stands") {
  Player player;
  open_at_step(player, "L18", kStepWithHolder);
  player.perform(gui::cmd::OpenOutcome{1});
  const auto outcome = player.app().view().tried;
  REQUIRE(outcome != nullptr);
  player.press("n");
  REQUIRE(player.app().view().screen.is_free());
  CHECK(player.now().clients.at("A") == outcome->branch.run.last().clients.at("A"));
  player.click("free/lesson");
  CHECK(player.app().view().tried == outcome);
}

TEST_CASE("a run that continues a lesson's run is in the same state") {
  Player player;
  for (const gui::CourseEntry& entry : player.app().catalog().entries) {
    if (!entry.id.starts_with("L")) continue;
    INFO(entry.id);
    const trace::Trace run = play::play_to_end(gui::Document::open(entry.file).value()->scenario());
    for (const int64_t position : {run.size() / 3, std::max(run.size() / 2, trace::last_fault_in(run))})
      CHECK(play::run_continuing(run, position).snapshot() == run.snapshot(position));
  }
}

TEST_CASE("a scenario on the command line opens in the picture") {
  layout_test::Headless window(gui::GuiOptions{.file = platform::data_folder() + "/assets/templates/holder-pause.json",
                                               .size = layout_test::kLaptop.window});
  CHECK(window.app().view().screen.is_free());
}

}  // namespace
}  // namespace lockstep::free_play_test
