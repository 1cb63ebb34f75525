#include "course/study/asked.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "scenario/reading.h"

namespace lockstep::course {
namespace {

/// A correction in one language leaves it the same statement.
bool is_same_statement(const Text& one, const Text& other) { return one.en == other.en || one.zh == other.zh; }

template <class Statement>
std::vector<bool> moved_check_marks(const std::vector<bool>& marks, const std::vector<Statement>& from,
                                    const std::vector<Statement>& to, Text Statement::* text) {
  std::vector<bool> moved(marks.empty() ? 0 : to.size());
  for (size_t old = 0; old < std::min(marks.size(), from.size()); ++old) {
    for (size_t now = 0; now < to.size(); ++now) {
      if (marks[old] && is_same_statement(from[old].*text, to[now].*text)) moved[now] = true;
    }
  }
  return moved;
}

Text asked_text(const nlohmann::json& object, const char* name) { return scenario::text_from_json(object.at(name)); }

}  // namespace

AskedCard asked_card(const Card& card) { return {card.ask, card.points, card.wrong}; }

AskedReview asked_review(const Text& title, const Review& review) {
  AskedReview asked = {title, review.code, review.faulty_lines, review.why, {}, review.right_fix};
  for (const ReviewFix& fix : review.fixes) asked.fixes.push_back(fix.text);
  return asked;
}

std::vector<bool> said_on(const Card& card, const AskedCard& asked, const std::vector<bool>& said) {
  return moved_check_marks(said, asked.points, card.points, &Point::text);
}

std::vector<bool> claimed_on(const Card& card, const AskedCard& asked, const std::vector<bool>& claimed) {
  return moved_check_marks(claimed, asked.wrong, card.wrong, &WrongAnswer::said);
}

std::optional<size_t> fix_in(const Review& review, const AskedReview& asked, std::optional<size_t> fix) {
  if (!fix || *fix >= asked.fixes.size()) return std::nullopt;
  for (size_t now = 0; now < review.fixes.size(); ++now) {
    if (is_same_statement(asked.fixes[*fix], review.fixes[now].text)) return now;
  }
  return std::nullopt;
}

nlohmann::json asked_to_json(const AskedCard& card) {
  using scenario::text_to_json;
  nlohmann::json points = nlohmann::json::array();
  for (const Point& point : card.points) {
    points.push_back({{"text", text_to_json(point.text)}, {"probe", text_to_json(point.probe)}});
    if (point.is_bonus) points.back()["bonus"] = true;
  }
  nlohmann::json wrong = nlohmann::json::array();
  for (const WrongAnswer& answer : card.wrong)
    wrong.push_back({{"said", text_to_json(answer.said)}, {"but", text_to_json(answer.but)}});
  return {{"ask", text_to_json(card.ask)}, {"points", points}, {"wrong", wrong}};
}

nlohmann::json asked_to_json(const AskedReview& review) {
  nlohmann::json fixes = nlohmann::json::array();
  for (const Text& fix : review.fixes) fixes.push_back(scenario::text_to_json(fix));
  return {{"title", scenario::text_to_json(review.title)}, {"code", review.code}, {"faulty_lines", review.faulty_lines},
          {"why", scenario::text_to_json(review.why)},     {"fixes", fixes},      {"right_fix", review.right_fix}};
}

nlohmann::json asked_to_json(const AskedDrill& drill) {
  nlohmann::json remedies = nlohmann::json::object();
  for (const auto& [id, text] : drill.remedies) remedies[id] = scenario::text_to_json(text);
  return {{"title", scenario::text_to_json(drill.title)},
          {"diagnosis", scenario::text_to_json(drill.diagnosis)},
          {"remedies", remedies}};
}

AskedCard asked_card_from_json(const nlohmann::json& value) {
  AskedCard card = {.ask = asked_text(value, "ask")};
  for (const nlohmann::json& point : value.at("points"))
    card.points.push_back({asked_text(point, "text"), asked_text(point, "probe"), point.value("bonus", false)});
  for (const nlohmann::json& answer : value.at("wrong"))
    card.wrong.push_back({asked_text(answer, "said"), asked_text(answer, "but")});
  return card;
}

AskedReview asked_review_from_json(const nlohmann::json& value) {
  AskedReview review = {.title = asked_text(value, "title"), .why = asked_text(value, "why")};
  value.at("code").get_to(review.code);
  value.at("faulty_lines").get_to(review.faulty_lines);
  value.at("right_fix").get_to(review.right_fix);
  for (const nlohmann::json& fix : value.at("fixes")) review.fixes.push_back(scenario::text_from_json(fix));
  return review;
}

AskedDrill asked_drill_from_json(const nlohmann::json& value) {
  AskedDrill drill = {asked_text(value, "title"), asked_text(value, "diagnosis")};
  for (const auto& remedy : value.at("remedies").items())
    drill.remedies[remedy.key()] = scenario::text_from_json(remedy.value());
  return drill;
}

}  // namespace lockstep::course
