// The compact timeline below the stage. It ends at the present.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "scene/views/content.h"
#include "scene/views/history.h"
#include "scene/views/parts.h"
#include "scene/views/time_axis.h"
#include "trace/summary/harm_words.h"

namespace lockstep::views {
namespace {

constexpr size_t kStripRowsMax = 5;
constexpr float kAxisEm = 1.5F;
constexpr ByDensity kStripPitchEm = {1.35F, 1.2F, 1.2F};

class HistoryStrip {
  using Role = scene::Role;
  using Rect = scene::Rect;

 public:
  HistoryStrip(const Sheet& sheet, scene::Canvas& canvas, Rect rect)
      : sheet_(sheet),
        canvas_(canvas),
        rect_(rect),
        u_(sheet.u),
        history_(history_of(sheet.moment, shown_clients(sheet), first_time(sheet))),
        has_values_(sheet.shown.has_any("/resources/")) {
    choose_lanes();
    const auto rows = static_cast<float>(lanes_.size() + (has_values_ ? 2 : 1));
    pitch_ = (rect.h - kAxisEm * u_) / rows;
    float names = sheet.width(service_name(), sheet.small);
    if (has_values_) names = std::max(names, sheet.width(value_name(), sheet.small));
    for (const std::string& client : lanes_) names = std::max(names, sheet.width(lane_name(client), sheet.small));
    // The lanes of a run that plays on change, and its axis must not move with their names.
    if (sheet.shown.is_steady) {
      for (const auto* clients : {&sheet.shown.cast, &sheet.shown.folded}) {
        for (const std::string& client : *clients) names = std::max(names, sheet.width(lane_name(client), sheet.small));
      }
    }
    left_ = rect.x + names + 0.5F * u_;
    scale_ = time_scale(axis().w);
  }

  /// It has no height.
  Rect axis() const {
    const auto rows = static_cast<float>(lanes_.size() + (has_values_ ? 1 : 0));
    return {left_, rect_.y + pitch_ * rows + bar_height() + 0.3F * u_, rect_.right() - left_ - kAfterNowEm * u_, 0};
  }

  /// Each with its client.
  std::vector<std::pair<std::string, Rect>> fault_bars() const {
    std::vector<std::pair<std::string, Rect>> bars;
    for (size_t row = 0; row < lanes_.size(); ++row) {
      for (const auto& stretch : history_.clients.at(lanes_[row]).faults) {
        if (!stretch.state.empty()) bars.emplace_back(lanes_[row], row_rect(row, stretch.from_us, stretch.to_us));
      }
    }
    return bars;
  }

  void draw() {
    draw_overlaps();
    for (size_t row = 0; row < lanes_.size(); ++row) draw_name(row, lane_name(lanes_[row]));
    draw_name(lanes_.size(), service_name());
    if (has_values_) draw_name(value_row(), value_name());
    for (size_t row = 0; row < lanes_.size(); ++row) draw_lane(row);
    draw_holders();
    if (has_values_) draw_values();
    if (has_values_) draw_writes();
    label_overlap();
    const float bottom = axis().y;
    scale_.draw_axis(sheet_, canvas_, bottom);
    const float now = scale_.x_of(history_.now_us);
    canvas_.line({now, rect_.y}, {now, bottom}, {ink_of(Role::kText), kOutlineEm * u_});
  }

 private:
  static constexpr float kAfterNowEm = 2.4F;  // for the present value
  static constexpr float kLockEm = 1.2F;
  static constexpr TimeUs kLeastSpanUs = 10 * kSecond;
  static constexpr int kLabelsMax = 12;

  static TimeUs first_time(const Sheet& sheet) {
    if (!sheet.shown.is_steady) return 0;
    return std::max<TimeUs>(0, sheet.moment.snapshot.time_us - kSteadySpanUs);
  }

  float bar_height() const { return std::min(pitch_ - 0.08F * u_, 1.15F * u_); }

