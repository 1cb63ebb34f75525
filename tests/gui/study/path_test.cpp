// Lesson routes, the 30-minute path, lesson numbers and saved places in the window, also across restarts.
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include "gui/screen.h"
#include "scenario/reading.h"
#include "support/built_files.h"
#include "support/catch.h"

namespace lockstep::gui_test {
namespace {

/// Runs each script in a new window, with one progress file that starts empty.
void drive_in_turn(const std::vector<std::string>& scripts) {
  const Screen screen;
  REQUIRE(screen.ok());
  std::string folder = (std::filesystem::temp_directory_path() / "lockstep-path-XXXXXX").string();
  REQUIRE(mkdtemp(folder.data()) != nullptr);
  for (const std::string& name : scripts) {
    const std::string file = scenario::data_folder() + "/tests/gui/drives/" + name;
    constexpr int kHangSeconds = 800;  // The path on real servers takes five minutes on a busy machine.
    const Finished outcome =
        screen.run({built::kBinary, "drive", file, "--progress", folder + "/progress.json"}, kHangSeconds);
    INFO(name << ": " << outcome.errors);
    CHECK(outcome.exit_code == 0);
  }
  std::filesystem::remove_all(folder);
}

}  // namespace

TEST_CASE("Enter and the answer keys lead through the path: a herd, a stale write accepted, then rejected") {
  drive_in_turn({"quick_path.json"});
}

#if LOCKSTEP_WITH_LIVE
TEST_CASE("the same path runs on real servers", "[live][slow]") { drive_in_turn({"quick_path_live.json"}); }
#endif

TEST_CASE("a route: Play stops at questions, the fix rewinds, and a variant continues from the difference") {
  drive_in_turn({"route.json"});
}

TEST_CASE("a skipped question shows its result, and keeps the lesson unfinished until it is answered") {
  drive_in_turn({"route_skipped.json"});
}

TEST_CASE("presenter mode follows the route to its comparison") { drive_in_turn({"route_present.json"}); }

TEST_CASE("a lesson opens where it was left, after another lesson and after a restart") {
  drive_in_turn({"route_leave.json", "route_return.json"});
}

TEST_CASE("the path survives a restart and a look at another lesson, and ends in chapter 1") {
  drive_in_turn({"path_start.json", "path_finish.json"});
}

TEST_CASE("skipped lessons get no tick, and the path and the course still go on") { drive_in_turn({"path_skip.json"}); }

TEST_CASE("lessons are shown by number, and Up next takes core lessons first") {
  drive_in_turn({"lesson_numbers.json"});
}

TEST_CASE("a chapter opens where it was left, after a restart and in the other language") {
  drive_in_turn({"reading_leave.json", "reading_return.json"});
}

}  // namespace lockstep::gui_test
