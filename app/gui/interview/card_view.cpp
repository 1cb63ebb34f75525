#include "gui/interview/card_view.h"

#include <algorithm>

#include "gui/widgets/choice_box.h"
#include "gui/widgets/code_block.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/prose_view.h"
#include "gui/widgets/two_columns.h"

namespace lockstep::gui {
namespace {

struct CheckRow {
  std::string id;
  size_t number = 0;  ///< its key, up to 9
  std::string label;
  bool is_compact = false;
  scene::Role role = scene::Role::kOk;  ///< while it is checked
};

/// Returns whether it is checked now.
bool draw_check_row(const Frame& frame, const CheckRow& row, bool is_checked) {
  constexpr size_t kNumberKeys = 9;
  const std::string key = row.number <= kNumberKeys ? std::to_string(row.number) : "";
  std::vector<FlowRun> text = runs_of(row.label);
  if (is_checked) text.push_back({.text = " ✓", .style = {.ink = {.role = row.role}}});
  const ImVec2 top = ImGui::GetCursorScreenPos();
  const bool clicked = choice_box(frame.ui, {.id = row.id,
                                             .key = key,
                                             .text = std::move(text),
                                             .role = is_checked ? row.role : scene::Role::kLine,
                                             .compact = row.is_compact});
  KeyPress press;
  const bool pressed = key_named(key, press) && std::count(frame.presses.begin(), frame.presses.end(), press) % 2 != 0;
  const scene::Rect box = {top.x, top.y, 1, ImGui::GetCursorScreenPos().y - top.y};
  if (pressed && visible_part(box).h < box.h - 1)
    ImGui::SetScrollFromPosY(box.center().y - ImGui::GetWindowPos().y, 0.5F);
  return is_checked != (clicked != pressed);
}

void draw_card_table(const Ui& ui, const course::Card& card) {
  constexpr float kNameWeight = 0.7F;  // of the first column, beside each other one
  const size_t columns = card.table.front().size();
  std::vector<float> shares(columns, 1 / (static_cast<float>(columns - 1) + kNameWeight));
  shares.front() *= kNameWeight;
  gap(ui, 0.6F);
  for (const std::vector<course::Text>& row : card.table) {
    std::vector<TableCell> cells;
    for (const course::Text& cell : row)
      cells.push_back({cell.in(ui.chinese()), &row == &card.table.front() || cells.empty() ? kStrongText : kBodyText});
    table_row(ui, shares, cells);
    gap(ui, 0.15F);
    ui.fill(take_row(1), {scene::Role::kLine});
    gap(ui, 0.15F);
  }
}

}  // namespace

void draw_question(const Frame& frame, const course::Card& card, const std::string& place) {
  const Ui& ui = frame.ui;
  const course::Topic* topic = course::topic_of(frame.shelf.topics, card.id);
  std::string where = topic == nullptr ? "" : topic->title.in(ui.chinese());
  if (card.is_frequent()) where += "  ·  " + frame.words("cards.frequent");
  paragraph(ui, place + (place.empty() || where.empty() ? "" : "  ·  ") + where, kSmallDim);
  gap(ui, 0.4f);
  flow(ui, runs_of(card.ask.in(ui.chinese()), kTitleText));
  gap(ui, 0.9f);
}

void draw_points(const Frame& frame, const course::Card& card, std::vector<bool>& said) {
  said.resize(card.points.size());
  for (size_t i = 0; i < said.size(); ++i) {
    const std::string label = course::point_text(card.points[i]).in(frame.ui.chinese());
    said[i] = draw_check_row(frame, {.id = "point/" + std::to_string(i + 1), .number = i + 1, .label = label}, said[i]);
  }
}

void draw_self_check(const Frame& frame, const course::Card& card, std::vector<bool>& said, std::vector<bool>& claimed,
                     const std::function<void()>& draw_below) {
  constexpr float kPointsShare = 0.56F;
  const Ui& ui = frame.ui;
  said.resize(card.points.size());
  claimed.resize(card.wrong.size());
  const TwoColumns columns(ui, "self-check", kPointsShare);
  paragraph(ui, frame.word("interview.tick"), kHeadingText);
  gap(ui, 0.3F);
  for (size_t i = 0; i < said.size(); ++i) {
    const CheckRow point = {"point/" + std::to_string(i + 1), i + 1, course::point_text(card.points[i]).in(ui.chinese()),
                            /*is_compact=*/true};
    said[i] = draw_check_row(frame, point, said[i]);
  }
  columns.begin_second();
  if (!claimed.empty()) paragraph(ui, frame.word("interview.tick_wrong"), kHeadingText);
  gap(ui, 0.3F);
  for (size_t i = 0; i < claimed.size(); ++i) {
    const CheckRow claim = {"claim/" + std::to_string(i + 1), said.size() + i + 1, card.wrong[i].said.in(ui.chinese()),
                            /*is_compact=*/true, scene::Role::kAccent};
    claimed[i] = draw_check_row(frame, claim, claimed[i]);
  }
  draw_below();
}

bool is_after_interview(const Frame& frame, course::Day day) {
  const std::optional<course::Day>& interview = frame.learner.progress().interview.day;
  return interview && *interview >= frame.learner.today() && day > *interview;
}

void draw_wrong_answer(const Ui& ui, const course::WrongAnswer& wrong) {
  gap(ui, 0.3f);
  flow(ui, runs_of(wrong.said.in(ui.chinese())),
       {.indent = ui.em(1.3f), .marker = "✗", .marker_style = {.ink = {.role = scene::Role::kDanger}}});
  flow(ui, runs_of(wrong.but.in(ui.chinese()), kDimText), {.indent = ui.em(1.3f)});
}

void draw_table_and_code(const Ui& ui, const course::Card& card) {
  if (!card.table.empty()) draw_card_table(ui, card);
  for (size_t i = 0; i < card.listings.size(); ++i) {
    const course::CardListing& listing = card.listings[i];
    gap(ui, 0.6F);
    code_block(ui, {.code = listing.code.in(ui.chinese()),
                    .language = listing.language,
                    .copy_id = "card/copy/" + std::to_string(i + 1),
                    .title = listing.title.in(ui.chinese())});
    gap(ui, 0.3F);
    if (!listing.note.in(ui.chinese()).empty()) draw_prose(ui, listing.note.in(ui.chinese()), scene::Role::kTextDim);
  }
}

void draw_answers(const Frame& frame, const course::Card& card) {
  const Ui& ui = frame.ui;
  const bool chinese = ui.chinese();
  heading(ui, frame.word("gui.brief_answer"));
  gap(ui, 0.2f);
  draw_prose(ui, card.brief.in(chinese));
  draw_table_and_code(ui, card);
  heading(ui, frame.word("gui.full_answer"));
  gap(ui, 0.2f);
  draw_prose(ui, card.full.in(chinese));
  heading(ui, frame.word("gui.wrong_answers"));
  for (const course::WrongAnswer& wrong : card.wrong) draw_wrong_answer(ui, wrong);
}

}  // namespace lockstep::gui
