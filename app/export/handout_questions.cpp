#include "export/handout_questions.h"

#include <algorithm>

#include "course/lesson/letters.h"
#include "course/lesson/route.h"
#include "play/run.h"

namespace lockstep::picture {

std::optional<size_t> ToldStep::outcome() const {
  if (!answer || !beat.predict) return std::nullopt;
  for (size_t i = 0; i < beat.predict->options.size(); ++i) {
    if (beat.predict->options[i].value == answer->value) return i;
  }
  return std::nullopt;
}

Telling telling_of(const std::shared_ptr<const course::Lesson>& lesson) {
  Telling telling;
  const std::vector<course::Segment>& segments = lesson->route.segments;
  for (size_t segment = 0; segment < std::max<size_t>(segments.size(), 1); ++segment) {
    const auto told = segments.empty() ? lesson : course::segment_lesson(*lesson, segment);
    const std::optional<size_t> variant = segments.empty() ? std::nullopt : segments[segment].variant;
    telling.runs.push_back(play::play_to_end(course::scenario_of(*lesson, variant)));
    course::Evidence evidence(told, variant);
    evidence.read(telling.runs.back(), true);
    for (size_t i = 0; i < told->beats.size(); ++i) {
      const std::optional<int64_t> at = evidence.beat_at(i);
      if (!at) continue;
      if (told->beats[i].predict) telling.questions.push_back(telling.steps.size());
      telling.steps.push_back({segment, told->beats[i], *at, evidence.answer(i)});
    }
  }
  if (telling.steps.empty()) telling.steps.emplace_back();
  return telling;
}

size_t first_step_for(const Telling& telling, size_t question) {
  if (question == 0) return 0;
  size_t step = telling.questions[question - 1];
  const size_t previous = telling.steps[step].segment;
  if (previous == telling.steps[telling.questions[question]].segment) return step + 1;
  while (telling.steps[step].segment == previous) ++step;
  return step;
}

bool names_id(const scenario::Text& text, const std::string& id) {
  const std::string words = " " + text.en + " " + text.zh + " ";
  for (size_t at = words.find(id, 1); at != std::string::npos; at = words.find(id, at + 1)) {
    if (!course::is_word_letter(words[at - 1]) && !course::is_word_letter(words[at + id.size()])) return true;
  }
  return false;
}

}  // namespace lockstep::picture
