// The record of a presentation's votes: JSON Lines, written as they arrive. See docs/presenting.md for the format.
#pragma once

#include <cstddef>
#include <fstream>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "base/problem.h"
#include "classroom/background_sync.h"

namespace lockstep::voting {

/// The records of a log, numbered from 1 as in the file.
struct LogRecords {
  struct Asked {
    std::string lesson;
    std::string ask;
    std::vector<std::string> options;
    std::optional<size_t> answer;
  };
  struct Vote {
    std::string name;
    std::string time;
    size_t option = 0;
  };

  std::string lecture;  ///< its title; empty if the class followed no plan
  std::map<size_t, Asked> questions;
  std::map<std::tuple<size_t, size_t, size_t>, Vote> votes;  ///< the last ones, by question, round and participant
  size_t bytes = 0;                                          ///< of the log, without an incomplete last line
  std::optional<size_t> incomplete_line;                     ///< the number of that line
};

/// An incomplete last line is ignored. `file` names the log in problems.
scenario::Result<LogRecords> read_log(const std::string& log, const std::string& file);

/// Questions, rounds, participants and options count from 1 in the file and from 0 here.
class VoteLog {
 public:
  /// The file is created when the first round opens, under a free name if `path` is taken by then.
  explicit VoteLog(std::string path) : path_(std::move(path)) {}

  /// Appends to an existing log instead. `text` is its content up to LogRecords::bytes; the rest is cut off.
  void resume(std::string path, std::string text);

  /// The header gets it, unless a question has been logged already.
  void set_lecture(std::string title) { lecture_ = std::move(title); }
  void add_question(size_t question, const std::string& lesson, const std::string& ask,
                    const std::vector<std::string>& options);
  void add_vote(size_t question, size_t round, size_t participant, const std::string& name, size_t option);
  void add_answer(size_t question, size_t option);

  const std::string& path() const { return path_; }
  /// Everything so far, even if the file could not be written.
  const std::string& text() const { return text_; }
  const std::optional<scenario::Problem>& write_problem() const { return write_problem_; }

 private:
  void open();
  void append(const std::string& line);
  void note_failure(int error);

  std::string path_;
  std::string lecture_;
  std::ofstream file_;
  std::unique_ptr<classroom::BackgroundSync> sync_;  // set once the file is open
  std::string text_;
  std::optional<scenario::Problem> write_problem_;
};

enum class CsvNames : bool { kNamed, kAnonymous };
/// Without it, Excel does not read a CSV file as UTF-8.
constexpr const char* kByteOrderMark = "\xEF\xBB\xBF";

/// One row for each participant's last vote in each round.
std::string votes_csv(const LogRecords& records, CsvNames names);

}  // namespace lockstep::voting
