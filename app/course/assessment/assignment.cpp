#include "course/assessment/assignment.h"

#include <fmt/format.h>
#include <algorithm>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "base/place.h"
#include "base/printable.h"
#include "base/utf8.h"
#include "course/assessment/checkpoint_edition.h"
#include "course/assessment/hand_in.h"
#include "course/assessment/question_template.h"
#include "course/assessment/teaching_file.h"
#include "course/catalog/chapter.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/catalog/lesson_reference.h"
#include "course/catalog/opening.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "migration/assignment.h"
#include "recipes/fields.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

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

/// `edition` is empty for today's templates.
scenario::Result<migration::ChapterTemplates> templates_to_embed(const std::string& name, const std::string& edition) {
  const auto chapter = course::checkpoint_chapter_named(name, edition);
  if (!chapter) return chapter.problems();
  const auto templates = course::load_templates(chapter.value(), edition);
  if (!templates) return templates.problems();
  nlohmann::json bodies = nlohmann::json::array();
  for (const course::QuestionTemplate& one : templates.value()) bodies.push_back(one.body);
  return migration::ChapterTemplates{chapter.value(), std::move(bodies)};
}

/// Replaces the lesson numbers in a teacher's own lesson with ids, which keep their meaning in later releases.
nlohmann::json item_with_ids(nlohmann::json entry) {
  for (const char* path : {"/own_lesson/builds_on", "/own_lesson/review/lessons"}) {
    const nlohmann::json::json_pointer pointer(path);
    if (!entry.contains(pointer)) continue;
    for (nlohmann::json& reference : entry.at(pointer)) {
      if (reference.is_string()) reference = course::referenced_id(reference.get<std::string>());
    }
  }
  return entry;
}

/// Requires JSON that fits the schema. `names`: by item, what errors call it instead of its place in the file.
scenario::Result<Assignment> assignment_from_json(const nlohmann::json& root, const std::string& file,
                                                  const std::vector<std::string>& names = {}) {
  Assignment assignment = {root.at("id").get<std::string>(),
                           text_in_any_language(root.at("title")),
                           {},
                           root.dump(2) + "\n",
                           root.value("replaces", "")};
  const nlohmann::json content = root.value("content", nlohmann::json::object());
  for (const nlohmann::json& entry : root.at("items")) {
    const size_t index = assignment.items.size();
    auto item = item_from_json(entry, content, scenario::Place{file, "/items"}.at(index));
    const scenario::Place place =
        names.empty() ? scenario::Place{file, "/items"}.at(index) : scenario::Place{names[index], ""};
    if (!item) return names.empty() ? item.problems() : std::vector{place.problem(item.problems().front().message)};
    if (course::index_of(assignment.items, item.value().id) < index)
      return place.problem(i18n::diagnostic("homework.error.repeated", item.value().id));
    assignment.items.push_back(std::move(item.value()));
  }
  return assignment;
}

/// Adds a built-in lesson, challenge or checkpoint to `embedded`.
scenario::Result<nlohmann::json> entry_for_pick(const std::string& pick, nlohmann::json& embedded) {
  if (pick.starts_with(course::kCheckpointScheme)) {
    const auto loaded = templates_to_embed(pick.substr(course::kCheckpointScheme.size()), "");
    if (!loaded) return loaded.problems();
    embedded[std::string(course::kCheckpointScheme) + loaded.value().chapter] = loaded.value().templates;
    return nlohmann::json{{"checkpoint", loaded.value().chapter}};
  }
  const auto opened = course::open_file(pick);
  if (!opened) return opened.problems();
  const auto is_built_in = [&](const std::string& id) {
    std::error_code error;
    return std::filesystem::equivalent(pick, course::built_in_file(id), error);
  };
  const auto& challenge = opened.value().challenge;
  const auto& lesson = opened.value().lesson;
  const bool is_assignable = lesson || (challenge && is_built_in(challenge->id));
  if (!is_assignable) return scenario::Problem{pick, "", i18n::diagnostic("homework.error.not_assignable")};
  const auto content = scenario::read_json_file(pick);
  if (!content) return content.problems();
  const std::string& id = lesson ? lesson->id : challenge->id;
  if (!is_built_in(id)) return nlohmann::json{{"own_lesson", content.value()}};
  embedded[id] = content.value();
  return nlohmann::json{{lesson ? "lesson" : "challenge", id}};
}

/// A question that its run does not answer could not be scored, and students would not be told.
std::optional<scenario::Problem> unanswered_question(const AssignmentItem& item, const std::string& pick) {
  const course::Lesson& lesson = *item.lesson;
  const std::vector<course::StepPlace> steps = course::script_steps(lesson);
  const auto asks = [&](const course::StepPlace& step) { return course::step_at(lesson, step).predict.has_value(); };
  if (static_cast<size_t>(std::count_if(steps.begin(), steps.end(), asks)) <= item.questions.size())
    return std::nullopt;
  return scenario::Problem{pick, "", i18n::diagnostic("homework.error.unanswered")};
}

