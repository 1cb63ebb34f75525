#include "migration/progress.h"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "i18n/messages.h"
#include "migration/cards.h"
#include "migration/checkpoint_attempt.h"
#include "migration/interview.h"
#include "migration/positions.h"
#include "migration/step_mark.h"
#include "platform/data_folder.h"
#include "scenario/schema.h"

namespace lockstep::migration {
namespace {

/// In `predictions`, the key of a question on the route is this plus its position.
constexpr size_t kFirstRouteKey = 1000;

/// The id that a lesson in format 1 gives to the step at this position, and to its question.
std::string id_of_position(bool on_route, size_t position) {
  return (on_route ? "route." : "beat.") + std::to_string(position + 1);
}

/// Converts the progress in one lesson. The schema has accepted it.
class LessonProgressConverter {
 public:
  /// `layout` is nullptr if the lesson is unknown, and `positions` unless 0.2.0 had it.
  LessonProgressConverter(const nlohmann::json& saved, const LessonLayout* layout, const LessonPositions* positions)
      : saved_(saved),
        layout_(layout),
        positions_(positions),
        studied_(saved.value("studied", std::set<std::string>())),
        answers_(saved.value("answers", std::map<std::string, bool>())) {
    const nlohmann::json predictions = saved.value("predictions", nlohmann::json::object());
    for (const auto& [key, right] : predictions.items()) predictions_[std::stoul(key)] = right.get<bool>();
  }

  nlohmann::json convert() {
    add_studied();
    add_answers();
    nlohmann::json lesson = saved_;
    for (const char* key : {"parts", "route_steps", "predictions"}) lesson.erase(key);
    if (!studied_.empty()) lesson["studied"] = studied_;
    if (!answers_.empty()) lesson["answers"] = answers_;
    if (saved_.contains("finished") && was_passed()) lesson["passed"] = true;
    if (saved_.contains("place")) {
      lesson["place"] = converted_place(saved_.at("place"));
    } else if (const size_t parts = count("parts"); parts > 0 && !saved_.contains("finished")) {
      // 0.1.0 continued at the last step that was studied.
      lesson["place"] = converted_place({{"version", 0}, {"on_route", false}, {"variant", ""}, {"step", parts - 1}});
    }
    return lesson;
  }

 private:
  size_t count(const char* key) const { return saved_.value(key, size_t{0}); }

  void add_studied() {
    if (positions_ != nullptr) {
      for (size_t i = 0; i < std::min(count("route_steps"), positions_->route.size()); ++i)
        studied_.insert(positions_->route[i].step);
      studied_.erase("");
    } else if (studied_.empty()) {
      for (size_t i = 0; i < count("parts"); ++i) studied_.insert(id_of_position(false, i));
      for (size_t i = 0; i < count("route_steps"); ++i) studied_.insert(id_of_position(true, i));
    }
  }

  std::string question_with_key(size_t key) const {
    const bool on_route = key >= kFirstRouteKey;
    const size_t position = on_route ? key - kFirstRouteKey : key;
    if (positions_ != nullptr) {
      const std::vector<PositionIds>& list = on_route ? positions_->route : positions_->beats;
      if (position < list.size() && !list[position].question.empty()) return list[position].question;
    }
    return id_of_position(on_route, position);
  }

  void add_answers() {
    for (const auto& [key, right] : predictions_) answers_[question_with_key(key)] |= right;
  }

  bool has_right_answers(const std::vector<std::string>& steps) const {
    return std::all_of(steps.begin(), steps.end(), [&](const std::string& step) {
      const std::string& question = layout_->step(step).question;
      return question.empty() || (answers_.contains(question) && answers_.at(question));
    });
  }

  /// In 0.2.0, the questions of either the base run or the route passed a lesson.
  bool was_passed_by_position() const {
    const auto is_right = [&](size_t key) { return predictions_.contains(key) && predictions_.at(key); };
    bool by_base_run = true;
    for (size_t i = 0; i < positions_->beats.size(); ++i) {
      const PositionIds& ids = positions_->beats[i];
      if (ids.in_base_run && !ids.question.empty() && !is_right(i)) by_base_run = false;
    }
    size_t asked = 0;
    size_t right = 0;
    for (size_t i = 0; i < positions_->route.size(); ++i) {
      if (positions_->route[i].question.empty()) continue;
      ++asked;
      if (is_right(kFirstRouteKey + i)) ++right;
    }
    return by_base_run || (asked > 0 && right == asked);
  }

  /// As 0.5.0 decided it. Earlier releases did not save the mark, but computed it from the lesson's questions.
  bool was_passed() const {
    if (layout_ == nullptr) return false;
    if (has_right_answers(layout_->script)) return true;
    if (positions_ == nullptr) {
      const bool has_ids = saved_.contains("studied") || saved_.contains("answers");
      return !has_ids && has_right_answers(steps_of_run(*layout_, false, ""));
    }
    const auto by_id = saved_.value("answers", std::map<std::string, bool>());
    const bool has_wrong = std::any_of(by_id.begin(), by_id.end(), [](const auto& answer) { return !answer.second; });
    return !has_wrong && was_passed_by_position();
  }

