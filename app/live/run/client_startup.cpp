#include "live/run/client_startup.h"

namespace lockstep::live {
namespace {

constexpr TimeUs kFirstReplyPatience = kSecond;
constexpr TimeUs kFirstCuratorReplyPatience = 10 * kSecond;
/// Covers the restart of a server on a slow machine.
constexpr TimeUs kRetryPatience = 15 * kSecond;

}  // namespace

void ClientStartup::observe(const ClientReport& report, bool curator, TimeUs now_us) {
  if (!deadline_us_) deadline_us_ = now_us + (curator ? kFirstCuratorReplyPatience : kFirstReplyPatience);
  if (phase_ == Phase::kDone || now_us >= *deadline_us_) return;
  const bool input = report.event == trace::EventKind::kInput;
  const bool lost = input && (report.data.what == "Disconnected" || report.data.what == "reply ConnectionLoss");
  if (phase_ == Phase::kFirstRequest && lost) {
    phase_ = Phase::kRetrying;
    deadline_us_ = now_us + kRetryPatience;
    released_ = false;
    return;
  }
  const bool answered = phase_ == Phase::kFirstRequest && input && report.data.what != "Connected";
  const bool works_alone = report.event == trace::EventKind::kLine && report.op.empty() && report.request < 0;
  if (answered || (works_alone && !curator)) phase_ = Phase::kDone;
  // A client that stops at a break or ends must not delay the others.
  if (phase_ == Phase::kDone || report.kind != ReportKind::kEvent) released_ = true;
}

}  // namespace lockstep::live
