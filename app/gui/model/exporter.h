// Writes a run to a file. The window reaches the optional export layer only through this interface.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "export/picture.h"
#include "gui/model/taking.h"
#include "gui/model/view.h"
#include "scene/hidden_parts.h"
#include "trace/formats/mermaid.h"

namespace lockstep::gui {

/// A copy of all that an export reads, so that it can run on another thread.
struct ExportJob {
  Take format = Take::kPng;
  std::shared_ptr<const trace::Trace> run;
  trace::Language language = trace::Language::kEn;
  scene::Theme theme = scene::Theme::kDark;
  std::string title;
  std::string selected_client;
  int64_t position = trace::kNoEvent;
  TimeUs now_us = 0;
  TimeRange timeline;              ///< for pictures
  trace::Span span;                ///< for animations and partial diagrams
  scene::HiddenParts hidden = {};  ///< for pictures
  bool compress_idle = false;      ///< for pictures
};

class Exporter {
 public:
  virtual ~Exporter() = default;
  /// Whether this build can write the format.
  virtual bool supports(Take format) const = 0;
  /// What this machine lacks for a supported format, such as a video encoder.
  virtual std::optional<scenario::Problem> missing_tool(Take /*format*/) const { return std::nullopt; }
  /// Requires supports(job.format).
  virtual std::optional<scenario::Problem> write(const ExportJob& job, const std::string& path,
                                                 const Taking::GoOn& go_on) const = 0;
};

/// Writes the text formats and, with LOCKSTEP_WITH_EXPORT, pictures and animations.
std::unique_ptr<Exporter> make_exporter();

constexpr bool is_picture(Take format) { return format == Take::kPng || format == Take::kSvg || format == Take::kPdf; }
constexpr bool is_animation(Take format) { return format == Take::kGif || format == Take::kMp4; }
picture::PictureOptions still_picture_options(const ExportJob& job);
std::string file_suffix(Take format);

class Document;
/// The events that an animation shows: the zoomed timeline's, else the last few seconds, or all at the start of a run.
trace::Span span_taken(const View& view, const Document& document);

}  // namespace lockstep::gui
