// What the stage says about a snapshot, in words and numbers, before anything is placed: the columns that
// are shown, each with a client's belief, node and session, or with a count of folded clients; messages,
// servers, and the ledger. The band files draw it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scene/palette.h"
#include "scene/stage/stage.h"
#include "scene/stage/stage_log.h"
#include "scene/stage/stage_requests.h"
#include "trace/facts.h"

namespace lockstep::scene {

/// How a client's connection looks: solid, dashed, or grey and crossed.
enum class Tie : uint8_t { kUp, kUnsure, kOver, kNone };

struct NodeView {
  enum class Kind : uint8_t { kNone, kHolder, kQueued, kGhost };
  Kind kind = Kind::kNone;
  std::string path;
  std::string name;        ///< "lock-0000000042"
  std::string note;        ///< "holder · czxid 0x104"
  std::string watch_note;  ///< as note, for where the watch arrow has no room for its label
  std::string brief_note;  ///< "holder": for a line that it shares with its name and place
  std::string session;     ///< whose it is, if that is an earlier one
  int64_t place = -1;      ///< in the queue, from 0; -1: not in it
  std::string tooltip;
};

struct SessionView {
  std::string id;          ///< empty: none
  std::string label;       ///< "Session A#1"
  std::string text;        ///< "timeout in 4.1 s, then 1.5 s to the next tick"
  std::string brief_text;  ///< "timeout in 4.1 s"; empty: there are no fewer words
  std::string countdown;   ///< "4.1 s"; empty: nobody counts
  float left = 0;          ///< part of its time that is left, 0 to 1
  float tick = 0;          ///< the last part of it, which the server adds to the timeout
  Role role = Role::kTextDim;
  bool ended = false;
  std::string tooltip;
};

/// A reply that stays on its client's wire after it has arrived.
struct ReplyView {
  std::string text = {};        ///< "set -v 0 /site 2 → BadVersion"; empty: none
  std::string brief_text = {};  ///< "set → BadVersion"
  std::string status = {};      ///< "Ok", or the name of the error
};

/// What became of a waiter that the last release notified.
enum class Wake : uint8_t { kNone, kWaking, kWaitingAgain };

struct ClientView {
  std::string id;
  int32_t number = 0;  ///< its place in the scenario, which is its hue
  trace::Danger danger = trace::Danger::kNone;
  bool holds = false;    ///< in truth
  bool stopped = false;  ///< paused, hung or crashed
  bool chosen = false;
  bool emphasised = false;  ///< what has just happened, happened here
  Tie tie = Tie::kNone;
  std::string server;       ///< at the other end of its wires
  std::string title;        ///< its process
  std::string detail;       ///< its connection and what it has not read
  std::string server_note;  ///< of an ensemble: which server it uses, and whether that is behind
  std::string quote;
  std::string brief_quote;  ///< the same in fewer words; empty: there are none
  std::string chip;
  std::string brief_chip = {};  ///< where the line needs the room
  std::string line;
  std::string brief_line;  ///< its number only
  std::vector<std::string> identity = {};  ///< live runs: its PID and session id, from the longest form to the shortest
  std::string tooltip;
  std::vector<NodeView> nodes;  ///< one at least; several in the order of the queue
  SessionView session;
  SessionView earlier;  ///< another that still lives, from before its process was started again; mostly there is none
  std::string state = {};        ///< its belief in one word, for a compact card
  std::string process = {};      ///< "paused", "hung" or "crashed"; otherwise empty
  std::string fired_watch = {};  ///< the notification that a release has just sent it; empty: none
  ReplyView reply = {};
  trace::Process process_state = trace::Process::kNotStarted;
  std::string brief_title = {};
  std::string brief_detail = {};
  Wake wake = Wake::kNone;
  int32_t hold_count = 0;  ///< of a reentrant mutex; 0: none
  bool stuck = false;      ///< it waits, and no notification will come
  std::vector<std::string> note = {};  ///< what sets its behavior apart, from the longest form to the shortest
};

struct FoldView {
  int64_t count = 0;
  int64_t dangerous = 0;
  int64_t waiting = 0;
};

struct ColumnView {
  bool folded = false;
  ClientView client;  ///< if not folded
  FoldView fold;      ///< if folded
};

/// A watch of a shown client.
struct WatchView {
  size_t from = 0;  ///< columns
  size_t to = 0;
  size_t from_node = 0;  ///< which of the column's nodes
  size_t to_node = 0;
  bool children = false;  ///< on the lock's directory; `to` means nothing
  bool mutual = false;    ///< the other one watches back
  bool leftover = false;  ///< its client has left the queue
};

struct MessageView {
  std::string id;      ///< its number
  size_t column = 0;   ///< of its client
  int32_t number = 0;  ///< its client's hue
  bool to_client = false;
  bool with_resource = false;
  bool blocked = false;  ///< its link is cut or held
  bool ping = false;
  float progress = 0;  ///< 0: just sent; 1: due
  std::string label;
  std::string second;  ///< with a resource: token and what blocks it
  std::string tooltip;
  std::string node = {};  ///< name of the znode or key that it is about
  std::string brief_second = {};
};

/// A link that is cut or held.
struct BlockView {
  std::string link;
  size_t column = 0;
  std::string client;
  int32_t number = 0;
  bool to_client = false;
  bool with_resource = false;
  std::string text;
  bool cut = false;  ///< false: held
};

struct ServerView {
  std::string id;
  bool up = true;
  std::string text;  ///< of a server alone: what it is, and what it has applied
  // Of a member of an ensemble.
  trace::ServerRole role = trace::ServerRole::kStandalone;
  std::string title;           ///< "LEADING · epoch 2"
  std::string brief_title;     ///< "LEADING"
  std::string briefest_title;  ///< the same in the reader's language, which is shorter
  std::string zxid;            ///< "Log, applied up to 2:4 · zxid 0x200000004"
  std::string lag;             ///< "3 behind", "1 not committed"; empty: neither
  bool behind = false;
  std::string cuts;                                      ///< which links to other servers are cut; empty: none
  bool cut_off = false;                                  ///< all of them
  std::vector<std::pair<std::string, int32_t>> clients;  ///< whom it serves: ids and hues
  std::string tooltip;
  std::string brief_zxid = {};  ///< "Log, applied up to 2:4"
};

/// Servers that are connected to each other, directly or through others. A partitioned ensemble has several sides.
struct SideView {
  size_t first = 0;  ///< index in StageModel::servers, where a side's servers are adjacent
  size_t count = 0;
  bool has_cuts = false;  ///< between its own servers
  bool has_quorum = false;
  std::string label = {};  ///< "no quorum: 2 of 4, needs 3"; empty for Redis
  std::string brief_label = {};
};

/// A message between servers.
struct QuorumMessageView {
  std::string id;
  size_t from = 0;  ///< places in StageModel::servers
  size_t to = 0;
  bool ping = false;
  float progress = 0;  ///< 0: just sent; 1: due
  std::string label;
  std::string tooltip;
};

struct LedgerLine {
  std::string id;  ///< the row's key
  std::string who;
  int32_t number = 0;
  std::string token;
  std::string write;
  std::string verdict;
  bool accepted = false;
  bool stale = false;
  bool open = false;  ///< there is no verdict yet
  bool emphasised = false;
  bool focused = false;
  bool task = false;  ///< `write` is the key of a task
  bool ignored = false;     ///< a duplicate request that changed nothing; it has no row number
  std::string reason = {};  ///< follows the verdict if there is room
  bool read = false;        ///< a read, token check or claim; it has no row number
  bool suspect = false;     ///< accepted, but it restores an older value of the same holder
  bool about_token = false;  ///< of a read: it checks or registers a token
};

struct LedgerView {
  std::string resource;
  std::string value;
  std::string token_max;
  std::string rule;
  std::vector<LedgerLine> lines;  ///< the last `lines_max` of all, oldest first
  int64_t earlier = 0;            ///< rows before these
  std::string token_head = {};    ///< title of the token column; empty: there is none
  std::string damage = {};        ///< "A overwrote B's 40"; empty: none
  RequestLog provider = {};       ///< the billing provider behind a task table
  RequestLog znode_writes = {};   ///< the writes to the znode that the resource's clients follow
  bool damage_is_latest = false;  ///< no write has been accepted since the damage
  std::string deduplication = {};  ///< "remembers request IDs"; empty: it does not
};

struct StageModel {
  std::vector<ColumnView> columns;
  std::vector<WatchView> watches;
  std::vector<MessageView> messages;  ///< by column, the first sent first
  std::vector<BlockView> blocks;      ///< by column
  std::vector<ServerView> servers;
  std::vector<QuorumMessageView> quorum_messages;  ///< those on their way, none that is blocked
  std::string quorum;                              ///< of an ensemble: who leads, with how many; or that nobody does
  bool has_quorum = true;
  bool by_redis = false;       ///< the servers are Redis's
  std::string directory;       ///< "/locks/sku-1"
  std::string directory_note;  ///< "3 children", "2 permits · 3 children", "“120”, version 4"; empty for a Redis key
  LedgerView ledger;
  std::vector<SideView> sides = {};
  std::string notifications = {};  ///< how many watches have fired; empty: none
  HiddenParts hidden = {};
  std::vector<LogEntry> log = {};  ///< of a ZooKeeper ensemble; states are in the order of `servers`
  std::string focused_link = {};   ///< "A>zk1"; empty if the focus is not a link
  RedisView redis = {};
  int64_t notification_count = 0;
  std::string data = {};  ///< of the znode that clients follow; empty: they follow none
  std::string data_version = {};
};

/// How many columns there may be.
struct ColumnRoom {
  float all = 0;
  float client = 0;
  float folded = 0;
};

/// How many columns of at least this width a stage has: for its choice between wide and narrow ones.
StageModel model_of(const StageInput& input, const ColumnRoom& room);

constexpr size_t kLedgerLinesMax = 64;
constexpr size_t kUnfoldedClientsMax = 12;

}  // namespace lockstep::scene
