// The snippets that the sandbox offers, run as they are shown, against a live run.
#include <unistd.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <vector>

#include "live/run/live_run.h"
#include "live/system/folder.h"
#include "live/system/process.h"
#include "scenario/join_snippets.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"
#include "storyboard/describe.h"
#include "storyboard/run_log.h"
#include "support/built_files.h"
#include "support/catch.h"
#include "trace/facts.h"
#include "trace/summary/harm_words.h"
#include "trace/summary/judge.h"

namespace lockstep::peers {
namespace {

scenario::Scenario shop_to_join() {
  return scenario::scenario_from_json(scenario::parse_trusted_json(R"({"lock_path": "/locks/a \"b\" 库存", "clients": [
      {"id": "A", "options": {"rounds": 10000}, "job": {"work_ms": 100}},
      {"id": "B", "options": {"rounds": 10000}, "job": {"work_ms": 100}}]})"),
                                      "", "")
      .value();
}

std::string java_with(const std::vector<std::string>& jars) {
  std::string command = "java -XX:TieredStopAtLevel=1 -cp .";
  for (const std::string& jar : jars) command += ":/usr/share/java/" + jar + ".jar";
  return command;
}

/// Starts the snippet as its hint says. zkCli.sh is the script of ZooKeeper's release, which only starts this class.
live::Process start_snippet(const scenario::JoinSnippet& snippet, const std::string& folder) {
  const size_t first_line = snippet.code.find('\n');
  std::string command;
  if (snippet.id == "zkcli") {
    std::ofstream(folder + "/zkCli.sh") << "exec " << java_with({"zookeeper", "commons-cli", "slf4j-nop"})
                                        << " org.apache.zookeeper.ZooKeeperMain \"$@\"\n";
    command = "sh " + snippet.code.substr(0, first_line);
  } else if (snippet.id == "curator") {
    std::ofstream(folder + "/Join.java") << snippet.code;
    command = java_with({"curator-recipes", "curator-framework", "curator-client", "zookeeper", "guava", "slf4j-nop"}) +
              " Join.java";
  } else {
    std::ofstream(folder + "/join.py") << snippet.code;
    command = "/usr/bin/python3 join.py";
  }
  auto process = live::Process::start(
      {.arguments = {"/bin/sh", "-c", "cd \"$0\" && exec " + command, folder}, .environment = {"LC_ALL=C.UTF-8"}});
  REQUIRE(process);
  if (snippet.id == "zkcli")
    process.value().write_line(snippet.code.substr(first_line + 1, snippet.code.size() - first_line - 2));
  return std::move(process.value());
}

void await_in(live::LiveRun& run, const std::function<bool(const trace::Snapshot&)>& condition) {
  constexpr int kPollsMax = 6000;
  for (int polls = 0; run.trace().empty() || !condition(run.trace().last()); ++polls) {
    for (const scenario::Problem& problem : run.problems()) FAIL(scenario::describe(problem));
    REQUIRE(polls < kPollsMax);
    usleep(10000);
    run.poll();
  }
}

TEST_CASE("each snippet joins the queue, blocks the clients, is drawn and logged, and leaves", "[live][slow]") {
  const scenario::Scenario played = shop_to_join();
  REQUIRE(scenario::can_be_joined(played));
  const auto folder = live::Folder::make();
  REQUIRE(folder);
  live::LiveRun run(played, {.program = built::kBinary, .free_play = true});
  run.start();
  await_in(run, [](const trace::Snapshot& now) { return now.counters.grants > 0; });
  const std::string address = run.servers().servers.front().address;
  CHECK(address.starts_with("127.0.0.1:"));
  const std::vector<scenario::JoinSnippet> snippets = scenario::join_snippets(address, played.lock_path);
  REQUIRE(snippets.size() == 3);
  for (const scenario::JoinSnippet& snippet : snippets) {
    INFO(snippet.code);
    live::Process outsider = start_snippet(snippet, folder.value().path());
    await_in(run, [&](const trace::Snapshot& now) {
      const trace::Truth truth = trace::truth_of(now, played.lock_path);
      return truth.queue.size() == 3 && truth.holders.empty() && now.watches.size() == 2;
    });
    if (snippet.id != "zkcli") {
      std::string said(64, '\0');
      REQUIRE(read(outsider.channel(), said.data(), said.size()) > 0);
      CHECK_THAT(said, Catch::StartsWith("I hold the lock"));
    }
    const storyboard::RunLog log(run.trace(), false);
    const storyboard::Stop stop =
        storyboard::describe(storyboard::AtRun{&log, run.trace().size() - 1}, {i18n::Language::kEn});
    const std::string picture = stop.figures.front().alternative_text(i18n::Language::kEn);
    CHECK_THAT(picture, Catch::Contains("outside client"));
    if (snippet.id != "zkcli")
      CHECK_THAT(picture, Catch::Contains("outside client holds") || Catch::Contains("outside client, first"));
    CHECK_THAT(picture, Catch::Contains("pid " + std::to_string(run.trace().last().clients.at("A").pid)));
    CHECK(std::any_of(stop.history.begin(), stop.history.end(), [](const storyboard::HistoryLine& line) {
      return line.text.starts_with("An outside client joins the queue");
    }));
    storyboard::RunLog later(run.trace(), false);
    later.wait_until(run.trace().last().time_us + 60 * kSecond);
    CHECK(later.harms().empty());
    const int64_t grants = run.trace().last().counters.grants;
    outsider.write_line(snippet.id == "zkcli" ? "quit" : "");
    await_in(run, [&](const trace::Snapshot& now) { return now.counters.grants > grants + 1; });
  }
  const int32_t pid = run.trace().last().clients.at("A").pid;
  run.intervene({scenario::Action::kCrash, "A", {}});
  await_in(run, [](const trace::Snapshot& now) { return now.clients.at("A").process == trace::Process::kCrashed; });
  const storyboard::RunLog log(run.trace(), false);
  const auto history =
      storyboard::describe(storyboard::AtRun{&log, run.trace().size() - 1}, {i18n::Language::kEn}).history;
  CHECK(std::any_of(history.begin(), history.end(), [&](const storyboard::HistoryLine& line) {
    return line.text == "A crashes (SIGKILL, pid " + std::to_string(pid) + ")";
  }));
}

TEST_CASE("an outside client that deletes the holder's node gets one line in the log", "[live]") {
  scenario::Scenario played = shop_to_join();
  for (scenario::ClientSpec& client : played.clients) client.job.work_us = 60 * kSecond;
  const auto folder = live::Folder::make();
  REQUIRE(folder);
  live::LiveRun run(played, {.program = built::kBinary, .free_play = true});
  run.start();
  await_in(run, [](const trace::Snapshot& now) { return now.counters.grants > 0; });
  const std::string holder = trace::truth_of(run.trace().last(), played.lock_path).holders.front();
  const std::string code = "from kazoo.client import KazooClient\nzk = KazooClient('" +
                           run.servers().servers.front().address + "')\nzk.start()\nzk.delete('" +
                           run.trace().last().clients.at(holder).node + "')\nzk.stop()\n";
  const live::Process outsider = start_snippet({.id = "kazoo", .code = code}, folder.value().path());
  await_in(run, [](const trace::Snapshot& now) { return now.counters.grants > 1; });
  const storyboard::RunLog log(run.trace(), false);
  const storyboard::Stop stop =
      storyboard::describe(storyboard::AtRun{&log, run.trace().size() - 1}, {i18n::Language::kEn});
  std::vector<std::string> deletions;
  for (const storyboard::HistoryLine& line : stop.history) {
    if (line.text.contains("deletes")) deletions.push_back(line.text);
  }
  CHECK(deletions == std::vector<std::string>{"An outside client deletes " + holder + "'s node"});
}

TEST_CASE("a stock kazoo lock on the same path turns the exclusion light amber until it leaves", "[live]") {
  const scenario::Scenario played = shop_to_join();
  const auto folder = live::Folder::make();
  REQUIRE(folder);
  live::LiveRun run(played, {.program = built::kBinary, .free_play = true});
  run.start();
  await_in(run, [](const trace::Snapshot& now) { return now.counters.grants > 0; });
  scenario::JoinSnippet stock = scenario::join_snippets(run.servers().servers.front().address, played.lock_path).back();
  const std::string subclass = "with SharedLock";
  stock.code.replace(stock.code.find(subclass), subclass.size(), "with Lock");
  live::Process outsider = start_snippet(stock, folder.value().path());
  const auto exclusion_at_end = [&] {
    return trace::judge(run.trace()).standing(trace::Invariant::kExclusion, run.trace().size() - 1);
  };
  std::string foreign;
  await_in(run, [&](const trace::Snapshot& now) {
    for (const std::string& name : trace::queue_of(now, played.lock_path)) {
      if (name.contains("__lock__")) foreign = name;
    }
    return !foreign.empty();
  });

  REQUIRE(exclusion_at_end() == trace::Standing::kAtRisk);
  const int64_t end = run.trace().size() - 1;
  const trace::Judge judged = trace::judge(run.trace());
  const trace::Harm& risk = *judged.finding(trace::Invariant::kExclusion, end);
  CHECK_THAT(trace::text_of(run.trace(), risk, i18n::Language::kEn).why, Catch::Contains(foreign));
  const storyboard::RunLog log(run.trace(), false);
  std::string history;
  for (const auto& line : storyboard::describe(storyboard::AtRun{&log, end}, {i18n::Language::kEn}).history)
    history += line.text + "\n";
  CHECK_THAT(history, Catch::Contains("of another library") && !Catch::Contains("joins the queue"));

  outsider.write_line("");
  await_in(run, [&](const trace::Snapshot& now) { return !now.znodes.contains(played.lock_path + "/" + foreign); });
  CHECK(exclusion_at_end() == trace::Standing::kHolds);
}

}  // namespace
}  // namespace lockstep::peers
