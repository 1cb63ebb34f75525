#include "scene/views/client_card.h"

#include <algorithm>

#include "recipes/traits.h"
#include "scene/locks/lock_grid.h"
#include "scene/stage/stage_history.h"
#include "scene/views/parts.h"
#include "trace/locks.h"
#include "trace/quorum.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// What a card says of its client.
enum class CardState : uint8_t {
  kSilent,
  kNotStarted,
  kGaveUp,
  kHoldingAll,
  kNeedsNext,
  kLost,
  kReleasing,
  kHolding,
  kWoken,
  kWaiting,
  kAsking,
  kUnsure,
  kFailed,
  kUsing,
  kIdle,
  kWorking,
  kUnlocked,
  kDone,
  // The rest replace some of the above for particular recipes.
  kConsole,
  kPermit,
  kAskingPermit,
  kReading,
  kLeading,
  kCandidate,
  kUnsureLeader,
  kNotLeader,
  kReader,
  kWaitingReader,
  kWriter,
  kWaitingWriter,
  kHoldingNamed,
};

/// A client's state in its own words, and a shorter form for a narrow card.
struct CardWords {
  i18n::Key full = {};
  i18n::Key brief = {};
};

CardWords card_words(CardState state) {
  switch (state) {
    case CardState::kSilent: break;
    case CardState::kNotStarted: return {"picture.client.not_started"};
    case CardState::kGaveUp: return {"picture.client.gave_up", "picture.client.gave_up_brief"};
    case CardState::kHoldingAll: return {"picture.client.holding_all", "picture.client.working_brief"};
    case CardState::kNeedsNext: return {"picture.client.needs", "picture.client.needs_brief"};
    case CardState::kLost: return {"picture.client.lost", "picture.client.lost_brief"};
    case CardState::kReleasing: return {"picture.client.releasing", "scene.state_leaving"};
    case CardState::kHolding: return {"picture.client.holding", "picture.client.holding_brief"};
    case CardState::kHoldingNamed: return {"picture.client.holding_named", "picture.client.holding_named_brief"};
    case CardState::kWoken: return {"picture.client.woken", "picture.client.woken_brief"};
    case CardState::kWaiting: return {"picture.client.waiting", "picture.client.waiting_brief"};
    case CardState::kAsking: return {"picture.client.asking", "picture.client.needs_brief"};
    case CardState::kUnsure: return {"picture.client.unsure", "picture.client.unsure_brief"};
    case CardState::kFailed: return {"picture.client.failed", "picture.client.failed_brief"};
    case CardState::kUsing: return {"picture.client.using", "picture.client.using_brief"};
    case CardState::kIdle: return {"picture.client.idle", "picture.client.idle_brief"};
    case CardState::kWorking: return {"picture.client.working", "picture.client.working_brief"};
    case CardState::kUnlocked: return {"picture.client.unlocked", "picture.client.working_brief"};
    case CardState::kDone: return {"picture.client.done", "picture.client.done_brief"};
    case CardState::kConsole: return {"picture.client.console", "picture.client.console_brief"};
    case CardState::kPermit: return {"picture.client.permit"};
    case CardState::kAskingPermit: return {"picture.client.asking_permit", "picture.client.needs_brief"};
    case CardState::kReading: return {"picture.client.reading", "picture.client.reading_brief"};
    case CardState::kLeading: return {"picture.client.leading"};
    case CardState::kCandidate: return {"picture.client.candidate", "picture.client.candidate_brief"};
    case CardState::kUnsureLeader: return {"picture.client.unsure_leader", "picture.client.unsure_brief"};
    case CardState::kNotLeader: return {"picture.client.not_leader", "picture.client.lost_brief"};
    case CardState::kReader: return {"picture.client.reader", "picture.client.reader_brief"};
    case CardState::kWaitingReader: return {"picture.client.waiting_reader", "picture.client.reader_brief"};
    case CardState::kWriter: return {"picture.client.writer", "picture.client.writer_brief"};
    case CardState::kWaitingWriter: return {"picture.client.waiting_writer", "picture.client.writer_brief"};
  }
  return {};
}

