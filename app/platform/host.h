// What the interface needs to know about where it runs: on the desktop or in a browser.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "i18n/messages.h"

namespace lockstep::platform {

struct Host {
  uint64_t explorer_bytes = 0;  ///< the memory limit of a search
  /// Opens the host's file chooser. The file arrives as if it had been dropped. nullptr: all files have a path.
  void (*upload_file)() = nullptr;
  /// nullptr: the libraries and fonts are the system's own packages.
  void (*show_licenses)() = nullptr;
  /// The URL that opens a scenario's JSON in the sandbox; empty if it is too large. nullptr: there are no links.
  std::string (*scenario_link)(const std::string& json) = nullptr;
  /// The system's accessibility setting. nullptr: it is not known.
  bool (*prefers_reduced_motion)() = nullptr;
  bool course_is_bundled = false;  ///< the course's files cannot have changed since the build

  i18n::Key needs_desktop;  ///< lists the features that this host lacks; empty on the desktop
  i18n::Key export_unavailable;
  i18n::Key export_destination;
  i18n::Key working_folder;

  /// A file that is saved here is only offered to the browser, which may block it without a sign. Empty on the desktop.
  std::string_view download_folder = {};
  /// Other ways to send a hand-in. They report their own results. nullptr: saving a file is reliable.
  void (*copy_hand_in)(const std::string& text) = nullptr;
  void (*share_hand_in)(const std::string& file_name, const std::string& text) = nullptr;
  i18n::Key storage_warning = {};  ///< says that saved work may be cleared; empty on the desktop
  /// True once after copy_hand_in() or share_hand_in() has succeeded. The user may cancel, and the browser may refuse.
  bool (*take_hand_in_sent)() = nullptr;

  bool downloads(std::string_view path) const { return !download_folder.empty() && path.starts_with(download_folder); }
};

const Host& host();

}  // namespace lockstep::platform