  /// A lesson's pause may be a hundred times as long as the writes that matter.
  TimeScale time_scale(float width) const {
    if (sheet_.shown.scrub) return TimeScale::scrubbed(*sheet_.shown.scrub, left_, width);
    if (sheet_.shown.is_steady)
      return TimeScale::even(history_.from_us, std::max(kLeastSpanUs, history_.now_us), left_, width);
    if (history_.writes.empty() || !has_values_)
      return TimeScale::even(0, std::max(2 * kSecond, history_.now_us), left_, width);
    std::vector<TimeUs> times = {history_.from_us, history_.now_us};
    for (const auto& stretch : history_.holders) times.push_back(stretch.from_us);
    for (const HistoryWrite& write : history_.writes) times.push_back(write.time_us);
    for (const auto& [client, own] : history_.clients) {
      for (const auto& stretch : own.faults) times.push_back(stretch.from_us);
    }
    std::vector<TimeUs> labelled;  // A value or a holder that lasts only a moment must still be named.
    for (size_t index = 1; index < history_.values.size(); ++index) labelled.push_back(history_.values[index].from_us);
    for (const auto& stretch : history_.holders) {
      if (!stretch.state.empty()) labelled.push_back(stretch.from_us);
    }
    return TimeScale::condensed(std::move(times), left_, width, labelled);
  }

  bool has_fault(const std::string& client) const {
    const auto& faults = history_.clients.at(client).faults;
    return std::any_of(faults.begin(), faults.end(), [](const auto& stretch) { return !stretch.state.empty(); });
  }

  /// If not all clients fit, those with a fault come first, and then those that have held the lock last.
  void choose_lanes() {
    const size_t room = kStripRowsMax - (has_values_ ? 2 : 1);
    lanes_ = shown_clients(sheet_);
    // The cards of a folded queue change places, and the lanes must not.
    std::stable_sort(lanes_.begin(), lanes_.end(), [&](const auto& one, const auto& other) {
      return Sheet::identity_of(sheet_.moment.run, one) < Sheet::identity_of(sheet_.moment.run, other);
    });
    const auto interest = [&](const std::string& client) {
      const ClientHistory& own = history_.clients.at(client);
      TimeUs held_us = -1;
      for (const auto& stretch : own.thoughts) held_us = stretch.state == Thought::kHolds ? stretch.to_us : held_us;
      return std::pair(has_fault(client), held_us);
    };
    while (lanes_.size() > room) {
      const auto least = std::min_element(lanes_.rbegin(), lanes_.rend(), [&](const auto& one, const auto& other) {
        return interest(one) < interest(other);
      });
      lanes_.erase(std::next(least).base());
    }
  }

  std::string lane_name(const std::string& client) const {
    return sheet_.say("picture.history.thinks", sheet_.name_of(client));
  }
  /// A lesson that does not show the lock service may be about another one.
  std::string service_name() const {
    if (sheet_.shown.terms || sheet_.picture.find(kZooKeeperSprite) == nullptr)
      return sheet_.say("picture.node.holder");
    return uses_redis(sheet_.moment.snapshot) ? "Redis" : "ZooKeeper";
  }
  std::string value_name() const {
    const std::string& label = sheet_.scenario().resource.label.in(sheet_.look.language);
    return label.empty() ? sheet_.say("picture.database") : label;
  }
  size_t value_row() const { return lanes_.size() + 1; }
  size_t row_of(const std::string& client) const {
    return static_cast<size_t>(std::find(lanes_.begin(), lanes_.end(), client) - lanes_.begin());
  }

  Rect row_rect(size_t row, TimeUs from_us, TimeUs to_us) const {
    const float x = scale_.x_of(from_us);
    return {x, rect_.y + pitch_ * static_cast<float>(row), std::max(0.15F * u_, scale_.x_of(to_us) - x), bar_height()};
  }

