#include <algorithm>
#include <filesystem>
#include <set>

#include <nlohmann/json.hpp>

#include "course/catalog/lesson_reference.h"
#include "course/catalog/opening.h"
#include "course/lesson/json_reader.h"
#include "course/lesson/prose.h"
#include "course/lesson/reading.h"
#include "course/lesson/scenario_claims.h"
#include "course/lesson/script_from_json.h"
#include "course/lesson/single_language.h"
#include "course/review/review_from_json.h"
#include "course/review/review_questions.h"
#include "course/script/direction_from_json.h"
#include "i18n/messages.h"
#include "migration/lesson.h"
#include "migration/server_name.h"
#include "scenario/checks.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

using nlohmann::json;
using scenario::Place;
using scenario::Problem;
using scenario::Result;
using scenario::Scenario;

constexpr int32_t kUsualMinutes = 5;

/// Reads one lesson, collecting every complaint. The schema has let the JSON through: types are right.
class Reader : JsonReader {
 public:
  Reader(const json& root, const Place& place, std::optional<trace::Language> only_language = {})
      : JsonReader(only_language), root_(root), place_(place) {
    lesson_.only_language = only_language;
  }

  Result<Lesson> read() {
    read_head();
    if (auto base = scenario_of(root_.at("scenario"), place_.at("scenario"))) lesson_.scenario = *base;
    if (!problems_.empty()) return problems_;  // Everything below names parts of the scenario.
    each(root_, "claims", place_, [&](const json& claim, const Place& at) { read_claim(claim, at); });
    each(root_, "variants", place_, [&](const json& variant, const Place& at) { read_variant(variant, at); });
    if (problems_.empty()) read_script();
    if (problems_.empty())
      each(root_, "steps", place_, [&](const json& step, const Place& at) { read_actions(step, at); });
    each(root_, "sweeps", place_, [&](const json& sweep, const Place& at) { read_sweep(sweep, at); });
    fold_interventions(lesson_.scenario);
    for (Variant& variant : lesson_.variants) fold_interventions(variant.scenario);
    if (problems_.empty() && root_.contains("review")) read_review();
    if (!problems_.empty()) return problems_;
    return std::move(lesson_);
  }

  Result<Lesson> read_plain_scenario() {
    lesson_.file = place_.file;
    lesson_.id = std::filesystem::path(place_.file).stem().string();
    if (auto base = scenario_of(root_, place_)) lesson_.scenario = std::move(*base);
    if (problems_.empty())
      each(root_, "claims", place_, [&](const json& claim, const Place& at) { read_claim(claim, at); });
    if (!problems_.empty()) return problems_;
    return std::move(lesson_);
  }

 private:
  void read_head() {
    lesson_.file = place_.file;
    lesson_.id = root_.at("id").get<std::string>();
    lesson_.has_positional_ids = root_.value("positional_ids", false);
    lesson_.has_literal_braces = root_.value("literal_braces", false);
    lesson_.group = root_.value("group", kOwnGroup);
    lesson_.minutes = root_.value("minutes", kUsualMinutes);
    lesson_.title = scenario::text_from_json(root_.at("title"));
    lesson_.summary = prose(root_.at("summary"), place_.at("summary"));
    if (root_.contains("conditions")) lesson_.conditions = prose(root_.at("conditions"), place_.at("conditions"));
    if (root_.contains("model_answer")) lesson_.model_answer = prose(root_.at("model_answer"), place_.at("model_answer"));
    lesson_.simulated_only = simulated_only(root_, place_);
    lesson_.builds_on = referenced_ids(root_.value("builds_on", std::vector<std::string>{}));
    each(root_, "objectives", place_,
         [&](const json& text, const Place& at) { lesson_.objectives.push_back(unmarked(text, at)); });
  }

  std::optional<Text> simulated_only(const json& value, const Place& place) {
    if (!value.contains("simulated_only")) return std::nullopt;
    return unmarked(value.at("simulated_only"), place.at("simulated_only"));
  }

  /// A text that is shown as it stands, where code needs no marks.
  Text unmarked(const json& value, const Place& place) { return without_backticks(prose(value, place)); }

  std::optional<Scenario> scenario_of(const json& value, const Place& place) {
    const Result<Scenario> read = scenario::scenario_from_json(value, place.file, place.pointer);
    if (!read) {
      complain(read.problems());
      return {};
    }
    const std::vector<Problem> wrong = check_pointers(read.value(), place);
    complain(wrong);
    if (!wrong.empty()) return {};
    return read.value();
  }

  std::string pointer(const json& value, const Place& place) {
    const auto text = value.get<std::string>();
    complain(check_pointer(*subject_, text, place));
    return text;
  }

