// Code written against the headers of version 0.1.0. The expected values are those of its key table.
#include "gui/keys.h"
#include "live/live.h"
#include "live/seats.h"
#include "support/catch.h"

namespace lockstep::gui {
namespace {

Command command_for(const char* key) {
  KeyPress press;
  REQUIRE(key_named(key, press));
  const Commands commands = commands_of(binding_groups(), {press});
  REQUIRE(commands.size() == 1);
  return commands.front();
}

TEST_CASE("a key's command has its released id, text and number") {
  CHECK(command_for("k").id == CommandId::kToggle);
  CHECK(command_for("k").text == "K");
  CHECK(command_for("f9").number == 6);
  CHECK(command_for("g").number == 4);
  CHECK(command_for("shift+z").number == -1);
  CHECK(command_for("ctrl+p").number == 1);
  CHECK(command_for("3").number == 2);
}

TEST_CASE("a binding can be made from an untyped command and a Word") {
  const Binding binding{.command = Command{CommandId::kOpen, "lesson.json", 3}, .what = Word::kPlay};
  CHECK(binding.command.text == "lesson.json");
  CHECK(binding.command.number == 3);
  CHECK(binding.what == "gui.play");
}

TEST_CASE("the options of a live run expose their seats") {
  const live::LiveOptions options{.seats = std::make_shared<live::Seats>("A", "/lock")};
  const std::shared_ptr<live::Seats> seats = options.seats;
  seats->take("B");
  CHECK(options.seats->clients() == std::vector<std::string>{"A", "B"});
}

}  // namespace
}  // namespace lockstep::gui
