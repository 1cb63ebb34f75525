#include "gui/model/large_trace.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include "course/catalog/opening.h"
#include "course/lesson/file_kind.h"
#include "gui/model/long_task.h"
#include "gui/model/problem_text.h"
#include "gui/model/workspace.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "trace/json_reader.h"

namespace lockstep::gui {
namespace {

class TraceReading final : public LongTask {
 public:
  TraceReading(Workspace& workspace, const std::string& path, std::ifstream in)
      : workspace_(workspace), path_(path), in_(std::move(in)), reader_(in_, path) {}

  bool advance() override { return reader_.advance(); }

  std::string progress() override {
    std::error_code error;
    const uintmax_t bytes = std::max<uintmax_t>(1, std::filesystem::file_size(path_, error));
    const uintmax_t percent = in_.eof() ? 100 : 100 * static_cast<uintmax_t>(in_.tellg()) / bytes;
    const std::string name = std::filesystem::path(path_).filename().string();
    return i18n::tr(workspace_.view.language, "gui.opening_file", name, percent);
  }

  void finish() override {
    scenario::Result<trace::Trace> recorded = reader_.take_trace();
    if (!recorded) return workspace_.notice(problem_text(recorded.problems().front()));
    workspace_.show_file(Document::of_trace(path_, std::move(recorded.value())));
  }

 private:
  Workspace& workspace_;
  std::string path_;
  std::ifstream in_;
  trace::JsonLinesReader reader_;
};

}  // namespace

bool is_large_trace(const std::string& path) {
  constexpr uintmax_t kLargeBytes = uintmax_t{4} << 20;
  std::error_code error;
  if (std::filesystem::file_size(path, error) < kLargeBytes || error) return false;
  scenario::Result<std::ifstream> in = scenario::open_input(path);
  return in && course::is_trace(course::read_start(in.value()));
}

void open_large_trace(Workspace& workspace, const std::string& path) {
  scenario::Result<std::ifstream> in = scenario::open_input(path);
  if (!in) return workspace.notice(problem_text(in.problems().front()));
  workspace.run(cmd::StartLongTask{std::make_shared<TraceReading>(workspace, path, std::move(in.value()))});
}

}  // namespace lockstep::gui
