// The comparison that ends a route. While it is open, it replaces the lesson's panels and keys.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/panel.h"

namespace lockstep::gui {

struct ComparedSide {
  std::unique_ptr<Document> run;  ///< at the moment to show, titled as its segment
  std::optional<size_t> variant;
  scenario::Text outcome;
  std::string focus;
  std::vector<std::string> stage_hide;
  bool live = false;
};

/// Published by the route controller.
/// After the two sides of its comparison, a walkthrough shows its model answer.
inline constexpr size_t kAnswerSide = 2;

struct RouteState {
  std::optional<std::array<ComparedSide, 2>> comparison;
  std::optional<scenario::Text> why_simulated;  ///< of the segment that is shown, if the route runs live
  size_t shown_side = 0;                        ///< where there is room for only one; or kAnswerSide
  uint64_t generation = 0;                      ///< differs for each comparison that is made
};

/// `recorded`: the segment's run, or nullptr. Unless that is a live run which has the moment, the side is simulated.
/// nullopt while a live run may still get there.
std::optional<ComparedSide> compared_side(const course::Lesson& lesson, const course::ComparedRun& side,
                                          Tape* recorded);

/// Whether Continue leads from the comparison to a model answer.
inline bool has_answer_side(const course::Lesson& lesson, const View& view) {
  return !lesson.model_answer.in(view.language).empty() && !view.presenter.on();
}
bool comparison_is_open(const Models& models);
/// A phone has no room for both runs.
inline bool shows_one_side(const View& view) { return view.narrow; }
const std::vector<BindingGroup>& comparison_keys(bool presenting);
/// The font size that both whole stages share in Details. Requires comparison_is_open().
float comparison_stage_px(const Models& models, const Document& document, const View& view, const Ui& ui,
                          scene::Size window);

}  // namespace lockstep::gui