  void draw_name(size_t row, const std::string& name) {
    const Rect line = row_rect(row, 0, 0);
    --labels_left_;
    canvas_.text({rect_.x, line.y, left_ - rect_.x - 0.5F * u_, line.h}, name,
                 {sheet_.small, ink_of(Role::kTextDim), scene::Align::kRight});
  }

  /// In the widest part of the bar that no write crosses and that has none of `walls`. False if it does not fit there.
  bool label_bar(size_t row, Rect bar, const std::string& words, scene::Ink ink, bool has_plate = false,
                 std::vector<float> walls = {}) {
    std::erase_if(walls, [&](float x) { return x <= bar.x || x >= bar.right(); });
    walls.push_back(bar.x);
    for (const HistoryWrite& write : history_.writes) {
      const float x = scale_.x_of(write.time_us);
      if (has_values_ && row_of(write.client) < row && row < value_row() && x > bar.x && x < bar.right())
        walls.push_back(x);
    }
    walls.push_back(bar.right());
    std::sort(walls.begin(), walls.end());
    Rect widest = {};
    for (size_t index = 1; index < walls.size(); ++index) {
      if (walls[index] - walls[index - 1] > widest.w)
        widest = {walls[index - 1], bar.y, walls[index] - walls[index - 1], bar.h};
    }
    if (labels_left_ <= 0 || sheet_.width(words, sheet_.small) + 0.4F * u_ > widest.w) return false;
    --labels_left_;
    const float wide = sheet_.width(words, sheet_.small) + 0.4F * u_;
    if (has_plate) canvas_.box({widest.center().x - wide / 2, bar.y, wide, bar.h}, 0.2F * u_, ink_of(Role::kWarnWash));
    canvas_.text(widest, words, centered(sheet_.small, ink));
    return true;
  }

  /// The label hides neither a lock nor the moment at which the client changes its mind. That of a short fault
  /// follows it, if nothing else happens there.
  void label_fault(size_t row, const Stretch<i18n::Key>& fault) {
    const ClientHistory& own = history_.clients.at(lanes_[row]);
    const Rect bar = row_rect(row, fault.from_us, fault.to_us);
    std::vector<float> locks;
    std::vector<float> walls;
    TimeUs free_until_us = history_.now_us;
    for (const auto& stretch : own.thoughts) {
      if (stretch.state != Thought::kHolds) continue;
      const float x = scale_.x_of(stretch.from_us);
      locks.insert(locks.end(), {x, x + kLockEm * u_});
      walls.insert(walls.end(), {x, x + kLockEm * u_, scale_.x_of(stretch.to_us)});
      if (stretch.to_us > fault.to_us) free_until_us = std::min(free_until_us, stretch.from_us);
    }
    for (const auto& later : own.faults) {
      if (!later.state.empty() && later.from_us >= fault.to_us) free_until_us = std::min(free_until_us, later.from_us);
    }
    const std::string words = sheet_.say(fault.state);
    const scene::Ink ink = ink_of(Role::kWarn);
    if (label_bar(row, bar, words, ink, true, walls) || label_bar(row, bar, words, ink, true, locks)) return;
    const Rect after = {bar.right() + 0.1F * u_, bar.y, sheet_.width(words, sheet_.small) + 0.5F * u_, bar.h};
    if (free_until_us > fault.to_us && after.right() < scale_.x_of(free_until_us))
      label_bar(row, after, words, ink, true);
  }

  bool holds_at(const std::string& client, TimeUs time_us) const {
    const auto& thoughts = history_.clients.at(client).thoughts;
    return std::any_of(thoughts.begin(), thoughts.end(), [&](const auto& one) {
      return one.state == Thought::kHolds && one.from_us <= time_us && time_us <= one.to_us;
    });
  }

