#include "classroom/class_recording.h"

#include <cerrno>
#include <system_error>
#include <utility>

#include "i18n/messages.h"
#include "live/system/environment.h"
#include "platform/output.h"

namespace lockstep::live {

std::optional<scenario::Problem> ClassRecording::open(const std::string& path, const trace::Trace& empty,
                                                      WarningHandler on_warning) {
  path_ = path;
  on_warning_ = std::move(on_warning);
  auto problem = scenario::write_file(path, [&](std::ostream& out) { trace::write_stream_header(empty, out); });
  if (problem) return problem;
  file_.open(path, std::ios::binary | std::ios::app);
  if (!file_)
    return environment(path,
                       i18n::diagnostic("classroom.recording_not_opened", std::generic_category().message(errno)));
  sync_ = std::make_unique<classroom::BackgroundSync>(path);
  return std::nullopt;
}

void ClassRecording::append(const trace::Trace& trace) {
  if (!file_.is_open()) return;
  if (!events_) events_.emplace(trace);
  events_->write_new(file_);
  const int error = file_.flush() ? sync_->request() : errno;
  if (file_ && error == 0) return;
  const std::string reason = std::generic_category().message(error);
  file_.close();
  if (on_warning_) on_warning_(environment(path_, i18n::diagnostic("classroom.recording_stopped", reason)));
}

}  // namespace lockstep::live
