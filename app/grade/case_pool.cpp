#include "grade/case_pool.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <filesystem>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <thread>
#include <tuple>
#include <utility>

#include "grade/case_turn.h"
#include "grade/method_outcomes.h"
#include "grade/search/search.h"
#include "i18n/messages.h"
#include "live/system/machine_resources.h"
#include "platform/output.h"
#include "trace/json.h"

namespace lockstep::grade {
namespace {

constexpr int64_t kCasesPerCore = 3;
constexpr int64_t kBytesPerCase = 500 << 20;  // A server and up to six JVMs.
constexpr int64_t kCapacityMax = 24;
/// More workers would spend longer starting their servers than they save.
constexpr int kUsefulJobsMax = 4;
constexpr int kSearchJobsMax = 8;

bool has_step(const Case& test, Verb verb) {
  return std::any_of(test.steps.begin(), test.steps.end(), [&](const Step& step) { return step.verb == verb; });
}

class CasePool {
 public:
  CasePool(const std::vector<Case>& cases, const PoolOptions& options, const std::atomic<bool>& cancel)
      : cases_(cases), options_(options), cancel_(cancel), finished_(cases.size()), search_(cases) {
    for (size_t index = 0; index < cases.size(); ++index) {
      if (cases[index].search == Disturbance::kNone) tasks_.push_back({index, false});
    }
    // Early, so that the search's orders are known by the time that the other cases are done.
    for (; queued_runs_ < search_.size(); ++queued_runs_)
      tasks_.insert(tasks_.begin() + std::min(std::ssize(tasks_), std::ptrdiff_t{1}), {queued_runs_, true});
  }

  std::vector<scenario::Problem> run() {
    // The first case runs alone, so that a program that does not work at all costs only one server.
    SharedServer server(server_folder(0), cancel_);
    if (!works_alone(server) || !run_next(server)) return problems_;
    const bool searches = search_.size() > 0;
    int jobs =
        options_.jobs > 0 ? options_.jobs : std::min(machine_capacity(), searches ? kSearchJobsMax : kUsefulJobsMax);
    if (!searches) jobs = std::min(jobs, static_cast<int>(tasks_.size()));
    std::vector<std::thread> workers;
    for (int index = 1; index < jobs; ++index) {
      workers.emplace_back([this, index] {
        SharedServer own_server(server_folder(index), done_);  // A server dies with the thread that started it.
        // No case waits for this server to start, and the other workers continue if it cannot.
        if (!own_server.reset_to({}).empty()) return;
        while (run_next(own_server)) continue;
      });
    }
    while (run_next(server)) continue;
    while (running_ > 0 && !cancel_) pause();
    done_ = true;
    for (std::thread& worker : workers) worker.join();
    return problems_;
  }

 private:
  struct Task {
    size_t index = 0;  ///< of a case, or of a run of the search
    bool searches = false;
  };

  struct Finished {
    CaseResult result;
    bool fatal = false;
    bool left_children = false;
  };

  static void pause() { std::this_thread::sleep_for(std::chrono::milliseconds(20)); }

  std::string server_folder(int index) const { return options_.folder + "/server" + std::to_string(index); }

  bool works_alone(SharedServer& server) {
    if (!options_.goes_on_after) return true;
    // A guess about how a client waits shows only when there are several.
    const Case trial = options_.called_class.guesses_waiting ? all_cases().front() : solo_case();
    const CaseTurn turn(options_.may_share ? CaseTurn::Kind::kAlone : CaseTurn::Kind::kShared, cancel_);
    auto outcome = decide_case(trial, options_.command, server, cancel_, shared_setup_, options_.locate);
    shared_setup_.gives_up_early = false;  // Each case finds that out for itself.
    if (!outcome) problems_ = outcome.problems();
    if (!outcome || cancel_) return false;
    return outcome.value().result.verdict != Verdict::kFail || options_.goes_on_after(outcome.value());
  }

  /// Returns whether tasks remain to be started.
  bool run_next(SharedServer& server) {
    std::unique_lock lock(mutex_);
    if (!has_next()) return false;
    if (tasks_.empty()) {
      lock.unlock();
      pause();
      return true;
    }
    const Task task = tasks_.front();
    tasks_.pop_front();
    const Case test = task.searches ? search_.run(task.index) : cases_[task.index];
    ++running_;
    CaseSetup setup = shared_setup_;
    lock.unlock();
    auto outcome = decide_undisturbed(test, server, setup);
    lock.lock();
    if (!cancel_) {
      shared_setup_.without_lock_path = shared_setup_.without_lock_path || setup.without_lock_path;
      if (shared_setup_.own_parent.empty()) shared_setup_.own_parent = setup.own_parent;
      shared_setup_.repeats = shared_setup_.repeats || setup.repeats;
      if (outcome) {
        finish(task, std::move(outcome.value()));
      } else {
        fail(outcome.problems());
      }
    }
    --running_;
    return has_next();
  }

