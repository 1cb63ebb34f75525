#include "gui/model/panel.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/model/commands/lesson.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/widgets/pane.h"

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

scene::Rect draw_dialog(const Frame& frame, const DialogSpec& spec, const std::function<void()>& draw_content) {
  const Ui& ui = frame.ui;
  float& height = *ImGui::GetStateStorage()->GetFloatRef(ImGui::GetID(spec.id), ui.em(12));  // in the last frame
  const scene::Rect room = spec.room.inset(ui.em(0.5f));
  const float width = std::min(room.w, ui.em(spec.width_em));
  const scene::Rect box = {std::round(room.center().x - width / 2), std::round(room.y), width,
                           std::min(room.h, height)};
  const scene::Rect window = {0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  const Pane pane(
      ui, {.id = spec.id, .rect = spec.is_modal ? window : box, .role = scene::Role::kBackground, .over = true});
  if (spec.is_modal) ui.fill(window, {.role = scene::Role::kBackground, .opacity = 0.7f});
  ui.fill(box.inset(1), {scene::Role::kLine}, ui.em(0.6f));
  ui.fill(box.inset(2), {scene::Role::kCard}, ui.em(0.6f) - 1);
  const float padding = ui.em(1.2f);
  const Scroll scroll("content", box, padding);
  draw_content();
  const float needed = std::ceil(ImGui::GetCursorPosY() + padding);
  if (std::exchange(height, needed) != needed) frame.redraw_in(0);
  return box;
}

bool was_clicked_beside(const Frame& frame, const scene::Rect& card) {
  return ImGui::IsMouseClicked(0) && frame.mouse.y > card.y && !card.contains(frame.mouse);
}

void Frame::change(std::function<void(View&)> apply) const {
  if (changes == nullptr) return apply(view);
  changes->push_back(std::move(apply));
}

const CourseEntry* Frame::find_entry(const std::string& id) const {
  const size_t at = course::index_of(course, id);
  return at < course.size() ? &course[at] : nullptr;
}

bool Frame::is_page_covered() const {
  return view.searching || view.help || view.more || view.taking || view.contents.focused ||
         model<SandboxStatus>().dialog_open;
}

void Frame::open_lesson(const std::string& id, size_t step) const {
  if (const CourseEntry* entry = find_entry(id)) ask(cmd::Open{entry->file, step});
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
