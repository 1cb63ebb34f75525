#include "gui/model/exploration.h"

#include <algorithm>
#include <chrono>

#include "platform/host.h"
#include "play/counterexample/story.h"

namespace lockstep::gui {
namespace {

constexpr auto kSlice = std::chrono::milliseconds(12);
constexpr uint64_t kWorldsAtOnce = 50;

}  // namespace

void Exploration::turn_to(const scenario::Scenario& scenario) {
  if (scenario == given_) return;
  given_ = scenario_ = scenario;
  search_.reset();
  findings_.clear();
  running_ = false;
}

void Exploration::allow(scenario::Action what, int32_t at_most) {
  std::vector<scenario::AllowedFault>& faults = scenario_.faults;
  const auto same = std::find_if(faults.begin(), faults.end(), [&](const scenario::AllowedFault& fault) {
    return fault.action == what && fault.target.empty();
  });
  if (same != faults.end()) faults.erase(same);
  if (at_most > 0 && faults.size() < explore::kFaultsMax) faults.push_back({.action = what, .at_most = at_most});
}

void Exploration::start() { start_within(platform::host().explorer_bytes); }

void Exploration::start_lesson() {
  if (scenario_ == given_ && !reached_lesson_limit()) return start_within(explore::kLessonBytesMax);
  start();
}

bool Exploration::reached_lesson_limit() const {
  return search_ != nullptr && !running_ && !was_stopped_ && !search_->is_complete() && !search_->ran_out_of_ranks() &&
         search_->limits().bytes_max == explore::kLessonBytesMax;
}

void Exploration::start_within(uint64_t bytes_max) {
  if (!explore::can_explore(scenario_)) return;
  findings_.clear();
  scope_ = explore::scope_of(scenario_);
  abstractions_ = explore::abstractions_of(scenario_);
  search_ = std::make_unique<explore::Search>(scenario_, explore::Limits{.bytes_max = bytes_max});
  worked_ = {};
  running_ = true;
  was_stopped_ = false;
}

void Exploration::stop() {
  if (!running_) return;
  was_stopped_ = true;
  end();
}

void Exploration::end() {
  running_ = false;
  findings_ = play::playable_findings(*search_, scenario_);
  unconfirmed_.clear();
  for (const explore::Finding& finding : findings_) {
    if (finding.found && !finding.holds() && !play::replay(scenario_, finding.story).faithful)
      unconfirmed_.push_back(finding.property);
  }
}

bool Exploration::is_unconfirmed(explore::Property property) const {
  return std::find(unconfirmed_.begin(), unconfirmed_.end(), property) != unconfirmed_.end();
}

void Exploration::work() {
  const auto begin = std::chrono::steady_clock::now();
  while (running_ && std::chrono::steady_clock::now() < begin + kSlice) {
    if (!search_->advance(kWorldsAtOnce)) end();
  }
  if (running_) worked_ += std::chrono::steady_clock::now() - begin;
}

}  // namespace lockstep::gui
