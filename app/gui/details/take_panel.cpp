// The Export panel: formats, the range of an animation or diagram, the theme, and the result.
#include <algorithm>

#include "gui/details/export_source.h"
#include "gui/model/commands/export.h"
#include "gui/model/exporter.h"
#include "gui/model/panel.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "i18n/messages.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

/// A button that takes something along.
struct TakeButton {
  Take what = Take::kPng;
  const char* id = "";
  const char* key = "";   ///< while the panel is open
  const char* text = "";  ///< a format's name, the same in both languages; empty: `word`
  i18n::Key word = "gui.take_command";
  i18n::Key tip = "gui.take_picture_tip";
};

constexpr TakeButton kOfMoment[] = {
    {Take::kPng, "take/png", "p", "PNG", {}, "gui.take_picture_tip"},
    {Take::kSvg, "take/svg", "s", "SVG", {}, "gui.take_vector_tip"},
    {Take::kPdf, "take/pdf", "d", "PDF", {}, "gui.take_vector_tip"},
    {Take::kText, "take/text", "t", "", "gui.take_text", "gui.take_text_tip"},
    {Take::kCommand, "take/command", "c", "", "gui.take_command", "gui.take_command_tip"},
};
constexpr TakeButton kOfSpan[] = {
    {Take::kGif, "take/gif", "g", "GIF", {}, "gui.take_film_tip"},
    {Take::kMp4, "take/mp4", "v", "MP4", {}, "gui.take_video_tip"},
    {Take::kMermaidSpan, "take/mermaid span", "q", "Mermaid", {}, "gui.take_mermaid_tip"},
};
constexpr TakeButton kOfRun[] = {
    {Take::kMermaid, "take/mermaid", "m", "Mermaid", {}, "gui.take_mermaid_tip"},
    {Take::kShiviz, "take/shiviz", "z", "ShiViz", {}, "gui.take_shiviz_tip"},
    {Take::kTrace, "take/trace", "j", "JSON", {}, "gui.take_trace_tip"},
};

constexpr float kRowGapEm = 0.25f;

/// One of a few alternatives, and the command that selects it.
struct ExportOption {
  const char* id = "";
  i18n::Key text;
  bool is_selected = false;
  AnyCommand command;
};

void draw_export_heading(const Frame& frame, const Ui& ui, i18n::Key title, bool is_first = false) {
  if (!is_first) gap(ui, 0.4f);
  ui.text(frame.words(title), take_row(ui.line_height()), kHeadingText);
}

void draw_export_formats(const Frame& frame, const Ui& ui, std::span<const TakeButton> buttons) {
  ButtonRow row(ui, frame.presses);
  for (const TakeButton& one : buttons) {
    const bool copies = one.what == Take::kCommand || one.what == Take::kText;
    const bool has_two_runs = frame.view.screen.kind == screen::Kind::kTwoRuns ||
                              frame.view.screen.subject == screen::Subject::kComparison;
    const bool supported = frame.model<Exporter>().supports(one.what) && !(copies && has_two_runs);
    const ButtonSpec spec = {.id = one.id,
                             .text = *one.text != '\0' ? one.text : frame.words(one.word),
                             .tooltip = frame.words(one.tip),
                             .enabled = supported && (copies || !frame.taking.is_under_way())};
    if (row.add(spec, one.key)) frame.ask(cmd::Export{one.what});
  }
}

/// `key` selects the next option, and is shown on that one.
void draw_export_options(const Frame& frame, const Ui& ui, const std::vector<ExportOption>& options,
                         std::string_view key) {
  ButtonRow row(ui, frame.presses);
  bool follows_selected = options.back().is_selected;
  for (const ExportOption& option : options) {
    const ButtonSpec spec = {.id = option.id, .text = frame.words(option.text), .on = option.is_selected, .frame = false};
    if (row.add(spec, follows_selected ? key : std::string_view())) frame.ask(option.command);
    follows_selected = option.is_selected;
  }
}

/// The first or the last step of the range, between two buttons that move it.
void draw_range_end(const Frame& frame, const Ui& ui, const ExportSource& source, StepRange range, bool is_last) {
  constexpr float kNameEm = 2.8f;
  const size_t step = is_last ? range.last : range.first;
  const std::string id = is_last ? "take/to" : "take/from";
  const auto move_to = [&](size_t other) {
    frame.ask(is_last ? cmd::SelectExportSteps{std::min(range.first, other), other}
                      : cmd::SelectExportSteps{other, std::max(range.last, other)});
  };
  const auto is_pressed = [&](const char* suffix, i18n::Key tip, Icon icon, bool enabled, const std::string& key, Rect rect) {
    const std::string name = std::string(is_last ? "Shift+" : "") + (icon == Icon::kFold ? "←" : "→");
    const ButtonSpec spec = {.id = id + suffix, .tooltip = frame.words(tip) + "  " + name, .icon = icon, .enabled = enabled};
    return button(ui, spec, rect) || (enabled && was_pressed(frame.presses, (is_last ? "shift+" : "") + key));
  };
  gap(ui, kRowGapEm);
  const Rect row = take_row(ui.row_height());
  const float side = row.h;
  const Rect earlier = {row.x + ui.em(kNameEm), row.y, side, side};
  const Rect later = {earlier.right() + ui.em(0.2f), row.y, side, side};
  const float left = later.right() + ui.em(0.5f);
  const Rect words = {left, row.y, row.right() - left, row.h};
  ui.text(frame.words(is_last ? "gui.take_to" : "gui.take_from"), {row.x, row.y, ui.em(kNameEm), row.h}, kDimText);
  if (is_pressed("/earlier", "gui.take_earlier", Icon::kFold, step > 0, "left", earlier)) move_to(step - 1);
  if (is_pressed("/later", "gui.take_later", Icon::kUnfold, step + 1 < source.steps.size(), "right", later))
    move_to(step + 1);
  const std::string label = source.label(step);
  ui.text(label, words, kBodyText);
  if (touch(ui, {.id = id, .rect = words, .text = label, .explained = true}).hovered) tooltip(ui, label);
}

