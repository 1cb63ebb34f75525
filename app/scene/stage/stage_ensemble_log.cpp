// Draws a server's log as a row of entries. All servers use the same slots, so a missing entry shows as a gap.
#include <algorithm>
#include <set>

#include "i18n/messages.h"
#include "scene/stage/stage_ensemble.h"

namespace lockstep::scene {
namespace {

std::string_view entry_state_text(EntryState state, trace::Language language) {
  switch (state) {
    case EntryState::kMissing: return i18n::message(language, "scene.log_missing");
    case EntryState::kProposed: return i18n::message(language, "scene.log_proposed");
    case EntryState::kCommitted: return i18n::message(language, "scene.log_committed");
    case EntryState::kTruncated: return i18n::message(language, "scene.log_truncated");
  }
  return {};
}

/// "A create". Without a recorded operation it is empty.
std::string entry_action(const LogEntry& entry, trace::Language language) {
  std::string_view operation = entry.operation;
  if (operation == "createSession") operation = i18n::message(language, "scene.log_session");
  if (operation == "closeSession") operation = i18n::message(language, "scene.log_session_end");
  if (operation == "error") operation = i18n::message(language, "scene.log_error");
  return (entry.client.empty() ? "" : entry.client + " ") + std::string(operation);
}

/// "1:9 proposed". A committed entry has a check mark instead of the word.
std::string entry_heading(const Band& band, const LogEntry& entry, EntryState state) {
  std::string heading = short_zxid(entry.zxid);
  if (state != EntryState::kProposed && state != EntryState::kTruncated) return heading;
  return heading.append(" ").append(entry_state_text(state, band.language));
}

float slot_width(const Canvas& canvas, const Band& band, const LogEntry& entry) {
  const Sizes& s = band.layout.sizes;
  float width = canvas.width(entry_action(entry, band.language), s.small);
  for (const EntryState state : std::set(entry.states.begin(), entry.states.end())) {
    const float check = state == EntryState::kCommitted ? s.u : 0;
    width = std::max(width, canvas.width(entry_heading(band, entry, state), s.small_bold) + check);
    if (state == EntryState::kMissing) {
      width = std::max(width, canvas.width(entry_state_text(state, band.language), s.small));
    }
  }
  return width + 0.6F * s.u;
}

std::string entry_tooltip(const Band& band, const LogEntry& entry, EntryState state) {
  std::string tooltip(entry_state_text(state, band.language));
  tooltip += "\n" + i18n::tr(band.language, "scene.log_zxid", trace::hex_text(entry.zxid), zxid_epoch(entry.zxid),
                             zxid_counter(entry.zxid));
  if (!entry.operation.empty()) tooltip += "\n" + (entry.client.empty() ? "" : entry.client + " ") + entry.operation;
  if (!entry.path.empty()) tooltip += "\n" + entry.path;
  return tooltip;
}

void draw_entry(Canvas& canvas, const Band& band, const LogEntry& entry, EntryState state, Rect rect) {
  const Sizes& s = band.layout.sizes;
  const float radius = 0.25F * s.u;
  const bool known = !entry.client.empty();
  const Ink owner = known ? hue(entry.number) : ink(Role::kTextDim);
  Ink heading = ink(Role::kText);
  switch (state) {
    case EntryState::kMissing:
      heading = ink(Role::kTextDim);
      canvas.box(rect, radius, ink(Role::kCard, 0), {ink(Role::kTextDim, 0.6F), 0.07F * s.u, LineStyle::kDotted});
      break;
    case EntryState::kProposed:
      heading = ink(Role::kWarn);
      canvas.box(rect, radius, ink(Role::kPanel), {owner, 0.1F * s.u, LineStyle::kDashed});
      break;
    case EntryState::kCommitted:
      canvas.box(rect, radius, {.role = known ? Role::kIdentityWash : Role::kPanel, .identity = entry.number},
                 {owner, 0.08F * s.u});
      break;
    case EntryState::kTruncated:
      heading = ink(Role::kDanger);
      canvas.box(rect, radius, ink(Role::kDangerWash), {heading, 0.08F * s.u, LineStyle::kDashed});
      break;
  }
  Rect line = {rect.x + 0.3F * s.u, rect.center().y - s.small_h, rect.w - 0.6F * s.u, s.small_h};
  const bool missing = state == EntryState::kMissing;
  canvas.text(line, entry_heading(band, entry, state), {.size = missing ? s.small : s.small_bold, .ink = heading});
  if (state == EntryState::kCommitted) {
    draw_check(canvas, {line.right() - 0.35F * s.u, line.center().y}, 0.6F * s.u, {ink(Role::kOk), 0.12F * s.u});
  }
  line.y += s.small_h;
  canvas.text(
      line, missing ? std::string(entry_state_text(state, band.language)) : entry_action(entry, band.language),
      {.size = s.small, .ink = ink(missing ? Role::kTextDim : Role::kText), .struck = state == EntryState::kTruncated});
}

}  // namespace

void draw_log(Canvas& canvas, const Band& band, size_t place, Rect rect) {
  const Sizes& s = band.layout.sizes;
  const std::vector<LogEntry>& entries = band.model.log;
  const float gap = 0.2F * s.u;
  // The ellipsis stands for older entries. There always are some, written before the run began.
  const float lead = canvas.text({rect.x, rect.center().y - s.small_h / 2, rect.w, s.small_h}, "…",
                                 {.size = s.small, .ink = ink(Role::kTextDim)}) +
                     gap;
  std::vector<float> widths;  // newest first
  float room = rect.w - lead;
  for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
    float width = slot_width(canvas, band, *entry);
    if (widths.empty()) width = std::min(width, room);
    if (width > room || width < s.u) break;
    widths.push_back(width);
    room -= width + gap;
  }
  float x = rect.x + lead;
  for (size_t age = widths.size(); age-- > 0;) {
    const LogEntry& entry = entries[entries.size() - 1 - age];
    const EntryState state = entry.states[place];
    const Rect slot = {x, rect.y, widths[age], rect.h};
    x += slot.w + gap;
    // No server is expected to have an entry that was truncated.
    const bool discarded = std::count(entry.states.begin(), entry.states.end(), EntryState::kTruncated) > 0;
    if (state == EntryState::kMissing && discarded) continue;
    canvas.open("server/" + band.model.servers[place].id + "/log/" + short_zxid(entry.zxid), slot,
                entry_tooltip(band, entry, state));
    draw_entry(canvas, band, entry, state, slot);
    canvas.close();
  }
}

}  // namespace lockstep::scene
