#include "gui/review/review_view.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "gui/resume/saved_json.h"
#include "gui/review/listing_view.h"
#include "gui/review/review_commands.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/prose_view.h"

namespace lockstep::gui {
namespace {

void draw_review_verdict(const Frame& frame, bool right, const std::string& detail) {
  const Style style = {.font = scene::Font::kBold, .ink = {.role = right ? scene::Role::kOk : scene::Role::kDanger}};
  flow(frame.ui, {{.text = frame.words(right ? "gui.right" : "gui.wrong"), .style = style}, {.text = "  " + detail}});
  gap(frame.ui, 0.3F);
}

}  // namespace

ReviewView::ReviewView(const course::Lesson& lesson, course::Review review)
    : id_(lesson.id), file_(lesson.file), title_(lesson.title), review_(std::move(review)) {}

nlohmann::json ReviewView::save() const {
  return {{"review", id_},
          {"line", resume::or_null(answers_.line)},
          {"fix", resume::or_null(answers_.fix)},
          {"selected_line", selected_line_},
          {"selected_fix", resume::or_null(shown_fix_)}};
}

void ReviewView::restore(const nlohmann::json& saved) {
  const size_t lines = review_.code.size() + 1;
  answers_ = {resume::index_at(saved, "line", lines), resume::index_at(saved, "fix", review_.fixes.size())};
  selected_line_ = resume::index_at(saved, "selected_line", lines).value_or(0);
  shown_fix_ = resume::index_at(saved, "selected_fix", review_.fixes.size());
}

void ReviewView::draw(const Frame& page_frame, const AddButtons& add_buttons) {
  Frame frame = page_frame;
  if (ImGui::IsWindowAppearing())
    frame.presses.clear();  // The Enter that leads back here must not start the runs again.
  const Ui& ui = frame.ui;
  if (answers_.line) {
    scroll_with_keys(ui, frame.presses);
  } else {
    scroll_with_page_keys(ui, frame.presses);
  }
  const float room = ImGui::GetContentRegionAvail().x;
  const float listing_width = std::min(room, ui.em(39));
  const bool beside = room >= listing_width + ui.em(22);
  const auto draw_task = [&] {
    flow(ui, {{.text = id_ + "  " + title_.in(ui.chinese()), .style = kTitleText},
              {.text = "  " + review_.library, .style = kSmallDim}});
    gap(ui, 0.3F);
    if (!answers_.line) draw_prose(ui, review_.task.in(ui.chinese()));
    gap(ui, 0.4F);
  };
  if (!beside) draw_task();
  const float top = ImGui::GetCursorPosY();
  draw_code(frame, listing_width);
  const float bottom = ImGui::GetCursorPosY();
  const float indent = listing_width + ui.em(1.4F);
  if (beside) {
    ImGui::SetCursorPosY(top);
    ImGui::Indent(indent);
    draw_task();
  } else {
    gap(ui, 0.8F);
  }
  if (answers_.line) {
    draw_line_verdict(frame, *answers_.line);
    if (review_.has_bug()) draw_fixes(frame);
    draw_buttons(frame, add_buttons);
  } else {
    draw_line_question(frame, add_buttons);
  }
  if (beside) ImGui::Unindent(indent);
  ImGui::SetCursorPosY(std::max(bottom, ImGui::GetCursorPosY()));
}

void ReviewView::draw_code(const Frame& frame, float width) {
  const std::vector<course::ListingLine> lines = course::listing_lines(review_, shown_fix_);
  ListingSpec spec = {.lines = lines, .width = width, .selectable = !answers_.line};
  if (!answers_.line) {
    const size_t before = selected_line_;
    select_with_arrows(frame);
    if (selected_line_ != before) spec.scroll_to = selected_line_;
    spec.marks[selected_line_] = LineMark::kSelected;
  } else if (!shown_fix_) {
    spec.marks[*answers_.line] = LineMark::kWrong;
    mark_bug(review_, spec);
  }
  if (!answers_.fix) {
    spec.added = scene::Role::kAccent;
  } else if (shown_fix_ != review_.right_fix) {
    spec.added = scene::Role::kWarn;
  }
  selected_line_ = draw_listing(frame.ui, spec).value_or(selected_line_);
}

void ReviewView::select_with_arrows(const Frame& frame) {
  const bool down = was_pressed(frame.presses, "down");
  if (down == was_pressed(frame.presses, "up")) return;
  const size_t count = review_.code.size();
  for (size_t tries = 0; tries < count; ++tries) {
    const size_t above = selected_line_ <= 1 ? count : selected_line_ - 1;
    selected_line_ = down ? selected_line_ % count + 1 : above;
    if (!review_.code[selected_line_ - 1].empty()) return;
  }
}

void ReviewView::draw_line_question(const Frame& frame, const AddButtons& add_buttons) {
  paragraph(frame.ui, frame.word("review.ask_line"), kStrongText);
  paragraph(frame.ui, frame.word(shows_shortcuts() ? "review.select_line" : "review.tap_line"), kDimText);
  gap(frame.ui, 0.6F);
  ButtonRow buttons(frame.ui, frame.presses);
  const bool selected = selected_line_ > 0;
  const std::string mark =
      selected ? frame.say("review.mark_line", {std::to_string(selected_line_)}) : frame.words("review.mark");
  if (buttons.add({.id = "review/mark", .text = mark, .enabled = selected, .primary = selected}, "enter"))
    answers_.line = selected_line_;
  if (buttons.add({.id = "review/no-bug", .text = frame.words("review.no_bug")}, "0")) answers_.line = course::kNoBug;
  add_buttons(buttons);
  if (answers_.line)
    frame.ask(cmd::RecordReview{frame.learner.key_of(id_, file_), review_.is_right_line(*answers_.line)});
}

void ReviewView::draw_line_verdict(const Frame& frame, size_t line) const {
  const bool chinese = frame.ui.chinese();
  draw_review_verdict(frame, review_.is_right_line(line), course::bug_location(review_).in(chinese));
  draw_prose(frame.ui, review_.why.in(chinese));
  gap(frame.ui, 0.6F);
}

void ReviewView::draw_fixes(const Frame& frame) {
  const Ui& ui = frame.ui;
  flow(ui, {{.text = frame.words("review.ask_fix"), .style = kStrongText},
            {.text = "  " + frame.words("review.select_fix"), .style = kSmallDim}});
  gap(ui, 0.4F);
  for (size_t i = 0; i < review_.fixes.size(); ++i) {
    const std::string number = std::to_string(i + 1);
    ChoiceSpec spec = {
        .id = "review/fix/" + number, .key = number, .text = runs_of(review_.fixes[i].text.in(ui.chinese()))};
    if (shown_fix_ == i) spec.role = scene::Role::kAccent;
    if (answers_.fix && (i == review_.right_fix || i == answers_.fix)) {
      spec.role = i == review_.right_fix ? scene::Role::kOk : scene::Role::kDanger;
      spec.text.push_back({.text = i == review_.right_fix ? " ✓" : " ✗"});
    }
    if (choice_box(ui, spec) || was_pressed(frame.presses, number)) shown_fix_ = i;
    if (!answers_.fix || shown_fix_ != i) continue;
    draw_aside(ui, review_.fixes[i].why.in(ui.chinese()),
               i == review_.right_fix ? scene::Role::kOk : scene::Role::kDanger);
    gap(ui, 0.6F);
  }
}

void ReviewView::draw_buttons(const Frame& frame, const AddButtons& add_buttons) {
  ButtonRow buttons(frame.ui, frame.presses);
  const bool selected = shown_fix_.has_value();
  if (is_complete()) {
    const i18n::Key watch = review_.has_bug() ? i18n::Key("review.watch") : i18n::Key("gui.show_on_stage");
    if (buttons.add({.id = "review/watch", .text = frame.words(watch), .primary = true}, "enter"))
      frame.ask(cmd::WatchReview{file_});
  } else if (buttons.add(
                 {.id = "review/apply", .text = frame.words("review.apply"), .enabled = selected, .primary = selected},
                 "enter")) {
    answers_.fix = shown_fix_;
    frame.ask(cmd::RecordReview{frame.learner.key_of(id_, file_), {}, answers_.fix == review_.right_fix});
  }
  add_buttons(buttons);
}

}  // namespace lockstep::gui
