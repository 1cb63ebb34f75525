// Edits a scenario's JSON in place, so that the members an edit does not concern stay as they were written.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include <nlohmann/json.hpp>

#include "gui/sandbox/scenario_form.h"
#include "play/run.h"

namespace lockstep::gui {

nlohmann::json starter_scenario();

// `current` is what `source` described before the edit.

/// Null restores the default. A new recipe also gets the servers and data that it needs, and a new name replaces the old
/// one in steps, claims and faults.
void set_field(nlohmann::json& source, const scenario::Scenario& current, const FormField& field,
               const nlohmann::json& value);
/// Gives each client of a group its own entry.
void expand_groups(nlohmann::json& source, const scenario::Scenario& current);
/// The new client is like the last one and starts a little later.
void append_client(nlohmann::json& source, const scenario::Scenario& current);
void append_server(nlohmann::json& source, const scenario::Scenario& current);

/// `source` with all faults of its run as its script, and with the clients that were added.
nlohmann::json with_faults_of(const play::Run& run, nlohmann::json source, std::span<const int64_t> left_out = {});
/// The same with only the first injected fault, with the first two, and so on, up to all but the last.
std::vector<nlohmann::json> sources_between_faults(const play::Run& run, const nlohmann::json& source);

/// Removes the steps, claims, faults and server preferences that refer to something that no longer exists.
/// Returns how many.
size_t remove_dangling(nlohmann::json& source);

}  // namespace lockstep::gui
