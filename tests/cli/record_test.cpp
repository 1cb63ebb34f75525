// Taking a run along: moving pictures, and the forms that other tools read.
#include <signal.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "cli/process.h"
#include "support/catch.h"

using namespace lockstep::cli_tests;
using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

namespace {

/// A few pictures of the moment when the stale write is refused.
std::vector<std::string> recording_to(const std::string& out) {
  return {"record", kLesson, "--from", "8.57s", "--to", "8.573s", "--size", "641x400", "--fps", "5", "--out", out};
}

/// A search path for programs, while it lives.
class SearchPath {
 public:
  explicit SearchPath(const std::string& folders) : before_(std::getenv("PATH")) { setenv("PATH", folders.c_str(), 1); }
  ~SearchPath() { setenv("PATH", before_.c_str(), 1); }
  SearchPath(const SearchPath&) = delete;
  SearchPath& operator=(const SearchPath&) = delete;

 private:
  const std::string before_;
};

/// A program that stands for ffmpeg.
void make_ffmpeg(const Scratch& scratch, const std::string& script) {
  const std::string path = scratch.file("ffmpeg", "#!/bin/sh\n" + script + "\n");
  std::filesystem::permissions(path, std::filesystem::perms::owner_all);
}

}  // namespace

TEST_CASE("a span of a run is recorded as a GIF, the same each time") {
  const Scratch scratch;
  for (const std::string name : {"one.gif", "two.GIF"}) {
    const Outcome outcome = run(recording_to(scratch.path(name)));
    CHECK(outcome.code == 0);
    CHECK(outcome.out + outcome.err == "");
  }
  CHECK_THAT(bytes_of(scratch.path("one.gif")), StartsWith("GIF89a"));
  CHECK(bytes_of(scratch.path("one.gif")) == bytes_of(scratch.path("two.GIF")));
  CHECK(scratch.names() == std::vector<std::string>{"one.gif", "two.GIF"});
}

TEST_CASE("an MP4 is made by ffmpeg, which is given every picture") {
  const Scratch scratch;
  make_ffmpeg(scratch, "for last; do :; done\ncat > \"${last#file:}\"");
  const SearchPath path(scratch.folder() + ":/usr/bin:/bin");
  const Outcome outcome = run(recording_to(scratch.path("film.mp4")));
  CHECK(outcome.code == 0);
  CHECK(outcome.out + outcome.err == "");
  const size_t size = bytes_of(scratch.path("film.mp4")).size();
  CHECK(size % (641 * 400 * 4) == 0);
  CHECK(size / (641 * 400 * 4) >= 10);  // The last picture alone stays for two seconds.
}

TEST_CASE("an MP4 without ffmpeg, or with one that fails, says what to do and leaves nothing") {
  const Scratch scratch;
  const SearchPath path(scratch.folder());
  CHECK_THAT(complaint(run(recording_to(scratch.path("film.mp4"))), 3),
             Contains("film.mp4: ") && Contains(" ffmpeg") && Contains(".gif"));
  make_ffmpeg(scratch, "exit 1");
  CHECK_THAT(complaint(run(recording_to(scratch.path("film.mp4"))), 3), Contains("ffmpeg failed"));
  CHECK(scratch.names() == std::vector<std::string>{"ffmpeg"});
}

TEST_CASE("a recording that is interrupted leaves nothing half-done") {
  const Scratch scratch;
  Start start;
  start.arguments = {"record", kLesson, "--out", scratch.path("film.gif")};
  start.interrupted_at = scratch.path("film.gif.part");
  CHECK(run(start).signal == SIGINT);
  CHECK(scratch.names().empty());
}

