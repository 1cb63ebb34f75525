#include <algorithm>

#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "scenario/schema.h"
#include "trace/conditions.h"

namespace lockstep::course {
namespace {

using scenario::Condition;
using scenario::Place;
using scenario::Problem;
using scenario::Scenario;
using scenario::Test;

/// The unescaped second step of "/table/ID/...", if the first is `table`; empty otherwise.
std::string row_in(const std::string& pointer, const std::string& table) {
  const std::string before = "/" + table + "/";
  if (pointer.rfind(before, 0) != 0) return {};
  return pointer.substr(before.size(), pointer.find('/', before.size()) - before.size());
}

struct Rows {
  std::string table;
  std::vector<std::string> ids;
};

/// Rows that a run has from its start. Clients that a step adds are among them.
std::vector<Rows> rows_of(const Scenario& scenario) {
  Rows clients{"clients", ids_of(scenario.clients)};
  for (const scenario::Step& step : scenario.steps) {
    for (const scenario::Intervention& action : step.actions) {
      if (action.action == scenario::Action::kAddClient) clients.ids.push_back(action.target);
    }
  }
  return {clients, {"servers", ids_of(scenario.servers)}, {"resources", {scenario.resource.id}}};
}

}  // namespace

std::vector<Problem> check_pointer(const Scenario& scenario, const std::string& pointer, const Place& place) {
  std::string why;
  if (!trace::known_pointer(pointer, why)) return {place.problem(why)};
  for (const Rows& rows : rows_of(scenario)) {
    const std::string id = row_in(pointer, rows.table);
    if (id.empty() || std::find(rows.ids.begin(), rows.ids.end(), id) != rows.ids.end()) continue;
    const std::string meant = scenario::nearest(id, rows.ids);
    return {place.problem(i18n::diagnostic("error.condition.unknown_id", pointer, id, rows.table,
                                           meant.empty() ? "" : i18n::diagnostic("error.value.hint_similar", meant)))};
  }
  return {};
}

std::vector<Problem> check_condition(const Scenario& scenario, const Condition& condition, const Place& place) {
  std::vector<Problem> problems = check_pointer(scenario, condition.at, place.at("at"));
  const auto* text = std::get_if<std::string>(&condition.operand);
  if (!problems.empty() || text == nullptr) return problems;
  if (condition.test == Test::kSameAs) return check_pointer(scenario, *text, place.at("same_as"));
  const std::vector<std::string> words = trace::words_at(condition.at);
  if (words.empty() || std::find(words.begin(), words.end(), *text) != words.end()) return {};
  const std::string meant = scenario::nearest(*text, words);
  return {
      place.at(condition.test == Test::kIs ? "is" : "not")
          .problem(i18n::diagnostic("error.condition.impossible_value", *text, condition.at, scenario::one_of(words),
                                    meant.empty() ? "" : i18n::diagnostic("error.value.hint_similar", meant)))};
}

std::vector<Problem> check_pointers(const Scenario& scenario, const Place& place) {
  std::vector<Problem> problems;
  for (size_t i = 0; i < scenario.steps.size(); ++i) {
    const std::vector<Condition>& when = scenario.steps[i].when;
    for (size_t k = 0; k < when.size(); ++k) {
      const Place at = place.at("steps").at(i).at("when").at(k);
      for (Problem& problem : check_condition(scenario, when[k], at)) problems.push_back(std::move(problem));
    }
  }
  return problems;
}

}  // namespace lockstep::course
