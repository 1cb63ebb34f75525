// How much each card and lesson matters to a candidate, as a number of question lists.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "course/study/cards.h"
#include "course/study/focus.h"

namespace lockstep::course {

/// An essential card and a walkthrough count as if so many lists asked them. A lesson gains as many from a mistake in
/// a checkpoint or a walkthrough.
inline constexpr int32_t kEssentialLists = 6;

/// It refers to the cards of `topics`, which must outlive it.
class InterviewValue {
 public:
  InterviewValue(const std::vector<Topic>& topics, Focus focus);

  /// The most valuable first.
  const std::vector<const Card*>& cards() const { return cards_; }
  int32_t of(const Card& card) const { return of_cards_.at(&card); }
  /// That of its most valuable card.
  int32_t of(const std::string& lesson) const;
  bool is_frequent(const Card& card) const { return of(card) >= kFrequentLists; }
  bool is_frequent(const std::string& lesson) const { return of(lesson) >= kFrequentLists; }

 private:
  std::vector<const Card*> cards_;
  std::map<const Card*, int32_t> of_cards_;
  std::map<std::string, int32_t> of_lessons_;
};

}  // namespace lockstep::course
