// One lane of bars for each shown client, and the database's value over time.
#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "scenario/actions.h"
#include "scenario/client_spec.h"
#include "scene/locks/lock_grid.h"
#include "scene/views/parts.h"
#include "scene/views/time_axis.h"
#include "trace/damage.h"
#include "trace/facts.h"
#include "trace/faults.h"
#include "trace/locks.h"
#include "trace/wait_cycle.h"

namespace lockstep::views {
namespace {

/// Whether the fault strikes this client, or a link that is named from it.
bool strikes_client(const scenario::Intervention& fault, const std::string& client) {
  switch (scenario::target_of(fault.action)) {
    case scenario::TargetKind::kGroup: {
      const std::vector<std::string> side = scenario::members_of(fault.target);
      return std::count(side.begin(), side.end(), client) > 0;
    }
    case scenario::TargetKind::kLink:
      return fault.target.starts_with(scenario::one_way_link(client, "")) ||
             fault.target.starts_with(scenario::two_way_link(client, ""));
    default: return fault.target == client;
  }
}

/// The label of the bar that lies on a client's lane from this action until its reverse. Empty if it has no bar.
i18n::Key fault_bar_label(scenario::Action action) {
  using scenario::Action;
  switch (action) {
    case Action::kPause: return "picture.paused";
    case Action::kHang: return "picture.hung";
    case Action::kCrash: return "picture.crashed";
    case Action::kCut: return "picture.cut";
    case Action::kPartition:  // counts as a cut
    case Action::kHold:       // has a lane of its own
    case Action::kResume:
    case Action::kFree:
    case Action::kRestart:
    case Action::kHeal:
    case Action::kLetGo:
    case Action::kRelease:
    case Action::kCancel:
    case Action::kSetRule:
    case Action::kExpire:
    case Action::kDeliver:
    case Action::kPromote:
    case Action::kJump:
    case Action::kAddClient:
    case Action::kForce: break;
  }
  return {};
}

/// What a lane shows of its client. Those that the step shows follow the client's own, in this order.
enum class LaneTopic : uint8_t { kClient, kJob, kConnection, kWrite };

/// In the lane's id. Except for the write, it is also the member of the client's row.
std::string_view lane_part(LaneTopic topic) {
  switch (topic) {
    case LaneTopic::kClient: break;
    case LaneTopic::kJob: return "works";
    case LaneTopic::kConnection: return "connection";
    case LaneTopic::kWrite: return "write";
  }
  return {};
}

/// Draws the lanes from the events up to the sheet's moment.
class TimelineView {
  using Action = scenario::Action;
  using Role = scene::Role;
  using Rect = scene::Rect;
  using EventKind = trace::EventKind;

