#include "gui/model/taking.h"

#include <utility>

namespace lockstep::gui {

Taking::~Taking() {
  stop();
  if (thread_.joinable()) thread_.join();
}

void Taking::start(std::string path, Work work) {
  stops_ = ended_ = false;
  share_ = 0;
  outcome_ = {.path = std::move(path)};
  work_ = std::move(work);
  thread_ = std::thread([this] {
    outcome_.problem = work_.write(outcome_.path, [this](int64_t done, int64_t all) {
      share_ = done * 100 / all;
      outcome_.stopped = stops_ && done < all;
      return !outcome_.stopped;
    });
    ended_ = true;
  });
}

std::optional<double> Taking::wake_after() const {
  constexpr double kProgressSeconds = 0.1;
  return is_under_way() ? std::optional(kProgressSeconds) : std::nullopt;
}

std::optional<Taking::Outcome> Taking::take_outcome() {
  if (!thread_.joinable() || !ended_) return std::nullopt;
  thread_.join();
  work_ = {};
  return std::move(outcome_);
}

}  // namespace lockstep::gui
