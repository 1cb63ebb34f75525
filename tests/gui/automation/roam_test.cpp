// Whatever somebody clicks and types, the window goes on: no crash, and under ASan no leak and no access gone astray.
#include <stdlib.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "gui/screen.h"
#include "support/built_files.h"
#include "support/catch.h"
#include "support/sampling.h"

using namespace lockstep::gui_test;

namespace {

/// Random input seldom gets far into a lesson, so it starts at the first step, in the second run or at the comparison.
constexpr std::array<const char*, 3> kStarts = {
    R"({"frames": 1})",
    R"({"follow": {"at": "/resources/db/value", "is": 60}}, {"key": "enter"}, {"key": "right"}, {"key": "enter"})",
    R"({"follow": true})"};

void roam(uint64_t seed, int steps, int seconds) {
  char folder[] = "/tmp/lockstep-roam-XXXXXX";
  REQUIRE(mkdtemp(folder) != nullptr);
  const std::string home = folder;
  const std::string script = home + "/roam.json";
  std::ofstream(script) << R"({"version": 5, "steps": [{"language": ")" << (seed % 2 == 0 ? "zh" : "en")
                        << R"("}, {"open": "lessons/L18-gc-pause.json"}, )" << kStarts[seed % kStarts.size()]
                        << R"(, {"roam": [)" << seed << ", " << steps << "]}]}";
  const Screen screen;
  REQUIRE(screen.ok());
  const std::string there = "cd '" + home + "' && exec \"$0\" drive roam.json";
  // With OpenGL, so that random font sizes and windows also reach the textures.
  const Finished outcome = screen.run({"env", "-u", "LOCKSTEP_NO_PAINT", "HOME=" + home,
                                       "XDG_DATA_HOME=" + home + "/data", "sh", "-c", there, lockstep::built::kBinary},
                                      seconds);
  constexpr size_t kLast = 800;
  const std::string& said = outcome.errors;
  INFO("seed " << seed << ", the last steps:\n" << said.substr(said.size() - std::min(said.size(), kLast)));
  CHECK(outcome.exit_code == 0);
  std::filesystem::remove_all(home);
}

}  // namespace

TEST_CASE("whatever is clicked and typed without any idea, the window goes on", "[slow]") {
  roam(1, 500, 250);
}

TEST_CASE("the same for a long time", "[slow]") {
  for (const uint64_t seed : lockstep::sampling::sample<uint64_t>({11, 12, 13, 14, 15, 16, 17, 18, 19, 20}, 2))
    roam(seed, 2000, 600);
}
