#include "oracles/comparison.h"

#include <algorithm>
#include <stdexcept>

#include "oracles/clients.h"
#include "oracles/data.h"
#include "oracles/exclusion.h"
#include "oracles/progress.h"
#include "trace/summary/judge.h"

namespace lockstep::oracles {
namespace {

using trace::Invariant;
using trace::Standing;

constexpr TimeUs kShortly = 2 * kSecond;  // for the messages that are under way at the last progress

/// Walks through one run.
class Comparison {
 public:
  Comparison(const LongRun& run, bool healthy)
      : run_(run), trace_(run.trace), judge_(trace::judge(run.trace)), healthy_(healthy) {}

  Disagreements find() {
    DataOracle data(trace_);
    trace::Cursor cursor(trace_);
    for (int64_t index = 0; index < trace_.size(); ++index) {
      cursor.seek(index);
      data.read(trace_.event(index), cursor.snapshot());
      if (!trace_.ends_moment(index)) continue;
      check("exclusion", Invariant::kExclusion, exclusion_at(trace_, cursor.snapshot()), index);
      check("data", Invariant::kData, data.expected(), index);
      check_grey(index);
      if (healthy_) check_healthy(index);
      if (waits_for_isolated_leader(trace_, cursor.snapshot())) check_not_green("the leader is cut off", index);
    }
    if (has_only_stopped_clients(trace_, trace_.last())) check_not_green("no client runs", trace_.size() - 1);
    check_blockage_is_shown();
    check_blockages_are_real();
    return found_;
  }

 private:
  /// The judge's latest harm is a part of the kind, so that a reduced scenario keeps its cause.
  void note(std::string kind, Invariant invariant, int64_t index) {
    const std::vector<trace::Harm>& harms = judge_.harms();
    const auto latest = std::find_if(harms.rbegin(), harms.rend(), [&](const trace::Harm& harm) {
      return harm.lasts_at(index) && trace::invariant_of(harm.kind) == invariant;
    });
    if (latest != harms.rend()) kind += " (HarmKind " + std::to_string(static_cast<int>(latest->kind)) + ")";
    found_.emplace(kind, trace_.time_at(index));
  }

  void check(const std::string& light, Invariant invariant, const Expectation& expected, int64_t index) {
    const bool is_red = judge_.standing(invariant, index) == Standing::kViolated;
    if (expected.truth == Truth::kBroken && !is_red)
      note(light + " is not red, but " + expected.reason, invariant, index);
    if (expected.truth == Truth::kFine && is_red) note(light + " is wrongly red", invariant, index);
  }

  void check_grey(int64_t index) {
    const bool is_grey = judge_.standing(Invariant::kData, index) == Standing::kUnchecked;
    if (data_ == Data::kNone && !is_grey) note("data is not grey", Invariant::kData, index);
    if (data_ == Data::kSome && is_grey) note("data is wrongly grey", Invariant::kData, index);
  }

  void check_not_green(const std::string& reason, int64_t index) {
    if (judge_.standing(Invariant::kProgress, index) == Standing::kHolds)
      note("progress is green, but " + reason, Invariant::kProgress, index);
  }

  void check_healthy(int64_t index) {
    const auto expect_green = [&](const std::string& light, Invariant invariant, bool may_be_grey) {
      const Standing standing = judge_.standing(invariant, index);
      if (standing == Standing::kHolds || (may_be_grey && standing == Standing::kUnchecked)) return;
      note(light + " is not green in a healthy run", invariant, index);
    };
    const bool has_lock = scenario::contends(trace_.header().scenario.clients.front());
    expect_green("exclusion", Invariant::kExclusion, !has_lock);
    expect_green("data", Invariant::kData, data_ != Data::kSome);
    expect_green("progress", Invariant::kProgress, !has_lock);
  }

  void check_blockage_is_shown() {
    const Expectation expected = progress_at_end(run_);
    if (expected.truth != Truth::kBroken) return;
    const int64_t last = trace_.size() - 1;
    if (judge_.standing(Invariant::kProgress, last) != Standing::kViolated) {
      return note("progress is not red, but " + expected.reason, Invariant::kProgress, last);
    }
    for (int64_t index = trace_.index_at(run_.last_progress_us + kShortly); index < last; ++index) {
      if (!trace_.ends_moment(index) || judge_.standing(Invariant::kProgress, index) != Standing::kHolds) continue;
      return note("progress is still green, but " + expected.reason, Invariant::kProgress, index);
    }
  }

  void check_blockages_are_real() {
    const int64_t last = trace_.size() - 1;
    bool is_exempt_at_end = false;
    for (const trace::Harm& harm : judge_.harms()) {
      if (trace::invariant_of(harm.kind) != Invariant::kProgress) continue;
      if (harm.kind == trace::HarmKind::kStarved || harm.kind == trace::HarmKind::kGraded) {
        is_exempt_at_end = is_exempt_at_end || harm.lasts_at(last);
      } else if (!is_lasting_blockage(harm.event)) {
        note("progress is wrongly red", Invariant::kProgress, harm.event);
      }
    }
    const bool ends_red = judge_.standing(Invariant::kProgress, last) == Standing::kViolated;
    if (ends_red && !is_exempt_at_end && !ends_badly(run_))
      note("progress is wrongly red at the end", Invariant::kProgress, last);
  }

  bool is_lasting_blockage(int64_t event) const {
    const LongRun alone = play_long(without_steps_after(run_, event));
    if (is_service_down(alone.trace, alone.trace.last()) && is_service_needed(trace_, trace_.snapshot(event))) {
      return true;
    }
    return outlives_its_timeout(trace_, event) || ends_badly(alone);
  }

  const LongRun& run_;
  const trace::Trace& trace_;
  trace::Judge judge_;
  bool healthy_;
  Data data_ = data_in(trace_.header().scenario);
  Disagreements found_;
};

/// Appends the pointers to all that `value` contains, outer ones first.
void list_parts(const Json& value, const std::string& pointer, std::vector<std::string>& parts) {
  if (!value.is_structured()) return;
  for (const auto& item : value.items()) parts.push_back(pointer + "/" + item.key());
  for (const auto& item : value.items()) list_parts(item.value(), pointer + "/" + item.key(), parts);
}

bool still_disagrees(const Json& scenario, const std::string& kind) {
  try {
    return compare(play_long(scenario), false).contains(kind);
  } catch (const std::logic_error&) {
    return false;  // The scenario is no longer valid.
  }
}

}  // namespace

Disagreements compare(const LongRun& run, bool healthy) { return Comparison(run, healthy).find(); }

Json reduced(Json scenario, const std::string& kind) {
  for (size_t next = 0;;) {
    std::vector<std::string> parts;
    list_parts(scenario, "", parts);
    if (next >= parts.size()) return play_long(scenario).scenario;
    Json smaller = scenario.patch(Json::array({{{"op", "remove"}, {"path", parts[next]}}}));
    if (!parts[next].ends_with("/do/0") && still_disagrees(smaller, kind)) {
      scenario = std::move(smaller);
    } else {
      ++next;
    }
  }
}

}  // namespace lockstep::oracles
