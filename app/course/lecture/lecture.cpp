#include "course/lecture/lecture.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/paths.h"
#include "base/place.h"
#include "base/utf8.h"
#include "course/assessment/assignment.h"
#include "course/assessment/teaching_file.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/catalog/lesson_reference.h"
#include "course/lecture/checkpoint_parts.h"
#include "course/lecture/plan_conversion.h"
#include "course/lecture/saved_slide.h"
#include "course/lecture/step_notes.h"
#include "course/lesson/lesson_layout.h"
#include "course/lesson/prose.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "migration/lecture_plan.h"
#include "platform/data_folder.h"

namespace lockstep::lecture {
namespace {

using assessment::text_in_any_language;

std::string beside(const std::string& file, const std::string& name) {
  return base::path_text(std::filesystem::path(file).parent_path() / name);
}

scenario::Result<Part> with_text_slide(Part part, const nlohmann::json& value, const scenario::Place& place) {
  part.shows_homework = value.value("homework", false);
  if (!value.contains("text") && !part.shows_homework) return part;
  const i18n::Text text = value.contains("text") ? text_in_any_language(value.at("text")) : i18n::Text();
  const nlohmann::json languages = value.value("text", nlohmann::json::object());
  for (const auto& [language, markdown] : languages.items()) {
    if (const auto wrong = course::markup_problem(markdown.get<std::string>()))
      return place.at("text").at(language).problem(*wrong);
  }
  part.text = text;
  return part;
}

scenario::Result<course::Lesson> planned_lesson(const nlohmann::json& value, const scenario::Place& place) {
  const auto name = value.at("lesson").get<std::string>();
  if (const std::string id = course::referenced_id(name); id != name)
    return place.at("lesson").problem(i18n::diagnostic("lecture.error.lesson_number", name, id));
  const std::vector<std::string> files =
      name.ends_with(".json") ? std::vector{beside(place.file, name)} : course::files_with_id(name);
  if (files.size() != 1) return place.at("lesson").problem(i18n::diagnostic("lecture.error.lesson", name));
  return course::load_lesson(files.front());
}

scenario::Result<Part> part_from_json(const nlohmann::json& value, const scenario::Place& place, Findings& findings) {
  const bool has_text = value.contains("title") || value.contains("text") || value.contains("homework");
  const size_t kinds = value.count("lesson") + value.count("checkpoint") + (has_text ? 1 : 0);
  const bool is_faulty_text = has_text && (!value.contains("title") || value.contains("steps"));
  const bool has_stray_key = (value.contains("seed") || value.contains("edition")) && !value.contains("checkpoint");
  if (kinds != 1 || is_faulty_text || has_stray_key) return place.problem(i18n::diagnostic("lecture.error.part"));
  Part part = {.minutes = value.at("minutes").get<int32_t>(), .notes = text_in_any_language(value.at("notes"))};
  if (value.contains("checkpoint")) return part;
  if (value.contains("title")) {
    part.title = text_in_any_language(value.at("title"));
    return with_text_slide(std::move(part), value, place);
  }
  const auto lesson = planned_lesson(value, place);
  if (!lesson) return lesson.problems();
  part.lesson = std::make_shared<const course::Lesson>(lesson.value());
  part.title = part.lesson->title;
  const std::string& id = part.lesson->id;
  part.label = course::progress_key(id, part.lesson->file) == id ? course::number_and_id(id) : id;
  part.questions = assessment::lesson_questions(*part.lesson);
  const std::vector<course::StepPlace> steps = course::script_steps(*part.lesson);
  for (assessment::ScoredQuestion& question : part.questions) {
    const auto is_up_to_question = [&](const course::StepPlace& step) {
      return assessment::question_number(*part.lesson, step) <= question.number;
    };
    question.number = static_cast<size_t>(std::count_if(steps.begin(), steps.end(), is_up_to_question));
  }
  part.steps = step_notes_from_json(value.value("steps", nlohmann::json::array()), part, place.at("steps"), findings);
  return part;
}

size_t seconds_needed(const Part& part) {
  constexpr size_t kStepSeconds = 30;  // also for a question that is answered aloud
  constexpr size_t kVoteSeconds = 60;
  constexpr size_t kDiscussionSeconds = 90;
  size_t seconds = kStepSeconds * (slide_ids(*part.lesson).size() + part.questions.size());
  for (const StepNote& note : part.steps) {
    if (note.votes != Votes::kNone) seconds += kVoteSeconds;
    if (note.votes == Votes::kTwice) seconds += kDiscussionSeconds + kVoteSeconds;
  }
  return seconds;
}

/// An estimate for a projector of 1280x720, where a long slide has text of 21 px.
bool fits_on_slide(const std::string& markdown) {
  constexpr size_t kColumns = 100;  // A Chinese character takes two.
  constexpr size_t kLines = 14;
  size_t lines = 0;
  for (const course::Paragraph& paragraph : course::paragraphs_of(markdown)) {
    size_t columns = 0;
    for (const course::Span& span : paragraph.spans) columns += (span.text.size() + count_characters(span.text)) / 2;
    lines += 1 + columns / kColumns;
  }
  return lines <= kLines;
}

}  // namespace

const assessment::ScoredQuestion* Part::question_at(size_t step) const {
  const auto found = std::find_if(questions.begin(), questions.end(),
                                  [&](const assessment::ScoredQuestion& one) { return one.number == step; });
  return found == questions.end() ? nullptr : &*found;
}

std::vector<std::string> Findings::as_warnings() const {
  std::vector<std::string> lines;
  for (const auto* problems : {&errors, &warnings}) {
    for (const scenario::Problem& problem : *problems)
      lines.push_back(i18n::diagnostic("check.warning", scenario::describe(problem)));
  }
  return lines;
}

std::optional<size_t> Plan::part_with_lesson(const std::string& lesson_file) const {
  for (size_t part = 0; part < parts.size(); ++part) {
    if (parts[part].lesson != nullptr && parts[part].lesson->file == lesson_file) return part;
  }
  return std::nullopt;
}

std::optional<size_t> Plan::after(size_t part) const {
  while (++part < parts.size()) {
    if (parts[part].has_slides()) return part;
  }
  return std::nullopt;
}

std::optional<size_t> Plan::before(size_t part) const {
  while (part-- > 0) {
    if (parts[part].has_slides()) return part;
  }
  return std::nullopt;
}

std::string Plan::name_of(size_t part) const {
  const i18n::Text& named = parts[part].title;
  size_t repeats = 0;
  for (size_t other = 0; other < part; ++other) repeats += parts[other].title == named ? 1 : 0;
  return digest_of(named.en + named.zh + std::to_string(repeats));
}

std::vector<scenario::Problem> convert_old_plan(nlohmann::json& root, const std::string& path) {
  const auto lesson = [](const nlohmann::json& value,
                         const scenario::Place& place) -> scenario::Result<migration::PlanLesson> {
    const auto read = planned_lesson(value, place);
    if (!read) return read.problems();
    const bool is_installed = course::is_installed_lesson(read.value());
    return migration::PlanLesson{is_installed ? read.value().id : "", course::layout_for_old_files(read.value())};
  };
  const auto questions = [](const nlohmann::json& value,
                            const scenario::Place& place) -> scenario::Result<std::vector<std::string>> {
    const auto paper = planned_paper(value, place);
    if (!paper) return paper.problems();
    return scenario::ids_of(paper.value().questions);
  };
  return migration::convert_lecture_plan(root, path, {lesson, questions});
}

scenario::Result<Plan> load_plan(const std::string& path) {
  const auto content = assessment::read_teaching_file(path, course::FileKind::kLecture);
  if (!content) return content.problems();
  const nlohmann::json& root = content.value();
  Plan plan = {
      .file = path, .title = text_in_any_language(root.at("title")), .minutes = root.at("minutes").get<int32_t>()};
  if (root.contains("assignment")) plan.assignment = beside(path, root.at("assignment").get<std::string>());
  const scenario::Place parts{path, "/parts"};
  for (size_t entry = 0; entry < root.at("parts").size(); ++entry) {
    const nlohmann::json& value = root.at("parts").at(entry);
    const scenario::Place place = parts.at(entry);
    auto part = part_from_json(value, place, plan.findings);
    if (!part) return part.problems();
    if (part.value().shows_homework && plan.assignment.empty())
      return place.at("homework").problem(i18n::diagnostic("lecture.error.homework"));
    part.value().entry = entry;
    if (!plan.parts.empty()) part.value().start = plan.parts.back().start + plan.parts.back().minutes;
    const auto expanded = value.contains("checkpoint") ? checkpoint_parts(part.value(), value, place, plan.findings)
                                                       : std::vector{part.value()};
    if (!expanded) return expanded.problems();
    for (const Part& one : expanded.value()) {
      // The presenter finds its place in the list by the lesson's file.
      if (one.lesson != nullptr && plan.part_with_lesson(one.lesson->file))
        return place.problem(i18n::diagnostic("homework.error.repeated", one.lesson->id));
      plan.parts.push_back(one);
    }
  }
  if (std::none_of(plan.parts.begin(), plan.parts.end(), [](const Part& part) { return part.lesson != nullptr; }))
    return parts.problem(i18n::diagnostic("lecture.error.no_lesson"));
  return plan;
}

std::vector<std::string> plan_files(const std::string& folder) {
  auto files = course::lesson_files(folder + "/lectures");
  if (!files) return {};
  // A damaged file stays in the list, so that `check` reports it.
  std::erase_if(files.value(), [](const std::string& file) {
    return assessment::kind_of_file(file) == course::FileKind::kAssignment;
  });
  return files.value();
}

std::string find_plan(const std::string& word) {
  std::error_code error;
  const std::string file = std::filesystem::is_regular_file(word, error)
                               ? word
                               : platform::data_folder() + "/lessons/lectures/" + word + ".json";
  return assessment::kind_of_file(file) == course::FileKind::kLecture ? file : "";
}

Findings check_plan(const Plan& plan) {
  Findings findings = plan.findings;
  std::vector<scenario::Problem>& problems = findings.errors;
  const int32_t total = plan.parts.back().start + plan.parts.back().minutes;
  if (total != plan.minutes)
    problems.push_back({plan.file, "/minutes", i18n::diagnostic("lecture.error.total", total, plan.minutes)});
  size_t seconds = 0;
  for (size_t i = 0; i < plan.parts.size(); ++i) {
    const Part& part = plan.parts[i];
    const scenario::Place place = scenario::Place{plan.file, "/parts"}.at(part.entry);
    if (part.lesson != nullptr) seconds += seconds_needed(part);
    if (i + 1 < plan.parts.size() && plan.parts[i + 1].start == part.start) continue;  // The checkpoint goes on.
    constexpr size_t kSecondsPerMinute = 60;
    const size_t needed = (seconds + kSecondsPerMinute - 1) / kSecondsPerMinute;
    seconds = 0;
    if (part.lesson != nullptr && needed > static_cast<size_t>(part.minutes)) {
      const std::string name = part.lesson->id.substr(0, part.lesson->id.find('.'));  // "CP6" for "CP6.2"
      findings.warnings.push_back(
          place.at("minutes").problem(i18n::diagnostic("lecture.warning.too_short", name, needed)));
    }
    if (const auto& text = part.text; text && !(fits_on_slide(text->en) && fits_on_slide(text->zh)))
      problems.push_back(place.at("text").problem(i18n::diagnostic("lecture.error.too_long")));
  }
  if (plan.assignment.empty()) return findings;
  const auto assignment = assessment::load_assignment(plan.assignment);
  if (!assignment) problems.insert(problems.end(), assignment.problems().begin(), assignment.problems().end());
  return findings;
}

}  // namespace lockstep::lecture
