// The stage of a scenario with several locks.
#include "scene/lesson_run.h"
#include "trace/wait_cycle.h"

namespace lockstep::scene {

TEST_CASE("the stage draws each lock's queue, and a deadlock as a closed red loop") {
  const auto red_arrows = [](const Scene& scene) {
    return count_shapes<Path>(scene, [](const Path& path) { return path.stroke.ink.role == Role::kDanger; });
  };
  const LessonRun run("L50");
  const int64_t closes = run.first([](const trace::Snapshot& now) { return !trace::circular_waits(now).empty(); });
  const Scene scene = run.stage(closes, {});
  for (const char* text :
       {"account-1", "account-2", "A holds it", "B holds it", "A is #2 in line", "B is #2 in line"}) {
    CAPTURE(text);
    CHECK(count_shapes<Text>(scene, [&](const Text& one) { return one.text == text; }) == 1);
  }
  CHECK(text_in(scene, "facts/deadlocked") ==
        "Deadlock: A waits for B on /locks/account-2; B waits for A on /locks/account-1");
  CHECK(red_arrows(scene) == 4);
  CHECK(red_arrows(run.stage(closes - 1, {})) == 0);
}

}  // namespace lockstep::scene