 public:
  TimelineView(Sheet& sheet, float top_em, TimeUs end_us)
      : sheet_(sheet),
        u_(sheet.u),
        top_em_(top_em),
        end_us_(std::max<TimeUs>(1, end_us)),
        now_us_(std::min(end_us_, sheet.moment.snapshot.time_us)),
        left_(
            std::max(4.5F * u_, sheet.width(sheet.scenario().resource.label.in(sheet.look.language), sheet.bold) + u_)),
        scale_(TimeScale::even(0, end_us_, left_, sheet.look.size.w - left_ - 1.5F * u_)) {
    for (const std::string& client : shown_clients(sheet)) {
      for (const LaneTopic topic : {LaneTopic::kClient, LaneTopic::kJob, LaneTopic::kConnection, LaneTopic::kWrite}) {
        if (topic != LaneTopic::kClient && !sheet.shown.has(lane_pointer(client, topic))) continue;
        if (topic == LaneTopic::kJob && has_job_in_own_lane(client)) continue;
        clients_.push_back(client);
        topics_.push_back(topic);
      }
    }
    const size_t rows = clients_.size() + (sheet.shown.has_any("/resources/") ? 1 : 0);
    float above_axis_em = sheet.shown.has_any("/resources/") ? 16.9F : 18.0F;
    // Below two sliders, a tight layout gives the axis's height to the lanes.
    constexpr float kLeastPitchEm = 1.5F;
    const bool has_axis =
        !sheet.look.on_phone() || above_axis_em - lanes_em_ >= kLeastPitchEm * static_cast<float>(rows);
    if (!has_axis) above_axis_em = kFooterEm;
    constexpr float kPitchMaxEm = 3.4F;
    pitch_em_ = std::min(kPitchMaxEm, (above_axis_em - lanes_em_) / static_cast<float>(std::max<size_t>(1, rows)));
    // A few lanes stand in the middle.
    const float spare_em = (above_axis_em - lanes_em_ - pitch_em_ * static_cast<float>(rows)) / 2;
    top_em_ += spare_em;
    lanes_em_ += spare_em;
    if (has_axis) draw_axis(rows);
    for (int64_t index = 0; index <= sheet.moment.position; ++index) {
      const EventKind kind = sheet.moment.run.kind_at(index);
      if (kind == EventKind::kAcquired || kind == EventKind::kReleased || kind == EventKind::kLost ||
          kind == EventKind::kIntervened || kind == EventKind::kSessionExpired || kind == EventKind::kKeyChanged ||
          kind == EventKind::kCommitted)
        marks_.push_back(sheet.moment.run.event(index));
      if (kind == EventKind::kResourceRead) note_read(sheet.moment.run.event(index));
    }
    // A client holds the lock one event before it reports that.
    const int64_t next = sheet.moment.position + 1;
    if (next < sheet.moment.run.size() && sheet.moment.run.kind_at(next) == EventKind::kAcquired &&
        sheet.moment.run.time_at(next) <= now_us_)
      marks_.push_back(sheet.moment.run.event(next));
  }

  void draw() {
    draw_overlaps();
    for (size_t lane = 0; lane < clients_.size(); ++lane) {
      if (topics_[lane] == LaneTopic::kClient) {
        draw_lane(lane);
      } else {
        draw_field_lane(lane);
      }
    }
    for (const auto& [id, session] : sheet_.moment.snapshot.sessions) {
      if (sheet_.shown.has("/sessions/" + id)) draw_expiry(id, session);
    }
    draw_values();
  }

 private:
  static constexpr size_t kIconLanesMax = 4;  // With more, the bars stand too close for an icon beside them.
  static constexpr float kLeastBarEm = 0.8F;  // of a job that has just begun

  /// Once the picture is about damage: red behind the time in which several clients use the lock or run its job.
  void draw_overlaps() {
    if (!sheet_.shown.damages("/clients") || sheet_.shown.has_lock_grid || clients_.empty()) return;
    const bool has_jobs = std::count(topics_.begin(), topics_.end(), LaneTopic::kJob) > 1;
    const auto overlaps = [&](const trace::Snapshot& now) {
      const auto is_active = [&](const std::string& client) {
        const trace::ClientRow* row = trace::find(now.clients, client);
        if (row == nullptr || row->process == trace::Process::kCrashed) return false;
        return has_jobs ? row->works : trace::believes_to_hold(*row);
      };
      const std::vector<std::string> shown = shown_clients(sheet_);
      if (std::count_if(shown.begin(), shown.end(), is_active) < 2) return false;
      return trace::truth_of(now, sheet_.moment.run.lock_path()).holders.size() < 2;
    };
    std::vector<std::pair<TimeUs, TimeUs>> spans;
    trace::Cursor cursor(sheet_.moment.run);
    bool is_open = false;
    for (int64_t index = 0; index <= sheet_.moment.position; ++index) {
      cursor.seek(index);
      const bool was_open = std::exchange(is_open, overlaps(cursor.snapshot()));
      if (is_open && !was_open) spans.emplace_back(cursor.snapshot().time_us, now_us_);
      if (was_open && !is_open) spans.back().second = cursor.snapshot().time_us;
    }
    if (spans.empty()) return;
    sheet_.add(region_id(ThingKind::kOverlap), lane_rect(0, 0, end_us_), {}, [&](scene::Canvas& canvas) {
      for (const auto& [from_us, to_us] : spans) {
        Rect area = lane_rect(0, from_us, to_us);
        area.w = std::max(area.w, kLeastBarEm * u_);
        area.h = lane_rect(clients_.size() - 1, 0, 0).bottom() - area.y;
        canvas.box(area.inset(-0.2F * u_), kPlateRadiusEm * u_, ink_of(Role::kDangerWash),
                   {ink_of(Role::kDanger), kWireEm * u_});
      }
    });
  }

