#include "course/study/mock_interview.h"

#include <algorithm>
#include <utility>

namespace lockstep::course {

std::vector<std::string> interview_cards(const std::vector<Topic>& topics, const std::vector<std::string>& chosen,
                                         const Progress& progress) {
  std::vector<std::pair<Day, std::string>> cards;  // The day on which it was asked last.
  for (const Topic& topic : topics) {
    if (std::count(chosen.begin(), chosen.end(), topic.id) == 0) continue;
    for (const Card& card : topic.cards) {
      const auto tries = progress.cards.find(card.id);
      cards.emplace_back(tries == progress.cards.end() ? INT32_MIN : tries->second.rbegin()->first, card.id);
    }
  }
  std::stable_sort(cards.begin(), cards.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  // Mixed day by day: all at once would bring what was asked today before what never was.
  std::vector<std::string> order;
  for (auto from = cards.begin(); from != cards.end();) {
    std::vector<std::string> group;
    const Day day = from->first;
    for (; from != cards.end() && from->first == day; ++from) group.push_back(from->second);
    for (std::string& card : mixed(group, topics)) order.push_back(std::move(card));
  }
  return order;
}

}  // namespace lockstep::course
