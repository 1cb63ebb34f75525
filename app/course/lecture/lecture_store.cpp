#include "course/lecture/lecture_store.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <ostream>
#include <utility>

#include "base/paths.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/lecture/lecture.h"
#include "course/lesson/lesson_layout.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "migration/format_version.h"
#include "migration/saved_lecture.h"
#include "platform/output.h"
#include "platform/shared_file.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"
#include "scenario/value_json.h"

namespace lockstep::lecture {
namespace {

nlohmann::json saved_lecture_json(const SavedLecture& lecture, const LectureSource& source) {
  const SavedSlide& slide = lecture.slide;
  nlohmann::json root = {{migration::kSavedLectureKey, migration::kSavedLectureFormat},
                         {"started", lecture.started},
                         {"elapsed", lecture.elapsed},
                         {"presented", lecture.presented},
                         {"file", slide.file},
                         {"id", slide.id},
                         {"step", course::mark_to_json(slide.step)},
                         {"shows", slide.shows},
                         {"answered", slide.answered},
                         {"event", slide.event},
                         {"client", slide.client}};
  if (slide.verdict) root["verdict"] = course::mark_to_json(*slide.verdict);
  for (const script::SliderSetting& setting : slide.sliders)
    root["sliders"].push_back(script::setting_to_json(setting));
  if (!slide.text_slide.empty()) root["text_slide"] = slide.text_slide;
  if (!slide.outcome.empty()) root["outcome"] = slide.outcome;
  if (slide.chosen) root["chosen"] = scenario::value_to_json(*slide.chosen);
  if (!source.files.empty()) root["source"] = {{"files", source.files}, {"seed", source.seed}, {"site", source.site}};
  if (lecture.is_interrupted) root["interrupted"] = true;
  return root;
}

/// Empty unless the file is a lesson that still opens.
migration::LessonLayout layout_of_presented_file(const std::string& name) {
  const std::string file = file_with_stable_name(name);
  const auto lesson =
      name.starts_with(course::kCheckpointScheme) ? course::checkpoint_lesson(name) : course::load_lesson(file);
  return lesson ? course::layout_for_old_files(lesson.value()) : migration::LessonLayout();
}

std::optional<SavedLecture> saved_lecture_from(nlohmann::json root) {
  constexpr int64_t kYear3000 = 32'503'680'000;
  try {
    migration::convert_saved_lecture(root, layout_of_presented_file);
    if (root.at(migration::kSavedLectureKey) != migration::kSavedLectureFormat) return std::nullopt;
    SavedLecture lecture = {.started = root.at("started"),
                            .elapsed = root.at("elapsed"),
                            .slide = {.file = root.at("file"),
                                      .id = root.at("id"),
                                      .step = course::mark_from_json(root.at("step")),
                                      .shows = root.at("shows"),
                                      .answered = root.at("answered"),
                                      .event = root.at("event"),
                                      .client = root.at("client")},
                            .presented = root.at("presented").get<std::set<std::string>>()};
    if (root.contains("verdict")) lecture.slide.verdict = course::mark_from_json(root.at("verdict"));
    for (const nlohmann::json& setting : root.value("sliders", nlohmann::json::array()))
      lecture.slide.sliders.push_back(script::setting_from_json(setting));
    lecture.slide.text_slide = root.value("text_slide", "");
    lecture.slide.outcome = root.value("outcome", "");
    if (root.contains("chosen")) lecture.slide.chosen = scenario::operand_of(root.at("chosen"));
    if (root.contains("source")) {
      const nlohmann::json& source = root.at("source");
      lecture.source = {source.at("files").get<std::vector<std::string>>(), source.at("seed").get<uint64_t>(),
                        source.at("site").get<std::string>()};
    }
    lecture.is_interrupted = root.value("interrupted", false);
    const auto is_time = [](int64_t seconds) { return seconds >= 0 && seconds < kYear3000; };
    if (!is_time(lecture.started) || !is_time(lecture.elapsed)) return std::nullopt;
    return lecture;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

/// Not an object if the file is damaged.
nlohmann::json read_lecture_json(const std::string& file) {
  const auto text = scenario::read_file(file);
  return scenario::try_parse_json(text ? text.value() : "");
}

/// F5 starts at the current step unless that would leave a class behind, so its lecture needs a vote.
bool can_resume(const UnfinishedLecture& lecture, const std::string& stem) {
  std::error_code error;
  if (lecture.name != kWindowLecture) return !lecture.saved.source.files.empty();
  return !lecture.saved.slide.file.empty() && std::filesystem::exists(stem + ".voting.json", error);
}

}  // namespace

LectureSource lecture_source(const std::vector<std::string>& words, uint64_t seed, const std::string& site) {
  LectureSource source = {.seed = seed, .site = site};
  for (const std::string& word : words) {
    const std::string plan = find_plan(word);
    source.files.push_back(stable_file_name(plan.empty() ? word : plan));
  }
  return source;
}

std::vector<UnfinishedLecture> unfinished_lectures(const std::string& user_folder) {
  if (user_folder.empty()) return {};
  std::multimap<std::filesystem::file_time_type, UnfinishedLecture, std::greater<>> by_time;
  std::error_code error;
  std::filesystem::directory_iterator file(user_folder + "/lectures", error);
  for (; !error && file != std::filesystem::directory_iterator(); file.increment(error)) {
    const std::filesystem::path name = file->path().stem();
    if (file->path().extension() != ".json" || name.has_extension()) continue;
    const std::string stem = user_folder + "/lectures/" + base::path_text(name);
    const std::optional<SavedLecture> saved = saved_lecture_from(read_lecture_json(stem + ".json"));
    if (!saved) continue;
    const UnfinishedLecture lecture = {base::path_text(name), *saved};
    std::error_code no_time;
    if (can_resume(lecture, stem) && scenario::FileLock(stem + ".lock").held())
      by_time.emplace(file->last_write_time(no_time), lecture);
  }
  std::vector<UnfinishedLecture> lectures;
  for (auto& [time, lecture] : by_time) lectures.push_back(std::move(lecture));
  return lectures;
}

std::string lecture_name(const std::vector<std::string>& words, uint64_t seed, const std::string& log) {
  std::string text = log.empty() ? "" : stable_file_name(log);
  for (const std::string& word : words) {
    const std::string plan = find_plan(word);
    text += "\n" + stable_file_name(plan.empty() ? word : plan);
    if (word.starts_with(course::kCheckpointScheme)) text += " " + std::to_string(seed);
  }
  return digest_of(text);
}

LectureStore::LectureStore(const std::string& user_folder, const std::string& name, LectureSource source)
    : name_(name), source_(std::move(source)) {
  if (user_folder.empty()) return;
  std::error_code error;
  std::filesystem::create_directories(user_folder + "/lectures", error);  // save() reports a failure.
  const std::string stem = user_folder + "/lectures/" + name;
  lock_ = std::make_unique<scenario::FileLock>(stem + ".lock");
  if (!lock_->held()) {
    warnings_.push_back(i18n::both("lecture.resume.other_window"));
    return;
  }
  stem_ = stem;
  read();
}

void LectureStore::read() {
  const std::string file = stem_ + ".json";
  std::error_code error;
  if (!std::filesystem::exists(file, error)) return discard();
  const nlohmann::json root = read_lecture_json(file);
  found_ = saved_lecture_from(root);
  if (found_) return;
  if (const auto newer = migration::newer_format_problem(root, migration::kSavedLectureKey,
                                                         migration::kSavedLectureFormat, {file, ""})) {
    stem_.clear();  // The newer release can still resume it.
    warnings_.push_back(i18n::both("lecture.resume.unsaved", scenario::describe(*newer)));
    return;
  }
  const std::string kept = scenario::free_name(file + ".damaged");
  platform::rename_file(file, kept, error);
  warnings_.push_back(i18n::both("lecture.resume.damaged", error ? file : kept));
}

bool LectureStore::has_voting() const {
  std::error_code error;
  return std::filesystem::exists(voting_file(), error);
}

std::optional<scenario::Problem> LectureStore::save(const SavedLecture& lecture) const {
  if (stem_.empty()) return std::nullopt;
  const std::string text =
      saved_lecture_json(lecture, source_).dump(2, ' ', false, nlohmann::json::error_handler_t::replace);
  return scenario::write_file(stem_ + ".json", [&](std::ostream& out) { out << text << '\n'; });
}

void LectureStore::close() {
  stem_.clear();
  lock_.reset();
}

void LectureStore::discard() {
  found_.reset();
  if (stem_.empty()) return;
  std::error_code error;
  std::filesystem::remove(voting_file(), error);
  std::filesystem::remove(stem_ + ".json", error);
}

}  // namespace lockstep::lecture