  void draw_overlaps() {
    for (const auto& stretch : history_.overlaps) {
      if (!stretch.state) continue;
      std::vector<size_t> rows;
      for (size_t row = 0; row < lanes_.size(); ++row) {
        if (holds_at(lanes_[row], stretch.from_us)) rows.push_back(row);
      }
      // Neighboring lanes share a box, and a lane between two of them stays outside.
      for (size_t first = 0; first < rows.size();) {
        size_t end = first + 1;
        while (end < rows.size() && rows[end] == rows[end - 1] + 1) ++end;
        Rect area = row_rect(rows[first], stretch.from_us, stretch.to_us);
        area.h = row_rect(rows[end - 1], 0, 0).bottom() - area.y;
        canvas_.box(area.inset(-0.2F * u_), 0.25F * u_, ink_of(Role::kDangerFill),
                    {ink_of(Role::kDanger), kWireEm * u_});
        first = end;
      }
    }
  }

  /// Names the latest overlap, in the bar of the client whose grant began it.
  void label_overlap() {
    const auto overlap = std::find_if(history_.overlaps.rbegin(), history_.overlaps.rend(),
                                      [](const auto& stretch) { return stretch.state; });
    if (overlap == history_.overlaps.rend()) return;
    for (size_t row = lanes_.size(); row-- > 0;) {
      if (!holds_at(lanes_[row], overlap->from_us) || has_fault(lanes_[row])) continue;
      Rect bar = row_rect(row, overlap->from_us, overlap->to_us);
      bar = {bar.x + kLockEm * u_, bar.y, bar.w - kLockEm * u_, bar.h};
      const scene::Ink ink = {Role::kOnIdentity, sheet_.identity(lanes_[row])};
      if (bar.w > 0) label_bar(row, bar, sheet_.say("picture.history.overlap"), ink);
      return;
    }
  }

  /// What has only just begun has no bar to speak of, so it gets a plate after the present. On a scrub bar, that
  /// would look like the future, so there the plate is not drawn.
  Rect plate_after_now(size_t row, scene::Ink fill, scene::Ink frame) {
    const Rect now = row_rect(row, history_.now_us, history_.now_us);
    const Rect plate = {now.x, now.y, kAfterNowEm * u_, now.h};
    if (!sheet_.shown.scrub) canvas_.box(plate, 0.2F * u_, fill, {frame, kHairlineEm * u_});
    return plate;
  }

  void draw_lane(size_t row) {
    const ClientHistory& own = history_.clients.at(lanes_[row]);
    const scene::Ink hue = {Role::kIdentity, sheet_.identity(lanes_[row])};
    for (const auto& stretch : own.thoughts) {
      const Rect bar = row_rect(row, stretch.from_us, stretch.to_us);
      if (stretch.state == Thought::kWaits) {
        canvas_.line({bar.x, bar.center().y}, {bar.right(), bar.center().y},
                     {hue, kWireEm * u_, scene::LineStyle::kDotted});
      }
      if (stretch.state == Thought::kHolds) canvas_.box(bar, 0.2F * u_, hue);
    }
    for (const auto& stretch : own.faults) {
      if (stretch.state.empty()) continue;
      // It is not filled, so that what the client thinks stays visible.
      const Rect bar = row_rect(row, stretch.from_us, stretch.to_us);
      label_fault(row, stretch);
      canvas_.box(bar, 0.2F * u_, {Role::kWarn, 0, 0}, {ink_of(Role::kWarn), 0.12F * u_});
    }
    // Last, because a fault may begin right after the grant.
    for (const auto& stretch : own.thoughts) {
      if (stretch.state != Thought::kHolds) continue;
      const Rect bar = row_rect(row, stretch.from_us, stretch.to_us);
      if (bar.w > kLockEm * u_) {
        const Rect plate = Rect{bar.x, bar.y, kLockEm * u_, bar.h}.inset(0.07F * u_);
        canvas_.box(plate, 0.2F * u_, hue);
        draw_lock(canvas_, plate.center(), 0.7F * u_, {Role::kOnIdentity, hue.identity});
      } else if (stretch.to_us == history_.now_us) {  // The bar of a new holder is too short to be noticed.
        const scene::Ink wash = {Role::kIdentityWash, hue.identity};
        const Rect plate = plate_after_now(row, wash, hue);
        draw_lock(canvas_, {plate.x + 0.8F * u_, plate.center().y}, 0.8F * u_, hue);
      }
    }
  }

