// Checks server logs, links, cuts and the emphasis of messages on the stage and the timeline.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "course/lesson/reading.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scene/faults.h"
#include "scene/stage/message_label.h"
#include "scene/stage/stage.h"
#include "scene/stage/stage_log.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::scene::network_test {
namespace {

using trace::EventKind;
using trace::Language;

constexpr Size kStage = {980, 440};

course::Lesson lesson_named(const std::string& name) {
  return course::load_lesson(scenario::data_folder() + "/lessons/" + name + ".json").value();
}

trace::Trace run_of(const std::string& name) { return play::play_to_end(lesson_named(name).scenario); }

int64_t first_event(const trace::Trace& run, EventKind kind, const std::string& what = {}) {
  int64_t index = 0;
  while (index < run.size() && (run.kind_at(index) != kind || !run.event(index).data.what.starts_with(what))) ++index;
  REQUIRE(index < run.size());
  return index;
}

Scene stage_at(const trace::Trace& run, int64_t index, const std::string& focus = {}) {
  const trace::Event event = run.event(index);
  return compose_stage({.snapshot = run.snapshot(index),
                        .scenario = run.header().scenario,
                        .measure = toys::PlainMeasure(),
                        .size = kStage,
                        .language = Language::kEn,
                        .event = &event,
                        .focus = focus,
                        .history = &run});
}

Scene stage_of(const toys::Moment& moment, const std::string& focus) {
  return compose_stage({.snapshot = moment.snapshot,
                        .scenario = moment.scenario,
                        .measure = toys::PlainMeasure(),
                        .size = kStage,
                        .language = Language::kEn,
                        .focus = focus});
}

Rect rect_of(const Scene& scene, const std::string& id) {
  INFO(id);
  const Region* region = find_region(scene, id);
  REQUIRE(region != nullptr);
  return region->rect;
}

template <class Kind>
std::vector<Kind> shapes_of(const Scene& scene) {
  std::vector<Kind> found;
  for (const Shape& shape : scene.shapes) {
    if (const Kind* one = std::get_if<Kind>(&shape)) found.push_back(*one);
  }
  return found;
}

/// The run without the events that a live run does not record.
trace::Trace as_recorded_live(const trace::Trace& run) {
  trace::Trace live(run.header(), run.snapshot(trace::kNoEvent));
  for (int64_t i = 0; i < run.size(); ++i) {
    trace::Event event = run.event(i);
    if (event.kind == EventKind::kLogged || event.kind == EventKind::kTruncated) continue;
    event.cause = trace::kNoEvent;
    live.append(event, run.snapshot(i));
  }
  return live;
}

/// Replays each server's log from the start, and compares it with the entries shown after every event.
void check_logs(const trace::Trace& run) {
  std::vector<std::string_view> servers;
  for (const scenario::ServerSpec& server : run.header().scenario.servers) servers.emplace_back(server.id);
  std::map<std::pair<std::string, zk::Zxid>, bool> in_log;  // false: truncated
  std::map<zk::Zxid, std::string> clients;
  const toys::PlainMeasure measure;
  trace::Cursor cursor(run);
  for (int64_t i = 0; i < run.size(); ++i) {
    const trace::Event event = run.event(i);
    if (event.kind == EventKind::kLogged) in_log[{event.lane, event.data.zxid}] = true;
    for (auto& [key, present] : in_log) {
      if (event.kind == EventKind::kTruncated && key.first == event.lane && key.second > event.data.zxid)
        present = false;
    }
    cursor.seek(i);
    const StageInput input = {.snapshot = cursor.snapshot(),
                              .scenario = run.header().scenario,
                              .measure = measure,
                              .event = &event,
                              .history = &run};
    for (const LogEntry& entry : log_entries(input, census_of(input.snapshot, input.scenario), servers)) {
      INFO("event " << i << ", entry " << short_zxid(entry.zxid));
      if (!entry.client.empty()) REQUIRE(clients.try_emplace(entry.zxid, entry.client).first->second == entry.client);
      for (size_t k = 0; k < servers.size(); ++k) {
        const auto found = in_log.find({std::string(servers[k]), entry.zxid});
        const bool applied = entry.zxid <= trace::find(input.snapshot.servers, servers[k])->zxid;
        const EntryState expected = found == in_log.end() ? EntryState::kMissing
                                    : !found->second      ? EntryState::kTruncated
                                    : applied             ? EntryState::kCommitted
                                                          : EntryState::kProposed;
        REQUIRE(entry.states[k] == expected);
      }
    }
  }
}

}  // namespace

TEST_CASE("the logs on the stage match the servers' logs after every event of the ensemble lessons") {
  const course::Lesson lesson = lesson_named(GENERATE("L28-two-elections", "L29-majority", "L43-zab"));
  INFO(lesson.id);
  check_logs(play::play_to_end(lesson.scenario));
  for (const course::Variant& variant : lesson.variants) {
    INFO(variant.id);
    check_logs(play::play_to_end(variant.scenario));
  }
}

