#include "chaos/holdings.h"

#include "live/zookeeper/ensemble.h"
#include "live/zookeeper/zookeeper_session.h"
#include "trace/formats/text.h"

namespace lockstep::chaos {
namespace {

constexpr TimeUs kCallPatience = 20 * kSecond;

Holdings held_in(const trace::Trace& trace) {
  Holdings held{.server = "the trace"};
  const std::string below = trace.lock_path() + "/";
  for (const auto& [path, znode] : trace.last().znodes) {
    if (path == trace.lock_path()) held.lock = znode.stat;
    if (path.starts_with(below)) held.nodes[path.substr(below.size())] = znode.stat;
  }
  return held;
}

std::string told(const Holdings& held) {
  if (!held.trouble.empty()) return held.server + ": " + held.trouble;
  std::string text = held.server + ": cversion " + std::to_string(held.lock.cversion) + ", last change " +
                     trace::token_text(held.lock.pzxid) + ", nodes:";
  for (const auto& [name, stat] : held.nodes) {
    text += " " + trace::short_name(name) + " (of session " + trace::token_text(stat.ephemeral_owner) + ")";
  }
  return text + (held.nodes.empty() ? " none" : "");
}

bool is_same(const Holdings& one, const Holdings& other) {
  const auto names = [](const Holdings& held) {
    std::map<std::string, zk::SessionId> owners;
    for (const auto& [name, stat] : held.nodes) owners[name] = stat.ephemeral_owner;
    return owners;
  };
  return one.trouble.empty() && other.trouble.empty() && one.lock.cversion == other.lock.cversion &&
         one.lock.pzxid == other.lock.pzxid && names(one) == names(other);
}

}  // namespace

Holdings holdings_of(const std::string& server, const std::string& lock_path) {
  Holdings held{.server = server};
  live::ZookeeperSession session({.connect = server, .timeout_us = kCallPatience});
  if (!session.open().empty()) {
    held.trouble = "cannot be asked";
    return held;
  }
  zk::Reply reply;
  const auto ask = [&](zk::Op op, const std::string& path) {
    const bool answered = live::call(session, {.op = op, .path = path}, kCallPatience, reply);
    if (!answered) held.trouble = "did not answer to " + std::string(zk::name_of(op)) + " in time";
    return answered;
  };
  if (!ask(zk::Op::kSync, lock_path) || !ask(zk::Op::kGetChildren, lock_path)) return held;
  held.lock = reply.stat;
  const auto children = reply.children;
  for (const std::string& name : children) {
    if (!ask(zk::Op::kExists, lock_path + "/" + name)) return held;
    if (reply.error == zk::Error::kOk) held.nodes[name] = reply.stat;
  }
  return held;
}

std::vector<Violation> judge(const std::vector<Holdings>& servers, const trace::Trace& trace) {
  const Holdings truth = held_in(trace);
  for (const Holdings& server : servers) {
    if (is_same(server, truth)) continue;
    Violation wrong{.check = "all servers hold what the trace tells", .text = told(truth)};
    for (const Holdings& one : servers) wrong.text += "; " + told(one);
    return {wrong};
  }
  return {};
}

bool minority_diverged(const std::vector<Holdings>& servers, const trace::Trace& trace) {
  const Holdings truth = held_in(trace);
  size_t agreeing = 0;
  for (const Holdings& server : servers) {
    if (!server.trouble.empty()) return false;
    if (is_same(server, truth)) ++agreeing;
  }
  return agreeing > servers.size() / 2 && agreeing < servers.size();
}

}  // namespace lockstep::chaos
