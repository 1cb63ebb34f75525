#include "migration/interview.h"

#include <nlohmann/json.hpp>
#include <string>

#include "migration/cards.h"
#include "platform/data_folder.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::migration {
namespace {

const nlohmann::json& interview_material_in_0_5() {
  static const nlohmann::json kMaterial = [] {
    const auto bytes = scenario::read_file(platform::data_folder() + "/assets/migration/interview-0.5.0.json");
    return scenario::try_parse_json(bytes ? bytes.value() : "");
  }();
  return kMaterial;
}

/// Null unless `name` is a string and `object` has that member.
const nlohmann::json& member_or_null(const nlohmann::json& object, const nlohmann::json& name) {
  static const nlohmann::json kNull;
  return name.is_string() && object.contains(name.get<std::string>()) ? object.at(name.get<std::string>()) : kNull;
}

/// `kind` is "cards", "reviews" or "drills". Null for an unknown id.
const nlohmann::json& asked_in_0_5(const char* kind, const nlohmann::json& id) {
  return member_or_null(member_or_null(interview_material_in_0_5(), kind), id);
}

void add_asked(nlohmann::json& saved, const char* name, const char* kind, const nlohmann::json& id) {
  if (saved.contains(name) || !id.is_string()) return;
  if (const nlohmann::json& asked = asked_in_0_5(kind, id); !asked.is_null()) saved[name] = asked;
}

void convert_card_answer(nlohmann::json& answer) {
  if (!answer.contains("card")) return;
  convert_card_ids(answer["card"]);
  const bool is_answered = !member_or_null(answer, "said").empty() || answer.contains("text");
  if (is_answered) add_asked(answer, "asked", "cards", answer.at("card"));
}

void add_asked_drill(nlohmann::json& record) {
  if (!record.contains("diagnosis") || record.contains("asked_drill")) return;
  const nlohmann::json& drill = asked_in_0_5("drills", member_or_null(record, "drill"));
  const nlohmann::json& diagnosis = member_or_null(member_or_null(drill, "diagnoses"), member_or_null(record, "fault"));
  if (diagnosis.is_null()) return;
  record["asked_drill"] = {{"title", drill.at("title")}, {"diagnosis", diagnosis}, {"remedies", drill.at("remedies")}};
}

}  // namespace

bool has_interview_material() { return interview_material_in_0_5().is_object(); }

void convert_interview_record(nlohmann::json& record) {
  if (record.contains("questions")) {
    for (nlohmann::json& answer : record["questions"]) convert_card_answer(answer);
  }
  if (record.contains("design")) convert_card_answer(record["design"]);
  if (record.contains("line")) add_asked(record, "asked_review", "reviews", member_or_null(record, "review"));
  add_asked_drill(record);
}

void convert_open_interview(nlohmann::json& interview) {
  if (interview.contains("upcoming")) convert_card_ids(interview["upcoming"]);
  if (interview.contains("card")) convert_card_ids(interview["card"]);
  add_asked(interview, "asked", "cards", member_or_null(interview, "card"));
  if (interview.contains("record")) convert_interview_record(interview["record"]);
  if (interview.contains("review")) convert_open_review(interview["review"]);
}

void convert_open_practice(nlohmann::json& practice) {
  const nlohmann::json& cards = member_or_null(practice, "cards");
  const nlohmann::json& at = member_or_null(practice, "at");
  if (!cards.is_array() || !at.is_number_integer() || at.get<size_t>() >= cards.size()) return;
  if (!member_or_null(practice, "said").empty()) add_asked(practice, "asked", "cards", cards.at(at.get<size_t>()));
}

void convert_open_review(nlohmann::json& review) {
  add_asked(review, "asked", "reviews", member_or_null(review, "review"));
}

}  // namespace lockstep::migration
