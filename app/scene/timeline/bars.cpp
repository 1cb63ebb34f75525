// Turns a run's history into the bars and marks of a timeline's lanes.
#include <algorithm>
#include <utility>

#include "scene/locks/lock_grid.h"
#include "scene/span_text.h"
#include "scene/timeline/chart.h"
#include "scene/views/database.h"
#include "scene/views/parts.h"
#include "trace/locks.h"
#include "trace/summary/harm_words.h"
#include "trace/wait_cycle.h"

namespace lockstep::timeline {
namespace {

using scene::Glyph;
using scene::Role;
using trace::Trouble;
using views::ink_of;

std::pair<i18n::Key, Glyph> trouble_sign(Trouble trouble) {
  switch (trouble) {
    case Trouble::kCrashed: return {"picture.crashed", Glyph::kBolt};
    case Trouble::kPaused: return {"picture.paused", Glyph::kSnowflake};
    case Trouble::kHung: return {"picture.hung", Glyph::kClock};
    case Trouble::kCutOff: return {"picture.link.cut_brief", Glyph::kScissors};
    case Trouble::kRepliesLost: return {"picture.link.replies_lost", Glyph::kScissors};
    case Trouble::kCutOffFromResource: return {"picture.history.no_database", Glyph::kScissors};
    case Trouble::kWriteDelayed: return {"picture.lane.write", Glyph::kHourglass};
    case Trouble::kDelayed:
    case Trouble::kNone: break;
  }
  return {"picture.history.delayed", Glyph::kHourglass};
}

template <class State>
Bar bar_over(const trace::Stretch<State>& stretch) {
  return {.from_us = stretch.from_us, .to_us = stretch.to_us, .is_open = stretch.is_open};
}

/// Fills in one chart.
class ChartFiller {
 public:
  ChartFiller(const views::Sheet& sheet, Chart& chart)
      : sheet_(sheet), chart_(chart), run_(sheet.moment.run), history_(trace::history_of(run_)) {}

  void fill() {
    for (Lane& lane : chart_.lanes) {
      if (!lane.is_hidden) add_bars(lane);
    }
    add_marks();
    add_overlaps();
  }

 private:
  template <class State>
  std::vector<trace::Stretch<State>> stretches(const trace::Track<State>& track) const {
    return track.within(chart_.period, kBarsMax);
  }

  void add_bars(Lane& lane) const {
    const trace::ClientHistory* client = history_.find_client(lane.owner);
    switch (lane.kind) {
      case LaneKind::kClient: return add_client_bars(*client, lane);
      case LaneKind::kJob: return add_job_bars(*client, lane);
      case LaneKind::kConnection: return add_connection_bars(*client, lane);
      case LaneKind::kWrite: return add_delayed_writes(*client, lane);
      case LaneKind::kServer: return add_server_bars(history_.servers.at(lane.owner), lane);
      case LaneKind::kHolders: return add_holder_bars(lane);
      case LaneKind::kValue: return add_value_bars(lane);
    }
  }

  template <class State>
  Bar outlined_bar(const trace::Stretch<State>& stretch, scene::Ink outline, std::string label) const {
    Bar bar = bar_over(stretch);
    bar.outline = outline;
    bar.labels = {std::move(label)};
    return bar;
  }

  template <class State>
  Bar fault_bar(const trace::Stretch<State>& stretch, Trouble trouble) const {
    const auto [key, icon] = trouble_sign(trouble);
    Bar bar = outlined_bar(stretch, ink_of(Role::kWarn), sheet_.say(key));
    if (stretch.is_whole) {
      const std::string length = scene::span_text(stretch.to_us - stretch.from_us, sheet_.look.language);
      bar.labels.insert(bar.labels.begin(), sheet_.say("picture.lane.lasted", bar.labels.front(), length));
    }
    bar.kind = BarKind::kFault;
    bar.fill = ink_of(Role::kWarnWash);
    bar.ink = ink_of(Role::kWarn);
    bar.icon = icon;
    bar.is_landmark = true;
    return bar;
  }

