#include "sim/network.h"

namespace lockstep::sim {

namespace {

std::string_view asked_of(const QuorumPacket& quorum) {
  switch (quorum.asked) {
    case TxnKind::kCreateSession: return "createSession";
    case TxnKind::kCloseSession: return "closeSession";
    case TxnKind::kWrite:
    case TxnKind::kError: break;
  }
  return zk::name_of(quorum.request.op);
}

}  // namespace

std::string what_of(const Packet& packet) {
  switch (packet.kind) {
    case PacketKind::kConnect: return packet.session == 0 ? "connect" : "reattach";
    case PacketKind::kRequest: return std::string(zk::name_of(packet.request.op));
    case PacketKind::kPing: return "ping";
    case PacketKind::kSetWatches: return "setWatches";
    case PacketKind::kAuth: return "addAuth";
    case PacketKind::kCloseSession: return "closeSession";
    case PacketKind::kAuthReply: return packet.reply.error == zk::Error::kOk ? "addAuth ok" : "addAuth AuthFailed";
    case PacketKind::kConnectReply: return packet.session == 0 ? "session expired" : "connected";
    case PacketKind::kReply: {
      std::string what(zk::name_of(packet.request.op));
      what += ' ';
      what += packet.reply.error == zk::Error::kOk ? "ok" : zk::name_of(packet.reply.error);
      return what;
    }
    case PacketKind::kPong: return "pong";
    case PacketKind::kWatchEvent: return std::string(zk::name_of(packet.event));
    case PacketKind::kSetWatchesReply: return "setWatches ok";
    case PacketKind::kClose: return "FIN";
    case PacketKind::kToResource:
      if (packet.to_resource.claims()) return "claim";
      if (packet.to_resource.adds) return "add";
      return packet.to_resource.read_only ? "read" : "write";
    case PacketKind::kFromResource:
      if (packet.to_resource.read_only && !packet.to_resource.claims()) return "value";
      return packet.from_resource.accepted ? "accepted" : "refused";
    case PacketKind::kQuorum: {
      const QuorumPacket& quorum = *packet.quorum;
      std::string what(name_of(quorum.kind));
      if (quorum.kind == QuorumPacketKind::kRequest) {
        what.append(" ").append(asked_of(quorum));
      }
      return what;
    }
    case PacketKind::kToTasks: return std::string(name_of(packet.task->request.op));
    case PacketKind::kFromTasks: {
      const TaskMessage& task = *packet.task;
      const bool claims = task.request.op == tasks::Op::kClaim || task.request.op == tasks::Op::kTake;
      if (claims) return task.reply.key.empty() ? "no task" : "task";
      return std::string(name_of(task.request.op)).append(task.reply.done ? " yes" : " no");
    }
    case PacketKind::kToRedis: {
      const redis::Request& request = packet.redis->request;
      return std::string(request.op == redis::Op::kEval ? name_of(request.script) : name_of(request.op));
    }
    case PacketKind::kFromRedis: return text_of(packet.redis->reply);
    case PacketKind::kRedisChanges: return "changes";
    case PacketKind::kRedisCopy: return "copy";
    case PacketKind::kRedisAck: return "ack";
  }
  return "unknown";
}

const std::string& path_of(const Packet& packet) {
  if (packet.kind == PacketKind::kToTasks) return packet.task->request.key;
  if (packet.kind == PacketKind::kFromTasks) return packet.task->reply.key;
  if (packet.kind == PacketKind::kToRedis) return packet.redis->request.key;
  if (packet.kind == PacketKind::kQuorum) {
    return packet.quorum->kind == QuorumPacketKind::kRequest ? packet.quorum->request.path : packet.quorum->txn->path;
  }
  return packet.kind == PacketKind::kRequest ? packet.request.path : packet.reply.path;
}

}  // namespace lockstep::sim
