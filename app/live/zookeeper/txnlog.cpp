#include "live/zookeeper/txnlog.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "i18n/messages.h"
#include "live/zookeeper/jute.h"
#include "live/zookeeper/zookeeper_request.h"
#include "platform/shared_file.h"

namespace lockstep::live {
namespace {

using scenario::Problem;

// ZooDefs.OpCode
constexpr int32_t kOpError = -1;
constexpr int32_t kOpCreateSession = -10;
constexpr int32_t kOpCloseSession = -11;
constexpr int32_t kOpCreate = 1;
constexpr int32_t kOpDelete = 2;
constexpr int32_t kOpSetData = 5;
constexpr int32_t kOpMulti = 14;
constexpr int32_t kOpCreate2 = 15;
constexpr int32_t kOpCreateContainer = 19;
constexpr int32_t kOpDeleteContainer = 20;
constexpr int32_t kOpCreateTtl = 21;

constexpr size_t kFileHeaderBytes = 16;
constexpr size_t kRecordHeaderBytes = 12;
constexpr uint32_t kRecordBytesMax = 64u << 20;
constexpr char kRecordEnd = 'B';

Problem lost_committed(const std::string& folder, zk::Zxid zxid) {
  return {folder, "", i18n::diagnostic("error.zookeeper.lost_transaction", zxid), scenario::ProblemKind::kEnvironment};
}

uint32_t adler32(const std::string& bytes) {
  uint32_t a = 1;
  uint32_t b = 0;
  for (const char c : bytes) {
    a = (a + static_cast<unsigned char>(c)) % 65521;
    b = (b + a) % 65521;
  }
  return (b << 16) | a;
}

void read_create(JuteReader& in, int32_t op, Txn& txn) {
  txn.kind = TxnKind::kCreate;
  txn.path = in.text();
  txn.data = in.text();
  decode_acl(in);
  if (op == kOpCreate || op == kOpCreate2) txn.ephemeral = in.boolean();
  txn.parent_cversion = in.i32();
  if (op == kOpCreateTtl) in.i64();
}

void read_body(JuteReader& in, int32_t op, Txn& txn);

/// A multi of which one part failed changes nothing, though the log holds the parts before it as they would
/// have been.
void refuse_if_one_failed(Txn& txn) {
  for (const Txn& part : txn.parts) {
    if (part.kind != TxnKind::kError) continue;
    txn.kind = TxnKind::kError;
    txn.error = part.error;
    txn.parts.clear();
    return;
  }
}

/// A multi's parts, each a type and its bytes.
bool read_multi(JuteReader& in, Txn& txn) {
  const int32_t count = in.count();
  for (int32_t i = 0; i < count && in.ok(); ++i) {
    Txn part = {.session = txn.session, .cxid = txn.cxid, .zxid = txn.zxid, .time_ms = txn.time_ms};
    const int32_t op = in.i32();
    const std::string bytes = in.text();
    if (op == kOpMulti) return false;  // No server nests them, and the recursion would have no bound.
    JuteReader inner(bytes);
    read_body(inner, op, part);
    if (inner.ok()) txn.parts.push_back(std::move(part));
  }
  refuse_if_one_failed(txn);
  return in.ok();
}

void read_body(JuteReader& in, int32_t op, Txn& txn) {
  switch (op) {
    case kOpError:
      txn.kind = TxnKind::kError;
      txn.error = static_cast<zk::Error>(in.i32());
      return;
    case kOpCreateSession:
      txn.kind = TxnKind::kCreateSession;
      txn.timeout_ms = in.i32();
      return;
    case kOpCloseSession: {
      txn.kind = TxnKind::kCloseSession;
      if (in.at_end()) return;  // Before 3.6 it did not say.
      const int32_t count = in.count();
      for (int32_t i = 0; i < count && in.ok(); ++i) txn.paths.push_back(in.text());
      return;
    }
    case kOpCreate:
    case kOpCreate2:
    case kOpCreateContainer:
    case kOpCreateTtl: return read_create(in, op, txn);
    case kOpDelete:
    case kOpDeleteContainer:
      txn.kind = TxnKind::kDelete;
      txn.path = in.text();
      return;
    case kOpSetData:
      txn.kind = TxnKind::kSetData;
      txn.path = in.text();
      txn.data = in.text();
      txn.version = in.i32();
      return;
    default: txn.kind = TxnKind::kOther; return;
  }
}

}  // namespace

bool txn_from_bytes(const std::string& body, Txn& txn) {
  JuteReader in(body);
  txn.session = in.i64();
  txn.cxid = in.i32();
  txn.zxid = in.i64();
  txn.time_ms = in.i64();
  const int32_t op = in.i32();
  if (!in.ok()) return false;
  if (op == kOpMulti) return read_multi(in, txn);
  read_body(in, op, txn);  // A digest may follow, which is not ours to check.
  return in.ok();
}

std::vector<Problem> TxnLog::poll(std::vector<Txn>& out) {
  std::vector<Problem> problems;
  forget_truncated();
  while (problems.empty()) {
    if (file_.empty() && !open_next()) return problems;
    if (offset_ == 0 && !check_file_header(problems)) return problems;
    Txn txn;
    if (read_record(txn, problems)) {
      note(txn.zxid);
      out.push_back(std::move(txn));
    } else if (!problems.empty() || !open_next()) {
      return problems;  // At the end of the newest file.
    }
  }
  return problems;
}

namespace {

/// The zxid in the name of a file, behind `prefix`; false: it is called otherwise.
bool zxid_in_name(const std::filesystem::path& file, std::string_view prefix, zk::Zxid& zxid) {
  const std::string name = file.filename().string();
  if (!name.starts_with(prefix)) return false;
  zxid = static_cast<zk::Zxid>(std::strtoull(name.c_str() + prefix.size(), nullptr, 16));
  return true;
}

}  // namespace

bool TxnLog::has_snapshot_since(zk::Zxid zxid) const {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder_, error)) {
    zk::Zxid as_of = 0;
    if (zxid_in_name(entry.path(), "snapshot.", as_of) && as_of >= zxid) return true;
  }
  return false;
}

