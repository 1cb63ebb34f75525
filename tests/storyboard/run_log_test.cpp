// The log and the captions of a run without a script report what happened, not what was asked for.
#include "storyboard/run_log.h"

#include <algorithm>
#include <string>
#include <vector>

#include "play/run.h"
#include "storyboard/describe.h"
#include "storyboard/directed_lessons.h"

namespace lockstep::storyboard_tests {
namespace {

using Captions = std::vector<std::string>;
using Catch::VectorContains;

constexpr i18n::Language kLogLanguage = i18n::Language::kEn;

trace::Trace finished_run(const std::string& text) {
  nlohmann::json source = nlohmann::json::parse(text);
  if (!source.contains("time_max_ms")) source["time_max_ms"] = 15000;
  play::Run run(scenario::scenario_from_json(source, "", "").value());
  run.simulate_to_end();
  return run.trace();
}

trace::Trace shipped_run(const std::string& name) {
  return finished_run(scenario::read_file(scenario::data_folder() + "/tests/" + name + ".json").value());
}

/// A holds the lock for 2 s and then writes, and B waits behind it.
trace::Trace holder_and_waiter(const std::string& steps, const std::string& servers = R"(["zk1"])") {
  return finished_run(
      R"({"clients": [{"id": "A", "job": {"work_ms": 2000, "writes": [1]}}, {"id": "B", "start_ms": 200}],
                          "servers": )" +
      servers + R"(, "steps": )" + steps + "}");
}

trace::Trace after_actions(const std::string& actions) {
  return holder_and_waiter(R"([{"after_ms": 500, "do": [)" + actions + "]}]");
}

/// Every line that the log shows at one of its marks, once.
Captions log_lines(const trace::Trace& run) {
  const storyboard::RunLog log(run);
  Captions lines;
  for (const storyboard::Mark& mark : log.marks()) {
    const storyboard::Stop stop = storyboard::describe(storyboard::AtRun{&log, mark.event}, {kLogLanguage});
    for (const storyboard::HistoryLine& line : stop.history) {
      if (!line.text.empty() && std::count(lines.begin(), lines.end(), line.text) == 0) lines.push_back(line.text);
    }
  }
  return lines;
}

Captions stop_captions(const trace::Trace& run) {
  const storyboard::RunLog log(run);
  Captions captions;
  for (const int64_t at : log.stops()) captions.push_back(storyboard::caption_at(log, at, kLogLanguage));
  return captions;
}

storyboard::StopPicture picture_at(const storyboard::RunLog& log, int64_t at) {
  return storyboard::run_still(log, at, log.run().snapshot(at), "", kLogLanguage);
}

/// Of the animation, from the start to the end.
Captions moving_captions(const trace::Trace& run) {
  const views::VisibleItems shown = picture_at(storyboard::RunLog(run), run.size() - 1).shown;
  Captions captions;
  for (const motion::KeyEvent& key : motion::shown_events(run, trace::kNoEvent, run.size() - 1, shown))
    captions.push_back(motion::caption_of(key, shown, kLogLanguage));
  return captions;
}

Captions labels_at(const trace::Trace& run, TimeUs time_us) {
  const storyboard::RunLog log(run);
  const storyboard::EstimatedMeasure measure;
  const views::Look look = {&measure, {915, 610}, 22, kLogLanguage};
  return storyboard::labels_of(picture_at(log, run.index_at(time_us)).draw(look), measure).texts;
}

bool has_line(const Captions& lines, const std::string& text) {
  return std::count(lines.begin(), lines.end(), text) > 0;
}

}  // namespace

TEST_CASE("the log reports that Redlock has lost and regained its majority") {
  const Captions lines = log_lines(finished_run(R"({"servers": ["r1", "r2", "r3"],
      "clients": [{"id": "A", "recipe": "redlock", "job": {"work_ms": 2000}}],
      "steps": [{"after_ms": 500, "do": ["crash r1", "crash r2"]}, {"after_ms": 500, "do": ["restart r1"]}]})"));
  CHECK_THAT(lines, VectorContains(std::string("No majority of the masters is running")));
  CHECK_THAT(lines, VectorContains(std::string("A majority of the masters is running again")));
}

