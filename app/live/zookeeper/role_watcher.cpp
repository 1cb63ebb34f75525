#include "live/zookeeper/role_watcher.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <sstream>
#include <thread>

#include "live/zookeeper/servers.h"
#include "platform/shared_file.h"

namespace lockstep::live {
namespace {

constexpr auto kInterval = std::chrono::milliseconds(50);
constexpr TimeUs kPatience = 500 * kMillisecond;

/// A server writes it down a moment before or after it begins to serve, so it is read anew each time.
int32_t epoch_in(const std::string& log_folder) {
  int32_t epoch = 0;
  constexpr size_t kDigitsMax = 20;
  std::istringstream(platform::read_shared_file(log_folder + "/currentEpoch", 0, kDigitsMax)) >> epoch;
  return epoch;
}

}  // namespace

struct RoleWatcher::State {
  struct Server {
    Address address;
    std::string log_folder;
    ServerStanding standing;
    bool asked = true;
    int changes = 0;  // of `asked`: an answer to a question from before one does not count
  };

  std::mutex mutex;  // of all but the thread
  std::condition_variable end;
  bool ended = false;
  std::vector<Server> servers;
  std::thread thread;

  void ask(size_t index) {
    Address address;
    std::string log_folder;
    int changes = 0;
    {
      const std::lock_guard lock(mutex);
      if (!servers[index].asked || ended) return;
      address = servers[index].address;
      log_folder = servers[index].log_folder;
      changes = servers[index].changes;
    }
    ServerStanding standing = {mode_of(address, kPatience), epoch_in(log_folder)};
    const std::lock_guard lock(mutex);
    if (servers[index].changes == changes) servers[index].standing = std::move(standing);
  }

  void run() {
    std::unique_lock lock(mutex);
    while (!ended) {
      lock.unlock();
      for (size_t i = 0; i < servers.size(); ++i) ask(i);
      lock.lock();
      end.wait_for(lock, kInterval, [&] { return ended; });
    }
  }
};

RoleWatcher::RoleWatcher(std::vector<Address> servers, std::vector<std::string> log_folders)
    : state_(std::make_unique<State>()) {
  for (size_t i = 0; i < servers.size(); ++i) {
    ServerStanding standing = {mode_of(servers[i], 2 * kSecond), epoch_in(log_folders[i])};
    state_->servers.push_back({std::move(servers[i]), std::move(log_folders[i]), std::move(standing)});
  }
  state_->thread = std::thread([state = state_.get()] { state->run(); });
}

RoleWatcher::~RoleWatcher() {
  {
    const std::lock_guard lock(state_->mutex);
    state_->ended = true;
  }
  state_->end.notify_all();
  state_->thread.join();
}

ServerStanding RoleWatcher::standing(size_t index) const {
  const std::lock_guard lock(state_->mutex);
  return state_->servers[index].standing;
}

void RoleWatcher::set_asked(size_t index, bool asked, bool gone) {
  const std::lock_guard lock(state_->mutex);
  State::Server& server = state_->servers[index];
  server.asked = asked;
  ++server.changes;
  if (gone) server.standing.mode.clear();
}

}  // namespace lockstep::live
