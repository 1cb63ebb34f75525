// A trace or an assignment that takes the window many frames to read.
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "course/assessment/assignment.h"
#include "course/catalog/ids.h"
#include "player.h"
#include "scenario/reading.h"
#include "trace/json.h"

namespace lockstep::free_play_test {
namespace {

struct LargeTrace {
  LargeTrace() {
    const auto source = nlohmann::json::parse(R"({"time_max_ms": 600000, "clients": [
      {"ids": {"prefix": "C", "count": 5}, "options": {"rounds": 80}, "job": {"work_ms": 200, "changes": [-1]}}]})");
    const trace::Trace played = play::play_to_end(scenario::scenario_from_json(source, "", "").value());
    events = played.size();
    std::ofstream out(path, std::ios::binary);
    trace::write_json_lines(played, out);
  }
  ~LargeTrace() {
    std::error_code error;
    std::filesystem::remove(path, error);
  }
  LargeTrace(const LargeTrace&) = delete;
  LargeTrace& operator=(const LargeTrace&) = delete;

  std::string path = std::filesystem::temp_directory_path() / ("large-" + std::to_string(getpid()) + ".jsonl");
  int64_t events = 0;
};

TEST_CASE("a large trace shows its progress, and can be canceled or fail without closing the open run") {
  const LargeTrace file;
  Player player;
  const std::string before = player.app().document().file();
  const std::string& notice = player.app().view().notice;
  const auto begin = [&] {
    player.input().drop(file.path);
    player.frame();
    player.frame();
    CHECK(notice.starts_with("Opening large-"));
    CHECK(player.app().document().file() == before);
  };
  SECTION("whole") {
    begin();
    player.finish_long_task();
    CHECK(player.app().document().trace().size() == file.events);
    CHECK(player.app().view().recent.front() == file.path);
    CHECK(notice.empty());
  }
  SECTION("canceled") {
    begin();
    player.press("escape");
    player.finish_long_task();
    CHECK(player.app().document().file() == before);
  }
  SECTION("damaged") {
    std::ofstream(file.path, std::ios::app) << "{}\n";
    begin();
    player.finish_long_task();
    CHECK(notice.contains(".jsonl:" + std::to_string(file.events + 2)));
    CHECK(player.app().document().file() == before);
  }
}

TEST_CASE("a long assignment shows its progress, and can be canceled or fail without leaving the open run") {
  std::vector<std::string> lessons;
  for (int number = 10; number < 35; ++number) lessons.push_back(course::built_in_file("L" + std::to_string(number)));
  nlohmann::json assignment = nlohmann::json::parse(assessment::make_assignment("Term", lessons).value().source);
  const std::string path = std::filesystem::temp_directory_path() / ("term-" + std::to_string(getpid()) + ".json");
  Player player;
  const std::string& notice = player.app().view().notice;
  const auto begin = [&] {
    std::ofstream(path) << assignment;
    player.input().drop(path);
    player.frame();
    player.frame();
    std::filesystem::remove(path);
    CHECK(notice.starts_with("Opening the assignment"));
  };
  begin();
  player.press("escape");
  CHECK_FALSE(player.has_long_task());
  CHECK(player.app().view().page != gui::Page::kHomework);

  assignment["items"].push_back({{"lesson", "L99"}});
  begin();
  player.finish_long_task();
  CHECK(notice.contains("L99"));
  CHECK(player.app().view().page != gui::Page::kHomework);

  assignment["items"].erase(lessons.size());
  begin();
  player.finish_long_task();
  player.frame();
  CHECK(player.sees("homework/name"));
}

}  // namespace
}  // namespace lockstep::free_play_test
