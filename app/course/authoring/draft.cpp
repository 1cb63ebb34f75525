#include "course/authoring/draft.h"

#include <nlohmann/json.hpp>

#include "course/authoring/check.h"
#include "course/authoring/draft_parts.h"
#include "course/catalog/shelf.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "migration/lesson.h"
#include "play/retelling.h"
#include "play/run.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

using nlohmann::json;
using scenario::Problem;
using scenario::Result;
using scenario::Scenario;

/// What differs from `usual`; members that `usual` has not stay.
json differing(const json& value, const json& usual) {
  if (!value.is_object() || !usual.is_object()) return value;
  json rest = json::object();
  for (const auto& [key, member] : value.items()) {
    if (!usual.contains(key)) {
      rest[key] = member;
    } else if (member != usual.at(key)) {
      rest[key] = differing(member, usual.at(key));
    }
  }
  return rest;
}

Text title_of(const trace::Trace& story, const DraftHead& head) {
  const std::string& name = story.header().scenario.name;
  const Text ask = to_write("draft.hint.title");
  const Text base = head.title.zh.empty() ? Text{name, name} : head.title;
  return {base.zh + ask.zh, base.en + (base.en.empty() ? "" : " ") + ask.en};
}

}  // namespace

Text to_write(i18n::Key hint) { return i18n::both("draft.to_write", i18n::both(hint)); }

int32_t count_to_write(const Lesson& lesson) {
  const std::string all = all_text(lesson);
  int32_t count = 0;
  for (const i18n::Language language : {i18n::Language::kZh, i18n::Language::kEn}) {
    const std::string_view pattern = i18n::message(language, "draft.to_write");
    const std::string_view mark = pattern.substr(0, pattern.find('{'));
    for (size_t at = all.find(mark); at != std::string::npos; at = all.find(mark, at + 1)) ++count;
  }
  return count;
}

namespace {

/// A client with this recipe of which nothing else is said.
json usual_client(const recipes::RecipeOptions& like) {
  Scenario scenario;
  scenario.clients = {
      {.id = "A",
       .options = std::visit([]<class Options>(const Options&) { return recipes::RecipeOptions(Options()); }, like)}};
  return scenario::scenario_to_json(scenario).at("clients").at(0);
}

}  // namespace

json plain_scenario(const Scenario& scenario) {
  const json all = scenario::scenario_to_json(scenario);
  const json least = {{"clients", {{{"id", "A"}}}}};
  json plain = differing(all, scenario::scenario_to_json(scenario::scenario_from_json(least, "", "").value()));
  plain["clients"] = json::array();
  for (size_t i = 0; i < scenario.clients.size(); ++i) {
    const json& client = all.at("clients").at(i);
    json one = differing(client, usual_client(scenario.clients[i].options));
    one["id"] = client.at("id");
    if (client.at("recipe") != recipes::Shelf::kNames[0]) one["recipe"] = client.at("recipe");
    plain["clients"].push_back(std::move(one));
  }
  const auto read = scenario::scenario_from_json(plain, "", "");
  return read && read.value() == scenario ? plain : all;
}

Result<json> draft_of(const trace::Trace& story, const DraftHead& head) {
  const Result<Scenario> scenario = play::retold(story);
  if (!scenario) return scenario.problems();
  trace::Ending ending;
  const trace::Trace run = play::play_to_end(scenario.value(), &ending);
  const json plain = plain_scenario(scenario.value());
  const DraftClaims seen = draft_claims(run, plain);
  json draft = {{migration::kLessonFormatKey, migration::kLessonFormat},
                {"id", head.id},
                {"title", scenario::text_to_json(title_of(story, head))},
                {"group", head.group},
                {"minutes", 5},
                {"objectives", {scenario::text_to_json(to_write("draft.hint.objective"))}},
                {"scenario", plain},
                {"steps", draft_beats(run, ending)},
                {"claims", seen.claims},
                {"variants", seen.variants},
                {"summary", scenario::text_to_json(to_write("draft.hint.summary"))}};
  if (head.group == kOwnGroup) draft.erase("group");
  for (const std::string& id : head.builds_on) {
    if (id < head.id && !file_of_lesson(id, head.id).empty()) draft["builds_on"].push_back(id);
  }
  const Result<Lesson> lesson = lesson_from_json(draft, head.id);
  if (!lesson) return lesson.problems();
  const LessonReport report = check_lesson(lesson.value());
  if (!report.passed()) return report.problems;
  return draft;
}

}  // namespace lockstep::course
