#include "course/lecture/lecture.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/place.h"
#include "base/utf8.h"
#include "course/assessment/assignment.h"
#include "course/assessment/teaching_file.h"
#include "course/lecture/plan_reader.h"
#include "course/lecture/saved_slide.h"
#include "course/lecture/step_notes.h"
#include "course/lesson/prose.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "platform/data_folder.h"

namespace lockstep::lecture {
namespace {

size_t seconds_needed(const Part& part) {
  constexpr size_t kStepSeconds = 30;  // also for a question that is answered aloud
  constexpr size_t kVoteSeconds = 60;
  constexpr size_t kDiscussionSeconds = 90;
  if (part.lesson == nullptr) return 0;
  size_t seconds = kStepSeconds * (slide_ids(*part.lesson).size() + part.questions.size());
  for (const StepNote& note : part.steps) {
    if (note.votes != Votes::kNone) seconds += kVoteSeconds;
    if (note.votes == Votes::kTwice) seconds += kDiscussionSeconds + kVoteSeconds;
  }
  return seconds;
}

/// A long slide has text of 21 px.
bool fits_in_lines(const std::string& markdown) {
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
  for (const auto* problems : {&broken, &errors, &warnings}) {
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

int32_t minutes_needed(std::span<const Part> parts) {
  constexpr size_t kSecondsPerMinute = 60;
  size_t seconds = 0;
  for (const Part& part : parts) seconds += seconds_needed(part);
  return std::max(1, static_cast<int32_t>((seconds + kSecondsPerMinute - 1) / kSecondsPerMinute));
}

scenario::Result<Plan> load_plan(const std::string& path) {
  const auto content = assessment::read_teaching_file(path, course::FileKind::kLecture);
  if (!content) return content.problems();
  Plan plan = PlanReader().read(content.value(), path);
  if (std::any_of(plan.parts.begin(), plan.parts.end(), [](const Part& part) { return part.lesson != nullptr; }))
    return plan;
  if (!plan.findings.broken.empty()) return plan.findings.broken;
  return scenario::Problem{path, "/parts", i18n::diagnostic("lecture.error.no_lesson")};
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

std::span<const Part> parts_of_entry(const Plan& plan, size_t entry) {
  const auto is_of_entry = [&](const Part& part) { return part.entry == entry; };
  const auto first = std::find_if(plan.parts.begin(), plan.parts.end(), is_of_entry);
  const auto count = static_cast<size_t>(std::count_if(first, plan.parts.end(), is_of_entry));
  return std::span(plan.parts).subspan(static_cast<size_t>(first - plan.parts.begin()), count);
}

bool fits_on_slide(const i18n::Text& markdown) { return fits_in_lines(markdown.en) && fits_in_lines(markdown.zh); }

Findings check_plan(const Plan& plan) {
  Findings findings = plan.findings;
  std::vector<scenario::Problem>& problems = findings.errors;
  const bool has_estimates =
      std::any_of(plan.parts.begin(), plan.parts.end(), [](const Part& part) { return part.is_estimated; });
  const scenario::Problem total = {plan.file, "/minutes",
                                   i18n::diagnostic("lecture.error.total", plan.end(), plan.minutes)};
  if (has_estimates && plan.end() > plan.minutes) findings.warnings.push_back(total);
  if (!has_estimates && plan.end() != plan.minutes) problems.push_back(total);
  for (size_t entry = 0; entry <= plan.parts.back().entry; ++entry) {
    const std::span<const Part> parts = parts_of_entry(plan, entry);
    const Part& part = parts.front();
    const scenario::Place place = scenario::Place{plan.file, "/parts"}.at(entry);
    if (const int32_t needed = minutes_needed(parts); part.lesson != nullptr && needed > part.minutes) {
      const std::string& id = part.lesson->id;
      const std::string name = id.empty() ? part.title.en : id.substr(0, id.find('.'));  // "CP6" for "CP6.2"
      findings.warnings.push_back(
          place.at("minutes").problem(i18n::diagnostic("lecture.warning.too_short", name, needed)));
    }
    if (part.text && !fits_on_slide(*part.text))
      problems.push_back(place.at("text").problem(i18n::diagnostic("lecture.error.too_long")));
  }
  if (plan.assignment.empty()) return findings;
  const auto assignment = assessment::load_assignment(plan.assignment);
  if (!assignment) problems.insert(problems.end(), assignment.problems().begin(), assignment.problems().end());
  return findings;
}

}  // namespace lockstep::lecture
