#include "export/film.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <system_error>
#include <vector>

#include "course/lesson/letters.h"
#include "export/draw.h"
#include "export/pango_measure.h"
#include "export/reel.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "platform/shared_file.h"
#include "scene/pace.h"

namespace lockstep::picture {
namespace {

using scenario::Problem;
using scenario::Result;

constexpr double kLastStays = 2;  // seconds, before a film begins anew

/// One picture: just after event `index`, with the messages where they are at `now_us`.
struct Moment {
  int64_t index = trace::kNoEvent;
  TimeUs now_us = 0;
  size_t clip = 0;
  double seconds = 0;  ///< into a clip that draws itself
};

/// What is to be seen, picture by picture.
std::vector<Moment> moments_of(const Clip& clip, double speed, int fps) {
  if (clip.draw) {
    std::vector<Moment> moments(static_cast<size_t>((clip.seconds / speed + kLastStays) * fps));
    for (size_t i = 0; i < moments.size(); ++i) moments[i].seconds = static_cast<double>(i) / fps * speed;
    return moments;
  }
  const trace::Trace& trace = *clip.trace;
  const int64_t last = std::min(clip.last, trace.size() - 1);
  const double pace = speed * speed_up(trace.header().scenario.clients.size());
  const auto time_at = [&](int64_t index) { return index < 0 ? TimeUs{0} : trace.time_at(index); };
  std::vector<Moment> moments;
  double begins = 0;  // when the stretch after event `index` begins on the wall
  for (int64_t index = std::min(clip.first, last); index <= last; ++index) {
    const TimeUs from = time_at(index);
    const TimeUs stretch = index < last ? time_at(index + 1) - from : 0;
    const double lasts = index < last ? wall_seconds(stretch) / pace : kLastStays;
    for (;;) {
      const double gone = static_cast<double>(moments.size()) / fps - begins;
      if (gone >= lasts) break;
      moments.push_back({index, from + static_cast<TimeUs>(gone / lasts * static_cast<double>(stretch))});
    }
    begins += lasts;
  }
  return moments;
}

enum class FilmFormat : uint8_t { kGif, kMp4 };

Result<FilmFormat> film_format_of(const std::string& path) {
  const std::string ending = course::lowered(std::filesystem::path(path).extension().string());
  if (ending == ".gif") return FilmFormat::kGif;
  if (ending == ".mp4") return FilmFormat::kMp4;
  return Problem{.file = path, .message = i18n::diagnostic("error.export.animation_extension")};
}

/// With the timeline of the film's own span: of a few milliseconds one sees nothing in that of the whole run.
PictureOptions close_up(const trace::Trace& trace, const FilmOptions& options) {
  PictureOptions picture = options.picture;
  if (trace.empty()) return picture;
  picture.from_us = options.first < 0 ? 0 : trace.time_at(std::min(options.first, trace.size() - 1));
  picture.to_us = trace.time_at(std::clamp<int64_t>(options.last, 0, trace.size() - 1));
  return picture;
}

class Studio {
 public:
  Studio(const std::vector<Clip>& clips, scene::Theme theme) : clips_(clips), palette_(scene::palette_of(theme)) {
    for (const Clip& clip : clips) pictures_.emplace_back(*clip.trace, measure_, clip.picture);
  }

  Result<std::string> pixels_at(const Moment& moment) const {
    if (const auto& draw = clips_[moment.clip].draw) return pixels_of(draw(moment.seconds), palette_);
    return pixels_of(pictures_[moment.clip].at(moment.index, moment.now_us), palette_);
  }

 private:
  const std::vector<Clip>& clips_;
  const PangoMeasure measure_;
  const scene::Palette& palette_;
  std::vector<Pictures> pictures_;
};

/// Enough of the film to know its colours.
std::vector<std::string> samples_of(const Studio& studio, const std::vector<Moment>& moments) {
  constexpr size_t kSamples = 8;
  std::vector<std::string> samples;
  for (size_t i = 0; i < std::min(kSamples, moments.size()); ++i) {
    const Result<std::string> pixels = studio.pixels_at(moments[i * moments.size() / kSamples]);
    if (pixels) samples.push_back(pixels.value());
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

std::optional<Problem> record(const trace::Trace& trace, const FilmOptions& options, const std::string& path) {
  return record({{&trace, close_up(trace, options), options.first, options.last}}, options, path);
}

std::optional<Problem> record(const std::vector<Clip>& clips, const FilmOptions& options, const std::string& path) {
  if (auto problem = film_problem(path)) return problem;
  if (auto problem = scenario::output_problem(path)) return problem;
  const bool is_gif = film_format_of(path).value() == FilmFormat::kGif;
  const int fps = options.fps > 0 ? options.fps : is_gif ? 12 : 30;
  std::vector<Moment> moments;
  for (size_t clip = 0; clip < clips.size(); ++clip) {
    for (const Moment& moment : moments_of(clips[clip], options.speed, fps))
      moments.push_back({moment.index, moment.now_us, clip, moment.seconds});
  }
  const auto all = static_cast<int64_t>(moments.size());
  const Studio studio(clips, options.theme);
  const HalfWritten part(path);
  const scene::Size size = clips.front().picture.size;
  const ReelFormat format = {static_cast<int>(size.w), static_cast<int>(size.h), fps};
  const std::unique_ptr<Reel> reel = is_gif ? gif_reel(part.path(), format, samples_of(studio, moments))  //
                                            : mp4_reel(part.path(), format);
  for (int64_t done = 0; done < all; ++done) {
    if (options.go_on && !options.go_on(done, all)) return std::nullopt;
    const Result<std::string> pixels = studio.pixels_at(moments[static_cast<size_t>(done)]);
    if (!pixels) return pixels.problems().front();
    if (!reel->add(pixels.value())) break;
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
