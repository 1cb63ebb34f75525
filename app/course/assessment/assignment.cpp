#include "course/assessment/assignment.h"

#include <fmt/format.h>
#include <algorithm>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "base/place.h"
#include "base/printable.h"
#include "base/utf8.h"
#include "course/assessment/hand_in.h"
#include "course/assessment/question_template.h"
#include "course/assessment/teaching_file.h"
#include "course/catalog/chapter.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/catalog/lesson_reference.h"
#include "course/catalog/opening.h"
#include "course/lesson/reading.h"
#include "course/lesson/released_course.h"
#include "i18n/messages.h"
#include "recipes/fields.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::assessment {
namespace {

AssignmentItem lesson_item(const std::shared_ptr<const course::Lesson>& lesson, const std::string& file) {
  return {ItemKind::kLesson, lesson->id, lesson->title, file, lesson, nullptr, lesson_questions(*lesson)};
}

/// `built_in`: the file of the lesson that it is a copy of.
scenario::Result<AssignmentItem> embedded_item(const nlohmann::json& value, const scenario::Place& place,
                                               const std::string& built_in = "") {
  // The name is no file's, so the window does not try to reload the lesson.
  const std::string name = place.file + "#" + place.pointer;
  auto lesson = course::lesson_from_json(value, name);
  if (lesson && !built_in.empty()) lesson.value().file = built_in;
  if (lesson) return lesson_item(std::make_shared<const course::Lesson>(lesson.value()), built_in);
  std::vector<scenario::Problem> problems = lesson.problems();
  for (scenario::Problem& problem : problems) {
    if (problem.file == name) problem = place.below(problem.pointer).problem(problem.message);
  }
  return problems;
}

scenario::Result<std::vector<course::QuestionTemplate>> assigned_templates(const nlohmann::json& content,
                                                                           const std::string& chapter,
                                                                           const scenario::Place& place) {
  const std::string key = std::string(course::kCheckpointScheme) + chapter;
  if (!content.contains(key) || !content.at(key).is_array()) return course::load_templates(chapter);
  std::vector<course::QuestionTemplate> templates;
  for (const nlohmann::json& body : content.at(key))
    templates.push_back({scenario::Place{place.file, "/content"}.at(key).at(templates.size()), body.at("id"), body});
  return templates;
}

scenario::Result<AssignmentItem> checkpoint_item(const std::string& name, const nlohmann::json& content,
                                                 const scenario::Place& place) {
  const auto id = course::checkpoint_chapter_named(name);
  if (!id) return place.problem(id.problems().front().message);
  auto templates = assigned_templates(content, id.value(), place);
  if (!templates) return templates.problems();
  std::vector<scenario::Problem> ignored;
  const std::vector<course::Chapter> chapters = course::load_chapters(scenario::data_folder() + "/lessons", ignored);
  const course::Chapter* chapter = course::find_chapter(chapters, id.value());
  return AssignmentItem{
      .kind = ItemKind::kCheckpoint,
      .id = std::string(course::kCheckpointScheme) + id.value(),
      .title = chapter != nullptr ? chapter->title : i18n::Text{name, name},
      .templates = std::make_shared<const std::vector<course::QuestionTemplate>>(std::move(templates.value()))};
}

scenario::Result<AssignmentItem> item_from_json(const nlohmann::json& entry, const nlohmann::json& content,
                                                const scenario::Place& item_place) {
  const std::string& key = entry.begin().key();
  const scenario::Place place = item_place.at(key);
  if (key == "own_lesson") return embedded_item(entry.front(), place);
  const auto id = entry.front().get<std::string>();
  if (key == "checkpoint") return checkpoint_item(id, content, place);
  const std::string file = course::built_in_file(id);
  if (key == "lesson" && content.contains(id))
    return embedded_item(content.at(id), scenario::Place{place.file, "/content"}.at(id), file);
  const scenario::Problem unknown = place.problem(i18n::diagnostic("homework.error.unknown_item", id));
  if (file.empty()) return unknown;
  const auto opened = course::open_file(file);
  if (!opened) return opened.problems();
  if (key == "lesson" && opened.value().lesson) return lesson_item(opened.value().lesson, file);
  const auto& challenge = opened.value().challenge;
  if (key != "challenge" || !challenge) return unknown;
  return AssignmentItem{ItemKind::kChallenge, challenge->id, challenge->title, file, nullptr, challenge};
}

/// Replaces an item's lesson numbers with ids, so that a saved assignment keeps its meaning in later releases.
nlohmann::json item_with_ids(nlohmann::json entry) {
  for (const char* path : {"/lesson", "/own_lesson/builds_on", "/own_lesson/review/lessons"}) {
    const nlohmann::json::json_pointer pointer(path);
    if (!entry.contains(pointer)) continue;
    for (nlohmann::json& reference : entry.at(pointer)) {  // A string iterates over itself.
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
  std::optional<course::ReleasedCourse> released;
  if (root.at("lockstep_assignment") == 1) released.emplace();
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

/// Adds a built-in lesson or checkpoint to `embedded`.
scenario::Result<nlohmann::json> entry_for_pick(const std::string& pick, nlohmann::json& embedded) {
  if (pick.starts_with(course::kCheckpointScheme)) {
    const auto chapter = course::checkpoint_chapter_named(pick.substr(course::kCheckpointScheme.size()));
    if (!chapter) return chapter.problems();
    const auto templates = course::load_templates(chapter.value());
    if (!templates) return templates.problems();
    nlohmann::json& bodies = embedded[std::string(course::kCheckpointScheme) + chapter.value()] =
        nlohmann::json::array();
    for (const course::QuestionTemplate& one : templates.value()) bodies.push_back(one.body);
    return nlohmann::json{{"checkpoint", chapter.value()}};
  }
  const auto opened = course::open_file(pick);
  if (!opened) return opened.problems();
  const auto is_built_in = [&](const std::string& id) {
    std::error_code error;
    return std::filesystem::equivalent(pick, course::built_in_file(id), error);
  };
  const auto& challenge = opened.value().challenge;
  if (challenge && is_built_in(challenge->id)) return nlohmann::json{{"challenge", challenge->id}};
  const auto& lesson = opened.value().lesson;
  if (!lesson) return scenario::Problem{pick, "", i18n::diagnostic("homework.error.not_assignable")};
  const auto content = scenario::read_json_file(course::file_in_use(pick), pick);
  if (!content) return content.problems();
  if (!is_built_in(lesson->id)) return nlohmann::json{{"own_lesson", content.value()}};
  embedded[lesson->id] = content.value();
  return nlohmann::json{{"lesson", lesson->id}};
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

}  // namespace

std::string AssignmentItem::number_and_id() const { return file.empty() ? id : course::number_and_id(id); }

scenario::Result<Assignment> load_assignment(const std::string& path) {
  auto content = read_teaching_file(path, course::FileKind::kAssignment);
  if (!content) return content.problems();
  for (nlohmann::json& entry : content.value().at("items")) entry = item_with_ids(std::move(entry));
  return assignment_from_json(content.value(), path);
}

scenario::Result<Assignment> make_assignment(const std::string& title, const std::vector<std::string>& picks) {
  constexpr size_t kTitleMax = 200;
  const std::string text = base::printable(title);
  if (text.find_first_not_of(' ') == std::string::npos || count_characters(text) > kTitleMax)
    return scenario::Problem{"", "", i18n::diagnostic("homework.error.title", kTitleMax)};
  nlohmann::json root = {
      {"lockstep_assignment", 1}, {"title", {{"zh", text}, {"en", text}}}, {"items", nlohmann::json::array()}};
  nlohmann::json content = nlohmann::json::object();
  for (const std::string& pick : picks) {
    const auto entry = entry_for_pick(pick, content);
    if (!entry) return entry.problems();
    root["items"].push_back(item_with_ids(entry.value()));
  }
  // The id is that of format 1, so an assignment that is made again by a later version accepts the same hand-ins.
  root["id"] = fmt::format("{:016x}", hash_of(root.dump()));
  root["lockstep_assignment"] = 2;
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

scenario::Result<course::Checkpoint> checkpoint_for(const AssignmentItem& item, uint64_t seed) {
  if (item.templates == nullptr) return course::make_checkpoint(item.chapter(), seed);
  return course::make_checkpoint(item.chapter(), seed, *item.templates, {});
}

scenario::Result<course::Checkpoint> answered_checkpoint(const AssignmentItem& item, uint64_t seed,
                                                         const std::string& digest) {
  const auto fits = [&](const auto& made) { return made && digest_of(checkpoint_questions(made.value())) == digest; };
  auto assigned = checkpoint_for(item, seed);
  if (digest.empty() || fits(assigned)) return assigned;
  const auto templates = course::load_earlier_templates(item.chapter());
  if (!templates) return assigned;
  const auto earlier = course::make_checkpoint(item.chapter(), seed, templates.value(), {});
  return fits(earlier) ? earlier : assigned;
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
