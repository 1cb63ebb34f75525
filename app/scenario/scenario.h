// A scenario: everything that a run starts from. The same scenario is played by the simulator, explored,
// and played by real processes on real servers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "i18n/language.h"
#include "recipes/shelf.h"
#include "scenario/condition.h"

namespace lockstep::scenario {

/// How a client library tells what it knows.
enum class Profile : uint8_t { kC, kJava };

struct ClientSpec {
  std::string id;                  ///< short and unique: "A"
  recipes::RecipeOptions options;  ///< of its recipe, which the alternative names
  recipes::JobPlan job;            ///< what it does with what it has acquired
  Profile profile = Profile::kC;
  TimeUs session_timeout_us = 6 * kSecond;  ///< asked for; the server clamps it to 2..20 ticks
  TimeUs start_us = 0;                      ///< when its process starts, from the start of the run
  std::string server;                       ///< the first that its library tries; empty: whichever the seed says
  bool local_expiry = false;  ///< its library gives a session up by its own clock, as Java's does since 3.9.3
  TimeUs reply_timeout_us =
      1 * kSecond;               ///< with Redis: how long it waits for a reply before it gives the connection up
  bool forgets_watches = false;  ///< it arms none again on a new connection, as kazoo, and Java's if told not to
  std::string lock_path = {};    ///< empty: the scenario's
  bool read_only = false;        ///< the writes that its file gives it have been left out of `job`

  bool operator==(const ClientSpec&) const = default;
};

struct ServerSpec {
  std::string id;          ///< "zk1"
  bool observer = false;   ///< has no vote: serves reads and passes writes on
  std::string replica_of;  ///< with Redis: the id of its master; empty: it is one

  bool operator==(const ServerSpec&) const = default;
};

/// What the resource makes of a token.
enum class RegisterRule : uint8_t {
  kNone,            ///< every write is accepted
  kGreater,         ///< token > highest accepted
  kGreaterOrEqual,  ///< token >= highest accepted
  kClaimed,         ///< token == the last one that was claimed (recipes::JobPlan::claim_first)
};

struct ResourceSpec {
  std::string id = "db";
  Text label;  ///< what its value is called ("stock")
  RegisterRule rule = RegisterRule::kNone;
  int64_t initial_value = 0;
  bool knows_requests = false;     ///< a write that it has accepted before is answered as before, and changes nothing
  std::vector<std::string> tasks;  ///< the keys of its table of tasks, in their order
  bool bills_keys_once = false;    ///< the provider behind the tasks takes each key once, however often it is asked
  bool is_stock = false;           ///< its value counts items for sale; files say so through the label
  bool has_gateway = false;        ///< it cannot check tokens itself, so a gateway in front of it applies `rule`
  bool never_negative = false;     ///< it rejects a write that would leave the value below 0

  bool operator==(const ResourceSpec&) const = default;
};

/// How long a message takes on a link, and how long a step of a process: drawn between the two, from
/// hash(seed, link, ordinal).
struct Latency {
  TimeUs min_us = 2 * kMillisecond;
  TimeUs max_us = 8 * kMillisecond;

  bool operator==(const Latency&) const = default;
};

/// What a step of the script does, or a learner by hand. The names are those of choices:
/// "pause A", "resume A", "hang A", "free A", "crash A", "restart A", "cut A>zk1", "heal A>zk1",
/// "release A", "cancel A", "hold A>db", "let go A>db", "rule db greater", "expire A", "deliver A>db", "add D";
/// of servers "pause zk1", "resume zk1", "crash zk1", "restart zk1", "cut zk1>zk3", "heal zk1-zk3",
/// "partition zk3,A", "heal all"; of Redis servers also "promote r2", "jump r1 5000".
/// Each has a row in actions.cpp.
enum class Action : uint8_t {
  kPause,
  kResume,
  kHang,
  kFree,
  kCrash,
  kRestart,
  kCut,        ///< of a link in one direction ("A>zk1"), or of both ("A-zk1")
  kHeal,       ///< of a link, or of all there are ("all")
  kPartition,  ///< cut every link between these servers and clients ("zk3,A") and all other servers and clients
  kHold,       ///< hold back the messages of a link: they wait in the network
  kLetGo,
  kRelease,
  kCancel,
  kSetRule,    ///< of the resource
  kExpire,     ///< end a client's session at once, as a second handle with its id and password that closes it does
  kDeliver,    ///< the head of a link ("A>db") arrives now, whatever its latency
  kPromote,    ///< a replica becomes the master, as Sentinel does it
  kJump,       ///< a Redis server's wall clock jumps, by `argument` milliseconds; below 0: back
  kAddClient,  ///< the target is the new client's id; it is like the last one of the scenario
  kForce,      ///< the resource must "accept" or "reject" its next write, whatever its rule
  kAcquire,    ///< a client that has given up waiting asks for the lock again, in the same session
};

/// What an action is done to.
enum class TargetKind : uint8_t { kClient, kProcess, kServer, kLink, kGroup, kResource, kNewClient };
TargetKind target_of(Action action);

struct Intervention {
  Action action = Action::kPause;
  /// A client ("A"), a process ("A", "zk1"), a link ("A>db", "A-zk1"), a group ("zk3,A") or a resource ("db").
  std::string target;
  std::string argument;  ///< kSetRule: "none", "greater", "greater_or_equal", "claimed"; kJump: milliseconds
  TimeUs lasts_us = 0;   ///< after this time it ends by itself (see FaultEnds); 0: never. Not part of its name.

