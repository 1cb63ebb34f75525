#include "classroom/classroom.h"

#include <bit>
#include <random>
#include <thread>
#include <utility>

#include "classroom/doorkeeper.h"
#include "i18n/messages.h"
#include "live/run/local_servers.h"
#include "live/system/environment.h"
#include "live/system/network.h"
#include "live/system/one_thread_asio.h"
#include "live/zookeeper/ensemble.h"

namespace lockstep::live {
namespace {

constexpr TimeUs kAnswerPatience = 10 * kSecond;

struct OwnAddress {
  std::string text;
  std::string network;
};

std::string dotted(uint32_t address) { return asio::ip::address_v4(address).to_string(); }

std::vector<OwnAddress> own_addresses() {
  std::vector<OwnAddress> all;
  for (const auto [address, mask] : interface_addresses()) {
    all.push_back({dotted(address), dotted(address & mask) + "/" + std::to_string(std::popcount(mask))});
  }
  return all;
}

/// 60 bits, in letters and digits that nobody confuses when reading them from a wall.
std::string new_credentials() {
  constexpr const char* kLetters = "abcdefghjkmnpqrstuvwxyz23456789x";
  std::random_device random;
  std::string text = "class:";
  for (int i = 0; i < 12; ++i) {
    if (i == 4 || i == 8) text += '-';
    text += kLetters[random() & 31];
  }
  return text;
}

/// Makes the directory, and closes everything else to whoever comes.
std::vector<scenario::Problem> prepare(const std::string& connect, const Invitation& invitation) {
  ZookeeperSession session({.connect = connect});
  std::vector<scenario::Problem> problems = session.open();
  if (!problems.empty()) return problems;
  const std::vector<zk::Acl> joiners = {{zk::kPermCreate | zk::kPermRead, {"auth", ""}}};
  const std::vector<zk::Acl> readers = {{zk::kPermRead, {"world", "anyone"}}};
  const zk::Request requests[] = {
      {.op = zk::Op::kAddAuth, .acl = {{zk::kPermAll, {"digest", invitation.credentials}}}},
      {.op = zk::Op::kCreate, .path = invitation.path, .acl = joiners},
      {.op = zk::Op::kSetAcl, .path = "/zookeeper/quota", .acl = readers},
      {.op = zk::Op::kSetAcl, .path = "/zookeeper", .acl = readers},
      {.op = zk::Op::kSetAcl, .path = "/", .acl = readers},  // Last: it decides whether `path` can be deleted.
  };
  for (const zk::Request& request : requests) {
    zk::Reply reply;
    if (call(session, request, kAnswerPatience, reply) && reply.error == zk::Error::kOk) continue;
    return {environment(connect, i18n::diagnostic("error.class.request_failed", zk::name_of(request.op), request.path,
                                                  zk::name_of(reply.error)))};
  }
  return {};
}

}  // namespace

scenario::Result<std::string> network_of(const std::string& address) {
  std::string all;
  for (const OwnAddress& own : own_addresses()) {
    if (own.text == address) return own.network;
    all += (all.empty() ? "" : ", ") + own.text;
  }
  return scenario::Problem{"--bind " + address, "", i18n::diagnostic("error.class.bind_address", all)};
}

/// One relay for each server, and the thread that runs them.
struct Classroom::Doors {
  asio::io_context io;
  SessionMasks masks;
  std::vector<Relay> relays;
  std::thread thread;

  ~Doors() {
    io.stop();
    if (thread.joinable()) thread.join();
  }
};

Classroom::Classroom() = default;
Classroom::~Classroom() = default;
Classroom::Classroom(Classroom&&) noexcept = default;
Classroom& Classroom::operator=(Classroom&&) noexcept = default;

scenario::Result<Classroom> Classroom::open(const Servers& servers, const std::string& address) {
  Classroom classroom;
  Invitation& invitation = classroom.invitation_;
  const auto network = network_of(address);
  if (!network) return network.problems();
  invitation.network = network.value();
  invitation.credentials = new_credentials();
  std::vector<scenario::Problem> problems = prepare(servers.connect_string(), invitation);
  if (!problems.empty()) return problems;

  classroom.doors_ = std::make_unique<Doors>();
  Doors& doors = *classroom.doors_;
  for (int i = 0; i < servers.count(); ++i) {
    const auto doorkeeper = [&doors, key = invitation.credentials] { return Doorkeeper(doors.masks, key); };
    doors.relays.emplace_back(
        doors.io, RelayOptions{.upstream = servers.address(i), .host = address, .make_inspector = doorkeeper});
    const uint16_t port = doors.relays.back().port();
    if (port == 0) return environment("--bind " + address, i18n::diagnostic("error.class.no_port"));
    invitation.connect += (i == 0 ? "" : ",") + to_text(Address{.host = address, .port = port});
  }
  doors.thread = std::thread([&doors] { doors.io.run(); });
  return classroom;
}

std::vector<scenario::Problem> run_servers(
    const OwnServers& wanted, const std::function<void(const std::string& connect, const Invitation*)>& on_ready) {
  if (!wanted.bind.empty()) {  // Before anything is started for nothing.
    const auto network = network_of(wanted.bind);
    if (!network) return network.problems();
  }
  scenario::Result<Classroom> classroom = Classroom();
  return run_local_servers(wanted.count, [&](const Servers& servers) -> std::vector<scenario::Problem> {
    if (!wanted.bind.empty()) classroom = Classroom::open(servers, wanted.bind);
    if (!classroom) return classroom.problems();
    on_ready(servers.connect_string(), wanted.bind.empty() ? nullptr : &classroom.value().invitation());
    return {};
  });
}

}  // namespace lockstep::live
