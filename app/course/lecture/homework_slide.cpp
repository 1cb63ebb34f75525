#include "course/lecture/homework_slide.h"

#include <algorithm>
#include <filesystem>

#include "base/paths.h"
#include "base/printable.h"
#include "course/assessment/assignment.h"
#include "course/assessment/homework_link.h"
#include "i18n/messages.h"

namespace lockstep::lecture {

scenario::Result<HomeworkSlide> homework_slide(const Plan& plan, const std::string& site) {
  HomeworkSlide slide;
  if (std::none_of(plan.parts.begin(), plan.parts.end(), [](const Part& part) { return part.shows_homework; }))
    return slide;
  const auto assignment = assessment::load_assignment(plan.assignment);
  if (!assignment) return assignment.problems();
  for (const assessment::AssignmentItem& item : assignment.value().items) {
    const std::string number = item.number_and_id().substr(0, item.number_and_id().find(' '));
    slide.items.push_back({base::printable(item_label(item, number, i18n::Language::kZh)),
                           base::printable(item_label(item, number, i18n::Language::kEn))});
  }
  if (!site.empty()) {
    slide.link = assessment::homework_link(site, plan.assignment);
    slide.instruction = i18n::both("lecture.homework.link");
    slide.target = {slide.link, slide.link};
  } else if (assessment::is_built_in_assignment(plan.assignment)) {
    slide.instruction = i18n::both("lecture.homework.built_in");
    slide.target = assignment.value().title;
  } else {
    const std::string name = base::path_text(std::filesystem::path(plan.assignment).filename());
    slide.instruction = i18n::both("lecture.homework.file");
    slide.target = {name, name};
  }
  return slide;
}

}  // namespace lockstep::lecture
