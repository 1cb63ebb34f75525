// Writes a run to a file. The window reaches the optional export layer only through this interface.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "export/picture.h"
#include "gui/model/taking.h"
#include "scene/palette.h"
#include "storyboard/clips.h"

namespace lockstep::gui {

/// What to export. Each format reads only its own members.
struct ExportJob {
  Take format = Take::kPng;
  trace::Language language = trace::Language::kEn;
  scene::Theme theme = scene::Theme::kDark;
  /// For pictures. They refer to what is on screen, so only prepare() may draw them.
  std::vector<picture::Exhibit> exhibits = {};
  /// For animations. It owns all that its result refers to.
  std::function<std::vector<storyboard::Clip>()> clips = {};
  std::shared_ptr<const trace::Trace> run = {};  ///< for diagrams and data
  trace::Span span = {};                         ///< for diagrams
};

class Exporter {
 public:
  virtual ~Exporter() = default;
  /// Whether this build can write the format.
  virtual bool supports(Take format) const = 0;
  /// What this machine lacks for a supported format, such as a video encoder.
  virtual std::optional<scenario::Problem> missing_tool(Take /*format*/) const { return std::nullopt; }
  /// Returns the work that writes the file, which may run on another thread. Requires supports(job.format).
  virtual Taking::Work prepare(const ExportJob& job) const = 0;
};

/// Writes the text formats and, with LOCKSTEP_WITH_EXPORT, pictures and animations.
std::unique_ptr<Exporter> make_exporter();

constexpr bool is_picture(Take format) { return format == Take::kPng || format == Take::kSvg || format == Take::kPdf; }
constexpr bool is_animation(Take format) { return format == Take::kGif || format == Take::kMp4; }
picture::PictureOptions still_picture_options(const ExportJob& job);
std::string file_suffix(Take format);

}  // namespace lockstep::gui
