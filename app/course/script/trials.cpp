#include "course/script/trials.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "course/lesson/patch.h"
#include "play/run.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"
#include "trace/conditions.h"
#include "trace/summary/judge.h"

namespace lockstep::script {

Experiment::Experiment(Vary vary) : vary_(std::move(vary)) {
  for (const Slider& slider : vary_.sliders)
    positions_.push_back(static_cast<size_t>((slider.start - slider.from) / slider.step));
  try_positions();
}

void Experiment::move(size_t slider, int64_t position) {
  if (slider >= positions_.size()) return;
  const auto goal = static_cast<size_t>(
      std::clamp<int64_t>(position, 0, static_cast<int64_t>(vary_.sliders[slider].positions()) - 1));
  for (size_t& at = positions_[slider]; at != goal;) {
    at = at < goal ? at + 1 : at - 1;
    if (at != goal && (vary_.outcomes.empty() || outcomes_.contains(positions_))) continue;
    try_positions();
  }
}

void Experiment::try_positions() {
  current_ = trial_at(positions_);
  outcomes_[positions_] = {current_.outcome, current_.harms};
}

std::optional<size_t> Experiment::found(size_t slider, size_t position) const {
  return finding_at(slider, position).outcome;
}

std::vector<trace::Harm> Experiment::harms_found(size_t slider, size_t position) const {
  return finding_at(slider, position).harms;
}

Experiment::Finding Experiment::finding_at(size_t slider, size_t position) const {
  std::vector<size_t> positions = positions_;
  positions[slider] = position;
  const auto tried = outcomes_.find(positions);
  return tried == outcomes_.end() ? Finding() : tried->second;
}

bool Experiment::has_reached_goal() const {
  /// What has been tried with one setting of the second slider.
  struct Tried {
    std::set<size_t> outcomes;
    size_t reach = 0;
  };
  if (!vary_.goal) return false;
  const SliderGoal& goal = *vary_.goal;
  const Slider& first = vary_.sliders.front();
  const auto start = static_cast<size_t>((first.start - first.from) / first.step);
  std::map<size_t, Tried> by_setting;
  for (const auto& [positions, finding] : outcomes_) {
    Tried& tried = by_setting[goal.again ? positions.back() : 0];
    if (finding.outcome) tried.outcomes.insert(*finding.outcome);
    tried.reach = std::max(tried.reach, std::max(start, positions.front()) - std::min(start, positions.front()));
  }
  const auto is_complete = [&](const auto& setting) {
    const auto is_found = [&](size_t outcome) { return setting.second.outcomes.contains(outcome); };
    return setting.second.reach >= goal.reaches && std::all_of(goal.finds.begin(), goal.finds.end(), is_found);
  };
  return std::count_if(by_setting.begin(), by_setting.end(), is_complete) >= (goal.again ? 2 : 1);
}

std::vector<std::vector<size_t>> Experiment::history() const {
  std::vector<std::vector<size_t>> all;
  for (const auto& [tried, outcome] : outcomes_) {
    if (tried != positions_) all.push_back(tried);
  }
  all.push_back(positions_);
  return all;
}

void Experiment::restore(const std::vector<std::vector<size_t>>& history) {
  const auto is_on_track = [](size_t position, const Slider& slider) { return position < slider.positions(); };
  for (const std::vector<size_t>& tried : history) {
    if (!std::equal(tried.begin(), tried.end(), vary_.sliders.begin(), vary_.sliders.end(), is_on_track)) continue;
    positions_ = tried;
    try_positions();
  }
}

Trial Experiment::trial_at(const std::vector<size_t>& positions) const {
  Trial trial;
  for (const VariedRun& run : vary_.runs) {
    nlohmann::json varied = scenario::parse_trusted_json(run.scenario);
    for (size_t i = 0; i < positions.size(); ++i) {
      const Slider& slider = vary_.sliders[i];
      if (!slider.cases.empty()) {
        auto wrong = course::apply_patches(scenario::parse_trusted_json(slider.cases[positions[i]].patch), varied,
                                           {slider.sweep, ""});
        if (!wrong.empty()) return {.problems = std::move(wrong)};
        continue;
      }
      const int64_t value = slider.value_at(positions[i]) + slider.plus;
      // "add" would insert into a list, and "replace" rejects a missing member or an unchanged value.
      nlohmann::json replaced = varied;
      if (!course::apply_patch({{"op", "remove"}, {"path", slider.path}}, replaced)) varied = std::move(replaced);
      if (const auto wrong = course::apply_patch({{"op", "add"}, {"path", slider.path}, {"value", value}}, varied))
        return {.problems = {{slider.path, "", *wrong}}};
    }
    const auto scenario = scenario::scenario_from_json(varied, "scenario", "");
    if (!scenario) return {.problems = scenario.problems()};
    trial.runs.push_back(play::play_to_end(scenario.value()));
  }
  const trace::Trace& first = trial.runs.front();
  const auto holds = [&](const scenario::Condition& one) { return trace::holds(one, first.last(), first.lock_path()); };
  for (size_t i = 0; i < vary_.outcomes.size() && !trial.outcome; ++i) {
    if (std::all_of(vary_.outcomes[i].when.begin(), vary_.outcomes[i].when.end(), holds)) trial.outcome = i;
  }
  if (trial.outcome && !vary_.outcomes[*trial.outcome].until.empty())
    trial.shown_at = first_moment(first, vary_.outcomes[*trial.outcome].until);
  if (vary_.count.empty() || !vary_.outcomes.empty()) trial.harms = trace::judge(first).harms();
  return trial;
}

}  // namespace lockstep::script
