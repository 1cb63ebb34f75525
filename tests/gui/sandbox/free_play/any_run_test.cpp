// Seeded scenarios with faults: their automatic stops keep the picture rules and show each harm.
#include <algorithm>

#include "explore/random_scenario.h"
#include "gui/sandbox/free_play/plays.h"
#include "gui/sandbox/scenario_edits.h"
#include "play/fault_script.h"
#include "storyboard/describe.h"
#include "storyboard/labels.h"
#include "storyboard/run_log.h"
#include "support/catch.h"

namespace lockstep::free_play_test {
namespace {

using trace::HarmKind;

/// Most faults strike a client at work, and end after its session could have expired.
void disturb(play::Run& run, std::mt19937_64& bits) {
  for (uint64_t faults = 1 + bits() % 3; faults > 0; --faults) {
    run.seek_time(run.snapshot().time_us + static_cast<TimeUs>(200 + bits() % 900) * kMillisecond);
    const std::vector<std::string> possible = run.possible();
    std::string fault = possible[bits() % possible.size()];
    for (const auto& [id, row] : run.snapshot().clients) {
      if (row.works && row.process == trace::Process::kRunning && bits() % 2 == 0)
        fault = (bits() % 4 == 0 ? "hang " : "pause ") + id;
    }
    const std::string target = fault.substr(fault.find(' ') + 1);
    if (fault.starts_with("pause") && play::prepares_write(run.trace(), run.snapshot(), target))
      play::seek_write(run, target);
    REQUIRE_FALSE(run.intervene(fault));
    if (!fault.starts_with("pause")) continue;
    run.seek_time(run.snapshot().time_us + 12 * kSecond);
    REQUIRE_FALSE(run.intervene("resume " + target));
  }
  run.seek_time(run.snapshot().time_us + 20 * kSecond);
}

std::optional<trace::Trace> random_run(uint64_t seed) {
  std::mt19937_64 bits(seed);
  nlohmann::json source = RandomScenario(seed).generate();
  source.erase("faults");
  for (nlohmann::json& client : source.at("clients")) client["job"]["work_ms"] = 1500;
  if (source.at("servers").size() == 3 && bits() % 2 == 0) source["servers"] = {"s1", "s2", "s3", "s4", "s5"};
  if (source.at("clients").at(0).at("recipe") == "redlock") source["servers"] = {"s1", "s2", "s3", "s4", "s5"};
  const auto played = scenario::scenario_from_json(source, "", "");
  if (!played) return std::nullopt;
  play::Run run(played.value());
  // One run in five has ten clients or so, which may fold.
  size_t clients = 2 + bits() % (storyboard::kUnfoldedClientsMax - 1);
  if (seed % 5 == 0) clients = std::min(clients + 6, storyboard::picture_clients_max(played.value()));
  while (run.snapshot().clients.size() < clients)
    REQUIRE_FALSE(run.intervene("add " + std::string(1, "ABCDEFGHIJKL"[run.snapshot().clients.size()])));
  disturb(run, bits);
  return run.trace();
}

/// Each harm is listed in the log. tests/oracles checks the harms themselves.
void check_marks(const storyboard::RunLog& log) {
  const auto marks = log.marks();
  CHECK(std::is_sorted(marks.begin(), marks.end(),
                       [](const auto& one, const auto& other) { return one.event < other.event; }));
  const auto is_harm = [](const storyboard::Mark& mark) { return mark.kind == storyboard::MarkKind::kHarm; };
  CHECK(std::count_if(marks.begin(), marks.end(), is_harm) == std::ssize(trace::judge(log.run()).harms()));
}

/// In the room that a 1366x768 window has for it.
void check_stop(const storyboard::RunLog& log, int64_t at, i18n::Language language) {
  const storyboard::EstimatedMeasure measure;
  const storyboard::Stop stop = storyboard::describe(storyboard::AtRun{&log, at}, {language});
  const views::Picture picture = stop.figures.front().still().draw({&measure, {915, 610}, 22, language, true, 14});
  const storyboard::Labels labels = storyboard::labels_of(picture, measure);
  const trace::Snapshot now = log.run().snapshot(at);
  INFO(now.clients.size() << " clients, " << now.servers.size()
                          << " servers: " << Catch::Detail::stringify(labels.texts));
  CHECK_THAT(labels.clipped, Catch::Equals(std::vector<std::string>()));
  CHECK_THAT(labels.overlapping, Catch::Equals(std::vector<std::string>()));
  CHECK(labels.smallest_px >= 13.99F);
  if (now.clients.size() <= 3 && now.servers.size() <= 3) CHECK(labels.count <= 40);
  if (log.marks(at).empty()) return;
  const storyboard::Mark& mark = log.marks(at).back();
  CHECK(picture.find("caption") != nullptr);
  if (&mark == storyboard::pictured_mark(log, at))
    CHECK((picture.find("damage") != nullptr) == (mark.kind == storyboard::MarkKind::kHarm));
  if (mark.kind != storyboard::MarkKind::kHarm) return;
  const trace::Harm& harm = log.harms()[mark.harm];
  CHECK(stop.lights.at(static_cast<size_t>(trace::invariant_of(harm.kind))).event == at);
  for (const std::string& client : harm.clients) CHECK(picture.draws("/clients/" + client));
  if (harm.kind >= HarmKind::kLostUpdate && harm.kind <= HarmKind::kValidWriteRejected &&
      harm.cause != trace::Cause::kUncheckedNode && log.run().kind_at(at) != trace::EventKind::kResourceRead)
    CHECK(picture.draws("/ledger/" + std::to_string(now.ledger.size())));
}

TEST_CASE("every harm of a generated run is drawn and captioned, and no other", "[slow]") {
  std::set<HarmKind> seen;
  for (uint64_t seed = 0; seed < 300; ++seed) {
    INFO("seed " << seed);
    const std::optional<trace::Trace> run = random_run(seed);
    if (!run || !storyboard::fits_picture(*run)) continue;
    INFO(recipes::name_of(run->header().scenario.clients.front().options));
    const storyboard::RunLog log(*run);
    check_marks(log);
    for (const int64_t at : log.stops()) check_stop(log, at, seed % 2 == 0 ? i18n::Language::kEn : i18n::Language::kZh);
    for (const trace::Harm& harm : log.harms()) seen.insert(harm.kind);
  }
  CHECK(seen.size() >= 12);
}

TEST_CASE("a second holder shows no read of its earlier turn, and its grant is listed before the conflict") {
  play::Run run(scenario::scenario_from_json(free_play::shop_scenario(), "", "").value());
  run.seek_time(7 * kSecond);  // A's second turn
  REQUIRE_FALSE(run.intervene("pause A"));
  run.seek_time(20 * kSecond);
  const storyboard::RunLog log(run.trace());
  REQUIRE(log.harms().at(0).kind == HarmKind::kTwoHolders);
  const int64_t at = log.harms().front().event;
  const auto shown = storyboard::run_still(log, at, run.trace().snapshot(at), "", i18n::Language::kEn).shown;
  CHECK(shown.has("/clients/A/works"));
  CHECK_FALSE(shown.has("/clients/B/works"));
  const auto history = storyboard::describe(storyboard::AtRun{&log, at + 1}, {i18n::Language::kEn}).history;
  CHECK(history.at(history.size() - 2).text == "B gets the lock");
  CHECK(history.back().text == "A and B each think they hold the lock");
}

TEST_CASE("recorded faults repeat the run") {
  for (uint64_t seed = 0; seed < 60; ++seed) {
    std::mt19937_64 bits(seed);
    nlohmann::json source = free_play::shop_scenario();
    if (seed % 3 == 0) source["servers"] = {"zk1", "zk2", "zk3"};
    play::Run run(scenario::scenario_from_json(source, "", "").value());
    run.seek_time(static_cast<TimeUs>(bits() % 9000) * kMillisecond);
    REQUIRE_FALSE(run.intervene("add C"));
    disturb(run, bits);
    source = gui::with_faults_of(run, source);
    INFO("seed " << seed << ": " << source.at("steps"));
    const auto scripted = scenario::scenario_from_json(source, "", "");
    REQUIRE(scripted);
    play::Run again(scripted.value());
    again.seek_time(run.snapshot().time_us + play::kScriptDriftUs);
    CHECK(again.steps_left() == 0);
    CHECK(again.snapshot().resources == run.snapshot().resources);
    CHECK(again.snapshot().counters.grants == run.snapshot().counters.grants);
    CHECK(again.snapshot().counters.stale_writes_accepted == run.snapshot().counters.stale_writes_accepted);
  }
}

}  // namespace
}  // namespace lockstep::free_play_test
