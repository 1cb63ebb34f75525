#include "course/assessment/scored_question.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "course/lesson/evidence.h"
#include "course/lesson/route.h"
#include "play/run.h"
#include "recipes/fields.h"
#include "trace/conditions.h"

namespace lockstep::assessment {
namespace {

void add_run_questions(const std::shared_ptr<const course::Lesson>& lesson, std::optional<size_t> variant,
                       size_t steps_before, std::vector<ScoredQuestion>& questions) {
  course::Evidence evidence(lesson, variant);
  evidence.read(play::play_to_end(course::scenario_of(*lesson, variant)), true);
  for (size_t step = 0; step < lesson->beats.size(); ++step) {
    const auto& prediction = lesson->beats[step].predict;
    const auto& answer = evidence.answer(step);
    if (!prediction || !answer) continue;
    const std::vector<course::Option>& options = prediction->options;
    const auto right = std::find_if(options.begin(), options.end(),
                                    [&](const course::Option& option) { return option.value == answer->value; });
    if (right == options.end()) continue;
    ScoredQuestion question = {steps_before + step + 1, prediction->ask, int64_t{right - options.begin() + 1}};
    question.digest = hash_of(prediction->at);
    for (const course::Option& option : options) {
      question.options.push_back(option.text);
      question.digest = hash_combine(question.digest, hash_of(trace::to_text(option.value)));
    }
    questions.push_back(std::move(question));
  }
}

}  // namespace

const i18n::Text* ScoredQuestion::option(const course::CheckpointAnswer& answer) const {
  const auto* place = std::get_if<int64_t>(&answer);
  if (place == nullptr || *place < 1 || *place > static_cast<int64_t>(options.size())) return nullptr;
  return &options[static_cast<size_t>(*place - 1)];
}

std::vector<ScoredQuestion> lesson_questions(const course::Lesson& lesson) {
  std::vector<ScoredQuestion> questions;
  const course::Route& route = lesson.route;
  if (route.segments.empty()) add_run_questions(std::make_shared<const course::Lesson>(lesson), {}, 0, questions);
  for (size_t segment = 0; segment < route.segments.size(); ++segment) {
    add_run_questions(course::segment_lesson(lesson, segment), route.segments[segment].variant,
                      course::step_number(route, {segment, 0}), questions);
  }
  return questions;
}

std::vector<ScoredQuestion> checkpoint_questions(const course::Checkpoint& checkpoint) {
  std::vector<ScoredQuestion> questions;
  questions.reserve(checkpoint.questions.size());
  for (const course::CheckpointQuestion& one : checkpoint.questions)
    questions.push_back({questions.size() + 1, one.ask, one.answer, {}, one.id, one.lesson, hash_of(one.id)});
  return questions;
}

std::string digest_of(const std::vector<ScoredQuestion>& questions) {
  uint64_t digest = 0;
  for (const ScoredQuestion& question : questions) {
    const uint64_t right = hash_of(course::checkpoint_answer_to_json(question.right).dump());
    digest = hash_combine(hash_combine(hash_combine(digest, question.number), right), question.digest);
  }
  return fmt::format("{:016x}", digest);
}

}  // namespace lockstep::assessment