  void draw_holders() {
    for (const auto& stretch : history_.outside_holds) {
      if (!stretch.state) continue;
      const Rect bar = row_rect(lanes_.size(), stretch.from_us, stretch.to_us);
      canvas_.box(bar, 0.2F * u_, ink_of(Role::kCard), {ink_of(Role::kTextDim), kHairlineEm * u_});
      label_bar(lanes_.size(), bar, sheet_.say("picture.node.outside"), {});
    }
    for (auto stretch = history_.holders.rbegin(); stretch != history_.holders.rend(); ++stretch) {
      if (stretch->state.empty()) continue;
      const Rect bar = row_rect(lanes_.size(), stretch->from_us, stretch->to_us);
      const int32_t identity = sheet_.identity(stretch->state.front());
      canvas_.box(bar, 0.2F * u_, {Role::kIdentityWash, identity}, {{Role::kIdentity, identity}, kHairlineEm * u_});
      const std::string names = trace::client_names(stretch->state, sheet_.look.language);
      const std::string full = sheet_.say(
          stretch->state.size() > 1 ? i18n::Key("picture.history.hold") : i18n::Key("picture.history.holds"), names);
      const auto is_drawn = [&](const std::string& client) {
        const trace::ClientRow* row = trace::find(sheet_.moment.snapshot.clients, client);
        const bool has_node = row != nullptr && sheet_.moment.snapshot.znodes.contains(row->node);
        return sheet_.shown.has_client(client) || (has_node && sheet_.shown.has_node(client));
      };
      if (!std::all_of(stretch->state.begin(), stretch->state.end(), is_drawn)) continue;
      if (labels_left_ <= kValueLabels && has_values_) continue;
      const bool is_new = stretch == history_.holders.rbegin() && sheet_.width(names, sheet_.small) + 0.4F * u_ > bar.w;
      const scene::Ink wash = {Role::kIdentityWash, identity};
      label_bar(lanes_.size(), is_new ? plate_after_now(lanes_.size(), wash, {Role::kIdentity, identity}) : bar,
                bar.w > sheet_.width(full, sheet_.small) + u_ ? full : names, {});
    }
  }

  /// The present value is written after the present if its bar is too short.
  void draw_values() {
    const bool shows_damage = sheet_.shown.reveals_wrong_value("/resources/" + sheet_.scenario().resource.id);
    for (auto stretch = history_.values.rbegin(); stretch != history_.values.rend(); ++stretch) {
      const Rect bar = row_rect(value_row(), stretch->from_us, stretch->to_us);
      const bool is_wrong =
          (stretch->state.is_wrong && shows_damage) || (sheet_.shown.should_be && stretch == history_.values.rbegin());
      const scene::Ink ink = ink_of(is_wrong ? Role::kDanger : Role::kText);
      const scene::Ink fill = ink_of(is_wrong ? Role::kDangerWash : Role::kCard);
      const scene::Ink frame = ink_of(is_wrong ? Role::kDanger : Role::kLine);
      canvas_.box(bar, 0.2F * u_, fill, {frame, kHairlineEm * u_});
      const std::string value = std::to_string(stretch->state.value);
      const bool is_after = stretch == history_.values.rbegin() && sheet_.width(value, sheet_.small) + u_ > bar.w;
      label_bar(value_row(), is_after ? plate_after_now(value_row(), fill, frame) : bar, value, ink);
    }
  }