/// Goes on to the next file, if there is one; else stays.
bool TxnLog::open_next() {
  std::string next;
  zk::Zxid next_zxid = 0;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder_, error)) {
    zk::Zxid zxid = 0;
    if (!zxid_in_name(entry.path(), "log.", zxid)) continue;
    const bool later = file_.empty() || zxid > file_zxid_;
    if (later && (next.empty() || zxid < next_zxid)) {
      next = entry.path().string();
      next_zxid = zxid;
    }
  }
  if (next.empty()) return false;
  file_ = next;
  file_zxid_ = next_zxid;
  offset_ = 0;
  before_file_ = zxids_.size();
  return true;
}

/// A learner whose log has what the leader's has not cuts its newest file, and goes on in a new one
/// (FileTxnLog.truncate).
void TxnLog::forget_truncated() {
  if (offset_ == 0) return;
  std::error_code error;
  const auto size = std::filesystem::file_size(file_, error);
  if (!error && size >= offset_) return;
  if (error) {  // It began after what is left: read all of it again.
    file_.clear();
    offset_ = 0;
    zxids_.clear();
    return;
  }
  zxids_.resize(before_file_);
  offset_ = kFileHeaderBytes;
  std::vector<Problem> problems;
  for (Txn txn; read_record(txn, problems); txn = {}) note(txn.zxid);
}

/// Some come twice: a follower that has lost its leader while it caught up may log the same once more.
void TxnLog::note(zk::Zxid zxid) {
  const auto place = std::lower_bound(zxids_.begin(), zxids_.end(), zxid);
  if (place == zxids_.end() || *place != zxid) zxids_.insert(place, zxid);
}

bool TxnLog::check_file_header(std::vector<Problem>& problems) {
  const std::string bytes = platform::read_shared_file(file_, 0, kFileHeaderBytes);
  if (bytes.size() < kFileHeaderBytes) return false;
  JuteReader in(bytes);
  const int32_t magic = in.i32();
  const int32_t version = in.i32();
  if (magic == 0) return false;  // Allocated, and not written yet.
  if (magic != 0x5a4b4c47 || version != 2) {
    problems.push_back(
        {file_, "", i18n::diagnostic("error.zookeeper.log_format"), scenario::ProblemKind::kEnvironment});
    return false;
  }
  offset_ = kFileHeaderBytes;
  return true;
}

