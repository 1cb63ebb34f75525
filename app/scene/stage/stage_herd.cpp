#include "scene/stage/stage_herd.h"

#include <algorithm>

#include "i18n/messages.h"
#include "scene/stage/stage_focus.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_views.h"
#include "scene/timeline/spans.h"

namespace lockstep::scene {
namespace {

/// When the notification that is on its way to the client was sent.
std::optional<TimeUs> notification_sent_us(const trace::Snapshot& snapshot, const ClientView& client) {
  const std::string link = client.server + ">" + client.id;
  for (const auto& [id, message] : snapshot.messages) {
    if (message.link == link && message.what.starts_with("Node")) return message.sent_us;
  }
  return std::nullopt;
}

Wake wake_of(const StageInput& input, const Member& member, const ClientView& client) {
  const trace::ClientRow& row = *member.row;
  const bool queued = row.belief == recipes::Belief::kWaiting || row.belief == recipes::Belief::kAcquiring;
  if (!queued || row.process != trace::Process::kRunning || row.connection != trace::Connection::kConnected) {
    return Wake::kNone;
  }
  if (const std::optional<TimeUs> sent_us = notification_sent_us(input.snapshot, client)) {
    constexpr TimeUs kDelayedAfter = 250 * kMillisecond;
    const trace::LinkRow* link = trace::find(input.snapshot.links, client.server + ">" + client.id);
    const bool blocked = link != nullptr && (link->cut || link->held);
    return blocked || between(*sent_us, now_of(input)) > kDelayedAfter ? Wake::kNone : Wake::kWaking;
  }
  const bool watches = std::any_of(input.snapshot.watches.begin(), input.snapshot.watches.end(),
                                   [&](const auto& watch) { return watch.second.session == row.session; });
  if (watches) return client.holds ? Wake::kNone : Wake::kWaitingAgain;
  const bool blocked_without_watch =
      member.spec != nullptr && row.unread == 0 && row.inputs == 0 &&
      recipes::line_id(scenario::recipe_of(input.scenario, *member.spec), row.line) == "wait";
  // A notification that fires at this very moment may not have been sent yet.
  return blocked_without_watch && client.fired_watch.empty() ? Wake::kNone : Wake::kWaking;
}

}  // namespace

void mark_woken_clients(const StageInput& input, const Census& census, StageModel& model) {
  const std::vector<std::string> notified = notified_by_last_release(input);
  // A single client's wake-up would draw the eye away from a step about something else.
  if (notified.size() == 1 && !input.focus.empty() && focused_client(input.focus) != notified.front()) return;
  for (const std::string& id : notified) {
    const Member* member = member_named(census, id);
    const auto column = std::find_if(model.columns.begin(), model.columns.end(),
                                     [&](const ColumnView& view) { return view.client.id == id; });
    if (member != nullptr && column != model.columns.end()) {
      column->client.wake = wake_of(input, *member, column->client);
    }
  }
}

void draw_notification_tally(Canvas& canvas, const Band& band) {
  const Sizes& s = band.layout.sizes;
  const Rect panel = band.layout.detail;
  const int64_t count = band.model.notification_count;
  canvas.open("facts/watch_events", panel, band.model.notifications);
  canvas.box(panel, 0.6F * s.u, ink(Role::kPanel), {ink(Role::kLine), 0.08F * s.u});
  const float middle = panel.center().y;
  const float right = panel.right() - 0.8F * s.u;
  float x = panel.x + 0.8F * s.u;
  x += canvas.text({x, middle - s.body_h / 2, panel.w / 2, s.body_h},
                   i18n::message(band.language, "scene.notifications_title"),
                   {.size = s.bold, .ink = ink(Role::kText)}) +
       0.6F * s.u;
  const FontSize large = {Font::kBold, 2 * s.u};
  const std::string number = std::to_string(count);
  const float number_w = std::min(std::max(canvas.width(number, large), canvas.width("00", large)), right - x);
  canvas.text({x, middle - canvas.height(large) / 2, number_w, canvas.height(large)}, number,
              {.size = large, .ink = ink(Role::kText), .align = Align::kCenter});
  x += number_w + s.u;
  // The marks keep their pitch whatever the count, so that two runs can be compared by length.
  const float pitch = 0.75F * s.u;
  const auto room = static_cast<int64_t>(std::max(0.0F, right - x - s.u) / pitch);
  for (int64_t i = 0; i < std::min(count, room); ++i, x += pitch) {
    canvas.box({x, middle - 0.9F * s.u, 0.5F * s.u, 1.8F * s.u}, 0.12F * s.u, ink(Role::kTextDim));
  }
  if (count > room && room > 0) {
    canvas.text({x, middle - s.body_h / 2, s.u, s.body_h}, "+", {.size = s.bold, .ink = ink(Role::kTextDim)});
  }
  canvas.close();
}

}  // namespace lockstep::scene