/// A client that is only waiting for the reply to its delete has nothing left to do.
bool shows_lock(const Sheet& sheet, const trace::ClientRow& row) {
  const bool is_releasing = row.belief == trace::Belief::kReleasing && sheet.moment.snapshot.znodes.count(row.node) > 0;
  return row.process != trace::Process::kCrashed && (row.belief == trace::Belief::kHolding || is_releasing);
}

/// Its notification is held up in the network, or has come and gone without an effect.
bool sleeps_on(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  const Moment& at = sheet.moment;
  if (row.belief != trace::Belief::kWaiting || row.unread + row.inputs > 0 || row.at_line) return false;
  return trace::is_blocked(at.snapshot, row.server, client) ||
         (at.run.ends_moment(at.position) && trace::facts_of(at.snapshot, at.run.lock_path()).stuck_waiters > 0);
}

bool is_idle_worker(const Sheet& sheet, const std::string& client) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  const auto is_own = [&](const auto& task) {
    return task.second.worker == client && task.second.state == trace::TaskState::kRunning;
  };
  const bool are_all_done = std::all_of(snapshot.tasks.begin(), snapshot.tasks.end(), [](const auto& task) {
    return task.second.state == trace::TaskState::kSucceeded;
  });
  return !snapshot.tasks.empty() && (are_all_done || !snapshot.clients.at(client).works) &&
         snapshot.clients.at(client).process == trace::Process::kRunning &&
         std::none_of(snapshot.tasks.begin(), snapshot.tasks.end(), is_own);
}

/// Servers have no plate for another system's lock, so its holder names it.
bool names_modeled_lock(const Sheet& sheet) { return sheet.shown.terms && sheet.shown.has_servers(); }

CardState card_state(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  using trace::Belief;
  if (row.process == trace::Process::kNotStarted) return CardState::kNotStarted;
  if (row.process == trace::Process::kCrashed) return CardState::kSilent;
  if (is_giving_up(sheet, client, row)) return CardState::kGaveUp;
  const bool has_several = trace::locks_of(row, {}).size() > 1;
  if (has_several && row.belief == Belief::kHolding) return CardState::kHoldingAll;
  if (has_several && row.belief == Belief::kAcquiring) return CardState::kNeedsNext;
  if (row.belief == Belief::kSuspended && row.connection == trace::Connection::kExpired) return CardState::kLost;
  if (row.belief == Belief::kReleasing && trace::is_blocked(sheet.moment.snapshot, row.server, client))
    return CardState::kReleasing;
  // Beside the lights, only a client that they count as a holder may say that it is one.
  if (sheet.shown.is_steady && row.belief == Belief::kReleasing && shows_lock(sheet, row)) return CardState::kReleasing;
  if (shows_lock(sheet, row)) return names_modeled_lock(sheet) ? CardState::kHoldingNamed : CardState::kHolding;
  switch (row.belief) {
    case Belief::kAcquiring:
    case Belief::kWaiting:
      if (row.process == trace::Process::kRunning && was_woken(sheet, client) && !sleeps_on(sheet, client, row))
        return CardState::kWoken;
      if (row.belief == Belief::kWaiting) return CardState::kWaiting;
      return CardState::kAsking;
    case Belief::kSuspended: return CardState::kUnsure;
    case Belief::kLost: return CardState::kLost;
    case Belief::kTimedOut:
    case Belief::kCancelled: return CardState::kGaveUp;
    case Belief::kFailed: return CardState::kFailed;
    case Belief::kFollowing: return CardState::kUsing;
    case Belief::kWorking: return is_idle_worker(sheet, client) ? CardState::kIdle : CardState::kWorking;
    case Belief::kReleasing:
      if (row.at_line || row.process != trace::Process::kRunning || uses_redis(sheet.moment.snapshot))
        return CardState::kReleasing;
      [[fallthrough]];
    case Belief::kReleased:
      if (row.works || row.call_site == trace::CallSite::kUncommitted) return CardState::kUnlocked;
      [[fallthrough]];
    case Belief::kDone: return CardState::kDone;
    default: return row.works ? CardState::kWorking : CardState::kSilent;
  }
}

