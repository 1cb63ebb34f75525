#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/place.h"
#include "course/authoring/draft_parts.h"
#include "course/authoring/event_headline.h"
#include "i18n/messages.h"
#include "play/cue.h"
#include "scenario/reading.h"
#include "trace/formats/text.h"
#include "trace/summary/harm_words.h"
#include "trace/summary/judge.h"

namespace lockstep::course {
namespace {

using nlohmann::json;
using scenario::text_to_json;
using trace::Event;
using trace::EventKind;
using trace::Language;

/// A story with more parts is one that nobody follows: then only what matters most is told.
constexpr size_t kMomentsMax = 10;

/// How much a story needs the event; 0: not at all.
int weight_of(const Event& event) {
  switch (event.kind) {
    case EventKind::kIntervened:
    case EventKind::kSessionExpired:
    case EventKind::kLost:
    case EventKind::kFailed:
    case EventKind::kWriteRefused: return 4;
    case EventKind::kWriteAccepted: return event.data.stale ? 4 : 2;
    case EventKind::kAcquired:
    case EventKind::kTaskChanged:
    case EventKind::kTimedOut:
    case EventKind::kCancelled:
    case EventKind::kAdopted: return 3;
    case EventKind::kReleased:
    case EventKind::kRoleChanged: return 1;
    default: return 0;
  }
}

/// As part of a lesson's text, in which its marks are no markup.
std::string as_markdown(const std::string& plain) {
  std::string text;
  for (const char c : plain) {
    if (std::string_view("\\`*_[<&").find(c) != std::string_view::npos) text += '\\';
    text += c;
  }
  return text;
}

/// Removes and returns the first harm that begins in the instant of this event, before the next of `moments`.
std::optional<trace::Harm> take_harm(std::vector<trace::Harm>& harms, const trace::Trace& run,
                                     const std::vector<int64_t>& moments, int64_t index) {
  const auto next = std::upper_bound(moments.begin(), moments.end(), index);
  const int64_t end = next == moments.end() ? run.size() : *next;
  const auto found = std::find_if(harms.begin(), harms.end(), [&](const trace::Harm& one) {
    return one.event < end && run.time_at(one.event) == run.time_at(index);
  });
  if (found == harms.end()) return std::nullopt;
  trace::Harm harm = std::move(*found);
  harms.erase(found);
  return harm;
}

/// What the event's headline leaves out, and any harm that it causes.
std::string narration_of(const trace::Trace& run, const Event& event, const std::optional<trace::Harm>& harm, Language language) {
  std::string text = event_details(run, event).in(language);
  if (harm) {
    if (!text.empty() && language == Language::kEn) text += ' ';
    text += trace::text_of(run, *harm, language).caption + i18n::tr(language, "common.period");
  }
  return as_markdown(text);
}

/// A draft has no headlines, so an event's headline starts its text.
std::string draft_text(const Beat& step, const Text& hint, Language language) {
  const std::string space = language == Language::kEn ? " " : "";
  std::string text;
  if (!step.moment.until.empty())
    text = as_markdown(step.headline.in(language)) + i18n::tr(language, "common.period") + space;
  if (!step.text.in(language).empty()) text += step.text.in(language) + space;
  return text + hint.in(language);
}

/// What the event is about, for the stage to point at.
std::string focus_of(const Event& event, const trace::Snapshot& now) {
  const std::string lane = scenario::pointer_step(event.lane);
  const auto target = scenario::intervention_named(event.data.what);
  if (event.kind == EventKind::kSessionExpired) return "/sessions/" + scenario::pointer_step(event.data.session);
  if (event.kind == EventKind::kWriteAccepted || event.kind == EventKind::kWriteRefused)
    return "/ledger/" + std::to_string(now.ledger.size());
  if (trace::find(now.clients, event.lane) != nullptr) return "/clients/" + lane;
  if (event.kind == EventKind::kIntervened && target && trace::find(now.clients, target->target) != nullptr)
    return "/clients/" + scenario::pointer_step(target->target);
  return {};
}

std::string names_of(const trace::Trace& run, Language language) {
  const auto& clients = run.header().scenario.clients;
  if (clients.size() > 4) return clients.front().id + " … " + clients.back().id;
  std::string names;
  for (size_t i = 0; i < clients.size(); ++i) {
    if (i > 0) names += i18n::message(language, i + 1 == clients.size() ? "common.list_and" : "common.list_separator");
    names += clients[i].id;
  }
  return names;
}

/// "session-expired", or "acquired-2" for the second step of that kind.
std::string step_id_for(const Event& event, const std::vector<Beat>& earlier) {
  std::string kind(trace::name_of(event.kind));
  std::replace(kind.begin(), kind.end(), '_', '-');
  std::string id = kind;
  const auto has_id = [&](const Beat& step) { return step.id == id; };
  for (int32_t number = 2; std::any_of(earlier.begin(), earlier.end(), has_id); ++number)
    id = kind + "-" + std::to_string(number);
  return id;
}

Beat step_of_run(std::string id, const Text& text, Moment moment) {
  Beat step;
  step.id = std::move(id);
  step.text = text;
  step.moment = std::move(moment);
  return step;
}

}  // namespace

bool is_trouble(const Event& event) { return weight_of(event) == 4; }

std::vector<int64_t> deciding_moments(const trace::Trace& run) {
  for (int least = 1;; ++least) {
    std::vector<int64_t> moments;
    for (int64_t i = 0; i < run.size(); ++i) {
      if (trace::is_mark(run.kind_at(i)) && weight_of(run.event(i)) >= least) moments.push_back(i);
    }
    if (moments.size() <= kMomentsMax || least == 4) return moments;
  }
}

std::vector<Beat> steps_of_run(const trace::Trace& run, const trace::Ending& ending,
                               const std::vector<int64_t>& moments) {
  const std::string count = std::to_string(run.header().scenario.clients.size());
  const Text names = {names_of(run, Language::kZh), names_of(run, Language::kEn)};
  std::vector<Beat> steps = {step_of_run("start", i18n::both("draft.first_step", count, names), {})};
  std::vector<trace::Harm> harms = trace::judge(run).harms();
  int64_t from = trace::kNoEvent;
  for (const int64_t index : moments) {
    const std::vector<scenario::Condition> until = play::cue(run, from, index);
    if (until.empty()) continue;
    const Event event = run.event(index);
    const std::optional<trace::Harm> harm = take_harm(harms, run, moments, index);
    const Text text = {narration_of(run, event, harm, Language::kZh), narration_of(run, event, harm, Language::kEn)};
    steps.push_back(step_of_run(step_id_for(event, steps), text, {.until = until}));
    steps.back().focus = focus_of(event, run.snapshot(index));
    steps.back().headline = event_headline(run, event);
    from = index;
  }
  const Text reason = {trace::words_of(ending, Language::kZh), trace::words_of(ending, Language::kEn)};
  steps.push_back(step_of_run("end", i18n::both("draft.last_step", reason), {.at_end = true}));
  steps.back().headline = i18n::both("lecture.run_end");
  return steps;
}

json draft_beats(const trace::Trace& run, const trace::Ending& ending) {
  json beats = json::array();
  for (const Beat& step : steps_of_run(run, ending, deciding_moments(run))) {
    Text ask = to_write("draft.hint.explanation");
    if (beats.empty()) ask = to_write("draft.hint.introduction");
    if (step.moment.at_end) ask = to_write("draft.hint.variant");
    const Text text = {draft_text(step, ask, Language::kZh), draft_text(step, ask, Language::kEn)};
    json beat = {{"id", step.id}, {"text", text_to_json(text)}};
    if (!step.focus.empty()) beat["focus"] = step.focus;
    if (step.moment.at_end) beat["at_end"] = true;
    for (const scenario::Condition& condition : step.moment.until)
      beat["until"].push_back(scenario::condition_to_json(condition));
    beats.push_back(std::move(beat));
  }
  return beats;
}

}  // namespace lockstep::course