  bool has_next() const { return (!tasks_.empty() || search_.is_recording()) && !stopped_ && !cancel_; }

  void fail(const std::vector<scenario::Problem>& problems) {
    stopped_ = true;
    if (problems_.empty()) problems_ = problems;
  }

  void finish(const Task& task, std::vector<CaseOutcome> outcomes) {
    if (task.searches) {
      search_.finish(task.index, std::move(outcomes.front()));
      for (; queued_runs_ < search_.size(); ++queued_runs_) tasks_.push_back({queued_runs_, true});
      if (options_.on_progress) options_.on_progress(search_.progress());
    } else {
      stopped_ = stopped_ || outcomes.front().fatal;
      const CaseResult& result = outcomes.front().result;
      if (result.id == "hand-off" && result.suspect.doing == Suspect::Doing::kWaiting)
        shared_setup_.stuck_cause = result.cause;
      finished_[task.index] = save(outcomes);
    }
    publish_in_order();
  }

  /// Repeats the case alone if another one may have caused its finding, unless that cause has already occurred alone.
  scenario::Result<std::vector<CaseOutcome>> decide_undisturbed(const Case& test, SharedServer& server,
                                                                CaseSetup& setup) {
    std::optional<CaseTurn> turn(std::in_place, CaseTurn::Kind::kShared, cancel_);
    auto outcomes = decide_all(test, server, setup);
    if (!outcomes || cancel_ || !options_.may_share || outcomes.value().front().result.client.empty()) return outcomes;
    if (!turn->was_alone()) {
      if (is_confirmed(outcomes.value().front().result)) return outcomes;
      turn.emplace(CaseTurn::Kind::kAlone, cancel_);
      if (is_confirmed(outcomes.value().front().result)) return outcomes;
      outcomes = decide_all(test, server, setup);
    }
    const std::lock_guard lock(mutex_);
    if (outcomes) confirmed_causes_.insert(outcomes.value().front().result.cause);
    return outcomes;
  }

  bool is_confirmed(const CaseResult& finding) {
    const std::lock_guard lock(mutex_);
    return !finding.cause.empty() && confirmed_causes_.contains(finding.cause);
  }

  /// The case's own outcome, followed by its other failures.
  scenario::Result<std::vector<CaseOutcome>> decide_all(Case test, SharedServer& server, CaseSetup& setup) {
    const bool is_per_method = has_step(test, Verb::kStartMethod);
    const std::vector<OtherMethod>& methods = options_.called_class.other_methods;
    std::vector<CaseOutcome> outcomes;
    do {
      if (is_per_method && !methods.empty()) test.method = methods[test.method_index];
      auto outcome = decide(test, server, setup);
      if (!outcome) return outcome.problems();
      outcomes.push_back(std::move(outcome.value()));
    } while (is_per_method && ++test.method_index < methods.size() && !cancel_);
    return is_per_method ? outcomes_of_methods(std::move(outcomes), options_.called_class) : std::move(outcomes);
  }

  /// The inner class counts only if it works up to the fault, because it may depend on the program's own setup.
  scenario::Result<CaseOutcome> decide(const Case& test, SharedServer& server, CaseSetup& setup) {
    const bool is_first = !has_begun_.exchange(true);
    if (const auto problem = scenario::output_problem(trace_path(test.id, 0))) return *problem;
    const bool is_timed = has_step(test, Verb::kStartTimed);
    const bool needs_class = has_step(test, Verb::kStartThreads) || has_step(test, Verb::kRequireAbility);
    live::CommandLine inner = is_timed ? options_.timed_command : options_.inner_command;
    if (needs_class) inner = options_.class_command;
    if (!inner.empty() && (is_timed || needs_class || has_step(test, Verb::kLockAgain))) {
      CaseSetup inner_setup = setup;
      auto attempt = decide_case(test, inner, server, cancel_, inner_setup, options_.locate);
      if (!attempt || cancel_) return attempt;
      if (attempt.value().reached_fault || attempt.value().result.skip == Skip::kUntriedMethod) {
        if (needs_class) return attempt;
        i18n::Text& why = attempt.value().result.why;
        why = i18n::both(
            "grade.two_sentences", why,
            i18n::both(is_timed ? "grade.inner_class_timed" : "grade.inner_class", shown_code(options_.inner_class)));
        return attempt;
      }
    }
    auto outcome = decide_case(test, command_, server, cancel_, setup, options_.locate);
    const bool failed = outcome && outcome.value().result.verdict == Verdict::kFail;
    if (!is_first || !failed) return outcome;
    const bool has_new_command = guess_again(server, setup, /*fails_without_fault=*/!outcome.value().reached_fault);
    if (!has_new_command) return outcome;
    return decide_case(test, command_, server, cancel_, setup, options_.locate);
  }

