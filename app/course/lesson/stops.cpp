#include "course/lesson/stops.h"

#include <set>
#include <utility>

namespace lockstep::course {

std::vector<LessonStop> stops_of(const Lesson& lesson, const Evidence& evidence, const trace::Trace& run) {
  const auto time_at = [&](int64_t event) { return event == trace::kNoEvent ? TimeUs{-1} : run.time_at(event); };
  std::vector<LessonStop> stops;
  std::set<std::pair<int64_t, size_t>> answers;  // position and question, not yet judged
  const auto judge_until = [&](int64_t event) {
    for (; !answers.empty() && answers.begin()->first <= event; answers.erase(answers.begin()))
      stops.push_back({answers.begin()->first, stops.back().beat, answers.begin()->second, false});
  };
  for (size_t beat = 0; beat < lesson.beats.size(); ++beat) {
    const std::optional<int64_t> at = evidence.beat_at(beat);
    if (!at) continue;
    judge_until(*at);
    LessonStop stop = {*at, beat, std::nullopt, true};
    const bool follows_verdict = !stops.empty() && !stops.back().narrates && time_at(stops.back().at) == time_at(*at);
    if (follows_verdict && !lesson.beats[beat].predict) {
      stop.verdict = stops.back().verdict;
      stops.pop_back();
    }
    stops.push_back(stop);
    if (const std::optional<Answer>& answer = evidence.answer(beat)) answers.emplace(answer->at, beat);
  }
  judge_until(run.size());
  return stops;
}

}  // namespace lockstep::course
