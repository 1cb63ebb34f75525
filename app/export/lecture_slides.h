// The slides of a lecture's part, in the order in which Next shows them when nobody votes.
#pragma once

#include <vector>

#include "course/lecture/lecture.h"
#include "course/lesson/script.h"
#include "storyboard/stop.h"

namespace lockstep::picture {

struct LectureSlide {
  storyboard::Stop stop;
  size_t step = 0;       ///< from 1, as the presenter counts
  bool is_step = false;  ///< it presents that step, rather than an answer, an outcome or the summary
};

/// `script` is that of the part's lesson, and has no problem. The slides refer to both.
std::vector<LectureSlide> lecture_slides(const lecture::Part& part, const course::Script& script,
                                         i18n::Language language);

}  // namespace lockstep::picture
