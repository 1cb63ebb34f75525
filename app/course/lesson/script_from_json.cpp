#include "course/lesson/script_from_json.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "course/lesson/json_reader.h"
#include "course/lesson/places.h"
#include "course/lesson/route.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

class ScriptReader : JsonReader {
  using Indexes = std::vector<size_t>;

 public:
  ScriptReader(const Json& root, Lesson& lesson, const StepReader& read_step)
      : root_(root), lesson_(lesson), read_step_(read_step), file_{lesson.file, ""} {}

  std::vector<scenario::Problem> read() {
    read_ids();
    each(root_, "segments", file_, [&](const Json& segment, const Place& at) { read_segment(segment, at); });
    if (problems_.empty()) assign_steps_to_runs();
    if (!problems_.empty()) return problems_;
    for (size_t step = 0; step < ids_.size(); ++step) read_step(step);
    for (size_t step = 0; step < ids_.size(); ++step) repeat_question(step);
    fill_segments();
    if (root_.contains("compare")) read_comparison(root_.at("compare"), file_.at("compare"));
    const StepPlace first = script_steps(lesson_).front();
    const Moment& opening = step_at(lesson_, first).moment;
    if (first.segment ? opening.at_end : opening != Moment{}) {
      complain(step_in_file(lesson_, index_of(lesson_.beats, step_at(lesson_, first).id)),
               i18n::diagnostic("error.lesson.first_step_condition"));
    }
    return problems_;
  }

 private:
  static constexpr const char* kBaseName = "base";
  static constexpr const char* kRepeatKey = "repeat_question";

  /// nullopt, with a problem, if `name` is not among `known`.
  std::optional<size_t> look_up(const Json& name, const std::vector<std::string>& known, i18n::Key error,
                                const Place& place) {
    const auto id = name.get<std::string>();
    const auto found = std::find(known.begin(), known.end(), id);
    if (found != known.end()) return static_cast<size_t>(found - known.begin());
    complain(place, i18n::diagnostic(error, id, scenario::one_of(known)));
    return std::nullopt;
  }

  void add_id(std::vector<std::string>& ids, const std::string& id, const Place& place) {
    if (id == kComparisonId || std::count(ids.begin(), ids.end(), id) > 0)
      complain(place, i18n::diagnostic("error.course.duplicate_id", id));
    ids.push_back(id);
  }

  void read_ids() {
    std::vector<std::string> questions;
    for (const Json& step : root_.at("steps")) {
      const Place place = step_in_file(lesson_, ids_.size());
      const auto id = step.at("id").get<std::string>();
      const bool is_new = std::count(ids_.begin(), ids_.end(), id) == 0;
      add_id(ids_, id, place.at("id"));
      if (is_new && step.contains("predict"))
        add_id(questions, step.at("predict").value("id", id), place.at("predict").at("id"));
      if (is_new && !step.contains("predict") && step.contains(kRepeatKey)) add_id(questions, id, place.at("id"));
    }
  }

  Indexes steps_named(const Json& names, const Place& place) {
    Indexes steps;
    for (size_t i = 0; i < names.size(); ++i) {
      const std::optional<size_t> step = look_up(names[i], ids_, "error.script.unknown_step", place.at(i));
      if (!step) continue;
      if (!steps.empty() && *step <= steps.back())
        complain(place.at(i), i18n::diagnostic("error.script.order", ids_[*step], ids_[steps.back()]));
      steps.push_back(*step);
    }
    return steps;
  }

  void read_segment(const Json& value, const Place& place) {
    Segment segment;
    if (value.contains("variant")) {
      const std::vector<std::string> known = scenario::ids_of(lesson_.variants);
      segment.variant = look_up(value.at("variant"), known, "error.lesson.unknown_variant", place.at("variant"));
      if (!segment.variant) return;
    }
    add_id(segment_ids_, value.value("id", value.value("variant", kBaseName)), place.at("id"));
    const Text run_title = segment.variant ? lesson_.variants[*segment.variant].title : i18n::both("gui.as_it_is");
    segment.title = value.contains("title") ? scenario::text_from_json(value.at("title")) : run_title;
    if (!lesson_.route.segments.empty())
      segment.action = value.contains("action") ? scenario::text_from_json(value.at("action")) : segment.title;
    for (const size_t step : steps_named(value.at("steps"), place.at("steps"))) {
      if (!scripted_.try_emplace(step, segment.variant).second)
        complain(place.at("steps"), i18n::diagnostic("error.script.two_segments", ids_[step]));
      segment.sources.emplace_back(step);
    }
    lesson_.route.segments.push_back(std::move(segment));
  }

  Indexes scripted_in(std::optional<size_t> variant) const {
    Indexes steps;
    for (const auto& [step, run] : scripted_) {
      if (run == variant) steps.push_back(step);
    }
    return steps;
  }

