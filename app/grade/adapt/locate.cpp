#include "grade/adapt/locate.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>

#include "grade/adapt/deciding_line.h"
#include "grade/adapt/printed_exception.h"

namespace lockstep::grade::adapt {
namespace {

constexpr size_t kShownFramesMax = 4;
constexpr size_t kShownThreadsMax = 3;
constexpr int kListingRadius = 150;

/// `unit` is a Java class or a Python file.
const SourceFile* file_of(const Inventory& inventory, const std::string& unit) {
  for (const Class& type : inventory.classes) {
    const SourceFile& file = inventory.files[type.file];
    if (inventory.java ? unit == type.name || unit.starts_with(type.name + "$") : unit == file.path) return &file;
  }
  return nullptr;
}

bool reaches_user_code(const Inventory& inventory, const Words& record) {
  for (size_t at = 2; at + 2 < record.size(); at += 3) {
    if (file_of(inventory, record[at]) != nullptr) return true;
  }
  return false;
}

/// The compiler names a lambda in lock() "lambda$lock$0".
std::string function_name(const std::string& compiled) {
  return compiled.starts_with("lambda$") ? split(compiled, '$')[1] : compiled;
}

SourceLocation location_of(const Inventory& inventory, const Words& record, SourceLocation location) {
  location.detail = shown_code(record[1]);
  for (size_t at = 2; at + 2 < record.size() && location.frames.size() < kShownFramesMax; at += 3) {
    const SourceFile* file = file_of(inventory, record[at]);
    if (file == nullptr) continue;
    const Words lines = split(file->text, '\n');
    const int count = static_cast<int>(lines.size());
    const auto line = static_cast<int>(std::strtol(record[at + 1].c_str(), nullptr, 10));
    if (line < 1 || line > count) continue;
    std::string code = shown_code(lines[static_cast<size_t>(line - 1)]);
    code.erase(0, code.find_first_not_of(' '));
    const SourceFrame frame = {file->path, line, shown_code(function_name(record[at + 2])), code};
    if (location.frames.empty()) {
      location.first_line = std::max(1, line - kListingRadius);
      for (int number = location.first_line; number <= std::min(count, line + kListingRadius); ++number) {
        location.listing.push_back(shown_code(lines[static_cast<size_t>(number - 1)]));
      }
    }
    if (location.frames.empty() || location.frames.back() != frame) location.frames.push_back(frame);
  }
  return location;
}

/// The latest records of each kind that pass through the user's code.
struct ProbeLog {
  Words request;
  Words create;
  Words remove;
  Words close;
  Words token;
  Words exception;
  Words wait;
  Words read;  // or create: not a delete
  Words list;
  Words look;     // at one node: exists or getData
  Words watcher;  // its exception, even without a frame of the user's
  std::vector<Words> threads;
};

ProbeLog read_probe_log(const Inventory& inventory, const std::string& path) {
  ProbeLog log;
  std::ifstream in(path, std::ios::binary);
  for (std::string line; std::getline(in, line);) {
    const Words record = split(line, '\t');
    if (record[0] == "dump") log.threads.clear();
    if (record[0] == "watcher" && record.size() > 1) log.watcher = record;
    if (!reaches_user_code(inventory, record)) continue;
    if (record[0] == "thread" && log.threads.size() < kShownThreadsMax) log.threads.push_back(record);
    if (record[0] == "exception") log.exception = record;
    if (record[0] == "wait") log.wait = record;
    if (record[0] == "token") log.token = record;
    if (record[0] == "request" && record[1] == "close") log.close = record;
    if (record[0] != "request" || record[1] == "close") continue;
    log.request = record;
    if (record[1] != "delete") log.read = record;
    const std::string operation = join(words_of(record[1]), "");
    if (operation.starts_with("getchildren")) log.list = record;
    if (operation == "exists" || operation == "getdata") log.look = record;
    if (record[1].starts_with("create")) log.create = record;
    if (contains({"delete", "multi", "transaction"}, record[1])) log.remove = record;
  }
  return log;
}

/// The record whose stack leads to the line that decided.
Words deciding_record(const ProbeLog& log, diagnosis::BugKind bug, Suspect::Doing doing) {
  using enum diagnosis::BugKind;
  switch (bug) {
    case kFindNode:
    case kUniqueTag:
    case kCreateOnce:
    case kEphemeral:
    case kThreads:
    case kOutside:
    case kReset: return log.create;
    case kUnsorted: return log.list;
    case kCallback: return log.look.empty() ? log.list : log.look;
    case kInterrupt: return log.wait;
    case kBareName:
      if (log.exception.empty() && !log.look.empty()) return log.look;
      break;
    case kRelease:
      if (log.remove.empty() && log.exception.empty()) return log.create;  // It did not know its node.
      break;
    case kNoWatch:
    case kSignal:
      if (!log.threads.empty()) return log.threads.front();
      break;
    case kRecheck:
    case kVanished:
    case kEarly:
    case kSort:
    case kOwnCheck: return log.read;
    case kTimeout: return log.wait.empty() ? log.read : log.wait;
    case kToken: return log.token.empty() ? log.create : log.token;
    case kCleanUp:
      if (!log.wait.empty()) return log.wait;
      break;
    case kOwnNode:
    case kNested:
    case kRetryDelete:
      if (!log.remove.empty()) return log.remove;
      break;
    case kError:
      if (doing != Suspect::Doing::kOther) return log.read;  // It has not crashed.
      break;
    case kReuse:
      if (!log.close.empty()) return log.close;
      break;
    case kExpired:
    case kReconnect:
    case kUnknown:
      if (doing == Suspect::Doing::kWaiting && !log.threads.empty()) return log.threads.front();
      break;
    case kStart:
    case kFullPath:
    case kFirst:
    case kStub:
    case kOther: break;
  }
  return log.exception.empty() ? log.request : log.exception;
}

/// A record with that line as its only frame; empty if there is none.
Words narrowed(const Inventory& inventory, const Words& record, diagnosis::BugKind bug) {
  std::vector<StackLine> stack;
  for (size_t at = 2; at + 2 < record.size(); at += 3) {
    const SourceFile* file = file_of(inventory, record[at]);
    if (file == nullptr) continue;
    const size_t line_number = std::strtoul(record[at + 1].c_str(), nullptr, 10);
    StackLine frame = {.unit = record[at],
                       .function = function_name(record[at + 2]),
                       .lines = split(file->text, '\n'),
                       .index = line_number - 1};
    if (frame.index < frame.lines.size()) stack.push_back(std::move(frame));
  }
  if (stack.empty()) return {};
  const StackLine line = deciding_line(std::move(stack), bug);
  return {record[0], record[1], line.unit, std::to_string(line.index + 1), line.function};
}

/// A record for the line that declares the method; empty if none is found.
Words declaration_of(const Inventory& inventory, const OtherMethod& method) {
  for (const Class& type : inventory.classes) {
    const auto is_it = [&](const Method& one) { return one.name == method.name; };
    if (contains(type.flags, "interface") || std::none_of(type.methods.begin(), type.methods.end(), is_it)) continue;
    const SourceFile& file = inventory.files[type.file];
    if (const std::optional<size_t> index = declaring_line(split(file.text, '\n'), method, inventory.java))
      return {"method", "", inventory.java ? type.name : file.path, std::to_string(*index + 1), method.name};
  }
  return {};
}

/// What a watcher threw, or else what ended the lock method, or else what the code printed.
Words own_exception(const Inventory& inventory, const ProbeLog& log, const CaseResult& result) {
  if (log.watcher.empty()) return log.exception.empty() ? printed_exception(inventory, result.output) : log.exception;
  if (reaches_user_code(inventory, log.watcher)) return log.watcher;
  // A callback that could not even be called has no frame, so the request that passed it stands for it.
  Words request = log.look.empty() ? log.list : log.look;
  if (!request.empty()) request[1] = log.watcher[1];
  return request;
}

}  // namespace

std::vector<SourceLocation> locate_in_log(const Inventory& inventory, const std::string& log,
                                          const CaseResult& result) {
  using Kind = SourceLocation::Kind;
  ProbeLog last = read_probe_log(inventory, log);
  std::vector<SourceLocation> locations;
  const auto add = [&](Kind kind, const Words& record) {
    if (record.empty()) return;
    SourceLocation location = location_of(inventory, record, {.kind = kind, .client = result.client});
    if (!location.frames.empty()) locations.push_back(std::move(location));
  };
  switch (result.suspect.doing) {
    case Suspect::Doing::kNothing: break;
    case Suspect::Doing::kClaiming: add(Kind::kClaim, last.request); break;
    case Suspect::Doing::kDeleting: add(Kind::kDelete, last.remove); break;
    case Suspect::Doing::kCreating: add(Kind::kCreate, last.create); break;
    case Suspect::Doing::kLeaking:
      add(Kind::kCreate, last.create);
      add(Kind::kException, last.exception);
      break;
    case Suspect::Doing::kWaiting:
      for (const Words& thread : last.threads) add(Kind::kWaiting, thread);
      add(Kind::kRequest, last.request);
      break;
    case Suspect::Doing::kThrowing:
      last.exception = own_exception(inventory, last, result);
      add(Kind::kException, last.exception);
      break;
    case Suspect::Doing::kOther:
    case Suspect::Doing::kGivingUp:
      add(Kind::kException, last.exception);
      if (locations.empty() && result.suspect.doing == Suspect::Doing::kGivingUp)
        add(Kind::kException, printed_exception(inventory, result.output));
      if (locations.empty()) add(Kind::kRequest, last.request);
      break;
  }
  using diagnosis::BugKind;
  BugKind bug = diagnosis::bug_kind(result.cause);
  if (bug == BugKind::kReset && result.suspect.has_watched) bug = BugKind::kRecheck;  // Its wait has ended at once.
  if (last.exception.empty() && result.suspect.doing == Suspect::Doing::kGivingUp)
    last.exception = printed_exception(inventory, result.output);
  if (bug == BugKind::kStub) {
    const OtherMethod& other = result.suspect.method;  // As the lock method, only __enter__ gets this cause.
    add(Kind::kChange, declaration_of(inventory, other.name.empty() ? OtherMethod{"__enter__", ""} : other));
  } else if (!locations.empty() || bug == BugKind::kToken) {
    const bool has_timed_out = bug == BugKind::kCleanUp && result.suspect.stayed_connected;
    const Words record = deciding_record(last, bug, result.suspect.doing);
    add(Kind::kChange, narrowed(inventory, record, has_timed_out ? BugKind::kTimeout : bug));
  }
  return locations;
}

}  // namespace lockstep::grade::adapt
