// What is true of one thing at one moment, in words.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/thing.h"
#include "scene/views/view.h"

namespace lockstep::inspector {

/// One line of the inspector.
struct Fact {
  std::string name;
  std::string value;
  scene::Role role = scene::Role::kText;
  std::optional<scene::Thing> link = {};  ///< what a click on the value inspects
};

/// A thing's heading and facts. A thing that does not exist at the moment has one fact that says so.
struct FactSheet {
  std::string title;
  std::string note = {};    ///< at the right of the title
  std::string client = {};  ///< whose badge stands before the title
  std::vector<Fact> facts = {};
};

FactSheet facts_of(const scene::Thing& thing, const views::Moment& moment, i18n::Language language);

/// What it thinks, and the fault that has stopped it.
std::string client_state(const trace::ClientRow& client, i18n::Language language);

std::string link_state(const trace::LinkRow& link, i18n::Language language);

/// When it will expire, or how and when it ended.
std::string session_state(const trace::SessionRow& session, i18n::Language language);

/// Its role while it runs, and else what has stopped it.
std::string server_state(const trace::ServerRow& server, i18n::Language language);

/// "70", or "+5" for a change.
std::string write_value(const trace::LedgerRow& write);

}  // namespace lockstep::inspector
