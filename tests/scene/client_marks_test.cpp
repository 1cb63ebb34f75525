// Checks what cards, nodes and watches say in unusual states, on the lessons' own runs.
#include <algorithm>
#include <string>
#include <vector>

#include "scene/lesson_run.h"
#include "trace/facts.h"

namespace lockstep::scene {
namespace {

int64_t first_belief(const LessonRun& run, const std::string& client, recipes::Belief belief) {
  return run.first([&](const trace::Snapshot& s) { return s.clients.at(client).belief == belief; });
}

Scene last_stage(const LessonRun& run) { return run.stage(run.trace().size() - 1, {}); }

/// The successive texts of a region over the whole run, without the empty ones.
std::vector<std::string> texts_over_run(const LessonRun& run, const std::string& region,
                                        const std::string& focus = {}) {
  std::vector<std::string> texts;
  for (int64_t i = 0; i < run.trace().size(); ++i) {
    if (!run.trace().ends_moment(i)) continue;
    const std::string text = text_in(run.stage(i, {.focus = focus, .size = {1488, 500}}), region);
    if (!text.empty() && (texts.empty() || texts.back() != text)) texts.push_back(text);
  }
  return texts;
}

}  // namespace

TEST_CASE("a reused name is drawn only under the new znode's creator") {
  const LessonRun run("L02");
  const Scene scene = run.stage(first_belief(run, "D", recipes::Belief::kDone), {});
  const auto count = [&](bool struck) {
    return count_shapes<Text>(
        scene, [&](const Text& text) { return text.text == "lock-0000000000" && text.struck == struck; });
  };
  CHECK(count(false) == 1);
  CHECK(count(true) == 1);
  CHECK(count_texts(scene, "deleted by D") == 3);
  CHECK(count_texts(last_stage(run), "deleted by A") == 1);
}

TEST_CASE("a waiter of the single-node lock shows its failed create, and no queue") {
  const LessonRun run("L41");
  const Scene scene = run.stage(run.first([](const trace::Snapshot& s) {
    return s.clients.at("B").belief == recipes::Belief::kWaiting && s.watches.size() == 1 && s.messages.empty();
  }),
                                {});
  CHECK(count_texts(scene, "“The lock is taken”") == 1);
  CHECK(text_in(scene, "client/B/reply") == "create → NodeExists");
}

TEST_CASE("a client that doubts its lock is not called unaware") {
  const LessonRun run("L17");
  const int64_t doubts = first_belief(run, "A", recipes::Belief::kSuspended);
  REQUIRE(trace::danger_of(run.trace().snapshot(doubts), run.trace().header().scenario.lock_path, "A") ==
          trace::Danger::kBehind);
  CHECK(text_in(run.stage(doubts, {}), "client/A/chip").empty());
}

TEST_CASE("exactly the waiters that nothing will wake are marked as stuck") {
  CHECK(text_in(last_stage(LessonRun("L09", "ignore")), "client/C/chip") == "stuck: nothing will wake it");
  const std::vector<std::string> timed = texts_over_run(LessonRun("L11", "notify-timed"), "client/B/chip");
  CHECK(std::count(timed.begin(), timed.end(), "missed the wake-up") > 0);
  for (const char* lesson : {"L03", "L09", "L41"}) {
    const LessonRun run(lesson);
    for (int64_t i = 0; i < run.trace().size(); ++i) {
      INFO(lesson << " event " << i);
      CHECK(count_shapes<Text>(run.stage(i, {}), [](const Text& text) { return text.text.starts_with("stuck"); }) == 0);
    }
  }
}

TEST_CASE("the watch of a client that has left the queue is a leftover") {
  const LessonRun run("L09");
  const Scene scene = run.stage(first_belief(run, "B", recipes::Belief::kCancelled), {});
  CHECK(text_in(scene, "client/B/node") == "leftover watch");
}

TEST_CASE("a fired watch is marked until its client has acted on it") {
  const LessonRun run("L08");
  const int64_t fired = run.first([](const trace::Snapshot& s) { return s.counters.watch_events == 1; });
  const int64_t granted = run.first([](const trace::Snapshot& s) { return s.counters.grants == 2; });
  CHECK(find_region(run.stage(fired, {}), "client/C2/notification"));
  CHECK_FALSE(find_region(run.stage(granted, {}), "client/C2/notification"));
}

TEST_CASE("a client that finds its node by GUID shows the GUID on its card and its node") {
  const LessonRun run("L15");
  const int64_t found = first_belief(run, "A", recipes::Belief::kHolding);
  const std::string path = run.trace().snapshot(found).clients.at("A").node;
  const std::string guid = path.substr(path.find("_c_") + 3, 4);
  const Scene scene = run.stage(found, {});
  CHECK(text_in(scene, "client/A/note") == "its GUID: " + guid + "…");
  CHECK(count_texts(scene, guid + "…lock-0000000000") == 1);
}

TEST_CASE("a card's note follows the client's options and job") {
  using Texts = std::vector<std::string>;
  CHECK(texts_over_run(LessonRun("L09", "ignore"), "client/C/note") == Texts{"ignores NoNode"});
  CHECK(texts_over_run(LessonRun("L09"), "client/C/note").empty());
  CHECK(texts_over_run(LessonRun("L26", "listen"), "client/B/note").front() == "has a connection listener");
  CHECK(texts_over_run(LessonRun("L26"), "client/B/note").empty());
  CHECK(texts_over_run(LessonRun("L23"), "client/B/note", "/clients/B").front() == "writes 90 after 2.0 s");
  CHECK(texts_over_run(LessonRun("L23", "long-wait"), "client/B/note", "/clients/B").front() ==
        "writes 60 after 6.0 s");
  const LessonRun delayed("L23");
  int64_t granted = first_belief(delayed, "B", recipes::Belief::kHolding);
  while (delayed.trace().snapshot(granted - 1).clients.at("B").belief == recipes::Belief::kHolding) --granted;
  CHECK(text_in(delayed.stage(granted, {.focus = "/clients/B"}), "client/B/note") == "writes 90 after 2.0 s");
  CHECK(texts_over_run(delayed, "client/B/note", "/clients/A").empty());
  CHECK(texts_over_run(LessonRun("L20", "equal-at-once"), "client/B/note", "/clients/B") ==
        Texts{"to write: 80, 75, 70, 75", "to write: 75, 70, 75", "to write: 70, 75", "to write: 75"});
  const Texts console = texts_over_run(LessonRun("L25", "plain"), "client/A/note", "/clients/A");
  CHECK(std::count(console.begin(), console.end(), "next: set /site 2") == 1);
  const Texts leader = texts_over_run(LessonRun("L30"), "client/A/note");
  CHECK(std::count(leader.begin(), leader.end(), "canceling its job") == 1);
}

TEST_CASE("a card names how its client handles a notification") {
  CHECK(texts_over_run(LessonRun("L10", "believe"), "client/C/note").at(0) == "trusts the notification");
  CHECK(texts_over_run(LessonRun("L10"), "client/C/note").empty());
  CHECK(texts_over_run(LessonRun("L11", "notify"), "client/B/note").at(0) == "uses wait/notify");
  CHECK(texts_over_run(LessonRun("L11", "notify-timed"), "client/B/note").at(0) == "uses wait(timeout)");
  CHECK(texts_over_run(LessonRun("L11"), "client/B/note").empty());
  CHECK(texts_over_run(LessonRun("L33", "semaphore"), "client/C/note").at(0) == "uses a child watch");
}

TEST_CASE("a ZkLock's first remaining bug is not named before the learner has predicted it") {
  const LessonRun first("L12");
  CHECK(text_in(first.stage(first_belief(first, "C", recipes::Belief::kWaiting), {}), "client/C/note").empty());
  CHECK(texts_over_run(first, "client/C/note").at(0) == "trusts the notification");
  const LessonRun second("L12", "look-again");
  CHECK(text_in(second.stage(first_belief(second, "A", recipes::Belief::kReleased), {}), "client/C/note").empty());
  CHECK(text_in(last_stage(second), "client/C/note") == "ignores NoNode");
  const Scene third = last_stage(LessonRun("L12", "one-line-later"));
  CHECK(text_in(third, "client/C/note") == "uses wait/notify");
  CHECK(text_in(third, "client/C/chip") == "missed the wake-up");
  CHECK(texts_over_run(LessonRun("L12", "repaired"), "client/C/note").empty());
}

TEST_CASE("a listener's tag fits beside a danger chip and a hold count") {
  const LessonRun run("L26", "listen");
  const int64_t told =
      run.first([](const trace::Snapshot& s) { return s.clients.at("B").connection == trace::Connection::kExpired; });
  CHECK(find_region(run.stage(told, {.size = {760, 460}}), "client/B/note"));
}

TEST_CASE("a follower that has read an invalid value says that it rejected it") {
  const LessonRun run("L34");
  const Scene scene = run.stage(run.trace().size() - 1, {.size = {1488, 700}});
  CHECK(text_in(scene, "client/C/chip") == "rejected v3");
  CHECK(text_in(scene, "client/C/note").starts_with("validates"));
  CHECK(count_texts(last_stage(LessonRun("L34", "no-check")), "rejected v3") == 0);
}

TEST_CASE("a semaphore's waiter waits for a permit") {
  const LessonRun run("L33", "semaphore");
  const Scene scene = run.stage(first_belief(run, "C", recipes::Belief::kWaiting), {.size = {1488, 500}});
  CHECK(count_texts(scene, "“I'm waiting for a permit”") + count_texts(scene, "“I need a permit”") == 1);
}

TEST_CASE("a node that its owner no longer uses is abandoned") {
  const auto abandoned = [](const Scene& scene) {
    return count_shapes<Text>(scene, [](const Text& text) { return text.text.contains("abandoned"); });
  };
  const auto on_timeout = [](const LessonRun& run, const std::string& client) {
    return run.stage(first_belief(run, client, recipes::Belief::kTimedOut), {});
  };
  CHECK(abandoned(on_timeout(LessonRun("L14", "leave-node"), "B")) == 1);
  CHECK(abandoned(on_timeout(LessonRun("L16", "smallest"), "C")) == 1);
  CHECK(abandoned(on_timeout(LessonRun("L14"), "B")) == 0);
  CHECK(abandoned(last_stage(LessonRun("L15", "create-again"))) == 1);
}

TEST_CASE("a follower quotes the value that it uses, beside the znode's newer one") {
  const LessonRun run("L06");
  const Scene scene = run.stage(run.first([](const trace::Snapshot& s) {
    const trace::ZnodeRow* node = trace::find(s.znodes, "/config/limit");
    return node != nullptr && node->stat.version == 3;
  }),
                                {});
  CHECK(text_in(scene, "znode//config/limit") == "/config/limit 130 version 3");
  CHECK(count_texts(scene, "“I'm using 100, version 0”") == 1);
  CHECK(text_in(scene, "client/B/node") == "no watch");
  CHECK(count_texts(scene, "no node") == 0);
}

}  // namespace lockstep::scene