  std::string lane_pointer(const std::string& client, LaneTopic topic) const {
    if (topic == LaneTopic::kWrite) return "/links/" + scenario::one_way_link(client, sheet_.scenario().resource.id);
    return "/clients/" + client + "/" + std::string(lane_part(topic));
  }
  /// The lane of a client without a lock would otherwise be empty.
  bool has_job_in_own_lane(const std::string& client) const {
    return sheet_.shown.has(lane_pointer(client, LaneTopic::kJob)) && !traits_in(sheet_.moment.run, client).contends;
  }
  std::string job_words(const trace::ClientRow& row) const {
    return row.works ? sheet_.say("picture.client.working_brief") : "";
  }
  /// Only a read that a client computes its write from.
  void note_read(const trace::Event& read) {
    if (sheet_.shown.has("/resources/" + read.lane) && lowest_lane(read.data.peer) < clients_.size() &&
        scenario::spec_of(sheet_.scenario(), read.data.peer).job.sum == recipes::Sum::kByClient)
      reads_.push_back(read);
  }
  float x_of(TimeUs time_us) const { return scale_.x_of(time_us); }
  Rect lane_rect(size_t lane, TimeUs from_us, TimeUs to_us) const {
    constexpr float kBarEm = 1.8F;
    return sheet_.row(x_of(from_us), x_of(to_us) - x_of(from_us), lanes_em_ + pitch_em_ * static_cast<float>(lane),
                      std::min(kBarEm, pitch_em_ - 0.1F));
  }

  void draw_axis(size_t row) {
    const Rect all = lane_rect(row, 0, end_us_);
    // A value that does not fit into its bar is written between the last lane and the axis.
    const float y = all.bottom() + ((sheet_.shown.has_any("/resources/") ? 1.5F : 0.5F) - pitch_em_) * u_;
    sheet_.add(region_id(ThingKind::kTimeAxis), all, {"/time_us"},
               [&](scene::Canvas& canvas) { scale_.draw_axis(sheet_, canvas, y); });
  }

  /// Where the lines of expiries, and of writes from the lanes above, cross a lane.
  std::vector<float> crossings(size_t lane) const {
    std::vector<float> xs;
    for (const auto& [id, session] : sheet_.moment.snapshot.sessions) {
      if (session.life == trace::SessionLife::kExpired && sheet_.shown.has("/sessions/" + id))
        xs.push_back(x_of(session.expires_us));
    }
    for (const auto& [number, row] : sheet_.moment.snapshot.ledger) {
      if (sheet_.shown.has("/resources/" + row.resource) && lowest_lane(row.client) < lane)
        xs.push_back(x_of(row.time_us));
    }
    for (const trace::Event& read : reads_) {
      if (lowest_lane(read.data.peer) < lane) xs.push_back(x_of(read.time_us));
    }
    return xs;
  }

  /// `label`, moved as little as possible to where no line crosses it, between `left` and `right`.
  std::optional<Rect> uncrossed(size_t lane, Rect label, float left, float right) const {
    const float gap = 0.2F * u_;
    std::vector<float> walls = crossings(lane);
    std::erase_if(walls, [&](float x) { return x < left - gap || x > right + gap; });
    walls.insert(walls.end(), {left - gap, right + gap});
    std::sort(walls.begin(), walls.end());
    std::optional<Rect> best;
    for (size_t i = 1; i < walls.size() && left < right; ++i) {
      const float first = walls[i - 1] + gap;
      const float last = walls[i] - gap - label.w;
      if (last < first) continue;
      const float x = std::clamp(label.x, first, last);
      if (!best || std::abs(x - label.x) < std::abs(best->x - label.x)) best = Rect{x, label.y, label.w, label.h};
    }
    return best;
  }

