#include "cli/lesson_steps.h"

#include <charconv>
#include <optional>
#include <vector>

#include "cli/commands.h"
#include "course/lesson/route.h"
#include "i18n/messages.h"
#include "play/run.h"

namespace lockstep {
namespace {

using course::StepPlace;

/// The index of a number that counts from 1 to `count`.
std::optional<size_t> counted_index(const std::string& text, size_t count) {
  size_t number = 0;
  const char* end = text.data() + text.size();
  if (std::from_chars(text.data(), end, number).ptr != end || number == 0 || number > count) return std::nullopt;
  return number - 1;
}

/// The route's own step, with its picture, if a segment shows this one in the same run.
StepPlace on_route(const course::Lesson& lesson, const StepPlace& place) {
  for (const StepPlace& other : course::script_steps(lesson)) {
    if (other.variant == place.variant && course::step_at(lesson, other).id == course::step_at(lesson, place).id)
      return other;
  }
  return place;
}

/// The Nth step of the file, or else the nearest earlier one that the run shows.
std::optional<StepPlace> find_beat(const course::Lesson& lesson, std::optional<size_t> variant,
                                   const std::string& number) {
  const std::optional<size_t> beat = counted_index(number, lesson.beats.size());
  if (!beat) return std::nullopt;
  const std::vector<StepPlace> shown = course::run_steps(lesson, variant);
  StepPlace nearest = shown.front();
  for (const StepPlace& place : shown) {
    if (place.step <= *beat) nearest = place;
  }
  return on_route(lesson, nearest);
}

/// The steps that "step:N" counts.
std::vector<StepPlace> counted_steps(const course::Lesson& lesson, std::optional<size_t> variant) {
  return variant ? course::run_steps(lesson, variant) : course::script_steps(lesson);
}

std::optional<StepPlace> find_named(const course::Lesson& lesson, std::optional<size_t> variant,
                                    const std::string& name) {
  const std::vector<StepPlace> steps = counted_steps(lesson, variant);
  if (const auto index = course::find_step(lesson, steps, name)) return on_route(lesson, steps[*index]);
  const size_t beat = course::index_of(lesson.beats, name);
  if (!variant && beat < lesson.beats.size()) return course::usual_place(lesson, beat);
  if (const auto index = counted_index(name, steps.size())) return on_route(lesson, steps[*index]);
  return std::nullopt;
}

/// "1 first-write, 2 a-paused"
std::string listed_steps(const course::Lesson& lesson, std::optional<size_t> variant) {
  std::string list;
  size_t number = 0;
  for (const StepPlace& place : counted_steps(lesson, variant)) {
    if (number > 0) list += i18n::diagnostic("common.list_separator");
    list += std::to_string(++number) + " " + course::step_at(lesson, place).id;
  }
  return list;
}

course::Script script_with(const std::shared_ptr<const course::Lesson>& lesson, const StepPlace& place,
                           bool is_one_run) {
  if (!is_one_run && course::is_in_script(*lesson, place)) return course::compile_script(lesson);
  return course::compile_run(lesson, place, play::play_to_end(course::scenario_of(*lesson, place.variant)));
}

}  // namespace

bool names_step(const std::string& moment) { return moment.starts_with("step:") || moment.starts_with("beat:"); }

std::optional<size_t> stop_of(const course::Script& script, const StepPlace& place) {
  for (size_t stop = 0; stop < script.stops.size(); ++stop) {
    if (script.stops[stop].narrates && script.steps[script.stops[stop].step].place == place) return stop;
  }
  return std::nullopt;
}

scenario::Result<NamedStep> named_step(const course::Opened& opened, const std::string& variant,
                                       const std::string& option, const std::string& moment) {
  const auto wrong = [&](const std::string& message) { return bad_argument(option + " " + moment, message); };
  if (opened.lesson == nullptr) return wrong(i18n::diagnostic("error.chapter.not_a_lesson"));
  if (const auto played = course::scenario_of(opened, variant); !played) return played.problems();
  const course::Lesson& lesson = *opened.lesson;
  const std::optional<size_t> run = course::variant_named(lesson, variant);
  const std::string name = moment.substr(moment.find(':') + 1);
  const bool is_beat = moment.starts_with("beat:");
  const std::optional<StepPlace> place = is_beat ? find_beat(lesson, run, name) : find_named(lesson, run, name);
  if (!place && is_beat) return wrong(i18n::diagnostic("cli.error.beat", lesson.beats.size()));
  if (!place) return wrong(i18n::diagnostic("cli.error.step", listed_steps(lesson, run)));

  const auto script = std::make_shared<const course::Script>(script_with(opened.lesson, *place, run.has_value()));
  if (script->problem) return *script->problem;
  if (const std::optional<size_t> stop = stop_of(*script, *place)) return NamedStep{script, *stop};
  const std::string run_name =
      variant.empty() ? i18n::diagnostic("error.chapter.base_run") : i18n::diagnostic("error.chapter.variant", variant);
  return wrong(i18n::diagnostic("error.chapter.unreachable_step", run_name, name));
}

}  // namespace lockstep
