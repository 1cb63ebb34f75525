#include "course/lecture/plan_reader.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/paths.h"
#include "course/assessment/homework_link.h"
#include "course/assessment/teaching_file.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/catalog/lesson_reference.h"
#include "course/lecture/checkpoint_parts.h"
#include "course/lecture/part_address.h"
#include "course/lecture/plan_conversion.h"
#include "course/lecture/run_lesson.h"
#include "course/lecture/step_notes.h"
#include "course/lesson/prose.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "scenario/schema.h"

namespace lockstep::lecture {
namespace {

i18n::Text text_member(const nlohmann::json& value, const char* key) {
  return value.contains(key) ? assessment::text_in_any_language(value.at(key)) : i18n::Text();
}

/// Each kind of part has one key that names it, and some that it may have too.
bool has_keys_of_one_kind(const nlohmann::json& value) {
  const std::vector<std::vector<std::string>> kinds = {{"lesson", "from", "to", "steps"},
                                                       {"run", "title", "from", "to", "steps"},
                                                       {"checkpoint", "edition", "seed", "steps"},
                                                       {"title", "text", "homework"}};
  return std::any_of(kinds.begin(), kinds.end(), [&](const std::vector<std::string>& keys) {
    size_t known = value.count("minutes") + value.count("notes");
    for (const std::string& key : keys) known += value.count(key);
    return value.contains(keys.front()) && known == value.size();
  });
}

scenario::Result<std::vector<Part>> text_part(const nlohmann::json& value, const scenario::Place& place,
                                              const Plan& plan) {
  Part part = {.title = text_member(value, "title"), .shows_homework = value.value("homework", false)};
  if (part.shows_homework && plan.assignment.empty())
    return place.at("homework").problem(i18n::diagnostic("lecture.error.homework"));
  const nlohmann::json languages = value.value("text", nlohmann::json::object());
  for (const auto& [language, markdown] : languages.items()) {
    const scenario::Place at = language.empty() ? place.at("text") : place.at("text").at(language);
    if (const auto wrong = course::markup_problem(markdown.get<std::string>())) return at.problem(*wrong);
  }
  if (value.contains("text") || part.shows_homework) part.text = text_member(value, "text");
  return std::vector{part};
}

/// Stands for an entry that cannot be read, and that may be any JSON.
Part broken_part(const nlohmann::json& value, size_t entry, const scenario::Problem& problem) {
  Part part = {.title = i18n::both("lecture.broken_part", entry + 1), .problem = problem};
  if (value.contains("minutes") && value.at("minutes").is_number_unsigned())
    part.minutes = static_cast<int32_t>(std::min<uint64_t>(value.at("minutes").get<uint64_t>(), kMinutesMax));
  return part;
}

/// Numbers the questions as the presenter counts steps.
std::vector<assessment::ScoredQuestion> questions_by_slide(const course::Lesson& lesson) {
  std::vector<assessment::ScoredQuestion> questions = assessment::lesson_questions(lesson);
  const std::vector<course::StepPlace> steps = course::script_steps(lesson);
  for (assessment::ScoredQuestion& question : questions) {
    const auto is_up_to_question = [&](const course::StepPlace& step) {
      return assessment::question_number(lesson, step) <= question.number;
    };
    question.number = static_cast<size_t>(std::count_if(steps.begin(), steps.end(), is_up_to_question));
  }
  return questions;
}

}  // namespace

scenario::Result<course::Lesson> planned_lesson(const nlohmann::json& value, const scenario::Place& place) {
  const auto name = value.at("lesson").get<std::string>();
  if (const std::string id = course::referenced_id(name); id != name)
    return place.at("lesson").problem(i18n::diagnostic("lecture.error.lesson_number", name, id));
  const std::string beside = base::path_text(std::filesystem::path(place.file).parent_path() / name);
  const std::vector<std::string> files = name.ends_with(".json") ? std::vector{beside} : course::files_with_id(name);
  if (files.size() != 1) return place.at("lesson").problem(i18n::diagnostic("lecture.error.lesson", name));
  return course::load_lesson(files.front());
}

Plan PlanReader::read(const nlohmann::json& root, const std::string& path) {
  Plan plan = {.file = path, .title = text_member(root, "title"), .minutes = root.at("minutes").get<int32_t>()};
  if (root.contains("assignment")) plan.assignment = assessment::assignment_named_in(path, root.at("assignment"));
  int32_t start = 0;
  for (size_t entry = 0; entry < root.at("parts").size(); ++entry) {
    const nlohmann::json& value = root.at("parts").at(entry);
    Parts parts = read_entry(value, scenario::Place{path, "/parts"}.at(entry), plan);
    if (parts) {
      std::vector<Part>& read = parts.value();
      const int32_t minutes = value.value("minutes", minutes_needed(read));
      for (Part& part : read) part.minutes = minutes;
      read.front().notes = text_member(value, "notes");
    } else {
      plan.findings.broken.insert(plan.findings.broken.end(), parts.problems().begin(), parts.problems().end());
      parts = std::vector{broken_part(value, entry, parts.problems().front())};
    }
    for (Part& part : parts.value()) {
      part.entry = entry;
      part.start = start;
      part.is_estimated = !value.contains("minutes");
      plan.parts.push_back(std::move(part));
    }
    start += plan.parts.back().minutes;
  }
  return plan;
}

PlanReader::Parts PlanReader::read_entry(const nlohmann::json& value, const scenario::Place& place, Plan& plan) {
  if (auto problems = old_entry_problems(value, place); !problems.empty()) return problems;
  if (auto problems = scenario::check_against_schema(value, "lecture.schema.json", place, "part"); !problems.empty())
    return problems;
  if (!has_keys_of_one_kind(value)) return place.problem(i18n::diagnostic("lecture.error.part"));
  if (value.contains("checkpoint")) return read_checkpoint(value, place, plan);
  if (value.contains("lesson") || value.contains("run")) return read_scene(value, place, plan);
  return text_part(value, place, plan);
}

PlanReader::Parts PlanReader::read_checkpoint(const nlohmann::json& value, const scenario::Place& place, Plan& plan) {
  nlohmann::json questions = value;
  questions.erase("notes");
  questions.erase("minutes");
  const std::string key = place.pointer + questions.dump();
  if (!checkpoints_.contains(key)) {
    Findings found;
    const auto parts = checkpoint_parts(value, place, found);
    if (!parts) return parts.problems();
    checkpoints_[key] = {parts.value(), found};
  }
  const auto& [parts, found] = checkpoints_.at(key);
  for (const Part& part : parts) {
    // The presenter finds its place in the list by the lesson's file.
    const auto is_same = [&](const Part& other) { return other.lesson->file == part.lesson->file; };
    if (plan.part_with_lesson(part.lesson->file) || std::count_if(parts.begin(), parts.end(), is_same) > 1)
      return place.problem(i18n::diagnostic("lecture.error.repeated_question", part.lesson->id));
  }
  plan.findings.errors.insert(plan.findings.errors.end(), found.errors.begin(), found.errors.end());
  return parts;
}

scenario::Result<Part> PlanReader::whole_scene(const nlohmann::json& value, const scenario::Place& place) {
  const bool is_run = value.contains("run");
  const std::string key = is_run ? run_address(place.file, value) : value.at("lesson").get<std::string>();
  if (const auto known = scenes_.find(key); known != scenes_.end()) return known->second;
  const auto lesson = is_run ? run_lesson(value, place) : planned_lesson(value, place);
  if (!lesson) return lesson.problems();
  Part part;
  part.lesson = part.whole = std::make_shared<const course::Lesson>(lesson.value());
  part.title = part.lesson->title;
  const std::string& id = part.lesson->id;
  if (!is_run) part.label = course::progress_key(id, part.lesson->file) == id ? course::number_and_id(id) : id;
  part.questions = questions_by_slide(*part.lesson);
  return scenes_[key] = part;
}

PlanReader::Parts PlanReader::read_scene(const nlohmann::json& value, const scenario::Place& place, Plan& plan) {
  auto scene = whole_scene(value, place);
  if (!scene) return scene.problems();
  Part& part = scene.value();
  const auto range = range_between(*part.whole, value.value("from", ""), value.value("to", ""), place);
  if (!range) return range.problems();
  part.range = presentable_range(*part.whole, range.value());
  if (part.range != range.value() && value.contains("to"))
    plan.findings.warnings.push_back(place.at("to").problem(i18n::diagnostic("lecture.warning.comparison")));
  if (value.contains("to") && !part.questions.empty()) {
    const auto [script, is_new] = scripts_.try_emplace(part.whole->file);
    if (is_new) script->second = course::compile_script(part.whole);
    part.range = range_with_answers(script->second, part.range);
  }
  const nlohmann::json notes = value.value("steps", nlohmann::json::array());
  part.steps = step_notes_from_json(notes, part, place.at("steps"), plan.findings);
  const bool is_whole = part.range == StepRange{0, slide_ids(*part.whole).size() - 1};
  if (!is_whole || plan.part_with_lesson(part.whole->file)) narrow(part, plan);
  return std::vector{part};
}

/// Gives the part a lesson of its own, with only the steps of its range.
void PlanReader::narrow(Part& part, const Plan& plan) {
  const std::vector<std::string> ids = slide_ids(*part.whole);
  const StepRange range = part.range;
  std::string address;
  for (size_t use = 1; address.empty() || plan.part_with_lesson(address); ++use)
    address = excerpt_address(part.whole->file, ids[range.first], ids[range.last], use);
  std::shared_ptr<const course::Lesson>& excerpt = excerpts_[address];
  if (excerpt == nullptr) excerpt = std::make_shared<const course::Lesson>(excerpt_of(*part.whole, range, address));
  part.lesson = excerpt;

  const size_t added = slide_ids(*excerpt).front() == kSituationId ? 1 : 0;
  std::erase_if(part.steps, [&](const StepNote& note) { return !range.contains(note.step - 1); });
  std::erase_if(part.questions, [&](const auto& question) { return !range.contains(question.number - 1); });
  for (StepNote& note : part.steps) note.step = note.step - range.first + added;
  for (assessment::ScoredQuestion& question : part.questions) question.number = question.number - range.first + added;
}

}  // namespace lockstep::lecture
