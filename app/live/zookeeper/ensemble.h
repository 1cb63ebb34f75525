// The ZooKeeper that a run uses: our own servers, whose truth is in their logs, or somebody else's, whose
// truth is sampled.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "live/system/server_access.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/servers.h"
#include "live/zookeeper/truth.h"
#include "live/zookeeper/txnlog.h"
#include "live/zookeeper/zookeeper_session.h"
#include "trace/snapshot.h"

namespace lockstep::live {

/// A transaction, and when it was, by CLOCK_MONOTONIC: for a log, when the server took it up, known to the
/// millisecond; for a sample, when it was seen.
struct SeenTxn {
  TimeUs time_us = 0;
  Txn txn;
};

/// A key as a Redis server showed it, or that it is gone.
struct SeenKey {
  TimeUs time_us = 0;  ///< CLOCK_MONOTONIC
  size_t server = 0;
  std::string key = {};
  std::string value = {};
  TimeUs expires_us = -1;  ///< CLOCK_MONOTONIC; -1: never
  bool gone = false;
};

/// Sends a request and waits for its reply; false if none came in time.
[[nodiscard]] bool call(ZookeeperSession& session, const zk::Request& request, TimeUs patience_us, zk::Reply& reply);

class Ensemble {
 public:
  virtual ~Ensemble() = default;

  /// By number, from 0; the servers are called zk1, zk2, ...
  virtual std::vector<Address> addresses() const = 0;
  /// Where the clients' relays lead.
  virtual std::vector<Address> client_addresses() const { return addresses(); }
  virtual ServerAccess access() const { return {}; }
  /// Empty if the server does not report it.
  virtual std::string version(size_t index) { return zookeeper_version(addresses()[index]); }
  virtual std::string product(size_t) { return "ZooKeeper"; }
  /// Makes `path` with its parents and this data, and fills in the truth as it is then. Called once for each lock.
  [[nodiscard]] virtual std::vector<scenario::Problem> prepare(const std::string& path, const std::string& data,
                                                               Truth& truth) = 0;
  /// What has happened since, in the order of zxids.
  [[nodiscard]] virtual std::vector<scenario::Problem> poll(std::vector<SeenTxn>& out) = 0;
  /// How server `index` is now.
  virtual trace::ServerRow row(size_t index) = 0;
  /// Pauses, resumes, crashes or restarts server `index`. False: it cannot be done.
  virtual bool do_to_server(size_t, scenario::Action) { return false; }
  /// Of Redis servers: what was seen of keys since the last call, and which server of each group is the master by
  /// Sentinel's word.
  virtual std::vector<SeenKey> keys() { return {}; }
  virtual std::vector<size_t> masters() const { return {}; }
  /// The network between the servers; nullptr: none that is ours.
  virtual ServerLinks* links() { return nullptr; }
  /// Removes what the run has created on the user's servers.
  virtual void leave() {}
  /// What leave() could not remove.
  virtual std::vector<scenario::Problem> leftovers() const { return {}; }
};

/// Our own servers, in `options.folder`.
scenario::Result<std::unique_ptr<Ensemble>> own_ensemble(const ServersOptions& options);

struct ForeignOptions {
  std::string connect = {};
  TimeUs patience_us = 5 * kSecond;
  bool private_root = false;
  std::string credentials = {};
};
/// Somebody else's, which must answer.
scenario::Result<std::unique_ptr<Ensemble>> foreign_ensemble(const ForeignOptions& options);

struct RedisOptions {
  std::string folder = {};
  std::vector<scenario::ServerSpec> servers = {};  ///< the scenario's
  std::string connect = {};                        ///< masters that run already, one a server; empty: our own
  TimeUs patience_us = 5 * kSecond;
  bool private_root = false;
  std::string credentials = {};
};
/// Redis servers in the places of ZooKeeper's: our own in `options.folder`, or somebody else's.
scenario::Result<std::unique_ptr<Ensemble>> redis_ensemble(const RedisOptions& options);

}  // namespace lockstep::live
