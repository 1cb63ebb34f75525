// Progress on the disk: whatever happens to whoever writes, nothing that was learnt is lost.
#include "course/study/progress_file.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <random>

#include "platform/disk.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::course;
using Catch::Matchers::Contains;
namespace fs = std::filesystem;

namespace {

/// Where a user's data would be; removed in the end. In memory where that is possible: killing is not a loss of power, and
/// many more writes fit between two kills.
class DataFolder {
 public:
  DataFolder() {
    const fs::path memory = "/dev/shm";
    std::string name =
        ((fs::exists(memory) ? memory : fs::temp_directory_path()) / "lockstep_progress_XXXXXX").string();
    REQUIRE(mkdtemp(name.data()) != nullptr);
    folder_ = name;
  }
  ~DataFolder() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  std::string path(const std::string& name = "lockstep/progress.json") const { return (folder_ / name).string(); }
  void put(const std::string& bytes) const {
    fs::create_directories(folder_ / "lockstep");
    std::ofstream(path(), std::ios::binary) << bytes;
  }

 private:
  fs::path folder_;
};

std::string all_of(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

Progress challenge_won(const std::string& id, int32_t moves = 3) {
  Progress progress;
  progress.challenges[id] = moves;
  return progress;
}

/// Learns for ever, and says after each time that it is written.
[[noreturn]] void learn_for_ever(const std::string& path, int32_t from, int told) {
  ProgressFile file(path);
  for (int32_t number = from;; ++number) {
    Progress news;
    news.lessons["L01"] = {.turn = number};
    news.cards["Q" + std::to_string(number % 50)][number % 40] = Recall::kAll;
    if (file.add(news)) _exit(1);
    if (write(told, &number, sizeof number) != sizeof number) _exit(1);
  }
}

/// What a process that is killed after so many microseconds has said at last; `from` if it came to nothing.
int32_t learn_until_killed(const std::string& path, int32_t from, useconds_t microseconds) {
  int ends[2] = {-1, -1};
  REQUIRE(pipe(ends) == 0);
  const pid_t child = fork();
  if (child == 0) learn_for_ever(path, from + 1, ends[1]);
  close(ends[1]);
  usleep(microseconds);
  kill(child, SIGKILL);
  int status = 0;
  waitpid(child, &status, 0);
  CHECK(WIFSIGNALED(status));
  int32_t last = from;
  while (::read(ends[0], &last, sizeof last) == sizeof last) continue;
  close(ends[0]);
  return last;
}

/// True if `test` holds in a process of its own.
template <class Test>
bool holds_apart(Test test) {
  const pid_t child = fork();
  if (child == 0) _exit(test() ? 0 : 1);
  int status = 0;
  waitpid(child, &status, 0);
  return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

}  // namespace

TEST_CASE("killed a thousand times while it writes, it has lost nothing that it had written", "[slow]") {
  const DataFolder folder;
  const uint64_t seed = std::random_device()();
  INFO("seed " << seed);
  std::mt19937_64 random(seed);
  int32_t last = 0;
  for (int round = 0; round < 1000; ++round) {
    const uint64_t most = round % 100 == 0 ? 200'000 : 6000;  // Now and then long enough for a busy machine, too.
    const int32_t written = learn_until_killed(folder.path(), last, static_cast<useconds_t>(random() % most));
    if (!fs::exists(folder.path())) continue;
    const auto read = load_progress(folder.path());
    if (!read) FAIL(describe(read.problems().front()));
    last = static_cast<int32_t>(read.value().lessons.at("L01").turn);
    REQUIRE(last >= written);
  }
  CHECK(last > 0);  // How much depends on how busy the machine is.
  INFO("nothing was ever unreadable");
  CHECK_FALSE(fs::exists(folder.path("lockstep/progress.unread.json")));
}

TEST_CASE("several that learn at once lose nothing of each other") {
  const DataFolder folder;
  constexpr int kWindows = 6;
  constexpr int32_t kEach = 30;
  pid_t windows[kWindows] = {};
  for (int window = 0; window < kWindows; ++window) {
    windows[window] = fork();
    if (windows[window] != 0) continue;
    ProgressFile file(folder.path());
    for (int32_t i = 0; i < kEach; ++i)
      static_cast<void>(file.add(challenge_won(std::to_string(window) + "/" + std::to_string(i))));
    while (!file.is_kept()) static_cast<void>(file.write());
    _exit(0);
  }
  for (const pid_t window : windows) waitpid(window, nullptr, 0);
  CHECK(load_progress(folder.path()).value().challenges.size() == kWindows * kEach);
}

TEST_CASE("on a full disk nothing is lost, and all is written once there is room") {
  const DataFolder folder;
  ProgressFile file(folder.path());
  REQUIRE_FALSE(file.add(challenge_won("C01")));
  const std::string before = all_of(folder.path());
  CHECK(holds_apart([&] {
    signal(SIGXFSZ, SIG_IGN);
    rlimit room = {};
    getrlimit(RLIMIT_FSIZE, &room);
    const rlim_t enough = room.rlim_cur;
    room.rlim_cur = 20;
    setrlimit(RLIMIT_FSIZE, &room);
    const auto problem = file.add(challenge_won("C02"));
    const bool told = problem && problem->kind == scenario::ProblemKind::kEnvironment;
    const bool kept = all_of(folder.path()) == before && file.progress().challenges.size() == 2 && !file.is_kept();
    room.rlim_cur = enough;
    setrlimit(RLIMIT_FSIZE, &room);
    return told && kept && !file.write() && file.is_kept();
  }));
  CHECK(load_progress(folder.path()).value().challenges.size() == 2);
}

TEST_CASE("who holds the file and stands still does not stop the others, who write later") {
  const DataFolder folder;
  ProgressFile file(folder.path());
  REQUIRE_FALSE(file.add(challenge_won("C01")));
  {
    const scenario::FileLock another(folder.path() + ".lock");
    REQUIRE(another.held());
    const auto problem = file.add(challenge_won("C02"));
    REQUIRE(problem);
    CHECK_THAT(problem->message, Contains("is locked by another Lockstep process"));
    CHECK_FALSE(file.is_kept());
  }
  REQUIRE_FALSE(file.write());
  CHECK(load_progress(folder.path()).value().challenges.size() == 2);
}

TEST_CASE("a file that cannot be understood is kept under another name, and that is told") {
  const DataFolder folder;
  const std::string newer = "{\"lockstep_progress\": 3, \"lessons\": {}, \"dreams\": {}}";
  folder.put(newer);
  ProgressFile file(folder.path());
  const auto problem = file.read();
  REQUIRE(problem);
  CHECK_THAT(describe(*problem), Contains("written by a newer Lockstep") && Contains("the file was backed up as ") &&
                                     Contains("lockstep/progress.unread.json"));
  CHECK(all_of(folder.path("lockstep/progress.unread.json")) == newer);

  SECTION("what is learnt from then on is written") {
    REQUIRE_FALSE(file.add(challenge_won("C01")));
    CHECK(load_progress(folder.path()).value() == file.progress());
  }
  SECTION("what an open window knows outlasts the damage, and an older copy is not overwritten") {
    REQUIRE_FALSE(file.add(challenge_won("C01")));
    folder.put("{\"lockstep_pro");
    const auto damage = file.add(challenge_won("C02"));
    REQUIRE(damage);
    CHECK_THAT(damage->message, Contains("progress.unread-2.json"));
    CHECK(load_progress(folder.path()).value().challenges.size() == 2);
    CHECK(all_of(folder.path("lockstep/progress.unread.json")) == newer);
  }
}

TEST_CASE("who begins anew does so for open windows too, and keeps what there was") {
  const DataFolder folder;
  ProgressFile window(folder.path());
  REQUIRE_FALSE(window.add(challenge_won("C01")));
  ProgressFile other(folder.path());
  const auto kept = other.reset();
  REQUIRE(kept);
  CHECK(load_progress(kept.value()).value().challenges.count("C01") == 1);
  CHECK(other.reset().value().empty());
  REQUIRE_FALSE(window.add(challenge_won("C02")));
  CHECK(load_progress(folder.path()).value() == challenge_won("C02"));
}

TEST_CASE("without a file nothing is kept") {
  ProgressFile file{std::string()};
  CHECK_FALSE(file.read());
  CHECK_FALSE(file.add(challenge_won("C01")));
  CHECK(file.is_kept());
  CHECK(file.progress() == challenge_won("C01"));
}
