#include "course/study/interview_value.h"

#include <algorithm>

#include "course/study/walkthroughs.h"

namespace lockstep::course {

InterviewValue::InterviewValue(const std::vector<Topic>& topics, Focus focus) {
  // A card in the candidate's focus counts this many times, and as if one more list asked it.
  constexpr int32_t kFocusFactor = 3;
  for (const Topic& topic : topics) {
    for (const Card& card : topic.cards) {
      const int32_t lists = std::max(card.lists, card.essential ? kEssentialLists : 0);
      const int32_t value = is_in_focus(focus, topic.id) ? (lists + 1) * kFocusFactor : lists;
      cards_.push_back(&card);
      of_cards_[&card] = value;
      for (const std::string& lesson : card.lessons) of_lessons_[lesson] = std::max(of_lessons_[lesson], value);
    }
  }
  std::stable_sort(cards_.begin(), cards_.end(),
                   [&](const Card* one, const Card* other) { return of(*one) > of(*other); });
}

int32_t InterviewValue::of(const std::string& lesson) const {
  const int32_t of_cards = of_lessons_.contains(lesson) ? of_lessons_.at(lesson) : 0;
  return std::max(of_cards, is_walkthrough(lesson) ? kEssentialLists : 0);
}

}  // namespace lockstep::course
