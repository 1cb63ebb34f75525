// What can be done to a thing on the stage: the same list for the row of buttons, the keys and the context
// menus. Verbs come in pairs (pause and resume), of which the one that makes sense now is offered.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "i18n/messages.h"
#include "i18n/messages.h"
#include "scene/thing.h"
#include "trace/formats/text.h"
#include "trace/snapshot.h"

namespace lockstep::gui {

struct Offer {
  std::string name;  ///< as interventions are called: "pause A"
  std::string id;    ///< of its button or row, after "action/" or "menu/": "pause", "rule none"
  i18n::Key what = "gui.pause";
  std::string about = {};  ///< for the {0} in `what`: another server
  std::string key = {};    ///< empty: none
  bool possible = false;
  scenario::Intervention fault = {};  ///< what `name` stands for
  i18n::Key tip = {};
};

struct OfferInput {
  const trace::Snapshot& snapshot;
  const scenario::Scenario& scenario;
  const std::vector<std::string>& possible;  ///< Tape::possible()
};

std::vector<Offer> offers_for_client(const OfferInput& input, const std::string& client);

/// What an offer is called.
std::string text_of(const Offer& offer, trace::Language language);

/// For a region of the stage: "client/A", "server/zk1", "link/A>zk1", "message/17", "znode/...", "session/A#1",
/// "resource/db"; empty if nothing can be done to it.
std::vector<Offer> offers_for_region(const OfferInput& input, std::string_view region);

/// The client that a thing or its region belongs to; empty if none.
std::string owner_of(const trace::Snapshot& snapshot, const scene::Thing& thing);
std::string client_of_region(const trace::Snapshot& snapshot, std::string_view region);

/// Whether the resource checks tokens.
bool has_fencing(const OfferInput& input);
/// The rule that the fencing switch would set now: "none" or "greater_or_equal".
std::string other_rule(const OfferInput& input);
/// The action that sets it.
scenario::Intervention fencing_switch(const OfferInput& input);

/// The names that the panels offer.
struct PossibleInterventions {
  std::vector<std::string> names;
};

}  // namespace lockstep::gui
