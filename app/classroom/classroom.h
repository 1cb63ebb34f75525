// Lets a class into our own servers: a way in at one address of this machine, and a lock directory in which everybody
// can queue and nobody can remove somebody else.
//
// ZooKeeper asks the parent's ACL whether a child may be deleted, so "each may delete his own" cannot be said there.
// Joiners may create and read, and nobody may delete: a node goes when its session ends, which is how a joiner lets go.
// What ACLs do not hold, doorkeeper.h does. The servers themselves still listen on loopback only.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/problem.h"
#include "live/zookeeper/servers.h"

namespace lockstep::live {

/// What joiners need to know.
struct Invitation {
  std::string connect = {};  ///< "192.168.1.5:41234"
  std::string path = "/class";
  std::string credentials = {};  ///< "class:abcd-efgh-jkmn", made anew each time
  std::string network = {};      ///< from where one can come: "192.168.1.0/24"
};

/// An address of this machine, and the network that it is in: "192.168.1.5", "192.168.1.0/24". The problem names those
/// that there are.
scenario::Result<std::string> network_of(const std::string& address);

class Classroom {
 public:
  Classroom();
  /// `address` is one of this machine's.
  static scenario::Result<Classroom> open(const Servers& servers, const std::string& address);
  /// Ends all connections.
  ~Classroom();
  Classroom(Classroom&&) noexcept;
  Classroom& operator=(Classroom&&) noexcept;

  const Invitation& invitation() const { return invitation_; }

 private:
  struct Doors;
  Invitation invitation_;
  std::unique_ptr<Doors> doors_;
};

struct OwnServers {
  int count = 1;          ///< 1 to 5
  std::string bind = {};  ///< an address of this machine at which a class is let in; empty: nobody else is
};

/// `lockstep servers`: local servers until SIGINT or SIGTERM. `on_ready` is told their connect string on this machine,
/// and what to tell a class, or nullptr.
[[nodiscard]] std::vector<scenario::Problem> run_servers(
    const OwnServers& wanted, const std::function<void(const std::string& connect, const Invitation*)>& on_ready);

}  // namespace lockstep::live
