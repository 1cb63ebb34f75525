// Four interview cards were merged into others, and their ids are never used again.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace lockstep::migration {

/// The id of the card that has replaced this one. Any other id is returned as it is.
std::string current_card_id(const std::string& id);
/// The same for a saved id, or for each id in a saved list. Other values stay as they are.
void convert_card_ids(nlohmann::json& value);

/// A file of cards without the member `merged`, in which a card listed those that it replaced.
nlohmann::json current_cards(nlohmann::json topic);

}  // namespace lockstep::migration
