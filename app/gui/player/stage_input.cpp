#include "gui/player/stage_input.h"

#include <algorithm>
#include <cmath>

#include "gui/model/layout.h"
#include "scene/stage/stage_model.h"

namespace lockstep::gui {
namespace {

/// Measures at one font size and scales the result. Real metrics are rounded for the sizes in the font atlas, so a
/// choice based on them would change again once the atlas had been rebuilt for it.
class ScaledMeasure final : public scene::TextMeasure {
 public:
  ScaledMeasure(const scene::TextMeasure& measure, float px) : measure_(measure), px_(px) {}
  float width(std::string_view text, scene::FontSize size) const override {
    if (size.font == scene::Font::kIcon) return size.px;
    return measure_.width(text, {scene::Font::kSans, px_}) * size.px / px_;
  }
  float height(scene::FontSize size) const override {
    return (size.font == scene::Font::kIcon ? 1 : kLineHeight) * size.px;
  }

 private:
  static constexpr float kLineHeight = 1.48F;
  const scene::TextMeasure& measure_;
  float px_;
};

std::string step_focus(const Document& document, const Playback& playback) {
  if (!document.has_steps()) return {};
  return playback.until ? playback.focus : document.step_focus();
}

}  // namespace

bool step_hides_parts(const Document& document) {
  if (document.tape().own_after()) return false;  // A fault may involve any detail.
  return document.has_steps() && !document.stage_hide().empty();
}

scene::HiddenParts hidden_parts(const Document& document, const View& view) {
  if (view.show_everything || !step_hides_parts(document)) return {};
  return scene::hidden_parts(document.stage_hide());
}

scene::StageInput stage_input(const Document& document, const View& view, const scene::TextMeasure& measure,
                              scene::Size size, float px) {
  const auto& event = document.event();
  return {.snapshot = document.snapshot(),
          .scenario = document.scenario(),
          .measure = measure,
          .size = size,
          .font_px = px,
          .language = view.language,
          .now_us = view.playback.now_us,
          .chosen = view.chosen,
          .event = event ? &*event : nullptr,
          .unfolded = view.unfolded,
          .hidden = hidden_parts(document, view),
          .focus = step_focus(document, view.playback),
          .history = &document.trace()};
}

float natural_font_px(const View& view, scene::Size window) {
  if (view.shows_class()) return view.font_px;
  if (view.portrait)
    return std::min(view.font_px, std::max(14.0F, std::round(window.w / (view.narrow ? 27.0F : 54.0F))));
  const float px =
      view.presenter.on() ? std::min(window.w / 60, window.h / 34) : std::min(window.w / 90, window.h / 56);
  return std::max(14.0F, std::round(px));
}

float scaled_stage_px(const Document& document, const View& view, const scene::TextMeasure& measure,
                      scene::Size natural_stage, float natural_px) {
  const size_t clients = document.snapshot().clients.size();
  const bool compact = clients > 5 && clients <= scene::kUnfoldedClientsMax;
  float wanted = compact ? natural_px : stage_px(natural_stage.w, natural_px, clients);
  if (view.presenter.on() && (view.presenter.timeline || view.presenter.vote_panel))
    wanted = std::min(wanted, std::max(12.0F, natural_stage.w / stage_width_em(clients)));
  const ScaledMeasure scaled(measure, view.font_px);
  const scene::StageInput input = stage_input(document, view, scaled, natural_stage, wanted);
  constexpr float kGrowthMax = 1.5F;
  const float fitting =
      view.shows_class() ? scene::fitting_font(input) : scene::filling_font(input, kGrowthMax * natural_px);
  // Grows more slowly than the interface font, because every pixel beyond the fit has to be scrolled.
  const float enlarged = fitting + 0.5F * std::max(0.0F, view.font_px - natural_px);
  return std::floor(2 * std::min(view.font_px * std::max(1.0F, fitting / natural_px), enlarged)) / 2;
}

}  // namespace lockstep::gui
