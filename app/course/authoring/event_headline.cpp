#include "course/authoring/event_headline.h"

#include <algorithm>
#include <string>
#include <vector>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scenario/scenario.h"
#include "trace/faults.h"
#include "trace/formats/captions.h"
#include "trace/formats/text.h"
#include "trace/summary/harm_words.h"

namespace lockstep::course {
namespace {

struct EventCaption {
  i18n::Key key = {};        ///< empty: there is none
  std::string subject = {};  ///< an id, or a group of them
  std::string peer = {};
  int64_t value = 0;
};

/// As the picture calls it.
std::string pictured_name(const trace::Trace& run, const std::string& id, i18n::Language language) {
  if (id == "db") return i18n::tr(language, "motion.database");
  return id == "zk1" && run.last().servers.size() == 1 ? "ZooKeeper" : id;
}

EventCaption fault_caption(const trace::Trace& run, const trace::Event& event) {
  const auto fault = trace::fault_of(event);
  if (!fault) return {};
  const trace::Snapshot now = run.snapshot(event.index);
  const trace::FaultTarget target = trace::fault_target(now, *fault);
  EventCaption caption = {trace::fault_words(run, now, *fault, target), target.subject, target.peer};
  if (fault->action == scenario::Action::kExpire) caption.key = "motion.close_plainly";
  if (fault->action == scenario::Action::kDeliver) caption.key = "lecture.delivery";
  return caption;
}

EventCaption write_caption(const trace::Event& event) {
  const trace::EventData& data = event.data;
  const auto worded = [&](i18n::Key key, int64_t value = 0) { return EventCaption{key, data.peer, event.lane, value}; };
  const bool is_difference = data.what.starts_with("add") || data.what == trace::kBelowZero;
  if (event.kind == trace::EventKind::kWriteRefused)
    return is_difference ? worded("lecture.rejected_change") : worded("motion.reject_elsewhere", data.value);
  if (data.what.ends_with(trace::kAgain)) return worded("motion.accept_again");
  if (data.stale) return is_difference ? worded("lecture.stale_change") : worded("lecture.stale_write", data.value);
  if (!is_difference) return worded("motion.writes", data.value);
  return data.value < 0 ? worded("motion.deduct", -data.value) : worded("motion.accept_change_plainly", data.value);
}

i18n::Key role_caption_key(const std::string& role) {
  if (role == "LEADING") return "motion.server.leads";
  if (role == "FOLLOWING") return "motion.server.follows";
  return role == "LOOKING" ? i18n::Key("motion.server.looks") : i18n::Key();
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
  switch (event.kind) {
    case EventKind::kIntervened: return fault_caption(run, event);
    case EventKind::kAcquired: return {grant_caption_key(run, event.lane), event.lane};
    case EventKind::kReleased: return {"motion.release", event.lane};
    case EventKind::kLost: return {"motion.lose", event.lane};
    case EventKind::kFailed: return {"lecture.client_fails", event.lane};
    case EventKind::kTimedOut:
    case EventKind::kCancelled: return {"motion.cancel", event.lane};
    case EventKind::kSessionExpired: return {event.data.peer.empty() ? "" : "motion.expire_plainly", event.data.peer};
    case EventKind::kRoleChanged: return {role_caption_key(event.data.what), event.lane};
    case EventKind::kWriteRefused:
    case EventKind::kWriteAccepted: return write_caption(event);
    default: return {};
  }
}

std::string caption_text(const trace::Trace& run, const EventCaption& caption, i18n::Language language) {
  const std::vector<std::string> members = scenario::members_of(caption.subject);
  // client_names() would call the servers of a larger group clients.
  constexpr size_t kNamedMembersMax = 3;
  const bool is_listed = members.size() > 1 && members.size() <= kNamedMembersMax;
  const std::string subject =
      is_listed ? trace::client_names(members, language) : pictured_name(run, caption.subject, language);
  const std::string text =
      i18n::tr(language, caption.key, subject, 1, caption.value, pictured_name(run, caption.peer, language));
  return language == i18n::Language::kZh ? trace::without_inner_spaces(text) : text;
}

bool checks_tokens(const trace::Snapshot& now) {
  const auto checks = [](const auto& resource) { return resource.second.rule != trace::RegisterRule::kNone; };
  return std::any_of(now.resources.begin(), now.resources.end(), checks);
}

std::string details_text(const trace::Trace& run, const trace::Event& event, i18n::Language language) {
  using trace::EventKind;
  const trace::EventData& data = event.data;
  const bool has_token = data.token >= 0 && checks_tokens(run.snapshot(event.index));
  switch (event.kind) {
    case EventKind::kAcquired:
      return has_token ? i18n::tr(language, "lecture.details.grant", trace::token_text(data.token)) : "";
    case EventKind::kWriteAccepted:
    case EventKind::kWriteRefused:
      return has_token ? i18n::tr(language, "lecture.details.write", trace::token_text(data.token)) : "";
    case EventKind::kSessionExpired:
      return data.path.empty() ? "" : i18n::tr(language, "lecture.details.expiry", trace::short_name(data.path));
    case EventKind::kFailed: return trace::sentence(event, language) + i18n::tr(language, "common.period");
    default: return {};
  }
}

}  // namespace

i18n::Text event_headline(const trace::Trace& run, const trace::Event& event) {
  const EventCaption caption = event_caption(run, event);
  if (caption.key.empty())
    return {trace::sentence(event, i18n::Language::kZh), trace::sentence(event, i18n::Language::kEn)};
  return {caption_text(run, caption, i18n::Language::kZh), caption_text(run, caption, i18n::Language::kEn)};
}

i18n::Text event_details(const trace::Trace& run, const trace::Event& event) {
  return {details_text(run, event, i18n::Language::kZh), details_text(run, event, i18n::Language::kEn)};
}

}  // namespace lockstep::course