TEST_CASE("a counterexample's times are given to the millisecond") {
  const trace::Trace explored({.source = trace::Source::kExplored}, {});
  CHECK(storyboard::clock_text(explored, 42 * kMillisecond, kLogLanguage) == "0.042 s");
  CHECK(storyboard::clock_text(after_actions(R"("crash A")"), 1240 * kMillisecond, kLogLanguage) == "1.2 s");
}

TEST_CASE("log: a request that does not apply is reported as such") {
  const trace::Trace waiter = after_actions(R"("release B")");
  const trace::Trace holder = after_actions(R"("cancel A")");
  for (const auto captions : {log_lines, moving_captions}) {
    CHECK(has_line(captions(waiter), "B is still waiting, so it ignores the request to release"));
    CHECK_FALSE(has_line(captions(waiter), "B finishes its work"));
    CHECK(has_line(captions(holder), "A is not waiting, so it has nothing to cancel"));
    CHECK_FALSE(has_line(captions(holder), "A gives up waiting"));
  }
}

TEST_CASE("log: a paused client responds only after it resumes, in the state that it has then") {
  CHECK(stop_captions(after_actions(R"("pause A", "release A")")).at(2) == "A is asked to release the lock");
  CHECK_FALSE(has_line(log_lines(after_actions(R"("pause B", "cancel B")")), "B gives up waiting"));
  const Captions late = stop_captions(holder_and_waiter(
      R"([{"after_ms": 500, "do": ["pause B", "cancel B"]}, {"after_ms": 500, "do": ["resume B"]}])"));
  CHECK(Captions(late.begin() + 1, late.begin() + 5) ==
        Captions{"B is paused", "B is asked to stop waiting", "B resumes", "B gives up waiting"});
  CHECK(std::count(late.begin(), late.end(), "B gives up waiting") == 1);
}

TEST_CASE("log: a client that awaits a reply gives up once that has come") {
  const trace::Trace run = holder_and_waiter(R"([{"at_line": {"client": "B", "line": "list"}, "do": ["hold zk1>B"]},
      {"after_ms": 100, "do": ["cancel B"]}, {"after_ms": 500, "do": ["let go zk1>B"]}])");
  const Captions stops = stop_captions(run);
  CHECK(Captions(stops.begin() + 2, stops.begin() + 5) ==
        Captions{"B is asked to stop waiting", "Messages from ZooKeeper to B flow again", "B gives up waiting"});
}

TEST_CASE("log: a release finishes a job only if the job runs until it is told") {
  const Captions early = moving_captions(after_actions(R"("release A")"));
  CHECK(has_line(early, "A stops before its work is done"));
  CHECK_FALSE(has_line(early, "A finishes its work"));
  const trace::Trace told = finished_run(
      R"({"clients": [{"id": "A", "job": {"until_told": true}}], "steps": [{"after_ms": 500, "do": ["release A"]}]})");
  CHECK(stop_captions(told) == Captions{"A gets the lock", "A is asked to release the lock", "A finishes its work"});
  CHECK_FALSE(has_line(moving_captions(told), "A is asked to release the lock"));
}

TEST_CASE("log: a fault's caption depends on the faults that are still in effect") {
  const auto last_of = [](const std::string& actions) { return stop_captions(after_actions(actions)).at(2); };
  CHECK(last_of(R"("cut A-zk1", "hang A")") == "A's application is stuck");
  CHECK(last_of(R"("cut B-zk1", "hang A")") == "A's application is stuck, but its heartbeats go on");
  CHECK(last_of(R"("cut A-zk1", "heal A>zk1")") == "Messages from A to ZooKeeper arrive again, but not the other way");
  CHECK(has_line(log_lines(after_actions(R"("hold A>db", "cut A>db", "let go A>db")")),
                 "The delay ends, but the link from A to the database is still cut"));
}

