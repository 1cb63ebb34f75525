#include "gui/lecture/overview.h"
#include "gui/lecture/resume.h"
#include "gui/lecture/text_slide_panel.h"
#include "gui/model/commands/lesson.h"
#include "gui/panels/panel.h"
#include "gui/sandbox/sandbox_ui.h"
#include "gui/side_by_side/side_by_side.h"
#include "gui/vote/vote_status.h"

namespace lockstep::gui {
namespace {

class FunctionPanel final : public Panel {
 public:
  using Draw = std::function<void(const Frame&, scene::Rect)>;
  FunctionPanel(const char* id, Place place, Draw draw) : id_(id), place_(place), draw_(std::move(draw)) {}

  const char* id() const override { return id_; }
  Place place() const override { return place_; }
  void draw(const Frame& frame, scene::Rect rect) override { draw_(frame, rect); }

 private:
  const char* id_;
  Place place_;
  Draw draw_;
};

}  // namespace

std::unique_ptr<Panel> make_panel(const char* id, Place place, FunctionPanel::Draw draw) {
  return std::make_unique<FunctionPanel>(id, place, std::move(draw));
}

std::vector<std::unique_ptr<Panel>> all_panels() {
  std::vector<std::unique_ptr<Panel>> panels;
  panels.push_back(top_bar());
  panels.push_back(course_panel());
  panels.push_back(stage_panel());
  panels.push_back(live_panel());
  panels.push_back(actions_panel());
  panels.push_back(transport_panel());
  panels.push_back(timeline_panel());
  panels.push_back(side_panel());
  panels.push_back(caption_panel());
  panels.push_back(text_slide_panel());
#if LOCKSTEP_WITH_CLASSROOM
  panels.push_back(vote_panel());
#endif
  panels.push_back(page_panel());
  panels.push_back(connect_panel());
  panels.push_back(join_panel());
  panels.push_back(pair_panel());
  panels.push_back(resume_banner());
  panels.push_back(overview_panel());
  panels.push_back(search_panel());
  panels.push_back(take_panel());
  panels.push_back(keys_panel());
  panels.push_back(notice_panel());
  panels.push_back(curtain_panel());
  panels.push_back(file_dialog_panel());
  return panels;
}

void Frame::change(std::function<void(View&)> apply) const {
  if (changes == nullptr) return apply(view);
  changes->push_back(std::move(apply));
}

void Frame::open_lesson(const std::string& id, size_t step) const {
  if (const size_t at = course::index_of(course, id); at < course.size()) ask(cmd::Open{course[at].file, step});
}

void Frame::redraw_in(double seconds) const {
  change([seconds](View& next) { next.clock_s = next.clock_s < 0 ? seconds : std::min(next.clock_s, seconds); });
}

std::string Frame::key_of(const AnyCommand& command) const {
  for (const BindingGroup& group : keys) {
    for (const Binding& binding : group.bindings) {
      if (binding.command == command) return shown_name(binding.press);
    }
  }
  return {};
}

}  // namespace lockstep::gui
