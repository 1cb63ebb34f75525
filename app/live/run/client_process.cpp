#include "live/run/client_process.h"

#include <algorithm>
#include <utility>

#include "i18n/messages.h"
#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"

namespace lockstep::live {
namespace {

constexpr TimeUs kStopPatience = 2 * kSecond;
constexpr TimeUs kStartPatience = 20 * kSecond;

}  // namespace

std::vector<scenario::Problem> ClientProcess::start(const scenario::Scenario& scenario, ClientOrder begin) {
  paused_ = stands_ = ended_ = stops_itself_ = false;
  pause_line_ = 0;
  begin.verb = ClientVerb::kBegin;
  begin.client = id();
  begin.start = ++starts_;
  std::vector<scenario::Problem> problems = process_->start(to_line(begin, scenario));
  if (!problems.empty()) return problems;
  for (const ClientOrder& kept : kept_orders_) order(kept);
  kept_orders_.clear();
  return {};
}

bool ClientProcess::order(const ClientOrder& order) {
  if (order.verb == ClientVerb::kAcquire) ended_ = false;
  if (starts_ > 0) return process_->write_line(to_line(order));
  kept_orders_.push_back(order);
  return true;
}

std::vector<ClientReport> ClientProcess::hear() {
  std::vector<ClientReport> reports;
  std::string line;
  while (process_->take_line(line)) {
    ClientReport report;
    if (!from_line(line, report)) continue;
    startup_.observe(report, process_->runs_curator(), monotonic_us());
    if (report.kind == ReportKind::kEnded) ended_ = true;
    if (report.kind == ReportKind::kAtBreak) stops_itself_ = report.then == AtBreak::kStopItself;
    if (report.kind == ReportKind::kEvent && report.event == trace::EventKind::kConnected) {
      session_ = {report.session_id, from_hex(report.password)};
    }
    reports.push_back(std::move(report));
  }
  return reports;
}

bool ClientProcess::is_under_way() const { return startup_.is_under_way(monotonic_us()); }

ProcessChange ClientProcess::poll() {
  const ProcessChange change = process_->poll();
  if (change == ProcessChange::kStopped) stands_ = true;
  if (change == ProcessChange::kContinued) stands_ = false;
  return change;
}

bool ClientProcess::pause() {
  if (paused_ || !running()) return false;
  // Two signals would stop it twice: once now, and once after it was told to go on.
  if (!std::exchange(stops_itself_, false)) process_->signal(kSignalStop);
  const TimeUs until = monotonic_us() + kStopPatience;
  while (monotonic_us() < until) {
    if (stands_) return paused_ = true;
    if (poll() == ProcessChange::kEnded) return false;
    if (stands_) continue;
    sleep_us(500);
  }
  return false;
}

void ClientProcess::request_pause_at(int line) {
  if (std::exchange(pause_line_, line) != 0) return;
  order({.verb = ClientVerb::kBreak, .line = line, .visit = 0, .then = AtBreak::kStopItself});
}

bool ClientProcess::take_requested_pause(const ClientReport& report) {
  return report.then == AtBreak::kStopItself && report.data.line == pause_line_ && std::exchange(pause_line_, 0) != 0;
}

bool ClientProcess::resume() {
  if (!paused_ || !process_->signal(kSignalContinue)) return false;
  paused_ = stands_ = stops_itself_ = false;
  return true;
}

bool ClientProcess::crash() {
  if (!process_->signal(kSignalKill)) return false;
  const TimeUs until = monotonic_us() + kStopPatience;
  while (running() && monotonic_us() < until) {
    if (poll() == ProcessChange::kEnded) break;
    sleep_us(500);
  }
  paused_ = stands_ = false;  // Its last words are still in the channel.
  return ended_ = true;
}

void ClientProcess::ask_to_quit() {
  if (!running()) return;
  ended_ = true;  // Whoever wants it from now on wants its next start.
  order({.verb = ClientVerb::kQuit});
  if (paused_) process_->signal(kSignalContinue);
}

void ClientProcess::stop(TimeUs grace_us) { process_->stop(grace_us); }

// ---- Resource ----------------------------------------------------------------------------------------

std::vector<scenario::Problem> ResourceProcess::start(const std::string& program, const std::string& database,
                                                      const scenario::ResourceSpec& spec) {
  auto process = Process::start({.arguments = {program, "resource"}});
  if (!process) return process.problems();
  process_ = std::move(process.value());
  ResourceBegin begin = {.database = database, .id = spec.id, .rule = spec.rule, .initial = spec.initial_value};
  for (const std::string& task : spec.tasks) begin.tasks += (begin.tasks.empty() ? "" : ",") + task;
  begin.bills_keys_once = spec.bills_keys_once;
  begin.knows_requests = spec.knows_requests;
  begin.never_negative = spec.never_negative;
  process_.write_line(to_line(begin));
  const TimeUs until = monotonic_us() + kStartPatience;
  std::string line;
  while (!lines_.take(line)) {
    wait_readable(process_.channel(), 20 * kMillisecond);
    lines_.read_from(process_.channel());
    if (process_.poll() == ProcessChange::kEnded || monotonic_us() > until) {
      return {{database, "", i18n::diagnostic("error.live.database_start", process_.ending()),
               scenario::ProblemKind::kEnvironment}};
    }
  }
  port_ = static_cast<uint16_t>(std::atoi(line.c_str()));
  return {};
}

std::vector<Judgement> ResourceProcess::hear() {
  lines_.read_from(process_.channel());
  std::vector<Judgement> judgements = std::exchange(heard_, {});
  std::string line;
  while (lines_.take(line)) {
    Judgement judgement;
    if (from_line(line, judgement)) judgements.push_back(std::move(judgement));
  }
  return judgements;
}

TimeUs ResourceProcess::set_rule(scenario::RegisterRule rule) {
  process_.write_line(to_line(RuleOrder{rule}));
  const TimeUs until = monotonic_us() + kSecond;
  while (monotonic_us() < until && process_.poll() != ProcessChange::kEnded) {
    heard_ = hear();
    const auto ruled =
        std::find_if(heard_.begin(), heard_.end(), [](const Judgement& one) { return one.outcome == kRuled; });
    if (ruled != heard_.end()) {
      const TimeUs since = ruled->time_us;
      heard_.erase(ruled);
      return since;
    }
    wait_readable(process_.channel(), 20 * kMillisecond);
  }
  return monotonic_us();
}

void ResourceProcess::stop() {
  process_.close_channel();
  process_.stop(kSecond);
}

}  // namespace lockstep::live
