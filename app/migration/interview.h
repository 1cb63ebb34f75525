// Up to 0.5.0, saved answers to cards, code reviews and drills had no copy of what was asked. They get that of 0.5.0.
// These functions leave current and malformed values as they are.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace lockstep::migration {

/// Whether the cards, reviews and drills of 0.5.0 can be read.
bool has_interview_material();

/// Converts a saved mock interview.
void convert_interview_record(nlohmann::json& record);
/// Converts the unfinished mock interview in resume.json, including its record.
void convert_open_interview(nlohmann::json& interview);
/// Converts the unfinished round of cards in resume.json. Its ids must be current.
void convert_open_practice(nlohmann::json& practice);
/// Converts an unfinished code review in resume.json.
void convert_open_review(nlohmann::json& review);

}  // namespace lockstep::migration
