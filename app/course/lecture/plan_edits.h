// The edits that the window makes to the content of a lecture plan.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "course/lecture/lecture.h"

namespace lockstep::lecture {

inline constexpr size_t kEntriesMax = 100;  ///< as in the schema

/// The "text" of a slide that has only its title. A part without any has no slide.
inline constexpr const char* kBlankSlideText = " ";

/// The member `key` of `owner`, which may be any JSON. Empty if it is no text.
std::string text_of(const nlohmann::json& owner, const char* key, i18n::Language language);
/// A text in both languages keeps the other one. An empty text is removed, and one that is too long is cut.
void set_text(nlohmann::json& owner, const char* key, i18n::Language language, std::string text);

void insert_entry(nlohmann::json& root, size_t index, const nlohmann::json& entry);
void move_entry(nlohmann::json& root, size_t from, size_t to);
/// The assignment goes with the last homework slide.
void remove_entry(nlohmann::json& root, size_t index);
/// A checkpoint with a seed that no other entry for its chapter has, so that its questions are new.
nlohmann::json checkpoint_entry(const nlohmann::json& entries, const std::string& chapter);

// The rest edit an entry that can be read.

/// The entry's minutes are estimated again. Its notes on other steps stay.
void set_range(nlohmann::json& entry, const course::Lesson& whole, StepRange range);
/// The member of "steps" for this step, or an empty object.
nlohmann::json step_entry(const nlohmann::json& entry, const std::string& step);
void set_step_notes(nlohmann::json& entry, const std::string& step, i18n::Language language, const std::string& text);
Votes votes_at(const nlohmann::json& entry, const std::string& step);
void set_votes(nlohmann::json& entry, const std::string& step, Votes votes);
/// Asks a checkpoint's question with one vote, or leaves it out. `paper` has the ids of all its questions.
void toggle_question(nlohmann::json& entry, const std::vector<std::string>& paper, const std::string& question);

}  // namespace lockstep::lecture