  /// In the bar, or else above it if it warns. `free_x` is where the last label above the lane has ended.
  void label_state(scene::Canvas& canvas, size_t lane, Rect bar, const std::string& words, bool warns,
                   float& free_x) const {
    const float wide = sheet_.width(words, sheet_.small);
    const float x = bar.center().x - wide / 2;
    if (const std::optional<Rect> inside = uncrossed(lane, {x, bar.y, wide, bar.h}, bar.x, bar.right())) {
      canvas.text(*inside, words, centered(sheet_.small));
      return;
    }
    const std::optional<Rect> above = uncrossed(lane, {x, bar.y - u_, wide, 0.9F * u_}, std::max(free_x, bar.x - wide),
                                                std::min(bar.right() + wide, sheet_.look.size.w));
    if (!warns || !above) return;
    canvas.text(*above, words, centered(sheet_.small, ink_of(Role::kWarn)));
    free_x = above->right() + 0.5F * u_;
  }

  /// An outlined bar for each stretch in which `words_of` says the same of the client, unless that is nothing.
  void draw_states(scene::Canvas& canvas, size_t lane,
                   const std::function<std::string(const trace::ClientRow&)>& words_of) const {
    trace::Cursor cursor(sheet_.moment.run);
    std::string words;
    TimeUs since_us = 0;
    float free_x = left_;
    const auto change = [&](std::string next, TimeUs time_us) {
      if (next == words) return;
      Rect bar = lane_rect(lane, since_us, time_us).inset(0.05F * u_);
      if (topics_[lane] == LaneTopic::kJob && time_us == now_us_) bar.w = std::max(bar.w, kLeastBarEm * u_);
      if (!words.empty() && bar.w > 0) {
        const bool warns =
            topics_[lane] == LaneTopic::kConnection && words != sheet_.say("picture.connection.connected");
        canvas.box(bar, kPlateRadiusEm * u_, ink_of(warns ? Role::kWarnWash : Role::kCard),
                   {{warns ? Role::kWarn : Role::kIdentity, sheet_.identity(clients_[lane])}, kHairlineEm * u_});
        label_state(canvas, lane, bar, words, warns, free_x);
      }
      words = std::move(next);
      since_us = time_us;
    };
    for (int64_t index = 0; index <= sheet_.moment.position; ++index) {
      cursor.seek(index);
      const trace::ClientRow* row = trace::find(cursor.snapshot().clients, clients_[lane]);
      change(row == nullptr || row->process == trace::Process::kCrashed ? "" : words_of(*row),
             cursor.snapshot().time_us);
    }
    change({}, now_us_);
  }

  /// Below the client's own lane: when its job runs or its write is delayed, or the state of its connection.
  void draw_field_lane(size_t lane) {
    const std::string id = region_id(ThingKind::kLane, clients_[lane], lane_part(topics_[lane]));
    const bool is_job = topics_[lane] == LaneTopic::kJob;
    const Rect all = lane_rect(lane, 0, end_us_);
    sheet_.add(id, all, {lane_pointer(clients_[lane], topics_[lane])}, [&](scene::Canvas& canvas) {
      if (topics_[lane] == LaneTopic::kWrite) return draw_faults(canvas, lane, Action::kHold, "picture.lane.write");
      canvas.text({0, all.y, left_, all.h},
                  sheet_.say(is_job ? "picture.lane.job" : "picture.lane.state", clients_[lane]),
                  centered(sheet_.small, ink_of(Role::kTextDim)));
      draw_states(canvas, lane, [&](const trace::ClientRow& row) {
        return is_job ? job_words(row) : connection_words(row, sheet_.look.language);
      });
    });
  }

  /// What a running client does while it does not hold the lock.
  std::string idle_words(const trace::ClientRow& row, bool with_waits) const {
    if (row.process != trace::Process::kRunning) return {};
    if (row.belief == trace::Belief::kFollowing) return "v" + std::to_string(row.token);
    const bool waits = row.belief == trace::Belief::kWaiting || row.belief == trace::Belief::kAcquiring;
    return with_waits && waits ? sheet_.say("picture.client.waiting_brief") : "";
  }

