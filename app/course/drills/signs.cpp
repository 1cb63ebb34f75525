#include "course/drills/signs.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "course/lesson/patch.h"
#include "course/lesson/prose.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

using scenario::Place;
using scenario::Problem;
using scenario::Result;
using trace::Metric;

/// -1 if it never had a value.
int64_t highest(const trace::Series& series) {
  int64_t most = trace::kNothing;
  for (const trace::Sample& sample : series.samples) most = std::max(most, sample.value);
  return most;
}

trace::Metrics measured(const scenario::Scenario& scenario) {
  const trace::Trace trace = play::play_to_end(scenario);
  trace::Metrics metrics;
  metrics.extend(trace);
  return metrics;
}

Result<Sign> sign_from_json(const nlohmann::json& value, const nlohmann::json& quiet, const Place& place) {
  Sign sign;
  sign.id = value.at("id").get<std::string>();
  sign.incident = scenario::text_from_json(value.at("incident"));
  sign.tells = scenario::text_from_json(value.at("tells"));
  std::vector<Problem> problems = markup_problems(sign.tells, place.at("tells"));
  const auto first = value.at("first").get<std::string>();
  std::vector<std::string> known;
  for (const trace::MetricRow& row : trace::metric_rows()) {
    known.emplace_back(row.id);
    if (row.id == first) sign.first = row.metric;
  }
  if (std::count(known.begin(), known.end(), first) == 0)
    problems.push_back(
        place.at("first").problem(i18n::diagnostic("error.drill.unknown_metric", first, scenario::one_of(known))));
  nlohmann::json patched = quiet;
  append_problems(problems, apply_patches(value.at("patch"), patched, place.at("patch")));
  if (!problems.empty()) return problems;
  Result<scenario::Scenario> scenario = patched_scenario(patched, place.at("patch"));
  if (!scenario) return scenario.problems();
  sign.scenario = std::move(scenario.value());
  return sign;
}

}  // namespace

std::vector<Alarm> alarms(const trace::Metrics& quiet, const trace::Metrics& day) {
  std::vector<Alarm> all;
  for (const trace::MetricRow& row : trace::metric_rows()) {
    if (row.unit == trace::Unit::kClient) continue;
    const int64_t most = highest(quiet.of(row.metric)) * (row.unit == trace::Unit::kTime ? 2 : 1);
    const std::vector<trace::Sample>& samples = day.of(row.metric).samples;
    const auto out = std::find_if(samples.begin(), samples.end(), [&](const auto& one) { return one.value > most; });
    if (out != samples.end()) all.push_back({row.metric, out->event});
  }
  std::stable_sort(all.begin(), all.end(), [](const Alarm& a, const Alarm& b) { return a.event < b.event; });
  return all;
}

int64_t first_alarm(const Signs& signs, const trace::Trace& day) {
  trace::Metrics metrics;
  metrics.extend(day);
  const std::vector<Alarm> rung = alarms(measured(signs.quiet), metrics);
  return rung.empty() ? day.size() - 1 : rung.front().event;
}

Result<Signs> signs_from_json(const nlohmann::json& value, const std::string& file) {
  const Place place{file, ""};
  std::vector<Problem> problems = scenario::check_against_schema(value, "signs.schema.json", place);
  if (!problems.empty()) return problems;
  Signs signs;
  signs.file = file;
  Result<scenario::Scenario> quiet = scenario::scenario_from_json(value.at("scenario"), file, "/scenario");
  if (!quiet) return quiet.problems();
  signs.quiet = std::move(quiet.value());
  for (size_t i = 0; i < value.at("signs").size(); ++i) {
    Result<Sign> sign = sign_from_json(value.at("signs").at(i), value.at("scenario"), place.at("signs").at(i));
    if (!sign) {
      append_problems(problems, sign.problems());
    } else if (index_of(signs.all, sign.value().id) < signs.all.size()) {
      problems.push_back(
          place.at("signs").at(i).at("id").problem(i18n::diagnostic("error.course.duplicate_id", sign.value().id)));
    } else {
      signs.all.push_back(std::move(sign.value()));
    }
  }
  if (!problems.empty()) return problems;
  return signs;
}

std::vector<Problem> check_signs(const Signs& signs) {
  std::vector<Problem> problems;
  const trace::Metrics quiet = measured(signs.quiet);
  for (size_t i = 0; i < signs.all.size(); ++i) {
    const Sign& sign = signs.all[i];
    const std::vector<Alarm> rung = alarms(quiet, measured(sign.scenario));
    const auto other = std::find_if(rung.begin(), rung.end(), [&](const Alarm& alarm) {
      return row_of(alarm.metric).group != row_of(sign.first).group;
    });
    const bool first = !rung.empty() && rung.front().metric == sign.first;
    if (first && (other == rung.end() || other->event > rung.front().event)) continue;
    const std::string seen = rung.empty() ? i18n::diagnostic("error.drill.no_metric")
                             : first ? i18n::diagnostic("error.drill.simultaneous_metric", row_of(other->metric).id)
                                     : std::string(row_of(rung.front().metric).id);
    problems.push_back(Place{signs.file, ""}.at("signs").at(i).at("first").problem(
        i18n::diagnostic("error.drill.not_first_metric", row_of(sign.first).id, seen)));
  }
  return problems;
}

}  // namespace lockstep::course
