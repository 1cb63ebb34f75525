#include "course/assessment/question_solver.h"

#include <algorithm>
#include <charconv>
#include <memory>
#include <sstream>
#include <utility>

#include "course/lesson/evidence.h"
#include "course/lesson/reading.h"
#include "course/script/branch.h"
#include "explore/search.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "recipes/fields.h"
#include "scenario/reading.h"
#include "trace/conditions.h"

namespace lockstep::course {
namespace {

using nlohmann::json;

/// Keeps a search short enough for the window.
constexpr explore::Limits kCheckpointSearchLimits = {.worlds_max = 50'000};

template <class T>
T value_or_throw(scenario::Result<T> result) {
  if (!result) throw TemplateError(result.problems().front().pointer + ": " + result.problems().front().message);
  return std::move(result.value());
}

QuestionKind question_kind_named(const std::string& name) {
  for (const QuestionKind kind : {QuestionKind::kNumber, QuestionKind::kClient, QuestionKind::kOrder,
                                  QuestionKind::kChoice, QuestionKind::kPossible}) {
    if (question_kind_name(kind) == name) return kind;
  }
  throw TemplateError("/kind: " + name);
}

scenario::Value template_value(const json& value) {
  if (value.is_string()) return value.get<std::string>();
  return value.get<int64_t>();
}

/// No conditions mean the end of the run.
Moment template_moment(const json& filled, const std::string& key) {
  Moment moment;
  for (const json& condition : filled.value(key, json::array()))
    moment.until.push_back(value_or_throw(scenario::condition_from_json(condition, "", "/" + key)));
  moment.at_end = moment.until.empty();
  return moment;
}

scenario::Scenario template_scenario(const json& filled, uint64_t seed) {
  scenario::Scenario played = value_or_throw(scenario::scenario_from_json(filled.at("scenario"), "", "/scenario"));
  const std::vector<scenario::Problem> problems = check_pointers(played, {"", "/scenario"});
  if (!problems.empty()) return value_or_throw<scenario::Scenario>(problems);
  played.name = filled.at("id").get<std::string>();
  played.seed = 1 + hash_combine(seed, hash_of(played.name)) % 1'000'000;
  std::stable_sort(played.clients.begin(), played.clients.end(),
                   [](const auto& one, const auto& other) { return one.id < other.id; });
  return played;
}

std::vector<asking::Option> template_options(const json& filled, QuestionKind kind) {
  std::vector<asking::Option> options;
  const auto add = [&](const std::string& id, Text text, scenario::Value value) {
    options.push_back({.text = std::move(text), .value = std::move(value), .id = id});
  };
  if (kind == QuestionKind::kClient || kind == QuestionKind::kOrder) {
    for (const auto& id : filled.at("clients").get<std::vector<std::string>>()) add(id, {id, id}, id);
  }
  if (kind == QuestionKind::kClient) add("nobody", i18n::both("course.checkpoint.nobody"), std::string());
  if (filled.contains("yes")) {
    add("yes", i18n::both("course.checkpoint.yes"), template_value(filled.at("yes")));
    add("no", i18n::both("course.checkpoint.no"), template_value(filled.at("no")));
  }
  for (const json& option : filled.value("options", json::array())) {
    const auto id = option.at("value").get<std::string>();
    add(id, scenario::text_from_json(option.at("text")), id);
  }
  return options;
}

/// The last event up to `last` that changed the value that the question asks about.
Moment last_change_of_answer(const CheckpointQuestion& question, const trace::Trace& trace, int64_t last) {
  trace::Cursor cursor(trace);
  std::optional<TimeUs> since;
  for (int64_t index = 0; index <= last; ++index) {
    cursor.seek(index);
    if (trace::value_at(cursor.snapshot(), trace.lock_path(), question.at) != question.value) {
      since.reset();
    } else if (!since) {
      since = trace.time_at(index);
    }
  }
  if (since.value_or(0) == 0) throw TemplateError(i18n::diagnostic("error.checkpoint.never_reached", "deciding"));
  Moment moment;
  moment.until = {{"/time_us", scenario::Test::kMin, *since}, {question.at, scenario::Test::kIs, question.value}};
  return moment;
}

/// Reads the value as a lesson's prediction would, so that a presented question has the same answer.
void read_answer(CheckpointQuestion& question, const trace::Trace& trace) {
  const auto lesson = std::make_shared<Lesson>();
  lesson->beats.resize(2);
  Prediction& predict = lesson->beats[0].predict.emplace();
  predict.at = question.at;
  predict.moment = question.moment;
  lesson->beats[1].moment = question.deciding;
  Evidence evidence(lesson, std::nullopt);
  evidence.read(trace, true);
  const std::optional<Answer>& answer = evidence.answer(0);
  if (!answer) throw TemplateError(i18n::diagnostic("error.checkpoint.never_reached", "until"));
  if (!evidence.beat_at(1)) throw TemplateError(i18n::diagnostic("error.checkpoint.never_reached", "deciding"));
  question.value = answer->value;
  int64_t deciding = *evidence.beat_at(1);
  if (question.deciding.at_end) {
    question.deciding = last_change_of_answer(question, trace, answer->at);
    deciding = script::first_moment(trace, question.deciding.until).value_or(deciding);
  }
  // The deciding moment, unless the value is not yet the answer there.
  const auto has_answer = [&](int64_t index) {
    return trace::value_at(trace.snapshot(index), trace.lock_path(), question.at) == question.value;
  };
  question.shows_answer = answer->at;
  for (int64_t index = std::min(deciding, answer->at); index < answer->at; ++index) {
    if (!trace.ends_moment(index) || !has_answer(index)) continue;
    question.shows_answer = index;
    break;
  }
}

int64_t pictured_event(const trace::Trace& played, const Moment& moment) {
  if (const auto index = script::first_moment(played, moment.until)) return *index;
  throw TemplateError(i18n::diagnostic("error.checkpoint.never_reached", "picture"));
}

/// A znode's data is a string, even if it holds a number.
std::optional<int64_t> number_in(const scenario::Value& value) {
  if (const auto* number = std::get_if<int64_t>(&value)) return *number;
  const auto* text = std::get_if<std::string>(&value);
  int64_t number = 0;
  if (text == nullptr || std::from_chars(text->data(), text->data() + text->size(), number).ec != std::errc())
    return std::nullopt;
  return number;
}

asking::Answer answer_from_run(const CheckpointQuestion& question) {
  if (question.kind == QuestionKind::kNumber) {
    const std::optional<int64_t> number = number_in(question.value);
    if (number && *number % question.unit == 0) return *number / question.unit;
  } else if (question.kind == QuestionKind::kOrder) {
    const auto* text = std::get_if<std::string>(&question.value);
    std::istringstream words(text == nullptr ? "" : *text);
    std::vector<std::string> order;
    for (std::string id; words >> id;) order.push_back(id);
    if (!order.empty()) return order;
  } else {
    const auto is_right = [&](const asking::Option& option) { return option.value == question.value; };
    if (std::count_if(question.options.begin(), question.options.end(), is_right) == 1)
      return std::find_if(question.options.begin(), question.options.end(), is_right)->id;
  }
  throw TemplateError(i18n::diagnostic("error.checkpoint.no_answer", trace::to_text(question.value)));
}

/// Whether any interleaving, with the scenario's faults, violates the property.
bool can_violate(const scenario::Scenario& explored, const std::string& name) {
  const auto row = std::find_if(explore::kProperties.begin(), explore::kProperties.end(),
                                [&](const explore::PropertyRow& one) { return one.name == name; });
  if (row == explore::kProperties.end() || !explore::can_explore(explored)) throw TemplateError("/property: " + name);
  explore::Search search(explored, kCheckpointSearchLimits);
  constexpr uint64_t kStatesAtOnce = 32;
  while (search.advance(kStatesAtOnce)) {
    if (search.has_found(row->property)) return true;
  }
  for (const explore::Finding& finding : search.findings()) {
    if (finding.property == row->property && (finding.found || search.is_complete())) return finding.found;
  }
  throw TemplateError(i18n::diagnostic("error.checkpoint.undecided", name));
}

CheckpointQuestion solve_filled(const json& filled, uint64_t seed) {
  CheckpointQuestion question;
  question.id = filled.at("id").get<std::string>();
  question.lesson = filled.at("lesson").get<std::string>();
  question.kind = question_kind_named(filled.at("kind").get<std::string>());
  question.setup = scenario::text_from_json(filled.at("setup"));
  question.ask = scenario::text_from_json(filled.at("ask"));
  question.why = scenario::text_from_json(filled.at("why"));
  if (question.kind == QuestionKind::kNumber) question.quantity = scenario::text_from_json(filled.at("quantity"));
  question.options = template_options(filled, question.kind);
  question.scenario = template_scenario(filled, seed);
  question.at = filled.at("at").get<std::string>();
  question.unit = std::max<int64_t>(1, filled.value("unit", int64_t{1}));
  question.moment = template_moment(filled, "until");
  question.deciding = template_moment(filled, "deciding");
  const trace::Trace played = play::play_to_end(question.scenario);
  read_answer(question, played);
  if (filled.contains("picture")) {
    question.picture = template_moment(filled, "picture");
    question.pictured = pictured_event(played, question.picture);
  }
  if (filled.contains("label")) question.label = scenario::text_from_json(filled.at("label"));
  question.right = answer_from_run(question);
  if (question.kind != QuestionKind::kPossible) return question;
  // The scripted run is what the learner sees, so it must show what the explorer finds.
  const bool possible = can_violate(question.scenario, filled.at("property").get<std::string>());
  if (!asking::is_right(question, std::string(possible ? "yes" : "no")))
    throw TemplateError(i18n::diagnostic("error.checkpoint.disagreement"));
  return question;
}

}  // namespace

scenario::Result<CheckpointQuestion> solve_template(const QuestionTemplate& source, uint64_t seed, size_t alternative) {
  try {
    return solve_filled(fill_template(source, seed, alternative), seed);
  } catch (const TemplateError& error) {
    return source.place.problem(i18n::diagnostic("error.checkpoint.template", error.what()));
  } catch (const json::exception& error) {
    return source.place.problem(i18n::diagnostic("error.checkpoint.template", error.what()));
  }
}

}  // namespace lockstep::course
