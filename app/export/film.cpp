#include "export/film.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>
#include <vector>

#include "course/lesson/letters.h"
#include "export/draw.h"
#include "export/film_frames.h"
#include "export/reel.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "platform/shared_file.h"

namespace lockstep::picture {
namespace {

using scenario::Problem;
using scenario::Result;

enum class FilmFormat : uint8_t { kGif, kMp4 };

Result<FilmFormat> film_format_of(const std::string& path) {
  const std::string ending = course::lowered(std::filesystem::path(path).extension().string());
  if (ending == ".gif") return FilmFormat::kGif;
  if (ending == ".mp4") return FilmFormat::kMp4;
  return Problem{.file = path, .message = i18n::diagnostic("error.export.animation_extension")};
}

/// Enough of the film to know its colours.
std::vector<std::string> samples_of(FilmFrames& frames, const scene::Palette& palette) {
  constexpr size_t kSamples = 10;
  const std::vector<size_t> resting = frames.resting_frames();
  const size_t count = std::min(kSamples, resting.size());
  std::vector<std::string> samples;
  for (size_t i = 1; i <= count; ++i) {
    Result<std::string> pixels = pixels_of(frames.at(resting[i * resting.size() / count - 1]), palette);
    if (pixels) samples.push_back(std::move(pixels.value()));
  }
  return samples;
}

/// Removes what is half-written unless it has got its name.
class HalfWritten {
 public:
  explicit HalfWritten(const std::string& path) : path_(path), part_(scenario::part_of(path)) {}
  ~HalfWritten() {
    std::error_code error;
    std::filesystem::remove(part_, error);
  }
  const std::string& path() const { return part_; }
  std::optional<Problem> keep() const {
    std::error_code error;
    platform::rename_file(part_, path_, error);
    if (!error) return std::nullopt;
    return Problem{path_, "", i18n::diagnostic("error.file.write", i18n::translate_external(error.message())),
                   scenario::ProblemKind::kEnvironment};
  }

 private:
  const std::string path_;
  const std::string part_;
};

}  // namespace

std::optional<Problem> film_problem(const std::string& path) {
  const Result<FilmFormat> format = film_format_of(path);
  if (!format) return format.problems().front();
  return format.value() == FilmFormat::kMp4 ? ffmpeg_problem(path) : std::nullopt;
}

std::optional<Problem> record(const std::vector<storyboard::Clip>& clips, const FilmOptions& options,
                              const std::string& path) {
  if (auto problem = film_problem(path)) return problem;
  if (auto problem = scenario::output_problem(path)) return problem;
  const bool is_gif = film_format_of(path).value() == FilmFormat::kGif;
  const int fps = options.fps > 0 ? options.fps : is_gif ? 12 : 30;
  FilmFrames frames(clips, options, fps);
  const auto all = static_cast<int64_t>(frames.size());
  const scene::Palette& palette = scene::palette_of(options.theme);
  const HalfWritten part(path);
  const scene::Size size = options.picture.size;
  const ReelFormat format = {static_cast<int>(size.w), static_cast<int>(size.h), fps};
  const std::unique_ptr<Reel> reel = is_gif ? gif_reel(part.path(), format, samples_of(frames, palette))  //
                                            : mp4_reel(part.path(), format);
  scene::Scene painted;
  std::string pixels;
  for (size_t frame = 0; frame < frames.size(); ++frame) {
    if (options.go_on && !options.go_on(static_cast<int64_t>(frame), all)) return std::nullopt;
    if (scene::Scene image = frames.repeats(frame) ? painted : frames.at(frame); image != painted) {
      Result<std::string> fresh = pixels_of(image, palette);
      if (!fresh) return fresh.problems().front();
      pixels = std::move(fresh.value());
      painted = std::move(image);
    }
    if (!reel->add(pixels)) break;
  }
  if (auto problem = reel->finish()) {
    problem->file = path;
    return problem;
  }
  if (auto problem = part.keep()) return problem;
  if (options.go_on) options.go_on(all, all);
  return std::nullopt;
}

}  // namespace lockstep::picture
