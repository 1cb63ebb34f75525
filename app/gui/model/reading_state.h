// View state of the chapter reader and the table of contents.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

namespace lockstep::gui {

struct ReadingState {
  std::string chapter = {};                    ///< id of the chapter that is open, or was open last
  std::string document = {};                   ///< id of the document behind it, or of the one that a link opened
  bool followed_link = false;                  ///< `document` was opened from `chapter`
  std::set<std::string> visited = {};          ///< chapters opened since the program started
  std::map<std::string, int32_t> blocks = {};  ///< the first visible block of each of them
};

struct ContentsState {
  bool focused = false;     ///< the arrow keys and Enter go to the table of contents
  std::string reveal = {};  ///< item id of a row to scroll into view
};

}  // namespace lockstep::gui
