#include "course/assessment/scored_question.h"

#include <fmt/format.h>

#include <memory>
#include <nlohmann/json.hpp>

#include "course/lesson/route.h"
#include "course/lesson/script.h"
#include "recipes/fields.h"
#include "trace/conditions.h"

namespace lockstep::assessment {
namespace {

uint64_t digest_of_meaning(const std::vector<uint64_t>& meaning) {
  uint64_t digest = meaning.front();
  for (size_t i = 1; i < meaning.size(); ++i) digest = hash_combine(digest, meaning[i]);
  return digest;
}

}  // namespace

ScoredQuestion with_options_reordered(const ScoredQuestion& question, const std::vector<size_t>& order) {
  ScoredQuestion other = question;
  for (size_t i = 0; i < order.size(); ++i) {
    other.options[i] = question.options[order[i]];
    other.meaning[i + 1] = question.meaning[order[i] + 1];
    if (question.option(question.right) == &question.options[order[i]]) other.right = static_cast<int64_t>(i + 1);
  }
  other.digest = digest_of_meaning(other.meaning);
  return other;
}

const i18n::Text* ScoredQuestion::option(const course::CheckpointAnswer& answer) const {
  const auto* place = std::get_if<int64_t>(&answer);
  if (place == nullptr || *place < 1 || *place > static_cast<int64_t>(options.size())) return nullptr;
  return &options[static_cast<size_t>(*place - 1)];
}

size_t question_number(const course::Lesson& lesson, const course::StepPlace& place) {
  return (place.segment ? course::step_number(lesson.route, {*place.segment, place.step}) : place.step) + 1;
}

std::vector<ScoredQuestion> lesson_questions(const course::Lesson& lesson) {
  std::vector<ScoredQuestion> questions;
  const course::Script script = course::compile_script(std::make_shared<const course::Lesson>(lesson));
  for (const course::ScriptStep& step : script.steps) {
    if (!step.right || !step.beat.predict) continue;
    const course::Prediction& prediction = *step.beat.predict;
    ScoredQuestion question = {question_number(lesson, step.place), prediction.ask,
                               static_cast<int64_t>(*step.right + 1)};
    question.id = prediction.id;
    question.meaning = {hash_of(prediction.at)};
    for (const course::Option& option : prediction.options) {
      question.options.push_back(option.text);
      question.meaning.push_back(hash_of(trace::to_text(option.value)));
    }
    question.digest = digest_of_meaning(question.meaning);
    questions.push_back(std::move(question));
  }
  return questions;
}

std::vector<ScoredQuestion> checkpoint_questions(const course::Checkpoint& checkpoint) {
  std::vector<ScoredQuestion> questions;
  questions.reserve(checkpoint.questions.size());
  for (const course::CheckpointQuestion& one : checkpoint.questions)
    questions.push_back({questions.size() + 1, one.ask, one.answer, {}, one.id, one.lesson, hash_of(one.id), one.id});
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
