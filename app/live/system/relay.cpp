#include "live/system/relay.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"
#include "live/system/native_socket.h"
#include "live/system/one_thread_asio.h"
#include "platform/system.h"

namespace lockstep::live {

using asio::ip::tcp;
using ErrorCode = asio::error_code;

constexpr auto kTryAgainAfter = std::chrono::milliseconds(10);
/// How long a connection attempt may take while the host has further addresses.
constexpr auto kNextAddressAfter = std::chrono::seconds(1);
constexpr size_t kFirstBytesMax = 8192;

struct Gate {
  bool cut = false;
  bool held = false;
  bool open() const { return !cut && !held; }
};

/// What all connections of a relay share.
struct Relay::State {
  State(asio::io_context& context, RelayOptions relay_options)
      : io(context), options(std::move(relay_options)), acceptor(context) {}

  asio::io_context& io;
  RelayOptions options;
  tcp::acceptor acceptor;
  uint16_t port = 0;
  std::array<Gate, 2> gates;
  std::vector<std::shared_ptr<Passage>> passages;
  int connected = 0;

  Gate& gate(Direction direction) { return gates[static_cast<size_t>(direction)]; }
  void accept_next(const std::shared_ptr<State>& self);
  void gates_changed();
  void count(int change) {
    connected += change;
    if (options.on_connections) options.on_connections(connected);
  }
};

/// One connection through the relay. It keeps itself alive while an operation is under way.
class Relay::Passage : public std::enable_shared_from_this<Passage> {
 public:
  Passage(std::shared_ptr<State> state, tcp::socket near_end)
      : state_(std::move(state)), ends_{std::move(near_end), tcp::socket(state_->io)} {
    if (state_->options.make_inspector) inspect_ = state_->options.make_inspector();
    if (state_->options.make_observer) observer_ = state_->options.make_observer();
    only_delayed_ = state_->options.delivers_abandoned && !state_->gate(Direction::kForth).cut;
  }

  /// Connects onward, if the way forth is open.
  void begin() {
    if (begun_ || closed_ || !state_->gate(Direction::kForth).open()) return;
    if (given_up() && !only_delayed_) return close();
    begun_ = true;
    first_ = state_->options.preface;
    if (state_->options.route) return ask_for_route();
    go_to(state_->options.upstream);
  }

  void gates_changed() {
    if (!begun_) begin();
    for (const Direction direction : {Direction::kForth, Direction::kBack}) {
      if (state_->gate(direction).open()) deliver(direction);
    }
  }

  bool deliver(Direction direction) {
    Pump& pump = pumps_[static_cast<size_t>(direction)];
    if (!pump.waits || closed_) return false;
    pump.waits = false;
    send_on(direction);
    return true;
  }

  void close() {
    ErrorCode ignored;
    for (tcp::socket& end : ends_) end.close(ignored);
    if (std::exchange(counted_, false)) state_->count(-1);
    notify(RelayStage::kClosed, Direction::kForth);
    closed_ = true;
  }
  bool closed() const { return closed_; }

 private:
  struct Pump {
    std::array<char, 16384> bytes = {};
    size_t count = 0;
    bool end = false;    // the source has nothing more
    bool waits = false;  // something has arrived and cannot pass now
  };

  void notify(RelayStage stage, Direction direction) {
    const Pump& pump = pumps_[static_cast<size_t>(direction)];
    if (!closed_ && state_->options.make_observer) observer_(stage, direction, {pump.bytes.data(), pump.count});
  }

  /// Who began the connection has closed it again.
  bool given_up() { return peer_has_closed(static_cast<int>(ends_[0].native_handle())); }

  /// False: more has to come before anything can pass.
  bool greet(Pump& pump) {
    if (greeted_ || !state_->options.on_greeting || pump.end) return true;
    greeting_.append(pump.bytes.data(), pump.count);
    greeted_ = state_->options.on_greeting(greeting_) || greeting_.size() > pump.bytes.size() / 2;
    if (!greeted_) return false;
    pump.count = std::min(greeting_.size(), pump.bytes.size());
    std::copy_n(greeting_.begin(), pump.count, pump.bytes.begin());
    return true;
  }

