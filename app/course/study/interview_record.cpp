#include "course/study/interview_record.h"

#include <nlohmann/json.hpp>

namespace lockstep::course {
namespace {

nlohmann::json card_answer_to_json(const CardAnswer& answer) {
  nlohmann::json value = {{"card", answer.card}, {"said", answer.said}};
  if (!answer.text.empty()) value["text"] = answer.text;
  if (!answer.claimed.empty()) value["claimed"] = answer.claimed;
  if (!answer.replies.empty()) value["replies"] = answer.replies;
  if (!answer.asked.points.empty()) value["asked"] = asked_to_json(answer.asked);
  return value;
}

CardAnswer card_answer_from_json(const nlohmann::json& value) {
  return {value.at("card").get<std::string>(),
          value.at("said").get<std::vector<bool>>(),
          value.value("text", ""),
          value.value("claimed", std::vector<bool>()),
          value.value("replies", std::vector<std::string>()),
          value.contains("asked") ? asked_card_from_json(value.at("asked")) : AskedCard()};
}

}  // namespace

bool InterviewRecord::operator<(const InterviewRecord& other) const {
  const auto members = [](const InterviewRecord& one) {
    return std::tie(one.number, one.day, one.questions, one.review, one.line, one.fix, one.design, one.drill, one.fault,
                    one.diagnosis, one.harmful_remedy, one.is_adaptive, one.remedy, one.remedy_helps);
  };
  return members(*this) < members(other);
}

std::vector<CardAnswer> InterviewRecord::card_answers() const {
  std::vector<CardAnswer> answers = questions;
  answers.push_back(design);
  std::erase_if(answers, [](const CardAnswer& answer) { return answer.said.empty(); });
  return answers;
}

nlohmann::json interview_record_to_json(const InterviewRecord& record) {
  nlohmann::json value = {
      {"number", record.number}, {"day", date_of(record.day)}, {"questions", nlohmann::json::array()}};
  for (const CardAnswer& answer : record.questions) value["questions"].push_back(card_answer_to_json(answer));
  if (!record.review.empty()) value["review"] = record.review;
  if (record.line) value["line"] = *record.line;
  if (record.fix) value["fix"] = *record.fix;
  if (!record.design.card.empty()) value["design"] = card_answer_to_json(record.design);
  if (!record.drill.empty()) value["drill"] = record.drill;
  if (!record.fault.empty()) value["fault"] = record.fault;
  if (!record.diagnosis.empty()) value["diagnosis"] = record.diagnosis;
  if (!record.harmful_remedy.empty()) value["harmful_remedy"] = record.harmful_remedy;
  if (record.is_adaptive) value["adaptive"] = true;
  if (!record.remedy.empty()) value["remedy"] = record.remedy;
  if (record.remedy_helps) value["remedy_helps"] = true;
  if (!record.study_first.empty()) value["study_first"] = record.study_first;
  if (record.asked_review) value["asked_review"] = asked_to_json(*record.asked_review);
  if (record.asked_drill) value["asked_drill"] = asked_to_json(*record.asked_drill);
  return value;
}

InterviewRecord interview_record_from_json(const nlohmann::json& value, Day day) {
  InterviewRecord record = {.number = value.at("number").get<int64_t>(), .day = day};
  for (const nlohmann::json& answer : value.at("questions")) record.questions.push_back(card_answer_from_json(answer));
  record.review = value.value("review", "");
  if (value.contains("line")) record.line = value.at("line").get<size_t>();
  if (value.contains("fix")) record.fix = value.at("fix").get<size_t>();
  if (value.contains("design")) record.design = card_answer_from_json(value.at("design"));
  record.drill = value.value("drill", "");
  record.fault = value.value("fault", "");
  record.diagnosis = value.value("diagnosis", "");
  record.harmful_remedy = value.value("harmful_remedy", "");
  record.is_adaptive = value.value("adaptive", false);
  record.remedy = value.value("remedy", "");
  record.remedy_helps = value.value("remedy_helps", false);
  record.study_first = value.value("study_first", std::vector<std::string>());
  if (value.contains("asked_review")) record.asked_review = asked_review_from_json(value.at("asked_review"));
  if (value.contains("asked_drill")) record.asked_drill = asked_drill_from_json(value.at("asked_drill"));
  return record;
}

}  // namespace lockstep::course