  /// An accepted write enters the value's row, and a rejected one ends in a cross above it.
  void draw_writes() {
    for (const HistoryWrite& write : history_.writes) {
      const size_t row = row_of(write.client);
      if (row == lanes_.size()) continue;
      const float x = scale_.x_of(write.time_us);
      const scene::Point end = {x, row_rect(value_row(), 0, 0).y - (write.is_accepted ? 0 : 0.2F * u_)};
      const scene::Stroke stroke = {{Role::kIdentity, sheet_.identity(write.client)}, kWireEm * u_};
      canvas_.line({x, row_rect(row, 0, 0).bottom()}, end, stroke, write.is_accepted ? 0.45F * u_ : 0);
      if (write.is_accepted) continue;
      canvas_.cross(end, 0.6F * u_, {ink_of(write.is_stale ? Role::kOk : Role::kWarn), 0.16F * u_});
    }
  }

  static constexpr int kValueLabels = 3;  // of kLabelsMax, kept for the values

  const Sheet& sheet_;
  scene::Canvas& canvas_;
  const Rect rect_;
  const float u_;
  const History history_;
  const bool has_values_;
  std::vector<std::string> lanes_;
  TimeScale scale_;
  float left_ = 0;
  float pitch_ = 0;
  int labels_left_ = kLabelsMax;
};

void draw_history_strip(Sheet& sheet, scene::Rect rect) {
  scene::Rect axis;
  std::vector<std::pair<std::string, scene::Rect>> fault_bars;
  sheet.add(region_id(ThingKind::kHistory), rect, {}, [&](scene::Canvas& canvas) {
    HistoryStrip strip(sheet, canvas, rect);
    strip.draw();
    axis = strip.axis();
    fault_bars = strip.fault_bars();
  });
  if (!sheet.shown.scrub) return;
  // The window puts its knob on the axis, and lets the user select a fault.
  sheet.add(region_id(ThingKind::kTimeAxis), axis, {}, [](scene::Canvas&) {});
  for (size_t index = 0; index < fault_bars.size(); ++index) {
    const auto& [client, bar] = fault_bars[index];
    sheet.add(region_id(ThingKind::kFaultBar, client, std::to_string(index + 1)), bar, {}, [](scene::Canvas&) {});
  }
}

bool has_had_fault(const Sheet& sheet) {
  const History history = history_of(sheet.moment, shown_clients(sheet), 0);
  return std::any_of(history.clients.begin(), history.clients.end(), [](const auto& client) {
    const auto& faults = client.second.faults;
    return std::any_of(faults.begin(), faults.end(), [](const auto& stretch) { return !stretch.state.empty(); });
  });
}

/// A strip that is dragged keeps its place and size, whatever happens above it.
Band scrub_band() {
  static constexpr Densities kOwn = {TextSize::kSmall, Density::kRoomy, Density::kCompact};
  const auto height = [](const Sheet& sheet, float /*width*/) {
    return flex::fixed((kStripRowsMax * kStripPitchEm.at(kOwn.height) + kAxisEm) * text_px(sheet.look, kOwn.text));
  };
  const auto draw = [](Sheet& sheet, scene::Rect area) {
    const Densities usual = sheet.densities;
    sheet.use(sheet.look, kOwn);
    draw_history_strip(sheet, area);
    sheet.use(sheet.look, usual);
  };
  return {"history", height, draw};
}

}  // namespace

std::optional<Band> history_band(const Sheet& sheet) {
  const size_t clients = shown_clients(sheet).size();
  // In a lesson, timing becomes the point with the first fault.
  if (!sheet.shown.has_history || clients == 0 || (!sheet.shown.is_steady && !has_had_fault(sheet)))
    return std::nullopt;
  if (sheet.shown.scrub) return scrub_band();
  const size_t rows = std::min(kStripRowsMax, clients + (sheet.shown.has_any("/resources/") ? 2 : 1));
  const auto height = [rows](const Sheet& own, float /*width*/) {
    return flex::fixed(static_cast<float>(rows) * own.down(kStripPitchEm) + kAxisEm * own.u);
  };
  return Band{"history", height, draw_history_strip};
}

}  // namespace lockstep::views
