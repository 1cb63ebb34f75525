// Reads the vote logs in the user's folder whenever the Teach page opens.
#if LOCKSTEP_WITH_CLASSROOM
#include <chrono>
#include <filesystem>
#include <memory>
#include <utility>

#include "base/paths.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/problem_text.h"
#include "gui/teaching/vote/past_votes.h"
#include "gui/teaching/vote/vote_csv.h"
#include "scenario/reading.h"

namespace lockstep::gui {
namespace {

class PastVotesController final : public Controller {
 public:
  PastVotesController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace), user_folder_(base::path_text(std::filesystem::path(options.progress).parent_path())) {
    workspace.models.publish(state_);
    on<cmd::TogglePastVotes>([this](const auto& command) { toggle(command.log); });
    on<cmd::SavePastVotes>([this](const auto& command) { save(command.names); });
  }

  void before_draw() override {
    const bool is_shown = view_.page == Page::kTeach;
    const bool was_presenting = std::exchange(is_presenting_, view_.presenter.on());
    if (state_.reveal_frames > 0) --state_.reveal_frames;
    if (std::exchange(was_shown_, is_shown) || !is_shown) return;
    state_ = {voting::dated_logs(user_folder_)};
    toggle(0);
    if (was_presenting && !state_.results.empty() && is_recent(state_.logs.front().path))
      state_.reveal_frames = kRevealFrames;
  }

 private:
  static constexpr int kRevealFrames = 3;  // A page knows its height only after its first frame.

  /// Whether the log can be that of the class that has just been taught.
  static bool is_recent(const std::string& log) {
    constexpr std::chrono::hours kSameClass(4);
    std::error_code error;
    const auto written = std::filesystem::last_write_time(log, error);
    return !error && written > std::filesystem::file_time_type::clock::now() - kSameClass;
  }

  void toggle(size_t log) {
    const bool was_open = state_.open == log;
    state_ = {std::move(state_.logs)};
    if (was_open || log >= state_.logs.size()) return;
    state_.open = log;
    const std::string& path = state_.logs[log].path;
    const auto text = scenario::read_file(path);
    auto records = text ? voting::read_log(text.value(), path) : text.problems();
    if (!records) {
      state_.problem = problem_text(records.problems().front());
      return;
    }
    records_ = std::move(records.value());
    state_.results = voting::vote_results(records_);
  }

  void save(voting::CsvNames names) {
    if (!state_.open || state_.results.empty()) return;
    const std::string name = base::path_text(std::filesystem::path(state_.logs[*state_.open].path).stem());
    const auto path = save_votes_csv(records_, name, names);
    state_.saved = {.kind = TeachJobKind::kVotes,
                    .is_running = false,
                    .saved = path ? path.value() : "",
                    .problem = path ? "" : problem_text(path.problems().front())};
  }

  const std::string user_folder_;
  PastVotes state_;
  voting::LogRecords records_;  ///< behind `state_.results`
  bool was_shown_ = false;
  bool is_presenting_ = false;
};

}  // namespace

std::unique_ptr<Controller> past_votes_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<PastVotesController>(workspace, options);
}

}  // namespace lockstep::gui
#endif
