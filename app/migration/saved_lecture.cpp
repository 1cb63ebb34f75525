#include "migration/saved_lecture.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <vector>

#include "migration/resume.h"
#include "migration/step_mark.h"
#include "scenario/value_json.h"

namespace lockstep::migration {
namespace {

/// A step without an id of its own was saved as a digest of its text, so its number finds it.
const StepLayout& marked_step_layout(const nlohmann::json& mark, const LessonLayout& lesson) {
  const std::vector<std::string>& run = steps_of_run(lesson, mark.at("in_script"), mark.at("variant"));
  const auto id = mark.at("id").get<std::string>();
  const auto number = mark.at("number").get<size_t>();
  const bool has_id = std::find(run.begin(), run.end(), id) != run.end();
  return lesson.step(has_id || number >= run.size() ? id : run[number]);
}

void convert_chosen_option(nlohmann::json& lecture, const LessonLayout& lesson) {
  if (!lecture.contains("chosen")) return;
  const StepLayout& asking = marked_step_layout(lecture.at(lecture.contains("verdict") ? "verdict" : "step"), lesson);
  const auto option = lecture.at("chosen").get<size_t>();
  if (option < asking.answers.size()) {
    lecture["chosen"] = scenario::value_to_json(asking.answers[option]);
  } else {
    lecture.erase("chosen");
  }
}

}  // namespace

void convert_saved_lecture(nlohmann::json& lecture,
                           const std::function<LessonLayout(const std::string& file)>& layout_of) {
  if (lecture.at(kSavedLectureKey) != 1) return;
  const auto file = lecture.at("file").get<std::string>();
  // Only the files of the installed course were saved with a relative path.
  const LessonLayout* installed = std::filesystem::path(file).is_relative() ? layout_in_0_5(lecture.at("id")) : nullptr;
  const LessonLayout lesson = installed != nullptr ? *installed : layout_of(file);
  convert_chosen_option(lecture, lesson);
  convert_lesson_place(lecture, lesson);
  lecture[kSavedLectureKey] = kSavedLectureFormat;
}

}  // namespace lockstep::migration
