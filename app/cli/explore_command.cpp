// `lockstep explore`: every interleaving of a scenario, and what breaks it by the fewest moves.

#include <algorithm>
#include <chrono>
#include <iostream>
#include <iterator>
#include <set>

#include <nlohmann/json.hpp>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "course/catalog/opening.h"
#include "explore/applicability.h"
#include "explore/coverage.h"
#include "explore/fault_targets.h"
#include "explore/search.h"
#include "explore/verdict.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "play/counterexample/story.h"
#include "scenario/ignored_options.h"
#include "scenario/reading.h"
#include "trace/formats/sentences.h"
#include "trace/formats/text.h"
#include "trace/json.h"
#include "trace/wait_cycle.h"

namespace lockstep {
namespace {

using explore::Finding;

constexpr uint64_t kSlice = 16'384;  // states between two progress updates
/// All are equally wide.
std::string word_for(explore::Outcome outcome, trace::Language language) {
  switch (outcome) {
    case explore::Outcome::kHolds: return i18n::tr(language, "cli.explore.holds");
    case explore::Outcome::kBroken: return i18n::tr(language, "cli.explore.fails");
    case explore::Outcome::kOccurs: return i18n::tr(language, "cli.explore.occurs");
    case explore::Outcome::kNever: return i18n::tr(language, "cli.explore.never");
    case explore::Outcome::kUnseen: return i18n::tr(language, "cli.explore.unseen");
  }
  return {};
}

void write_verdict(const explore::Search& search, const scenario::Scenario& explored, explore::Links links,
                   const std::vector<Finding>& findings, trace::Language language, bool bounds_lesson,
                   std::ostream& out) {
  const explore::UntriedSteps untried = explore::untried_steps(explored);
  const explore::Progress progress = search.progress();
  const std::string worlds = std::to_string(progress.worlds);
  if (search.is_complete()) {
    out << i18n::tr(language, "cli.explore.complete", worlds)
        << i18n::tr(language, "cli.explore.size", progress.moves, progress.depth) << "\n";
  } else if (search.ran_out_of_ranks()) {
    out << i18n::tr(language, "explore.out_of_ranks") << "\n";
  } else {
    out << i18n::tr(language, "cli.explore.incomplete", worlds, progress.depth) << "\n";
    if (bounds_lesson) out << i18n::tr(language, "cli.explore.lesson_limit", explore::kLessonBytesMax >> 20) << "\n";
  }
  const nlohmann::json faults = scenario::faults_to_json(search.model().scenario().faults);
  std::string allowed;
  for (const auto& [fault, times] : faults.items()) {
    allowed += (allowed.empty() ? "" : ", ") + fault + " (" + times.dump() + ")";
  }
  if (allowed.empty()) allowed = i18n::tr(language, "cli.explore.no_faults");
  out << i18n::tr(language, "cli.explore.faults", allowed) << "\n";
  if (!untried.not_allowed.empty()) out << i18n::tr(language, "cli.explore.untried", untried.not_allowed) << "\n";
  if (!untried.not_modeled.empty()) out << i18n::tr(language, "cli.explore.unmodeled", untried.not_modeled) << "\n";
  std::string inapplicable;
  for (const Finding& finding : findings) {
    if (!finding.found && !is_applicable(finding.property, explored)) {
      inapplicable += "  " + i18n::tr(language, "explore.not_applicable") + "  ";
      inapplicable.append(sentence(finding.property, language)).append("\n");
      continue;
    }
    out << "  " << word_for(outcome_of(finding, search.is_complete()), language) << "  "
        << verdict_line(finding, explored, language);
    if (finding.found)
      out << i18n::tr(language, finding.story.size() == 1 ? "cli.explore.one_step" : "cli.explore.steps",
                      finding.story.size());
    std::string stuck;
    for (const std::string& client : finding.stuck) stuck += (stuck.empty() ? "" : ", ") + client;
    if (!stuck.empty())
      out << i18n::tr(language, finding.stuck.size() == 1 ? "cli.explore.stuck" : "cli.explore.stuck_several", stuck);
    out << "\n";
    if (finding.found && !play::replay(explored, finding.story).faithful)
      out << "          " << i18n::tr(language, "explore.not_replayed") << "\n";
  }
  out << inapplicable << "\n" << i18n::tr(language, "explore.abstractions") << "\n";
  for (const explore::Abstraction& abstraction : explore::abstractions_of(explored, links))
    out << "  - " << abstraction.text.in(language) << "\n";
}

constexpr const char* kKinds[] = {"always", "sometimes", "worth_knowing"};

nlohmann::json verdict_json(const explore::Search& search, const scenario::Scenario& explored, explore::Links links,
                            const std::vector<Finding>& findings, trace::Language language) {
  const explore::Scope scope = explore::scope_of(explored);
  const explore::Progress progress = search.progress();
  nlohmann::json verdict = {{"complete", search.is_complete()},
                            {"allowed", scenario::faults_to_json(search.model().scenario().faults)},
                            {"clients_left_out", scope.left_out},
                            {"fewer_rounds", scope.fewer_rounds},
                            {"states_max", search.limits().worlds_max},
                            {"memory_max_mb", search.limits().bytes_max >> 20},
                            {"worlds", progress.worlds},
                            {"moves", progress.moves},
                            {"depth", progress.depth},
                            {"worlds_by_depth", search.worlds_by_depth()},
                            {"properties", nlohmann::json::array()}};
  for (const explore::Abstraction& abstraction : explore::abstractions_of(explored, links))
    verdict["abstractions"].push_back({{"name", abstraction.name}, {"text", abstraction.text.in(language)}});
  for (const Finding& finding : findings) {
    nlohmann::json one = {{"name", std::string(explore::name_of(finding.property))},
                          {"kind", kKinds[static_cast<size_t>(kind_of(finding.property))]},
                          {"holds", finding.holds()},
                          {"applicable", finding.found || is_applicable(finding.property, explored)},
                          {"decided", finding.found || search.is_complete()}};
    one["text"] = verdict_line(finding, explored, language);
    for (const explore::Abstraction& condition : conditions_of(finding, explored))
      one["assumes"].push_back(condition.name);
    if (finding.found) {
      for (const explore::Move& move : finding.story) one["story"].push_back(search.model().name_of(move));
    }
    if (finding.found) one["replayed"] = play::replay(explored, finding.story).faithful;
    if (!finding.stuck.empty()) one["stuck"] = finding.stuck;
    verdict["properties"].push_back(std::move(one));
  }
  return verdict;
}

/// The shortest story in which something breaks; nullptr: nothing does.
const Finding* shortest_breach(const std::vector<Finding>& findings) {
  const Finding* shortest = nullptr;
  for (const Finding& finding : findings) {
    if (!finding.found || finding.holds()) continue;
    if (shortest == nullptr || finding.story.size() < shortest->story.size()) shortest = &finding;
  }
  return shortest;
}

void write_story(const trace::Trace& story, trace::Language language, std::ostream& out) {
  for (int64_t i = 0; i < story.size(); ++i) {
    if (!trace::is_told(story.kind_at(i))) continue;
    const trace::Event event = story.event(i);
    out << "  " << trace::time_text(event.time_us) << "  " << trace::sentence(story, i, language) << "\n";
  }
}

/// A client that knows it has lost the lock still counts as a holder while its job runs.
void write_workers(const trace::Snapshot& end, trace::Language language, std::ostream& out) {
  std::string workers;
  for (const auto& [id, client] : end.clients) {
    if (client.works && client.process != trace::Process::kCrashed) workers += (workers.empty() ? "" : ", ") + id;
  }
  if (!workers.empty()) out << i18n::tr(language, "cli.explore.still_working", workers) << "\n";
}

/// Reports progress in place on a terminal, and otherwise as a line every few seconds.
void run(explore::Search& search, i18n::Language language) {
  constexpr auto kLogInterval = std::chrono::seconds(2);
  ProgressLine line(i18n::tr(language, "cli.working.searching"), kLogInterval);
  while (search.advance(kSlice)) {
    const explore::Progress progress = search.progress();
    std::string text = i18n::tr(language, "cli.explore.progress", progress.explored, progress.worlds, progress.depth,
                                progress.bytes >> 20);
    if (const auto expected = search.worlds_expected()) text += i18n::tr(language, "cli.explore.estimate", *expected);
    line.set(std::move(text));
  }
}

/// `bounds_lesson`: the limit is the default for built-in lessons.
int explore_within(const ExploreCommand& command, bool bounds_lesson) {
  if (!command.out.empty()) {
    if (const auto problem = scenario::output_problem(command.out)) return complain({*problem});
  }
  scenario::Result<course::Opened> opened = course::open_file(command.file);
  if (!opened) return complain(opened.problems());
  if (opened.value().recorded) return complain({bad_argument(command.file, i18n::diagnostic("cli.explore.is_trace"))});
  const scenario::Result<scenario::Scenario> scenario = course::scenario_of(opened.value(), command.variant);
  if (!scenario) return complain(scenario.problems());
  if (const auto refusal = explore::refusal_of(scenario.value(), command.links))
    return complain({bad_argument(command.file, refusal->in(i18n::diagnostic_language()))});
  if (!opened.value().lesson) warn_of_ignored_options(scenario.value(), command.language, std::cerr);
  explore::Search search(scenario.value(), command.limits, {.links = command.links});
  if (command.limits.threads > 1) {
    std::cerr << i18n::tr(command.language, "cli.explore.threads_used", search.threads_used(), command.limits.threads)
              << "\n";
  }
  run(search, command.language);
  const std::vector<Finding> findings = play::playable_findings(search, scenario.value());
  const Finding* breach = shortest_breach(findings);
  const trace::Language language = command.language;
  const auto tell = [&](std::ostream& out) {
    if (command.format == Output::kText)
      return write_verdict(search, scenario.value(), command.links, findings, language, bounds_lesson, out);
    out << verdict_json(search, scenario.value(), command.links, findings, language).dump(2) << "\n";
  };
  std::vector<scenario::Problem> problems;
  if (command.out == "-") tell(std::cerr);  // Standard output is the story's.
  if (command.out != "-") problems = put_out({}, tell);
  if (!problems.empty()) return complain(problems);
  if (breach == nullptr) {
    if (!command.out.empty()) std::cerr << i18n::tr(language, "cli.explore.nothing_saved", command.out) << "\n";
    const bool all = std::all_of(findings.begin(), findings.end(), [](const Finding& one) { return one.holds(); });
    return all && search.is_complete() ? kExitDone : kExitFailed;  // What was not looked at may break.
  }
  const trace::Trace story = play::tell(scenario.value(), breach->story);
  if (!command.out.empty()) {
    problems = put_out(command.out, [&](std::ostream& out) { trace::write_json_lines(story, out); });
    if (problems.empty() && command.out != "-")
      std::cerr << i18n::tr(language, "cli.explore.saved", command.out) << "\n";
  } else if (command.format == Output::kText) {
    problems = put_out({}, [&](std::ostream& out) {
      const std::string what(sentence(breach->property, command.language));
      out << i18n::tr(language, "cli.explore.counterexample", what) << "\n";
      write_story(story, command.language, out);
      if (breach->property == explore::Property::kOneHolder) write_workers(story.last(), command.language, out);
      const std::string deadlock = story.has_own_locks() ? trace::deadlock_text(story.last(), language) : "";
      if (!deadlock.empty()) out << "  " << deadlock << "\n";
      if (breach->property == explore::Property::kSomebodyLeads)
        out << "  " << i18n::tr(language, "cli.explore.no_leader", trace::time_text(story.last().time_us)) << "\n";
      for (const std::string& client : breach->stuck) out << i18n::tr(language, "cli.explore.doomed", client) << "\n";
    });
  }
  if (!problems.empty()) return complain(problems);
  return kExitFailed;
}

}  // namespace

void declare_explore(cli::Command& command) {
  command.describe("cli.explore.summary", "cli.explore.footer");
  auto& options = command.make<ExploreCommand>();
  auto& memory_mb = command.make<std::optional<uint64_t>>();
  auto& states_max = command.make<std::optional<uint64_t>>();
  add_input(command, options.file, "cli.explore.file").required();
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  command.number("--states-max", "N", states_max, {1, 4'000'000'000}, "cli.explore.states_max");
  command.number("--memory-max", "MB", memory_mb, {16, 1 << 20}, "cli.explore.memory_max");
  command.number("--threads", "N", options.limits.threads, {1, 64}, "cli.explore.threads");
  command.choice("--links", options.links, {{"atomic", explore::Links::kAtomic}, {"full", explore::Links::kFull}},
                 "cli.explore.links");
  add_format(command, options.format);
  command.text("--out", "FILE", options.out, "cli.explore.out");
  command.language(options.language);
  command.run = [&] {
    const bool bounds_lesson = !states_max && !memory_mb && options.links == explore::Links::kAtomic &&
                               course::is_built_in_lesson(options.file);
    if (states_max) options.limits.worlds_max = *states_max;
    if (memory_mb) options.limits.bytes_max = *memory_mb << 20;
    if (bounds_lesson) options.limits.bytes_max = explore::kLessonBytesMax;
    return explore_within(options, bounds_lesson);
  };
}

}  // namespace lockstep
