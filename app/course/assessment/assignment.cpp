#include "course/assessment/assignment.h"

#include <fmt/format.h>
#include <algorithm>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "base/place.h"
#include "base/printable.h"
#include "base/utf8.h"
#include "course/assessment/assignment_reader.h"
#include "course/assessment/checkpoint_edition.h"
#include "course/assessment/hand_in.h"
#include "course/assessment/question_template.h"
#include "course/assessment/teaching_file.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/catalog/lesson_reference.h"
#include "course/catalog/opening.h"
#include "i18n/messages.h"
#include "migration/assignment.h"
#include "recipes/fields.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::assessment {
namespace {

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

scenario::Result<AssignmentReader> start_reading_assignment(const std::string& path) {
  auto stored = read_teaching_file(path, course::FileKind::kAssignment);
  if (!stored) return stored.problems();
  auto content = migration::current_assignment(std::move(stored.value()), path, templates_to_embed);
  if (!content) return content.problems();
  for (nlohmann::json& entry : content.value().at("items")) entry = item_with_ids(std::move(entry));
  return AssignmentReader(std::move(content.value()), path);
}

scenario::Result<Assignment> load_assignment(const std::string& path) {
  auto reader = start_reading_assignment(path);
  if (!reader) return reader.problems();
  return reader.value().take_assignment();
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
  auto assignment = AssignmentReader(std::move(root), text, picks).take_assignment();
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