TEST_CASE("log: a client that still reaches the database is cut off from the lock service only") {
  for (const char* action : {R"("cut A-zk1")", R"("partition A")"}) {
    CHECK_THAT(labels_at(after_actions(action), kSecond), VectorContains(std::string("cut off")));
  }
  CHECK_THAT(labels_at(after_actions(R"("cut A-zk1", "cut A-db")"), kSecond),
             VectorContains(std::string("no network")));
  const trace::Trace redis = finished_run(R"({"servers": ["r1"], "steps": [{"after_ms": 500, "do": ["cut A-r1"]}],
      "clients": [{"id": "A", "recipe": "redis_lock", "job": {"work_ms": 2000, "writes": [1]}}]})");
  CHECK(stop_captions(redis).at(1) == "A is cut off from Redis");
  CHECK_THAT(labels_at(redis, kSecond), VectorContains(std::string("cut off")));
}

TEST_CASE("log: a client says why it lost the lock, and that it noticed before its write") {
  const Captions paused = stop_captions(holder_and_waiter(R"([
      {"at_line": {"client": "A", "line": "write"}, "do": ["pause A"]},
      {"when": [{"at": "/facts/sessions_expired", "min": 1}], "do": ["resume A"]}])"));
  CHECK(has_line(paused, "A notices the lost connection first, and holds back its write"));
  CHECK(has_line(paused, "A learns that its session has expired and its lock is gone"));
  CHECK(has_line(log_lines(after_actions(R"("expire A")")), "A is disconnected, and can no longer be sure"));
  CHECK(has_line(log_lines(shipped_run("mistakes/redis-no-watchdog")), "A's lease runs out, so it gives up the lock"));
}

TEST_CASE("log: the picture keeps a stale write's result while its sender finds out") {
  const trace::Trace run = shipped_run("mistakes/token-uuid");
  const storyboard::RunLog log(run);
  const auto is_loss = [&](const storyboard::Mark& mark) { return run.kind_at(mark.event) == trace::EventKind::kLost; };
  const auto loss = std::find_if(log.marks().begin(), log.marks().end(), is_loss);
  REQUIRE(loss != log.marks().end());
  CHECK_FALSE(picture_at(log, loss->event).shown.damage.empty());
}

TEST_CASE("log: at a conflict, the grant that causes it is listed already") {
  const trace::Trace run = after_actions(R"("pause A")");
  const storyboard::RunLog log(run);
  const int64_t conflict = log.harms().at(0).event;
  const storyboard::Stop stop = storyboard::describe(storyboard::AtRun{&log, conflict}, {kLogLanguage});
  REQUIRE(stop.history.size() >= 2);
  CHECK(stop.history[stop.history.size() - 2].text == "B gets the lock");
  CHECK(stop.history.back().role == scene::Role::kDanger);
  // A restart comes back after the grant.
  CHECK(storyboard::caption_at(log, conflict + 1, kLogLanguage) == "A and B each think they hold the lock");
  CHECK_FALSE(picture_at(log, conflict + 1).shown.damage.empty());
}

TEST_CASE("log: a lost write is listed, however much routine surrounds it") {
  const trace::Trace run =
      finished_run(R"({"time_max_ms": 40000, "resource": {"initial": 900, "rule": "none"}, "clients": [
      {"id": "A", "job": {"changes": [-1]}},
      {"id": "B", "start_ms": 200, "options": {"rounds": 3}, "job": {"changes": [-3], "work_ms": 1000}}], "steps": [
      {"at_line": {"client": "A", "line": "write"}, "do": ["pause A"]},
      {"when": [{"at": "/clients/B/rounds_done", "is": 2}], "after_ms": 500, "do": ["resume A"]}]})");
  const storyboard::RunLog log(run);
  const auto lost = std::find_if(log.harms().begin(), log.harms().end(),
                                 [](const trace::Harm& harm) { return harm.kind == trace::HarmKind::kLostUpdate; });
  REQUIRE(lost != log.harms().end());
  Captions lines;
  for (const auto& line : storyboard::describe(storyboard::AtRun{&log, lost->event}, {kLogLanguage}).history)
    lines.push_back(line.text);
  CHECK_THAT(lines, VectorContains(std::string("B writes 894")));
}

