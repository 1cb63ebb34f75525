// The timeline reads events where the facts read snapshots. In every lesson and variant, both must tell of the same
// holders and the same dangers, at every moment.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "course/lesson/lesson.h"
#include "course/lesson/reading.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scene/timeline/timeline_index.h"
#include "support/catch.h"
#include "trace/facts.h"
#include "trace/locks.h"

using namespace lockstep;
using namespace lockstep::scene;

namespace {

/// "A holds", "A in danger", "lock: A B".
using Said = std::vector<std::string>;

Said facts_at(const trace::Snapshot& snapshot, const scenario::Scenario& scenario) {
  const trace::Truth truth = trace::truth_of(snapshot, scenario.lock_path);
  Said said;
  for (const auto& [id, client] : snapshot.clients) {
    if (!trace::believes_to_hold(client)) continue;
    said.push_back(id + (trace::holds_all(truth, id, client) ? " holds" : " in danger"));
  }
  std::string lock;
  for (const std::string& holder : truth.holders) lock += " " + holder;
  for (const auto& [id, client] : snapshot.clients) {
    if (!client.locks.empty() && trace::holds_all(truth, id, client)) lock += " " + id;
  }
  if (!lock.empty() && scenario::has_lock(scenario)) said.push_back("lock:" + lock);
  std::sort(said.begin(), said.end());
  return said;
}

/// What the spans that are open at a time say; `at` only ever rises.
class Shown {
 public:
  explicit Shown(const TimelineIndex& index) : index_(index) {}

  Said at(TimeUs time_us) {
    const std::vector<Span>& spans = index_.spans();
    for (; next_ < spans.size() && spans[next_].from_us <= time_us; ++next_) open_.push_back(next_);
    std::erase_if(open_, [&](size_t span) { return spans[span].to_us >= 0 && spans[span].to_us <= time_us; });
    Said said;
    for (const size_t span : open_) say(spans[span], said);
    std::sort(said.begin(), said.end());
    return said;
  }

 private:
  void say(const Span& span, Said& said) const {
    const std::string& lane = index_.lanes()[span.lane];
    if (span.kind == SpanKind::kHolding) said.push_back(lane + " holds");
    if (span.kind == SpanKind::kDangerous) said.push_back(lane + " in danger");
    if (span.kind != SpanKind::kOwned) return;
    std::string lock = "lock:";
    for (const uint32_t owner : span.owners) lock += " " + index_.lanes()[owner];
    said.push_back(lock);
  }

  const TimelineIndex& index_;
  size_t next_ = 0;
  std::vector<size_t> open_;
};

void check_same(const scenario::Scenario& scenario) {
  const trace::Trace trace = play::play_to_end(scenario);
  TimelineIndex index;
  index.extend(trace);
  Shown shown(index);
  trace::Cursor cursor(trace);
  for (int64_t i = 0; i < trace.size(); ++i) {
    if (!trace.ends_moment(i)) continue;
    cursor.seek(i);
    const Said said = shown.at(trace.time_at(i));
    const Said facts = facts_at(cursor.snapshot(), scenario);
    if (said == facts) continue;
    INFO("after step " << i + 1 << " at " << trace::time_text(trace.time_at(i)));
    CHECK(said == facts);
    return;
  }
}

}  // namespace

TEST_CASE("in every lesson the timeline shows who holds and who is in danger, as the facts know it") {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  REQUIRE(files.ok());
  for (const std::string& file : files.value()) {
    INFO(file);
    const auto lesson = course::load_lesson(file);
    REQUIRE(lesson.ok());
    check_same(lesson.value().scenario);
    for (const course::Variant& variant : lesson.value().variants) {
      INFO(variant.id);
      check_same(variant.scenario);
    }
  }
}
