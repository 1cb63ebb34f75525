// Finds events of a run by the sentence that tells them, in either language, beside the window: a slice in every frame,
// since there may be a million.
//
// What is typed are words, as in course/search_index.h; all of them must stand in one sentence. A single letter is meant
// as somebody's name: "A acquires" does not find "B acquires".
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "trace/trace.h"

namespace lockstep::gui {

class EventSearch {
 public:
  /// Nothing typed: nothing is looked for. The same again changes nothing.
  void look_for(const std::string& typed);
  /// One slice of what has not been looked at yet; to be called every frame. `past`: Document::past(); with another one
  /// the search begins anew.
  void work(const trace::Trace& trace, uint64_t past);

  bool active() const { return !words_.empty(); }
  bool thinks() const { return active() && next_ < known_; }  ///< there is more to look at
  /// Requires thinks().
  int64_t percent_searched() const { return 100 * next_ / known_; }
  /// Events, in their order.
  const std::vector<int64_t>& found() const { return found_; }
  /// Another one whenever something else is found.
  uint64_t revision() const { return revision_; }

 private:
  std::string typed_;
  std::vector<std::string> words_;
  std::vector<int64_t> found_;
  uint64_t revision_ = 0;
  uint64_t past_ = 0;
  int64_t next_ = 0;   // the first event that has not been looked at
  int64_t known_ = 1;  // how many there are, or one until that is known
};

}  // namespace lockstep::gui
