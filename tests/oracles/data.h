// The data oracle: arithmetic on the scenario's changes and the accepted writes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "oracles/expectation.h"
#include "trace/trace.h"

namespace lockstep::oracles {

/// What a scenario gives the data light to check.
enum class Data : uint8_t {
  kNone,
  kCopies,  ///< only what followers copy from a znode to the database
  kSome,
};

Data data_in(const scenario::Scenario& played);

/// Reads a run's events in order. What was once wrong stays wrong.
class DataOracle {
 public:
  explicit DataOracle(const trace::Trace& run);

  /// `now` is the snapshot after the event.
  void read(const trace::Event& event, const trace::Snapshot& now);
  const Expectation& expected() const { return expected_; }

 private:
  /// One client's edits of the znode since its process started.
  struct Editor {
    int32_t sent = 0;  // the place in "changes" of its latest request
    int32_t applied = 0;
    int64_t version = -1;  // that it had adopted when it sent the request
  };

  void read_write(const trace::Event& event, const trace::Snapshot& now);
  int64_t change_in(const trace::Event& write) const;
  void read_edit(const std::string& client, const trace::Snapshot& now);
  void read_task(const trace::TaskRow& task);

  const trace::Trace& run_;
  Expectation expected_;
  int64_t right_value_;
  std::optional<int64_t> right_number_;                // of the znode
  std::map<std::string, std::vector<int64_t>> reads_;  // by client
  std::map<std::string, Editor> editors_;
};

}  // namespace lockstep::oracles
