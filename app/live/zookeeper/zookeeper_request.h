// Decodes the writes in a request of ZooKeeper's client protocol (zookeeper.jute).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "recipes/zookeeper.h"

namespace lockstep::live {

/// ZooDefs.OpCode: the operations that Lockstep can decode.
enum class OpCode : int32_t {  // NOLINT(performance-enum-size): holds any code read from the network
  kCloseSession = -11,
  kCreate = 1,
  kDelete = 2,
  kExists = 3,
  kGetData = 4,
  kSetData = 5,
  kGetAcl = 6,
  kSetAcl = 7,
  kGetChildren = 8,
  kSync = 9,
  kPing = 11,
  kGetChildren2 = 12,
  kCheck = 13,
  kMulti = 14,
  kCreate2 = 15,
  kCheckWatches = 17,
  kRemoveWatches = 18,
  kCreateContainer = 19,
  kCreateTtl = 21,
  kMultiRead = 22,
  kAuth = 100,
  kSetWatches = 101,
  kGetEphemerals = 103,
  kGetAllChildrenNumber = 104,
  kSetWatches2 = 105,
  kAddWatch = 106,
  kWhoAmI = 107,
};

/// Whether the operation affects only its own session, whatever its arguments. A multiRead must be decoded to tell.
bool affects_only_session(OpCode code);

struct DecodedWrite {
  zk::Op op = zk::Op::kCreate;  ///< create, delete, setData, setACL or check
  std::string path = {};
  std::vector<zk::Acl> acl = {};
  bool ephemeral = false;
  bool sequential = false;
  size_t version_offset = 0;  ///< where the expected version is in the request; a create has none
};

struct DecodedRequest {
  int32_t xid = 0;
  OpCode code = OpCode::kPing;
  std::vector<DecodedWrite> writes = {};  ///< several for a multi, none for a read
  zk::Id credentials = {};                ///< kAuth only
};

/// `packet` excludes the length prefix. Returns nullopt if it is malformed or its operation is not in OpCode.
std::optional<DecodedRequest> decode_request(const std::string& packet);

struct DecodedReply {
  zk::Zxid zxid = 0;
  std::vector<zk::OpResult> results = {};  ///< one per write, with the path of each znode created
};

DecodedReply decode_reply(const std::string& packet, const DecodedRequest& request);

/// Four bytes, big-endian.
std::string encode_int(int32_t number);
/// `bytes` with a length prefix: a string, a buffer or a whole packet.
std::string encode_buffer(const std::string& bytes);
std::string request_header(int32_t xid, OpCode code);

class JuteReader;
zk::Stat decode_stat(JuteReader& in);
std::vector<zk::Acl> decode_acl(JuteReader& in);

}  // namespace lockstep::live