  Moment moment_of(const json& beat, const Place& place) {
    Moment moment;
    moment.until = read_conditions(*subject_, beat, "until", place);
    moment.at_end = beat.value("at_end", false);
    if (beat.contains("at_line")) {
      scenario::Step line;
      line.client = beat.at("at_line").at("client").get<std::string>();
      line.at_line = beat.at("at_line").at("line").get<std::string>();
      complain(scenario::check_line(*subject_, line, place.at("at_line")));
      moment.client = line.client;
      moment.line = line.at_line;
      moment.visit = beat.at("at_line").value("visit", 1);
    }
    const bool waits = !moment.until.empty() || !moment.line.empty();
    if (moment.at_end && waits) complain(place.at("at_end"), i18n::diagnostic("error.lesson.conflicting_conditions"));
    return moment;
  }

  Beat step_of(const json& value, const Place& place) {
    Beat beat;
    beat.text = prose(value.at("text"), place.at("text"));
    if (value.contains("headline")) beat.headline = unmarked(value.at("headline"), place.at("headline"));
    if (value.contains("premise")) beat.premise = prose(value.at("premise"), place.at("premise"));
    if (value.contains("focus")) beat.focus = pointer(value.at("focus"), place.at("focus"));
    beat.stage_hide = value.value("stage_hide", root_.value("stage_hide", std::vector<std::string>{}));
    beat.moment = moment_of(value, place);
    if (value.contains("predict")) beat.predict = prediction_of(value.at("predict"), place.at("predict"));
    complain(script::read_direction(value, place, *subject_, root_, beat, only_language()));
    beat.mentions = parse_mentions(beat);
    return beat;
  }

  StepReader step_reader() {
    return [this](const json& value, const Place& place, const Scenario& played) {
      subject_ = &played;
      Beat step = step_of(value, place);
      subject_ = &lesson_.scenario;
      return step;
    };
  }

  void read_script() { complain(script_from_json(root_, lesson_, step_reader())); }

  void read_review() {
    Result<Review> review = review_from_json(root_.at("review"), lesson_);
    if (!review) return complain(review.problems());
    lesson_.review = std::move(review.value());
    add_review_questions(lesson_);
  }

  /// Called for each step in turn, after the script has been read.
  void read_actions(const json& beat, const Place& place) {
    const size_t index = actions_.size();
    std::vector<scenario::Intervention>& actions = actions_.emplace_back();
    if (!beat.contains("do")) return;
    if (!lesson_.scenario.steps.empty()) {
      complain(place.at("do"), i18n::diagnostic("error.lesson.steps_and_beats"));
    }
    if (index > 0 && lesson_.beats[index - 1].moment.at_end) {
      complain(place.at("do"), i18n::diagnostic("error.lesson.action_after_end"));
    }
    const json& names = beat.at("do");
    for (size_t i = 0; i < names.size(); ++i) {
      const auto name = names.at(i).get<std::string>();
      const Place at = place.at("do").at(i);
      const auto action = scenario::intervention_named(name);
      if (!action) {
        complain(at, i18n::diagnostic("error.lesson.action", name));
      } else {
        complain(scenario::check_intervention(lesson_.scenario, *action, at));
        actions.push_back(*action);
      }
    }
    if (!actions.empty() && !is_told(lesson_, lesson_.beats[index], std::nullopt))
      complain(place.at("do"), i18n::diagnostic("error.lesson.variant_step_actions"));
  }

  Prediction prediction_of(const json& value, const Place& place) {
    Prediction prediction;
    prediction.ask = unmarked(value.at("ask"), place.at("ask"));
    prediction.why = prose(value.at("why"), place.at("why"));
    const json& options = value.at("options");
    for (size_t i = 0; i < options.size(); ++i) {
      asking::Option option{unmarked(options.at(i), place.at("options").at(i)), {}};
      option.value = operand(options.at(i).at("value"));
      if (options.at(i).contains("why"))
        option.why = prose(options.at(i).at("why"), place.at("options").at(i).at("why"));
      for (const asking::Option& other : prediction.options) {
        if (other.value == option.value)
          complain(place.at("options").at(i).at("value"), i18n::diagnostic("error.lesson.duplicate_option"));
      }
      prediction.options.push_back(std::move(option));
    }
    const json& answer = value.at("answer");
    prediction.at = pointer(answer.at("at"), place.at("answer").at("at"));
    prediction.moment.until = read_conditions(*subject_, answer, "until", place.at("answer"));
    prediction.moment.at_end = prediction.moment.until.empty();
    const json events = value.value("events", json::array());
    for (size_t i = 0; i < events.size(); ++i) {
      trace::EventKind kind = {};
      if (!trace::from_name(events.at(i).get<std::string>(), kind)) {
        complain(place.at("events").at(i), i18n::diagnostic("error.lesson.event_kind", events.at(i).dump()));
      }
      prediction.events.push_back(kind);
    }
    return prediction;
  }

  static scenario::Value operand(const json& value) { return scenario::operand_of(value).value_or(scenario::Value{}); }

  void read_claim(const json& value, const Place& place) {
    Claim claim;
    claim.id = new_id(value, lesson_.claims, place);
    if (value.contains("text")) claim.text = unmarked(value.at("text"), place.at("text"));
    claim.simulated_only = simulated_only(value, place);
    const auto when = value.at("when").get<std::string>();
    claim.when = when == "always" ? When::kAlways : when == "sometimes" ? When::kSometimes : When::kEnd;
    json test = value;
    for (const char* key : {"id", "text", "when", "simulated_only"}) test.erase(key);
    if (const auto read = read_condition(*subject_, test, place)) claim.condition = read.value();
    lesson_.claims.push_back(std::move(claim));
  }