  /// Calls `draw` for each span from an event that `begins` to the next that `ends`.
  void each_span(const std::function<bool(const trace::Event&)>& begins,
                 const std::function<bool(const trace::Event&)>& ends,
                 const std::function<void(const trace::Event&, TimeUs)>& draw) const {
    for (auto first = std::find_if(marks_.begin(), marks_.end(), begins); first != marks_.end();) {
      const auto last = std::find_if(first + 1, marks_.end(), ends);
      draw(*first, last == marks_.end() ? now_us_ : last->time_us);
      first = std::find_if(last, marks_.end(), begins);
    }
  }

  /// After the wait that the client has ended with, which may be too short for a label of its own.
  void label_giving_up(scene::Canvas& canvas, size_t lane) const {
    const trace::ClientRow* row = trace::find(sheet_.moment.snapshot.clients, clients_[lane]);
    if (row == nullptr || row->belief != trace::Belief::kTimedOut || row->process == trace::Process::kCrashed) return;
    const trace::Event end = sheet_.last_event(EventKind::kTimedOut,
                                               [&](const trace::Event& event) { return event.lane == clients_[lane]; });
    if (end.index == trace::kNoEvent) return;
    const std::string words = sheet_.say("picture.client.gave_up_brief");
    const Rect rest = lane_rect(lane, end.time_us, end_us_).inset(0.3F * u_);
    const Rect label = {rest.x, rest.y, sheet_.width(words, sheet_.small) + 0.2F * u_, rest.h};
    if (const std::optional<Rect> place = uncrossed(lane, label, rest.x, rest.right())) {
      canvas.box(*place, 0, ink_of(Role::kBackground));
      canvas.text(*place, words, centered(sheet_.small, ink_of(Role::kTextDim)));
    }
  }

  void draw_lane(size_t lane) {
    const std::string& client = clients_[lane];
    const Rect all = lane_rect(lane, 0, end_us_);
    const scene::Ink hue = {Role::kIdentity, sheet_.identity(client)};
    std::vector<std::string> pointers = {"/clients/" + client, "/clients", "/clients/" + client + "/waits_for"};
    if (has_job_in_own_lane(client)) pointers.push_back(lane_pointer(client, LaneTopic::kJob));
    sheet_.add(region_id(ThingKind::kLane, client), all, std::move(pointers), [&](scene::Canvas& canvas) {
      canvas.line({all.x, all.center().y}, {all.right(), all.center().y}, {ink_of(Role::kLine), kStrongOutlineEm * u_});
      draw_name(sheet_, canvas, {all.x - 2 * u_, all.center().y}, client);
      const bool with_waits = sheet_.shown.has("/clients/" + client + "/waits_for");
      if (with_waits || traits_in(sheet_.moment.run, client).follows)
        draw_states(canvas, lane, [&](const trace::ClientRow& row) { return idle_words(row, with_waits); });
      if (has_job_in_own_lane(client))
        draw_states(canvas, lane, [&](const trace::ClientRow& row) { return job_words(row); });
      if (with_waits) label_giving_up(canvas, lane);
      const auto is = [&](EventKind kind) {
        return [&client, kind](const trace::Event& event) { return event.kind == kind && event.lane == client; };
      };
      const auto lets_go = [&](const trace::Event& event) {
        const bool has_expired = event.kind == EventKind::kSessionExpired && event.data.peer == client;
        const bool is_by_other = event.kind == EventKind::kCommitted && event.data.what == "delete" &&
                                 event.data.peer != client && !sheet_.shown.has_lock_grid;
        if (event.kind == EventKind::kKeyChanged || is_by_other)
          return !trace::holds_in(
              trace::truth_of(sheet_.moment.run.snapshot(event.index), sheet_.moment.run.lock_path()), client);
        return has_expired || is(EventKind::kReleased)(event) || is(EventKind::kLost)(event);
      };
      std::vector<Rect> locks;
      bool is_first = true;  // A first hold is marked even before it has a length.
      const trace::ClientRow* row = trace::find(sheet_.moment.snapshot.clients, client);
      const auto completes = [&](const trace::Event& event) {
        const bool is_partial = row != nullptr && event.data.what == recipes::kOneOfSeveral &&
                                event.data.path != trace::locks_of(*row, {}).back();
        return is(EventKind::kAcquired)(event) && !is_partial;
      };
      each_span([&](const trace::Event& event) { return is(EventKind::kAcquired)(event) && !completes(event); },
                [&](const trace::Event& event) { return completes(event) || lets_go(event); },
                [&](const trace::Event& first, TimeUs to_us) { draw_partial_hold(canvas, lane, first, to_us); });
      each_span(completes, lets_go, [&](const trace::Event& first, TimeUs to_us) {
        const Rect bar = lane_rect(lane, first.time_us, to_us);
        canvas.box(bar, kPlateRadiusEm * u_, hue);
        if (bar.w > 1.3F * u_ || (first.time_us == now_us_ && is_first)) {
          locks.push_back({bar.x, bar.y, 1.3F * u_, bar.h});
        } else if (is_first && clients_.size() <= kIconLanesMax) {  // A plate would make the hold look longer.
          draw_lock(canvas, {bar.right() + 0.6F * u_, bar.center().y}, 0.9F * u_, hue);
        }
        is_first = false;
      });
      for (const scenario::ActionInfo& info : scenario::action_table()) {
        const i18n::Key label = fault_bar_label(info.action);
        if (!label.empty()) draw_faults(canvas, lane, info.action, label);
      }
      for (const Rect& plate : locks) {  // Last, because a fault may begin right after the grant.
        canvas.box(plate, kPlateRadiusEm * u_, hue);
        draw_lock(canvas, plate.center(), u_, {Role::kOnIdentity, hue.identity});
      }
    });
    erase_covered_labels(sheet_.picture.sprites.back().shapes);
  }

