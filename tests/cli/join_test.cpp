// A class as a teacher and a pupil see it at their terminals: `lockstep servers --bind` and `lockstep join`.
#include "cli/process.h"
#include "cli/terminal.h"

#if LOCKSTEP_WITH_CLASSROOM
#include <unistd.h>

#include <cstdlib>

#include "support/catch.h"

using namespace lockstep::cli_tests;
using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

namespace {

/// What stands between the last `before` and the end of its line.
std::string rest_of_line(const std::string& text, const std::string& before) {
  const size_t at = text.rfind(before);
  REQUIRE(at != std::string::npos);
  const size_t from = at + before.size();
  return text.substr(from, text.find_first_of(" \r\n", from) - from);
}

}  // namespace

TEST_CASE("join: a teacher lets a class in, and a pupil queues, is frozen, wakes and leaves", "[live]") {
  OnTerminal teacher({"servers", "--bind", "127.0.0.1", "--lang", "en"}, 160, 40);
  const std::string invitation = teacher.until("lockstep watch ");
  REQUIRE_THAT(invitation, Contains("any machine in 127.0.0.0/8 can reach these servers"));
  const std::string connect = rest_of_line(invitation, "lockstep join ");
  const std::string key = "class:" + rest_of_line(invitation, "    class:");

  OnTerminal anna({"join", connect, "/class", "--name", "Anna", "--auth-file", "-", "--terminal", "--lang", "en"}, 100,
                  30);
  anna.until("user:password: ");
  anna.type(key + "\n");
  CHECK_THAT(anna.until("[q] Join the queue"), Contains("Anna, you are not in the queue."));
  anna.type("q");
  CHECK_THAT(anna.until("You have the lock."), Contains("You have the lock."));
  anna.type("f");
  CHECK_THAT(anna.until("[w] Resume my process"), Contains("Your process is paused."));
  anna.type("w");
  CHECK_THAT(anna.until("[r] Release the lock"), Contains("You have the lock."));
  anna.type("r");
  CHECK_THAT(anna.until("You have left the queue"), Contains("you are not in the queue"));
  anna.type("x");
  CHECK(anna.code() == 0);
  CHECK(anna.all().find("\x1b]") == std::string::npos);

  teacher.type("\x03");
  CHECK(teacher.code() == 0);
}

TEST_CASE("join: a class's servers leave nothing behind, even if they are killed", "[live]") {
  const Scratch scratch;
  setenv("TMPDIR", scratch.folder().c_str(), 1);
  {
    OnTerminal teacher({"servers", "--bind", "127.0.0.1"}, 100, 40);
    teacher.until("lockstep watch ");
    CHECK(scratch.names().size() == 1);
  }  // SIGKILL
  unsetenv("TMPDIR");
  for (int i = 0; i < 200 && !scratch.names().empty(); ++i) usleep(50'000);
  CHECK(scratch.names().empty());
}

TEST_CASE("join: what it cannot do is said in one line") {
  const auto refused = [](std::vector<std::string> arguments, int code) {
    arguments.insert(arguments.begin(), "join");
    return complaint(run(arguments), code);
  };
  CHECK_THAT(refused({"127.0.0.1:x", "/class", "--name", "Anna"}, 2), StartsWith("CONNECT: "));
  CHECK_THAT(refused({"127.0.0.1:1", "class", "--name", "Anna"}, 2),
             StartsWith("class: this is not a valid ZooKeeper path"));
  CHECK_THAT(refused({"127.0.0.1:1", "/class", "--name", "a\x1b[2J"}, 2), StartsWith("--name: expected 1 to 24"));
  CHECK_THAT(complaint(run({"servers", "--bind", "203.0.113.9"}), 2),
             StartsWith("--bind 203.0.113.9: this address does not belong to this machine; expected one of ") &&
                 Contains("127.0.0.1"));
}
#endif
