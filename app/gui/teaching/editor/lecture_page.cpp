// The editor of a lecture plan: its parts at the left, and the selected one at the right. A phone shows one side.
#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "course/lecture/plan_edits.h"
#include "gui/model/commands/navigation.h"
#include "gui/study/page/links.h"
#include "gui/teaching/editor/own_plans_view.h"
#include "gui/teaching/editor/part_details.h"
#include "gui/teaching/editor/part_list.h"
#include "gui/teaching/editor/plan_head.h"
#include "gui/teaching/editor/scene_picker.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/pane.h"

namespace lockstep::editor {
namespace {

class LecturePage final : public gui::TabContent {
 public:
  void draw(const gui::Frame& frame) override {
    const gui::Ui& ui = frame.ui;
    fields_.begin();
    const bool takes_keys = !fields_.has_keyboard();
    follow_escape(frame);
    walk_.begin(takes_keys ? frame.presses : std::vector<gui::KeyPress>());
    const std::optional<lecture::PlanDraft>& draft = frame.model<OwnPlans>().draft;
    if (!draft) return draw_without_plan(frame);
    if (std::exchange(file_, draft->plan().file) != file_) forget_plan();
    selected_ = draft->selected();
    const Editing editing = {frame, ui, *draft, walk_, fields_, step_pictures_};
    follow_entries(draft->entries().size());
    if (page::is_narrow(ui, ImGui::GetContentRegionAvail().x)) {
      draw_one_side(editing);
    } else {
      draw_both_sides(editing);
    }
    if (takes_keys) follow_keys(editing);
    // A click may have changed what was drawn before it.
    if (ImGui::IsMouseReleased(ImGuiMouseButton_Left) || !frame.presses.empty()) frame.redraw_in(0);
  }

  nlohmann::json save() const override { return {{"file", file_}, {"selected", selected_}}; }

  void restore(const gui::Frame& frame, const nlohmann::json& saved) override {
    const std::string file = saved.value("file", "");
    if (file.empty() || frame.model<OwnPlans>().draft) return;
    frame.ask(gui::cmd::EditPlan{file});
    frame.ask(gui::cmd::SelectPlanEntry{saved.value("selected", size_t{0})});
  }

 private:
  /// Esc leaves the innermost of a field, the picker and the editor.
  void follow_escape(const gui::Frame& frame) {
    if (frame.is_page_covered() || frame.view.connect.open) return;
    const int now = ImGui::GetFrameCount();
    const bool was_uncovered = std::exchange(uncovered_in_, now) + 1 == now;  // Otherwise the key has uncovered it.
    if (!was_uncovered || !gui::was_pressed(frame.presses, "escape")) return;
    if (fields_.has_keyboard()) return fields_.leave();
    const bool is_narrow = page::is_narrow(frame.ui, ImGui::GetContentRegionAvail().x);
    if (is_narrow ? shows_right_side_ : picker_ && entries_.value_or(0) > 0) return close_picker();
    frame.ask(gui::cmd::Close{});
  }

  void forget_plan() {
    entries_.reset();
    picker_.reset();
    list_ = {};
    details_ = {};
    step_pictures_ = {};
    shows_right_side_ = false;
    walk_.leave();
  }

  /// A part that has been added replaces the picker.
  void follow_entries(size_t count) {
    if (count == 0 && !picker_) picker_.emplace();
    if (count <= std::exchange(entries_, count).value_or(count)) return;
    picker_.reset();
    ImGui::SetScrollY(0);
    if (std::exchange(focuses_title_, false)) fields_.focus(kSlideTitleField);
  }

  void draw_without_plan(const gui::Frame& frame) {
    file_.clear();
    draw_own_plans_head(frame, walk_);
  }

  void draw_both_sides(const Editing& editing) {
    constexpr float kListShare = 0.4F;
    constexpr float kColumnEmMin = 14;
    const gui::Ui& ui = editing.ui;
    draw_plan_head(editing);
    scene::Rect whole = gui::cursor_row(0);
    const float used = whole.y + ImGui::GetScrollY() - ImGui::GetWindowPos().y;
    whole.h = std::max(ui.em(kColumnEmMin), ImGui::GetWindowHeight() - used - ui.em(1) - 1);
    const scene::Rect left = {whole.x, whole.y, std::floor(kListShare * whole.w), whole.h};
    const float right_x = left.right() + ui.em(page::kSectionEm + page::kSpacingEm);
    draw_column(ui, "parts", left, [] {}, [&] { draw_list(editing); }, [&] { draw_add_buttons(editing); });
    const std::string id = picker_ ? "picker" : "part " + std::to_string(selected_);
    draw_column(
        ui, id, {right_x, whole.y, whole.right() - right_x, whole.h}, [&] { draw_right_head(editing); },
        [&] { draw_right_content(editing); }, [&] { draw_right_buttons(editing); });
    page::go_below(ui, whole, 0);
  }

