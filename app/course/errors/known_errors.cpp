#include "course/errors/known_errors.h"

#include <set>
#include <utility>

#include <nlohmann/json.hpp>

#include "course/lesson/prose.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "scenario/schema.h"
#include "trace/summary/judge.h"
#include "trace/wait_cycle.h"

namespace lockstep::course {
namespace {

ErrorRun read_error_run(const nlohmann::json& value, const scenario::Place& place,
                        std::vector<scenario::Problem>& problems) {
  ErrorRun run;
  run.lesson = value.at("lesson").get<std::string>();
  run.variant = value.value("variant", "");
  const nlohmann::json& event = value.at("event");
  run.event.lane = event.at("lane").get<std::string>();
  run.event.data.what = event.value("what", "");
  run.event.data.peer = event.value("peer", "");
  run.event.data.error = event.value("error", "");
  if (const auto kind = event.at("kind").get<std::string>(); !trace::from_name(kind, run.event.kind))
    problems.push_back(place.at("event").at("kind").problem(i18n::diagnostic("error.course.event_kind", kind)));
  run.text = prose_from_json(value.at("text"), place.at("text"), problems);
  if (value.value("cause_only", false)) {
    run.text = i18n::both("known_errors.cause_only", run.text);
  }
  return run;
}

KnownError read_known_error(const nlohmann::json& value, const scenario::Place& place,
                            std::vector<scenario::Problem>& problems) {
  KnownError error;
  error.id = value.at("id").get<std::string>();
  for (const nlohmann::json& message : value.at("messages")) {
    error.messages.push_back({message.at("text").get<std::string>(), message.at("project").get<std::string>(),
                              message.at("source").get<std::string>(),
                              message.at("signatures").get<std::vector<std::string>>()});
  }
  error.cause = prose_from_json(value.at("cause"), place.at("cause"), problems);
  error.run = read_error_run(value.at("run"), place.at("run"), problems);
  return error;
}

/// A cycle of waits counts as a deadlock only after it has lasted for a moment.
int64_t once_deadlock_counts(const trace::Trace& run, int64_t event) {
  if (trace::circular_waits(run.snapshot(event)).empty()) return event;
  const trace::Judge judge = trace::judge(run);
  for (const trace::Harm& harm : judge.harms()) {
    if (harm.kind == trace::HarmKind::kDeadlock && harm.event > event) return harm.event;
  }
  return event;
}

}  // namespace

std::optional<int64_t> ErrorRun::find_in(const trace::Trace& trace) const {
  const auto fits = [](const std::string& wanted, const std::string& actual) {
    return wanted.empty() || wanted == actual;
  };
  for (int64_t index = 0; index < trace.size(); ++index) {
    const trace::Event& actual = trace.event(index);
    if (actual.kind == event.kind && actual.lane == event.lane && fits(event.data.what, actual.data.what) &&
        fits(event.data.peer, actual.data.peer) && fits(event.data.error, actual.data.error))
      return once_deadlock_counts(trace, index);
  }
  return std::nullopt;
}

std::string ErrorRun::focus(const trace::Trace& trace) const {
  for (const auto& client : trace.header().scenario.clients) {
    if (client.id == event.lane || client.id == event.data.peer) return "/clients/" + client.id;
  }
  return {};
}

scenario::Result<KnownErrors> parse_known_errors(const std::string& text, const std::string& file) {
  const scenario::Result<nlohmann::json> parsed = scenario::parse_json(text, file);
  if (!parsed) return parsed.problems();
  const scenario::Place root{file, ""};
  std::vector<scenario::Problem> problems = scenario::check_against_schema(parsed.value(), "errors.schema.json", root);
  if (!problems.empty()) return problems;
  KnownErrors errors;
  std::set<std::string> ids;
  for (const nlohmann::json& value : parsed.value().at("errors")) {
    const scenario::Place place = root.at("errors").at(errors.size());
    errors.push_back(read_known_error(value, place, problems));
    if (!ids.insert(errors.back().id).second)
      problems.push_back(place.at("id").problem(i18n::diagnostic("error.course.duplicate_id", errors.back().id)));
  }
  if (!problems.empty()) return problems;
  return errors;
}

std::string known_errors_file() { return scenario::data_folder() + "/lessons/errors/errors.json"; }

const scenario::Result<KnownErrors>& known_errors() {
  static const auto errors = []() -> scenario::Result<KnownErrors> {
    const scenario::Result<std::string> text = scenario::read_file(known_errors_file());
    if (!text) return text.problems();
    return parse_known_errors(text.value(), known_errors_file());
  }();
  return errors;
}

const KnownError* error_of_moment(const std::string& moment_id) {
  if (!moment_id.starts_with("error/") || !known_errors()) return nullptr;
  for (const KnownError& error : known_errors().value()) {
    if (error.moment_id() == moment_id) return &error;
  }
  return nullptr;
}

}  // namespace lockstep::course
