#include "watch/watch_words.h"

#include <algorithm>
#include <optional>
#include <set>

#include "i18n/messages.h"
#include "live/system/printable.h"

namespace lockstep {
namespace {

using live::Advice;
using live::LockMaker;
using trace::Language;

constexpr size_t kNodeCharacters = 40;
constexpr size_t kPathCharacters = 200;

std::string path_text(const std::string& path) { return live::printable(path, kPathCharacters); }

LockMaker maker_in(const live::LockQueue& queue) {
  const bool shared = std::any_of(queue.places.begin(), queue.places.end(),
                                  [](const live::Place& one) { return one.maker == LockMaker::kLockstepReader; });
  return shared ? LockMaker::kLockstepReader : queue.places.front().maker;
}

std::string silent_text(const live::Finding& finding, const live::LockQueue& queue, Language language) {
  const size_t number = finding.place + 1;
  const std::string ms = duration_text(finding.ms, language);
  const std::string timeout = duration_text(finding.timeout_ms, language);
  if (finding.place < queue.holders) {
    return i18n::tr(language, "watch.advice.silent_holder", number, ms, timeout);
  }
  return i18n::tr(language, "watch.advice.silent_waiter", number, ms, timeout);
}

std::string held_long_text(const live::Finding& finding, const live::LockQueue& queue, Language language) {
  const size_t number = finding.place + 1;
  const std::string age = duration_text(finding.ms, language);
  const std::string waiting = std::to_string(queue.waiting);
  return i18n::tr(language, "watch.advice.held_long", number, age, waiting);
}

std::string no_owner_text(const live::Finding& finding, const live::LockDirectory& directory,
                          const live::LockQueue& queue, Language language) {
  const size_t number = finding.place + 1;
  const std::string waiting = std::to_string(queue.waiting);
  const std::string path = path_text(live::child_of(directory.path, queue.places[finding.place].name));
  return i18n::tr(language, "watch.advice.no_owner", number, waiting, path);
}

/// The only holder by its node's name, and by what its data says if that is short and legible: a host, mostly, or a name.
std::string holder_text(const live::LockDirectory& directory, const live::LockQueue& queue) {
  const std::string& name = queue.places[0].name;
  const std::optional<std::string>& data = directory.nodes.at(name).data;
  const std::string text = data ? live::printable(*data, kNodeCharacters + 1) : "";
  const bool is_legible = !text.empty() && text.size() <= kNodeCharacters && text == *data;
  return node_text(name) + (is_legible ? " (" + text + ")" : "");
}

}  // namespace

std::string duration_text(int64_t ms, Language language) {
  constexpr int64_t kMinute = 60'000;
  constexpr int64_t kHour = 60 * kMinute;
  constexpr int64_t kDay = 24 * kHour;
  if (ms < kMinute) return i18n::tr(language, "watch.seconds", ms / 1000);
  if (ms < 2 * kHour) return i18n::tr(language, "watch.minutes", ms / kMinute);
  if (ms < 2 * kDay) return i18n::tr(language, "watch.hours", ms / kHour);
  return i18n::tr(language, "watch.days", ms / kDay);
}

std::string node_text(const std::string& name) { return live::printable(trace::short_name(name), kNodeCharacters); }

std::string state_text(const live::LockDirectory& directory, const live::LockQueue& queue, Language language) {
  switch (directory.presence) {
    case live::Presence::kUnread: return i18n::tr(language, "watch.loading");
    case live::Presence::kAbsent: return i18n::tr(language, "watch.node_does_not_exist_new");
    case live::Presence::kForbidden: return i18n::tr(language, "watch.its_acl_denies_read_access");
    case live::Presence::kThere: break;
  }
  if (queue.partial) {
    return i18n::tr(language, "watch.holder_unknown_semaphore_other_directory");
  }
  if (queue.contenders() == 0) {
    if (queue.holder_known()) return i18n::tr(language, "watch.free");
    return i18n::tr(language,
                    queue.data_node ? "watch.holder_unknown_data_node" : "watch.holder_unknown_only_persistent_nodes");
  }
  if (!queue.layout) return i18n::tr(language, "watch.holder_unknown_unrecognized_layout");
  const std::string waiting = std::to_string(queue.waiting);
  std::string wait =
      queue.waiting == 0 ? i18n::tr(language, "watch.no_waiters") : i18n::tr(language, "watch.waiting", waiting);
  if (queue.layout->rule == live::LockRule::kSingleNode) wait = i18n::tr(language, "watch.waiters_unknown");
  if (queue.unknown > 0) {
    wait = (queue.waiting == 0 ? "" : wait + i18n::tr(language, "common.comma")) +
           i18n::tr(language, "watch.holding_or_waiting", queue.unknown);
  }
  if (queue.holders == 0) {
    return i18n::tr(language, queue.unknown > 0 ? "watch.holder_unknown" : "watch.no_holder", wait);
  }
  const std::string held = queue.holders == 1 ? i18n::tr(language, "watch.holds_lock", holder_text(directory, queue))
                                              : i18n::tr(language, "watch.clients_share_lock", queue.holders);
  return held + i18n::tr(language, "common.comma") + wait;
}

std::string maker_text(const live::LockQueue& queue, Language language) {
  if (queue.contenders() == 0) return "";
  if (!queue.layout) {
    return i18n::tr(language, "watch.lock_maker.unknown");
  }
  const std::string title(queue.layout->title);
  if (title.empty()) {
    return i18n::tr(language, "watch.lock_maker.single_node");
  }
  switch (queue.layout->rule == live::LockRule::kQueue ? maker_in(queue) : LockMaker::kUnknown) {
    case LockMaker::kUnknown:
    case LockMaker::kCuratorLease: return i18n::tr(language, "watch.lock_maker.named", title);
    case LockMaker::kCuratorLock: return i18n::tr(language, "watch.lock_maker.curator_lock");
    case LockMaker::kCuratorReadWrite: return i18n::tr(language, "watch.lock_maker.curator_read_write");
    case LockMaker::kCuratorLatch: return i18n::tr(language, "watch.lock_maker.curator_latch");
    case LockMaker::kKazoo: return i18n::tr(language, "watch.lock_maker.kazoo");
    case LockMaker::kLockstepReader: return i18n::tr(language, "watch.lock_maker.lockstep_reader");
    case LockMaker::kZooKeeperRecipes: return i18n::tr(language, "watch.lock_maker.zoo_keeper_recipes");
  }
  return "";
}

std::string assumption_text(const live::LockQueue& queue, Language language) {
  if (!queue.layout || queue.layout->rule != live::LockRule::kQueue || queue.contenders() < 2) return "";
  if (queue.layout->maker == LockMaker::kKazoo) return i18n::tr(language, "watch.assumes.kazoo_lock");
  const bool is_plain_lock = queue.layout->generic && !queue.layout->election;
  return queue.layout->maker == LockMaker::kCuratorLock || is_plain_lock ? i18n::tr(language, "watch.assumes.lock") : "";
}

std::string advice_text(const live::Finding& finding, const live::LockDirectory& directory,
                        const live::LockQueue& queue, Language language) {
  const size_t number = finding.place + 1;
  const size_t other = finding.other + 1;
  switch (finding.advice) {
    case Advice::kSemaphoreParts: {
      const std::string leases = path_text(live::child_of(directory.path, "leases"));
      const std::string locks = path_text(live::child_of(directory.path, "locks"));
      return i18n::tr(language, "watch.advice.semaphore_parts", leases, locks);
    }
    case Advice::kNoOwner: return no_owner_text(finding, directory, queue, language);
    case Advice::kAway: return i18n::tr(language, "watch.advice.away", number);
    case Advice::kSilent: return silent_text(finding, queue, language);
    case Advice::kHeldLong: return held_long_text(finding, queue, language);
    case Advice::kAskedToYield: return i18n::tr(language, "watch.advice.asked_to_yield", number);
    case Advice::kOneSession: return i18n::tr(language, "watch.advice.one_session", number, other);
    case Advice::kNotWoken: return i18n::tr(language, "watch.advice.not_woken", number, other);
    case Advice::kMixedNames: return i18n::tr(language, "watch.advice.mixed_names", number, other);
    case Advice::kBlockedByChild: {
      const std::string path = path_text(live::child_of(directory.path, queue.places[finding.other].name));
      return i18n::tr(language, "watch.advice.blocked_by_child", path);
    }
    case Advice::kLaterWriter: {
      const bool waits = queue.places[finding.place].state == live::PlaceState::kWaits;
      return i18n::tr(language, waits ? "watch.advice.later_writer" : "watch.advice.later_writer_unknown", number);
    }
    case Advice::kNumbersEnd: return i18n::tr(language, "watch.advice.numbers_end");
  }
  return "";
}

std::string link_text(live::LinkState link, Language language) {
  switch (link) {
    case live::LinkState::kConnecting: return i18n::tr(language, "watch.connecting");
    case live::LinkState::kConnected: return "";
    case live::LinkState::kLost: return i18n::tr(language, "watch.connection_lost_reconnecting_showing_last");
    case live::LinkState::kRefused: return i18n::tr(language, "watch.servers_rejected_credentials_in_auth");
  }
  return "";
}

std::string new_session_text(const live::LockWatch& watch, Language language) {
  const std::optional<live::SessionLoss> loss = watch.session_loss();
  if (!loss) return "";
  switch (*loss) {
    case live::SessionLoss::kExpired: return i18n::tr(language, "watch.new_session.expired");
    case live::SessionLoss::kTimedOut: return i18n::tr(language, "watch.new_session.timed_out");
    case live::SessionLoss::kDataReset: return i18n::tr(language, "watch.new_session.data_reset");
    case live::SessionLoss::kUnknown: return i18n::tr(language, "watch.new_session.unknown");
  }
  return "";
}

std::string not_told_text(const live::ServerWords& words, Language language) {
  using Why = live::NotTold::Why;
  const auto named = [&](Why why) {
    std::set<std::string> names;
    for (const live::NotTold& one : words.not_told) {
      if (one.why == why) names.insert(why == Why::kNoAnswer ? one.server : one.word);
    }
    std::string all;
    for (const std::string& name : names) all += (all.empty() ? "" : ", ") + name;
    return all;
  };
  std::string text;
  const auto add = [&](const std::string& sentence) { text += (text.empty() ? "" : " ") + sentence; };
  const std::string forbidden = named(Why::kNotAllowed);
  if (!forbidden.empty()) {
    add(i18n::tr(language, "watch.commands_not_allowed", forbidden));
  }
  if (const std::string silent = named(Why::kNoAnswer); !silent.empty()) {
    add(i18n::tr(language, "watch.did_not_report_session_hosts", silent));
  }
  if (!named(Why::kTooMuch).empty()) {
    add(i18n::tr(language, "watch.too_many_watches"));
  }
  return text;
}

}  // namespace lockstep
