#include "gui/model/host_exporter.h"

#include <sstream>
#include <variant>

#include "export/picture.h"
#include "gui/backend/web/canvas.h"
#include "gui/model/trace_writing.h"
#include "gui/widgets/painter.h"
#include "platform/output.h"

namespace lockstep::gui {
namespace {

/// Lays the picture out again until every glyph in it was in the atlas when it was measured.
scene::Scene lay_out_picture(const ExportJob& job, const picture::PictureOptions& options, Fonts& fonts,
                             ImFontAtlas& atlas) {
  scene::Scene scene;
  while (fonts.refresh(atlas)) {
    scene = picture::picture_of(job.exhibits, fonts, options);
    for (const scene::Shape& shape : scene.shapes) {
      if (const auto* text = std::get_if<scene::Text>(&shape)) fonts.want(text->text);
    }
  }
  return scene;
}

std::string png_of(const ExportJob& job) {
  const picture::PictureOptions options = still_picture_options(job);
  const float px = options.font_px;
  Fonts fonts(find_font_files());
  fonts.choose({.px = px, .stage_px = px, .language = job.language, .large_numbers = true});
  ImFontAtlas atlas;
  const scene::Scene scene = lay_out_picture(job, options, fonts, atlas);
  Items items;
  const Ui ui = {items, fonts, scene::palette_of(job.theme), job.language, px};
  const emscripten::val image = Offscreen(atlas).draw(scene.size, ui.palette, [&] {
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize({scene.size.w, scene.size.h});
    ImGui::GetStyle().WindowPadding = {0, 0};
    ImGui::Begin("picture", nullptr, ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoBackground);
    paint(ui, scene, {0, 0});
    ImGui::End();
  });
  return emscripten::val::global("encodePng")(image).as<std::string>();
}

/// Collects the text in memory, where the browser's files are anyway.
Taking::Work resumable_trace_work(const ExportJob& job) {
  const auto writing = std::make_shared<TraceWriting>(job.run);
  const auto text = std::make_shared<std::stringstream>();
  const auto write = [writing, text](const std::string& path,
                                     const Taking::GoOn& go_on) -> std::optional<scenario::Problem> {
    if (!writing->write(*text, go_on)) return std::nullopt;
    return scenario::write_file(path, [&](std::ostream& out) { out << text->rdbuf(); });
  };
  return {.write = write, .resumes = true};
}

class BrowserExporter final : public Exporter {
 public:
  bool supports(Take format) const override {
    return format == Take::kPng || (format != Take::kCommand && text_->supports(format));
  }

  Taking::Work prepare(const ExportJob& job) const override {
    if (job.format == Take::kTrace) return resumable_trace_work(job);
    if (job.format != Take::kPng) return text_->prepare(job);
    return {[png = png_of(job)](const std::string& path, const Taking::GoOn& /*go_on*/) {
      return scenario::write_file(path, [&](std::ostream& out) { out << png; });
    }};
  }

 private:
  std::unique_ptr<Exporter> text_ = make_exporter();
};

}  // namespace

std::unique_ptr<Exporter> make_host_exporter() { return std::make_unique<BrowserExporter>(); }

}  // namespace lockstep::gui