  nlohmann::json converted_place(nlohmann::json place) const {
    const bool on_route = place.at("on_route");
    const std::string variant = place.at("variant");
    const size_t position = place.at("step");
    std::string id = place.value("id", "");
    if (positions_ != nullptr && layout_ != nullptr) {
      const std::vector<std::string>& run = steps_of_run(*layout_, on_route, variant);
      if (std::find(run.begin(), run.end(), id) == run.end()) {
        const bool in_script = on_route || variant.empty();
        place["on_route"] = in_script;
        id = step_at_position(on_route ? positions_->route : positions_->beats, position,
                              steps_of_run(*layout_, in_script, variant));
      }
    }
    const std::string step = id.empty() ? id_of_position(on_route, position) : id;
    place["id"] = step;
    if (layout_ == nullptr) return place;
    const std::vector<std::string>& order = steps_of_run(*layout_, place.at("on_route"), variant);
    if (const auto found = std::find(order.begin(), order.end(), step); found != order.end()) {
      place["step"] = found - order.begin();
      place["order"] = order;
    }
    return place;
  }

  const nlohmann::json& saved_;
  const LessonLayout* layout_;
  const LessonPositions* positions_;
  std::set<std::string> studied_;
  std::map<std::string, bool> answers_;
  std::map<size_t, bool> predictions_;
};

nlohmann::json converted_lesson_progress(const std::string& key, const nlohmann::json& saved,
                                         const FindOwnLesson& find_own_lesson) {
  if (const LessonLayout* built_in = layout_in_0_5(key)) {
    const auto positions = positions_in_0_2().find(key);
    const bool was_in_0_2 = positions != positions_in_0_2().end();
    return LessonProgressConverter(saved, built_in, was_in_0_2 ? &positions->second : nullptr).convert();
  }
  const std::optional<LessonLayout> own = find_own_lesson(key);
  return LessonProgressConverter(saved, own ? &*own : nullptr, nullptr).convert();
}

/// Of two answers on one day, the worse counts.
nlohmann::json converted_card_tries(const nlohmann::json& saved) {
  constexpr std::array<std::string_view, 3> kWorstFirst = {"little", "some", "all"};
  const auto rank = [&](const nlohmann::json& recall) {
    return std::find(kWorstFirst.begin(), kWorstFirst.end(), recall.get<std::string>()) - kWorstFirst.begin();
  };
  nlohmann::json cards = nlohmann::json::object();
  for (const auto& [id, tries] : saved.items()) {
    for (const auto& [day, recall] : tries.items()) {
      nlohmann::json& kept = cards[current_card_id(id)][day];
      if (kept.is_null() || rank(recall) < rank(kept)) kept = recall;
    }
  }
  return cards;
}

std::vector<scenario::Problem> problems_in_format_1(const nlohmann::json& progress, const scenario::Place& file) {
  std::vector<scenario::Problem> problems =
      scenario::check_against_schema(progress, "migration/progress-1.schema.json", file);
  if (!problems.empty()) return problems;
  constexpr size_t kKeyDigitsMax = 4;
  for (const auto& [id, lesson] : progress.at("lessons").items()) {
    if (!lesson.contains("predictions")) continue;
    for (const auto& [key, right] : lesson.at("predictions").items()) {
      if (!key.empty() && key.size() <= kKeyDigitsMax && key.find_first_not_of("0123456789") == std::string::npos)
        continue;
      const scenario::Place place = file.at("lessons").at(id).at("predictions").at(key);
      problems.push_back(place.problem(i18n::diagnostic("error.progress.step_index")));
    }
  }
  return problems;
}

}  // namespace

scenario::Result<nlohmann::json> current_progress(nlohmann::json progress, const std::string& file,
                                                  const FindOwnLesson& find_own_lesson) {
  const scenario::Place place = {file, ""};
  if (!progress.contains(kProgressFormatKey) || !progress.at(kProgressFormatKey).is_number_integer())
    return place.problem(i18n::diagnostic("error.progress.wrong_file", kProgressFormatKey, kProgressFormat));
  const auto format = progress.at(kProgressFormatKey).get<int64_t>();
  if (format > kProgressFormat)
    return place.at(kProgressFormatKey)
        .problem(i18n::diagnostic("error.progress.newer_version", format, kProgressFormat));
  if (format == kProgressFormat) return progress;

  const bool lacks_interviews = progress.contains("mock_interviews") && !has_interview_material();
  if (positions_in_0_2().empty() || layouts_in_0_5().empty() || lacks_interviews) {
    const std::string folder = platform::data_folder() + "/assets/migration";
    return scenario::Problem{file, "", i18n::diagnostic("error.progress.no_migration_data", folder),
                             scenario::ProblemKind::kEnvironment};
  }
  if (std::vector<scenario::Problem> problems = problems_in_format_1(progress, place); !problems.empty())
    return problems;
  progress[kProgressFormatKey] = kProgressFormat;
  for (const auto& [key, lesson] : progress.at("lessons").items())
    lesson = converted_lesson_progress(key, lesson, find_own_lesson);
  progress["cards"] = converted_card_tries(progress.at("cards"));
  if (progress.contains("mock_interviews")) {
    for (nlohmann::json& record : progress.at("mock_interviews")) convert_interview_record(record);
  }
  add_checkpoint_editions(progress);
  return progress;
}

}  // namespace lockstep::migration
