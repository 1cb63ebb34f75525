#include "gui/model/comparison.h"

#include <algorithm>

#include "trace/formats/sentences.h"

namespace lockstep::gui {
namespace {

constexpr size_t kOwnShown = 4;
/// Among so many events that a story tells, each looks for its like in the other branch.
constexpr size_t kOwnLookedAt = 200;

std::vector<trace::Event> told_from(const trace::Trace& trace, int64_t first) {
  std::vector<trace::Event> told;
  for (int64_t i = first; i < trace.size() && told.size() < kOwnLookedAt; ++i) {
    if (trace::is_told(trace.kind_at(i))) told.push_back(trace.event(i));
  }
  return told;
}

/// The same thing at the same time, whatever else went before.
bool is_like(const trace::Event& one, const trace::Event& other) {
  return one.time_us == other.time_us && one.lane == other.lane && one.kind == other.kind && one.data == other.data;
}

std::vector<trace::Event> only_in(const std::vector<trace::Event>& these, const std::vector<trace::Event>& others) {
  std::vector<trace::Event> own;
  for (const trace::Event& event : these) {
    const auto like = [&](const trace::Event& other) { return is_like(event, other); };
    if (std::none_of(others.begin(), others.end(), like)) own.push_back(event);
    if (own.size() == kOwnShown) break;
  }
  return own;
}

Outcome outcome_of(const trace::Trace& trace) {
  Outcome outcome;
  for (int64_t i = 0; i < trace.size(); ++i) {
    if (trace.kind_at(i) == trace::EventKind::kAcquired) outcome.grants.push_back({trace.lane_at(i), trace.time_at(i)});
  }
  const trace::Snapshot end = trace.snapshot(trace.size() - 1);
  const trace::Truth truth = trace::truth_of(end, trace.lock_path());
  outcome.holders = truth.holders;
  for (const trace::Truth& other : truth.others) {
    outcome.holders.insert(outcome.holders.end(), other.holders.begin(), other.holders.end());
  }
  outcome.facts = trace::facts_of(end, truth);
  return outcome;
}

}  // namespace

Comparison compare(const trace::Trace& one, const trace::Trace& other, int64_t shared) {
  Comparison result;
  const int64_t common = std::min(one.size(), other.size());
  int64_t first = std::clamp<int64_t>(shared, -1, common - 1) + 1;
  while (first < common && one.event(first) == other.event(first)) ++first;
  const auto parted = [&](const trace::Trace& trace) {
    return first < trace.size() ? trace.time_at(first) : INT64_MAX;
  };
  if (first < std::max(one.size(), other.size())) result.parted_us = std::min(parted(one), parted(other));
  result.outcomes = {outcome_of(one), outcome_of(other)};
  const std::vector<trace::Event> left = told_from(one, first);
  const std::vector<trace::Event> right = told_from(other, first);
  result.outcomes[0].own = only_in(left, right);
  result.outcomes[1].own = only_in(right, left);
  const auto& grants = result.outcomes[0].grants;
  const auto& others = result.outcomes[1].grants;
  const auto differs = std::mismatch(grants.begin(), grants.end(), others.begin(), others.end());
  result.same_grants = static_cast<size_t>(differs.first - grants.begin());
  return result;
}

}  // namespace lockstep::gui