  /// A run shows the steps that it lists, or else those of its segments, or else those of the base run. The base run
  /// falls back on the first step of the script or, in a lesson without segments, on all steps.
  void assign_steps_to_runs() {
    std::vector<Indexes> by_variant;
    for (size_t i = 0; i < lesson_.variants.size(); ++i) {
      const Json& value = root_.at("variants")[i];
      const Place place = file_.at("variants").at(i).at("steps");
      const bool inherits = value.value("inherits_steps", false);
      Indexes& own = by_variant.emplace_back(inherits ? Indexes() : scripted_in(i));
      if (value.contains("steps")) own = steps_named(value.at("steps"), place);
      lesson_.variants[i].inherits_steps = inherits || own.empty();
    }
    Indexes base = root_.contains("base_steps") ? steps_named(root_.at("base_steps"), file_.at("base_steps"))
                                                : scripted_in(std::nullopt);
    if (base.empty() && !scripted_.empty()) base = {scripted_.begin()->first};
    for (size_t step = 0; step < ids_.size() && scripted_.empty() && !root_.contains("base_steps"); ++step)
      base.push_back(step);

    runs_.resize(ids_.size());
    for (const size_t step : base) runs_[step].emplace_back();
    for (size_t i = 0; i < by_variant.size(); ++i) {
      std::set<size_t> shown(by_variant[i].begin(), by_variant[i].end());
      if (lesson_.variants[i].inherits_steps) shown.insert(base.begin(), base.end());
      for (const size_t step : shown) runs_[step].push_back(lesson_.variants[i].id);
    }
    for (size_t step = 0; step < ids_.size() && problems_.empty(); ++step) {
      if (runs_[step].empty() && !scripted_.contains(step))
        complain(step_in_file(lesson_, step), i18n::diagnostic("error.script.unused_step", ids_[step]));
    }
  }

  void read_step(size_t index) {
    const Json& value = root_.at("steps")[index];
    const auto scripted = scripted_.find(index);
    const std::optional<size_t> variant =
        scripted != scripted_.end() ? scripted->second : variant_named(lesson_, runs_[index].front());
    Beat step = read_step_(value, step_in_file(lesson_, index), scenario_of(lesson_, variant));
    step.id = ids_[index];
    if (step.predict) step.predict->id = value.at("predict").value("id", step.id);
    step.only_in = runs_[index].empty() ? std::vector<std::string>{kScriptOnly} : runs_[index];
    lesson_.beats.push_back(std::move(step));
  }

  /// The repeated question takes the step's id, because its answer in another run is saved separately.
  void repeat_question(size_t index) {
    const Json& steps = root_.at("steps");
    if (!steps[index].contains(kRepeatKey)) return;
    const Place place = step_in_file(lesson_, index).at(kRepeatKey);
    if (steps[index].contains("predict")) return complain(place, i18n::diagnostic("error.script.two_questions"));
    std::vector<Prediction> questions;
    std::vector<std::string> known;
    for (size_t step = 0; step < ids_.size(); ++step) {
      const std::optional<Prediction>& question = lesson_.beats[step].predict;
      if (!question || !steps[step].contains("predict")) continue;
      questions.push_back(*question);
      known.push_back(question->id);
    }
    const auto found = look_up(steps[index].at(kRepeatKey), known, "error.script.unknown_question", place);
    if (!found) return;
    questions[*found].id = ids_[index];
    lesson_.beats[index].predict = std::move(questions[*found]);
  }

  void fill_segments() {
    for (Segment& segment : lesson_.route.segments) {
      for (const std::optional<size_t>& source : segment.sources) {
        segment.steps.push_back(lesson_.beats[source.value_or(0)]);
        segment.steps.back().only_in.clear();
      }
    }
  }

  void read_comparison(const Json& value, const Place& place) {
    if (segment_ids_.empty()) return complain(place, i18n::diagnostic("error.script.nothing_to_compare"));
    for (const auto& [name, usual] : {std::pair("left", segment_ids_.front()), {"right", segment_ids_.back()}}) {
      const Json& side = value.at(name);
      const std::optional<size_t> segment = look_up(side.value("segment", usual), segment_ids_,
                                                    "error.script.unknown_segment", place.at(name).at("segment"));
      if (segment) read_side(side, place.at(name), *segment);
    }
  }

  void read_side(const Json& value, const Place& place, size_t segment) {
    const Segment& shown = lesson_.route.segments[segment];
    const scenario::Scenario& played = scenario_of(lesson_, shown.variant);
    const Beat step = read_step_(value, place, played);
    ComparedRun side = {segment, step.text, {}, value.contains("focus") ? step.focus : shown.steps.back().focus};
    if (value.contains("until") || value.contains("at_end")) side.moment = step.moment;
    side.direction = step.direction;
    for (const std::string& pointer : placeholders_in(side.text))
      complain(check_pointer(played, pointer, place.at("text")));
    lesson_.route.compare.push_back(std::move(side));
  }

  /// Is no variant's id, so that no run that is shown by itself has the step.
  static constexpr const char* kScriptOnly = ".";

  const Json& root_;
  Lesson& lesson_;
  const StepReader& read_step_;
  Place file_;
  std::vector<std::string> ids_;
  std::vector<std::string> segment_ids_;
  std::map<size_t, std::optional<size_t>> scripted_;  // by step: the variant of its segment
  std::vector<std::vector<std::string>> runs_;        // by step, as Beat::only_in
};

}  // namespace

std::vector<scenario::Problem> script_from_json(const nlohmann::json& root, Lesson& lesson,
                                                const StepReader& read_step) {
  return ScriptReader(root, lesson, read_step).read();
}

}  // namespace lockstep::course
