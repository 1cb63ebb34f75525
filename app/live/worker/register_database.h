// The row that clients write to, in an SQLite file. The fencing check is the conditional UPDATE itself, so
// that comparing and writing are one transaction, in the database and nowhere else.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "base/problem.h"
#include "scenario/scenario.h"

struct sqlite3;
struct sqlite3_stmt;

namespace lockstep::live {

struct RegisterState {
  int64_t value = 0;
  int64_t token_max = -1;  ///< the highest token accepted; -1: none
};

struct RegisterWrite {
  int64_t token = -1;
  int64_t value = 0;
  bool claim = false;        ///< writes nothing: shows the row the token (sim/register.h)
  bool adds = false;         ///< `value` is to be added to what is there
  std::string request = {};  ///< what only this write is called, however often it is sent; empty: it has no name
};

struct RegisterVerdict {
  bool accepted = false;
  bool repeated = false;  ///< it had been accepted before
  RegisterState before = {};
  RegisterState after = {};
};

class RegisterDatabase {
 public:
  /// Opens or makes the file, with one row `id` in table `register` if it is not there.
  static scenario::Result<RegisterDatabase> open(const std::string& path, const scenario::ResourceSpec& spec);

  void set_rule(scenario::RegisterRule rule) { rule_ = rule; }
  /// With several locks: makes `token_max` that of this lock, before a request with its token. False on an error.
  [[nodiscard]] bool select_lock(const std::string& lock);
  /// The highest token of each lock, as of the last accepted request.
  std::map<std::string, int64_t>& lock_tokens() { return lock_tokens_; }
  /// False if the database could not be read, as for a full disk.
  [[nodiscard]] bool read(RegisterState& state);
  /// Accepted: the UPDATE changed the row, or knew the request. All of it is one transaction.
  [[nodiscard]] bool write(const RegisterWrite& write, RegisterVerdict& verdict);
  /// Whether a row that must never be negative rejects this write in the state `before`, whatever its token.
  bool goes_below_zero(const RegisterWrite& write, const RegisterState& before) const;
  /// The database's word about what went wrong last.
  std::string trouble() const;

 private:
  struct CloseDatabase {
    void operator()(sqlite3* database) const;
  };
  struct FinalizeStatement {
    void operator()(sqlite3_stmt* statement) const;
  };
  using Statement = std::unique_ptr<sqlite3_stmt, FinalizeStatement>;

  bool run(const char* sql);
  Statement prepare(const std::string& sql);
  bool update(const RegisterWrite& write, bool& accepted);
  bool remember(const std::string& request);
  bool judge(const RegisterWrite& write, RegisterVerdict& verdict);

  std::unique_ptr<sqlite3, CloseDatabase> database_;
  std::string id_;
  scenario::RegisterRule rule_ = scenario::RegisterRule::kNone;
  bool knows_requests_ = false;
  bool never_negative_ = false;
  std::string lock_;
  std::map<std::string, int64_t> lock_tokens_;
};

}  // namespace lockstep::live
