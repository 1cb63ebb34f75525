// The window, as the command line sees it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "course/study/day.h"
#include "gui/model/limits.h"
#include "gui/model/panel_sizes.h"
#include "scene/palette.h"
#include "scene/scene.h"
#include "trace/formats/text.h"

namespace lockstep::live {
class ClassRun;
class Joined;
}  // namespace lockstep::live

namespace lockstep::lecture {
class LectureStore;
}

namespace lockstep::voting {
class VoteSession;
}

namespace lockstep::gui {

struct GuiOptions {
  std::string file = {};                   ///< a lesson, scenario or trace; empty: the course's first lesson
  std::vector<std::string> presents = {};  ///< what is presented, one after the other; empty: nothing is
  bool loops = false;                      ///< presents for ever, by itself
  bool notes = false;                      ///< with a second window for whoever speaks
  trace::Language language = trace::Language::kZh;
  scene::Theme theme = scene::Theme::kDark;
  float font_px = 0;                               ///< 0: fitting the window
  scene::Size size = {1440, 900};                  ///< of the window, in screen coordinates
  bool safe = false;                               ///< without remembered settings
  std::string remembers = {};                      ///< the file for them; empty: nothing is remembered
  std::optional<scene::Point> place = {};          ///< of the window, on the desktop
  std::vector<std::string> recent = {};            ///< files that were opened before, the last one first
  bool welcomes = false;                           ///< start on the home page
  bool live = false;                               ///< play the file on real servers at once
  std::string progress = {};                       ///< the file of what the user has learnt; empty: nothing is kept
  std::function<course::Day()> today = {};         ///< empty: always the same day
  std::shared_ptr<live::ClassRun> class_run = {};  ///< of a class, which is shown instead of a file
  std::function<bool()> ends = {};                 ///< asked now and then: true closes the window
  std::shared_ptr<live::Joined> joined = {};  ///< who takes part in a queue: the window shows nothing else
  PanelSizes panels = {};
  std::shared_ptr<voting::VoteSession> voting = {};  ///< lets phones vote on what is presented
  bool offers_network = false;                       ///< the Vote button may listen on more than loopback
  std::string lecture = {};  ///< the file of the plan whose speaker notes are shown
  std::string resume = {};   ///< the file that says where the user left off; empty: none is read or written
  uint64_t seed = 1;         ///< for View::chance
  bool loads_in_stages = false;  ///< the first frame does not wait for the whole course (App::load_course())
  std::shared_ptr<lockstep::lecture::LectureStore> saved_lecture = {};  ///< resumes and saves what is presented
  std::string site = {};  ///< the address of a hosted lockstep.html, for the link on a lecture's homework slide
  scene::Size font_fits = {};  ///< the window size for which `font_px` was chosen; empty: `size`
  std::function<int32_t()> second_of_day = {};  ///< for the presenter's clock; empty: the local time
  std::function<void()> after_reading = {};     ///< called once `file` has been read, before any error is printed
};

/// The font size that suits a window of this size.
float font_for(scene::Size size);

/// `lockstep open`: until the window is closed. Returns the exit code: 0; 2: the file cannot be opened; 3: no
/// display, no OpenGL 3.3. What is wrong is said on stderr.
int window_main(const GuiOptions& options);

struct DriveOptions {
  std::string script = {};    ///< a JSON file, see drive_script.h
  std::string progress = {};  ///< as in GuiOptions
  /// Polled while the script runs; true stops it.
  std::function<bool()> ends = [] { return false; };
};

/// Every step that a script may hold, one line each, for the help.
std::string drive_steps();

/// `lockstep drive`: works a real window from a script. 0: every step did what it says; 1: an expectation
/// does not hold; 2: the script, or a file that it opens, cannot be read; 3: no display, too small a screen, a
/// picture that cannot be written.
int drive_main(const DriveOptions& options);

}  // namespace lockstep::gui
