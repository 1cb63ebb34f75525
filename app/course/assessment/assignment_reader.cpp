#include "course/assessment/assignment_reader.h"

#include <utility>

#include "base/place.h"
#include "course/assessment/question_template.h"
#include "course/assessment/teaching_file.h"
#include "course/catalog/chapter.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_reference.h"
#include "course/catalog/opening.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::assessment {
namespace {

/// What embedded content is read as. It is no file's name, so the window does not try to reload it.
std::string embedded_name(const scenario::Place& place) { return place.file + "#" + place.pointer; }

/// Moves the problems of embedded content to their place in the assignment.
std::vector<scenario::Problem> embedded_problems(std::vector<scenario::Problem> problems,
                                                 const scenario::Place& place) {
  for (scenario::Problem& problem : problems) {
    if (problem.file == embedded_name(place)) problem = place.below(problem.pointer).problem(problem.message);
  }
  return problems;
}

scenario::Result<AssignmentItem> lesson_item(const nlohmann::json& value, const scenario::Place& place, bool is_own) {
  auto read = course::lesson_from_json(value, embedded_name(place));
  if (!read) return embedded_problems(read.problems(), place);
  const std::string file = is_own ? "" : course::built_in_file(read.value().id);
  if (!file.empty()) read.value().file = file;
  const auto lesson = std::make_shared<const course::Lesson>(std::move(read.value()));
  return AssignmentItem{.kind = ItemKind::kLesson,
                        .id = lesson->id,
                        .title = lesson->title,
                        .file = file,
                        .lesson = lesson,
                        .questions = lesson_questions(*lesson),
                        .is_own = is_own};
}

scenario::Result<AssignmentItem> challenge_item(const nlohmann::json& value, const scenario::Place& place) {
  auto read = course::challenge_from_json(value, embedded_name(place));
  if (!read) return embedded_problems(read.problems(), place);
  const std::string file = course::built_in_file(read.value().id);
  if (!file.empty()) read.value().file = file;
  const auto challenge = std::make_shared<const course::Challenge>(std::move(read.value()));
  return AssignmentItem{.kind = ItemKind::kChallenge,
                        .id = challenge->id,
                        .title = challenge->title,
                        .file = file,
                        .challenge = challenge};
}

AssignmentItem checkpoint_item(const std::string& id, const nlohmann::json& bodies, const scenario::Place& place) {
  std::vector<course::QuestionTemplate> templates;
  for (const nlohmann::json& body : bodies) templates.push_back({place.at(templates.size()), body.at("id"), body});
  std::vector<scenario::Problem> ignored;
  const std::vector<course::Chapter> chapters = course::load_chapters(scenario::data_folder() + "/lessons", ignored);
  const course::Chapter* chapter = course::find_chapter(chapters, id);
  return {.kind = ItemKind::kCheckpoint,
          .id = std::string(course::kCheckpointScheme) + id,
          .title = chapter != nullptr ? chapter->title : i18n::Text{id, id},
          .templates = std::make_shared<const std::vector<course::QuestionTemplate>>(std::move(templates))};
}

/// A chapter's id starts with its number, as in "06-fencing".
bool is_chapter_id(const std::string& id) { return id.find_first_not_of("0123456789") == 2 && id[2] == '-'; }

scenario::Result<AssignmentItem> item_from_json(const nlohmann::json& entry, const nlohmann::json& content,
                                                const scenario::Place& item_place) {
  const std::string& kind = entry.begin().key();
  const scenario::Place place = item_place.at(kind);
  if (kind == "own_lesson") return lesson_item(entry.front(), place, /*is_own=*/true);
  const auto id = entry.front().get<std::string>();
  const std::string key = kind == "checkpoint" ? std::string(course::kCheckpointScheme) + id : id;
  const scenario::Problem missing = place.problem(i18n::diagnostic("homework.error.not_embedded", id));
  if (!content.contains(key)) return missing;
  const nlohmann::json& embedded = content.at(key);
  const scenario::Place embedded_place = scenario::Place{place.file, "/content"}.at(key);
  if (kind == "lesson") return lesson_item(embedded, embedded_place, /*is_own=*/false);
  if (kind == "challenge") return challenge_item(embedded, embedded_place);
  if (!embedded.is_array() || !is_chapter_id(id)) return missing;
  return checkpoint_item(id, embedded, embedded_place);
}

}  // namespace

AssignmentReader::AssignmentReader(nlohmann::json root, std::string file, std::vector<std::string> names)
    : root_(std::move(root)),
      file_(std::move(file)),
      names_(std::move(names)),
      assignment_{.id = root_.at("id").get<std::string>(),
                  .title = text_in_any_language(root_.at("title")),
                  .items = {},
                  .source = root_.dump(2) + "\n",
                  .replaces = root_.value("replaces", "")} {}

bool AssignmentReader::advance() {
  const size_t index = items_read();
  if (!problems_.empty() || index == item_count()) return false;
  const scenario::Place in_file = scenario::Place{file_, "/items"}.at(index);
  const scenario::Place place = names_.empty() ? in_file : scenario::Place{names_[index], ""};
  auto item = item_from_json(root_.at("items").at(index), root_["content"], in_file);
  if (!item) {
    problems_ = names_.empty() ? item.problems() : std::vector{place.problem(item.problems().front().message)};
  } else if (course::index_of(assignment_.items, item.value().id) < index) {
    problems_ = {place.problem(i18n::diagnostic("homework.error.repeated", item.value().id))};
  } else {
    assignment_.items.push_back(std::move(item.value()));
  }
  return problems_.empty();
}

scenario::Result<Assignment> AssignmentReader::take_assignment() {
  while (advance()) {
  }
  if (!problems_.empty()) return problems_;
  return std::move(assignment_);
}

}  // namespace lockstep::assessment
