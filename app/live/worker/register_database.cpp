#include "live/worker/register_database.h"

#include <sqlite3.h>

#include "recipes/machine.h"

namespace lockstep::live {
namespace {

using scenario::Problem;
using scenario::RegisterRule;

constexpr const char* kTables =
    "CREATE TABLE IF NOT EXISTS register ("
    "id TEXT PRIMARY KEY, value INTEGER NOT NULL, token_max INTEGER NOT NULL);"
    "CREATE TABLE IF NOT EXISTS requests (id TEXT PRIMARY KEY)";

/// The whole of fencing is in the last of it.
std::string update_sql(RegisterRule rule, bool adds) {
  const std::string update = adds ? "UPDATE register SET value = value + ?1" : "UPDATE register SET value = ?1";
  switch (rule) {
    case RegisterRule::kNone: return update + ", token_max = max(token_max, ?2) WHERE id = ?3";
    case RegisterRule::kGreater: return update + ", token_max = ?2 WHERE id = ?3 AND token_max < ?2";
    case RegisterRule::kGreaterOrEqual: return update + ", token_max = ?2 WHERE id = ?3 AND token_max <= ?2";
    case RegisterRule::kClaimed: return update + " WHERE id = ?3 AND token_max = ?2 AND ?2 <> -1";
  }
  return "";
}

const char* never_negative_sql(bool adds) { return adds ? " AND value + ?1 >= 0" : " AND ?1 >= 0"; }

const char* claim_sql(RegisterRule rule) {
  if (rule == RegisterRule::kNone) return "UPDATE register SET token_max = max(token_max, ?2) WHERE id = ?3";
  return "UPDATE register SET token_max = ?2 WHERE id = ?3 AND token_max <= ?2";
}

}  // namespace

void RegisterDatabase::CloseDatabase::operator()(sqlite3* database) const { sqlite3_close(database); }

void RegisterDatabase::FinalizeStatement::operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }

scenario::Result<RegisterDatabase> RegisterDatabase::open(const std::string& path, const scenario::ResourceSpec& spec) {
  RegisterDatabase opened;
  sqlite3* database = nullptr;
  const int code = sqlite3_open(path.c_str(), &database);
  opened.database_.reset(database);
  opened.id_ = spec.id;
  opened.rule_ = spec.rule;
  opened.knows_requests_ = spec.knows_requests;
  opened.never_negative_ = spec.never_negative;
  bool ok = code == SQLITE_OK && opened.run("PRAGMA journal_mode=WAL") && opened.run("PRAGMA synchronous=NORMAL") &&
            opened.run(kTables) && opened.run("DELETE FROM requests");  // Each run counts its own anew.
  if (ok) {
    const Statement insert =
        opened.prepare("INSERT OR IGNORE INTO register (id, value, token_max) VALUES (?1, ?2, -1)");
    ok = insert && sqlite3_bind_text(insert.get(), 1, spec.id.c_str(), -1, SQLITE_TRANSIENT) == SQLITE_OK &&
         sqlite3_bind_int64(insert.get(), 2, spec.initial_value) == SQLITE_OK &&
         sqlite3_step(insert.get()) == SQLITE_DONE;
  }
  if (!ok) {
    return Problem{path, "", "cannot create the SQLite database: " + opened.trouble(),
                   scenario::ProblemKind::kEnvironment};
  }
  return opened;
}

bool RegisterDatabase::run(const char* sql) {
  return sqlite3_exec(database_.get(), sql, nullptr, nullptr, nullptr) == SQLITE_OK;
}

RegisterDatabase::Statement RegisterDatabase::prepare(const std::string& sql) {
  sqlite3_stmt* statement = nullptr;
  sqlite3_prepare_v2(database_.get(), sql.c_str(), -1, &statement, nullptr);
  return Statement(statement);
}

bool RegisterDatabase::read(RegisterState& state) {
  const Statement select = prepare("SELECT value, token_max FROM register WHERE id = ?1");
  if (!select) return false;
  sqlite3_bind_text(select.get(), 1, id_.c_str(), -1, SQLITE_TRANSIENT);
  if (sqlite3_step(select.get()) != SQLITE_ROW) return false;
  state = {.value = sqlite3_column_int64(select.get(), 0), .token_max = sqlite3_column_int64(select.get(), 1)};
  return true;
}

bool RegisterDatabase::select_lock(const std::string& lock) {
  if (lock == lock_) return true;
  RegisterState state;
  const Statement update = prepare("UPDATE register SET token_max = ?1 WHERE id = ?2");
  if (!update || !read(state)) return false;
  lock_tokens_[lock_] = state.token_max;
  lock_ = lock;
  sqlite3_bind_int64(update.get(), 1, lock_tokens_.try_emplace(lock, -1).first->second);
  sqlite3_bind_text(update.get(), 2, id_.c_str(), -1, SQLITE_TRANSIENT);
  return sqlite3_step(update.get()) == SQLITE_DONE;
}

bool RegisterDatabase::update(const RegisterWrite& write, bool& accepted) {
  std::string sql = write.claim ? claim_sql(rule_) : update_sql(rule_, write.adds);
  if (never_negative_ && !write.claim) sql += never_negative_sql(write.adds);
  const Statement update = prepare(sql);
  if (!update) return false;
  if (!write.claim) sqlite3_bind_int64(update.get(), 1, write.value);
  sqlite3_bind_int64(update.get(), 2, write.token);
  sqlite3_bind_text(update.get(), 3, id_.c_str(), -1, SQLITE_TRANSIENT);
  if (sqlite3_step(update.get()) != SQLITE_DONE) return false;
  accepted = sqlite3_changes(database_.get()) == 1;
  return true;
}

/// False: the request had been accepted before.
bool RegisterDatabase::remember(const std::string& request) {
  const Statement insert = prepare("INSERT INTO requests (id) VALUES (?1)");
  if (!insert) return false;
  sqlite3_bind_text(insert.get(), 1, request.c_str(), -1, SQLITE_TRANSIENT);
  return sqlite3_step(insert.get()) == SQLITE_DONE;
}

bool RegisterDatabase::judge(const RegisterWrite& write, RegisterVerdict& verdict) {
  if (!write.request.empty()) {
    const Statement select = prepare("SELECT 1 FROM requests WHERE id = ?1");
    if (!select) return false;
    sqlite3_bind_text(select.get(), 1, write.request.c_str(), -1, SQLITE_TRANSIENT);
    verdict.repeated = sqlite3_step(select.get()) == SQLITE_ROW;
  }
  if (verdict.repeated && knows_requests_) return verdict.accepted = true;
  if (!update(write, verdict.accepted)) return false;
  return !verdict.accepted || verdict.repeated || write.request.empty() || remember(write.request);
}

bool RegisterDatabase::write(const RegisterWrite& write, RegisterVerdict& verdict) {
  if (!run("BEGIN IMMEDIATE")) return false;
  if (read(verdict.before) && judge(write, verdict) && read(verdict.after) && run("COMMIT")) return true;
  run("ROLLBACK");
  return false;
}

bool RegisterDatabase::goes_below_zero(const RegisterWrite& write, const RegisterState& before) const {
  const int64_t wanted = write.adds ? recipes::added(before.value, write.value) : write.value;
  return never_negative_ && !write.claim && wanted < 0;
}

std::string RegisterDatabase::trouble() const { return database_ ? sqlite3_errmsg(database_.get()) : "out of memory"; }

}  // namespace lockstep::live
