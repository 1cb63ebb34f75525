#include "course/lecture/plan_edits.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/utf8.h"
#include "course/lecture/playlist.h"
#include "course/lecture/step_notes.h"

namespace lockstep::lecture {
namespace {

const char* language_member(i18n::Language language) { return language == i18n::Language::kZh ? "zh" : "en"; }

nlohmann::json::iterator find_step_entry(nlohmann::json& steps, const std::string& step) {
  return std::find_if(steps.begin(), steps.end(), [&](const nlohmann::json& one) { return one.at("step") == step; });
}

/// A member that says nothing about its step is removed.
void replace_step_entry(nlohmann::json& entry, const std::string& step, nlohmann::json value) {
  nlohmann::json steps = entry.value("steps", nlohmann::json::array());
  value["step"] = step;
  auto place = find_step_entry(steps, step);
  if (place != steps.end()) place = steps.erase(place);
  if (value.size() > 1) steps.insert(place, value);
  entry["steps"] = steps;
  if (steps.empty()) entry.erase("steps");
}

}  // namespace

std::string text_of(const nlohmann::json& owner, const char* key, i18n::Language language) {
  if (!owner.contains(key)) return {};
  const nlohmann::json* text = &owner.at(key);
  if (text->is_object() && !text->empty())
    text = text->contains(language_member(language)) ? &text->at(language_member(language)) : &text->front();
  return text->is_string() ? text->get<std::string>() : "";
}

void set_text(nlohmann::json& owner, const char* key, i18n::Language language, std::string text) {
  constexpr size_t kCharactersMax = 2000;  // as in the schema
  constexpr size_t kCharacterBytesMax = 4;
  text.resize(floor_character_boundary(text, std::min(text.size(), kCharactersMax * kCharacterBytesMax)));
  while (count_characters(text) > kCharactersMax) text.resize(floor_character_boundary(text, text.size() - 1));
  if (text.empty()) {
    owner.erase(key);
  } else if (owner.contains(key) && owner.at(key).is_object() && owner.at(key).size() > 1) {
    owner[key][language_member(language)] = text;
  } else {
    owner[key] = text;
  }
}

void insert_entry(nlohmann::json& root, size_t index, const nlohmann::json& entry) {
  nlohmann::json& entries = root.at("parts");
  if (entries.size() < kEntriesMax) entries.insert(entries.begin() + static_cast<ptrdiff_t>(index), entry);
}

void move_entry(nlohmann::json& root, size_t from, size_t to) {
  const nlohmann::json entry = root.at("parts").at(from);
  root.at("parts").erase(from);
  insert_entry(root, to, entry);
}

void remove_entry(nlohmann::json& root, size_t index) {
  nlohmann::json& entries = root.at("parts");
  const auto shows_homework = [](const nlohmann::json& entry) { return entry.contains("homework"); };
  const bool was_homework = shows_homework(entries.at(index));
  entries.erase(index);
  if (was_homework && std::none_of(entries.begin(), entries.end(), shows_homework)) root.erase("assignment");
}

nlohmann::json checkpoint_entry(const nlohmann::json& entries, const std::string& chapter) {
  uint64_t seed = kDefaultCheckpointSeed;
  const auto has_seed = [&](const nlohmann::json& entry) {
    return entry.contains("checkpoint") && entry.value("seed", nlohmann::json(kDefaultCheckpointSeed)) == seed;
  };
  while (std::any_of(entries.begin(), entries.end(), has_seed)) ++seed;
  return {{"checkpoint", chapter}, {"seed", seed}};
}

void set_range(nlohmann::json& entry, const course::Lesson& whole, StepRange range) {
  const std::vector<std::string> ids = slide_ids(whole);
  for (const char* key : {"from", "to", "minutes"}) entry.erase(key);
  if (range.first > 0) entry["from"] = ids.at(range.first);
  if (range.last + 1 < ids.size()) entry["to"] = ids.at(range.last);
}

nlohmann::json step_entry(const nlohmann::json& entry, const std::string& step) {
  nlohmann::json steps = entry.value("steps", nlohmann::json::array());
  const auto found = find_step_entry(steps, step);
  return found == steps.end() ? nlohmann::json::object() : *found;
}

void set_step_notes(nlohmann::json& entry, const std::string& step, i18n::Language language, const std::string& text) {
  nlohmann::json value = step_entry(entry, step);
  set_text(value, "notes", language, text);
  replace_step_entry(entry, step, std::move(value));
}

Votes votes_at(const nlohmann::json& entry, const std::string& step) {
  const nlohmann::json value = step_entry(entry, step);
  if (!value.contains("vote")) return Votes::kNone;
  return value.at("vote") == "once" ? Votes::kOnce : Votes::kTwice;
}

void set_votes(nlohmann::json& entry, const std::string& step, Votes votes) {
  nlohmann::json value = step_entry(entry, step);
  value["vote"] = votes == Votes::kOnce ? "once" : "twice";
  if (votes == Votes::kNone) value.erase("vote");
  if (votes != Votes::kTwice) value.erase("hold_counts");
  replace_step_entry(entry, step, std::move(value));
}

void toggle_question(nlohmann::json& entry, const std::vector<std::string>& paper, const std::string& question) {
  const auto voted = [](const std::string& id) { return nlohmann::json{{"step", id}, {"vote", "once"}}; };
  nlohmann::json steps = entry.value("steps", nlohmann::json::array());
  if (steps.empty()) std::transform(paper.begin(), paper.end(), std::back_inserter(steps), voted);
  if (const auto asked = find_step_entry(steps, question); asked != steps.end()) {
    steps.erase(asked);
  } else {
    const auto rank = [&](const std::string& id) { return std::find(paper.begin(), paper.end(), id); };
    const auto is_later = [&](const nlohmann::json& step) { return rank(step.at("step")) > rank(question); };
    steps.insert(std::find_if(steps.begin(), steps.end(), is_later), voted(question));
  }
  if (steps.empty()) return;  // That would ask them all.
  entry["steps"] = steps;
  entry.erase("minutes");
}

}  // namespace lockstep::lecture
