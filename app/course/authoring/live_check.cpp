#include "course/authoring/live_check.h"

#include <algorithm>
#include <memory>
#include <string>

#include "base/place.h"
#include "course/authoring/route_check.h"
#include "course/lesson/evidence.h"
#include "course/lesson/quiz.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "trace/conditions.h"

namespace lockstep::course {
namespace {

void check_live_claim(const Claim& claim, const Finding& finding, bool should_break, const scenario::Place& place,
                      LiveReport& report) {
  if (finding.verdict == (should_break ? Verdict::kBroken : Verdict::kHolds)) {
    ++report.claims;
    return;
  }
  std::string message = i18n::diagnostic(should_break ? "error.check.live_claim_holds" : "error.check.live_claim_fails",
                                         claim.id, trace::to_text(finding.value));
  if (finding.at) message += i18n::diagnostic("error.check.after_event", *finding.at + 1);
  report.problems.push_back(place.problem(message));
}

void check_live_answer(const Prediction& prediction, const std::optional<Answer>& live,
                       const std::optional<Answer>& simulated, const scenario::Place& place, LiveReport& report) {
  if (!live) {
    if (simulated) report.problems.push_back(place.problem(i18n::diagnostic("error.check.no_answer")));
    return;
  }
  const std::string found = i18n::diagnostic("error.check.live_answer", trace::to_text(live->value));
  if (!option_for(prediction, live->value)) {
    report.problems.push_back(place.problem(i18n::diagnostic("error.check.live_answer_not_listed", found)));
    return;
  }
  ++report.predictions;
  if (simulated && simulated->value != live->value) {
    report.notes.push_back(place.problem(
        i18n::diagnostic("error.check.differs_from_simulation", found, trace::to_text(simulated->value))));
  }
}

}  // namespace

LiveReport check_live_run(const Lesson& lesson, std::optional<size_t> variant, const trace::Trace& trace,
                          LiveServers servers) {
  const auto shared = std::make_shared<const Lesson>(lesson);
  Evidence live(shared, variant);
  live.read(trace, true);
  Evidence simulated(shared, variant);
  simulated.read(play::play_to_end(variant ? lesson.variants[*variant].scenario : lesson.scenario), true);

  LiveReport report;
  const scenario::Place file{lesson.file, ""};
  const auto breaks = variant ? lesson.variants[*variant].breaks : std::vector<std::string>();
  for (size_t i = 0; i < lesson.claims.size(); ++i) {
    const Claim& claim = lesson.claims[i];
    if (why_not_live(claim, servers)) continue;
    const bool should_break = std::find(breaks.begin(), breaks.end(), claim.id) != breaks.end();
    check_live_claim(claim, live.claim(i), should_break, file.at("claims").at(i), report);
  }
  for (size_t i = 0; i < lesson.beats.size(); ++i) {
    const Beat& beat = lesson.beats[i];
    const scenario::Place place = step_in_file(lesson, i);
    if (live.beat_at(i)) {
      ++report.steps;
      if (beat.predict)
        check_live_answer(*beat.predict, live.answer(i), simulated.answer(i), place.at("predict"), report);
    } else if (must_reach(lesson, beat, variant)) {
      report.problems.push_back(place.problem(i18n::diagnostic("error.check.step_unreachable")));
    }
  }
  // A sampled trace can lack the server state that a route's steps wait for.
  if (servers != LiveServers::kLocal) return report;
  for (scenario::Problem& problem : check_route_run(lesson, variant, trace))
    report.problems.push_back(std::move(problem));
  return report;
}

}  // namespace lockstep::course
