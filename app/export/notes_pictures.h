// The pictures in a lecture's printed notes.
#pragma once

#include <map>
#include <string>

#include "course/lecture/lecture.h"

namespace lockstep::picture {

/// A lecture::DrawSteps. A step without a picture, such as the listing of a code review, is left out.
std::map<size_t, std::string> notes_pictures(const lecture::Part& part, i18n::Language language);

}  // namespace lockstep::picture