TEST_CASE("what cannot be recorded is refused by name") {
  const Scratch scratch;
  const auto refused = [&](const std::string& name, const std::vector<std::string>& more) {
    std::vector<std::string> arguments = {"record", kLesson, "--out", scratch.path(name)};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return complaint(run(arguments), 2);
  };
  CHECK_THAT(refused("film.avi", {}), Contains("must end in .gif or .mp4"));
  CHECK_THAT(refused("film.gif", {"--from", "9s", "--to", "8s"}),
             Contains("--to 8s: this time is earlier than --from 9s"));
  CHECK_THAT(refused("film.gif", {"--from", "1h"}), Contains("--from 1h: expected a step"));
  CHECK_THAT(refused("film.gif", {"--speed", "0"}), Contains("--speed 0: expected a number from 0.1 to 16"));
  CHECK_THAT(refused("film.gif", {"--fps", "51"}), Contains("--fps 51: expected"));
  CHECK(scratch.names().empty());
}

TEST_CASE("a lesson's steps are named by number or id, and an error lists them") {
  const Scratch scratch;
  const auto recorded = [&](const std::string& from, const std::string& to) {
    const std::string out = scratch.path("steps.gif");
    REQUIRE(run({"record", kLesson, "--from", from, "--to", to, "--size", "640x400", "--fps", "1", "--out", out}).code == 0);
    return bytes_of(out);
  };
  CHECK(recorded("step:2", "step:3") == recorded("step:first-write", "step:a-paused"));
  CHECK(recorded("step:2", "step:3") != recorded("step:3", "step:3"));
  const std::string out = scratch.path("none.gif");
  CHECK_THAT(complaint(run({"record", kLesson, "--from", "step:99", "--out", out}), 2),
             Contains("--from step:99: there is no such step") && Contains("2 first-write, 3 a-paused"));
  CHECK_THAT(complaint(run({"record", kLesson, "--from", "step:3", "--to", "step:2", "--out", out}), 2),
             Contains("--to step:2: ") && Contains("earlier"));
}

TEST_CASE("the rounds that clients only repeat are left out of a brief log and a diagram, unless a range is given") {
  const Scratch scratch;
  const std::string shop = scratch.file("shop.json", R"({"time_max_ms": 300000, "resource": {"initial": 900},
      "clients": [{"ids": {"prefix": "C", "count": 2}, "options": {"rounds": 10000, "after_expiry": "requeue"},
                   "job": {"work_ms": 3000, "changes": [-1]}}],
      "steps": [{"after_ms": 4000, "do": ["pause C2"], "for_ms": 20000}]})");
  const auto lines = [](const Outcome& outcome) { return std::count(outcome.out.begin(), outcome.out.end(), '\n'); };
  const Outcome brief = run({"play", shop, "--brief", "--lang", "en"});
  CHECK_THAT(brief.out, Contains("the clients repeat their rounds until") && Contains("pause"));
  CHECK(lines(brief) < 120);
  const Outcome diagram = run({"play", shop, "--format", "mermaid", "--lang", "en"});
  CHECK_THAT(diagram.out, Contains("pause"));
  CHECK_THAT(diagram.err, Contains("--to end"));
  CHECK(3 * lines(diagram) < lines(run({"play", shop, "--format", "mermaid", "--to", "end"})));
}

TEST_CASE("a run is told as Mermaid and ShiViz read it, only a diagram can be of a span") {
  const std::vector<std::string> play = {"play", kLesson, "--lang", "en", "--format"};
  const auto told = [&](std::vector<std::string> more) {
    more.insert(more.begin(), play.begin(), play.end());
    return run(more);
  };
  CHECK_THAT(told({"mermaid"}).out, StartsWith("sequenceDiagram\n") && Contains("A-xdb: write 60, token 6\n"));
  CHECK_THAT(told({"mermaid", "--from", "8.57s"}).out, !Contains("write 70") && Contains("write 60"));
  CHECK_THAT(told({"mermaid", "--variant", "no-check", "--from", "step:a-paused", "--to", "step:b-acquires"}).out,
             Contains("A is paused") && Contains("B acquires") && !Contains("write"));
  CHECK_THAT(told({"shiviz"}).out, StartsWith("(?<event>.*)\\n(?<host>") && Contains("\nA {\"A\":1}\n"));
  CHECK_THAT(complaint(told({"json", "--to", "1s"}), 2),
             Contains("--to: this option only applies to diagrams; add --format mermaid"));
}
