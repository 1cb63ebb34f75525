#include "course/lesson/saved_answer.h"

#include <nlohmann/json.hpp>

#include "scenario/value_json.h"

namespace lockstep::course {

nlohmann::json answer_to_json(const Prediction& question, size_t option) {
  return {{"question", question.id}, {"value", scenario::value_to_json(question.options[option].value)}};
}

std::optional<size_t> saved_option(const Prediction& question, const nlohmann::json& answer) {
  for (size_t option = 0; option < question.options.size(); ++option) {
    if (answer == answer_to_json(question, option)) return option;
  }
  return std::nullopt;
}

}  // namespace lockstep::course
