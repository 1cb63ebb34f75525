// The parts of a draft, each worked out by itself: see draft.h.
#pragma once

#include <vector>

#include <nlohmann/json.hpp>

#include "course/lesson/lesson.h"
#include "i18n/messages.h"
#include "trace/formats/ending.h"
#include "trace/trace.h"

namespace lockstep::course {

Text to_write(i18n::Key hint);

/// The scenario without what is as it would be anyway: as somebody would have written it.
nlohmann::json plain_scenario(const scenario::Scenario& scenario);

/// A fault, or something that goes wrong.
bool is_trouble(const trace::Event& event);
/// The events that a story of the whole run needs, in order.
std::vector<int64_t> deciding_moments(const trace::Trace& run);
/// The story of a run: its start, these events, its end.
std::vector<Beat> steps_of_run(const trace::Trace& run, const trace::Ending& ending,
                               const std::vector<int64_t>& moments);
/// The story of the deciding moments for a lesson's file, with what its author has yet to write.
nlohmann::json draft_beats(const trace::Trace& run, const trace::Ending& ending);

/// What was seen in the run, and what breaks it. `scenario` is the JSON that variants are patches of.
struct DraftClaims {
  nlohmann::json claims = nlohmann::json::array();
  nlohmann::json variants = nlohmann::json::array();
};
DraftClaims draft_claims(const trace::Trace& run, const nlohmann::json& scenario);

}  // namespace lockstep::course
