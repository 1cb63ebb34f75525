// A trace that takes the window many frames to read.
#include <unistd.h>

#include <filesystem>
#include <fstream>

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

}  // namespace
}  // namespace lockstep::free_play_test
