// Names a slide in a way that survives a restart, an edit of the plan or the lesson, and a new release.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/lesson/places.h"
#include "course/script/slider_setting.h"

namespace lockstep::lecture {

/// Twelve hexadecimal digits that depend only on the text.
std::string digest_of(std::string_view text);

/// Relative to the data folder for a built-in file, so that it stays the same when Lockstep moves. Otherwise absolute.
std::string stable_file_name(const std::string& file);

/// The reverse of stable_file_name().
std::string file_with_stable_name(const std::string& name);

/// Tells the step from those of other lessons.
std::string step_digest(const course::Lesson& lesson, const course::Beat& step);

struct SavedSlide {
  std::string file;     ///< as stable_file_name(); empty: nothing has been presented
  std::string id = {};  ///< of the lesson, which finds it if its file has been renamed
  course::StepMark step = {};
  std::optional<course::StepMark> verdict = {};     ///< the step whose question has come back
  std::string shows = {};                           ///< "text", "question", "answer", "summary" or "comparison"
  std::optional<scenario::Value> chosen = {};       ///< the value of the option that is marked on the slide
  bool answered = false;                            ///< the run has shown the answer to the question on the slide
  int64_t event = trace::kNoEvent;                  ///< the position in a scenario or trace, which has no steps
  std::string client = {};                          ///< the selected one
  std::vector<script::SliderSetting> sliders = {};  ///< in the order of script::Experiment::history()
  std::string text_slide = {};                      ///< that covers the lesson, as Plan::name_of()
  std::string outcome = {};                         ///< the id of the option whose outcome is open

  bool operator==(const SavedSlide&) const = default;
};

}  // namespace lockstep::lecture
