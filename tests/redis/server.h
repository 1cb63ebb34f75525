// A real Redis server for as long as this object lives: on a free port of 127.0.0.1, without persistence, in the given
// folder, with a wall clock that stands still until it is set (wall_clock.c).
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/problem.h"
#include "live/redis/redis_connection.h"
#include "live/system/process.h"
#include "live/system/sockets.h"

namespace lockstep::conformance {

class RedisProcess {
 public:
  /// `name` tells its files from those of others in the folder.
  static scenario::Result<std::unique_ptr<RedisProcess>> start(const std::string& folder, const std::string& name);
  ~RedisProcess();
  RedisProcess(const RedisProcess&) = delete;
  RedisProcess& operator=(const RedisProcess&) = delete;

  uint16_t port() const { return port_; }
  /// For what no client of a plan says.
  live::RedisConnection& control() { return *control_; }
  void set_clock(TimeUs now);
  /// Returns when it has stopped.
  void pause();
  void resume();
  /// Kills it and starts it again on the same port; empty, or why it did not start.
  std::string restart();

 private:
  RedisProcess() = default;
  std::string launch();

  std::string folder_;
  std::string name_;
  live::ReservedPorts reserved_;
  uint16_t port_ = 0;
  int64_t* clock_ = nullptr;  // in a page that the server shares
  live::Process process_;
  std::unique_ptr<live::RedisConnection> control_;
};

}  // namespace lockstep::conformance
