#include "course/study/walkthroughs.h"

#include <algorithm>
#include <cctype>
#include <utility>

namespace lockstep::course {
namespace {

bool is_open_mistake(const Progress& progress, const Card& card, const std::string& round) {
  const auto answer = progress.rounds.find(round);
  if (answer == progress.rounds.end() || answer->second.right) return false;
  const auto tries = progress.cards.find(card.id);
  if (tries == progress.cards.end()) return true;
  return std::none_of(tries->second.upper_bound(answer->second.day), tries->second.end(),
                      [](const auto& one) { return one.second == Recall::kAll; });
}

}  // namespace

bool is_walkthrough(std::string_view lesson) {
  return std::find(kWalkthroughs.begin(), kWalkthroughs.end(), lesson) != kWalkthroughs.end();
}

Progress answer_round(const Progress& progress, const std::string& lesson, const std::string& step,
                      ReviewAnswer answer) {
  Progress news;
  const std::string round = lesson + "/" + step;
  if (is_walkthrough(lesson) && !progress.rounds.contains(round)) news.rounds[round] = answer;
  return news;
}

std::vector<WalkthroughMistake> walkthrough_mistakes(const Progress& progress, const std::vector<Topic>& topics) {
  std::vector<WalkthroughMistake> mistakes;
  for (const Topic& topic : topics) {
    for (const Card& card : topic.cards) {
      WalkthroughMistake mistake = {&card};
      for (const auto& [round, point] : card.rounds) {
        if (!is_open_mistake(progress, card, round)) continue;
        mistake.points.push_back(point);
        mistake.rounds.push_back(round);
      }
      if (!mistake.points.empty()) mistakes.push_back(std::move(mistake));
    }
  }
  std::stable_sort(mistakes.begin(), mistakes.end(),
                   [](const WalkthroughMistake& one, const WalkthroughMistake& other) {
                     return one.card->lists > other.card->lists;
                   });
  return mistakes;
}

Text round_question(const Beat& step) {
  // A prediction needs its situation.
  if (step.predict)
    return {step.headline.zh + "  ·  " + step.predict->ask.zh, step.headline.en + "  ·  " + step.predict->ask.en};
  if (!step.direction || !step.direction->turn) return {};
  Text prompt = step.direction->turn->prompt;
  if (!prompt.en.empty())
    prompt.en.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(prompt.en.front())));
  return prompt;
}

}  // namespace lockstep::course
