// Opens a browser link without a browser.
#pragma once

#include <map>
#include <sstream>
#include <string>

#include "course/lesson/step_links.h"
#include "support/catch.h"

namespace lockstep::course {

inline std::map<std::string, std::string> fields_of_link(const std::string& link) {
  std::map<std::string, std::string> fields;
  std::istringstream parts(link);
  for (std::string part; std::getline(parts, part, '&');)
    fields[part.substr(0, part.find('='))] = part.substr(part.find('=') + 1);
  return fields;
}

/// Fails the test if the link is refused.
inline LinkedStep open_step_link(const Lesson& lesson, const std::string& link) {
  const scenario::Result<LinkedStep> step =
      linked_step_of(lesson, fields_of_link(link), lesson.id, i18n::Language::kEn);
  INFO(link << (step ? "" : ": " + step.problems().front().message));
  REQUIRE(step.ok());
  return step.value();
}

}  // namespace lockstep::course
