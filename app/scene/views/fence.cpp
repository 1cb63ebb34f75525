#include "scene/views/fence.h"

#include <algorithm>
#include <string>
#include <utility>

#include "scene/judged_writes.h"
#include "scene/views/database.h"

namespace lockstep::views {
namespace {

using scenario::RegisterRule;
using scene::Role;

constexpr float kFenceTopEm = 0.5F;
constexpr float kComparisonEm = 1.75F;

std::string resource_pointer(const Sheet& sheet) { return "/resources/" + sheet.scenario().resource.id; }

/// Whether this row of the ledger was rejected because the value would have fallen below 0. It may be null.
bool is_rejected_below_zero(const Sheet& sheet, const trace::LedgerRow* write) {
  if (!sheet.scenario().resource.never_negative) return false;
  for (const auto& [number, row] : sheet.moment.snapshot.ledger) {
    if (&row == write)
      return scene::is_below_zero(sheet.moment.run, scene::verdict_event(sheet.moment.run, std::stoll(number)));
  }
  return false;
}

class FenceView {
 public:
  FenceView(Sheet& sheet, const trace::ResourceRow& row, scene::Rect rect, const GateWrites& writes)
      : sheet_(sheet),
        row_(row),
        rect_(rect),
        verdict_(writes.compared),
        lets_in_(writes.is_entering),
        u_(sheet.u),
        pointer_(resource_pointer(sheet)),
        names_rule_(sheet.shown.has(pointer_ + "/rule")),
        names_highest_(sheet.shown.has(pointer_ + "/token_max")),
        is_overruled_(scene::is_forced(
            sheet.moment.run, scene::verdict_event(sheet.moment.run, std::ssize(sheet.moment.snapshot.ledger)))),
        is_below_zero_(is_rejected_below_zero(sheet, writes.compared)),
        y_(rect.y + kFenceTopEm * u_) {}

  void draw() {
    const bool compares = has_comparison();
    std::vector<std::string> pointers;
    if (names_rule_) pointers.push_back(pointer_ + "/rule");
    const bool is_rejected = compares && !verdict_->accepted && verdict_->token_max_before == row_.token_max;
    if (is_rejected && names_highest_) pointers.push_back(pointer_ + "/token_max");
    sheet_.add(region_id(ThingKind::kFence), {rect_.x, rect_.y, rect_.w, 0}, std::move(pointers),
               [&](scene::Canvas& canvas) {
                 if (has_gate()) draw_gate(canvas, names_rule_ || compares || sheet_.shown.terms || is_below_zero_);
                 if (compares) draw_comparison(canvas);
                 const bool is_strict = row_.rule == RegisterRule::kGreater;
                 if (is_rejected && !(names_rule_ && is_strict)) return draw_legend(canvas);
                 if (names_rule_ && (!compares || is_rejected || !names_highest_)) draw_rule(canvas);
               });
    if (names_highest_ && !is_rejected) add_highest_token();
  }

 private:
  scene::Rect next_row(float em) { return {rect_.x, std::exchange(y_, y_ + em * u_), rect_.w, em * u_}; }
  bool checks() const { return row_.rule != RegisterRule::kNone; }

  /// A lesson introduces that in its own time.
  bool is_registered_first() const {
    return sheet_.shown.is_steady && sheet_.scenario().clients.front().job.claim_first;
  }

  /// A cache or a device has a gate only if something checks tokens for it.
  bool has_gate() const {
    if (names_rule_ || is_below_zero_) return true;
    // The model's rule only stands for whatever the other system does.
    if (sheet_.shown.terms) return verdict_ != nullptr && checks() && sheet_.shown.terms->failure.empty();
    if (sheet_.shown.withholds(pointer_ + "/rule")) return false;
    return checks() || (sheet_.scenario().resource.id == "db" && gate_side(sheet_.shown) == GateSide::kTop);
  }

  bool has_comparison() const {
    if (verdict_ == nullptr || !checks() || is_overruled_ || !(names_highest_ || names_rule_)) return false;
    if (is_below_zero_ || verdict_->token < 0 || verdict_->token_max_before < 0) return false;
    // A write that was not rejected for its token, such as one without a registration.
    if (!verdict_->accepted && verdict_->token > verdict_->token_max_before) return false;
    const auto [left, right] = compared_tokens();
    return pill_width(left) + pill_width(right) + 1.4F * u_ <= rect_.w;
  }

