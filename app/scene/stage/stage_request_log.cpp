// Draws a panel that lists requests and their outcomes.
#include <algorithm>
#include <set>

#include "i18n/messages.h"
#include "scene/stage/stage_resources.h"

namespace lockstep::scene {
namespace {

/// Picks the rows to show: the latest request, the latest one that failed or was a duplicate, the request that took
/// effect before that one, and then the most recent.
std::set<size_t> visible_requests(const std::vector<RequestLine>& lines, size_t room) {
  std::set<size_t> rows;
  const auto add_last = [&](size_t end, const auto& matches) {
    while (end > 0 && !matches(lines[end - 1])) --end;
    if (end > 0 && rows.size() < room) rows.insert(end - 1);
    return end;
  };
  add_last(lines.size(), [](const RequestLine&) { return true; });
  const size_t end = add_last(lines.size(), [](const RequestLine& line) {
    return line.outcome != RequestOutcome::kApplied && line.outcome != RequestOutcome::kNeutral;
  });
  add_last(end, [&](const RequestLine& line) {
    return line.outcome == RequestOutcome::kApplied && line.subject == lines[end - 1].subject;
  });
  for (size_t i = lines.size(); i > 0 && rows.size() < room; --i) rows.insert(i - 1);
  return rows;
}

/// As many totals as fit. If not all do, the harmful ones come first.
void draw_totals(Canvas& canvas, const Sizes& s, const RequestLog& log, Rect line) {
  const float padding = 0.4F * s.u;
  const auto width_of = [&](const RequestTotal& total) { return canvas.width(total.text, s.small_bold) + 2 * padding; };
  std::vector<RequestTotal> totals = log.totals;
  float needed = 0;
  for (const RequestTotal& total : totals) needed += width_of(total) + padding;
  if (needed > line.w) std::stable_partition(totals.begin(), totals.end(), [](const auto& one) { return one.harmful; });
  canvas.open(log.id + "/totals", line);
  float x = line.x;
  for (const RequestTotal& total : totals) {
    const Rect chip = {x, line.y, width_of(total), line.h};
    if (chip.right() > line.right()) break;
    canvas.box(chip, 0.3F * s.u, ink(total.harmful ? Role::kDangerFill : Role::kCard));
    canvas.text(chip, total.text,
                {.size = total.harmful ? s.small_bold : s.small,
                 .ink = ink(total.harmful ? Role::kOnDangerFill : Role::kText),
                 .align = Align::kCenter});
    x = chip.right() + padding;
  }
  canvas.close();
}

FontSize result_font(const Sizes& s, const RequestLine& line) {
  return line.outcome == RequestOutcome::kApplied || line.outcome == RequestOutcome::kNeutral ? s.body : s.bold;
}

/// The widths that all rows of a log share.
struct LogColumns {
  float badge = 0;
  float request = 0;
};

LogColumns log_columns(const Canvas& canvas, const Sizes& s, const RequestLog& log, float width) {
  float badge = 1.5F * s.u;
  float full = 0;
  float brief = 0;
  float result = 0;
  for (const RequestLine& line : log.lines) {
    badge = std::max(badge, canvas.width(line.who, s.small_bold) + 0.7F * s.u);
    full = std::max(full, canvas.width(line.request, s.body));
    brief = std::max(brief, canvas.width(line.brief_request.empty() ? line.request : line.brief_request, s.body));
    result = std::max(result, canvas.width(line.result, result_font(s, line)));
  }
  badge = std::min(badge, 0.15F * width);
  const float room = width - badge - 3.6F * s.u;
  return {badge, full + result <= room ? full : std::min(brief, 0.45F * room)};
}

void draw_request_row(Canvas& canvas, const Sizes& s, const RequestLine& line, LogColumns columns, Rect row) {
  draw_outcome_ground(canvas, s, line.outcome, row.inset(0.06F * s.u));
  const float middle = row.center().y;
  float x = row.x + 0.4F * s.u;
  draw_badge(canvas, s, line.who, {{x, middle}, std::min(1.5F * s.u, row.h - 0.2F * s.u), columns.badge, line.number});
  x += columns.badge + 0.6F * s.u;
  canvas.text({x, middle - s.body_h / 2, columns.request, s.body_h},
              canvas.first_fitting({line.request, line.brief_request}, s.body, columns.request),
              {.size = s.body, .ink = ink(Role::kText)});
  x += columns.request + 2.2F * s.u;
  draw_outcome_mark(canvas, s, line.outcome, {x - 0.9F * s.u, middle});
  const float room = row.right() - 0.3F * s.u - x;
  FontSize font = result_font(s, line);
  const std::string_view result = canvas.first_fitting({line.result, line.brief_result}, font, room);
  if (canvas.width(result, font) > room) font.px = s.small.px;
  canvas.text({x, middle - s.body_h / 2, room, s.body_h}, result,
              {.size = font, .ink = ink(outcome_role(line.outcome))});
}

}  // namespace

Role outcome_role(RequestOutcome outcome) {
  switch (outcome) {
    case RequestOutcome::kApplied:
    case RequestOutcome::kIgnored: return Role::kOk;
    case RequestOutcome::kNeutral: return Role::kTextDim;
    case RequestOutcome::kRejected: return Role::kWarn;
    case RequestOutcome::kHarmful: return Role::kDanger;
  }
  return Role::kText;
}

void draw_outcome_ground(Canvas& canvas, const Sizes& s, RequestOutcome outcome, Rect rect) {
  const float radius = 0.35F * s.u;
  if (outcome == RequestOutcome::kHarmful) {
    canvas.box(rect, radius, ink(Role::kDangerWash));
    canvas.hatch(rect, 0.95F * s.u, {ink(Role::kDanger, 0.14F), 0.28F * s.u});
    canvas.box(rect, radius, ink(Role::kBackground, 0), {ink(Role::kDanger), 0.14F * s.u, LineStyle::kDashed});
  } else if (outcome == RequestOutcome::kRejected) {
    canvas.box(rect, radius, ink(Role::kWarnWash), {ink(Role::kWarn, 0.7F), 0.08F * s.u});
  } else if (outcome == RequestOutcome::kIgnored) {
    canvas.box(rect, radius, ink(Role::kOkWash), {ink(Role::kOk, 0.7F), 0.08F * s.u, LineStyle::kDashed});
  }
}

void draw_outcome_mark(Canvas& canvas, const Sizes& s, RequestOutcome outcome, Point center) {
  const Ink color = ink(outcome_role(outcome));
  const Stroke stroke = {color, 0.16F * s.u};
  switch (outcome) {
    case RequestOutcome::kApplied: return draw_check(canvas, center, 0.75F * s.u, stroke);
    case RequestOutcome::kNeutral: return canvas.circle(center, 0.3F * s.u, ink(Role::kPanel), {color, 0.1F * s.u});
    case RequestOutcome::kRejected: return canvas.cross(center, 0.65F * s.u, stroke);
    case RequestOutcome::kIgnored:  // an equals sign
      for (const float y : {center.y - 0.17F * s.u, center.y + 0.17F * s.u})
        canvas.line({center.x - 0.35F * s.u, y}, {center.x + 0.35F * s.u, y}, stroke);
      return;
    case RequestOutcome::kHarmful:  // an exclamation mark
      canvas.line({center.x, center.y - 0.45F * s.u}, {center.x, center.y + 0.1F * s.u}, {color, 0.2F * s.u});
      return canvas.circle({center.x, center.y + 0.42F * s.u}, 0.12F * s.u, color);
  }
}

void draw_request_log(Canvas& canvas, const Band& band, const RequestLog& log, Rect panel) {
  const Sizes& s = band.layout.sizes;
  const float row_h = band.layout.ledger_row_h;
  canvas.open(log.id, panel, log.title + "\n" + log.note);
  canvas.box(panel, 0.6F * s.u, ink(Role::kPanel), {ink(Role::kLine), 0.08F * s.u});
  const Rect title = {panel.x + 0.8F * s.u, panel.y + 0.3F * s.u, panel.w - 1.6F * s.u, s.body_h};
  float y = title.bottom() + 0.1F * s.u;
  if (!log.totals.empty()) {
    draw_totals(canvas, s, log, {title.x, y - 0.05F * s.u, title.w, s.small_h});
    y += s.small_h + 0.1F * s.u;
  }
  const auto room = static_cast<size_t>(std::max((panel.bottom() - 0.3F * s.u - y) / row_h + 0.01F, 1.0F));
  const std::set<size_t> rows = visible_requests(log.lines, room);
  const size_t omitted = log.lines.size() - rows.size();
  const std::string counted =
      omitted > 0 ? log.note + " · " + i18n::tr(band.language, "scene.earlier_rows", omitted) : std::string();
  const float note_room = title.w - canvas.width(log.title, s.bold) - 0.7F * s.u;
  draw_title(canvas, s, title, log.title, canvas.first_fitting({counted, log.note}, s.small, note_room));
  const LogColumns columns = log_columns(canvas, s, log, panel.w - 0.8F * s.u);
  for (const size_t i : rows) {
    const RequestLine& line = log.lines[i];
    const Rect row = {panel.x + 0.4F * s.u, y, panel.w - 0.8F * s.u, row_h};
    canvas.open(log.id + "/" + line.id, row, line.who + "  " + line.request + "\n" + line.result);
    draw_request_row(canvas, s, line, columns, row);
    canvas.close();
    y += row_h;
  }
  canvas.close();
}

}  // namespace lockstep::scene
