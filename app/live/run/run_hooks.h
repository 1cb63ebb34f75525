// Lets a higher layer drive the clients of a live run. All calls happen in the thread of the run.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "live/run/client_process.h"
#include "live/run/recorder.h"
#include "live/system/relay.h"

namespace lockstep::live {

/// What hooks can do with a run while it is playing.
class RunControl {
 public:
  virtual ~RunControl() = default;

  virtual const scenario::Scenario& played_scenario() const = 0;
  /// The lockstep executable.
  virtual const std::string& program() const = 0;
  virtual const trace::Snapshot& snapshot() const = 0;
  /// Null if there is no such client.
  virtual ClientProcess* find_client(const std::string& id) = 0;
  virtual void start_client(ClientProcess& client) = 0;
  virtual void inject(const scenario::Intervention& intervention) = 0;
  /// Records an event or a state change at the current time.
  virtual void record(Noted noted) = 0;
};

/// A run with hooks starts no client by itself, continues when a client fails, and does not end when all clients have.
class RunHooks {
 public:
  virtual ~RunHooks() = default;

  /// Where the process of a new client runs.
  virtual std::unique_ptr<Workplace> workplace_for(const std::string& client) = 0;
  /// Adjusts a client's relay before it opens. `server` is empty for the relay to the resource.
  virtual void configure_relay(const std::string& client, const std::string& server, RelayOptions& relay) = 0;
  virtual void on_relay_opened(const std::string& client, uint16_t port) = 0;
  /// Undoes any change that a relay's inspector has made to a session's password.
  virtual std::string session_password(const SessionKey& key) const = 0;
  /// Called every few milliseconds.
  virtual void on_round() = 0;
  /// Called before the report is recorded.
  virtual void on_report(ClientProcess& client, ClientReport& report) = 0;
  /// Called when a client's recipe ends, and when its process does.
  virtual void on_client_ended(const ClientProcess& client) = 0;
  /// Called when the trace has grown.
  virtual void on_recorded(const trace::Trace& recorded) = 0;
};

class RunHooksFactory {
 public:
  virtual ~RunHooksFactory() = default;
  /// Called once per run. `run` outlives the hooks.
  virtual std::unique_ptr<RunHooks> attach(RunControl& run) = 0;
};

}  // namespace lockstep::live
