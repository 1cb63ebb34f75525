// The window of somebody who takes part in a class's run: he queues, and foresees.
#include "gui/screen.h"
#include "support/catch.h"

#if LOCKSTEP_WITH_CLASSROOM
#include <fstream>
#include <thread>

#include "classroom/class_run.h"
#include "live/system/folder.h"
#include "support/built_files.h"

namespace live = lockstep::live;
using lockstep::gui_test::Screen;

TEST_CASE("a guest queues behind somebody else, and votes on what comes next, in his own window", "[live]") {
  const auto folder = live::Folder::make();
  REQUIRE(folder.ok());
  const std::string scenario = folder.value().path() + "/class.json";
  std::ofstream(scenario) << R"({"name": "class", "lock_path": "/class", "tick_ms": 500,
    "clients": [{"id": "A", "session_timeout_ms": 4000, "job": {"until_told": true}}]})";
  auto room =
      live::ClassRun::open({.file = scenario, .language = lockstep::trace::Language::kEn, .program = lockstep::built::kBinary});
  REQUIRE(room.ok());
  live::ClassRun& all = *room.value();
  all.run().start();
  all.seats().take("Ben");
  all.seats().wish("Ben", live::JoinAction::kQueue);
  // A teacher who asks as soon as somebody waits, and lets go once the guest has voted.
  std::atomic<bool> over{false};
  std::thread teacher([&] {
    bool asked = false;
    while (!over) {
      all.run().poll();
      const auto& now = all.run().trace().last();
      const auto possible = live::Ballot::possible(now, lockstep::trace::truth_of(now, "/class"));
      if (!asked && !possible.empty()) all.seats().ask(possible.front()), asked = true;
      if (all.seats().ballot().votes() == 1) all.seats().wish("Ben", live::JoinAction::kLetGo);
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
  });
  const std::string script = folder.value().path() + "/script.json";
  std::ofstream(script) << R"({"version": 5, "steps": [{"language": "en"},
    {"join": [")" + all.link() + R"(", "/", "Anna", "/"]},
    {"wait_until": {"on_screen": "Ben has the lock"}}, {"expect_legible": true},
    {"click": "join/q"}, {"wait_until": {"on_screen": "Who gets the lock next?"}}, {"expect_legible": true},
    {"click": "join/1"}, {"wait_until": {"on_screen": "You have the lock."}},
    {"wait_until": {"on_screen": "✓ Anna  1"}}, {"expect_legible": true}, {"language": "zh"},
    {"wait_until": {"on_screen": "你已获得锁。"}}, {"expect_legible": true}]})";
  const Screen screen;
  REQUIRE(screen.ok());
  const auto outcome = screen.run({lockstep::built::kBinary, "drive", script}, 60);
  over = true;
  teacher.join();
  INFO(outcome.errors);
  CHECK(outcome.exit_code == 0);
}
#endif
