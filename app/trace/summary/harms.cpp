#include "trace/summary/harms.h"

#include <map>

namespace lockstep::trace {

Invariant invariant_of(HarmKind kind) {
  if (kind < HarmKind::kLostUpdate) return Invariant::kExclusion;
  return kind < HarmKind::kDeadlock ? Invariant::kData : Invariant::kProgress;
}

size_t Findings::add(Harm harm, int64_t index) {
  harm.event = index;
  all_.push_back(std::move(harm));
  return all_.size() - 1;
}

void Findings::close(Open& open, int64_t index) {
  if (open) all_[*open].ends_at = index;
  open.reset();
}

void Findings::follow(Open& open, const std::optional<Harm>& now, int64_t index) {
  if (open && now && all_[*open].kind == now->kind) return;
  close(open, index);
  if (now) open = add(*now, index);
}

const Harm* Findings::at(Invariant invariant, int64_t position) const {
  for (auto harm = all_.rbegin(); harm != all_.rend(); ++harm) {
    if (harm->lasts_at(position) && invariant_of(harm->kind) == invariant) return &*harm;
  }
  return nullptr;
}

std::vector<Harm> episodes_of(const std::vector<Harm>& findings) {
  std::vector<Harm> episodes;
  std::map<HarmKind, size_t> latest;
  for (const Harm& finding : findings) {
    const auto known = latest.find(finding.kind);
    if (known != latest.end() && episodes[known->second].ends_at == finding.event) {
      episodes[known->second].ends_at = finding.ends_at;
      continue;
    }
    latest[finding.kind] = episodes.size();
    episodes.push_back(finding);
  }
  return episodes;
}

bool precedes_grant(const Trace& run, int64_t index) {
  return index + 1 < run.size() && run.kind_at(index + 1) == EventKind::kAcquired;
}

}  // namespace lockstep::trace
