// A page that is opened from a file cannot start threads, so the work gets a part of each frame.
#include <utility>

#include "gui/model/taking.h"

namespace lockstep::gui {

Taking::~Taking() = default;

void Taking::start(std::string path, Work work) {
  stops_ = ended_ = false;
  share_ = 0;
  outcome_ = {.path = std::move(path)};
  work_ = std::move(work);
  slices_ = {};
  slices_.advance(*this);
}

bool Taking::advance() {
  ended_ = true;
  outcome_.problem = work_.write(outcome_.path, [this](int64_t done, int64_t all) {
    share_ = done * 100 / all;
    const bool goes_on = !work_.resumes || done == all;
    ended_ = goes_on;
    return goes_on;
  });
  return !ended_;
}

std::optional<double> Taking::wake_after() const { return is_under_way() ? std::optional(0.0) : std::nullopt; }

std::optional<Taking::Outcome> Taking::take_outcome() {
  if (!is_under_way()) return std::nullopt;
  outcome_.stopped = stops_ && !ended_;
  if (!ended_ && !stops_ && slices_.advance(*this)) return std::nullopt;
  work_ = {};
  return std::move(outcome_);
}

}  // namespace lockstep::gui
