// Continues a lecture after a restart, and tells the teacher so. See docs/presenting.md.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "course/lecture/lecture_store.h"
#include "gui/model/command.h"
#include "i18n/language.h"

namespace lockstep::gui {

class Panel;
struct Frame;

/// Published by the resume controller.
struct LectureStatus {
  std::string resumed;  ///< when the resumed lecture began, in local time; empty once the teacher has seen it
  std::vector<i18n::Text> warnings;
  std::set<std::string> presented;  ///< as in lecture::SavedLecture

  bool has_banner() const { return !resumed.empty() || !warnings.empty(); }
};

/// Published by the resume controller, with the last one saved first.
struct UnfinishedLectures {
  std::vector<lecture::UnfinishedLecture> all;
  std::map<std::string, size_t> skipped_steps;  ///< by a saved slide's file; see lecture::skipped_steps()

  /// The one that the start offers; nullptr if there is none.
  const lecture::UnfinishedLecture* interrupted() const;
};

/// "Resume the lecture at 3.2, step 10".
std::string resume_label(const Frame& frame, const lecture::UnfinishedLecture& lecture);

namespace cmd {
/// Goes to the first slide with a new clock. A running vote gets a new link and a new log.
struct StartAfresh {};
/// Presents a lecture plan as `lockstep present` does, and continues it if it is unfinished.
struct PresentLecture {
  std::string file;
  bool with_voting = false;
};
/// Presents one of the UnfinishedLectures again.
struct ResumeLecture {
  std::string name;
};
/// Covers the window with the offer to resume an interrupted lecture, if there is one.
struct OfferLecture {};
/// The lecture stays saved, but later starts do not offer it.
struct DeclineLecture {};
struct DismissLectureBanner {};
/// Adds a line to the banner.
struct WarnTeacher {
  i18n::Text text;
};
}  // namespace cmd

/// The key of cmd::StartAfresh. It works only while the banner or the overview offers it.
inline constexpr const char* kStartAfreshKey = "ctrl+n";

std::unique_ptr<Panel> resume_banner();
std::unique_ptr<Panel> resume_offer_panel();

}  // namespace lockstep::gui
