// One lane of bars for each shown client.
#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "scenario/actions.h"
#include "scene/locks/lock_grid.h"
#include "scene/views/history.h"
#include "scene/views/parts.h"
#include "scene/views/timeline_lanes.h"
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

/// Whether the client has asked for the lock, but is not in the queue because the network holds its request.
bool is_request_delayed(const std::string& client, const trace::Snapshot& now) {
  const trace::ClientRow& row = now.clients.at(client);
  const auto* link = trace::find(now.links, scenario::one_way_link(client, row.server));
  return row.belief == trace::Belief::kAcquiring && row.node.empty() && link != nullptr && link->held;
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
    case Action::kAcquire:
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

/// Draws the lanes from the events up to the sheet's moment.
class TimelineView {
  using Action = scenario::Action;
  using Role = scene::Role;
  using Rect = scene::Rect;
  using EventKind = trace::EventKind;

 public:
  TimelineView(Sheet& sheet, const TimelineLanes& lanes)
      : sheet_(sheet), lanes_(lanes), u_(sheet.u), history_(history_of(sheet.moment, shown_clients(sheet), 0)) {
    for (int64_t index = 0; index <= sheet.moment.position; ++index) {
      const EventKind kind = sheet.moment.run.kind_at(index);
      if (kind == EventKind::kAcquired || kind == EventKind::kReleased || kind == EventKind::kLost ||
          kind == EventKind::kIntervened || kind == EventKind::kSessionExpired || kind == EventKind::kKeyChanged ||
          kind == EventKind::kCommitted)
        marks_.push_back(sheet.moment.run.event(index));
    }
    // A client holds the lock one event before it reports that.
    const int64_t next = sheet.moment.position + 1;
    if (next < sheet.moment.run.size() && sheet.moment.run.kind_at(next) == EventKind::kAcquired &&
        sheet.moment.run.time_at(next) <= lanes_.now_us)
      marks_.push_back(sheet.moment.run.event(next));
  }

  void draw() {
    draw_overlaps();
    for (size_t lane = 0; lane < lanes_.clients.size(); ++lane) {
      if (lanes_.topics[lane] == LaneTopic::kClient) {
        draw_lane(lane);
      } else {
        draw_field_lane(lane);
      }
    }
    for (const auto& [id, session] : sheet_.moment.snapshot.sessions) {
      if (sheet_.shown.has("/sessions/" + id)) draw_expiry(id, session);
    }
  }

 private:
  /// A fault's fill lies below the client's holds, so that they stay visible. Its frame and label lie above them.
  enum class FaultLayer : uint8_t { kFill, kFrame, kBoth };

  static constexpr size_t kIconLanesMax = 4;  // With more, the bars stand too close for an icon beside them.
  static constexpr float kThickBarRatio = 1.5F;
  static constexpr float kLeastBarEm = 0.8F;  // of a job that has just begun

  /// Once the picture is about damage: red behind the time in which several clients use the lock or run its job.
  void draw_overlaps() {
    if (!sheet_.shown.damages("/clients") || sheet_.shown.has_lock_grid || lanes_.clients.empty()) return;
    const bool has_jobs = std::count(lanes_.topics.begin(), lanes_.topics.end(), LaneTopic::kJob) > 1;
    std::vector<Stretch<bool>> spans =
        history_of(sheet_.moment, shown_clients(sheet_), 0, has_jobs ? Overlap::kOfJobs : Overlap::kOfHolders).overlaps;
    std::erase_if(spans, [](const Stretch<bool>& span) { return !span.state; });
    if (spans.empty()) return;
    sheet_.add(region_id(ThingKind::kOverlap), lanes_.rect(0, 0, lanes_.end_us), {}, [&](scene::Canvas& canvas) {
      for (const Stretch<bool>& span : spans) {
        Rect area = lanes_.rect(0, span.from_us, span.to_us);
        area.w = std::max(area.w, kLeastBarEm * u_);
        area.h = lanes_.rect(lanes_.clients.size() - 1, 0, 0).bottom() - area.y;
        canvas.box(area.inset(-0.2F * u_), kPlateRadiusEm * u_, ink_of(Role::kDangerWash),
                   {ink_of(Role::kDanger), kWireEm * u_});
      }
    });
  }

  std::string job_words(const trace::ClientRow& row) const {
    return row.works ? sheet_.say("picture.client.working_brief") : "";
  }
  /// In the bar, or else above it if it warns. `free_x` is where the last label above the lane has ended.
  void label_state(scene::Canvas& canvas, size_t lane, Rect bar, const std::string& words, bool warns,
                   float& free_x) const {
    const float wide = sheet_.width(words, sheet_.small);
    const float x = bar.center().x - wide / 2;
    if (const std::optional<Rect> inside = lanes_.uncrossed(lane, {x, bar.y, wide, bar.h}, bar.x, bar.right())) {
      canvas.text(*inside, words, centered(sheet_.small));
      return;
    }
    const std::optional<Rect> above =
        lanes_.uncrossed(lane, {x, bar.y - u_, wide, 0.9F * u_}, std::max(free_x, bar.x - wide),
                         std::min(bar.right() + wide, lanes_.area.right()));
    if (!warns || !above || !lanes_.has_labels_above()) return;
    canvas.text(*above, words, centered(sheet_.small, ink_of(Role::kWarn)));
    free_x = above->right() + 0.5F * u_;
  }

  bool ends_canceled_job(int64_t index, const std::string& client) const {
    const trace::Trace& run = sheet_.moment.run;
    return run.kind_at(index) == EventKind::kDeadline && run.lane_at(index) == client &&
           run.event(index).data.what == recipes::name_of(recipes::DeadlineId::kWorkStopped);
  }

  /// An outlined bar for each stretch in which `words_of` says the same of the client, unless that is nothing.
  void draw_states(scene::Canvas& canvas, size_t lane,
                   const std::function<std::string(const trace::ClientRow&, const trace::Snapshot&)>& words_of) const {
    trace::Cursor cursor(sheet_.moment.run);
    std::string words;
    TimeUs since_us = 0;
    float free_x = lanes_.left;
    const auto change = [&](std::string next, TimeUs time_us) {
      if (next == words) return;
      Rect bar = lanes_.rect(lane, since_us, time_us).inset(0.05F * u_);
      if (lanes_.topics[lane] == LaneTopic::kJob && time_us == lanes_.now_us) {
        // A job that has just begun needs some width, and one that still runs must be seen to overlap it.
        const bool overlaps = bar.w > kLeastBarEm * u_ && sheet_.shown.damages("/clients");
        bar.w = overlaps ? bar.w + kLeastBarEm * u_ : std::max(bar.w, kLeastBarEm * u_);
        bar.w = std::min(bar.w, std::max(kLeastBarEm * u_, lanes_.x_of(lanes_.end_us) - bar.x));
      }
      if (!words.empty() && bar.w > 0) {
        const bool warns =
            lanes_.topics[lane] == LaneTopic::kConnection && words != sheet_.say("picture.connection.connected");
        const bool is_fault = warns || words == sheet_.say("picture.client.request_in_flight");
        canvas.box(
            bar, kPlateRadiusEm * u_, ink_of(is_fault ? Role::kWarnWash : Role::kCard),
            {{is_fault ? Role::kWarn : Role::kIdentity, sheet_.identity(lanes_.clients[lane])}, kHairlineEm * u_});
        label_state(canvas, lane, bar, words, warns, free_x);
      }
      words = std::move(next);
      since_us = time_us;
    };
    for (int64_t index = 0; index <= sheet_.moment.position; ++index) {
      cursor.seek(index);
      // The next job may start in the same event, and needs a bar of its own.
      if (lanes_.topics[lane] == LaneTopic::kJob && ends_canceled_job(index, lanes_.clients[lane]))
        change({}, cursor.snapshot().time_us);
      const trace::ClientRow* row = trace::find(cursor.snapshot().clients, lanes_.clients[lane]);
      change(row == nullptr || row->process == trace::Process::kCrashed ? "" : words_of(*row, cursor.snapshot()),
             cursor.snapshot().time_us);
    }
    change({}, lanes_.now_us);
  }

  /// Below the client's own lane: when its job runs or its write is delayed, or the state of its connection.
  void draw_field_lane(size_t lane) {
    const std::string id = region_id(ThingKind::kLane, lanes_.clients[lane], lane_part(lanes_.topics[lane]));
    const bool is_job = lanes_.topics[lane] == LaneTopic::kJob;
    const Rect all = lanes_.rect(lane, 0, lanes_.end_us);
    sheet_.add(id, all, {lanes_.pointer(lanes_.clients[lane], lanes_.topics[lane])}, [&](scene::Canvas& canvas) {
      if (lanes_.topics[lane] == LaneTopic::kWrite)
        return draw_faults(canvas, lane, Action::kHold, "picture.lane.write", FaultLayer::kBoth);
      canvas.text({lanes_.area.x, all.y, lanes_.left - lanes_.area.x, all.h},
                  sheet_.say(is_job ? "picture.lane.job" : "picture.lane.state", sheet_.name_of(lanes_.clients[lane])),
                  {sheet_.small, ink_of(Role::kTextDim)});
      draw_states(canvas, lane, [&](const trace::ClientRow& row, const trace::Snapshot& /*then*/) {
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
      draw(*first, last == marks_.end() ? lanes_.now_us : last->time_us);
      first = std::find_if(last, marks_.end(), begins);
    }
  }

  /// After the wait that the client has ended with, which may be too short for a label of its own.
  void label_giving_up(scene::Canvas& canvas, size_t lane) const {
    const trace::ClientRow* row = trace::find(sheet_.moment.snapshot.clients, lanes_.clients[lane]);
    if (row == nullptr || row->belief != trace::Belief::kTimedOut || row->process == trace::Process::kCrashed) return;
    const trace::Event end = sheet_.last_event(
        EventKind::kTimedOut, [&](const trace::Event& event) { return event.lane == lanes_.clients[lane]; });
    if (end.index == trace::kNoEvent) return;
    const std::string words = sheet_.say("picture.client.gave_up_brief");
    const Rect rest = lanes_.rect(lane, end.time_us, lanes_.end_us).inset(0.3F * u_);
    const Rect label = {rest.x, rest.y, sheet_.width(words, sheet_.small) + 0.2F * u_, rest.h};
    if (const std::optional<Rect> place = lanes_.uncrossed(lane, label, rest.x, rest.right())) {
      canvas.box(*place, 0, ink_of(Role::kBackground));
      canvas.text(*place, words, centered(sheet_.small, ink_of(Role::kTextDim)));
    }
  }

  void draw_lane(size_t lane) {
    const std::string& client = lanes_.clients[lane];
    const Rect all = lanes_.rect(lane, 0, lanes_.end_us);
    const scene::Ink hue = {Role::kIdentity, sheet_.identity(client)};
    std::vector<std::string> pointers = {"/clients/" + client, "/clients", "/clients/" + client + "/waits_for"};
    if (lanes_.has_job_in_own_lane(client)) pointers.push_back(lanes_.pointer(client, LaneTopic::kJob));
    sheet_.add(region_id(ThingKind::kLane, client), all, std::move(pointers), [&](scene::Canvas& canvas) {
      canvas.line({all.x, all.center().y}, {all.right(), all.center().y}, {ink_of(Role::kLine), kStrongOutlineEm * u_});
      const bool with_waits = sheet_.shown.has("/clients/" + client + "/waits_for");
      if (with_waits || traits_in(sheet_.moment.run, client).follows)
        draw_states(canvas, lane, [&](const trace::ClientRow& row, const trace::Snapshot& then) {
          return with_waits && is_request_delayed(client, then) ? sheet_.say("picture.client.request_in_flight")
                                                                : idle_words(row, with_waits);
        });
      if (lanes_.has_job_in_own_lane(client))
        draw_states(canvas, lane,
                    [&](const trace::ClientRow& row, const trace::Snapshot& /*then*/) { return job_words(row); });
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
      draw_fault_bars(canvas, lane, FaultLayer::kFill);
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
      const auto draw_hold = [&](TimeUs from_us, TimeUs to_us) {
        const Rect bar = lanes_.rect(lane, from_us, to_us);
        canvas.box(bar, kPlateRadiusEm * u_, hue);
        if (bar.w > 1.3F * u_ || (from_us == lanes_.now_us && is_first) || (to_us == lanes_.now_us && !is_first)) {
          locks.push_back({bar.x, bar.y, 1.3F * u_, bar.h});
        } else if (is_first && lanes_.clients.size() <= kIconLanesMax) {  // A plate would make the hold look longer.
          draw_lock(canvas, {bar.right() + 0.6F * u_, bar.center().y}, 0.9F * u_, hue);
        }
        is_first = false;
      };
      if (sheet_.shown.has_lock_grid) {
        each_span(completes, lets_go,
                  [&](const trace::Event& first, TimeUs to_us) { draw_hold(first.time_us, to_us); });
      } else {
        // As in the history strip, a solid bar is what the client thinks, and a pale one is what is true.
        draw_true_holds(canvas, lane);
        for (const Stretch<Thought>& stretch : history_.clients.at(client).thoughts) {
          if (stretch.state != Thought::kHolds) continue;
          const TimeUs to_us = std::min(stretch.to_us, lanes_.now_us);
          if (is_without_lock(client, stretch)) {
            draw_hold_without_lock(canvas, lane, stretch.from_us, to_us);
          } else {
            draw_hold(stretch.from_us, to_us);
          }
        }
      }
      draw_fault_bars(canvas, lane, FaultLayer::kFrame);
      for (const Rect& plate : locks) {  // Last, because a fault may begin right after the grant.
        canvas.box(plate, kPlateRadiusEm * u_, hue);
        draw_lock(canvas, plate.center(), u_, {Role::kOnIdentity, hue.identity});
      }
    });
    erase_covered_labels(sheet_.picture.sprites.back().shapes);
    const Plate name = {.id = region_id(ThingKind::kLane, client),
                        .pointers = {"/clients/" + client},
                        .lines = {{name_span(sheet_, client, Type::kBold)}}};
    draw_plates(sheet_, {name}, {lanes_.area.x, all.y, lanes_.left - lanes_.area.x, all.h});
  }

  /// Whether another client had the lock when this hold began, and this client has not had it at all.
  bool is_without_lock(const std::string& client, const Stretch<Thought>& hold) const {
    const auto has_held = [&](const auto& held) {
      return held.from_us <= hold.to_us && std::count(held.state.begin(), held.state.end(), client) > 0;
    };
    const auto holds_at_start = [&](const auto& held) {
      return !held.state.empty() && held.from_us <= hold.from_us && hold.from_us <= held.to_us;
    };
    return std::any_of(history_.holders.begin(), history_.holders.end(), holds_at_start) &&
           std::none_of(history_.holders.begin(), history_.holders.end(), has_held);
  }

  /// It has words in place of the padlock.
  void draw_hold_without_lock(scene::Canvas& canvas, size_t lane, TimeUs from_us, TimeUs to_us) const {
    const int32_t identity = sheet_.identity(lanes_.clients[lane]);
    Rect bar = lanes_.rect(lane, from_us, to_us);
    if (to_us == lanes_.now_us) bar.w = std::max(bar.w, kLeastBarEm * u_);
    canvas.box(bar, kPlateRadiusEm * u_, {Role::kIdentity, identity});
    const std::string words = sheet_.say("picture.lane.without_lock");
    const Rect label = {bar.x, bar.y, sheet_.width(words, sheet_.small), bar.h};
    if (const std::optional<Rect> place = lanes_.uncrossed(lane, label, bar.x + 0.4F * u_, bar.right()))
      canvas.text(*place, words, centered(sheet_.small, {Role::kOnIdentity, identity}));
  }

  void draw_true_holds(scene::Canvas& canvas, size_t lane) const {
    const std::string& client = lanes_.clients[lane];
    const int32_t identity = sheet_.identity(client);
    for (const auto& stretch : history_.holders) {
      const Rect bar = lanes_.rect(lane, stretch.from_us, std::min(stretch.to_us, lanes_.now_us));
      // Every holder learns of its lock a moment late.
      if (std::count(stretch.state.begin(), stretch.state.end(), client) == 0 || bar.w < kLeastBarEm * u_) continue;
      canvas.box(bar, kPlateRadiusEm * u_, {Role::kIdentityWash, identity},
                 {{Role::kIdentity, identity}, kHairlineEm * u_});
    }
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
    const bool is_stuck = to_us == lanes_.now_us && std::any_of(cycles.begin(), cycles.end(), [&](const auto& wait) {
                            return wait.client == first.lane;
                          });
    const int32_t identity = sheet_.identity(first.lane);
    const Rect bar = lanes_.rect(lane, first.time_us, to_us);
    canvas.box(bar, kPlateRadiusEm * u_, {is_stuck ? Role::kDangerWash : Role::kIdentityWash, identity},
               {{is_stuck ? Role::kDanger : Role::kIdentity, identity}, kStrongOutlineEm * u_});
    const std::string words = sheet_.say(is_stuck ? "picture.partial_hold.stuck" : "picture.partial_hold",
                                         locks::name_of(sheet_.scenario(), first.data.path));
    if (sheet_.width(words, sheet_.small) < bar.w) canvas.text(bar, words, centered(sheet_.small));
  }

  void draw_fault_bars(scene::Canvas& canvas, size_t lane, FaultLayer layer) const {
    for (const scenario::ActionInfo& info : scenario::action_table()) {
      const i18n::Key label = fault_bar_label(info.action);
      if (!label.empty()) draw_faults(canvas, lane, info.action, label, layer);
    }
  }

  /// A bar from each such fault until its reverse. A partition counts as a cut, which any heal ends.
  void draw_faults(scene::Canvas& canvas, size_t lane, Action action, i18n::Key name, FaultLayer layer) const {
    const std::string& client = lanes_.clients[lane];
    const auto begins = [&](const trace::Event& event) {
      const auto fault = trace::fault_of(event);
      if (!fault || !strikes_client(*fault, client)) return false;
      return fault->action == action || (fault->action == Action::kPartition && action == Action::kCut);
    };
    const auto ends = [&](const trace::Event& event) {
      const auto fault = trace::fault_of(event);
      if (!fault) return false;
      if (fault->action == Action::kCrash) return lanes_.topics[lane] == LaneTopic::kClient && fault->target == client;
      if (fault->action != scenario::info_of(action).reverse) return false;
      return action == Action::kCut || strikes_client(*fault, client);
    };
    float free_x = 0;  // above the lane
    each_span(begins, ends, [&](const trace::Event& first, TimeUs to_us) {
      Rect bar = lanes_.rect(lane, first.time_us, to_us).inset(0.15F * u_);
      const float high = std::min(bar.h, 1.4F * sheet_.small.px);
      bar = {bar.x, bar.center().y - high / 2, bar.w, high};
      const Rect band = {bar.x, bar.y, std::max(bar.w, 0.2F * u_), bar.h};
      // A thick bar stays visible around the fault.
      if (layer != FaultLayer::kFrame || lanes_.rect(lane, 0, 0).h > kThickBarRatio * band.h)
        canvas.box(band, kPlateRadiusEm * u_, ink_of(Role::kWarnWash));
      if (layer == FaultLayer::kFill) return;
      const std::string words = action == Action::kCut
                                    ? cut_words(sheet_, sheet_.moment.run.snapshot(first.index), client, {})
                                    : sheet_.say(name);
      const float wide = sheet_.width(words, sheet_.small);
      const Rect whole = lanes_.rect(lane, 0, 0);
      const Rect above = {bar.x, whole.y - 1.15F * u_, wide, u_};
      std::optional<Rect> place =
          lanes_.uncrossed(lane, {bar.x, bar.y, wide, bar.h}, bar.x + 1.3F * u_, bar.right() - 0.3F * u_);
      if (place) canvas.box({place->x - 0.2F * u_, bar.y, wide + 0.4F * u_, bar.h}, 0.2F * u_, ink_of(Role::kWarnWash));
      canvas.box(band, kPlateRadiusEm * u_, {Role::kWarn, 0, 0}, {ink_of(Role::kWarn), kStrongOutlineEm * u_});
      if (!place) {
        if (!lanes_.has_labels_above()) return;
        const float right = std::min(bar.right() + wide + u_, lanes_.area.right());
        place = lanes_.uncrossed(lane, above, bar.x - wide - u_, right).value_or(above);
        if (place->x < free_x) return;  // The label of the fault before says the same.
        free_x = place->right();
      }
      canvas.text(*place, words, {sheet_.small, ink_of(Role::kWarn)});
    });
  }

  void draw_expiry(const std::string& id, const trace::SessionRow& session) {
    const std::string words = sheet_.say("picture.session.expires", session.client);
    const float x = lanes_.x_of(session.expires_us);
    const float wide = sheet_.width(words, sheet_.small);
    const Rect rect = {std::max(lanes_.area.x, std::min(x - wide / 2, lanes_.area.right() - wide)),
                       lanes_.top - 2.6F * u_, wide, 1.2F * u_};
    const float bottom = sheet_.shown.has_any("/resources/") || lanes_.clients.empty()
                             ? lanes_.rect(lanes_.clients.size(), 0, 0).y - 0.6F * u_
                             : lanes_.rect(lanes_.clients.size() - 1, 0, 0).bottom() + 0.3F * u_;
    sheet_.add(region_id(ThingKind::kSession, id), rect, {"/sessions/" + id}, [&](scene::Canvas& canvas) {
      if (session.life != trace::SessionLife::kExpired) return;
      canvas.line({x, rect.bottom()}, {x, bottom},
                  {ink_of(Role::kText), kStrongOutlineEm * u_, scene::LineStyle::kDashed});
      canvas.text(rect, words, centered(sheet_.small));
    });
  }

  Sheet& sheet_;
  const TimelineLanes& lanes_;
  const float u_;
  const History history_;
  std::vector<trace::Event> marks_;
};

}  // namespace

Band timeline_band(TimeUs end_us) {
  const auto height = [end_us](const Sheet& sheet, float width) {
    return TimelineLanes(sheet, {0, 0, width, 0}, end_us).height();
  };
  const auto draw = [end_us](Sheet& sheet, scene::Rect area) {
    const TimelineLanes lanes(sheet, area, end_us);
    lanes.add_axis(sheet);
    TimelineView(sheet, lanes).draw();
    add_timeline_values(sheet, lanes);
  };
  return {"timeline", height, draw};
}

}  // namespace lockstep::views
