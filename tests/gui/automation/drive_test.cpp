// The window, driven by scripts (drives/*.json): clicks and keys go the way of a person's, and what is
// expected is read from the snapshot, from what is on the screen, and from its pixels.
#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

#include "course/lesson/reading.h"
#include "course/study/walkthroughs.h"
#include "scenario/reading.h"
#include "gui/screen.h"
#include "support/built_files.h"
#include "support/catch.h"

using namespace lockstep::gui_test;

namespace {

const std::string kDrives = lockstep::scenario::data_folder() + "/tests/gui/drives/";

void drive(const Screen& screen, const std::string& script) {
  REQUIRE(screen.ok());
  const Finished outcome = screen.run({lockstep::built::kBinary, "drive", kDrives + script}, 100);
  INFO(outcome.errors);
  CHECK(outcome.exit_code == 0);
}

/// What becomes of a script with these steps.
Finished drive_steps(const Screen& screen, const std::string& steps, int seconds = 60,
                     const std::string& language = "en") {
  char name[] = "/tmp/lockstep-drive-XXXXXX";
  const int file = mkstemp(name);
  REQUIRE(file >= 0);
  std::ofstream(name, std::ios::binary) << R"({"version": 5, "steps": )" << steps << "}";
  const Finished outcome = screen.run({lockstep::built::kBinary, "drive", "--lang", language, name}, seconds);
  remove(name);
  return outcome;
}

bool holds(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("a script opens and presents lessons by id and by number") {
  const Finished outcome = drive_steps(Screen(), R"([{"language": "en"},
      {"open": "l8"}, {"expect": {"at": "/clients/C8/process", "is": "running"}},
      {"open": "6.1"}, {"expect_on_screen": "6.1"}, {"expect_on_screen": "resource/db"},
      {"present": ["L08", "6.1"]}, {"expect_on_screen": "client/C1"}, {"expect_not_on_screen": "tab/more"}])");
  INFO(outcome.errors);
  CHECK(outcome.exit_code == 0);
}

TEST_CASE("a script's errors are in the language of the command, not of the window") {
  const Screen screen;
  for (const std::string step : {R"({"open": "L99"})", R"({"present": ["L99"]})", R"({"open": "no/such.json"})",
                                 R"({"picture": "no/such/folder.png"})"}) {
    const Finished english = drive_steps(screen, R"([{"language": "zh"}, )" + step + "]", 60, "en");
    const Finished chinese = drive_steps(screen, R"([{"language": "en"}, )" + step + "]", 60, "zh");
    INFO(step << english.errors << chinese.errors);
    const auto is_ascii = [](const std::string& text) {
      return std::all_of(text.begin(), text.end(), [](unsigned char byte) { return byte < 0x80; });
    };
    CHECK(holds(english.errors, "#/steps/1"));
    CHECK(is_ascii(english.errors));
    CHECK_FALSE(is_ascii(chinese.errors));
    if (holds(step, "L99")) CHECK(holds(english.errors, "no such lesson or file"));
  }
}

TEST_CASE("every intervention by key") { drive(Screen(), "by_key.json"); }
TEST_CASE("every intervention by button") { drive(Screen(), "by_button.json"); }
TEST_CASE("every intervention by menu") { drive(Screen(), "by_menu.json"); }
TEST_CASE("servers: crash, pause, cut and partition by menu") { drive(Screen(), "servers.json"); }
TEST_CASE("time: playing, stepping, jumping, dragging") { drive(Screen(), "time.json"); }
TEST_CASE("the sandbox's Run button plays from the start whether the run is playing or paused") {
  drive(Screen(), "sandbox_run.json");
}
TEST_CASE("a lesson from its first part to its summary") { drive(Screen(), "lesson.json"); }
TEST_CASE("a lesson's tables of other inputs, and who has run its program to the end") {
  drive(Screen(), "sweeps.json");
}
TEST_CASE("the Code tab shows the Java examples and follows the running line") { drive(Screen(), "code.json"); }
TEST_CASE("tabs, in both languages and both themes") { drive(Screen(), "looks.json"); }
TEST_CASE("interfering in the past forks, and the old future is kept") { drive(Screen(), "forks.json"); }
TEST_CASE("moments are marked, named, jumped to, and belong to their branch") { drive(Screen(), "bookmarks.json"); }
TEST_CASE("branches have telling names, and two of them are compared") { drive(Screen(), "compare.json"); }
TEST_CASE("events are found on the timeline, lanes and kinds of events are left out") {
  drive(Screen(), "find_events.json");
}
TEST_CASE("a challenge: hints, moves, taking back, winning, and proof that one cannot") {
  drive(Screen(), "challenge.json");
}
TEST_CASE("every interleaving explored, and the shortest story shown on the stage") { drive(Screen(), "explore.json"); }

TEST_CASE("the Explore tab shows added clients, abstractions and refusals") { drive(Screen(), "explore_scope.json"); }
TEST_CASE("what the notes say: each claim opens the moment that shows what happens") { drive(Screen(), "pages.json"); }
TEST_CASE("the home page, and lessons that show only the controls they need") { drive(Screen(), "home.json"); }
TEST_CASE("the sidebar and timeline follow the lesson until the user chooses") { drive(Screen(), "lesson_panels.json"); }
TEST_CASE("Enter does not skip a question in Details") { drive(Screen(), "details_question.json"); }
TEST_CASE("a click on Up next does not skip a question") { drive(Screen(), "up_next_question.json"); }
TEST_CASE("code and narration share a resizable panel") { drive(Screen(), "code_and_narration.json"); }
TEST_CASE("a solved challenge plays on and leads to the next") { drive(Screen(), "challenge_win.json"); }
TEST_CASE("a solved fencing challenge shows the overwritten value") { drive(Screen(), "challenge_damage.json"); }
TEST_CASE("hidden details and idle compression") { drive(Screen(), "stage_details.json"); }
TEST_CASE("a file that is dropped onto the window is opened, and found again later") { drive(Screen(), "recent.json"); }
TEST_CASE("metrics as plots that lead to their moments, and which of them shows what first") {
  drive(Screen(), "metrics.json");
}
TEST_CASE("what can still become of a moment is foreseen") { drive(Screen(), "foresight.json"); }
TEST_CASE("the glossary's words explained where they stand, its page, and the search over everything") {
  drive(Screen(), "find.json");
}
TEST_CASE("search opens the step whose text was typed") {
  std::ifstream file(lockstep::scenario::data_folder() + "/lessons/L18-gc-pause.json", std::ios::binary);
  const nlohmann::json lesson = nlohmann::json::parse(file);
  const Screen screen;
  REQUIRE(screen.ok());
  int searched = 0;
  for (const nlohmann::json& step : lesson.at("steps")) {
    // The first is on the route, and the second only in a variant.
    if (step.at("id") != "b-acquires" && step.at("id") != "a-unaware") continue;
    const std::string text = step.at("text").at("zh");
    nlohmann::json steps = {{{"key", "ctrl+f"}}, {{"type", text.substr(0, text.find_first_of("{\n"))}}, {{"key", "enter"}}};
    for (const nlohmann::json& condition : step.at("until")) steps.push_back({{"expect", condition}});
    const Finished outcome = drive_steps(screen, steps.dump());
    INFO(outcome.errors);
    CHECK(outcome.exit_code == 0);
    ++searched;
  }
  CHECK(searched == 2);
}
TEST_CASE("search opens the run of an error message") { drive(Screen(), "find_error.json"); }
TEST_CASE("search finds a problem, and opens scenarios and checkpoints") { drive(Screen(), "find_problem.json"); }
TEST_CASE("text fields: selection, clipboard, undo and focus") { drive(Screen(), "text_field.json"); }
TEST_CASE("presenter mode: hidden answers, faults, fencing and timeline") { drive(Screen(), "present_controls.json"); }
TEST_CASE("a result is shown before the next question, and presenting repeats no old one") {
  drive(Screen(), "prediction_results.json");
}
TEST_CASE("text is legible in the frame where its panel starts to scroll") { drive(Screen(), "first_overflow.json"); }
TEST_CASE("number keys answer a drill") { drive(Screen(), "drill_keys.json"); }
TEST_CASE("a question that was searched for is answered, and can be practiced") { drive(Screen(), "find_card.json"); }
TEST_CASE("a drill: looking, saying what is wrong, trying what to do, and watching it on the stage") {
  drive(Screen(), "drill.json");
}
TEST_CASE("reading view: figures, links, the way back, and a click that scrolls to its item") {
  drive(Screen(), "chapters.json");
}
TEST_CASE("table of contents: folding, keyboard, and viewed and passed marks") { drive(Screen(), "contents.json"); }
TEST_CASE("a fault during a lesson is reported, and one click leads back") { drive(Screen(), "lesson_fault.json"); }

TEST_CASE("presenting: a clicker leads through text, question, answer and summary, and on to the next lesson") {
  drive(Screen(), "present.json");
}
TEST_CASE("two variants play on one clock") { drive(Screen(), "side_by_side.json"); }
TEST_CASE("the command palette finds what can be done in either language, and does it") {
  drive(Screen(), "palette.json");
}

/// Selects each variant of every third lesson under More, and follows it to its end. The languages alternate.
void follow_variants(size_t first) {
  const auto files = lockstep::course::lesson_files(lockstep::scenario::data_folder() + "/lessons");
  REQUIRE(files.ok());
  const Screen screen;
  REQUIRE(screen.ok());
  for (size_t i = first; i < files.value().size(); i += 3) {
    const std::string& file = files.value()[i];
    const auto lesson = lockstep::course::load_lesson(file);
    REQUIRE(lesson.ok());
    if (lesson.value().variants.empty()) continue;
    const bool is_walkthrough = lockstep::course::is_walkthrough(lesson.value().id);
    std::vector<std::string> ids = {"base"};
    for (const auto& variant : lesson.value().variants) ids.push_back(variant.id);
    std::string steps = R"([{"language": "en"})";
    for (const std::string& id : ids) {
      // An unanswered question on the first step hides the variants, as does a walkthrough's first choice of a fix.
      steps += R"(, {"open": ")" + file + R"("}, {"key": "shift+u"}, )";
      steps += is_walkthrough ? R"({"key": "home"}, {"key": "ctrl+enter"}, {"key": "enter"})" : R"({"key": "1"})";
      steps += R"(, {"scroll": ["lesson/next", -60]})";
      steps += R"(, {"click": "variant/)" + id + R"("}, {"follow": true})";
      steps += R"(, {"expect_on_screen": "lesson/route"}, {"key": "l"})";
    }
    const Finished outcome = drive_steps(screen, steps + "]", 110);
    INFO(outcome.errors);
    CHECK(outcome.exit_code == 0);
  }
}
TEST_CASE("every variant is selected by hand and followed: L01, L04 and so on", "[slow]") { follow_variants(0); }
TEST_CASE("every variant is selected by hand and followed: L02, L05 and so on", "[slow]") { follow_variants(1); }
TEST_CASE("every variant is selected by hand and followed: L03, L06 and so on", "[slow]") { follow_variants(2); }

TEST_CASE("by mouse, a paused holder loses a sale in the sandbox until fencing is on") {
  drive(Screen(), "free_play.json");
}

#if LOCKSTEP_WITH_LIVE
TEST_CASE("by mouse, a paused real process loses a sale in the sandbox until fencing is on", "[live][slow]") {
  drive(Screen(), "free_play_live.json");
}
TEST_CASE("real clients show their process and can be joined, and a fault in a live lesson stays in the picture", "[live]") {
  drive(Screen(), "real_picture.json");
}
TEST_CASE("the clock of a live run keeps running after its only server has crashed", "[live]") {
  drive(Screen(), "quiet_live.json");
}
TEST_CASE("a lesson on a real server, played in the window and scrubbed afterwards", "[live]") {
  drive(Screen(), "live.json");
}
TEST_CASE("L18 live: predictions are answered, and SQLite rejects the stale write unless fencing is off",
          "[live][slow]") {
  drive(Screen(), "live_lesson.json");
}
TEST_CASE("a live lesson waits for each action, and says what is real, recorded or simulated", "[live]") {
  drive(Screen(), "live_actions.json");
}
TEST_CASE("the picture follows a live run on its way to a distant step", "[live][slow]") {
  drive(Screen(), "live_following.json");
}
TEST_CASE("a scenario file has the switch between Simulated and Real", "[live]") {
  drive(Screen(), "live_scenario_file.json");
}
TEST_CASE("leaving a live lesson returns to the earlier step, also in a later segment", "[live]") {
  drive(Screen(), "leave_live.json");
}
TEST_CASE("the Connect screen reports a bad address and an unsupported lesson, and can be cancelled") {
  drive(Screen(), "connect.json");
}
#endif

TEST_CASE("a drive that fails says where and why") {
  const Screen screen;
  REQUIRE(screen.ok());
  SECTION("an item that is not there") {
    const Finished outcome = drive_steps(screen, R"([{"click": "transport/plya"}])");
    CHECK(outcome.exit_code == 1);
    CHECK(holds(outcome.errors, "#/steps/0: there is no item \"transport/plya\""));
  }
  SECTION("an expectation that does not hold") {
    const Finished outcome = drive_steps(screen, R"([{"frames": 1}, {"expect": {"at": "/facts/holders", "is": 7}}])");
    CHECK(outcome.exit_code == 1);
    CHECK(holds(outcome.errors, "#/steps/1: at /facts/holders the value is 0"));
  }
  SECTION("a character that no font has") {
    const Finished outcome = drive_steps(screen, R"([{"key": "/"}, {"type": "\u0378"}, {"expect_legible": true}])");
    CHECK(outcome.exit_code == 1);
    CHECK(holds(outcome.errors, "#/steps/2: no installed font has a glyph for \"\u0378\""));
  }
  SECTION("a lesson to be studied that is none") {
    const Finished outcome = drive_steps(screen, R"([{"study": "tests/measured/overlap.json"}])");
    CHECK(outcome.exit_code == 1);
    CHECK(holds(outcome.errors, "#/steps/0: tests/measured/overlap.json is not a lesson"));
  }
  SECTION("an item under another") {
    const Finished outcome = drive_steps(screen, R"([{"key": "?"}, {"click": "resource/db"}])");
    CHECK(outcome.exit_code == 1);
    CHECK(holds(outcome.errors, "#/steps/1: \"resource/db\" is covered by"));
  }
  SECTION("a file that is not there is bad input, and named as it was given") {
    const Finished outcome = drive_steps(screen, R"([{"language": "en"}, {"open": "no-such-lesson.json"}])");
    CHECK(outcome.exit_code == 2);
    CHECK(holds(outcome.errors, "#/steps/1: no-such-lesson.json: there is no such file"));
  }
  SECTION("a picture that cannot be written") {
    const Finished nowhere = drive_steps(screen, R"([{"language": "en"}, {"picture": "/nowhere/p.png"}])");
    CHECK(nowhere.exit_code == 2);
    CHECK(holds(nowhere.errors, "#/steps/1: /nowhere/p.png: the file cannot be written"));
    CHECK(drive_steps(screen, R"([{"picture": "/dev/full"}])").exit_code == 3);
  }
  SECTION("a step that does not exist") {
    const Finished outcome = drive_steps(screen, R"([{"clikc": "x"}])");
    CHECK(outcome.exit_code == 2);
    CHECK(holds(outcome.errors, "#/steps/0/clikc: expected one of the steps"));
  }
}

TEST_CASE("without a display the window says how to get one") {
  for (const char* display : {"DISPLAY=", "DISPLAY=:4711"}) {
    const Finished outcome = run_program({lockstep::built::kBinary, "open"}, {display, "WAYLAND_DISPLAY="}, 20);
    CHECK(outcome.exit_code == 3);
    CHECK(holds(outcome.errors, "no display is available"));
    CHECK(holds(outcome.errors, "xvfb-run"));
  }
}