void draw_export_range(const Frame& frame, const Ui& ui, const ExportState& state) {
  using cmd::ExportRange;
  gap(ui, kRowGapEm);
  const auto option = [&](const char* id, i18n::Key text, ExportRange range) {
    return ExportOption{id, text, state.range == range, cmd::SelectExportRange{range}};
  };
  draw_export_options(frame, ui,
                      {option("take/this step", "gui.take_this_step", ExportRange::kThisStep),
                       option("take/these steps", "gui.take_these_steps", ExportRange::kSteps),
                       option("take/whole run", "gui.take_whole_run", ExportRange::kWholeRun)},
                      "r");
  const std::optional<StepRange> range = state.steps();
  if (!range) return;
  draw_range_end(frame, ui, *state.source, *range, false);
  draw_range_end(frame, ui, *state.source, *range, true);
}

void draw_export_themes(const Frame& frame, const Ui& ui, scene::Theme selected) {
  draw_export_heading(frame, ui, "gui.take_theme");
  const auto option = [&](const char* id, i18n::Key text, scene::Theme theme) {
    return ExportOption{id, text, theme == selected, cmd::SelectExportTheme{theme}};
  };
  draw_export_options(frame, ui,
                      {option("take/dark", "gui.take_theme_dark", scene::Theme::kDark),
                       option("take/light", "gui.take_theme_light", scene::Theme::kLight),
                       option("take/print", "gui.take_theme_print", scene::Theme::kPrint)},
                      "h");
}

/// How far it is; else what has become of the last thing; else where files go.
void draw_export_status(const Frame& frame, const Ui& ui, const ExportState& state) {
  gap(ui, 0.4f);
  if (frame.taking.is_under_way()) {
    progress_bar(ui, static_cast<float>(frame.taking.share()) / 100);
    ButtonRow row(ui, frame.presses);
    if (row.add({.id = "take/stop", .text = frame.words("gui.stop_taking")}, "x")) frame.ask(cmd::CancelExport{});
    row.say(frame.say("gui.taking_now", {std::to_string(frame.taking.share())}), kDimText);
    return;
  }
  const std::string& news = frame.view.notice.empty() ? state.result : frame.view.notice;
  if (!news.empty()) return paragraph(ui, news, kBodyText);
  paragraph(ui, frame.words(platform::host().export_destination), kSmallDim);
}

void draw_scene_groups(const Frame& frame, const Ui& ui, const ExportSource& source, const ExportState& state) {
  constexpr size_t kVideoFormats = 2;  // A diagram shows one run, and a scene may have several.
  draw_export_heading(frame, ui, "editor.export", true);
  draw_export_formats(frame, ui, std::span(kOfSpan).first(kVideoFormats));
  draw_range_end(frame, ui, source, state.selected, false);
  draw_range_end(frame, ui, source, state.selected, true);
  draw_export_themes(frame, ui, state.theme.value_or(frame.view.theme));
}

void draw_run_groups(const Frame& frame, const Ui& ui, const ExportState& state) {
  draw_export_heading(frame, ui, "gui.take_moment", true);
  draw_export_formats(frame, ui, kOfMoment);
  draw_export_heading(frame, ui, "gui.take_animation");
  draw_export_formats(frame, ui, kOfSpan);
  draw_export_range(frame, ui, state);
  draw_export_themes(frame, ui, state.theme.value_or(frame.view.theme));
  draw_export_heading(frame, ui, "gui.take_run");
  draw_export_formats(frame, ui, kOfRun);
}

void draw_export_groups(const Frame& frame, const Ui& ui, const ExportState& state) {
  if (state.source && state.source->is_scene()) {
    draw_scene_groups(frame, ui, *state.source, state);
  } else {
    draw_run_groups(frame, ui, state);
  }
  if (!frame.model<Exporter>().supports(Take::kSvg)) {
    gap(ui, 0.4f);
    paragraph(ui, frame.words(platform::host().export_unavailable), kSmallDim);
  }
  draw_export_status(frame, ui, state);
}

void draw_export_panel(const Frame& frame, Rect rect) {
  constexpr float kWidthEm = 25;  // It covers the text beside the picture, and little of the picture.
  const auto& state = frame.model<ExportState>();
  if (!frame.view.taking || !state.source) return;
  Ui ui = frame.ui;
  if (frame.view.presenter.on()) ui.px = presenter_small_px(frame.view.font_px);
  const float wide = std::min(rect.w, ui.em(kWidthEm));
  const float top = frame.view.presenter.on() ? 0 : std::max(ui.em(2.6f), ui.touch_px);
  const Rect room = {rect.right() - wide, rect.y + top, wide, rect.h - top};
  const Rect card = draw_dialog(frame, {"take", room}, [&] { draw_export_groups(frame, ui, state); });
  if (was_clicked_beside(frame, card) || was_pressed(frame.presses, "escape"))
    frame.change([](View& next) { next.taking = false; });
}

}  // namespace

std::unique_ptr<Panel> take_panel() { return make_panel("take", Place::kOver, draw_export_panel); }

}  // namespace lockstep::gui
