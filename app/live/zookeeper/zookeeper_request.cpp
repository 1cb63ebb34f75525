#include "live/zookeeper/zookeeper_request.h"

#include "live/zookeeper/jute.h"

namespace lockstep::live {
namespace {

// CreateMode flags.
constexpr int32_t kFlagEphemeral = 1;
constexpr int32_t kFlagSequential = 2;
constexpr int32_t kFlagEphemeralSequential = 3;
constexpr int32_t kFlagSequentialTtl = 6;
/// The type of every result of a failed multi.
constexpr int32_t kErrorResult = -1;

bool decode_write(OpCode code, JuteReader& in, std::vector<DecodedWrite>& writes) {
  DecodedWrite& write = writes.emplace_back();
  write.path = in.text();
  switch (code) {
    case OpCode::kCreate:
    case OpCode::kCreate2:
    case OpCode::kCreateContainer:
    case OpCode::kCreateTtl: {
      in.text();  // data
      write.acl = decode_acl(in);
      const int32_t flags = in.i32();
      write.ephemeral = flags == kFlagEphemeral || flags == kFlagEphemeralSequential;
      write.sequential = flags == kFlagSequential || flags == kFlagEphemeralSequential || flags == kFlagSequentialTtl;
      if (code == OpCode::kCreateTtl) in.i64();
      return in.ok();
    }
    case OpCode::kDelete: write.op = zk::Op::kDelete; break;
    case OpCode::kCheck: write.op = zk::Op::kCheck; break;
    case OpCode::kSetData:
      write.op = zk::Op::kSetData;
      in.text();
      break;
    case OpCode::kSetAcl:
      write.op = zk::Op::kSetAcl;
      write.acl = decode_acl(in);
      break;
    default: return false;
  }
  write.version_offset = in.position();
  in.i32();
  return in.ok();
}

/// The type of the next part of a multi; nullopt after the last.
std::optional<int32_t> decode_multi_header(JuteReader& in) {
  const int32_t type = in.i32();
  const bool done = in.boolean();
  in.i32();  // error
  if (done || !in.ok()) return std::nullopt;
  return type;
}

}  // namespace

bool affects_only_session(OpCode code) {
  switch (code) {
    case OpCode::kCloseSession:
    case OpCode::kExists:
    case OpCode::kGetData:
    case OpCode::kGetAcl:
    case OpCode::kGetChildren:
    case OpCode::kSync:
    case OpCode::kPing:
    case OpCode::kGetChildren2:
    case OpCode::kCheckWatches:
    case OpCode::kRemoveWatches:
    case OpCode::kAuth:
    case OpCode::kSetWatches:
    case OpCode::kGetEphemerals:
    case OpCode::kGetAllChildrenNumber:
    case OpCode::kSetWatches2:
    case OpCode::kAddWatch:
    case OpCode::kWhoAmI: return true;
    default: return false;
  }
}

std::optional<DecodedRequest> decode_request(const std::string& packet) {
  JuteReader in(packet);
  DecodedRequest request = {.xid = in.i32(), .code = static_cast<OpCode>(in.i32())};
  switch (request.code) {
    case OpCode::kAuth:
      in.i32();
      request.credentials = {in.text(), in.text()};
      break;
    case OpCode::kMulti:
      while (const auto type = decode_multi_header(in)) {
        if (!decode_write(static_cast<OpCode>(*type), in, request.writes)) return std::nullopt;
      }
      break;
    case OpCode::kMultiRead:
      while (const auto type = decode_multi_header(in)) {
        const auto part = static_cast<OpCode>(*type);
        if (part != OpCode::kGetData && part != OpCode::kGetChildren) return std::nullopt;
        in.text();     // path
        in.boolean();  // watch
      }
      break;
    default:
      if (!affects_only_session(request.code) && !decode_write(request.code, in, request.writes)) return std::nullopt;
  }
  if (!in.ok()) return std::nullopt;
  return request;
}

DecodedReply decode_reply(const std::string& packet, const DecodedRequest& request) {
  JuteReader in(packet);
  in.i32();  // xid
  DecodedReply reply = {.zxid = in.i64()};
  const auto error = static_cast<zk::Error>(in.i32());
  for (const DecodedWrite& write : request.writes) {
    zk::OpResult& result = reply.results.emplace_back(zk::OpResult{.error = error});
    if (error != zk::Error::kOk) continue;
    const int32_t type = request.code == OpCode::kMulti ? decode_multi_header(in).value_or(kErrorResult) : 0;
    if (type == kErrorResult) {
      const int32_t code = in.i32();  // 0 for an operation that was rolled back
      result.error = code == 0 ? zk::Error::kRuntimeInconsistency : static_cast<zk::Error>(code);
      continue;
    }
    if (write.op == zk::Op::kCreate) result.path = in.text();
    if (write.op == zk::Op::kSetData || type == static_cast<int32_t>(OpCode::kCreate2)) result.stat = decode_stat(in);
  }
  return reply;
}

zk::Stat decode_stat(JuteReader& in) {
  return {.czxid = in.i64(),
          .mzxid = in.i64(),
          .ctime = in.i64(),
          .mtime = in.i64(),
          .version = in.i32(),
          .cversion = in.i32(),
          .aversion = in.i32(),
          .ephemeral_owner = in.i64(),
          .data_length = in.i32(),
          .num_children = in.i32(),
          .pzxid = in.i64()};
}

std::vector<zk::Acl> decode_acl(JuteReader& in) {
  std::vector<zk::Acl> acl;
  for (int32_t left = in.count(); left > 0 && in.ok(); --left) acl.push_back({in.i32(), {in.text(), in.text()}});
  return acl;
}

std::string encode_int(int32_t number) {
  std::string bytes;
  for (int shift = 24; shift >= 0; shift -= 8) bytes += static_cast<char>(static_cast<uint32_t>(number) >> shift);
  return bytes;
}

std::string encode_buffer(const std::string& bytes) { return encode_int(static_cast<int32_t>(bytes.size())) + bytes; }

std::string request_header(int32_t xid, OpCode code) {
  return encode_int(xid) + encode_int(static_cast<int32_t>(code));
}

}  // namespace lockstep::live