TEST_CASE("a write that only the old leader logged is shown as proposed and then as truncated") {
  const trace::Trace run = run_of("L43-zab");
  const Scene crashed = stage_at(run, first_event(run, EventKind::kIntervened, "crash zk3"), "/servers/zk3");
  CHECK(text_in(crashed, "server/zk3/log/1:9") == "1:9 proposed B create");
  CHECK(text_in(crashed, "server/zk1/log/1:7") == "1:7 A create");
  CHECK(text_in(crashed, "server/zk2/log/1:7") == "1:7 missing");
  CHECK(faults::lies_in(rect_of(crashed, "server/zk3/log/1:9"), focused_region(crashed, "/servers/zk3")->rect));
  const Scene synced = stage_at(run, first_event(run, EventKind::kTruncated));
  CHECK(text_in(synced, "server/zk3/log/1:9") == "1:9 truncated B create");
  CHECK(find_region(synced, "server/zk1/log/1:9") == nullptr);
}

TEST_CASE("a lesson that hides zxids shows no logs") {
  const trace::Trace run = run_of("L43-zab");
  const Scene scene = compose_stage({.snapshot = run.last(),
                                     .scenario = run.header().scenario,
                                     .measure = toys::PlainMeasure(),
                                     .language = Language::kEn,
                                     .hidden = {.zxids = true},
                                     .history = &run});
  CHECK_THAT(text_in(scene, "server/zk1"), Catch::Contains("LEADING") && !Catch::Contains(":"));
}

TEST_CASE("a log shows nothing that a live run does not record") {
  const trace::Trace run = as_recorded_live(run_of("L43-zab"));
  const Scene crashed = stage_at(run, first_event(run, EventKind::kIntervened, "crash zk3"));
  CHECK(text_in(crashed, "server/zk3/log/1:9") == "1:9 proposed");
  CHECK(text_in(crashed, "server/zk1/log/1:7") == "1:7 A create");
  CHECK(find_region(stage_at(run, run.size() - 1), "server/zk3/log/1:9") == nullptr);
}

TEST_CASE("a client's link ends at its server, and the heading separates the servers from the znodes") {
  const trace::Trace run = run_of("L43-zab");
  const Scene scene = stage_at(run, first_event(run, EventKind::kAcquired));
  const std::vector<Path> paths = shapes_of<Path>(scene);
  const auto is_linked = [&](const std::string& client, const std::string& server) {
    return std::any_of(paths.begin(), paths.end(), [&](const Path& path) {
      return rect_of(scene, "client/" + client).inset(-8).contains(path.points.front()) &&
             rect_of(scene, "server/" + server).inset(-1).contains(path.points.back());
    });
  };
  CHECK(is_linked("A", "zk3"));
  CHECK(is_linked("C", "zk2"));
  CHECK_FALSE(is_linked("A", "zk1"));
  CHECK_FALSE(is_linked("B", "zk1"));  // B has not started.
  CHECK(rect_of(scene, "quorum").y >= rect_of(scene, "ensemble/0").bottom());
}

TEST_CASE("a link that is cut in both directions has one mark, which the focus on either direction outlines") {
  const trace::Trace run = run_of("L05-timeouts");
  const int64_t index = run.index_at(30 * kSecond);
  CHECK(text_in(stage_at(run, index), "band/wires") == "cut cut cut NodeDeleted");
  for (const std::string link : {"A>zk1", "zk1>A"}) {
    const Scene scene = stage_at(run, index, "/links/" + link);
    CHECK(text_in(scene, "link/" + link) == "cut");
    CHECK(focused_region(scene, "/links/" + link)->rect.center().x == Approx(rect_of(scene, "client/A").center().x));
    CHECK_THAT(faults::fault_of(scene, toys::PlainMeasure()), Catch::Equals(""));
  }
}

TEST_CASE("Chinese labels keep only the names of protocol operations") {
  CHECK(translated_message("getChildren ok", Language::kZh) == "getChildren 成功");
  CHECK(translated_message("create NoNode", Language::kZh) == "create NoNode");
  CHECK(translated_message("PROPOSAL", Language::kZh) == "PROPOSAL");
  const trace::Trace run = run_of("L05-timeouts");
  for (int64_t i = 0; i < run.size(); ++i) {
    if (run.kind_at(i) != EventKind::kSent) continue;
    std::string label = translated_message(run.event(i).data.what, Language::kZh);
    for (const std::string_view operation : {"create", "delete", "getChildren", "getData", "exists", "setWatches"}) {
      if (label.starts_with(operation)) label.erase(0, operation.size());
    }
    INFO(label);
    REQUIRE(label.find_first_of("aeiouAEIOU") == std::string::npos);
  }
}

TEST_CASE("messages are labeled whatever a step's focus is") {
  toys::Moment moment = toys::gc_pause();
  moment.snapshot.messages.clear();
  moment.snapshot.messages["1"] = {.link = "B>zk1", .what = "delete", .path = "/locks/sku-1/node"};
  moment.snapshot.messages["2"] = {.link = "C>zk1", .what = "getChildren"};
  const auto labels = [&](const std::string& focus) {
    const Scene scene = stage_of(moment, focus);
    CHECK((find_region(scene, "message/1") != nullptr && find_region(scene, "message/2") != nullptr));
    return text_in(scene, "message/1") + "|" + text_in(scene, "message/2");
  };
  for (const char* focus : {"", "/clients/B", "/links/zk1>B", "/ledger/1"})
    CHECK(labels(focus) == "delete|getChildren");
}

}  // namespace lockstep::scene::network_test
