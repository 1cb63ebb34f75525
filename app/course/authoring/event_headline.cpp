#include "course/authoring/event_headline.h"

#include <string>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scenario/scenario.h"
#include "trace/formats/text.h"

namespace lockstep::course {
namespace {

struct EventCaption {
  i18n::Key key = {};  ///< empty: there is none
  std::string subject = {};
};

EventCaption fault_caption(const trace::Trace& run, const trace::Event& event) {
  using scenario::Action;
  const auto fault = scenario::intervention_named(event.data.what);
  if (!fault || !run.last().clients.contains(fault->target)) return {};
  switch (fault->action) {
    case Action::kPause: return {"motion.pause", fault->target};
    case Action::kResume: return {"motion.resume", fault->target};
    case Action::kHang: return {"motion.hang_plainly", fault->target};
    case Action::kFree: return {"motion.free", fault->target};
    case Action::kCrash: return {"motion.crash", fault->target};
    default: return {};
  }
}

i18n::Key grant_caption_key(const trace::Trace& run, const std::string& client) {
  for (const scenario::ClientSpec& spec : run.header().scenario.clients) {
    if (spec.id != client) continue;
    const recipes::Traits traits = recipes::traits_of(spec.options);
    if (traits.elects) return "motion.leads";
    if (traits.counts_permits) return "motion.acquire_permit";
  }
  return "motion.acquire_plainly";
}

EventCaption event_caption(const trace::Trace& run, const trace::Event& event) {
  using trace::EventKind;
  const trace::EventData& data = event.data;
  const bool adds = data.what.starts_with("add");  // Its value is a difference.
  switch (event.kind) {
    case EventKind::kIntervened: return fault_caption(run, event);
    case EventKind::kAcquired: return {grant_caption_key(run, event.lane), event.lane};
    case EventKind::kReleased: return {"motion.release", event.lane};
    case EventKind::kLost: return {"motion.lose", event.lane};
    case EventKind::kTimedOut:
    case EventKind::kCancelled: return {"motion.cancel", event.lane};
    case EventKind::kSessionExpired: return {"motion.expire_plainly", data.peer};
    case EventKind::kWriteRefused: return {adds ? "" : "motion.reject_elsewhere", data.peer};
    case EventKind::kWriteAccepted:
      if (adds) return {};
      return {data.stale ? "lecture.stale_write" : "motion.writes", data.peer};
    default: return {};
  }
}

}  // namespace

i18n::Text event_headline(const trace::Trace& run, const trace::Event& event) {
  const EventCaption caption = event_caption(run, event);
  if (caption.key.empty() || caption.subject.empty())
    return {trace::sentence(event, i18n::Language::kZh), trace::sentence(event, i18n::Language::kEn)};
  return i18n::both(caption.key, caption.subject, 1, event.data.value);
}

}  // namespace lockstep::course
