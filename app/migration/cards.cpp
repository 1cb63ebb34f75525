#include "migration/cards.h"

#include <array>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

namespace lockstep::migration {

std::string current_card_id(const std::string& id) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kMergedInto = {
      {{"Q12", "Q11"}, {"Q33", "Q31"}, {"Q38", "Q78"}, {"Q47", "Q52"}}};
  for (const auto& [merged, remaining] : kMergedInto) {
    if (id == merged) return std::string(remaining);
  }
  return id;
}

void convert_card_ids(nlohmann::json& value) {
  const auto convert = [](nlohmann::json& id) {
    if (id.is_string()) id = current_card_id(id.get<std::string>());
  };
  convert(value);
  if (!value.is_array()) return;
  for (nlohmann::json& id : value) convert(id);
}

nlohmann::json current_cards(nlohmann::json topic) {
  if (!topic.contains("cards")) return topic;
  for (nlohmann::json& card : topic["cards"]) {
    if (card.is_object()) card.erase("merged");
  }
  return topic;
}

}  // namespace lockstep::migration
