#include "migration/interview_answer.h"

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

namespace lockstep::migration {

nlohmann::json current_interview_answer(const nlohmann::json& saved) {
  constexpr int kTypingStage = 0;
  constexpr int kSelfCheckStage = 2;
  if (saved.contains("stage")) return saved;

  using Texts = std::vector<std::string>;
  std::string typed;
  for (const std::string& paragraph : saved.value("paragraphs", Texts())) typed += paragraph + "\n";
  typed += saved.value("typed", "");
  Texts parts = saved.value("answers", Texts());
  parts.push_back(typed);
  std::string answer;
  for (const std::string& part : parts) {
    if (!answer.empty() && !part.empty()) answer += '\n';
    answer += part;
  }
  if (!saved.value("compares", false)) return {{"stage", kTypingStage}, {"typed", answer}};
  return {{"stage", kSelfCheckStage}, {"answers", Texts{answer}}, {"said", saved.value("said", std::vector<bool>())}};
}

}  // namespace lockstep::migration
