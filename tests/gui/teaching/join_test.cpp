// The window of somebody who takes part in a queue, worked as he would, with a real server behind it.
#include "gui/screen.h"
#include "support/catch.h"

#if LOCKSTEP_WITH_CLASSROOM
#include <fstream>

#include "classroom/classroom.h"
#include "live/system/folder.h"
#include "support/built_files.h"

namespace live = lockstep::live;
using lockstep::gui_test::Screen;

TEST_CASE("somebody queues, is frozen, wakes and lets go, all in a window of his own", "[live]") {
  const auto folder = live::Folder::make();
  REQUIRE(folder.ok());
  const auto servers = live::Servers::start({.folder = folder.value().path()});
  REQUIRE(servers.ok());
  const auto classroom = live::Classroom::open(servers.value(), "127.0.0.1");
  REQUIRE(classroom.ok());
  const live::Invitation& invitation = classroom.value().invitation();
  const std::string key = folder.value().path() + "/key";
  std::ofstream(key, std::ios::binary) << invitation.credentials << "\n";
  const std::string script = folder.value().path() + "/script.json";
  std::ofstream(script, std::ios::binary) << R"({"version": 5, "steps": [{"language": "en"},
    {"join": [")" + invitation.connect + R"(", "/class", "Anna", ")" +
                                                 key + R"("]},
    {"wait_until": {"on_screen": "the queue is empty"}}, {"expect_legible": true},
    {"click": "join/q"}, {"wait_until": {"on_screen": "You have the lock."}}, {"expect_legible": true},
    {"key": "f"}, {"wait_until": {"on_screen": "Your process is paused."}}, {"expect_not_on_screen": "join/r"},
    {"click": "join/w"}, {"wait_until": {"on_screen": "join/r"}},
    {"language": "zh"}, {"size": [640, 480]}, {"frames": 3}, {"expect_on_screen": "你已获得锁。"}, {"expect_legible": true},
    {"key": "r"}, {"wait_until": {"on_screen": "join/q"}}, {"expect_on_screen": "你已退出队列"}]})";
  const Screen screen;
  REQUIRE(screen.ok());
  const auto outcome = screen.run({lockstep::built::kBinary, "drive", script}, 100);
  INFO(outcome.errors);
  CHECK(outcome.exit_code == 0);
}
#endif
