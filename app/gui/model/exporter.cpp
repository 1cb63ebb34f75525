#include "gui/model/exporter.h"

#include <ostream>

#include "gui/model/trace_writing.h"
#include "platform/output.h"
#include "trace/formats/shiviz.h"

#if LOCKSTEP_WITH_EXPORT
#include "export/draw.h"
#include "export/film.h"
#include "export/pango_measure.h"
#endif

namespace lockstep::gui {
namespace {

void write_text_format(const ExportJob& job, const Taking::GoOn& go_on, std::ostream& out) {
  switch (job.format) {
    case Take::kMermaidSpan:
    case Take::kMermaid: return write_mermaid(*job.run, job.language, out, job.span);
    case Take::kShiviz: return write_shiviz(*job.run, job.language, out);
    default:
      if (!TraceWriting(job.run).write(out, go_on)) out.setstate(std::ios::failbit);  // That discards the file.
  }
}

class TextExporter : public Exporter {
 public:
  bool supports(Take format) const override { return !is_picture(format) && !is_animation(format); }

  Taking::Work prepare(const ExportJob& job) const override {
    return {[job](const std::string& path, const Taking::GoOn& go_on) {
      return scenario::write_file(path, [&](std::ostream& out) { write_text_format(job, go_on, out); });
    }};
  }
};

#if LOCKSTEP_WITH_EXPORT
class GraphicsExporter final : public TextExporter {
 public:
  bool supports(Take /*format*/) const override { return true; }

  std::optional<scenario::Problem> missing_tool(Take format) const override {
    return is_animation(format) ? picture::film_problem("x" + file_suffix(format)) : std::nullopt;
  }

  Taking::Work prepare(const ExportJob& job) const override {
    if (is_picture(job.format)) return prepare_picture(job);
    if (is_animation(job.format)) return prepare_animation(job);
    return TextExporter::prepare(job);
  }

 private:
  static Taking::Work prepare_picture(const ExportJob& job) {
    const picture::PangoMeasure measure;
    const scene::Scene image = picture::picture_of(job.exhibits, measure, still_picture_options(job));
    return {[image, theme = job.theme](const std::string& path, const Taking::GoOn& /*go_on*/) {
      return picture::draw(image, scene::palette_of(theme), path);
    }};
  }

  static Taking::Work prepare_animation(const ExportJob& job) {
    return {[job](const std::string& path, const Taking::GoOn& go_on) {
      return picture::record(job.clips(), {.picture = {.language = job.language}, .theme = job.theme, .go_on = go_on},
                             path);
    }};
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
  return {.size = {kPictureSize.w, kPictureSize.h * static_cast<float>(job.exhibits.size())},
          .font_px = picture::font_for(kPictureSize),
          .language = job.language};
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

}  // namespace lockstep::gui
