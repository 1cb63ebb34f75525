#include "course/lecture/checkpoint_parts.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "base/nearest.h"
#include "course/assessment/checkpoint_edition.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/lecture/playlist.h"
#include "course/lecture/step_notes.h"
#include "i18n/messages.h"

namespace lockstep::lecture {
namespace {

std::optional<course::QuestionAddress> address_in(const course::Checkpoint& paper, const std::string& id) {
  const size_t index = course::index_of(paper.questions, id);
  if (index == paper.questions.size()) return std::nullopt;
  return course::QuestionAddress{paper.chapter, paper.seed, index};
}

/// Unless the plan names an edition, a question that today's paper lacks comes from the newest edition that asked it.
scenario::Result<course::QuestionAddress> planned_question(const course::Checkpoint& paper, bool names_edition,
                                                           const std::string& id, const scenario::Place& place) {
  if (const auto address = address_in(paper, id)) return *address;
  if (!names_edition) {
    for (const std::string_view edition : course::kEditions) {
      const auto earlier = course::make_checkpoint(course::with_edition(paper.chapter, edition), paper.seed);
      if (const auto address = earlier ? address_in(earlier.value(), id) : std::nullopt) return *address;
    }
  }
  return place.problem(
      i18n::diagnostic("lecture.error.unknown_question", id, scenario::one_of(scenario::ids_of(paper.questions))));
}

}  // namespace

scenario::Result<course::Checkpoint> planned_paper(const nlohmann::json& value, const scenario::Place& place) {
  const std::string edition = value.value("edition", "");
  const std::vector<std::string> editions(course::kEditions.begin(), course::kEditions.end());
  if (!edition.empty() && std::find(editions.begin(), editions.end(), edition) == editions.end())
    return place.at("edition").problem(i18n::diagnostic("lecture.error.edition", edition, scenario::one_of(editions)));
  const auto chapter = course::checkpoint_chapter_named(value.at("checkpoint").get<std::string>(), edition);
  if (!chapter) return place.at("checkpoint").problem(chapter.problems().front().message);
  const auto seed = value.value("seed", kDefaultCheckpointSeed);
  return course::make_checkpoint(course::with_edition(chapter.value(), edition), seed);
}

scenario::Result<std::vector<Part>> checkpoint_parts(const nlohmann::json& value, const scenario::Place& place,
                                                     Findings& findings) {
  const auto paper = planned_paper(value, place);
  if (!paper) return paper.problems();
  nlohmann::json steps = value.value("steps", nlohmann::json::array());
  if (steps.empty()) {
    for (const course::CheckpointQuestion& question : paper.value().questions)
      steps.push_back({{"step", question.id}, {"vote", "once"}});
  }
  std::vector<Part> parts;
  for (size_t index = 0; index < steps.size(); ++index) {
    const nlohmann::json& step = steps[index];
    const scenario::Place at = place.at("steps").at(index);
    if (step.contains("play")) return at.at("play").problem(i18n::diagnostic("lecture.error.play_nothing"));
    const auto address = planned_question(paper.value(), value.contains("edition"), step.at("step"), at.at("step"));
    if (!address) return address.problems();
    const auto lesson = course::checkpoint_lesson(course::address_text(address.value()));
    if (!lesson) return lesson.problems();
    Part part;
    part.lesson = std::make_shared<const course::Lesson>(lesson.value());
    part.title = part.lesson->title;
    part.label = part.lesson->id;
    part.questions = assessment::lesson_questions(*part.lesson);
    part.steps = {step_note_from_json(step, 1, at, findings)};  // The question is the only step of its lesson.
    parts.push_back(part);
  }
  return parts;
}

}  // namespace lockstep::lecture
