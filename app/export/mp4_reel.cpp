// A film as an MP4: ffmpeg reads the pictures from its standard input, and writes the file.
#include "export/reel.h"
#include "i18n/messages.h"
#include "platform/path_search.h"
#include "platform/piped_program.h"
#include "platform/system.h"
#include "platform/setup_problem.h"

namespace lockstep::picture {
namespace {

using scenario::Problem;
using scenario::ProblemKind;

std::vector<std::string> ffmpeg_command(const std::string& path, const ReelFormat& format) {
  const std::string size = std::to_string(format.width) + "x" + std::to_string(format.height);
  const std::string fps = std::to_string(format.fps);
  // Players want sides that are even, and what they need to begin at the file's beginning.
  return {"ffmpeg", "-loglevel", "error",
          "-f", "rawvideo", "-pixel_format", "bgra", "-video_size", size, "-framerate", fps, "-i", "pipe:0",
          "-vf", "pad=ceil(iw/2)*2:ceil(ih/2)*2", "-c:v", "libx264", "-preset", "veryfast", "-crf", "18",
          "-pix_fmt", "yuv420p", "-movflags", "+faststart", "-f", "mp4", "-y", "file:" + path};
}

class Mp4Reel final : public Reel {
 public:
  Mp4Reel(const std::string& path, const ReelFormat& format) : path_(path), ffmpeg_(ffmpeg_command(path, format)) {}

  bool add(const std::string& pixels) override { return ffmpeg_.write(pixels); }

  std::optional<Problem> finish() override {
    if (ffmpeg_.finish()) return std::nullopt;
    const std::error_code error = ffmpeg_.start_error();
    const std::string why =
        error ? i18n::diagnostic("error.export.ffmpeg_start", i18n::translate_external(error.message()))
              : i18n::diagnostic("error.export.ffmpeg_failed");
    return Problem{path_, "", i18n::diagnostic("error.export.use_gif", why), ProblemKind::kEnvironment};
  }

 private:
  const std::string path_;
  platform::PipedProgram ffmpeg_;
};

}  // namespace

std::unique_ptr<Reel> mp4_reel(const std::string& path, const ReelFormat& format) {
  return std::make_unique<Mp4Reel>(path, format);
}

std::optional<Problem> ffmpeg_problem(const std::string& path) {
  if (!platform::find_on_path("ffmpeg").empty()) return std::nullopt;
  const std::string advice = platform::kIsWindows ? i18n::diagnostic("error.export.ffmpeg_missing_windows")
                                                 : i18n::diagnostic("error.export.ffmpeg_missing", platform::install_advice("ffmpeg"));
  return Problem{path, "", advice, ProblemKind::kEnvironment};
}

}  // namespace lockstep::picture
