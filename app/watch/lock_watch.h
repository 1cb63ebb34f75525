// Looks at lock directories of an ensemble that others run, for as long as one likes, and never changes anything there.
//
// It sends exists, getData and getChildren; the session that it needs is opened, kept and closed; with credentials there
// is addAuth; and there are four-letter words. No other request can leave it: see ask().
//
// What it costs the servers: at most kRequestsPerSecond requests, whatever the directories do, and kOutstandingMax at a
// time. Each node is asked for once; after that, watches tell what has changed. A directory that changes without end is
// listed again after kListAgainAfter, and after as much more for each thousand nodes. Four-letter words are asked every
// kWordsEvery; every kWordsSeldom if the answers are long, or a server lets us wait.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/problem.h"
#include "live/system/address.h"
#include "live/zookeeper/server_words.h"
#include "live/zookeeper/zookeeper_session.h"
#include "watch/deadlocks.h"
#include "watch/lock_directory.h"

namespace lockstep::live {

constexpr int64_t kRequestsPerSecond = 1000;
constexpr int kOutstandingMax = 50;
constexpr TimeUs kListAgainAfter = 250 * kMillisecond;
constexpr TimeUs kWordsEvery = 2 * kSecond;
constexpr TimeUs kWordsSeldom = 30 * kSecond;
/// Data is read of so many nodes at the head of a queue, and only if it is no longer than this.
constexpr size_t kDataPlaces = 20;
constexpr int32_t kDataBytesMax = 4096;

/// "host:port,host:port/chroot" taken apart.
struct ConnectString {
  std::vector<Address> servers = {};
  std::string chroot = {};  ///< empty, or a path

  std::string text() const { return address_list(servers) + chroot; }
};
scenario::Result<ConnectString> connect_string_of(const std::string& text, const std::string& origin);

struct LockWatchOptions {
  ConnectString connect = {};
  std::vector<std::string> paths = {};  ///< below the chroot
  std::string credentials = {};         ///< "user:password", for ACLs of the scheme digest; empty: none
  TimeUs timeout_us = 10 * kSecond;     ///< of our session
  size_t data_places = kDataPlaces;     ///< of how many nodes at the head the data is read
  bool asks_words = true;               ///< four-letter words too; else work() never waits
  bool own_lock = false;                ///< the paths are Lockstep's lock, in which every sequential child queues
};

enum class LinkState : uint8_t { kConnecting, kConnected, kLost, kRefused };

/// Why a session was replaced with a new one.
enum class SessionLoss : uint8_t {
  kExpired,    ///< a server said so
  kTimedOut,   ///< no server accepted it for a whole session timeout
  kDataReset,  ///< the servers have lost transactions that it had seen
  kUnknown,    ///< it expired or timed out, but no watched path shows that the servers have kept their data
};

class LockWatch {
 public:
  explicit LockWatch(LockWatchOptions options);

  [[nodiscard]] std::vector<scenario::Problem> open();

  /// Takes what has come, and asks on. Waits only for four-letter words, half a second for each at most. True if
  /// something is different now.
  bool work();
  /// Readable when there is something to do for work(), which otherwise wants to be called after patience_us().
  int wake() const { return session_.wake(); }
  TimeUs patience_us() const;

  LinkState link() const { return link_; }
  /// True once a server has closed the session because it accepts only authenticated clients.
  bool needs_login() const { return needs_login_; }
  /// How often a session has expired and another was begun.
  int expiries() const { return expiries_; }
  /// Set while connected, if the last reconnection needed a new session.
  std::optional<SessionLoss> session_loss() const;
  /// True once everything that can be read has been, and the servers were asked for what they tell.
  bool complete() const { return words_asked_ && has_read_all(); }
  size_t size() const { return watched_.size(); }
  const LockDirectory& directory(size_t index) const { return watched_[index].directory; }
  const LockQueue& queue(size_t index) const { return watched_[index].queue; }
  /// Counts the changes of who queues there.
  int64_t changes(size_t index) const { return watched_[index].changes; }
  /// Among the watched locks. A cycle appears once its nodes have been read again; see watch::kRecheckDelay.
  std::vector<watch::Deadlock> deadlocks() const;
  /// False until the first complete reading has been checked for deadlocks.
  bool checked_deadlocks() const { return checked_deadlocks_; }
  const ServerWords& words() const { return words_; }
  /// Servers tell of paths with this before ours.
  const std::string& chroot() const { return options_.connect.chroot; }
  /// Our own; servers tell of it too.
  zk::SessionId session() const { return session_id_; }
  /// The servers' wall clock, if they tell; else ours.
  int64_t now_ms() const;
  bool knows_servers_clock() const { return clock_offset_ms_.has_value(); }