  void ask_for_route() {
    Pump& pump = pumps_[0];
    ends_[0].async_read_some(asio::buffer(pump.bytes), [self = shared_from_this()](ErrorCode error, size_t count) {
      if (error || self->closed_) return self->close();
      self->first_.append(self->pumps_[0].bytes.data(), count);
      const Route route = self->state_->options.route(self->first_);
      self->forth_bytes_left_ = route.forth_bytes_max;
      if (route.state == Route::State::kKnown) return self->go_to(route.upstream);
      const bool waits = route.state == Route::State::kUnclear && self->first_.size() < kFirstBytesMax;
      waits ? self->ask_for_route() : self->close();
    });
  }

  void go_to(const Address& upstream) {
    ErrorCode error;
    const auto address = asio::ip::make_address(upstream.host, error);
    if (error) return resolve(upstream);
    endpoints_.emplace_back(address, upstream.port);
    onward(0);
  }

  void resolve(const Address& upstream) {
    auto resolver = std::make_shared<tcp::resolver>(state_->io);
    resolver->async_resolve(
        upstream.host, std::to_string(upstream.port),
        [self = shared_from_this(), resolver](ErrorCode error, const tcp::resolver::results_type& found) {
          if (error || found.empty()) return self->close();
          for (const auto& entry : found) self->endpoints_.push_back(entry.endpoint());
          self->onward(0);
        });
  }

  /// Tries the upstream's addresses in order, starting at `index`.
  void onward(size_t index) {
    if (closed_) return;
    ends_[1] = tcp::socket(state_->io);
    ErrorCode not_opened;  // async_connect() then reports the same error.
    ends_[1].open(endpoints_[index].protocol(), not_opened);
    if (!not_opened) native::prepare_to_connect(static_cast<int>(ends_[1].native_handle()), *endpoints_[index].data());
    const bool has_next = index + 1 < endpoints_.size();
    const auto deadline = has_next ? connect_deadline() : nullptr;
    ends_[1].async_connect(endpoints_[index], [self = shared_from_this(), index, deadline](ErrorCode error) {
      if (deadline && (error || !self->ends_[1].is_open())) return self->onward(index + 1);
      if (error == asio::error::connection_refused && self->tries_again()) return self->onward_later();
      if (error || self->closed_) return self->close();
      ErrorCode ignored;
      for (tcp::socket& end : self->ends_) end.set_option(tcp::no_delay(true), ignored);
      self->counted_ = true;
      self->state_->count(1);
      self->begin_forth();
      self->take(Direction::kBack);
    });
  }

  /// Aborts the connection attempt after a while, unless the returned timer is destroyed first.
  std::shared_ptr<asio::steady_timer> connect_deadline() {
    auto timer = std::make_shared<asio::steady_timer>(state_->io, kNextAddressAfter);
    timer->async_wait([self = shared_from_this(), armed = std::weak_ptr(timer)](ErrorCode) {
      ErrorCode ignored;
      if (!armed.expired()) self->ends_[1].close(ignored);
    });
    return timer;
  }

  void begin_forth() {
    if (first_.empty()) return take(Direction::kForth);
    Pump& pump = pumps_[0];
    pump.count = std::min(first_.size(), pump.bytes.size());
    std::copy_n(first_.begin(), pump.count, pump.bytes.begin());
    pass(Direction::kForth);
  }

  bool tries_again() {
    if (refused_since_us_ == 0) refused_since_us_ = monotonic_us();
    return !closed_ && !given_up() && monotonic_us() - refused_since_us_ < state_->options.patience_us;
  }

  void onward_later() {
    auto timer = std::make_shared<asio::steady_timer>(state_->io, kTryAgainAfter);
    timer->async_wait([self = shared_from_this(), timer](ErrorCode) { self->onward(0); });
  }

  tcp::socket& source(Direction direction) { return ends_[direction == Direction::kForth ? 0 : 1]; }
  tcp::socket& target(Direction direction) { return ends_[direction == Direction::kForth ? 1 : 0]; }

  void take(Direction direction) {
    Pump& pump = pumps_[static_cast<size_t>(direction)];
    source(direction).async_read_some(asio::buffer(pump.bytes),
                                      [self = shared_from_this(), direction](ErrorCode error, size_t count) {
                                        Pump& filled = self->pumps_[static_cast<size_t>(direction)];
                                        filled.count = count;
                                        filled.end = static_cast<bool>(error);
                                        if (direction == Direction::kForth && !self->greet(filled))
                                          return self->take(direction);
                                        if (!error) self->notify(RelayStage::kRead, direction);
                                        self->pass(direction);
                                      });
  }

  void pass(Direction direction) {
    Pump& pump = pumps_[static_cast<size_t>(direction)];
    if (closed_) return;
    if (!state_->gate(direction).open()) {
      pump.waits = true;
      return;
    }
    send_on(direction);
  }