  /// A fault's bar may lie on the label of a wait.
  static void erase_covered_labels(std::vector<scene::Shape>& shapes) {
    for (auto shape = shapes.begin(); shape != shapes.end();) {
      const auto* text = std::get_if<scene::Text>(&*shape);
      const auto covers = [&](const scene::Shape& later) {
        const auto* box = std::get_if<scene::Box>(&later);
        return box != nullptr && box->fill.role == Role::kWarnWash && box->rect.contains(text->rect.center());
      };
      shape = text != nullptr && std::any_of(shape, shapes.end(), covers) ? shapes.erase(shape) : shape + 1;
    }
  }

  /// The time from a client's first lock until it has them all.
  void draw_partial_hold(scene::Canvas& canvas, size_t lane, const trace::Event& first, TimeUs to_us) const {
    const std::vector<trace::CircularWait> cycles = trace::circular_waits(sheet_.moment.snapshot);
    const bool is_stuck = to_us == now_us_ && std::any_of(cycles.begin(), cycles.end(),
                                                          [&](const auto& wait) { return wait.client == first.lane; });
    const int32_t identity = sheet_.identity(first.lane);
    const Rect bar = lane_rect(lane, first.time_us, to_us);
    canvas.box(bar, kPlateRadiusEm * u_, {is_stuck ? Role::kDangerWash : Role::kIdentityWash, identity},
               {{is_stuck ? Role::kDanger : Role::kIdentity, identity}, kStrongOutlineEm * u_});
    const std::string words = sheet_.say(is_stuck ? "picture.partial_hold.stuck" : "picture.partial_hold",
                                         locks::name_of(sheet_.scenario(), first.data.path));
    if (sheet_.width(words, sheet_.small) < bar.w) canvas.text(bar, words, centered(sheet_.small));
  }

