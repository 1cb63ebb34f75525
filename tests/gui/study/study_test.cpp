// Learning in the window: what was studied is marked and kept, what comes next is known, interview questions are asked.
#include <stdlib.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <thread>

#include "course/study/progress_file.h"
#include "scenario/reading.h"
#include "gui/screen.h"
#include "support/built_files.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::gui_test;
namespace fs = std::filesystem;

namespace {

/// Where somebody's data is, for a test.
class Home {
 public:
  Home() {
    char name[] = "/tmp/lockstep-home-XXXXXX";
    REQUIRE(mkdtemp(name) != nullptr);
    path_ = name;
  }
  ~Home() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }
  std::string path(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

std::string drive_file(const std::string& name) { return scenario::data_folder() + "/tests/gui/drives/" + name; }

void drive_with(const Screen& screen, const std::string& name, const std::string& progress) {
  const Finished outcome = screen.run({built::kBinary, "drive", drive_file(name), "--progress", progress}, 100);
  INFO(outcome.errors);
  REQUIRE(outcome.exit_code == 0);
}

}  // namespace

TEST_CASE("what is studied is marked, what is jumped over is not, and all of it is there the next time") {
  const Screen screen;
  REQUIRE(screen.ok());
  const Home home;
  drive_with(screen, "learn.json", home.path("p.json"));
  const auto progress = course::load_progress(home.path("p.json"));
  REQUIRE(progress);
  CHECK(progress.value().lessons.at("L08").finished == course::day_named("2026-03-02"));
  CHECK(progress.value().lessons.at("L08").answers == std::map<std::string, bool>{{"watch-first-node", true}, {"herd-effect", false}});
  CHECK(progress.value().challenges.at("C01") == 3);
  CHECK(progress.value().lessons.count("L01") == 0);
  drive_with(screen, "learnt.json", home.path("p.json"));
  const auto later = course::load_progress(home.path("p.json"));
  CHECK(later.value().cards.at("Q18") == course::Tries{{*course::day_named("2026-03-03"), course::Recall::kAll}});
  CHECK(later.value().cards.at("Q11").begin()->second == course::Recall::kLittle);
  CHECK(later.value().interview.day == course::day_named("2026-03-09"));
}

TEST_CASE("a mock interview: the clock, the follow-up, the report, and cards to take along") {
  const Screen screen;
  REQUIRE(screen.ok());
  const Home home;
  const std::string in_home = "cd '" + home.path("") + "' && exec \"$0\" drive \"$1\"";
  const Finished outcome = screen.run(
      {"env", "XDG_DATA_HOME=" + home.path("data"), "sh", "-c", in_home, built::kBinary, drive_file("interview.json")},
      100);
  INFO(outcome.errors);
  REQUIRE(outcome.exit_code == 0);
  std::ifstream cards(home.path("lockstep-cards-en.txt"), std::ios::binary);
  std::string first;
  std::getline(cards, first);
  CHECK(first == "#separator:tab");
  CHECK_FALSE(fs::exists(home.path("data")));  // A script keeps nothing that it is not told to keep.
}

TEST_CASE("the window keeps progress in the user's folder, even if it is killed") {
  const Screen screen;
  REQUIRE(screen.ok());
  const Home home;
  const std::string file = home.path("lockstep/progress.json");
  Program window(screen, {"env", "XDG_DATA_HOME=" + home.path(""), built::kBinary, "open", "--lang", "en"});
  for (int i = 0; i < 100 && !fs::exists(file); ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(300));
    screen.run({"xdotool", "mousemove", "900", "600", "key", "w"}, 10);  // Up next
  }
  const auto progress = course::load_progress(file);
  REQUIRE(progress);
  CHECK(progress.value().lessons.count("L01") == 1);
}
