// Describes a moment of a run that has no script: its picture, its three lights and what has happened.
#include <algorithm>

#include "i18n/messages.h"
#include "scene/motion/event_scan.h"
#include "scene/views/parts.h"
#include "storyboard/harm_words.h"
#include "storyboard/kinds.h"
#include "storyboard/lights.h"
#include "storyboard/overview.h"
#include "storyboard/run_log.h"

namespace lockstep::storyboard {
namespace {

/// True for a rejected stale write, and for a harm that lasts at `position`.
bool has_consequence(const RunLog& log, const Mark& mark, int64_t position) {
  if (mark.kind == MarkKind::kHarm) return log.harms()[mark.harm].lasts_at(position);
  return mark.kind == MarkKind::kFenced;
}

Consequence consequence_at(const RunLog& log, const Mark& mark, i18n::Language language) {
  if (mark.kind == MarkKind::kFenced) {
    return {.headline = i18n::tr(language, "light.fenced"),
            .text = i18n::tr(language, "light.fenced.why", log.run().event(mark.event).data.peer),
            .tone = Tone::kGood,
            .lesson = "L18"};
  }
  return explain(log.run(), log.harms()[mark.harm], language);
}

motion::KeyEvent marked_event(const trace::Trace& run, const trace::Event& event) {
  using motion::Happening;
  using trace::EventKind;
  const auto by = [&](const std::string& who, i18n::Key words, Happening what = Happening::kDetail) {
    return motion::KeyEvent{what, {event}, {who}, words};
  };
  switch (event.kind) {
    case EventKind::kIntervened: return motion::fault_event(run, event);
    case EventKind::kAcquired:
      if (views::traits_in(run, event.lane).counts_permits) return by(event.lane, "motion.acquire_permit");
      return by(event.lane, views::traits_in(run, event.lane).elects ? "motion.leads" : "motion.acquire_plainly");
    case EventKind::kWriteAccepted:
      return by(event.data.peer, event.data.what == "add" ? "" : "motion.writes", Happening::kWrite);
    case EventKind::kWriteRefused: return by(event.data.peer, "", Happening::kWrite);
    case EventKind::kSessionExpired: return by(event.data.peer, "motion.expire_plainly");
    case EventKind::kConfirmed: return by(event.lane, "motion.keeps");
    case EventKind::kTimedOut: return by(event.lane, "motion.time_out");
    case EventKind::kRoleChanged: return by(event.lane, "motion.server.leads");
    case EventKind::kKeyChanged: return by(event.lane, "motion.key.expire");
    default: return by(event.lane, "");
  }
}

std::string mark_caption(const RunLog& log, const Mark& mark, i18n::Language language) {
  const trace::Trace& run = log.run();
  if (mark.kind == MarkKind::kHarm) return harm_caption(run, log.harms()[mark.harm], language);
  views::VisibleItems names;  // A single server is called ZooKeeper.
  names.servers = run.header().scenario.servers.size() - 1;
  return motion::caption_of(marked_event(run, run.event(mark.event)), names, language);
}

/// Routine is listed only where it is recent or next to something notable. An ellipsis stands for the rest.
std::vector<HistoryLine> history_at(const RunLog& log, int64_t position, i18n::Language language) {
  constexpr size_t kLines = 10;
  constexpr size_t kRecent = 2;
  constexpr const char* kGap = "…";
  std::vector<HistoryLine> lines;
  const std::span<const Mark> marks = log.marks(position);
  const auto is_notable = [&](size_t index) { return index < marks.size() && marks[index].is_notable(); };
  for (size_t index = marks.size(); index-- > 0 && lines.size() < kLines;) {
    const Mark& mark = marks[index];
    const bool is_recent = index + kRecent >= marks.size();
    const bool is_near_notable = is_notable(index + 1) || is_notable(index - 1) || is_notable(index - 2);
    if (is_recent || is_notable(index) || is_near_notable) {
      const HistoryLine line = {views::seconds_text(log.run().time_at(mark.event), language),
                                mark_caption(log, mark, language), mark.role()};
      // A conflict is listed after the grant that causes it, once that has been shown.
      const bool follows_grant = mark.kind == MarkKind::kHarm && trace::precedes_grant(log.run(), mark.event) &&
                                 index + 1 < marks.size() && marks[index + 1].event == mark.event + 1;
      lines.insert(lines.begin() + (follows_grant ? 1 : 0), line);
    } else if (lines.front().time != kGap) {
      lines.insert(lines.begin(), {kGap, ""});
    }
  }
  return lines;
}

}  // namespace

std::string caption_at(const RunLog& log, int64_t position, i18n::Language language) {
  return log.marks(position).empty() ? "" : mark_caption(log, log.marks(position).back(), language);
}

StopPicture run_still(const RunLog& log, int64_t position, trace::Snapshot now, std::string caption,
                      i18n::Language language) {
  const trace::Trace& run = log.run();
  views::VisibleItems shown = steady_overview_of({run, position, now}, language);
  const std::span<const Mark> marks = log.marks(position);
  if (!marks.empty() && has_consequence(log, marks.back(), position)) {
    const Mark& last = marks.back();
    if (last.kind == MarkKind::kFenced) {
      shown.benefit = i18n::tr(language, "light.fenced");
    } else {
      shown.damage = consequence_at(log, last, language).headline;
      shown.spares_data = trace::invariant_of(log.harms()[last.harm].kind) != trace::Invariant::kData;
    }
  }
  auto draw = [&run, position, shown, now = std::move(now), caption = std::move(caption)](const views::Look& look) {
    return views::compose({run, position, now}, shown, look, caption);
  };
  return {std::move(shown), std::move(draw)};
}

Consequence verdict_of(const RunLog& log, i18n::Language language) {
  Consequence verdict = {.headline = "", .tone = Tone::kGood};
  for (const Mark& mark : log.marks()) {
    if (!mark.decides()) continue;
    const Consequence one = consequence_at(log, mark, language);
    if (mark.event == log.outcome()) verdict.tone = one.tone;
    if (verdict.headline.find(one.headline) != std::string::npos) continue;
    verdict.headline =
        verdict.headline.empty() ? one.headline : i18n::tr(language, "light.then", verdict.headline, one.headline);
  }
  if (verdict.headline.empty()) verdict.headline = i18n::tr(language, "light.no_harm");
  return verdict;
}

Stop stop_at(const AtRun& place, const Reader& reader) {
  const RunLog& log = *place.log;
  const i18n::Language language = reader.language;
  const auto still = [&log, at = place.at, language] {
    return run_still(log, at, log.run().snapshot(at), caption_at(log, at, language), language);
  };
  Stop stop = {.id = "event-" + std::to_string(place.at + 1),
               .title = log.run().header().scenario.name,
               .figures = {{still}},
               .lights = lights_at(log, place.at, language),
               .history = history_at(log, place.at, language)};
  // It stays until the next fault, or until the harm has passed.
  const std::span<const Mark> marks = log.marks(place.at);
  for (auto mark = marks.rbegin(); mark != marks.rend() && mark->kind != MarkKind::kFault; ++mark) {
    if (!has_consequence(log, *mark, place.at)) continue;
    stop.consequence = consequence_at(log, *mark, language);
    break;
  }
  return stop;
}

}  // namespace lockstep::storyboard
