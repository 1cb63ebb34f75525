#include "gui/backend/web/link.h"

#include <emscripten/val.h>

#include <algorithm>
#include <charconv>
#include <map>

#include "course/catalog/ids.h"
#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "gui/route/lesson_position.h"
#include "gui/route/route_commands.h"
#include "platform/data_folder.h"

namespace lockstep::gui {
namespace {

using LinkFields = std::map<std::string, std::string>;

LinkFields fields_of(const std::string& fragment) {
  using emscripten::val;
  const val pairs = val::global("Array").call<val>("from", val::global("URLSearchParams").new_(fragment));
  LinkFields fields;
  for (const val& pair : emscripten::vecFromJSArray<val>(pairs))
    fields[pair[0].as<std::string>()] = pair[1].as<std::string>();
  return fields;
}

/// Counts from 1. Returns 0 if the text is not a number.
size_t step_number(const std::string& text) {
  if (text.empty()) return 1;
  size_t step = 0;
  const char* const end = text.data() + text.size();
  return std::from_chars(text.data(), end, step).ptr == end ? step : 0;
}

/// The indices of the steps that belong to a variant. Links number these, as the lesson tab does.
std::vector<size_t> steps_in(const course::Lesson& lesson, std::optional<size_t> variant) {
  std::vector<size_t> steps = {0};
  for (size_t i = 1; i < lesson.beats.size(); ++i) {
    if (course::is_told(lesson, lesson.beats[i], variant)) steps.push_back(i);
  }
  return steps;
}

std::string open_linked_lesson(App& app, LinkFields fields) {
  const trace::Language language = app.view().language;
  const std::string& id = fields["lesson"];
  const std::string file = course::built_in_file(id);
  if (file.empty()) return i18n::tr(language, "web.link.lesson", id);
  const auto loaded = course::load_lesson(file);
  const course::Lesson lesson = loaded ? loaded.value() : course::Lesson();  // A challenge has no steps or variants.

  if (!fields.contains("variant") && !fields.contains("step")) {
    const size_t steps = course::step_count(lesson.route);
    const bool names_step = fields.contains("route");
    const size_t step = step_number(fields["route"]);
    if (names_step && (step < 1 || step > steps))
      return i18n::tr(language, "web.link.step", id, fields["route"], steps);
    if (const auto problems = app.open(file); !problems.empty()) return scenario::describe(problems.front());
    if (names_step) app.perform(cmd::ShowRouteStep{step - 1});
    return {};
  }

  const std::string& variant = fields["variant"];
  const auto number = variant.empty() ? std::nullopt : std::optional(course::index_of(lesson.variants, variant));
  if (number && *number >= lesson.variants.size()) {
    std::string known;
    for (const auto& one : lesson.variants) known += (known.empty() ? "" : ", ") + one.id;
    return i18n::tr(language, "web.link.variant", id, variant, known.empty() ? "-" : known);
  }
  const size_t step = step_number(fields["step"]);
  const std::vector<size_t> steps = steps_in(lesson, number);
  if (step < 1 || step > steps.size()) return i18n::tr(language, "web.link.step", id, fields["step"], steps.size());
  if (const auto problems = app.open(file); !problems.empty()) return scenario::describe(problems.front());
  app.turn_to(variant, steps[step - 1]);
  return {};
}

}  // namespace

std::string follow_link(App& app, const std::string& fragment) {
  LinkFields fields = fields_of(fragment);
  trace::Language& language = app.view().language;
  if (const auto field = fields.extract("lang")) {
    if (field.mapped() != "en" && field.mapped() != "zh")
      return i18n::tr(language, "web.link.language", field.mapped());
    language = field.mapped() == "en" ? trace::Language::kEn : trace::Language::kZh;
  }
  for (const auto& [name, value] : fields) {
    const bool known = name == "lesson" || name == "variant" || name == "step" || name == "route";
    if (!known || !fields.contains("lesson")) return i18n::tr(language, "web.link.format", fragment);
  }
  return fields.empty() ? "" : open_linked_lesson(app, fields);
}

std::string link_to(const App& app) {
  const Document& document = app.document();
  const course::Session* session = document.session();
  if (app.view().page != Page::kNone || !document.file().starts_with(platform::data_folder() + "/")) return {};
  if (session == nullptr && document.attempt() == nullptr) return {};
  std::string link = "lesson=" + document.id();
  if (document.segment()) {
    link += "&route=" + std::to_string(saved_step(document) + 1);
  } else if (session != nullptr) {
    if (const auto variant = session->variant()) link += "&variant=" + session->lesson().variants[*variant].id;
    const std::vector<size_t> steps = steps_in(*document.lesson(), session->variant());
    link += "&step=" + std::to_string(std::upper_bound(steps.begin(), steps.end(), session->beat()) - steps.begin());
  }
  return link + "&lang=" + (app.view().chinese() ? "zh" : "en");
}

}  // namespace lockstep::gui