  bool operator==(const Intervention&) const = default;
};

/// "pause A", "cut A-zk1", "rule db greater". Never names a position, so that it stays the same choice.
std::string name_of(const Intervention& intervention);
/// The reverse; nullopt if the text is not an intervention's name.
std::optional<Intervention> intervention_named(const std::string& text);
/// The action of a name without a target: "pause"; nullopt if there is none such.
std::optional<Action> action_named(std::string_view verb);

/// The ids of a group: "zk3,A" names two.
std::vector<std::string> members_of(const std::string& group);
/// What "heal all" is done to.
inline constexpr std::string_view kAllLinks = "all";

/// True for what may name a client, server or resource: 1 to 32 of A-Z, a-z, 0-9, "_", "-" and characters beyond ASCII, as
/// in 安娜.
bool is_valid_id(std::string_view id);

/// The ids of a list of clients, servers, variants or the like, in order.
template <class T>
std::vector<std::string> ids_of(const std::vector<T>& list) {
  std::vector<std::string> ids;
  ids.reserve(list.size());
  for (const T& one : list) ids.push_back(one.id);
  return ids;
}

/// One step of the script. Steps happen in order: a step is waited for only once the ones before it
/// have happened. Its trigger is all of: the conditions hold; if `at_line` is set, client `client` is
/// about to run that line for the `visit`-th time; and then `after_us` has passed.
struct Step {
  std::vector<Condition> when;
  std::string client;   ///< with at_line
  std::string at_line;  ///< id of a line in the client's listing ("write"); empty: no such trigger
  int32_t visit = 1;
  TimeUs after_us = 0;
  std::vector<Intervention> actions;

  bool operator==(const Step&) const = default;
};

/// Something that may go wrong while every interleaving is explored, and how often.
struct AllowedFault {
  Action action = Action::kPause;
  std::string target = {};  ///< empty: whomever it can be done to
  int32_t at_most = 1;
  std::string argument = {};  ///< kJump: milliseconds

  bool operator==(const AllowedFault&) const = default;
};

/// What becomes of sequence numbers beyond 2147483647.
enum class SequenceOverflow : uint8_t {
  kSticks,        ///< as servers since 3.6 do: every later node gets 2147483647 (ZOOKEEPER-3249)
  kAsDocumented,  ///< as the documentation says, and servers up to 3.5 do: they go on at -2147483648
};

struct Scenario {
  std::string name;
  uint64_t seed = 1;
  TimeUs tick_us = 2 * kSecond;     ///< of the servers
  int32_t init_limit = 10;          ///< ticks that a learner may take to connect to a leader and to catch up
  int32_t sync_limit = 5;           ///< ticks of silence after which a learner and its leader give each other up
  std::vector<ServerSpec> servers;  ///< one stands alone; several are an ensemble
  std::vector<ClientSpec> clients;
  std::string lock_path = "/locks/sku-1";  ///< its parents are created before the start
  bool create_lock_path = true;            ///< and so is it; else whoever comes first has to
  std::string lock_data;  ///< what its node holds at the start: a semaphore's permits, a configuration, a plan
  SequenceOverflow sequence_overflow = SequenceOverflow::kSticks;
  int32_t sequence_start = 0;  ///< the lock's first number: how many nodes there have been before the start
  ResourceSpec resource;
  Latency link;                                                                    ///< between clients and servers
  Latency server_link = {.min_us = 1 * kMillisecond, .max_us = 3 * kMillisecond};  ///< between servers
  Latency resource_link;                                                           ///< between clients and the resource
  Latency step;  ///< of a process, between two of its steps
  std::vector<Step> steps;
  std::vector<AllowedFault> faults = {{.action = Action::kPause}};  ///< for the explorer; else steps say
  TimeUs time_max_us = 120 * kSecond;                               ///< the run ends here at the latest

  bool operator==(const Scenario&) const = default;
};

/// Whether a write may come to the resource twice, since a client sends it again.
bool may_repeat_writes(const Scenario& scenario);

/// Whether a client writes what it has worked out from an earlier look: what others have changed since is lost then.
bool may_lose_changes(const Scenario& scenario);

/// Whether the client wants what others cannot have at the same time: the lock, a permit, to lead.
bool contends(const ClientSpec& client);

/// Whether there is a lock at its path; else the nodes there are nodes like any other. Without clients it is a recording
/// of somebody else's, and there is one.
bool has_lock(const Scenario& scenario);

/// Whether its clients lock with Redis, so that its servers are Redis's.
bool uses_redis(const Scenario& scenario);

/// The same story at another tick: all its times shrink or grow alike, latencies to whole microseconds and the others,
/// which real libraries and servers count so, to whole milliseconds.
Scenario at_tick(Scenario scenario, TimeUs tick_us);

/// In which order a client's library tries the servers: as they are listed, beginning with the one that the client
/// names, or else with whichever the seed says; after the last comes the first. `client` is its place in the
/// scenario.
size_t first_server(const Scenario& scenario, const std::vector<std::string>& servers, size_t client);

/// What a client's GUIDs follow from.
uint64_t guid_seed_of(const Scenario& scenario, const ClientSpec& client, uint32_t incarnation);

/// The client's recipe, ready to start. Its GUIDs follow from the scenario's seed and the client's id.
/// `incarnation` counts the starts of its process.
recipes::Recipe recipe_of(const Scenario& scenario, const ClientSpec& client, uint32_t incarnation = 1);

}  // namespace lockstep::scenario
