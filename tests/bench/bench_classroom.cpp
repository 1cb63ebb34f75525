// The bare HTTP server that bench_classroom.py compares with: the same library, and a handler that does nothing.
// Prints its port, and serves until it is stopped.
#include <httplib.h>

#include <iostream>

namespace {

class BareServer : public httplib::Server {
 public:
  /// The packaged httplib has a backlog of 5 compiled in, which a burst would overflow.
  int bind_with_long_backlog() {
    const int port = bind_to_any_port("127.0.0.1");
    return ::listen(svr_sock_, SOMAXCONN) == 0 ? port : -1;
  }
};

}  // namespace

int main() {
  BareServer server;
  server.set_tcp_nodelay(true);
  server.set_keep_alive_max_count(1);
  server.Post("/press", [](const httplib::Request&, httplib::Response& response) {
    response.set_content("{}", "application/json");
  });
  const int port = server.bind_with_long_backlog();
  if (port < 0) return 1;
  std::cout << port << '\n' << std::flush;
  return server.listen_after_bind() ? 0 : 1;
}
