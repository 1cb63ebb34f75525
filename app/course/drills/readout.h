// What somebody on call can read out of a system at one moment: listings, servers' answers, clients' metrics, rows of
// the database. Everything as plain text, in the words of the tools that print it, which are the same in every language.
//
// None of it says what is wrong. Who believes what, what is cut and who was stopped, only a simulator knows.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/condition.h"
#include "trace/metrics/four_letters.h"
#include "trace/trace.h"

namespace lockstep::course {

enum class Readout : uint8_t {
  kQueue,    ///< the lock's directory: nodes with their owners and ages
  kServers,  ///< srvr and mntr of each server
  kCons,     ///< the servers' connections
  kDump,     ///< sessions and their nodes
  kWchp,     ///< who watches what
  kMetrics,  ///< the clients' own numbers
  kThreads,  ///< where each client's program stands, now and five seconds before
  kRows,     ///< the last requests that the database has judged
  kLog,      ///< the applications' log
};
inline constexpr std::array kReadouts = {Readout::kQueue, Readout::kServers, Readout::kCons,    Readout::kDump,
                                         Readout::kWchp,  Readout::kMetrics, Readout::kThreads, Readout::kRows,
                                         Readout::kLog};

/// As drills name it: "queue", "servers", "cons", "dump", "wchp", "metrics", "threads", "rows", "log".
std::string_view name_of(Readout readout);

/// At this time. Lines end with "\n"; a tab stands for what the tool prints as one. Parts are apart by an empty line, and
/// begin with the command, or the names of their columns.
std::string read_out(Readout readout, const trace::Trace& trace, TimeUs now_us);

/// Whether the line that `text` begins with belongs to the line before it, as a stack belongs to its client.
bool is_continuation(Readout readout, std::string_view text);

/// The values in one line of a readout, by field names that do not depend on the wording.
struct ReadoutRow {
  size_t offset = 0;  ///< where the line starts in the text
  std::map<std::string, scenario::Value> fields = {};
};

struct ReadoutContent {
  std::string text = {};
  std::vector<ReadoutRow> rows = {};
};
/// Simplified servers also list the queue while none of them is serving.
ReadoutContent readout_content(Readout readout, const trace::Trace& trace, TimeUs now_us, trace::ServerReport report);

/// The whole path of a node in the lock's queue.
std::string node_path(const std::string& lock_path, const std::string& name);

}  // namespace lockstep::course