/// A leader and the holder of a permit do not speak of a lock.
CardState in_role(CardState state, const recipes::Traits& traits) {
  if (traits.is_console) return CardState::kConsole;
  if (traits.counts_permits && state == CardState::kHolding) return CardState::kPermit;
  if (traits.counts_permits && state == CardState::kAsking) return CardState::kAskingPermit;
  if (traits.follows && (state == CardState::kAsking || state == CardState::kWoken)) return CardState::kReading;
  if (!traits.elects) return state;
  switch (state) {
    case CardState::kHolding: return CardState::kLeading;
    case CardState::kAsking: return CardState::kCandidate;
    case CardState::kUnsure: return CardState::kUnsureLeader;
    case CardState::kLost: return CardState::kNotLeader;
    default: return state;
  }
}

/// Where readers share the lock, a card says which kind of lock its client holds or wants.
CardState with_access(CardState state, const trace::Trace& run, const std::string& client) {
  if (state != CardState::kHolding && state != CardState::kWaiting) return state;
  const auto reads = [](const scenario::ClientSpec& one) { return recipes::traits_of(one.options).shares_lock; };
  const std::vector<scenario::ClientSpec>& clients = run.header().scenario.clients;
  if (std::none_of(clients.begin(), clients.end(), reads)) return state;
  if (traits_in(run, client).shares_lock)
    return state == CardState::kHolding ? CardState::kReader : CardState::kWaitingReader;
  return state == CardState::kHolding ? CardState::kWriter : CardState::kWaitingWriter;
}

/// What the card's words are about: the data that a follower uses, the name of another system's lock, or the next lock
/// that a client needs.
std::string card_subject(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  if (row.belief == trace::Belief::kFollowing) {
    constexpr size_t kQuotedMax = 6;
    const std::string data =
        scene::followed_data(sheet.whole().input, *scene::member_named(sheet.whole().census, client));
    return data.empty() || data.size() > kQuotedMax ? sheet.say("scene.version", std::to_string(row.token)) : data;
  }
  if (names_modeled_lock(sheet) && shows_lock(sheet, row)) return sheet.shown.terms->lock;
  const std::vector<std::string_view> paths = trace::locks_of(row, sheet.moment.run.lock_path());
  return locks::name_of(sheet.scenario(), paths[std::min(static_cast<size_t>(row.locks_held), paths.size() - 1)]);
}

/// It repeats the state.
std::optional<scene::Glyph> state_glyph(CardState state, bool believes) {
  if (believes) return scene::Glyph::kLock;
  switch (state) {
    case CardState::kWoken: return scene::Glyph::kBell;
    case CardState::kWaiting:
    case CardState::kWaitingReader:
    case CardState::kWaitingWriter:
    case CardState::kNeedsNext: return scene::Glyph::kHourglass;
    case CardState::kUnsure:
    case CardState::kUnsureLeader: return scene::Glyph::kQuestion;
    case CardState::kDone: return scene::Glyph::kCheck;
    case CardState::kFailed: return scene::Glyph::kWarning;
    default: return std::nullopt;
  }
}

/// Why its process does not run; empty while it does.
Line fault_spans(const Sheet& sheet, trace::Process process) {
  if (stopped_word(process).empty()) return {};
  scene::Glyph glyph = scene::Glyph::kBolt;
  if (process == trace::Process::kPaused) glyph = scene::Glyph::kSnowflake;
  if (process == trace::Process::kHung) glyph = scene::Glyph::kClock;
  return {icon_span(glyph, ink_of(Role::kWarn)), text_span(sheet.say(stopped_word(process)), Role::kWarn)};
}

/// Of a live run. A lesson shows it without listing it.
std::optional<Span> pid_span(const Sheet& sheet, const std::string& client) {
  const int32_t pid = sheet.moment.snapshot.clients.at(client).pid;
  if (pid == 0 || (sheet.shown.is_steady && !sheet.shown.has("/clients/" + client + "/pid"))) return std::nullopt;
  return text_span("pid " + std::to_string(pid), Role::kTextDim);
}