  /// Two doors. They meet if the database checks writes, and leave a gap for a write that it has accepted.
  void draw_gate(scene::Canvas& canvas, bool is_subject) const {
    const bool is_on_top = gate_side(sheet_.shown) == GateSide::kTop;
    const float length = is_on_top ? rect_.w : rect_.h;
    const float gap = lets_in_ ? 1.5F * u_ : -0.4F * u_;
    const bool is_closed = checks() || is_below_zero_ || (names_rule_ && sheet_.scenario().resource.never_negative);
    const float door = is_closed ? (length - gap) / 2 : 0.2F * length;
    const bool rejects_holder = verdict_ != nullptr && !verdict_->accepted && !verdict_->stale && !is_below_zero_;
    const bool is_safe = is_closed && !rejects_holder;
    const float thick = (is_subject ? 0.36F : 0.16F) * u_;
    const scene::Ink ink = ink_of(!is_subject ? Role::kTextDim : is_safe ? Role::kOk : Role::kWarn);
    for (const float start : {0.0F, length - door}) {
      const scene::Rect bar = is_on_top ? scene::Rect{rect_.x + start, rect_.y - thick / 2, door, thick}
                                        : scene::Rect{rect_.x - thick / 2, rect_.y + start, thick, door};
      canvas.box(bar, thick / 2, {ink.role, 0, is_subject ? 1 : kImplicitOpacity});
    }
  }

  std::pair<std::string, std::string> compared_tokens() const {
    const int64_t own = verdict_->token;
    const int64_t highest = verdict_->token_max_before;
    const std::string left = std::to_string(own);
    const std::string right = std::to_string(highest);
    if (pill_width(left) + pill_width(right) + 2 * u_ <= rect_.w) return {left, right};
    return {abridged_token(own, highest), abridged_token(highest, own)};
  }

  float pill_width(const std::string& token) const {
    return std::max(1.6F * u_, sheet_.width(token, sheet_.bold) + 0.7F * u_);
  }

  /// Of the client that was granted the highest token; a neutral one if that is not known.
  scene::Ink highest_ink() const {
    const trace::Event grant = sheet_.last_event(trace::EventKind::kAcquired, [&](const trace::Event& event) {
      return event.data.token == verdict_->token_max_before;
    });
    if (grant.index == trace::kNoEvent) return ink_of(Role::kTextDim);
    return {Role::kIdentity, sheet_.identity(grant.lane)};
  }

  void draw_comparison(scene::Canvas& canvas) {
    const scene::Rect row = next_row(std::max(kComparisonEm, sheet_.line_em(1)));
    const auto [left, right] = compared_tokens();
    const auto draw_token = [&](const std::string& token, float side, scene::Ink ink) {
      const float wide = pill_width(token);
      const float away = std::max(0.7F * u_ + wide / 2, 0.24F * row.w);
      const scene::Rect pill = {row.center().x + side * away - wide / 2, row.y + 0.1F * u_, wide, row.h - 0.2F * u_};
      canvas.box(pill, pill.h / 2, ink);
      canvas.text(pill, token, centered(sheet_.bold, {Role::kOnIdentity, ink.identity}));
    };
    draw_token(left, -1, {Role::kIdentity, sheet_.identity(verdict_->client)});
    const char* sign = verdict_->token == verdict_->token_max_before ? "=" : "<";
    if (verdict_->token > verdict_->token_max_before) sign = ">";
    canvas.text(row, sign, centered(sheet_.bold));
    draw_token(right, 1, highest_ink());
  }

  /// Says which token is which.
  void draw_legend(scene::Canvas& canvas) {
    scene::Rect half = next_row(sheet_.line_em(1.25F));
    half.w /= 2;
    const auto& ledger = sheet_.moment.snapshot.ledger;
    const bool is_latest = verdict_ == &ledger.at(std::to_string(ledger.size()));
    const std::string own =
        is_latest ? sheet_.say("picture.fence.own") : sheet_.say("picture.fence.of", verdict_->client);
    const std::string highest = sheet_.say("picture.fence.highest");
    if (std::max(sheet_.width(own, sheet_.small), sheet_.width(highest, sheet_.small)) > half.w) return;
    canvas.text(half, own, centered(sheet_.small, ink_of(Role::kTextDim)));
    half.x += half.w;
    canvas.text(half, highest, centered(sheet_.small, ink_of(Role::kTextDim)));
  }

