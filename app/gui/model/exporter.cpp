#include "gui/model/exporter.h"

#include <algorithm>
#include <ostream>

#include "gui/model/document.h"
#include "platform/output.h"
#include "trace/formats/shiviz.h"
#include "trace/json.h"

#if LOCKSTEP_WITH_EXPORT
#include "export/draw.h"
#include "export/film.h"
#include "export/pango_measure.h"
#endif

namespace lockstep::gui {
namespace {

picture::PictureOptions options_for(const ExportJob& job, scene::Size size) {
  return {.size = size, .language = job.language, .title = job.title, .chosen = job.selected_client};
}

class TextExporter : public Exporter {
 public:
  bool supports(Take format) const override { return !is_picture(format) && !is_animation(format); }

  std::optional<scenario::Problem> write(const ExportJob& job, const std::string& path,
                                         const Taking::GoOn& /*go_on*/) const override {
    return scenario::write_file(path, [&](std::ostream& out) {
      switch (job.format) {
        case Take::kMermaidSpan: return write_mermaid(*job.run, job.language, out, job.span);
        case Take::kMermaid: return write_mermaid(*job.run, job.language, out);
        case Take::kShiviz: return write_shiviz(*job.run, job.language, out);
        default: return write_json_lines(*job.run, out);
      }
    });
  }
};

#if LOCKSTEP_WITH_EXPORT
class GraphicsExporter final : public TextExporter {
 public:
  bool supports(Take /*format*/) const override { return true; }

  std::optional<scenario::Problem> missing_tool(Take format) const override {
    return is_animation(format) ? picture::film_problem("x" + file_suffix(format)) : std::nullopt;
  }

  std::optional<scenario::Problem> write(const ExportJob& job, const std::string& path,
                                         const Taking::GoOn& go_on) const override {
    if (is_picture(job.format)) return write_picture(job, path);
    if (is_animation(job.format)) return write_animation(job, path, go_on);
    return TextExporter::write(job, path, go_on);
  }

 private:
  static constexpr scene::Size kAnimationSize = {1280, 800};

  static std::optional<scenario::Problem> write_picture(const ExportJob& job, const std::string& path) {
    const picture::PictureOptions options = still_picture_options(job);
    const picture::PangoMeasure measure;
    const scene::Scene scene = picture::Pictures(*job.run, measure, options).at(job.position, job.now_us);
    return picture::draw(scene, scene::palette_of(job.theme), path);
  }

  static std::optional<scenario::Problem> write_animation(const ExportJob& job, const std::string& path,
                                                          const Taking::GoOn& go_on) {
    picture::FilmOptions options = {.picture = options_for(job, kAnimationSize), .theme = job.theme};
    options.first = job.span.first;
    options.last = job.span.last;
    options.go_on = go_on;
    return picture::record(*job.run, options, path);
  }
};
#endif

}  // namespace

std::unique_ptr<Exporter> make_exporter() {
#if LOCKSTEP_WITH_EXPORT
  return std::make_unique<GraphicsExporter>();
#else
  return std::make_unique<TextExporter>();
#endif
}

picture::PictureOptions still_picture_options(const ExportJob& job) {
  constexpr scene::Size kPictureSize = {1920, 1200};
  picture::PictureOptions options = options_for(job, kPictureSize);
  options.from_us = job.timeline.from_us;
  options.to_us = job.timeline.to_us;
  options.hidden = job.hidden;
  options.compress_idle = job.compress_idle;
  return options;
}

std::string file_suffix(Take format) {
  switch (format) {
    case Take::kPng: return ".png";
    case Take::kSvg: return ".svg";
    case Take::kPdf: return ".pdf";
    case Take::kGif: return ".gif";
    case Take::kMp4: return ".mp4";
    case Take::kMermaidSpan:
    case Take::kMermaid: return ".mmd";
    case Take::kShiviz: return "-shiviz.log";
    default: return ".jsonl";
  }
}

trace::Span span_taken(const View& view, const Document& document) {
  const trace::Trace& trace = document.trace();
  // The first event from this time on.
  const auto first_at = [&](TimeUs time_us) { return time_us <= 0 ? 0 : trace.index_at(time_us - 1) + 1; };
  if (!view.range.all) {
    const int64_t last = trace.index_at(view.range.to_us);
    return {std::min(first_at(view.range.from_us), last), last};
  }
  constexpr TimeUs kBack = 5 * kSecond;
  const int64_t position = document.tape().position();
  if (position == trace::kNoEvent) return {.first = trace::kNoEvent};
  return {first_at(trace.time_at(position) - kBack), position};
}

}  // namespace lockstep::gui