  void add_faults(const trace::Track<Trouble>& troubles, Lane& lane) const {
    if (!chart_.shows(Layer::kInterventions)) return;
    const bool has_write_lane = chart_.find(LaneKind::kWrite, lane.owner).has_value();
    for (const auto& stretch : stretches(troubles)) {
      if (!has_write_lane || stretch.state != Trouble::kWriteDelayed)
        lane.bars.push_back(fault_bar(stretch, stretch.state));
    }
  }

  void add_client_bars(const trace::ClientHistory& client, Lane& lane) const {
    using Kind = trace::Thought::Kind;
    const scene::Ink hue = sheet_.hue(client.id);
    const bool names_waits = chart_.form == Form::kFull && sheet_.shown.has("/clients/" + client.id + "/waits_for");
    const auto holds = [](const trace::Thought& thought) { return thought.kind == Kind::kHolds; };
    for (const auto& stretch : client.thoughts.within(chart_.period, kBarsMax, holds)) {
      switch (stretch.state.kind) {
        case Kind::kHolds: lane.bars.push_back(hold_bar(client, stretch, hue)); break;
        case Kind::kHoldsSome: lane.bars.push_back(partial_hold_bar(client.id, stretch, hue)); break;
        case Kind::kFollows:
          lane.bars.push_back(outlined_bar(stretch, hue, "v" + std::to_string(stretch.state.version)));
          break;
        case Kind::kWaits:
          lane.bars.push_back(bar_over(stretch));
          lane.bars.back().kind = BarKind::kWait;
          lane.bars.back().fill = lane.bars.back().ink = hue;
          if (names_waits) lane.bars.back().labels = {sheet_.say("picture.client.waiting_brief")};
          break;
        case Kind::kGaveUp:
          lane.bars.push_back(bar_over(stretch));
          lane.bars.back().fill.opacity = 0;
          lane.bars.back().ink = ink_of(Role::kTextDim);
          lane.bars.back().labels = {sheet_.say("picture.client.gave_up_brief")};
          break;
        case Kind::kIdle: break;
      }
    }
    const recipes::Traits traits = views::traits_in(run_, client.id);
    if (!traits.contends && !traits.follows) add_job_bars(client, lane);
    add_faults(client.troubles, lane);
  }

  Bar hold_bar(const trace::ClientHistory& client, const trace::Stretch<trace::Thought>& stretch,
               scene::Ink hue) const {
    Bar bar = bar_over(stretch);
    bar.fill = hue;
    bar.ink = {Role::kOnIdentity, hue.identity};
    bar.is_landmark = true;
    const bool was_granted = client.first_held_us && *client.first_held_us <= stretch.to_us;
    if (!was_granted && !history_.holders.at(stretch.event).clients.empty()) {
      bar.labels = {sheet_.say("picture.lane.without_lock")};
      return bar;
    }
    const bool elects = views::traits_in(run_, client.id).elects;
    bar.icon = elects ? Glyph::kStar : Glyph::kLock;
    bar.labels = {sheet_.say(elects ? i18n::Key("picture.lane.leads") : i18n::Key("picture.lane.holds"))};
    return bar;
  }

  /// The time from a client's first lock until it has them all.
  Bar partial_hold_bar(const std::string& client, const trace::Stretch<trace::Thought>& stretch, scene::Ink hue) const {
    const trace::Snapshot& now = sheet_.moment.snapshot;
    const auto waits = stretch.is_open ? trace::circular_waits(now) : std::vector<trace::CircularWait>();
    const bool is_stuck =
        std::any_of(waits.begin(), waits.end(), [&](const auto& one) { return one.client == client; });
    const std::string first(trace::locks_of(run_.last().clients.at(client), run_.lock_path()).front());
    const i18n::Key words = is_stuck ? i18n::Key("picture.partial_hold.stuck") : i18n::Key("picture.partial_hold");
    Bar bar = outlined_bar(stretch, is_stuck ? ink_of(Role::kDanger) : hue,
                           sheet_.say(words, locks::name_of(sheet_.scenario(), first)));
    bar.fill = {is_stuck ? Role::kDangerWash : Role::kIdentityWash, hue.identity};
    return bar;
  }