  /// A bar from each such fault until its reverse. A partition counts as a cut, which any heal ends.
  void draw_faults(scene::Canvas& canvas, size_t lane, Action action, i18n::Key name) const {
    const std::string& client = clients_[lane];
    const auto begins = [&](const trace::Event& event) {
      const auto fault = trace::fault_of(event);
      if (!fault || !strikes_client(*fault, client)) return false;
      return fault->action == action || (fault->action == Action::kPartition && action == Action::kCut);
    };
    const auto ends = [&](const trace::Event& event) {
      const auto fault = trace::fault_of(event);
      if (!fault) return false;
      if (fault->action == Action::kCrash) return topics_[lane] == LaneTopic::kClient && fault->target == client;
      if (fault->action != scenario::info_of(action).reverse) return false;
      return action == Action::kCut || strikes_client(*fault, client);
    };
    each_span(begins, ends, [&](const trace::Event& first, TimeUs to_us) {
      Rect bar = lane_rect(lane, first.time_us, to_us).inset(0.15F * u_);
      const float high = std::min(bar.h, 1.4F * sheet_.small.px);  // A hold stays visible behind it.
      bar = {bar.x, bar.center().y - high / 2, bar.w, high};
      canvas.box({bar.x, bar.y, std::max(bar.w, 0.2F * u_), bar.h}, kPlateRadiusEm * u_, ink_of(Role::kWarnWash),
                 {ink_of(Role::kWarn), kStrongOutlineEm * u_});
      const std::string words = action == Action::kCut
                                    ? cut_words(sheet_, sheet_.moment.run.snapshot(first.index), client, {})
                                    : sheet_.say(name);
      const float wide = sheet_.width(words, sheet_.small);
      const Rect above = {bar.x, bar.y - 1.3F * u_, wide, u_};
      std::optional<Rect> place =
          uncrossed(lane, {bar.x, bar.y, wide, bar.h}, bar.x + 1.3F * u_, bar.right() - 0.3F * u_);
      if (!place)
        place = uncrossed(lane, above, bar.x - wide - u_, std::min(bar.right() + wide + u_, sheet_.look.size.w));
      canvas.text(place.value_or(above), words, {sheet_.small, ink_of(Role::kWarn)});
    });
  }

  void draw_expiry(const std::string& id, const trace::SessionRow& session) {
    const std::string words = sheet_.say("picture.session.expires", session.client);
    const float x = x_of(session.expires_us);
    const float wide = sheet_.width(words, sheet_.small);
    const Rect rect =
        sheet_.row(std::min(x - wide / 2, sheet_.look.size.w - wide - 0.5F * u_), wide, top_em_ - 0.3F, 1.2F);
    const float bottom = sheet_.shown.has_any("/resources/") || clients_.empty()
                             ? lane_rect(clients_.size(), 0, 0).y - 0.6F * u_
                             : lane_rect(clients_.size() - 1, 0, 0).bottom() + 0.3F * u_;
    sheet_.add(region_id(ThingKind::kSession, id), rect, {"/sessions/" + id}, [&](scene::Canvas& canvas) {
      if (session.life != trace::SessionLife::kExpired) return;
      canvas.line({x, rect.bottom()}, {x, bottom},
                  {ink_of(Role::kText), kStrongOutlineEm * u_, scene::LineStyle::kDashed});
      canvas.text(rect, words, centered(sheet_.small));
    });
  }

  /// Where its writes start; the number of lanes if it has none.
  size_t lowest_lane(const std::string& client) const {
    const auto last = std::find(clients_.rbegin(), clients_.rend(), client);
    return last == clients_.rend() ? clients_.size() : static_cast<size_t>(clients_.rend() - last - 1);
  }

  void draw_rejections(scene::Canvas& canvas, Rect strip) const {
    for (const auto& [number, row] : sheet_.moment.snapshot.ledger) {
      const auto lane = lowest_lane(row.client);
      if (row.accepted || lane == clients_.size()) continue;
      const scene::Point end = {x_of(row.time_us), strip.y - 0.45F * u_};
      canvas.line({end.x, lane_rect(lane, 0, 0).bottom()}, end,
                  {ink_of(Role::kWarn), kWireEm * u_, scene::LineStyle::kDashed});
      canvas.cross(end, 0.7F * u_, {ink_of(Role::kWarn), 0.16F * u_});
    }
  }