/// Students' seeds derive from the id, so it must never change for the same title and items. The constant member is
/// part of what every release has hashed.
std::string assignment_id(const nlohmann::json& title, const nlohmann::json& items) {
  const nlohmann::json hashed = {{"lockstep_assignment", 1}, {"title", title}, {"items", items}};
  return fmt::format("{:016x}", hash_of(hashed.dump()));
}

/// Checkpoints need no comparison, because answered_checkpoint() finds the edition that a student had.
bool is_scored_alike(const AssignmentItem& one, const AssignmentItem& other) {
  if (one.challenge != nullptr && other.challenge != nullptr)
    return one.challenge->goal == other.challenge->goal && one.challenge->scenario == other.challenge->scenario;
  return one.is_own || digest_of(one.questions) == digest_of(other.questions);
}

}  // namespace

std::string AssignmentItem::number_and_id() const { return file.empty() ? id : course::number_and_id(id); }

scenario::Result<Assignment> load_assignment(const std::string& path) {
  auto stored = read_teaching_file(path, course::FileKind::kAssignment);
  if (!stored) return stored.problems();
  auto content = migration::current_assignment(std::move(stored.value()), path, templates_to_embed);
  if (!content) return content.problems();
  for (nlohmann::json& entry : content.value().at("items")) entry = item_with_ids(std::move(entry));
  return assignment_from_json(content.value(), path);
}

scenario::Result<Assignment> make_assignment(const std::string& title, const std::vector<std::string>& picks) {
  constexpr size_t kTitleMax = 200;
  const std::string text = base::printable(title);
  if (text.find_first_not_of(' ') == std::string::npos || count_characters(text) > kTitleMax)
    return scenario::Problem{"", "", i18n::diagnostic("homework.error.title", kTitleMax)};
  nlohmann::json root = {{"lockstep_assignment", migration::kAssignmentFormat},
                         {"title", {{"zh", text}, {"en", text}}},
                         {"items", nlohmann::json::array()}};
  nlohmann::json content = nlohmann::json::object();
  for (const std::string& pick : picks) {
    const auto entry = entry_for_pick(pick, content);
    if (!entry) return entry.problems();
    root["items"].push_back(item_with_ids(entry.value()));
  }
  root["id"] = assignment_id(root.at("title"), root.at("items"));
  root["content"] = std::move(content);
  const auto problems = scenario::check_against_schema(root, "assignment.schema.json", {text, ""});
  if (!problems.empty()) return problems;
  auto assignment = assignment_from_json(root, text, picks);
  for (size_t i = 0; assignment && i < picks.size(); ++i) {
    const AssignmentItem& item = assignment.value().items[i];
    if (item.lesson == nullptr) continue;
    if (const auto problem = unanswered_question(item, picks[i])) return *problem;
  }
  return assignment;
}

bool accept_same_hand_ins(const Assignment& one, const Assignment& other) {
  return one.id == other.id &&
         std::equal(one.items.begin(), one.items.end(), other.items.begin(), other.items.end(), is_scored_alike);
}

scenario::Result<course::Checkpoint> answered_checkpoint(const AssignmentItem& item, uint64_t seed,
                                                         const std::string& digest) {
  const auto fits = [&](const auto& made) { return made && digest_of(checkpoint_questions(made.value())) == digest; };
  auto assigned = course::make_checkpoint(item.chapter(), seed, *item.templates, {});
  if (digest.empty() || fits(assigned)) return assigned;
  for (const std::string_view edition : course::kEditions) {
    const auto templates = course::load_templates(item.chapter(), edition);
    if (!templates) continue;
    auto drawn = course::make_checkpoint(item.chapter(), seed, templates.value(), {});
    if (fits(drawn)) return drawn;
  }
  return assigned;
}

uint64_t checkpoint_seed(const Assignment& assignment, const std::string& student) {
  constexpr uint64_t kSeeds = 1'000'000'000;  // A spreadsheet shows nine digits as they are.
  return hash_combine(hash_of(assignment.id), hash_of(student_key(student))) % kSeeds;
}

std::string item_label(const AssignmentItem& item, const std::string& number, i18n::Language language) {
  if (item.kind == ItemKind::kCheckpoint) return i18n::tr(language, "homework.item.checkpoint", item.title);
  return i18n::tr(language, item.kind == ItemKind::kLesson ? "homework.item.lesson" : "homework.item.challenge", number,
                  item.title);
}

}  // namespace lockstep::assessment
