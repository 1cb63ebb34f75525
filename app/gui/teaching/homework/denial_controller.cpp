// Finds out whether a student was right to answer a challenge with "It can't be done".
#include <memory>
#include <optional>

#include "gui/model/controller.h"
#include "gui/teaching/homework/stored_homework.h"

namespace lockstep::gui {
namespace {

/// Searches only while the homework page, which shows the points, is open.
class DenialController final : public Controller {
 public:
  using Controller::Controller;

  void update(double /*seconds*/) override { check_denial(); }
  bool busy() const override { return view_.page == Page::kHomework && unchecked_denial().has_value(); }

 private:
  StoredHomework& homework() const { return workspace_.models.get<StoredHomework>(); }
  Homework& state() const { return homework().state; }

  /// A challenge that was answered with "It can't be done", and whose points are not known yet.
  std::optional<size_t> unchecked_denial() const {
    for (size_t item = 0; state().work && item < homework().assignment().items.size(); ++item) {
      if (homework().assignment().items[item].challenge != nullptr && !state().score(item)) return item;
    }
    return std::nullopt;
  }

  /// The search is spread over frames.
  void check_denial() {
    constexpr uint64_t kStatesPerFrame = 2000;
    const std::optional<size_t> item = view_.page == Page::kHomework ? unchecked_denial() : std::nullopt;
    if (!item) return;
    const auto& challenge = homework().assignment().items[*item].challenge;
    if (denied_ == nullptr || &denied_->challenge() != challenge.get())
      denied_ = std::make_unique<course::Attempt>(challenge);
    denied_->work(kStatesPerFrame);
    if (denied_->thinks()) return;
    state().denials[*item] = denied_->from_start().way == course::Way::kNone;
    denied_.reset();
  }

  std::unique_ptr<course::Attempt> denied_;  ///< the search of check_denial()
};

}  // namespace

std::unique_ptr<Controller> denial_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<DenialController>(workspace);
}

}  // namespace lockstep::gui