  void add_job_bars(const trace::ClientHistory& client, Lane& lane) const {
    for (const auto& stretch : stretches(client.jobs))
      lane.bars.push_back(outlined_bar(stretch, sheet_.hue(client.id), sheet_.say("picture.client.working_brief")));
  }

  void add_connection_bars(const trace::ClientHistory& client, Lane& lane) const {
    for (const auto& stretch : stretches(client.connections)) {
      const bool warns = stretch.state != trace::Connection::kConnected;
      const std::string words = views::connection_words(stretch.state, sheet_.look.language);
      lane.bars.push_back(outlined_bar(stretch, warns ? ink_of(Role::kWarn) : sheet_.hue(client.id), words));
      if (!warns) continue;
      lane.bars.back().fill = ink_of(Role::kWarnWash);
      lane.bars.back().ink = ink_of(Role::kWarn);
    }
  }

  void add_delayed_writes(const trace::ClientHistory& client, Lane& lane) const {
    for (const auto& stretch : stretches(client.delayed_writes))
      lane.bars.push_back(fault_bar(stretch, Trouble::kWriteDelayed));
  }

  void add_server_bars(const trace::ServerHistory& server, Lane& lane) const {
    for (const auto& stretch : stretches(server.roles)) {
      const auto [words, role] = role_sign(stretch.state.value_or(trace::ServerRole::kStandalone));
      lane.bars.push_back(outlined_bar(stretch, ink_of(role), words));
      lane.bars.back().ink = ink_of(role == Role::kLine ? Role::kTextDim : role);
    }
    add_faults(server.troubles, lane);
  }

  std::pair<std::string, Role> role_sign(trace::ServerRole role) const {
    using trace::ServerRole;
    switch (role) {
      case ServerRole::kLeading: return {"LEADING", Role::kAccent};
      case ServerRole::kLooking: return {"LOOKING", Role::kWarn};
      case ServerRole::kFollowing: return {"FOLLOWING", Role::kLine};
      case ServerRole::kObserving: return {"OBSERVING", Role::kLine};
      case ServerRole::kMaster: return {sheet_.say("picture.lane.master"), Role::kAccent};
      case ServerRole::kReplica: return {sheet_.say("picture.lane.replica"), Role::kLine};
      case ServerRole::kStandalone: break;
    }
    return {"", Role::kLine};
  }

  /// A picture never names a client that it does not draw.
  bool may_name(const std::string& client) const {
    if (chart_.form == Form::kZoomable || sheet_.shown.has_client(client)) return true;
    const trace::ClientRow* row = trace::find(sheet_.moment.snapshot.clients, client);
    return row != nullptr && sheet_.moment.snapshot.znodes.contains(row->node) && sheet_.shown.has_node(client);
  }

  std::vector<std::string> holder_labels(const std::vector<size_t>& holders) const {
    constexpr size_t kNamesMax = 4;
    if (holders.size() > kNamesMax) return {sheet_.say("picture.lane.holders", holders.size())};
    std::vector<std::string> names;
    for (const size_t holder : holders) {
      if (!may_name(history_.clients[holder].id)) return {};
      names.push_back(sheet_.name_of(history_.clients[holder].id));
    }
    const std::string listed = trace::client_names(names, sheet_.look.language);
    const i18n::Key words = names.size() > 1 ? i18n::Key("picture.history.hold") : i18n::Key("picture.history.holds");
    return {sheet_.say(words, listed), listed};
  }

  void add_holder_bars(Lane& lane) const {
    for (const auto& stretch : stretches(history_.holders)) {
      if (stretch.state.clients.empty()) {
        lane.bars.push_back(outlined_bar(stretch, ink_of(Role::kTextDim), sheet_.say("picture.node.outside")));
        continue;
      }
      const size_t first = stretch.state.clients.front();
      const std::string& client = history_.clients[first].id;
      const bool is_in_cast = std::count(sheet_.shown.cast.begin(), sheet_.shown.cast.end(), client) > 0;
      const int32_t identity = is_in_cast ? sheet_.identity(client) : static_cast<int32_t>(first);
      Bar& bar = lane.bars.emplace_back(bar_over(stretch));
      bar.fill = {Role::kIdentityWash, identity};
      bar.outline = {Role::kIdentity, identity};
      bar.labels = holder_labels(stretch.state.clients);
    }
    if (const trace::ServerHistory* server = trace::find(history_.servers, lane.owner))
      add_faults(server->troubles, lane);
  }

