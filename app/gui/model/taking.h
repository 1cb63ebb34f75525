// What is taken along: in which forms, and the one that is being written just now, in a thread of its own, so that the
// window stays fluent. Nothing else in the window has a thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <thread>

#include "base/problem.h"
#include "gui/model/time_slices.h"

namespace lockstep::gui {

enum class Take : uint8_t {
  // The moment.
  kPng,
  kSvg,
  kPdf,
  kCommand,
  kText,
  // A span.
  kGif,
  kMp4,
  kMermaidSpan,
  // The run.
  kMermaid,
  kShiviz,
  kTrace,
};

class Taking {
 public:
  /// Told how much is done of how much; false: stop, and leave nothing behind.
  using GoOn = std::function<bool(int64_t done, int64_t all)>;
  using Write = std::function<std::optional<scenario::Problem>(const std::string& path, const GoOn& go_on)>;
  struct Work {
    Write write;
    /// Whether it continues where it was stopped. The browser has no thread, and spreads such work over frames.
    bool resumes = false;
  };

  Taking() = default;
  ~Taking();  ///< stops, and waits for that
  Taking(const Taking&) = delete;
  Taking& operator=(const Taking&) = delete;

  /// Writes a file. `work` may use nothing that the window changes meanwhile. Requires that nothing is under way.
  void start(std::string path, Work work);
  void stop() { stops_ = true; }
  /// Until take_outcome() has told how it ended.
  bool is_under_way() const { return work_.write != nullptr; }
  /// Seconds until take_outcome() is due.
  std::optional<double> wake_after() const;
  /// In hundredths.
  int64_t share() const { return share_; }

  struct Outcome {
    std::string path;
    bool stopped = false;
    std::optional<scenario::Problem> problem = {};
  };
  /// Once, when it has ended.
  std::optional<Outcome> take_outcome();

 private:
  friend class TimeSlices;
  bool advance();  // only in the browser

  Work work_;
  TimeSlices slices_;
  std::thread thread_;
  std::atomic<bool> stops_ = false;
  std::atomic<bool> ended_ = false;
  std::atomic<int64_t> share_ = 0;
  Outcome outcome_;  // the thread's until it has ended
};

}  // namespace lockstep::gui
