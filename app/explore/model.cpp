#include "explore/model.h"

#include <algorithm>

#include "explore/fault_targets.h"
#include "explore/leases.h"
#include "explore/numbers.h"
#include "explore/required_links.h"
#include "explore/slow_requests.h"
#include "explore/task_leases.h"
#include "recipes/redis_lease.h"
#include "recipes/traits.h"
#include "sim/effects.h"

namespace lockstep::explore {
namespace {

using scenario::Action;
using scenario::Intervention;

constexpr uint32_t kLinksOfClient = 4;  // to and from the server, to and from the resource

/// How long the work of a client with a Redis lock takes, if the lease can end under it. With a watchdog that is so only if
/// the server does not hear it: then it is taken for longer than the lease, since it may have begun with less of that.
TimeUs work_under_lease(const recipes::LeaseTraits& lock, const recipes::JobPlan& job) {
  const TimeUs sure = recipes::sure_for(lock.ttl_us) - (lock.no_watchdog ? 0 : lock.ttl_us / 3);
  const auto works = static_cast<TimeUs>(std::max<size_t>(1, job.writes.size()));
  if (job.work_us < (sure + works - 1) / works) return 0;
  return lock.no_watchdog ? job.work_us : lock.ttl_us;
}

/// A clock that can stand still: nothing takes time. How long work takes, and what is written, makes no difference then,
/// and clients that differ only in this are alike.
scenario::Scenario without_time(scenario::Scenario scenario) {
  scenario.link = scenario.server_link = scenario.resource_link = scenario.step = {.min_us = 0, .max_us = 0};
  for (scenario::ClientSpec& client : scenario.clients) {
    const auto lock = recipes::traits_of(client.options).lease;
    client.job.work_us = lock                                             ? work_under_lease(*lock, client.job)
                         : task_lease_of(client) > 0                      ? client.job.work_us
                         : client.job.work_us == 0 || works_alone(client) ? 0
                                                                          : kSecond;
    const bool values_matter = client.job.unless_written || scenario.resource.never_negative;
    if (!values_matter) std::fill(client.job.writes.begin(), client.job.writes.end(), 0);
    client.session_timeout_us = scenario.clients.front().session_timeout_us;
  }
  return scenario;
}

/// What ends a fault; nullopt: nothing does.
std::optional<Action> end_of(Action fault) {
  switch (fault) {
    case Action::kPause: return Action::kResume;
    case Action::kHang: return Action::kFree;
    case Action::kCut: return Action::kHeal;
    case Action::kHold: return Action::kLetGo;
    default: return std::nullopt;
  }
}

/// On whom it can be: all clients, or the links of all clients.
std::string target_for(const scenario::Scenario& scenario, Action action, const std::string& client) {
  if (action == Action::kHold) return client + ">" + scenario.resource.id;
  if (action == Action::kCut) return client + "-" + scenario.servers.front().id;
  return client;
}

/// Whether the server that keeps this session hears nothing of its client. A client that runs and is connected is heard:
/// if its link is cut, it gives the connection up after two thirds of the time that the server waits.
bool is_silent(const sim::World& world, const sim::Session& session) {
  const sim::Process& process = world.processes[session.client];
  const sim::Library& library = process.library;
  if (!sim::io_runs(process) || library.session != session.id) return true;
  if (library.state == sim::LibraryState::kConnected) return false;
  const bool tries = library.is_connecting();
  // Without replies, the Java library waits a whole timeout for each attempt, and the C library only two thirds.
  const bool tries_too_rarely = world.scenario->clients[session.client].profile == scenario::Profile::kJava &&
                                world.links[sim::link_from_server(world, session.client, 0)].is_blocked();
  return !tries || tries_too_rarely || world.links[sim::link_to_server(world, session.client, 0)].is_blocked() ||
         world.servers.front().process == trace::Process::kPaused;
}

/// It runs, is connected, and has had one start: no session of its can be silent, whatever the server knows.
bool is_heard(const sim::Process& process) {
  return sim::io_runs(process) && process.library.state == sim::LibraryState::kConnected && process.incarnation == 1;
}

/// Who holds until told to let go is told so at any time: else others would seem to wait for ever.
bool waits_to_be_told(const scenario::ClientSpec& client) {
  return client.job.until_told || recipes::traits_of(client.options).holds_until_closed;
}

/// Whoever stands still, or does not hold, is not told to let go.
bool holds(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  return sim::app_runs(process) && recipes::belief(process.recipe) == recipes::Belief::kHolding;
}

bool replaces_crashed_master(const sim::World& world, const Move& move) {
  if (!move.intervention || move.intervention->action != Action::kPromote) return false;
  const std::vector<std::string> ids = scenario::ids_of(world.scenario->servers);
  const auto replica = static_cast<size_t>(std::find(ids.begin(), ids.end(), move.intervention->target) - ids.begin());
  const uint32_t master = world.redis->masters[world.redis->nodes[replica].group];
  return world.servers[master].process == trace::Process::kCrashed;
}

}  // namespace

bool works_alone(const scenario::ClientSpec& client) {
  const recipes::Traits traits = recipes::traits_of(client.options);
  return !traits.elects && !traits.needs_tasks;
}

Model::Model(const scenario::Scenario& scenario, std::optional<sim::World> begin, Links links, bool forgets)
    : scenario_(without_time(on_one_server(scenario))),
      ensemble_(scenario),
      slow_database_(has_slow_database(scenario)),
      begin_(std::move(begin)),
      links_(required_links(scenario, links)),
      forgets_(forgets) {
  const auto clients = static_cast<uint32_t>(scenario_.clients.size());
  const MoveKind notices = scenario::uses_redis(scenario_) ? MoveKind::kLease : MoveKind::kHear;
  for (uint32_t client = 0; client < clients; ++client) {
    for (const MoveKind kind : {MoveKind::kRun, notices, MoveKind::kDeadline, MoveKind::kSilence, MoveKind::kExpire}) {
      moves_.push_back({.kind = kind, .client = client});
    }
    if (task_lease_of(scenario_.clients[client]) > 0) moves_.push_back({.kind = MoveKind::kLease, .client = client});
    for (uint32_t link = 0; links_ == Links::kFull && link < kLinksOfClient; ++link) {
      moves_.push_back({.kind = MoveKind::kArrive, .client = client, .link = link});
    }
  }
  for (const scenario::ClientSpec& client : scenario_.clients) {
    if (!waits_to_be_told(client)) continue;
    const Intervention release{Action::kRelease, client.id, {}};
    moves_.push_back({.kind = MoveKind::kIntervene, .client = concerned_by(release), .intervention = release});
  }
  int32_t number = 0;
  for (const scenario::AllowedFault& fault : scenario_.faults) allow(fault, number++);
  if (scenario::uses_redis(scenario_)) tell_replicas();
  for (Move& move : moves_) move.links = links_;
  if (links_ == Links::kFull) return;
  // These come last, so that of two equally short counterexamples the one without a delay is found.
  const scenario::Scenario timed = on_one_server(scenario);
  for (uint32_t client = 0; client < clients; ++client) {
    for (const uint32_t link : slow_links_of(timed, timed.clients[client])) {
      moves_.push_back({.kind = MoveKind::kSend, .client = client, .link = link});
      moves_.push_back({.kind = MoveKind::kArrive, .client = client, .link = link});
    }
  }
}

/// Whether every message that must arrive before a timeout has arrived.
bool Model::is_all_there(const sim::World& world) const {
  return std::none_of(moves_.begin(), moves_.end(), [&](const Move& move) {
    const bool may_be_late = slow_database_ && move.link == kLinkToDatabase;
    return move.kind == MoveKind::kArrive && !may_be_late && is_possible(world, move);
  });
}

bool Model::can_pass_deadline(const sim::World& world, uint32_t client) const {
  const sim::Process& process = world.processes[client];
  if (!sim::has_redis(world)) return sim::app_runs(process) && !process.deadlines.empty();
  const sim::Deadline* next = next_deadline(world, client);
  return next != nullptr && (next->id == recipes::DeadlineId::kNoAnswer || is_all_there(world));
}

/// What one server has to tell another arrives at some time.
void Model::tell_replicas() {
  for (const scenario::ServerSpec& from : scenario_.servers) {
    for (const scenario::ServerSpec& to : scenario_.servers) {
      if (from.id == to.id) continue;
      const Intervention tell{Action::kDeliver, from.id + ">" + to.id, {}};
      moves_.push_back({.kind = MoveKind::kIntervene, .client = kEverybody, .intervention = tell});
    }
  }
}

void Model::allow(const scenario::AllowedFault& fault, int32_t number) {
  if (fault.action == Action::kPause && names_server(scenario_, fault.target)) pauses_server_ = true;
  if (fault.at_most == 0 && !fault.target.empty()) return;
  const auto add = [&](const Intervention& what, int32_t pays) {
    Move move{.kind = MoveKind::kIntervene, .client = concerned_by(what), .intervention = what, .fault = pays};
    for (const Disruption& disruption : disruptions_of(scenario_, ensemble_, what, move.client)) {
      // With full links the resend timer can fire first anyway.
      if (links_ == Links::kFull && disruption.interrupted == Interrupted::kWriteResent) continue;
      move.disruption = disruption;
      if (std::find(moves_.begin(), moves_.end(), move) == moves_.end()) moves_.push_back(move);
    }
  };
  const auto add_with_end = [&](const Intervention& what) {
    add(what, number);
    if (const auto end = end_of(what.action)) add({.action = *end, .target = what.target, .argument = {}}, kFree);
    if (what.action != Action::kPartition) return;
    for (const std::string& link : links_across(scenario_, what.target)) add({Action::kHeal, link, {}}, kFree);
  };
  if (!fault.target.empty()) return add_with_end({fault.action, fault.target, fault.argument});
  if (fault.action == Action::kPromote) {
    for (const scenario::ServerSpec& server : scenario_.servers) {
      if (!server.replica_of.empty()) add_with_end({fault.action, server.id, {}});
    }
    return;
  }
  for (const scenario::ClientSpec& client : scenario_.clients) {
    add_with_end({fault.action, target_for(scenario_, fault.action, client.id), {}});
  }
}

/// The client that the target names, alone or as an end of a link. Ids may hold "-" themselves.
uint32_t Model::concerned_by(const Intervention& intervention) const {
  const std::vector<std::string> ids = ids_in(scenario_, intervention.target);
  if (intervention.action == Action::kPartition && ids.size() > 1) return kEverybody;
  for (uint32_t client = 0; client < scenario_.clients.size(); ++client) {
    if (std::find(ids.begin(), ids.end(), scenario_.clients[client].id) != ids.end()) return client;
  }
  return kEverybody;
}

std::string Model::name_of(const Move& move) const {
  if (move.intervention) {
    const std::string name = scenario::name_of(*move.intervention);
    const bool is_plain_crash = ensemble_.size() == 1 && ensemble_.handles(*move.intervention) &&
                                move.disruption.interrupted == Interrupted::kNone;
    const bool expires = move.intervention->action == Action::kResume && move.client == kEverybody;
    return is_plain_crash ? name : name + suffix_of(scenario_, move.disruption, expires ? "expire" : "disconnect");
  }
  const std::string& client = scenario_.clients[move.client].id;
  const std::string& other = move.link < 2 ? scenario_.servers.front().id : scenario_.resource.id;
  switch (move.kind) {
    case MoveKind::kRun: return "run " + client + ".app";
    case MoveKind::kHear: return "run " + client + ".io";
    case MoveKind::kDeadline: return "deadline " + client;
    case MoveKind::kSilence: return "silence " + client;
    case MoveKind::kExpire: return "expire " + client;
    case MoveKind::kLease: return "lease " + client;
    case MoveKind::kArrive: return "arrive " + (move.link % 2 == 0 ? client + ">" + other : other + ">" + client);
    case MoveKind::kSend: return "send " + client + ">" + other;
    case MoveKind::kIntervene: break;
  }
  return {};
}

sim::World Model::first_world() const {
  if (begin_) return *begin_;
  sim::World world = sim::initial_world(scenario_);
  for (uint32_t client = 0; client < scenario_.clients.size(); ++client) {
    Unfolding(world, Links::kAtomic, forgets_).start(client);
    forget_story(world);
  }
  return world;
}

std::optional<uint32_t> silent_session(const sim::World& world, uint32_t client) {
  for (uint32_t place = 0; place < world.sessions.size(); ++place) {
    const sim::Session& session = world.sessions[place];
    const bool lives = session.opened && session.life == trace::SessionLife::kLive;
    if (session.client == client && lives && is_silent(world, session)) return place;
  }
  return std::nullopt;
}

bool Model::is_possible(const sim::World& world, const Move& move) const {
  const bool has_redis = sim::has_redis(world);
  switch (move.kind) {
    case MoveKind::kRun:
      if (sim::due_of(world, sim::Mover::kLine, move.client) != sim::kNever) return true;
      return has_redis && can_ask_again(world, move.client);
    case MoveKind::kHear: {
      const sim::Process& process = world.processes[move.client];
      return sim::io_runs(process) && !process.library.socket.empty();
    }
    case MoveKind::kDeadline: return can_pass_deadline(world, move.client);
    case MoveKind::kSilence: {
      if (has_redis) return sim::due_of(world, sim::Mover::kIo, move.client) != sim::kNever && is_all_there(world);
      return can_time_out(world, move.client) && is_all_there(world);
    }
    case MoveKind::kExpire:
      if (has_redis) return can_run_out(world, move.client) && is_all_there(world);
      // So it is mostly, and then nothing else is looked at.
      if (!begin_ && is_heard(world.processes[move.client]) && !scenario_.clients[move.client].local_expiry)
        return false;
      return silent_session(world, move.client).has_value() && is_all_there(world) &&
             world.servers.front().process == trace::Process::kRunning;
    case MoveKind::kArrive:
      return sim::due_of(world, sim::Mover::kDeliver, index_of_link(world, move.client, move.link)) != sim::kNever;
    case MoveKind::kSend: return sends_next(world, move.client, move.link);
    case MoveKind::kLease:
      return (has_redis ? can_lose_lease(world, move.client) : expiring_task(world, move.client).has_value()) &&
             is_all_there(world);
    case MoveKind::kIntervene:
      if (move.client != kEverybody && world.processes[move.client].state == trace::Process::kNotStarted) return false;
      if (move.fault == kFree && move.intervention->action == Action::kRelease) return holds(world, move.client);
      return can_intervene(world, move);
  }
  return false;
}

/// Whether the library can give up its connection or, with local expiry, its session.
bool Model::can_time_out(const sim::World& world, uint32_t client) const {
  const sim::Process& process = world.processes[client];
  if (!sim::io_runs(process) || !process.library.socket.empty()) return false;
  if (process.library.is_connecting()) return scenario_.clients[client].local_expiry && process.library.session != 0;
  return process.library.state == sim::LibraryState::kConnected &&
         (world.links[sim::link_from_server(world, client, 0)].is_blocked() ||
          world.links[sim::link_to_server(world, client, 0)].is_blocked() ||
          (pauses_server_ && world.servers.front().process == trace::Process::kPaused));
}

bool Model::can_intervene(const sim::World& world, const Move& move) const {
  const Intervention& what = *move.intervention;
  const Disruption& disruption = move.disruption;
  const auto clients = static_cast<uint32_t>(scenario_.clients.size());
  if (ensemble_.handles(what)) {
    const sim::ExplorerState& members = world.servers.front().explorer;
    if (!ensemble_.allows(members, what)) return false;
    const bool spares_some = what.action == Action::kCrash && disruption.clients != (1u << clients) - 1;
    if (spares_some && ensemble_.disconnects_all(members, what)) return false;
  } else if (!sim::is_possible(world, what)) {
    return false;
  }
  const bool resumes = what.action == Action::kResume;
  for (uint32_t client = 0; resumes && client < clients; ++client) {
    if ((disruption.clients >> client & 1) == 0) continue;
    if (move.client == kEverybody ? !silent_session(world, client) : !has_idle_connection(world, client)) return false;
  }
  if (disruption.interrupted == Interrupted::kNone) return true;
  if (disruption.interrupted == Interrupted::kSessionMoved) return has_abandoned_request(world, move.client);
  return (resumes || sim::app_runs(world.processes[disruption.requester])) && can_interrupt(world, disruption);
}

void Model::intervene(Unfolding& unfolding, sim::World& world, const Move& move) const {
  const Intervention& what = *move.intervention;
  const Disruption& disruption = move.disruption;
  if (disruption.interrupted == Interrupted::kWriteResent) return unfolding.resend_write(move.client);
  if (disruption.interrupted == Interrupted::kSessionMoved) {
    sim::Fifo<sim::InFlight>& queue = world.links[sim::link_to_server(world, move.client, 0)].queue;
    for (sim::InFlight& message : std::exchange(queue, {})) {
      if (message.packet->kind != sim::PacketKind::kRequest) queue.push_back(std::move(message));
    }
    return unfolding.intervene(what, move.client);
  }
  if (what.action == Action::kResume && disruption.clients != 0) {
    if (move.client != kEverybody) return unfolding.resume_late(what, move.client, disruption.interrupted);
    std::vector<uint32_t> overdue;
    for (uint32_t client = 0; client < scenario_.clients.size(); ++client) {
      if ((disruption.clients >> client & 1) != 0) overdue.push_back(*silent_session(world, client));
    }
    return unfolding.resume_server(what, overdue);
  }
  if (disruption.interrupted != Interrupted::kNone) unfolding.begin_request(disruption);
  if (!ensemble_.handles(what))
    return unfolding.intervene(what, move.client == kEverybody ? std::nullopt : std::optional<uint32_t>(move.client));
  sim::ExplorerState& members = world.servers.front().explorer;
  const bool had_quorum = ensemble_.has_quorum(members);
  members = ensemble_.after(members, what);
  if (had_quorum == ensemble_.has_quorum(members)) return unfolding.disconnect(disruption.clients);
  unfolding.intervene({what.action, scenario_.servers.front().id, {}}, std::nullopt);
}

uint32_t Model::make(sim::World& world, const Move& move) const {
  const bool takes_long = move.kind == MoveKind::kExpire || move.kind == MoveKind::kSilence;
  const bool fails_over = replaces_crashed_master(world, move);
  Unfolding unfolding(world, takes_long ? Links::kAtomic : links_, forgets_);
  switch (move.kind) {
    case MoveKind::kRun: unfolding.run_line(move.client); break;
    case MoveKind::kHear: unfolding.hear(move.client); break;
    case MoveKind::kDeadline: unfolding.pass_deadline(move.client); break;
    case MoveKind::kSilence: unfolding.give_up_connection(move.client); break;
    case MoveKind::kExpire:
      if (sim::has_redis(world)) {
        unfolding.run_out(move.client);
      } else {
        unfolding.expire(*silent_session(world, move.client));
      }
      break;
    case MoveKind::kLease:
      if (sim::has_redis(world)) {
        unfolding.lose_lease(move.client);
      } else {
        world.tasks->tasks[*expiring_task(world, move.client)].until_us = 0;
      }
      break;
    case MoveKind::kArrive: unfolding.arrive(move.client, index_of_link(world, move.client, move.link)); break;
    case MoveKind::kSend: unfolding.send(move.client, index_of_link(world, move.client, move.link)); break;
    case MoveKind::kIntervene: intervene(unfolding, world, move); break;
  }
  return fails_over ? unfolding.happened() | kFailedOver : unfolding.happened();
}

void forget_story(sim::World& world) {
  Forgetting forgetting(numbering_of(*world.scenario));
  walk(world, forgetting);
}

}  // namespace lockstep::explore
