// A relay, on loopback unless told otherwise: it passes the bytes of each connection between two ends, until somebody cuts or
// holds a direction. Then bytes stop where they are and both ends see nothing: no error, no end of file,
// only silence, as behind a broken switch. Healed, everything goes on in order.
//
// Cut and held are the same to the bytes; they differ in what the one who did it means. A connection that
// begins during a cut gets no further than to us, and is forgotten if who began it gives up meanwhile.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "live/system/sockets.h"

namespace asio {
class io_context;
}

namespace lockstep::live {

/// kForth: from who connects to whom it is connected with. kBack: the other way.
enum class Direction : uint8_t { kForth, kBack };

/// Sees what passes in one connection, before it does, and may change bytes in their places. False ends the connection.
using Inspector = std::function<bool(Direction, char* bytes, size_t count)>;

enum class RelayStage : uint8_t { kRead, kForwarded, kClosed };
/// Follows one connection. Each portion of bytes is read, and is forwarded before the next one in its direction is read.
using RelayObserver = std::function<void(RelayStage, Direction, std::string_view bytes)>;

/// Where a connection leads, by what it begins with.
struct Route {
  enum class State : uint8_t { kUnclear, kRefused, kKnown };
  State state = State::kUnclear;  ///< kUnclear: more has to come
  Address upstream = {};
  uint64_t forth_bytes_max = UINT64_MAX;  ///< the connection is closed when its client sends more
};

struct RelayOptions {
  Address upstream = {};
  std::string host = "127.0.0.1";  ///< the address of this machine at which it listens
  uint16_t port = 0;               ///< 0: any that is free
  size_t connections_max = 1000;   ///< at a time; further ones are ended at once
  /// How long it tries again where nobody listens upstream. We cannot refuse a connection that we have taken;
  /// ending it at once is another thing to whoever tries again when refused, but not then.
  TimeUs patience_us = 0;
  /// Called after bytes have been passed on.
  std::function<void(Direction, std::string_view bytes)> on_passed = {};
  /// What a connection begins with, as far as it has come forth. Called until it returns true; what it leaves
  /// in `bytes` then goes on instead. It may shorten, but not lengthen.
  std::function<bool(std::string& bytes)> on_greeting = {};
  /// Decides where a connection leads, instead of `upstream`, and may take from its beginning what is not to go on. Asked
  /// again as long as that is unclear, for some kilobytes at most.
  std::function<Route(std::string& bytes)> route = {};
  /// What goes on before anything that comes forth.
  std::string preface = {};
  /// Called for each connection that begins; empty: nobody inspects.
  std::function<Inspector()> make_inspector = {};
  /// Called when a connection through the relay begins or ends; the number of those there are.
  std::function<void(int connections)> on_connections = {};
  /// Called for each new connection.
  std::function<RelayObserver()> make_observer = {};
  /// A connection that starts while the link is held still delivers its bytes, even if its client has given up.
  bool delivers_abandoned = false;
};

/// For one thread: the one that runs `io`. Must be destroyed there, or after it.
class Relay {
 public:
  Relay(asio::io_context& io, RelayOptions options);
  ~Relay();
  Relay(Relay&&) noexcept;
  Relay& operator=(Relay&&) noexcept;

  /// Where it listens; 0: there was no free port, or the address is not ours.
  uint16_t port() const;

  void set_cut(Direction direction, bool cut);
  void set_held(Direction direction, bool held);
  /// Connections that begin from now on lead there.
  void set_upstream(Address upstream);
  /// Ends every connection at both ends, as a router that restarts does.
  void reset();
  /// Lets what waits in this direction pass, as if it were open for that moment; false if nothing waits.
  bool deliver(Direction direction);
  bool cut(Direction direction) const;
  bool held(Direction direction) const;

 private:
  struct State;
  class Passage;
  std::shared_ptr<State> state_;
};

}  // namespace lockstep::live
