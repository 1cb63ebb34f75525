#if LOCKSTEP_WITH_LIVE
#include "gui/study/exercise/saved_grading.h"

#include "gui/model/saved_json.h"

namespace lockstep::gui::exercise {
namespace {

nlohmann::json save_case(const grade::CaseResult& result) {
  nlohmann::json others = nlohmann::json::array();
  for (const grade::CaseResult& other : result.other_failures) others.push_back(save_case(other));
  return {{"id", result.id},
          {"verdict", result.verdict},
          {"why", resume::text_to_json(result.why)},
          {"lesson", result.lesson},
          {"trace", result.trace},
          {"client", result.client},
          {"output", result.output},
          {"timeout_seconds", result.timeout_seconds},
          {"overloaded", result.skip == grade::Skip::kOverloaded},
          {"fix", resume::text_to_json(result.fix)},
          {"orders", result.orders.value_or(0)},
          {"same_as", result.same_as},
          {"cause", result.cause},
          {"longer_wait", result.skip == grade::Skip::kLongerWait},
          {"other_failures", others}};
}

grade::CaseResult load_case(const nlohmann::json& saved) {
  constexpr auto kSkipped = static_cast<size_t>(grade::Verdict::kSkipped);
  grade::CaseResult result = {
      .id = saved.value("id", ""),
      .verdict = static_cast<grade::Verdict>(resume::index_at(saved, "verdict", kSkipped).value_or(kSkipped)),
      .why = resume::text_at(saved, "why"),
      .lesson = saved.value("lesson", ""),
      .trace = saved.value("trace", ""),
      .client = saved.value("client", ""),
      .output = resume::strings_at(saved, "output"),
      .timeout_seconds = saved.value("timeout_seconds", int64_t{0}),
      .skip = saved.value("overloaded", false) ? grade::Skip::kOverloaded : grade::Skip::kOther,
      .orders = saved.value("orders", 0),
      .same_as = saved.value("same_as", ""),
      .cause = saved.value("cause", "")};
  if (saved.value("longer_wait", false)) result.skip = grade::Skip::kLongerWait;
  if (saved.contains("fix")) result.fix = resume::text_at(saved, "fix");
  for (const nlohmann::json& other : saved.value("other_failures", nlohmann::json::array())) {
    if (other.value("other_failures", nlohmann::json()).empty()) result.other_failures.push_back(load_case(other));
  }
  if (!result.client.empty()) result.locations = grade::load_locations(result.trace);
  return result;
}

}  // namespace

nlohmann::json save_grading(const Grading& grading) {
  nlohmann::json saved = {{"file", grading.file},
                          {"stage", grading.stage != nullptr ? grading.stage->chapter : ""},
                          {"class", grading.selection.class_name},
                          {"lock", grading.selection.lock},
                          {"unlock", grading.selection.unlock},
                          {"left_children", grading.report.left_children},
                          {"notes", nlohmann::json::array()}};
  for (const grade::CaseResult& result : grading.report.cases) saved["cases"].push_back(save_case(result));
  for (const i18n::Text& note : grading.report.adaptation.notes)
    saved["notes"].push_back({{"text", resume::text_to_json(note)}});
  return saved;
}

Grading load_grading(const nlohmann::json& saved) {
  Grading grading = {.file = saved.value("file", ""),
                     .selection = {saved.value("class", ""), saved.value("lock", ""), saved.value("unlock", "")},
                     .stage = course::exercise_stage_of(saved.value("stage", ""))};
  grade::Report& report = grading.report;
  report.left_children = saved.value("left_children", false);
  for (const nlohmann::json& result : saved.at("cases")) report.cases.push_back(load_case(result));
  for (const nlohmann::json& note : saved.at("notes")) report.adaptation.notes.push_back(resume::text_at(note, "text"));
  return grading;
}

}  // namespace lockstep::gui::exercise
#endif
