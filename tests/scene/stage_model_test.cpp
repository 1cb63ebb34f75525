// What the picture recovers from earlier events: logs, sides, requests, replies and damage.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "course/catalog/ids.h"
#include "course/lesson/reading.h"
#include "play/run.h"
#include "scene/stage/message_label.h"
#include "scene/stage/stage_call_site.h"
#include "scene/views/sheet.h"
#include "support/catch.h"

namespace lockstep::scene::stage_model_test {
namespace {

using Catch::Contains;
using trace::EventKind;
using trace::Language;

course::Lesson lesson_with_id(const std::string& id) { return course::load_lesson(course::built_in_file(id)).value(); }

trace::Trace run_of(const std::string& id, const std::string& variant = {}) {
  const course::Lesson lesson = lesson_with_id(id);
  return play::play_to_end(variant.empty() ? lesson.scenario
                                           : lesson.variants.at(course::index_of(lesson.variants, variant)).scenario);
}

int64_t first_event(const trace::Trace& run, EventKind kind, const std::string& what, const std::string& peer = {}) {
  for (int64_t index = 0; index < run.size(); ++index) {
    if (run.kind_at(index) != kind) continue;
    const trace::EventData data = run.event(index).data;
    if (data.what.starts_with(what) && (peer.empty() || data.peer == peer)) return index;
  }
  FAIL("the run has no such event");
  return 0;
}

/// The first event after which the ledger has this many rows.
int64_t write_event(const trace::Trace& run, size_t number) {
  trace::Cursor cursor(run);
  while (cursor.snapshot().ledger.size() < number && cursor.index() + 1 < run.size()) cursor.seek(cursor.index() + 1);
  REQUIRE(cursor.snapshot().ledger.size() == number);
  return cursor.index();
}

/// A run just after one event.
struct At {
  At(const trace::Trace& run, int64_t index) : now(run.snapshot(index)), whole({run, index, now}, Language::kEn) {}
  explicit At(const trace::Trace& run) : At(run, run.size() - 1) {}

  const Member& member(const std::string& id) const { return *member_named(whole.census, id); }
  std::string damage() const { return latest_damage(whole.input, whole.census); }

  std::string redis_command(const std::string& client) const {
    const RequestLine line = last_redis_command(whole.input, member(client));
    return line.request + " " + line.result;
  }

  std::string requests() const {
    std::string all;
    for (const RequestLine& line : whole.requests()) all += line.who + " " + line.request + " " + line.result + "\n";
    return all;
  }

