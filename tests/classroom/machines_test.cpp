// Guests on machines of their own: network namespaces, each with its own address and a cable that can be pulled. Needs
// root, and `ip`.
#include <unistd.h>

#include <cstdlib>
#include <fstream>

#include "classroom/class_run.h"
#include "live/system/process.h"
#include "live/scenarios.h"
#include "support/built_files.h"
#include "support/catch.h"

using namespace lockstep;
using live_tests::soon;

namespace {

bool did(const std::string& command) { return std::system((command + " >/dev/null 2>&1").c_str()) == 0; }

/// Another machine, as far as the network goes.
class Machine {
 public:
  Machine() {
    made_ = did("ip netns add " + name_) && did("ip link add " + cable_ + " type veth peer name eth0 netns " + name_) &&
            did("ip addr add " + ours + "/24 dev " + cable_) && did("ip link set " + cable_ + " up") &&
            did("ip -n " + name_ + " addr add " + theirs + "/24 dev eth0") &&
            did("ip -n " + name_ + " link set lo up") && did("ip -n " + name_ + " link set eth0 up");
  }
  ~Machine() {
    did("ip link del " + cable_);
    did("ip netns del " + name_);
  }
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;

  bool made() const { return made_; }
  std::vector<std::string> command(std::vector<std::string> program) const {
    program.insert(program.begin(), {live::program_on_path("ip"), "netns", "exec", name_});
    return program;
  }
  void pull_cable() { CHECK(did("ip link set " + cable_ + " down")); }
  void plug_in() { CHECK(did("ip link set " + cable_ + " up")); }

 private:
  std::string number_ = std::to_string(getpid() % 200 + 20);
  std::string name_ = "lockstep" + number_;
  std::string cable_ = "lockstep" + number_;
  bool made_ = false;

 public:
  const std::string ours = "10.83." + number_ + ".1";
  const std::string theirs = "10.83." + number_ + ".2";
};

}  // namespace

TEST_CASE("whose cable is pulled loses the lock, and learns it once it is back", "[live][slow]") {
  Machine machine;
  if (!machine.made()) SKIP_TEST("network namespaces need root and iproute2");
  const live_tests::Scratch scratch;
  const std::string file = scratch.path() + "/class.json";
  std::ofstream(file) << R"({
    "name": "class", "lock_path": "/class", "tick_ms": 500,
    "clients": [{"id": "A", "session_timeout_ms": 2000, "job": {"until_told": true}}]})";
  auto room = live::ClassRun::open(
      {.file = file, .address = machine.ours, .language = trace::Language::kEn, .program = built::kBinary});
  REQUIRE(room);
  live::ClassRun& all = *room.value();
  all.run().start();
  auto joined = live::Process::start({.arguments = machine.command({built::kBinary, "join", all.link(), "--name",
                                                                    "Anna", "--terminal", "--lang", "en"})});
  REQUIRE(joined);
  live::Process& anna = joined.value();
  live::LineBuffer lines;
  std::string said;
  const auto until = [&](const std::string& text) {
    said.clear();
    return soon([&] {
      lines.read_from(anna.channel());
      std::string line;
      while (lines.take(line)) said += line + "\n";
      return said.find(text) != std::string::npos;
    });
  };
  const auto press = [&](const char* key) { REQUIRE(write(anna.channel(), key, 1) == 1); };
  REQUIRE(until("you are not in the queue"));
  press("q");
  REQUIRE(until("You have the lock."));

  machine.pull_cable();
  const auto holders = [&] {
    all.run().poll();
    return trace::truth_of(all.run().trace().last(), "/class").holders;
  };
  REQUIRE(soon([&] { return holders().empty(); }));
  CHECK(until("The class cannot be reached"));
  machine.plug_in();
  CHECK(until("Your session has expired"));
  INFO(said);
  press("x");
  CHECK(anna.wait_at_most(5 * kSecond));
  all.run().stop();
  all.run().poll();
  INFO(live_tests::told(all.run().trace()));
  CHECK(live_tests::index_of(all.run().trace(), trace::EventKind::kSessionExpired, "zk1") != trace::kNoEvent);
}
