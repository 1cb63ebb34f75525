#include "course/authoring/drill_check.h"

#include <algorithm>

#include "base/place.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

using scenario::Place;

class DrillChecker {
 public:
  explicit DrillChecker(const Drill& drill) : drill_(drill) {
    for (size_t i = 0; i < drill.faults.size(); ++i) incidents_.emplace_back(drill, i);
    report_.id = drill.id;
    report_.title = drill.title;
    report_.remedies = scenario::ids_of(drill.remedies);
  }

  DrillReport check() {
    check_quiet_day();
    for (size_t i = 0; i < incidents_.size(); ++i) {
      check_clues(i);
      if (!incidents_[i].decided_at())
        complain(fault_place(i).at("decided"), i18n::diagnostic("error.drill.decided_too_late"));
      check_remedies(i);
    }
    for (size_t i = 0; i < drill_.remedies.size(); ++i) {
      const auto can = [&](const Incident& incident) { return incident.can_do(i); };
      if (std::none_of(incidents_.begin(), incidents_.end(), can))
        complain(place().at("remedies").at(i), i18n::diagnostic("error.drill.remedy_not_applicable"));
    }
    return std::move(report_);
  }

 private:
  Place place() const { return {drill_.file, ""}; }
  Place fault_place(size_t fault) const { return place().at("faults").at(fault); }
  void complain(const Place& place, std::string message) {
    report_.problems.push_back(place.problem(std::move(message)));
  }

  void check_quiet_day() {
    const trace::Trace trace = play::play_to_end(drill_.scenario);
    const Stretch day = stretch_of(trace, 0, drill_.call_us + drill_.watch_us);
    if (day.grants == 0 || day.damaged)
      complain(place().at("scenario"), i18n::diagnostic("error.drill.unhealthy_baseline"));
  }

  /// A fault's clues must all be right in one wording. Otherwise the closest wording's problems are reported.
  void check_clues(size_t fault) {
    std::vector<scenario::Problem> fewest;
    for (const ClueWording wording : clue_wordings()) {
      std::vector<scenario::Problem> problems = clue_problems(fault, wording);
      if (problems.empty()) return;
      if (fewest.empty() || problems.size() < fewest.size()) fewest = std::move(problems);
    }
    report_.problems.insert(report_.problems.end(), fewest.begin(), fewest.end());
  }

  std::vector<scenario::Problem> clue_problems(size_t fault, ClueWording wording) const {
    const std::vector<Clue>& clues = drill_.faults[fault].clues;
    const auto fit = [&](const Incident& incident) {
      return std::all_of(clues.begin(), clues.end(), [&](const Clue& clue) { return incident.shows(clue, wording); });
    };
    const Place at = fault_place(fault).at("clues");
    std::vector<scenario::Problem> problems;
    for (size_t i = 0; i < clues.size(); ++i) {
      if (incidents_[fault].shows(clues[i], wording)) continue;
      problems.push_back(
          at.at(i).problem(i18n::diagnostic(clues[i].there ? "error.drill.clue_absent" : "error.drill.clue_present")));
    }
    for (size_t other = 0; other < incidents_.size(); ++other) {
      if (other == fault || !fit(incidents_[other])) continue;
      problems.push_back(at.problem(i18n::diagnostic("error.drill.ambiguous_clues", drill_.faults[other].id)));
    }
    return problems;
  }

  void check_remedies(size_t fault) {
    const Incident& incident = incidents_[fault];
    const Stretch alone = incident.after(std::nullopt);
    FaultRow row{drill_.faults[fault].id, incident.effect(alone, alone), {}};
    for (size_t i = 0; i < drill_.remedies.size(); ++i)
      row.remedies.push_back(incident.effect(alone, incident.after(i)));
    const bool mends_itself = drill_.symptom == Symptom::kStandstill && row.alone == Effect::kSame;
    const bool has_good =
        mends_itself || std::find(row.remedies.begin(), row.remedies.end(), Effect::kBetter) != row.remedies.end();
    const bool has_bad =
        std::any_of(row.remedies.begin(), row.remedies.end(), [](Effect effect) { return effect != Effect::kBetter; });
    if (!has_good) complain(fault_place(fault), i18n::diagnostic("error.drill.no_effective_remedy"));
    if (!has_bad) complain(fault_place(fault), i18n::diagnostic("error.drill.no_ineffective_remedy"));
    report_.faults.push_back(std::move(row));
  }

  const Drill& drill_;
  std::vector<Incident> incidents_;
  DrillReport report_;
};

}  // namespace

DrillReport check_drill(const Drill& drill) { return DrillChecker(drill).check(); }

}  // namespace lockstep::course