  void draw_rule(scene::Canvas& canvas) {
    std::pair<i18n::Key, i18n::Key> words = {"picture.rule.checks", "picture.rule.checks_brief"};
    if (row_.rule == RegisterRule::kGreater) words = {"picture.rule.greater", "picture.rule.greater_brief"};
    if (is_registered_first()) words = {"picture.rule.registers", "picture.rule.registers_brief"};
    if (!checks()) words = {"picture.rule.none", "picture.rule.none_brief"};
    const bool names_condition = is_below_zero_ || (!checks() && sheet_.scenario().resource.never_negative);
    if (names_condition) words = {"picture.rule.never_negative", "picture.rule.never_negative_brief"};
    if (is_overruled_) words = {"picture.rule.overruled", "picture.rule.overruled"};
    const std::string full = sheet_.say(words.first);
    const std::string brief = sheet_.say(words.second);
    canvas.text(
        next_row(sheet_.line_em(1.4F)), canvas.first_fitting({full, brief}, sheet_.small, rect_.w - 0.4F * u_),
        centered(sheet_.small, ink_of((checks() || names_condition) && !is_overruled_ ? Role::kOk : Role::kWarn)));
  }

  void add_highest_token() {
    const scene::Rect row = next_row(sheet_.line_em(1.4F));
    const std::string token = brief_token(row_.token_max, sheet_.look);
    const bool has_one = row_.token_max >= 0;
    const std::string full = sheet_.say(has_one ? "picture.highest_token" : "picture.no_token", token);
    const std::string brief = sheet_.say(has_one ? "picture.highest_brief" : "picture.no_token_brief", token);
    const std::string least = has_one ? sheet_.say("picture.highest_least", token) : "";
    const std::string tail = has_one ? sheet_.say("picture.highest_least", abridged_token(sheet_, row_.token_max)) : "";
    sheet_.add("highest token", row, {pointer_ + "/token_max"}, [&](scene::Canvas& canvas) {
      const float room = row.w - 0.3F * u_;
      const scene::FontSize size = sheet_.width(full, sheet_.bold) <= room - 0.6F * u_ ? sheet_.bold : sheet_.small;
      canvas.text(row, canvas.first_fitting({full, brief, least, tail}, size, room), centered(size));
    });
  }

  Sheet& sheet_;
  const trace::ResourceRow& row_;
  const scene::Rect rect_;
  const trace::LedgerRow* verdict_;
  const bool lets_in_;
  const float u_;
  const std::string pointer_;
  const bool names_rule_;
  const bool names_highest_;
  const bool is_overruled_;
  const bool is_below_zero_;
  float y_;
};

}  // namespace

GateSide gate_side(const VisibleItems& shown) {
  return shown.database_is_alone && shown.view != Kind::kCode ? GateSide::kLeft : GateSide::kTop;
}

float fence_height(const Sheet& sheet) {
  const bool names_rule = sheet.shown.has(resource_pointer(sheet) + "/rule");
  const bool names_highest = sheet.shown.has(resource_pointer(sheet) + "/token_max");
  if (!names_rule && !names_highest) return 0;
  const float line_em = sheet.line_em(1.4F);
  // The code view shows no writes, and so no comparison.
  if (sheet.shown.view == Kind::kCode)
    return (kFenceTopEm + (names_rule && names_highest ? 2.0F : 1.0F) * line_em) * sheet.u;
  return (kFenceTopEm + std::max(kComparisonEm, line_em) + line_em) * sheet.u;
}

void add_fence(Sheet& sheet, scene::Rect rect, const GateWrites& writes) {
  const trace::ResourceRow* row = trace::find(sheet.moment.snapshot.resources, sheet.scenario().resource.id);
  if (row != nullptr) FenceView(sheet, *row, rect, writes).draw();
}

}  // namespace lockstep::views