bool TxnLog::read_record(Txn& txn, std::vector<Problem>& problems) {
  const std::string head = platform::read_shared_file(file_, offset_, kRecordHeaderBytes);
  if (head.size() < kRecordHeaderBytes) return false;
  JuteReader in(head);
  const auto checksum = static_cast<uint64_t>(in.i64());
  const auto length = static_cast<uint32_t>(in.i32());
  if (length == 0 || length > kRecordBytesMax) return false;
  std::error_code error;
  if (std::filesystem::file_size(file_, error) <= offset_ + kRecordHeaderBytes + length) return false;
  std::string body = platform::read_shared_file(file_, offset_ + kRecordHeaderBytes, length + 1);
  if (body.size() <= length) return false;
  if (body.back() != kRecordEnd) return false;
  body.pop_back();
  if (adler32(body) != checksum) return false;
  if (!txn_from_bytes(body, txn)) {
    problems.push_back({file_, "", i18n::diagnostic("error.zookeeper.transaction_format", offset_),
                        scenario::ProblemKind::kEnvironment});
    return false;
  }
  offset_ += kRecordHeaderBytes + length + 1;
  return true;
}

bool CommittedTxns::Server::has(zk::Zxid zxid) const {
  return std::binary_search(log.zxids().begin(), log.zxids().end(), zxid);
}

CommittedTxns::CommittedTxns(const std::vector<std::string>& log_folders, std::vector<bool> observers) {
  observers.resize(log_folders.size());
  for (size_t i = 0; i < log_folders.size(); ++i) {
    servers_.push_back({.log = TxnLog(log_folders[i]), .votes = !observers[i]});
  }
}

bool CommittedTxns::has_majority(zk::Zxid zxid) const {
  size_t voters = 0;
  size_t having = 0;
  for (const Server& server : servers_) {
    if (!server.votes) continue;
    ++voters;
    if (server.has(zxid)) ++having;
  }
  return 2 * having > voters;
}

bool CommittedTxns::stands_before(zk::Zxid zxid, zk::Zxid later) const {
  return std::any_of(servers_.begin(), servers_.end(),
                     [&](const Server& server) { return server.has(zxid) && server.has(later); });
}

std::vector<Problem> CommittedTxns::poll(std::vector<Txn>& out) {
  for (Server& server : servers_) {
    std::vector<Txn> logged;
    std::vector<Problem> problems = server.log.poll(logged);
    if (!problems.empty()) return problems;
    if (server.held != 0 && !server.has(server.held)) return {lost_committed(server.log.folder(), server.held)};
    for (Txn& txn : logged) {
      if (txn.zxid > committed_) waiting_.emplace(txn.zxid, std::move(txn));
    }
  }
  const auto last =
      std::find_if(waiting_.rbegin(), waiting_.rend(), [&](const auto& one) { return has_majority(one.first); });
  if (last == waiting_.rend()) {
    note_held();
    return {};
  }
  const zk::Zxid newest = last->first;
  if (const Server* server = goes_on_without(newest)) return {lost_committed(server->log.folder(), committed_)};
  while (!waiting_.empty() && waiting_.begin()->first <= newest) {
    auto first = waiting_.extract(waiting_.begin());
    if (!stands_before(first.key(), newest)) continue;
    told_.push_back(first.key());
    out.push_back(std::move(first.mapped()));
  }
  committed_ = newest;
  note_held();
  return {};
}

const CommittedTxns::Server* CommittedTxns::goes_on_without(zk::Zxid newest) const {
  const auto epoch = [](zk::Zxid zxid) { return zxid >> 32; };
  if (committed_ == 0 || epoch(newest) == epoch(committed_)) return nullptr;
  const auto server = std::find_if(servers_.begin(), servers_.end(), [&](const Server& one) {
    return one.has(newest) && !one.has(committed_) && !one.log.has_snapshot_since(committed_);
  });
  return server == servers_.end() ? nullptr : &*server;
}

void CommittedTxns::note_held() {
  for (Server& server : servers_) {
    const std::vector<zk::Zxid>& logged = server.log.zxids();
    auto newest = std::upper_bound(logged.begin(), logged.end(), committed_);
    while (newest != logged.begin() && !std::binary_search(told_.begin(), told_.end(), *(newest - 1))) --newest;
    server.held = newest == logged.begin() ? 0 : *(newest - 1);
  }
}

}  // namespace lockstep::live
