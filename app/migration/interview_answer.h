// The unfinished answer of a mock interview, as resume.json stores it.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace lockstep::migration {

/// Releases before 0.5.0 asked all follow-ups before the self-check. The replies of such an answer become further
/// lines of its text. Throws nlohmann::json::exception for a member of the wrong type.
nlohmann::json current_interview_answer(const nlohmann::json& saved);

}  // namespace lockstep::migration
