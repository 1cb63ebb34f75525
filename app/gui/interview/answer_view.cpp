#include "gui/interview/answer_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/pages/card_view.h"
#include "gui/resume/saved_json.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/prose_view.h"

namespace lockstep::gui {

nlohmann::json AnswerView::save() const {
  return {{"paragraphs", paragraphs_}, {"typed", typed_.text}, {"compares", compares_}, {"said", said_}};
}

void AnswerView::restore(const nlohmann::json& saved) {
  paragraphs_ = resume::strings_at(saved, "paragraphs");
  typed_ = resume::typed_at(saved, "typed");
  compares_ = saved.value("compares", false);
  said_ = saved.value("said", std::vector<bool>());
}

bool AnswerView::draw(const Frame& frame, const course::Card& card, const course::Text& model,
                      const AddButtons& add_buttons) {
  if (!compares_) {
    draw_typing(frame, add_buttons);
    return false;
  }
  const Ui& ui = frame.ui;
  scroll_with_keys(ui, frame.presses);
  draw_both(frame, model);
  heading(ui, frame.word("interview.tick"));
  gap(ui, 0.3F);
  draw_points(frame, card, said_);
  gap(ui, 0.3F);
  ButtonRow buttons(ui, frame.presses);
  const bool done = buttons.add({.id = "mock/ticked", .text = frame.words("gui.next"), .primary = true}, "enter");
  add_buttons(buttons);
  return done;
}

/// False if the field is blank.
bool AnswerView::add_paragraph() {
  std::string text = std::exchange(typed_, {}).text;
  if (text.find_first_not_of(' ') == std::string::npos) return false;
  paragraphs_.push_back(std::move(text));
  return true;
}

void AnswerView::draw_typing(const Frame& frame, const AddButtons& add_buttons) {
  const Ui& ui = frame.ui;
  const View& view = frame.view;
  const float width = ImGui::GetContentRegionAvail().x;
  draw_paragraphs(ui, width);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const scene::Rect box = {at.x, at.y, width, ui.em(2.2F)};
  const bool was_empty = typed_.text.empty();
  const FieldSpec field = {.id = "mock/answer",
                           .hint = frame.words("interview.hint"),
                           .active = !view.searching && !view.help && !view.taking && !view.contents.focused,
                           .searches = false,
                           .fresh = std::exchange(fresh_, false)};
  text_field(ui, field, box, typed_);
  ImGui::SetCursorScreenPos({at.x, box.bottom()});
  gap(ui, 0.3F);
  paragraph(ui, frame.word("interview.typing_keys"), kSmallDim);
  gap(ui, 0.6F);
  if (was_empty && typed_.text.empty() && !paragraphs_.empty() && was_pressed(frame.presses, "backspace")) {
    typed_ = {paragraphs_.back(), paragraphs_.back().size()};
    paragraphs_.pop_back();
  }

  ButtonRow buttons(ui, frame.presses);
  const bool aloud = paragraphs_.empty() && typed_.text.empty();
  const bool clicked = buttons.add({.id = "mock/said",
                                    .text = frame.words(aloud ? "interview.aloud" : "gui.mock_said"),
                                    .key = typed_.text.empty() ? "Enter" : "",
                                    .primary = true});
  add_buttons(buttons);
  if (!clicked && !was_pressed(frame.presses, "enter")) return;
  compares_ = !add_paragraph() || clicked;
  if (compares_) ImGui::SetScrollY(0);
  if (!compares_) ImGui::SetScrollHereY(0.5F);
}

void AnswerView::draw_paragraphs(const Ui& ui, float width) const {
  for (const std::string& text : paragraphs_) {
    for (const std::string& line : wrap_lines(ui, text, kBodyText, width)) paragraph(ui, line, kBodyText);
    gap(ui, 0.4F);
  }
}

void AnswerView::draw_both(const Frame& frame, const course::Text& model) const {
  const Ui& ui = frame.ui;
  const float room = ImGui::GetContentRegionAvail().x;
  const bool beside = room >= ui.em(36);
  const float share = paragraphs_.empty() ? 0.2F : 0.45F;
  const float left = beside ? std::floor(share * room) : room;
  const float top = ImGui::GetCursorPosY();
  paragraph(ui, frame.word("interview.your_answer"), kHeadingText);
  if (paragraphs_.empty()) paragraph(ui, frame.word("interview.was_aloud"), kDimText, {.width = left});
  draw_paragraphs(ui, left);
  const float bottom = ImGui::GetCursorPosY();
  const float indent = left + ui.em(1.5F);
  if (beside) {
    ImGui::SetCursorPosY(top);
    ImGui::Indent(indent);
  }
  paragraph(ui, frame.word("interview.model_answer"), kHeadingText);
  draw_prose(ui, model.in(ui.chinese()));
  if (beside) ImGui::Unindent(indent);
  ImGui::SetCursorPosY(std::max(bottom, ImGui::GetCursorPosY()));
}

}  // namespace lockstep::gui
