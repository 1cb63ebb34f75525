// A run that takes the window many frames to simulate or to export.
#include <unistd.h>

#include <filesystem>
#include <sstream>

#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/model/exporter.h"
#include "gui/model/trace_writing.h"
#include "gui/sandbox/sandbox.h"
#include "player.h"
#include "scenario/reading.h"
#include "trace/json.h"

namespace lockstep::free_play_test {
namespace {

nlohmann::json source_of_rounds(int clients, int rounds) {
  auto source = nlohmann::json::parse(R"({"time_max_ms": 3600000, "clients": [
    {"ids": {"prefix": "C"}, "job": {"work_ms": 200, "changes": [1]}}]})");
  source["clients"][0]["ids"]["count"] = clients;
  source["clients"][0]["options"]["rounds"] = rounds;
  return source;
}

std::shared_ptr<const trace::Trace> trace_of_source(const nlohmann::json& source) {
  return std::make_shared<trace::Trace>(play::play_to_end(scenario::scenario_from_json(source, "", "").value()));
}

void open_in_details(Player& player, const nlohmann::json& source) {
  player.perform(gui::cmd::OpenScenario{{"", source}});
  if (player.app().view().screen.is_free()) player.press("f3");
}

TEST_CASE("going to the end of a long run shows its progress, and the user can interrupt it") {
  const nlohmann::json source = source_of_rounds(5, 400);
  Player player;
  open_in_details(player, source);
  const gui::Tape& tape = player.app().document().tape();
  const int64_t start = tape.position();
  player.app().perform(gui::cmd::ToEnd{});
  player.frame();
  REQUIRE(player.has_long_task());
  CHECK(player.app().view().notice.starts_with("Simulating"));
  SECTION("whole") {
    player.finish_long_task();
    CHECK(tape.position() + 1 == trace_of_source(source)->size());
  }
  SECTION("Esc cancels it, and closes nothing") {
    player.app().view().help = true;
    player.press("escape");
    CHECK_FALSE(player.has_long_task());
    CHECK(player.app().view().help);
    CHECK(tape.position() == start);
  }
  SECTION("the user moves elsewhere") {
    player.perform(gui::cmd::Seek{start + 100});
    CHECK(tape.position() == start + 100);
  }
}

/// The window must show progress that begins with `text`, and then the picture again.
void perform_with_progress(Player& player, const gui::AnyCommand& command, const std::string& text) {
  player.app().perform(command);
  player.frame();
  player.frame();
  REQUIRE(player.has_long_task());
  CHECK(player.app().view().notice.starts_with(text));
  player.finish_long_task();
  player.frame();
  CHECK(player.sees("light/1"));
}

TEST_CASE("a new branch of a long run is judged with progress") {
  const bool is_in_details = GENERATE(true, false);
  CAPTURE(is_in_details);
  Player player;
  player.perform(gui::cmd::OpenScenario{{"", source_of_rounds(5, 200)}});
  if (is_in_details) player.press("f3");
  REQUIRE(player.app().view().screen.is_free() != is_in_details);
  player.perform(gui::cmd::Seek{40'000});
  player.perform(gui::cmd::Seek{39'000});
  const gui::cmd::InjectFault crash = {{scenario::Action::kCrash, "C1", {}}};
  perform_with_progress(player, crash, "Checking the run");
  CHECK(player.value_at("/clients/C1/process") == "crashed");
  perform_with_progress(player, gui::cmd::Undo{}, "Checking the run");

  INFO("Undo from a short branch, and Esc meanwhile");
  player.perform(gui::cmd::Seek{100});
  player.perform(crash);
  player.app().perform(gui::cmd::Undo{});
  player.frame();
  CHECK_FALSE(player.sees("light/1"));
  player.press("escape");
  player.finish_long_task();
  player.frame();
  CHECK(player.sees("light/1"));
}

TEST_CASE("while a branch is judged, the panel drops the old outcome, and a notice waits for the end") {
  Player player;
  player.perform(gui::cmd::OpenScenario{{"", source_of_rounds(5, 200)}});
  player.perform(gui::cmd::Seek{40'000});
  player.perform(gui::cmd::Seek{39'000});
  REQUIRE_FALSE(player.state().player.stop().lights.empty());
  player.app().perform(gui::cmd::InjectFault{{scenario::Action::kCrash, "C1", {}}});
  player.app().view().notice = "From the command";
  player.app().view().notice_s = 6;
  player.frame();
  player.frame();
  REQUIRE(player.has_long_task());
  CHECK(player.state().player.stop().lights.empty());
  player.finish_long_task();
  CHECK(player.app().view().notice == "From the command");
}

TEST_CASE("a long run is replayed with progress") {
  nlohmann::json source = source_of_rounds(5, 200);
  source["steps"] = R"([{"after_ms": 180000, "do": ["pause C1"], "for_ms": 1000}])"_json;
  Player player;
  player.perform(gui::cmd::OpenScenario{{"", source}});
  player.app().document().tape().seek_time(190 * kSecond);
  player.perform(gui::cmd::Seek{player.app().document().tape().position()});
  SECTION("for a new setting") {
    const auto fence = [](nlohmann::json& edited, const auto&) { edited["resource"]["rule"] = "greater_or_equal"; };
    perform_with_progress(player, gui::cmd::ReplayWith{{fence}}, "Simulating");
    CHECK(player.state().before != nullptr);
    CHECK(player.now().time_us > 179 * kSecond);
  }
  SECTION("for a new length of its fault") {
    player.perform(gui::cmd::SelectFault{});
    perform_with_progress(player, gui::cmd::SetFaultLength{2 * kSecond}, "Simulating");
    CHECK(player.now().time_us == 182 * kSecond);
  }
}

TEST_CASE("a fault at the idle end of a long run continues it without a branch") {
  nlohmann::json source = source_of_rounds(5, 1);
  source["clients"][0]["job"]["until_told"] = true;
  Player player;
  open_in_details(player, source);
  player.perform(gui::cmd::ToEnd{});
  const gui::Tape& tape = player.app().document().tape();
  CHECK(tape.trace().last().time_us < 60 * kSecond);
  player.perform(gui::cmd::InjectFault{{scenario::Action::kCrash, "C1", {}}});
  CHECK(tape.can_undo());
  CHECK(tape.branches().size() == 1);
}

TEST_CASE("a trace that is exported in parts has the same bytes") {
  const auto run = trace_of_source(source_of_rounds(20, 2));  // A crowd's facts are tracked from event to event.
  std::ostringstream whole;
  trace::write_json_lines(*run, whole);
  std::ostringstream in_parts;
  gui::TraceWriting writing(run);
  int stops = 0;
  while (!writing.write(in_parts, [](int64_t done, int64_t all) { return done == all; })) ++stops;
  CHECK(stops > 1);
  CHECK((in_parts.str() == whole.str()));
}

TEST_CASE("a trace export that is stopped leaves no file") {
  const auto folder = std::filesystem::temp_directory_path() / ("stopped-export-" + std::to_string(getpid()));
  std::filesystem::create_directory(folder);
  const gui::ExportJob job = {.format = gui::Take::kTrace, .run = trace_of_source(source_of_rounds(5, 10))};
  gui::make_exporter()->prepare(job).write(folder / "run.jsonl", [](int64_t done, int64_t all) { return done == all; });
  CHECK(std::filesystem::is_empty(folder));
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace lockstep::free_play_test