  /// The content scrolls between a head and a row of buttons. Its scroll bar is beside the column.
  static void draw_column(const gui::Ui& ui, const std::string& id, scene::Rect box, const std::function<void()>& head,
                          const std::function<void()>& content, const std::function<void()>& buttons) {
    const float bleed = ui.em(0.9F);
    const scene::Size padding = {bleed, 0};
    const gui::Scroll column((id + " column").c_str(), {box.x - bleed, box.y, box.w + 2 * bleed, box.h}, padding);
    head();
    const float top = ImGui::GetCursorScreenPos().y;
    const ImGuiID buttons_height = ImGui::GetID("buttons height");  // in the last frame, since they may wrap
    const float buttons_y = box.bottom() - ImGui::GetStateStorage()->GetFloat(buttons_height, ui.row_height()) - 1;
    {
      const float height = std::max(ui.em(2), buttons_y - ui.em(page::kPaddingEm) - top);
      const gui::Scroll scroll(id.c_str(), {box.x - bleed, top, box.w + 2 * bleed, height}, padding);
      content();
    }
    ImGui::SetCursorScreenPos({box.x, buttons_y});
    buttons();
    ImGui::GetStateStorage()->SetFloat(buttons_height,
                                       std::max(ui.row_height(), ImGui::GetCursorScreenPos().y - buttons_y));
  }

  void draw_one_side(const Editing& editing) {
    const gui::Ui& ui = editing.ui;
    const bool shows_right_side = shows_right_side_;
    if (shows_right_side) {
      gap(ui, page::kPaddingEm);
      {
        gui::ButtonRow row(ui, editing.frame.presses);
        if (editing.button(row, {.id = "editor/parts", .text = editing.frame.words("editor.all_parts")}))
          close_picker();
      }
      gap(ui, page::kSpacingEm);
      draw_right_head(editing);
      draw_right_content(editing);
      gap(ui, page::kPaddingEm);
      draw_right_buttons(editing);
    } else {
      draw_plan_head(editing);
      draw_list(editing);
      gap(ui, page::kPaddingEm);
      draw_add_buttons(editing);
    }
    if (shows_right_side != shows_right_side_) ImGui::SetScrollY(0);
  }

  void close_picker() {
    picker_.reset();
    shows_right_side_ = false;
  }

  void draw_list(const Editing& editing) {
    if (editing.draft.entries().empty())
      return paragraph(editing.ui, editing.frame.word("editor.empty"), gui::kDimText);
    if (!list_.draw(editing)) return;
    picker_.reset();
    shows_right_side_ = true;
  }

  void draw_add_buttons(const Editing& editing) {
    const gui::Frame& frame = editing.frame;
    const bool has_room = editing.draft.entries().size() < lecture::kEntriesMax;
    const auto spec = [&](const char* id, i18n::Key label) {
      return gui::ButtonSpec{.id = id, .text = frame.words(label), .icon = gui::Icon::kPlus, .enabled = has_room};
    };
    gui::ButtonRow row(editing.ui, frame.presses);
    if (editing.button(row, spec("editor/add-scene", "editor.scene"))) {
      picker_.emplace();
      shows_right_side_ = true;
    }
    if (editing.button(row, spec("editor/add-text", "editor.text_slide"))) {
      frame.ask(
          gui::cmd::AddPlanEntry{{{"title", frame.words("editor.new_slide")}, {"text", lecture::kBlankSlideText}}});
      shows_right_side_ = true;
      focuses_title_ = true;
    }
  }

  void draw_right_head(const Editing& editing) {
    if (picker_) return picker_->draw_head(editing);
    if (!editing.draft.entries().empty()) details_.draw_head(editing);
  }

  void draw_right_content(const Editing& editing) {
    if (picker_) return picker_->draw_content(editing, lesson_pictures_);
    if (!editing.draft.entries().empty()) details_.draw_content(editing);
  }

  void draw_right_buttons(const Editing& editing) {
    if (editing.draft.entries().empty()) return;
    if (!picker_) return PartDetails::draw_actions(editing);
    gui::ButtonRow row(editing.ui, editing.frame.presses);
    if (editing.button(row, {.id = "editor/cancel", .text = editing.frame.words("gui.cancel")})) close_picker();
  }

  static void follow_keys(const Editing& editing) {
    const auto pressed = [&](const char* key) { return gui::was_pressed(editing.frame.presses, key); };
    const size_t entry = editing.draft.selected();
    const size_t count = editing.draft.entries().size();
    if (pressed("f5") && editing.draft.can_present())
      editing.frame.ask(gui::cmd::PresentLecture{editing.draft.plan().file});
    if (pressed("ctrl+z")) editing.frame.ask(gui::cmd::UndoPlanChange{});
    if (pressed("ctrl+y") || pressed("ctrl+shift+z")) editing.frame.ask(gui::cmd::RedoPlanChange{});
    if (pressed("alt+up") && entry > 0) editing.move_entry(entry, entry - 1);
    if (pressed("alt+down") && entry + 1 < count) editing.move_entry(entry, entry + 1);
    if (pressed("delete") && count > 0) remove_selected_entry(editing);
  }

  std::string file_;
  size_t selected_ = 0;
  std::optional<size_t> entries_;  // in the last frame
  int uncovered_in_ = -1;          // the last frame in which nothing covered the page
  gui::Walk walk_;
  Fields fields_;
  PartList list_;
  PartDetails details_;
  std::optional<ScenePicker> picker_;  // replaces the details
  StepPictures step_pictures_;
  page::LessonPictures lesson_pictures_;
  bool shows_right_side_ = false;  // in a narrow window
  bool focuses_title_ = false;     // of the text slide that is being added
};

}  // namespace
}  // namespace lockstep::editor

std::unique_ptr<lockstep::gui::TabContent> lockstep::gui::lecture_page() {
  return std::make_unique<editor::LecturePage>();
}
