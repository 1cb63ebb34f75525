// What other commands do with lecture plans.
#pragma once

#include <string>
#include <vector>

#include "base/problem.h"
#include "course/assessment/assignment.h"

namespace lockstep {

/// If `word` names a plan, prints what is wrong with its notes, votes and plays on stderr.
void warn_about_plan(const std::string& word);

/// `word` is an assignment file, or the name or file of a plan that has one. Calls warn_about_plan().
scenario::Result<assessment::Assignment> load_named_assignment(const std::string& word);

struct TeachingFileReport {
  std::string text;
  std::vector<scenario::Problem> unreadable = {};
  bool passed = true;
};

/// Takes the plans and assignments out of `files` and verifies them, with the plans of the folders in `given`.
TeachingFileReport check_teaching_files(std::vector<std::string> given, std::vector<std::string>& files,
                                        i18n::Language language);

/// What `check` finds in the teacher's own lessons.
std::vector<std::string> own_lesson_faults(const assessment::Assignment& assignment);

}  // namespace lockstep