  /// Returns whether it has changed the command. Call it only while the first case runs alone.
  bool guess_again(SharedServer& server, const CaseSetup& setup, bool fails_without_fault) {
    const auto hands_off = [&](const live::CommandLine& command) {
      CaseSetup own = setup;
      const auto outcome = decide_case(all_cases().front(), command, server, cancel_, own);
      return outcome && !cancel_ && outcome.value().result.verdict == Verdict::kPass;
    };
    const std::vector<live::CommandLine>& others = options_.other_commands;
    if (others.empty() || (!fails_without_fault && hands_off(command_))) return false;
    const auto better = std::find_if(others.begin(), others.end(), hands_off);
    if (better == others.end()) return false;
    command_ = *better;
    options_.on_other_guess();
    return true;
  }

  std::string trace_path(std::string_view id, size_t index) const {
    const std::string suffix = index == 0 ? "" : "-" + std::to_string(index + 1);
    return (std::filesystem::path(options_.out) / id).concat(suffix + ".jsonl").string();
  }

  /// Writes the traces of a case's own outcome and of its other failures.
  std::optional<Finished> save(std::span<CaseOutcome> outcomes) {
    const std::string id = outcomes.front().result.id;
    for (size_t index = 0; index < outcomes.size(); ++index) {
      CaseResult& result = outcomes[index].result;
      result.trace = trace_path(id, index);
      const auto write = [&](std::ostream& out) { trace::write_json_lines(outcomes[index].trace, out); };
      auto problem = scenario::write_file(result.trace, write);
      if (!problem) problem = save_locations(result.trace, result.locations);
      if (problem) {
        fail({*problem});
        return std::nullopt;
      }
      if (index > 0) outcomes.front().result.other_failures.push_back(result);
    }
    std::error_code error;
    for (size_t old = outcomes.size(); std::filesystem::remove(trace_path(id, old), error); ++old)
      std::ignore = save_locations(trace_path(id, old), {});
    return Finished{std::move(outcomes.front().result), outcomes.front().fatal, outcomes.front().left_children};
  }

  /// Every case after a fatal one is skipped, even if it has run, so that the report does not depend on timing.
  void publish_in_order() {
    while (published_.size() < cases_.size()) {
      const Case& test = cases_[published_.size()];
      std::optional<Finished>& finished = finished_[published_.size()];
      if (!fatal_case_.empty()) {
        finished = {{.id = std::string(test.id),
                     .why = i18n::both("grade.skip.after_fatal", fatal_case_),
                     .lesson = std::string(test.lesson)}};
      } else if (test.search != Disturbance::kNone && search_.is_finished()) {
        std::vector<CaseOutcome> outcomes = search_.outcomes_of(test, published_);
        finished = save(outcomes);
      }
      if (!finished) return;
      if (finished->fatal) fatal_case_ = test.id;
      options_.publish(published_.emplace_back(std::move(finished->result)), finished->left_children);
    }
  }

  const std::vector<Case>& cases_;
  const PoolOptions& options_;
  const std::atomic<bool>& cancel_;
  live::CommandLine command_ = options_.command;
  std::atomic<bool> has_begun_ = false;
  std::atomic<int> running_ = 0;
  std::atomic<bool> done_ = false;  // Stops servers that are still starting.

  std::mutex mutex_;  // Guards the members below.
  std::vector<std::optional<Finished>> finished_;
  search::Search search_;
  std::deque<Task> tasks_;
  size_t queued_runs_ = 0;
  bool stopped_ = false;
  std::vector<CaseResult> published_;
  std::string_view fatal_case_;
  CaseSetup shared_setup_;  // What one case has learned about the program.
  std::set<std::string> confirmed_causes_;
  std::vector<scenario::Problem> problems_;
};

}  // namespace

int machine_capacity() {
  const live::MachineResources machine = live::machine_resources();
  const int64_t cases = std::min(kCasesPerCore * machine.cores, machine.available_bytes / kBytesPerCase);
  return static_cast<int>(std::clamp<int64_t>(cases, 1, kCapacityMax));
}

std::vector<scenario::Problem> run_cases(const std::vector<Case>& cases, const PoolOptions& options,
                                         const std::atomic<bool>& cancel) {
  return CasePool(cases, options, cancel).run();
}

}  // namespace lockstep::grade
