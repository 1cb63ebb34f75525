// A teacher's window while a class plays one run on a real server.
#include "gui/screen.h"
#include "support/catch.h"

#if LOCKSTEP_WITH_CLASSROOM
#include <fstream>

#include "live/system/folder.h"
#include "support/built_files.h"

namespace live = lockstep::live;
using lockstep::gui_test::Screen;

TEST_CASE("a teacher begins a round, freezes the holder, asks everybody, and comes back from a lesson", "[live]") {
  const auto folder = live::Folder::make();
  REQUIRE(folder.ok());
  const std::string scenario = folder.value().path() + "/class.json";
  std::ofstream(scenario, std::ios::binary) << R"({
    "name": "class", "lock_path": "/class", "tick_ms": 500,
    "clients": [{"id": "A", "session_timeout_ms": 3000, "job": {"work_ms": 700, "changes": [1, 1, 1, 1, 1, 1, 1, 1, 1, 1]}}],
    "resource": {"id": "db", "rule": "none", "initial": 0}})";
  const std::string script = folder.value().path() + "/script.json";
  std::ofstream(script, std::ios::binary) << R"({"version": 5, "steps": [{"language": "en"},
    {"class": [")" + scenario + R"(", "Anna", "Ben", "李雷"]},
    {"expect_on_screen": "Scan the code to join"},
    {"wait_until": {"at": "/servers/zk1/serving", "is": true}},
    {"click": "class/fencing"}, {"wait_until": {"at": "/resources/db/rule", "is": "greater_or_equal"}},
    {"click": "class/Anna"}, {"expect_on_screen": "3 participants"},
    {"click": "class/queue-one"}, {"wait_until": {"on_screen": "holds the lock"}},
    {"click": "class/queue"},
    {"click": "class/freeze"}, {"wait_until": {"at": "/clients/Anna/process", "is": "paused"}},
    {"click": "class/ask/2"}, {"wait_until": {"on_screen": "0 of 3 have voted"}}, {"expect_legible": true},
    {"wait_until": {"at": "/clients/Ben/writes_sent", "min": 2}},
    {"click": "class/wake"}, {"wait_until": {"on_screen": "✓"}},
    {"wait_until": {"at": "/facts/stale_writes_refused", "is": 1}},
    {"open": "lessons/L01-six-properties.json"}, {"expect_not_on_screen": "class/queue"},
    {"click": "top/class"}, {"expect_on_screen": "class/queue"},
    {"language": "zh"}, {"expect_on_screen": "全体排队"}, {"expect_legible": true},
    {"click": "class/let-go"}, {"wait_until": {"at": "/facts/queue_length", "is": 0}},
    {"click": "class/end"}, {"click": "class/end-sure"}, {"wait_until": {"on_screen": "课堂已结束"}}, {"key": "home"}, {"expect_legible": true},
    {"wait_until": {"at": "/facts/writes_accepted", "is": 0}}]})";
  const Screen screen;
  REQUIRE(screen.ok());
  const auto outcome = screen.run({lockstep::built::kBinary, "drive", script}, 100);
  INFO(outcome.errors);
  CHECK(outcome.exit_code == 0);
}

namespace {

/// Runs these steps as a user gets the window. `environment` is for env(1).
void drive_class(const live::Folder& folder, const std::string& steps, const std::string& environment = "LANG=C.UTF-8") {
  const std::string script = folder.path() + "/script.json";
  std::ofstream(script, std::ios::binary) << R"({"version": 5, "steps": [{"language": "en"}, )" + steps + "]}";
  const Screen screen;
  REQUIRE(screen.ok());
  const auto outcome = screen.run({"/usr/bin/env", environment, lockstep::built::kBinary, "drive", script}, 100);
  INFO(outcome.errors);
  CHECK(outcome.exit_code == 0);
}

}  // namespace

TEST_CASE("a class's picture waits for a vote, and stays at the stale write with its author's name", "[live]") {
  const auto folder = live::Folder::make();
  REQUIRE(folder.ok());
  const std::string scenario = folder.value().path() + "/class.json";
  std::ofstream(scenario, std::ios::binary) << R"({
    "name": "class", "lock_path": "/class", "tick_ms": 500,
    "clients": [{"id": "A", "session_timeout_ms": 3000,
                 "job": {"work_ms": 1000, "changes": [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1]}}],
    "resource": {"id": "db", "rule": "none", "initial": 0}})";
  drive_class(folder.value(), R"({"class": [")" + scenario + R"(", "Anna", "Ben", "李雷", "Maximilian Oberhauser"]},
    {"wait_until": {"at": "/servers/zk1/serving", "is": true}},
    {"click": "class/Ben"}, {"click": "class/queue-one"}, {"wait_until": {"at": "/clients/Ben/belief", "is": "holding"}},
    {"click": "class/queue"}, {"wait_until": {"at": "/facts/queue_length", "is": 4}},
    {"key": "p"}, {"wait_until": {"at": "/clients/Ben/process", "is": "paused"}},
    {"click": "class/ask/3"}, {"frames": 360},
    {"expect_on_screen": "Voting is open."}, {"expect": {"at": "/facts/sessions_expired", "is": 0}},
    {"click": "class/reveal"}, {"wait_until": {"on_screen": "Exactly one ✓"}},
    {"key": "f5"}, {"wait_until": {"on_screen": "class/resume-holder"}}, {"expect_on_screen": "class/queue"},
    {"key": "enter"}, {"wait_until": {"on_screen": "class/latest"}}, {"frames": 180},
    {"expect": {"at": "/resources/db/last_writer", "is": "Ben"}},
    {"expect_on_screen": "write/Ben*stale"}, {"expect_on_screen": "Ben overwrites"}, {"expect_legible": true},
    {"key": "enter"}, {"wait_until": {"on_screen": "class/pause-holder"}})");
}

TEST_CASE("the Teach page starts a class on loopback, returns to it, and starts another after its end", "[live]") {
  const auto folder = live::Folder::make();
  REQUIRE(folder.ok());
  drive_class(folder.value(), R"({"key": "ctrl+h"}, {"click": "home/teach"}, {"click": "teach/class/127.0.0.1"},
    {"expect_on_screen": "http://127.0.0.1:"}, {"wait_until": {"at": "/servers/zk1/serving", "is": true}},
    {"key": "ctrl+h"}, {"click": "home/teach"}, {"expect_not_on_screen": "teach/class/127.0.0.1"},
    {"click": "teach/class/return"}, {"click": "class/end"}, {"click": "class/end-sure"},
    {"wait_until": {"on_screen": "The class has ended"}}, {"key": "ctrl+h"}, {"click": "home/teach"},
    {"scroll": ["teach/homework", -30]}, {"wait_until": {"on_screen": "teach/class/127.0.0.1"}},
    {"click": "teach/class/127.0.0.1"}, {"wait_until": {"at": "/servers/zk1/serving", "is": true}},
    {"expect_on_screen": "class/queue"})");
}

TEST_CASE("without Java, the Teach page says so and starts no class") {
  const auto folder = live::Folder::make();
  REQUIRE(folder.ok());
  drive_class(folder.value(), R"({"key": "ctrl+h"}, {"click": "home/teach"}, {"click": "teach/class/127.0.0.1"},
    {"expect_on_screen": "JAVA_HOME"}, {"expect_not_on_screen": "class/queue"})", "JAVA_HOME=" + folder.value().path());
}
#endif