  void read_variant(const json& value, const Place& place) {
    Variant variant;
    variant.id = new_id(value, lesson_.variants, place);
    variant.title = scenario::text_from_json(value.at("title"));
    variant.simulated_only = simulated_only(value, place);
    if (const auto patched = patched_scenario(value, place)) variant.scenario = *patched;
    const json breaks = value.value("breaks", json::array());
    for (size_t i = 0; i < breaks.size(); ++i) {
      const auto id = breaks.at(i).get<std::string>();
      variant.breaks.push_back(id);
      if (index_of(lesson_.claims, id) < lesson_.claims.size()) continue;
      const std::vector<std::string> known = scenario::ids_of(lesson_.claims);
      complain(place.at("breaks").at(i), i18n::diagnostic("error.lesson.unknown_claim", id, scenario::one_of(known)));
    }
    lesson_.variants.push_back(std::move(variant));
  }

  /// The lesson's scenario with the JSON Patch of a variant or a case applied.
  std::optional<Scenario> patched_scenario(const json& value, const Place& place) {
    return read_patch(root_.at("scenario"), value.at("patch"), place.at("patch"));
  }

  void read_sweep(const json& value, const Place& place) {
    Sweep sweep;
    sweep.id = new_id(value, lesson_.sweeps, place);
    if (index_of(lesson_.claims, sweep.id) < lesson_.claims.size())
      complain(place.at("id"), i18n::diagnostic("error.lesson.id_used_by_claim"));
    sweep.text = unmarked(value.at("text"), place.at("text"));
    const std::string at = pointer(value.at("at"), place.at("at"));
    const json& cases = value.at("cases");
    for (size_t i = 0; i < cases.size(); ++i) {
      SweepCase one;
      one.title = scenario::text_from_json(cases.at(i).at("title"));
      if (const auto patched = patched_scenario(cases.at(i), place.at("cases").at(i))) one.scenario = *patched;
      one.condition = {at, scenario::Test::kIs, operand(cases.at(i).at("is"))};
      sweep.cases.push_back(std::move(one));
    }
    lesson_.sweeps.push_back(std::move(sweep));
  }

  /// What beats do becomes the scenario's script, so that the same happens wherever it is played: each
  /// beat waits for the one before it to be reached, and acts.
  void fold_interventions(Scenario& scenario) const {
    size_t acting = actions_.size();
    while (acting > 0 && actions_[acting - 1].empty()) --acting;
    for (size_t i = 0; i < acting; ++i) {
      scenario::Step step;
      if (i > 0) {
        const Moment& before = lesson_.beats[i - 1].moment;
        step.when = before.until;
        step.client = before.client;
        step.at_line = before.line;
        step.visit = before.visit;
      }
      step.actions = actions_[i];
      scenario.steps.push_back(std::move(step));
    }
  }

  const json& root_;
  Place place_;
  Lesson lesson_;
  const Scenario* subject_ = &lesson_.scenario;               // whose clients and servers pointers may name
  std::vector<std::vector<scenario::Intervention>> actions_;  // of each beat
};

Result<Lesson> read_current_format(const json& value, const Place& place, std::optional<trace::Language> language) {
  const std::vector<Problem> problems = scenario::check_against_schema(value, "lesson-3.schema.json", place);
  if (!problems.empty()) return problems;
  return Reader(migration::with_server_name(value), place, language).read();
}

/// A conversion may have copied a value, and its mistake with it. That is reported once.
std::vector<Problem> problems_in_file(const std::vector<Problem>& problems, const migration::Origins& origins) {
  std::vector<Problem> located;
  for (Problem problem : problems) {
    problem.pointer = migration::original_pointer(origins, problem.pointer);
    if (std::find(located.begin(), located.end(), problem) == located.end()) located.push_back(std::move(problem));
  }
  return located;
}

}  // namespace

Result<Lesson> lesson_from_json(const json& value, const std::string& file) {
  const Place place{file, ""};
  std::optional<trace::Language> language = single_language_of(value);
  if (language && is_built_in_lesson(file)) language.reset();
  json complete = value;
  if (language) copy_language(*language, complete);
  Result<migration::Origins> origins = migration::convert_lesson(complete, file);
  Result<Lesson> lesson = origins ? read_current_format(complete, place, language) : Result<Lesson>(origins.problems());
  if (lesson) {
    lesson.value().origins = std::move(origins.value());
    return lesson;
  }
  const std::vector<Problem> problems =
      origins ? problems_in_file(lesson.problems(), origins.value()) : lesson.problems();
  const std::vector<Problem> own = language ? without_copies(*language, problems) : problems;
  return own.empty() ? problems : own;
}

Result<Lesson> scenario_claims_from_json(const json& value, const std::string& file) {
  return Reader(value, {file, ""}).read_plain_scenario();
}

}  // namespace lockstep::course