  trace::Snapshot now;
  views::WholeStage whole;
};

/// The run with each event as `edit` leaves it, and without those for which it returns false.
template <class Edit>
trace::Trace edited(const trace::Trace& run, Edit edit) {
  trace::Trace result(run.header(), run.snapshot(trace::kNoEvent));
  for (int64_t index = 0; index < run.size(); ++index) {
    trace::Event event = run.event(index);
    if (edit(event)) result.append(event, run.snapshot(index));
  }
  return result;
}

/// Those of every client after every event.
std::string call_site_notes(const scenario::Scenario& played) {
  const trace::Trace run = play::play_to_end(played);
  std::string all;
  for (int64_t index = 0; index < run.size(); ++index) {
    const At at(run, index);
    for (const Member& member : at.whole.census.members) all += call_site_note(at.whole.input, at.whole.census, member);
  }
  return all;
}

using Logs = std::map<std::pair<std::string, zk::Zxid>, bool>;  // false: truncated

EntryState expected_state(const Logs& logs, const trace::Snapshot& now, const std::string& server, zk::Zxid zxid) {
  const auto found = logs.find({server, zxid});
  if (found == logs.end()) return EntryState::kMissing;
  if (!found->second) return EntryState::kTruncated;
  return zxid <= now.servers.at(server).zxid ? EntryState::kCommitted : EntryState::kProposed;
}

/// Replays each server's log from the start, and compares it with the entries after every event.
void check_logs(const trace::Trace& run) {
  std::vector<std::string> servers;
  for (const scenario::ServerSpec& server : run.header().scenario.servers) servers.push_back(server.id);
  Logs logs;
  std::map<zk::Zxid, std::string> clients;
  trace::Cursor cursor(run);
  for (int64_t index = 0; index < run.size(); ++index) {
    const trace::Event event = run.event(index);
    if (event.kind == EventKind::kLogged) logs[{event.lane, event.data.zxid}] = true;
    for (auto& [key, is_present] : logs) {
      if (event.kind == EventKind::kTruncated && key.first == event.lane && key.second > event.data.zxid)
        is_present = false;
    }
    cursor.seek(index);
    const StageInput input = {cursor.snapshot(), run.header().scenario, Language::kEn, &event, &run};
    for (const LogEntry& entry : log_entries(input, servers)) {
      INFO("event " << index << ", entry " << short_zxid(entry.zxid));
      if (!entry.client.empty()) REQUIRE(clients.try_emplace(entry.zxid, entry.client).first->second == entry.client);
      for (size_t place = 0; place < servers.size(); ++place)
        REQUIRE(entry.states[place] == expected_state(logs, cursor.snapshot(), servers[place], entry.zxid));
    }
  }
}

}  // namespace

TEST_CASE("the pictured logs match the servers' logs after every event of the ensemble lessons") {
  const course::Lesson lesson = lesson_with_id(GENERATE("L28", "L29", "L43"));
  INFO(lesson.id);
  check_logs(play::play_to_end(lesson.scenario));
  for (const course::Variant& variant : lesson.variants) {
    INFO(variant.id);
    check_logs(play::play_to_end(variant.scenario));
  }
}

TEST_CASE("each side of a partition says whether it has a quorum") {
  const auto labels = [](const trace::Trace& run) {
    const At at(run, first_event(run, EventKind::kIntervened, "partition"));
    std::string all;
    for (const SideView& side : at.whole.servers().sides) all += "[" + side.label + "]";
    return all;
  };
  CHECK(labels(run_of("L29")) == "[no quorum: 2 of 4 (needs 3)][no quorum: 2 of 4 (needs 3)]");
  CHECK_THAT(labels(run_of("L29", "three-one")), Contains("[no quorum: 1 of 4") && Contains("[quorum: 3 of 4"));
}

TEST_CASE("a Redis command has its arguments, its reply and what that means") {
  const trace::Trace redis = run_of("L27");
  const At granted(redis, first_event(redis, EventKind::kSent, "OK", "A"));
  const std::string value = '"' + granted.now.keys.begin()->second.value.substr(0, 4) + "…\"";
  CHECK_THAT(granted.redis_command("A"), Contains("SET sku-1 " + value + " NX PX 3000") && Contains("OK"));
  CHECK_THAT(At(redis, first_event(redis, EventKind::kSent, "(nil)", "B")).redis_command("B"),
             Contains("key held by A"));
  CHECK_THAT(At(redis, write_event(redis, 3)).redis_command("A"),
             Contains("EVAL release script") && Contains("delayed"));
  CHECK_THAT(At(redis).redis_command("A"), Contains("EVAL release script") && Contains("B's key not deleted"));
  CHECK_THAT(At(run_of("L27", "plain-delete")).redis_command("A"), Contains("DEL") && Contains("deleted B's key"));

  // A live trace calls every script EVAL.
  const trace::Trace live = edited(redis, [](trace::Event& event) {
    if (event.data.what.ends_with(" if mine")) event.data.what = "EVAL";
    return true;
  });
  CHECK(At(live).redis_command("A") == At(redis).redis_command("A"));
}

TEST_CASE("a Redlock command lists who granted it, and a master's clock jump is known") {
  const trace::Trace redlock = run_of("L36", "clock-jump");
  const At counting(redlock, first_event(redlock, EventKind::kLine, "count"));
  CHECK_THAT(counting.redis_command("A"), Contains("NX PX 4000") && Contains("OK: r1 r2 r3"));
  const int64_t jump = first_event(redlock, EventKind::kIntervened, "jump");
  CHECK(At(redlock, jump - 1).whole.servers().clock_jumps.empty());
  CHECK(At(redlock, jump).whole.servers().clock_jumps.at("r3") == 5 * kSecond);
}

TEST_CASE("the provider's requests have their outcomes") {
  const trace::Trace keyed = run_of("L31");
  const int64_t duplicate = first_event(keyed, EventKind::kTaskChanged, "known", "B");
  CHECK_THAT(At(keyed, duplicate - 1).requests(), !Contains("ignored"));
  // A query keeps the answer that it got at the time.
  CHECK_THAT(At(keyed, duplicate).requests(), Contains("B bill T3 duplicate ignored") && Contains("C bill T3 billed") &&
                                                  Contains("is T2 billed? yes") && Contains("is T3 billed? no"));
  CHECK_THAT(At(run_of("L31", "no-key")).requests(), Contains("billed twice"));
}

TEST_CASE("writes to ZooKeeper have their arguments, and the reason if they are rejected") {
  const trace::Trace checked = run_of("L25");
  CHECK_THAT(At(checked, first_event(checked, EventKind::kFailedRequest, "multi", "A")).requests(),
             Contains("set /site 3 accepted") && Contains("set /site 2") && Contains("lock node is gone"));
  CHECK_THAT(At(run_of("L25", "version")).requests(),
             Contains("wrong version") && Contains("set -v 1 /site 2 stale write accepted"));
  CHECK_THAT(At(run_of("L34")).requests(), Contains("setData(105, version 0)") && Contains("wrong version"));
}

TEST_CASE("there is damage only if the last accepted write has destroyed something") {
  const trace::Trace unchecked = run_of("L18", "no-check");
  CHECK(At(unchecked, write_event(unchecked, 2)).damage().empty());
  CHECK(At(unchecked, write_event(unchecked, 3)).damage() == "A overwrote B's 40");
  const trace::Trace continued = run_of("L27");
  CHECK(At(continued, write_event(continued, 4)).damage().empty());
  const trace::Trace retried = run_of("L24");
  CHECK_THAT(At(retried, write_event(retried, 2)).damage(), Contains("30 applied twice"));
  for (const trace::Trace& harmless :
       {run_of("L18"), run_of("L18", "early-wake"), run_of("L36", "added"), run_of("L34", "plan")})
    CHECK(At(harmless).damage().empty());
}

TEST_CASE("a bug at a client's call site has a note") {
  const std::pair<const char*, const char*> notes[] = {{"L45", "not committed: stock = 70"},
                                                       {"L46", "acquire() returned false"},
                                                       {"L47", "release()"},
                                                       {"L48", "waits for itself"}};
  for (const auto& [id, note] : notes) {
    const course::Lesson lesson = lesson_with_id(id);
    std::string all;
    for (const course::Variant& variant : lesson.variants) all += call_site_notes(variant.scenario);
    CHECK_THAT(all, Contains(note));
  }
}

TEST_CASE("Chinese labels keep only the names of protocol operations") {
  CHECK(translated_message("getChildren ok", Language::kZh) == "getChildren 成功");
  CHECK(translated_message("create NoNode", Language::kZh) == "create NoNode");
  CHECK(translated_message("PROPOSAL", Language::kZh) == "PROPOSAL");
  const trace::Trace run = run_of("L05");
  for (int64_t index = 0; index < run.size(); ++index) {
    if (run.kind_at(index) != EventKind::kSent) continue;
    std::string label = translated_message(run.event(index).data.what, Language::kZh);
    for (const std::string_view operation : {"create", "delete", "getChildren", "getData", "exists", "setWatches"}) {
      if (label.starts_with(operation)) label.erase(0, operation.size());
    }
    INFO(label);
    REQUIRE(label.find_first_of("aeiouAEIOU") == std::string::npos);
  }
}

}  // namespace lockstep::scene::stage_model_test
