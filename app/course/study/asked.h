// Copies of a card, code review or drill as it was asked. Saved answers refer to these by position, so that they keep
// their meaning and score when the course is edited.
#pragma once

#include <cstddef>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "course/review/review.h"
#include "course/study/cards.h"

namespace lockstep::course {

struct AskedCard {
  Text ask = {};
  std::vector<Point> points = {};
  std::vector<WrongAnswer> wrong = {};

  bool operator==(const AskedCard&) const = default;
};

struct AskedReview {
  Text title = {};
  std::vector<std::string> code = {};
  std::vector<size_t> faulty_lines = {};  ///< empty: the listing is correct
  Text why = {};
  std::vector<Text> fixes = {};
  size_t right_fix = 0;

  bool operator==(const AskedReview&) const = default;
};

struct AskedDrill {
  Text title = {};
  Text diagnosis = {};                        ///< the right one
  std::map<std::string, Text> remedies = {};  ///< by id

  bool operator==(const AskedDrill&) const = default;
};

AskedCard asked_card(const Card& card);
AskedReview asked_review(const Text& title, const Review& review);

/// Moves the check marks on the points of `asked` to the points of `card` that have the same text.
std::vector<bool> said_on(const Card& card, const AskedCard& asked, const std::vector<bool>& said);
/// The same for the wrong answers.
std::vector<bool> claimed_on(const Card& card, const AskedCard& asked, const std::vector<bool>& claimed);
/// The position in `review` of a fix of `asked`; nullopt if no fix has its text.
std::optional<size_t> fix_in(const Review& review, const AskedReview& asked, std::optional<size_t> fix);

nlohmann::json asked_to_json(const AskedCard& card);
nlohmann::json asked_to_json(const AskedReview& review);
nlohmann::json asked_to_json(const AskedDrill& drill);
/// These throw nlohmann::json::exception unless the JSON fits the progress schema.
AskedCard asked_card_from_json(const nlohmann::json& value);
AskedReview asked_review_from_json(const nlohmann::json& value);
AskedDrill asked_drill_from_json(const nlohmann::json& value);

}  // namespace lockstep::course