 private:
  bool has_read_all() const;

  struct Watched {
    LockDirectory directory = {};
    LockQueue queue = {};
    int64_t changes = 0;
    std::optional<TimeUs> list_at = 0;  // not set: a watch will tell
    bool listing = false;               // the answer is outstanding
    TimeUs listed_us = 0;
    bool predates_session = false;            // `stat` was read in an earlier session
    bool regroups = false;                    // the queue is to be made anew
    zk::Stat stat = {};                       // of the directory, when it was listed
    std::set<std::string> asked = {};         // nodes whose Stat this session has asked for
    std::set<std::string> data_asked = {};    // and those whose data
    std::set<std::string> data_watched = {};  // likewise, and whose data it watches: holders
  };
  /// All that can be asked for.
  enum class Read : uint8_t { kExists, kGetData, kGetChildren };

  void ask(Read read, const std::string& path, bool watch);
  void send_due(TimeUs now);
  void take(const SessionNews& news);
  void take_session(const recipes::SessionChanged& change, TimeUs time_us);
  void take_watch(const recipes::WatchFired& fired);
  void take_reply(const zk::Request& request, const zk::Reply& reply);
  void take_own(Watched& watched, const zk::Request& request, const zk::Reply& reply);
  void take_listing(Watched& watched, const zk::Reply& reply);
  void take_node(Watched& watched, const std::string& name, const zk::Request& request, const zk::Reply& reply);
  void take_related(Watched& watched, const zk::Request& request, const zk::Reply& reply);
  void list_related(Watched& watched);
  void ask_stats(Watched& watched);
  /// Drops the nodes for which `gone(key, node)` is true, and returns their count.
  template <class Predicate>
  size_t forget_nodes(Watched& watched, Predicate gone);
  void regroup(Watched& watched);
  void ask_data(Watched& watched);
  void list_due(TimeUs now);
  void recover(TimeUs now);
  void check_new_session();
  void note_data_reset();
  void replace_session(SessionLoss cause);
  void begin_again();
  void add_credentials();
  void ask_words(TimeUs now);
  std::vector<watch::ContendedLock> contended_locks() const;
  bool check_deadlocks(TimeUs now);

  LockWatchOptions options_;
  ZookeeperSession session_;
  std::vector<Watched> watched_;
  std::deque<zk::Request> due_;
  int outstanding_ = 0;
  TimeUs next_send_us_ = 0;
  TimeUs answered_us_ = 0;
  LinkState link_ = LinkState::kConnecting;
  bool needs_login_ = false;
  int expiries_ = 0;
  std::optional<SessionLoss> loss_;
  bool kept_data_ = false;           // a watched directory has outlasted the previous session
  std::optional<TimeUs> reopen_at_;  // while disconnected: when to open a new session
  TimeUs probe_at_ = 0;              // while disconnected: when to ask the servers for their zxids
  zk::Zxid seen_zxid_ = 0;           // the servers' history has reached at least this
  zk::SessionId session_id_ = 0;
  int64_t connected_ms_ = 0;  // by our wall clock
  ServerWords words_;
  bool words_asked_ = false;
  TimeUs words_at_ = 0;
  std::optional<int64_t> clock_offset_ms_;
  watch::NodeIds suspects_;           // the nodes of a deadlock check that is under way
  std::optional<TimeUs> recheck_at_;  // set until they have been requested again
  watch::NodeIds confirmed_;          // the result of the last check
  bool checked_deadlocks_ = false;
};

}  // namespace lockstep::live
