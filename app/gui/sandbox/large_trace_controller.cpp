// Reads a large trace over many frames, so that the window shows the progress and stays usable.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include "gui/model/commands/navigation.h"
#include "gui/model/controller.h"
#include "gui/model/large_trace.h"
#include "gui/model/signals.h"
#include "gui/sandbox/free_play/search_slices.h"
#include "gui/sandbox/scenario_files.h"
#include "scenario/reading.h"
#include "trace/json_reader.h"

namespace lockstep::gui {
namespace {

class LargeTraceController final : public Controller {
 public:
  explicit LargeTraceController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(status_);
    on<cmd::OpenLargeTrace>([this](const auto& command) { begin(command.path); });
    on<cmd::Close>([this] { stop(); });
    on<cmd::DocumentReplaced>([this] { stop(); });
  }

  void update(double /*seconds*/) override {
    if (!reading_) return;
    reading_->slices.advance(*reading_);
    if (!reading_->has_ended) return notify("gui.opening_file", file_name_of(reading_->path), reading_->percent());
    const std::string path = reading_->path;
    scenario::Result<trace::Trace> recorded = reading_->reader.take_trace();
    stop();
    if (!recorded) return report(recorded.problems().front());
    workspace_.show_file(Document::of_trace(path, std::move(recorded.value())));
  }

  bool busy() const override { return status_.is_reading; }

 private:
  struct Reading {
    Reading(const std::string& file, std::ifstream stream) : path(file), in(std::move(stream)), reader(in, file) {}

    bool advance() {
      has_ended = !reader.advance();
      return !has_ended;
    }
    uintmax_t percent() {
      std::error_code error;
      const uintmax_t bytes = std::max<uintmax_t>(1, std::filesystem::file_size(path, error));
      return in.eof() ? 100 : 100 * static_cast<uintmax_t>(in.tellg()) / bytes;
    }

    std::string path;
    std::ifstream in;
    trace::JsonLinesReader reader;
    free_play::SearchSlices slices;
    bool has_ended = false;
  };

  void begin(const std::string& path) {
    scenario::Result<std::ifstream> in = scenario::open_input(path);
    if (!in) return report(in.problems().front());
    reading_.emplace(path, std::move(in.value()));
    status_.is_reading = true;
  }

  void stop() {
    if (!std::exchange(status_.is_reading, false)) return;
    reading_.reset();
    view_.notice.clear();
  }

  std::optional<Reading> reading_;
  LargeTraceStatus status_;
};

}  // namespace

std::unique_ptr<Controller> large_trace_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<LargeTraceController>(workspace);
}

}  // namespace lockstep::gui
