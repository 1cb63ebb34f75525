#include "storyboard/harm_words.h"

#include <algorithm>

#include "i18n/messages.h"
#include "scene/motion/event_scan.h"
#include "scene/views/parts.h"
#include "trace/summary/lock_bugs.h"

namespace lockstep::storyboard {
namespace {

using trace::HarmKind;

/// How a harm is explained. The messages take the clients' names, the other party, the written value and the expected one.
struct HarmWords {
  i18n::Key label;
  i18n::Key caption;
  i18n::Key why;
  const char* lesson;
};

constexpr HarmWords kHarmWords[] = {
    {"harm.two_holders", "harm.two_holders.caption", "harm.two_holders.why", "L18"},
    {"harm.two_workers", "harm.two_workers.caption", "harm.two_workers.why", "L01"},
    {"harm.foreign_delete", "harm.foreign_delete.caption", "harm.foreign_delete.why", "L46"},
    {"harm.lost_update", "harm.lost_update.caption", "harm.lost_update.why", "L18"},
    {"harm.stale_write", "harm.stale_write.caption", "harm.stale_write.why", "L18"},
    {"harm.repeated_write", "harm.repeated_write.caption", "harm.repeated_write.why", "L24"},
    {"harm.valid_rejected", "harm.valid_rejected.caption", "harm.valid_rejected.why", "L20"},
    {"harm.billed_twice", "harm.billed_twice.caption", "harm.billed_twice.why", "L31"},
    {"harm.not_billed", "harm.not_billed.caption", "harm.not_billed.why", "L31"},
    {"harm.deadlock", "harm.deadlock.caption", "harm.deadlock.why", "L50"},
    {"harm.waits_for_itself", "harm.waits_for_itself.caption", "harm.waits_for_itself.why", "L48"},
    {"harm.never_woken", "harm.never_woken.caption", "harm.never_woken.why", "L11"},
    {"harm.starved", "harm.starved.caption", "harm.starved.why", "L14"},
    {"harm.never_expires", "harm.never_expires.caption", "harm.never_expires.why", "L27"},
    {"harm.no_leader", "harm.no_leader.caption", "harm.no_leader.why", "L30"},
    {"harm.abandoned", "harm.abandoned.caption", "harm.abandoned.why", "L47"},
    {"harm.hung_holder", "harm.hung_holder.caption", "harm.hung_holder.why", "L17"},
    {"harm.blocked_holder", "harm.blocked_holder.caption", "harm.blocked_holder.why", "L35"},
    {"harm.no_server", "harm.no_server.caption", "harm.no_server.why", "L29"},
    {"harm.graded", "harm.graded.caption", "harm.graded.why", "L03"},
};
static_assert(std::size(kHarmWords) == static_cast<size_t>(HarmKind::kGraded) + 1);

bool frees_early(const scenario::ClientSpec& client) {
  return std::visit(
      [](const auto& options) {
        if constexpr (requires { options.caller; }) return options.caller.inner_release_frees;
        if constexpr (requires { options.inner_release_frees; }) return options.inner_release_frees;
        return false;
      },
      client.options);
}

HarmWords harm_words(const trace::Trace& run, const trace::Harm& harm) {
  HarmWords words = kHarmWords[static_cast<size_t>(harm.kind)];
  if (const trace::LockBug* bug = trace::find_lock_bug(harm.other); bug != nullptr && harm.kind == HarmKind::kGraded)
    return {words.label, bug->caption, bug->fix, bug->lesson};
  const recipes::Traits traits = views::traits_in(run, harm.clients.front());
  const scenario::Scenario& played = run.header().scenario;
  const trace::EventData data = run.event(harm.event).data;
  if (harm.kind == HarmKind::kTwoHolders) {
    if (run.last().counters.sessions_expired == 0) words.lesson = "L03";  // The lock's code is at fault.
    if (scenario::uses_redis(played)) words.lesson = "L27";
    if (std::any_of(played.clients.begin(), played.clients.end(), frees_early))
      words = {words.label, words.caption, "harm.freed_early.why", "L26"};
    if (traits.elects) words = {"harm.two_leaders", "harm.two_leaders.caption", words.why, "L30"};
    if (traits.counts_permits) words = {"harm.permits", words.caption, "harm.permits.why", "L33"};
  }
  if (harm.kind == HarmKind::kTwoWorkers && traits.contends) words.lesson = traits.elects ? "L30" : "L45";
  if (harm.kind == HarmKind::kNoServer && played.servers.size() > 1) words.why = "harm.no_majority.why";
  if (harm.kind == HarmKind::kNoServer && traits.lease)
    words = {words.label, words.caption, "harm.no_master.why", "L27"};
  if (harm.kind == HarmKind::kDeadlock && !run.has_own_locks())
    words = {words.label, words.caption, "harm.one_queue.why", "L15"};
  if (harm.kind == HarmKind::kLostUpdate && harm.expected < data.value && played.resource.is_stock)
    words.label = "harm.lost_sale";
  if (harm.kind != HarmKind::kLostUpdate && harm.kind != HarmKind::kStaleWrite) return words;
  if (!traits.contends) words.lesson = "L01";
  const bool is_fenced = played.resource.rule != scenario::RegisterRule::kNone && data.token >= 0;
  if (is_fenced) words.lesson = "L22";
  if (is_fenced && data.stale) words.why = "harm.despite_fencing";
  return words;
}

std::string harm_text(const trace::Trace& run, const trace::Harm& harm, i18n::Key key, i18n::Language language) {
  return i18n::tr(language, key, motion::client_names(harm.clients, language), harm.other,
                  run.event(harm.event).data.value, harm.expected);
}

}  // namespace

std::string_view name_of(HarmKind kind) {
  const i18n::Key label = kHarmWords[static_cast<size_t>(kind)].label;
  return label.substr(label.find('.') + 1);
}

std::string harm_caption(const trace::Trace& run, const trace::Harm& harm, i18n::Language language) {
  return harm_text(run, harm, harm_words(run, harm).caption, language);
}

Consequence explain(const trace::Trace& run, const trace::Harm& harm, i18n::Language language) {
  const HarmWords words = harm_words(run, harm);
  std::string text = harm_text(run, harm, words.why, language);
  if (harm.kind == HarmKind::kGraded && trace::find_lock_bug(harm.other) != nullptr)
    text = i18n::tr(language, "grade.usual_fix", text);
  return {.headline = i18n::tr(language, words.label), .text = text, .tone = Tone::kHarmful, .lesson = words.lesson};
}

}  // namespace lockstep::storyboard