  void send_on(Direction direction) {
    Pump& pump = pumps_[static_cast<size_t>(direction)];
    if (pump.end) return close();  // An end of file passes like bytes, when it can.
    if (direction == Direction::kForth) {
      if (pump.count > forth_bytes_left_) return close();
      forth_bytes_left_ -= pump.count;
    }
    if (inspect_ && !inspect_(direction, pump.bytes.data(), pump.count)) return close();
    notify(RelayStage::kForwarded, direction);
    asio::async_write(target(direction), asio::buffer(pump.bytes.data(), pump.count),
                      [self = shared_from_this(), direction](ErrorCode error, size_t) {
                        if (error) return self->close();
                        Pump& passed = self->pumps_[static_cast<size_t>(direction)];
                        const auto& told = self->state_->options.on_passed;
                        if (told) told(direction, {passed.bytes.data(), passed.count});
                        self->take(direction);
                      });
  }

  std::shared_ptr<State> state_;
  std::array<tcp::socket, 2> ends_;
  std::vector<tcp::endpoint> endpoints_;  // of the upstream
  std::array<Pump, 2> pumps_;
  Inspector inspect_;
  RelayObserver observer_;
  std::string first_;     // what goes on before what is read next
  std::string greeting_;  // while it is not whole
  uint64_t forth_bytes_left_ = UINT64_MAX;
  bool greeted_ = false;
  TimeUs refused_since_us_ = 0;
  bool only_delayed_ = false;
  bool begun_ = false;
  bool counted_ = false;
  bool closed_ = false;
};

void Relay::State::accept_next(const std::shared_ptr<State>& self) {
  acceptor.async_accept([self](ErrorCode error, tcp::socket socket) {
    if (error == asio::error::operation_aborted) return;
    if (!error) {
      std::erase_if(self->passages, [](const auto& passage) { return passage->closed(); });
      if (self->passages.size() < self->options.connections_max) {
        self->passages.push_back(std::make_shared<Passage>(self, std::move(socket)));
        self->passages.back()->begin();
      }
    }
    self->accept_next(self);
  });
}

void Relay::State::gates_changed() {
  const auto now = passages;  // They may end meanwhile.
  for (const auto& passage : now) passage->gates_changed();
}

Relay::Relay(asio::io_context& io, RelayOptions options) : state_(std::make_shared<State>(io, std::move(options))) {
  ErrorCode error;
  tcp::acceptor& acceptor = state_->acceptor;
  const auto address = asio::ip::make_address(state_->options.host, error);
  if (!error) acceptor.open(address.is_v4() ? tcp::v4() : tcp::v6(), error);
  // On Windows the option would let us bind to a port that another server is using.
  const bool reuses = state_->options.port != 0 && !platform::kIsWindows;
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(reuses), error);
  if (!error) acceptor.bind({address, state_->options.port}, error);
  // Connections inherit the option. Without it they keep a restarted program from this port for a minute.
  if (!error && !platform::kIsWindows) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error) return;
  state_->port = acceptor.local_endpoint(error).port();
  state_->accept_next(state_);
}

void Relay::set_upstream(Address upstream) { state_->options.upstream = std::move(upstream); }

void Relay::reset() {
  const auto now = state_->passages;
  for (const auto& passage : now) passage->close();
}

Relay::~Relay() {
  if (!state_) return;
  ErrorCode ignored;
  state_->acceptor.close(ignored);
  state_->options.on_passed = {};
  state_->options.on_connections = {};
  state_->options.make_observer = {};
  for (const auto& passage : state_->passages) passage->close();
  state_->passages.clear();
}

Relay::Relay(Relay&&) noexcept = default;
Relay& Relay::operator=(Relay&& other) noexcept {
  std::swap(state_, other.state_);
  return *this;
}

uint16_t Relay::port() const { return state_->port; }

void Relay::set_cut(Direction direction, bool cut) {
  state_->gate(direction).cut = cut;
  state_->gates_changed();
}

void Relay::set_held(Direction direction, bool held) {
  state_->gate(direction).held = held;
  state_->gates_changed();
}

bool Relay::deliver(Direction direction) {
  bool any = false;
  const auto now = state_->passages;
  for (const auto& passage : now) any = passage->deliver(direction) || any;
  return any;
}

bool Relay::cut(Direction direction) const { return state_->gate(direction).cut; }
bool Relay::held(Direction direction) const { return state_->gate(direction).held; }

}  // namespace lockstep::live