  void add_value_bars(Lane& lane) const {
    const bool shows_damage = chart_.form == Form::kZoomable || sheet_.shown.reveals_wrong_value(lane.pointers.front());
    for (const auto& stretch : stretches(history_.values)) {
      const bool is_wrong = (shows_damage && views::is_value_wrong(sheet_, stretch.event)) ||
                            (sheet_.shown.should_be.has_value() && stretch.is_open);
      Bar& bar = lane.bars.emplace_back(outlined_bar(stretch, ink_of(is_wrong ? Role::kDanger : Role::kLine),
                                                     std::to_string(stretch.state.value_or(0))));
      bar.needs_label = true;
      if (!is_wrong) continue;
      bar.fill = ink_of(Role::kDangerWash);
      bar.ink = ink_of(Role::kDanger);
    }
  }

  bool shows(const trace::HistoryMark& mark) const {
    using Kind = trace::HistoryMark::Kind;
    const std::string& client = history_.clients[mark.client].id;
    if (!chart_.find(LaneKind::kClient, client)) return false;
    if (mark.kind == Kind::kNotice) {
      const trace::EventKind kind = run_.kind_at(mark.event);
      const bool is_of_session = kind == trace::EventKind::kSuspended || kind == trace::EventKind::kExpired;
      return chart_.form == Form::kZoomable && (!is_of_session || chart_.shows(Layer::kSessions));
    }
    if (mark.kind == Kind::kCheck && chart_.form != Form::kZoomable && !views::shows_tokens(sheet_.shown)) return false;
    if (mark.kind != Kind::kExpiry) return chart_.shows(Layer::kWrites) && chart_.find(LaneKind::kValue);
    if (chart_.form == Form::kZoomable) return chart_.shows(Layer::kSessions) && !chart_.zoom->hidden.sessions;
    return chart_.form == Form::kFull && sheet_.shown.has("/sessions/" + run_.event(mark.event).data.session);
  }

  /// With too many to tell apart, the bars say enough.
  void add_marks() {
    constexpr std::ptrdiff_t kSearchedMax = 2000;
    const trace::Interval& period = chart_.period;
    const auto first = std::partition_point(history_.marks.begin(), history_.marks.end(),
                                            [&](const auto& mark) { return mark.time_us < period.from_us; });
    const auto end = std::partition_point(first, history_.marks.end(), [&](const auto& mark) {
      return mark.time_us <= period.to_us && mark.event <= period.last_event;
    });
    if (end - first > kSearchedMax) return;
    std::copy_if(first, end, std::back_inserter(chart_.marks), [&](const auto& mark) { return shows(mark); });
    if (chart_.marks.size() > kBarsMax) chart_.marks.clear();
  }

  /// The full form is a step's own picture, so it shows an overlap once the step is about damage.
  void add_overlaps() {
    if (chart_.form == Form::kFull && !sheet_.shown.damages("/clients")) return;
    const auto is_job = [](const Lane& lane) { return lane.kind == LaneKind::kJob; };
    const bool compares_jobs = std::count_if(chart_.lanes.begin(), chart_.lanes.end(), is_job) > 1;
    chart_.overlaps = stretches(compares_jobs ? history_.job_overlaps : history_.overlaps);
    if (chart_.form == Form::kZoomable) return;
    // Red behind a single lane would not show whom it overlaps.
    const auto has_lane = [&](size_t client) {
      return chart_.find(LaneKind::kClient, history_.clients[client].id).has_value();
    };
    std::erase_if(chart_.overlaps,
                  [&](const auto& one) { return std::count_if(one.state.begin(), one.state.end(), has_lane) < 2; });
  }

  const views::Sheet& sheet_;
  Chart& chart_;
  const trace::Trace& run_;
  const trace::History& history_;
};

}  // namespace

void fill_chart(const views::Sheet& sheet, Chart& chart) { ChartFiller(sheet, chart).fill(); }

}  // namespace lockstep::timeline
