// A class that plays a run together, from its servers to the page for phones: `lockstep servers --web` and `--stage`.
// In its scenario everybody is like the last client.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "classroom/class_recording.h"
#include "classroom/seats.h"
#include "classroom/web_door.h"
#include "live/run/live_run.h"
#include "trace/formats/text.h"

namespace lockstep::live {

struct ClassOptions {
  std::string file = {};  ///< a scenario; empty: assets/class.json
  int servers = 1;
  std::string address = "127.0.0.1";  ///< of this machine, at which phones can come in
  uint16_t port = 0;                  ///< 0: any that is free
  trace::Language language = trace::Language::kZh;
  std::string program = {};  ///< as in LiveOptions
  std::string recording = {};  ///< a regular file that receives each event as it happens; empty: none
  ClassRecording::WarningHandler on_warning = {};  ///< may be called in the run's thread
};

class ClassRun {
 public:
  static scenario::Result<std::unique_ptr<ClassRun>> open(const ClassOptions& options);

  LiveRun& run() { return *run_; }
  const scenario::Scenario& scenario() const { return scenario_; }
  Seats& seats() { return *seats_; }
  const std::string& link() const { return door_->link(); }
  /// From where one can come: "192.168.1.0/24".
  const std::string& network() const { return network_; }
  /// Whether nobody but this machine can come.
  bool is_private() const { return network_.starts_with("127."); }

 private:
  ClassRun() = default;

  scenario::Scenario scenario_;
  std::string network_;
  std::shared_ptr<Seats> seats_;
  std::shared_ptr<ClassRecording> recording_ = std::make_shared<ClassRecording>();  // shared with the run's thread
  std::unique_ptr<LiveRun> run_;
  std::unique_ptr<WebDoor> door_;  // Closed first: it asks the seats.
};

}  // namespace lockstep::live
