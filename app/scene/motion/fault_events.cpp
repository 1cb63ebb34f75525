// Key events for injected faults and for their ends.
#include <optional>
#include <utility>

#include "platform/system.h"
#include "scenario/actions.h"
#include "scene/motion/event_scan.h"
#include "scene/stage/stage_census.h"
#include "scene/views/parts.h"
#include "trace/faults.h"
#include "trace/formats/captions.h"

namespace lockstep::motion {
namespace {

using scenario::Action;
using trace::FaultTarget;

/// Empty if the fault is not done to a process.
std::string_view signal_name(Action action) {
  switch (action) {
    case Action::kPause: return platform::kIsWindows ? "NtSuspendProcess" : "SIGSTOP";
    case Action::kResume: return platform::kIsWindows ? "NtResumeProcess" : "SIGCONT";
    case Action::kCrash: return platform::kIsWindows ? "TerminateJobObject" : "SIGKILL";
    default: return {};
  }
}

Topic fault_topic(Action action) {
  if (action == Action::kRelease || action == Action::kCancel) return Topic::kRequest;
  return action == Action::kHang ? Topic::kHang : Topic::kOther;
}

bool shows_fault(const EventScan& scan, const scenario::Intervention& fault, const FaultTarget& target) {
  const views::VisibleItems& shown = scan.shown;
  // The session's end and the message's arrival are key events of their own.
  if (fault.action == Action::kExpire || fault.action == Action::kDeliver) return false;
  // A scenario also delays messages, and holds a console back, only to put events in order.
  if (fault.action == Action::kHold || fault.action == Action::kLetGo) return shown.has("/links/" + fault.target);
  if ((fault.action == Action::kHang || fault.action == Action::kFree) &&
      views::traits_in(scan.run, target.subject).is_console)
    return false;
  for (const std::string& id : {target.subject, target.peer}) {
    if (scan.now().clients.count(id) > 0) return shown.has_client(id) || shown.has_node(id);
  }
  const bool shows_service = shown.terms || shown.has_any("/znodes") || shown.has_any("/sessions/") ||
                             shown.has_any("/clients/", "/node") || shown.has_any("/facts/");
  return shown.has("/servers") || shown.has_any("/links/") || (scan.now().servers.size() == 1 && shows_service);
}

}  // namespace

KeyEvent fault_event(const trace::Trace& run, trace::Event event) {
  const auto fault = trace::fault_of(event);
  if (!fault) return {Happening::kDetail, {event}, {event.lane}};
  const trace::Snapshot now = run.snapshot(event.index);
  const FaultTarget target = trace::fault_target(now, *fault);
  event.data.peer = target.peer;
  KeyEvent key = {fault->action == Action::kRelease ? Happening::kDetail : Happening::kFault,
                  {std::move(event)},
                  {target.subject},
                  trace::fault_words(run, now, *fault, target),
                  fault_topic(fault->action)};
  if (views::is_real(run)) key.signal = signal_name(fault->action);
  if (const trace::ClientRow* row = trace::find(now.clients, fault->target)) key.pid = row->pid;
  return key;
}

void classify_fault(EventScan& scan, trace::Event event) {
  const std::optional<scenario::Intervention> fault = trace::fault_of(event);
  if (!fault || !event.data.error.empty()) return;
  if (fault->action == Action::kForce) return;  // The write that it decides is the key event.
  if (shows_fault(scan, *fault, trace::fault_target(scan.now(), *fault)))
    scan.found.push_back(fault_event(scan.run, std::move(event)));
}

}  // namespace lockstep::motion
