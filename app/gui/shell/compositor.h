// Lays out the panels and draws them.
#pragma once

#include <memory>
#include <vector>

#include "gui/model/panel.h"
#include "gui/model/workspace.h"
#include "gui/player/stop/stop_view.h"
#include "gui/shell/top_bar.h"
#include "gui/teaching/presenting/presenter_bar.h"
#include "gui/widgets/item.h"
#include "gui/widgets/terms.h"

namespace lockstep::gui {

class Compositor {
 public:
  explicit Compositor(Workspace& workspace) : workspace_(workspace), terms_(workspace.catalog.shelf.glossary) {
    workspace.models.publish(published_stop_);
  }

  /// Draws the main window and returns the commands that its panels queued. `scrolls`: see StopView::begin().
  /// `presses` replaces the input's own.
  Commands draw(const Input& input, const std::vector<BindingGroup>& keys, double seconds, bool scrolls = false,
                const std::vector<KeyPress>* presses = nullptr);
  /// The text sizes of the screen that is shown.
  Fonts::Choice fonts() const;
  /// Draws the speaker notes, which take no input.
  void draw_notes(scene::Size size, const std::vector<BindingGroup>& keys);

  /// Seconds until a tooltip may appear; nullopt if it already may.
  std::optional<double> wake_after() const;
  Items& items() { return items_; }

 private:
  float picture_px(const Ui& ui);
  Layout arrange(const Ui& ui, scene::Size size) const;
  Layout arrange_details(const Ui& ui, scene::Size size) const;
  void apply_changes();
  Frame frame_for(const Ui& ui, const std::vector<BindingGroup>& keys, Commands& commands);

  Workspace& workspace_;
  Terms terms_;
  Items items_;
  Items notes_items_;
  std::vector<std::unique_ptr<Panel>> panels_ = all_panels();
  float stage_px_ = 16;
  stop::StopView stop_{{draw_top_bar, draw_presenter_strip}};
  stop::StopView* published_stop_ = &stop_;
  std::vector<std::function<void(View&)>> changes_;  ///< that the panels have queued
  scene::Point mouse_;
  double still_s_ = 0;  ///< since the mouse last moved
};

}  // namespace lockstep::gui