TEST_CASE("log: a quorum is lost with the second of three servers, and returns with it") {
  const std::string servers = R"(["zk1", "zk2", "zk3"])";
  const Captions lines = log_lines(holder_and_waiter(R"([{"after_ms": 500, "do": ["crash zk1"]},
      {"after_ms": 500, "do": ["crash zk2"]}, {"after_ms": 2000, "do": ["restart zk1"]}])",
                                                     servers));
  const auto line_after = [&](const char* text) { return *(std::find(lines.begin(), lines.end() - 2, text) + 1); };
  CHECK(line_after("zk2 crashes") == "ZooKeeper has lost its quorum");
  CHECK(line_after("zk1 restarts") == "ZooKeeper has a quorum again");
  CHECK_FALSE(has_line(log_lines(holder_and_waiter(R"([{"after_ms": 500, "do": ["partition zk3"]}])", servers)),
                       "ZooKeeper has lost its quorum"));
}

TEST_CASE("log: a free permit that wakes nobody is a stop") {
  CHECK(has_line(log_lines(shipped_run("mistakes/permit-unnoticed")), "A returns its permit, but C is not notified"));
  nlohmann::json fixed = nlohmann::json::parse(
      scenario::read_file(scenario::data_folder() + "/tests/mistakes/permit-unnoticed.json").value());
  for (nlohmann::json& client : fixed.at("clients")) client.erase("options");
  CHECK(log_lines(finished_run(fixed.dump())) == Captions{"A gets a permit", "B gets a permit", "C gets a permit"});
}

TEST_CASE("log: writes to a znode are listed, whether accepted or rejected") {
  const trace::Trace overwritten = shipped_run("reports/kafka-6082");
  const storyboard::RunLog log(overwritten);
  CHECK(overwritten.snapshot(log.stops().back()).znodes.at("/plan").data == "A:1,2");
  CHECK(has_line(log_lines(overwritten), "B sets plan to B:1,2"));
  const trace::Trace rejected = finished_run(R"({"clients": [{"id": "A", "recipe": "console",
      "options": {"commands": ["create /site", "set -v 3 /site 2"]}}]})");
  CHECK(stop_captions(rejected) == Captions{"ZooKeeper rejects A's write with BadVersion"});
}

TEST_CASE("log: locks have the names that the picture gives them") {
  const trace::Trace run = finished_run(
      R"({"clients": [{"id": "A", "recipe": "multi_lock", "options": {"locks": ["/user/1", "/order/1"]}}]})");
  for (const auto captions : {log_lines, moving_captions}) {
    CHECK(has_line(captions(run), "A is first in line for user/1, so it holds that lock"));
    CHECK(has_line(captions(run), "A is first in line for order/1, so it holds that lock"));
  }
  CHECK(has_line(moving_captions(run), "A deletes its node in user/1"));
}

TEST_CASE("the log says that a late write was sent before its client noticed the disconnect") {
  const Captions lines = log_lines(finished_run(R"({"time_max_ms": 20000,
      "clients": [{"id": "A", "job": {"work_ms": 500, "writes": [1]}}, {"id": "B", "start_ms": 200, "job": {"writes": [2]}}],
      "steps": [{"at_line": {"client": "A", "line": "write"}, "do": ["pause A"]}, {"after_ms": 15000, "do": ["resume A"]}]})"));
  CHECK(std::count_if(lines.begin(), lines.end(),
                      [](const std::string& line) { return line.contains("sent before"); }) == 1);
}

}  // namespace lockstep::storyboard_tests
