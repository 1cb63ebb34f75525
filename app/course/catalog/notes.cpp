#include "course/catalog/notes.h"

#include <nlohmann/json.hpp>

#include "course/lesson/prose.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

using nlohmann::json;
using scenario::Place;
using scenario::Problem;

NoteClaim note_claim(const json& value, const Place& place, std::vector<Problem>& problems) {
  NoteClaim claim;
  claim.id = value.at("id").get<std::string>();
  claim.says = prose_from_json(value.at("says"), place.at("says"), problems);
  claim.happens = prose_from_json(value.at("happens"), place.at("happens"), problems);
  const scenario::Result<Showing> show = showing_from_json(value.at("show"), place.at("show"));
  if (show)
    claim.show = show.value();
  else
    append_problems(problems, show.problems());
  return claim;
}

}  // namespace

scenario::Result<Note> note_from_json(const json& value, const std::string& file) {
  const Place place{file, ""};
  std::vector<Problem> problems = scenario::check_against_schema(value, "notes.schema.json", place);
  if (!problems.empty()) return problems;
  Note note{
      .file = file, .id = value.at("note").get<std::string>(), .title = scenario::text_from_json(value.at("title"))};
  for (const json& section : value.at("sections"))
    note.sections.push_back(
        {scenario::text_from_json(section.at("title")), section.at("lessons").get<std::vector<std::string>>()});
  const json& claims = value.at("claims");
  for (size_t i = 0; i < claims.size(); ++i) {
    NoteClaim claim = note_claim(claims.at(i), place.at("claims").at(i), problems);
    if (index_of(note.claims, claim.id) < note.claims.size())
      problems.push_back(place.at("claims").at(i).at("id").problem(
          i18n::diagnostic("error.course.duplicate_misconception", claim.id)));
    note.claims.push_back(std::move(claim));
  }
  if (!problems.empty()) return problems;
  return note;
}

}  // namespace lockstep::course
