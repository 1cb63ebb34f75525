#include "course/study/quick_path.h"

#include <algorithm>

#include "base/utf8.h"
#include "course/study/path.h"

namespace lockstep::course {
namespace {

constexpr const char* kFollowingPathKey = "path";

std::string path_lesson_key(const std::string& lesson) { return "path/" + lesson; }

PathLesson::State path_lesson_state(const Progress& progress, const std::string& lesson) {
  if (is_finished(progress, lesson)) return PathLesson::State::kFinished;
  return progress.chapters.count(path_lesson_key(lesson)) > 0 ? PathLesson::State::kSkipped : PathLesson::State::kAhead;
}

}  // namespace

const PathLesson* QuickPath::next() const {
  const auto found = std::find_if(lessons.begin(), lessons.end(),
                                  [](const PathLesson& lesson) { return lesson.state == PathLesson::State::kAhead; });
  return found == lessons.end() ? nullptr : &*found;
}

size_t QuickPath::count(PathLesson::State state) const {
  return static_cast<size_t>(
      std::count_if(lessons.begin(), lessons.end(), [&](const PathLesson& lesson) { return lesson.state == state; }));
}

bool QuickPath::has(const std::string& lesson) const {
  return std::any_of(lessons.begin(), lessons.end(), [&](const PathLesson& one) { return one.id == lesson; });
}

bool QuickPath::is_ahead(const std::string& lesson) const {
  return std::any_of(lessons.begin(), lessons.end(),
                     [&](const PathLesson& one) { return one.id == lesson && one.state == PathLesson::State::kAhead; });
}

QuickPath quick_path_of(const std::vector<Chapter>& chapters, const Progress& progress) {
  if (chapters.empty() || !chapters.front().is_quick_path() || chapters.front().lessons.empty()) return {};
  QuickPath path = {.chapter = &chapters.front()};
  for (const std::string& id : path.chapter->lessons) path.lessons.push_back({id, path_lesson_state(progress, id)});
  const auto saved = progress.chapters.find(kFollowingPathKey);
  path.following = saved != progress.chapters.end() && saved->second.block != 0;
  path.suggested = saved == progress.chapters.end() &&
                   std::none_of(progress.lessons.begin(), progress.lessons.end(),
                                [&](const auto& lesson) { return is_started(progress, lesson.first); });
  return path;
}

std::string path_takeaway(const Chapter& path, const std::string& lesson, bool chinese) {
  const std::vector<Block>& blocks = path.blocks(chinese);
  const auto item =
      std::find_if(blocks.rbegin(), blocks.rend(), [&](const Block& block) { return listed_lesson(block) == lesson; });
  if (item == blocks.rend()) return {};
  std::string text;
  for (const Span& span : item->cells.front().spans) {
    if (span.link.empty()) text += span.text;
  }
  if (text.empty()) return text;
  const size_t after_colon = character_at(text, 0).bytes.size();
  return text.erase(0, text.find_first_not_of(' ', after_colon));
}

Progress set_following_path(const Progress& progress, bool following) {
  const auto saved = progress.chapters.find(kFollowingPathKey);
  const int64_t version = saved == progress.chapters.end() ? 0 : saved->second.version;
  Progress change;
  change.chapters[kFollowingPathKey] = {.version = version + 1, .block = following ? 1 : 0};
  return change;
}

Progress pass_path_lesson(const std::string& lesson) {
  Progress change;
  change.chapters[path_lesson_key(lesson)] = {.version = 1};
  return change;
}

}  // namespace lockstep::course