  /// Dotted, and upward, with a dot on the value that was read.
  void draw_reads(scene::Canvas& canvas, Rect strip) const {
    for (const trace::Event& read : reads_) {
      const scene::Ink hue = {Role::kIdentity, sheet_.identity(read.data.peer)};
      const scene::Point start = {x_of(read.time_us), strip.y};
      canvas.line(start, {start.x, lane_rect(lowest_lane(read.data.peer), 0, 0).bottom()},
                  {hue, kWireEm * u_, scene::LineStyle::kDotted}, 0.5F * u_);
      canvas.circle(start, 0.2F * u_, hue);
    }
  }

  void draw_values() {
    const scenario::ResourceSpec& spec = sheet_.scenario().resource;
    if (!sheet_.shown.has("/resources/" + spec.id)) return;
    const Rect all = lane_rect(clients_.size(), 0, end_us_);
    std::vector<trace::LedgerRow> writes(1);
    writes.front().value = spec.initial_value;
    // Red means damage: the harmful writes, and the value that remains.
    const bool harms = sheet_.shown.damages("/resources/" + spec.id);
    for (const auto& [number, row] : sheet_.moment.snapshot.ledger) {
      if (!row.accepted) continue;
      const int64_t before = writes.back().value;
      writes.push_back(row);
      writes.back().stale = harms && trace::damage_by(sheet_.moment.run, row);
      if (row.adds) writes.back().value += before;
    }
    writes.back().stale = harms && trace::is_damaged(sheet_.moment.run, sheet_.moment.position);
    sheet_.add(region_id(ThingKind::kResource, spec.id), all, {"/resources/" + spec.id}, [&](scene::Canvas& canvas) {
      draw_rejections(canvas, all);
      canvas.text({0.3F * u_, all.y, left_ - 0.6F * u_, all.h}, spec.label.in(sheet_.look.language),
                  centered(sheet_.bold, ink_of(Role::kTextDim)));
      float free_x = 0;  // below the strip, for values that do not fit into it
      for (size_t i = 0; i < writes.size(); ++i) {
        const trace::LedgerRow& write = writes[i];
        const Rect bar =
            lane_rect(clients_.size(), write.time_us, i + 1 < writes.size() ? writes[i + 1].time_us : end_us_);
        const auto lane = lowest_lane(write.client);
        const scene::Ink hue =
            write.stale ? ink_of(Role::kDanger) : scene::Ink{Role::kIdentity, sheet_.identity(write.client)};
        canvas.box(bar, 0.2F * u_, ink_of(write.stale ? Role::kDangerWash : Role::kCard),
                   {i == 0 ? ink_of(Role::kLine) : hue, kOutlineEm * u_});
        if (lane < clients_.size())
          canvas.line({bar.x, lane_rect(lane, 0, 0).bottom()}, {bar.x, bar.y}, {hue, kWireEm * u_}, 0.5F * u_);
        const std::string value = std::to_string(write.value);
        const float wide = sheet_.width(value, sheet_.bold) + 0.3F * u_;
        const Rect below = {std::max(free_x, bar.center().x - wide / 2), bar.bottom(), wide, 1.4F * u_};
        if (wide > bar.w) free_x = below.right();
        canvas.text(wide > bar.w ? below : bar, value,
                    centered(sheet_.bold, ink_of(write.stale ? Role::kDanger : Role::kText)));
      }
      draw_reads(canvas, all);
    });
  }

  Sheet& sheet_;
  const float u_;
  std::vector<std::string> clients_;  // one for each lane
  std::vector<LaneTopic> topics_;     // likewise
  float pitch_em_ = 0;
  float top_em_;
  // On a phone, the label of a session's expiry needs a row of its own.
  float lanes_em_ = top_em_ + (sheet_.look.on_phone() && sheet_.shown.has_any("/sessions/") ? 2.9F : 1.8F);
  const TimeUs end_us_;
  const TimeUs now_us_;
  const float left_;
  const TimeScale scale_;
  std::vector<trace::Event> marks_;
  std::vector<trace::Event> reads_;
};

}  // namespace

void draw_timeline_view(Sheet& sheet, float top_em, TimeUs end_us) { TimelineView(sheet, top_em, end_us).draw(); }

}  // namespace lockstep::views