/// A roomy card has its words below its name, and a compact one beside it.
std::vector<Line> card_lines(const Sheet& sheet, const std::string& client, const Span& words, const Line& fault,
                             const std::optional<Span>& icon) {
  std::vector<Line> lines = {{name_span(sheet, client, sheet.is_tall() ? Type::kBold : Type::kSmallBold)}};
  const bool is_silent = words.text.empty();
  Line& first = lines.front();
  if (sheet.is_tall() || is_silent) first.insert(first.end(), fault.begin(), fault.end());
  const std::optional<Span> token = token_span(sheet, client);
  if (token && sheet.is_tall() && fault.empty()) first.push_back(*token);
  if (!sheet.is_tall() && !is_silent) first.push_back(words);
  const std::optional<Span> pid = pid_span(sheet, client);
  const bool is_flat = sheet.densities.height == Density::kFolded;
  if (pid && is_flat) first.push_back(*pid);
  if (icon) first.insert(first.end(), {spring_span(), *icon});
  if (sheet.is_tall() && !is_silent) lines.push_back({words});
  if (!sheet.is_tall() && !is_silent && !fault.empty()) lines.push_back(fault);
  if (pid && !is_flat) lines.push_back({*pid});
  return lines;
}

}  // namespace

bool is_giving_up(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  const auto last = [&](trace::EventKind kind) {
    return sheet.last_event(kind, [&](const trace::Event& event) { return event.lane == client; }).index;
  };
  if (row.belief != trace::Belief::kReleasing) return false;
  const std::vector<std::string_view> locks = trace::locks_of(row, {});
  if (locks.size() == 1) return last(trace::EventKind::kAcquired) <= last(trace::EventKind::kReleased);
  const auto got_last = [&](const trace::Event& event) {
    return event.lane == client && event.data.path == locks.back();
  };
  return sheet.last_event(trace::EventKind::kAcquired, got_last).index == trace::kNoEvent;
}

i18n::Key stopped_word(trace::Process process) {
  if (process == trace::Process::kPaused) return "picture.paused";
  if (process == trace::Process::kHung) return "picture.hung";
  return process == trace::Process::kCrashed ? "picture.crashed" : i18n::Key();
}

Plate card_plate(const Sheet& sheet, const std::string& client) {
  const trace::ClientRow& row = sheet.moment.snapshot.clients.at(client);
  const bool believes = shows_lock(sheet, row) && !is_giving_up(sheet, client, row);
  const bool is_wrong = trace::danger_of(sheet.moment.snapshot, sheet.truth(), client) == trace::Danger::kDangerous;
  const CardState state = with_access(in_role(card_state(sheet, client, row), traits_in(sheet.moment.run, client)),
                                      sheet.moment.run, client);
  const scene::Ink hue = sheet.hue(client);
  Frame frame = {.ink = {hue.role, hue.identity, kImplicitOpacity}};
  Role role = row.belief == trace::Belief::kFollowing ? Role::kText : Role::kTextDim;
  if (believes) {
    role = Role::kText;
    frame = {{Role::kIdentityWash, hue.identity}, hue, kStrongOutlineEm};
  }
  if (state == CardState::kWoken) {
    role = Role::kWarn;
    frame = {ink_of(Role::kWarnWash), ink_of(role), kStrongOutlineEm};
  }
  if (is_wrong) {
    role = believes ? Role::kDanger : role;
    frame = {ink_of(Role::kDangerWash), ink_of(Role::kDanger), kStrongOutlineEm};
  }
  frame.radius_em = kCardRadiusEm;
  if (row.process != trace::Process::kRunning) frame.style = scene::LineStyle::kDashed;

  const CardWords words = card_words(state);
  const std::string subject = card_subject(sheet, client, row);
  const auto said = [&](i18n::Key key) { return key.empty() ? "" : sheet.say(key, subject); };
  std::optional<Span> icon;
  if (const std::optional<scene::Glyph> glyph = state_glyph(state, believes))
    icon = icon_span(*glyph, {frame.ink.role, frame.ink.identity}, Type::kBody);
  const Type type = role == Role::kTextDim ? Type::kBody : Type::kBold;
  const std::string pointer = "/clients/" + client;
  Plate card = {.id = region_id(ThingKind::kClient, client),
                .pointers = {pointer, pointer + "/belief", pointer + "/process", "/clients"},
                .frame = frame,
                .lines = card_lines(sheet, client, text_span(said(words.full), role, type, said(words.brief)),
                                    fault_spans(sheet, row.process), icon)};
  if (token_span(sheet, client)) card.pointers.push_back(pointer + "/token");
  if (pid_span(sheet, client)) card.pointers.push_back(pointer + "/pid");
  if (Plate details = details_plate(sheet, client); !details.is_empty()) card.parts.push_back(std::move(details));
  return card;
}

}  // namespace lockstep::views
