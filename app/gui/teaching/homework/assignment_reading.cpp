#include "gui/teaching/homework/assignment_reading.h"

#include <utility>

#include "course/assessment/assignment_reader.h"
#include "gui/model/problem_text.h"
#include "gui/model/workspace.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

class ReadingTask final : public LongTask {
 public:
  ReadingTask(Workspace& workspace, assessment::AssignmentReader reader, AssignmentReading::Use use)
      : workspace_(workspace), reader_(std::move(reader)), use_(std::move(use)) {}

  bool advance() override { return reader_.advance(); }

  std::string progress() override {
    return i18n::tr(workspace_.view.language, "homework.opening", 100 * reader_.items_read() / reader_.item_count());
  }

  void finish() override {
    auto read = reader_.take_assignment();
    if (!read) return workspace_.notice(problem_text(read.problems().front()));
    use_(std::move(read.value()));
  }

 private:
  Workspace& workspace_;
  assessment::AssignmentReader reader_;
  AssignmentReading::Use use_;
};

}  // namespace

std::vector<scenario::Problem> AssignmentReading::start(const std::string& file, Use use) {
  constexpr size_t kItemsAtOnce = 20;  // about a second
  auto reader = assessment::start_reading_assignment(file);
  if (!reader) return reader.problems();
  if (is_running()) workspace_.run(cmd::CancelLongTask{});
  if (reader.value().item_count() > kItemsAtOnce) {
    const auto task = std::make_shared<ReadingTask>(workspace_, std::move(reader.value()), std::move(use));
    task_ = task;
    workspace_.run(cmd::StartLongTask{task});
    return {};
  }
  auto read = reader.value().take_assignment();
  if (!read) return read.problems();
  use(std::move(read.value()));
  return {};
}

}  // namespace lockstep::gui
