// What the homework slide of a lecture plan says, on the screen and in the PDF of the slides.
#pragma once

#include <string>
#include <vector>

#include "course/lecture/lecture.h"

namespace lockstep::lecture {

struct HomeworkSlide {
  std::vector<i18n::Text> items = {};
  i18n::Text instruction = {};  ///< how to open it, which `target` completes
  i18n::Text target = {};       ///< its link, its title on the Homework page, or its file's name
  std::string link = {};        ///< empty unless the teacher has named a site
};

/// Empty if the plan has no such slide. `site` is the address of a hosted lockstep.html, or empty.
scenario::Result<HomeworkSlide> homework_slide(const Plan& plan, const std::string& site);

}  // namespace lockstep::lecture
