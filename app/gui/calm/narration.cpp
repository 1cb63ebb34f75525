#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "course/lesson/quiz.h"
#include "gui/calm/calm_screen.h"
#include "gui/homework/homework.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/learner.h"
#include "gui/pages/chapter_navigation.h"
#include "gui/review/review_stage.h"
#include "gui/route/lesson_position.h"
#include "gui/route/route_view.h"
#include "gui/turns/turn_state.h"
#include "gui/widgets/choice.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/prose_view.h"

namespace lockstep::calm {
namespace {

bool is_at_start(const gui::Document& document) {
  return document.session()->at_first() && document.segment() == size_t{0};
}

/// Draws the parts of the narration. Hints keep the window's usual text size.
class NarrationView {
  using Role = scene::Role;

 public:
  NarrationView(const gui::Frame& frame, float px)
      : frame_(frame), ui_(frame.ui), session_(*frame.document.session()), state_(frame.model<turns::TurnState>()) {
    ui_.px = px;
  }

  bool is_moving() const { return frame_.view.playback.until || state_.is_trying; }
  bool has_options() const { return !is_moving() && session_.narrates() && session_.shown().predict; }

  void draw_text() const {
    // A phone has little room, and the bar shows the progress.
    if (!frame_.view.narrow || (session_.at_first() && !has_options())) {
      gui::draw_step_heading(frame_);
      gui::gap(ui_, 0.4F);
    }
    if (state_.is_trying) return draw_trial();
    if (is_moving()) return;
    if (const std::optional<size_t> question = session_.verdict()) draw_verdict(*question);
    if (session_.narrates()) gui::draw_prose(ui_, session_.shown().text.in(ui_.chinese()));
    if (state_.turn != nullptr) draw_turn(*state_.turn);
    if (frame_.document.at_lesson_end()) draw_ending();
  }

  void draw_options() const {
    const std::optional<course::Prediction>& question = session_.shown().predict;
    if (!question) return;
    gui::gap(ui_, frame_.view.portrait ? 0.2F : 0.6F);
    gui::paragraph(ui_, question->ask.in(ui_.chinese()), gui::kStrongText);
    gui::gap(ui_, frame_.view.portrait ? 0.2F : 0.4F);
    const course::Quiz quiz = session_.quiz(session_.beat());
    const std::vector<size_t> order = course::option_order(*question, frame_.view.quiz_seed());
    for (size_t place = 0; place < order.size(); ++place) {
      const size_t option = order[place];
      gui::ChoiceLook look = quiz.chosen == option ? gui::ChoiceLook::kChosen : gui::ChoiceLook::kPlain;
      if (quiz.right == option) look = gui::ChoiceLook::kRight;
      if (gui::choice(ui_, {.id = "lesson/option/" + std::to_string(option + 1),
                            .marker = std::to_string(place + 1),
                            .text = question->options[option].text.in(ui_.chinese()),
                            .look = look,
                            .enabled = !quiz.answer,
                            .compact = frame_.view.portrait}))
        frame_.ask(gui::cmd::Answer{place});
    }
    if (!frame_.view.narrow && gui::homework_needs_answer(*frame_.models, frame_.document))
      hint("homework.answer_first");
    if (quiz.answer && !quiz.chosen && !frame_.view.narrow) hint("route.already_shown");
  }

  void draw_buttons() const {
    const bool ends = session_.at_last() && !gui::route_goes_on(frame_.document) && !awaits_learner();
    draw_navigation(frame_, {.id = "lesson/back", .enabled = !is_at_start(frame_.document)}, gui::cmd::PreviousStep{},
                    {.id = ends ? "lesson/go-on" : "lesson/next", .text = continue_words(ends)});
  }

 private:
  void hint(i18n::Key key) const { gui::paragraph(frame_.ui, frame_.word(key), gui::kDimText); }

  bool awaits_learner() const {
    return state_.turn != nullptr &&
           (state_.turn->kind == script::TurnKind::kAct || (state_.experiment && !state_.has_varied));
  }

  std::string continue_words(bool ends) const {
    if (frame_.view.playback.waiting) return frame_.words("turn.waiting");
    if (is_moving()) return frame_.words("turn.skip");
    if (frame_.view.narrow && has_options() && gui::homework_needs_answer(*frame_.models, frame_.document))
      return frame_.words("homework.choose");
    if (awaits_learner()) return frame_.words("turn.do_it");
    if (has_options() && !gui::homework_needs_answer(*frame_.models, frame_.document)) {
      const course::Quiz quiz = session_.quiz(session_.beat());
      if (!quiz.chosen && !quiz.answer) return frame_.words("turn.skip_question");
    }
    return ends ? frame_.words("gui.go_on") : gui::continue_text(frame_);
  }

  /// Progress records whether a question was ever answered correctly, but not which option was chosen.
  bool was_answered_correctly(size_t step) const {
    const gui::Document& document = frame_.document;
    if (!gui::follows_script(document) || document.tape().own_after()) return false;
    const course::LessonProgress progress = frame_.learner.progress_of(*document.lesson());
    const size_t first = gui::saved_step(document) - session_.beat();
    const auto found = progress.predictions.find(gui::question_key(document, first + step));
    return found != progress.predictions.end() && found->second;
  }

  /// A wrong guess is normal, so it is not shown as an error.
  void draw_verdict(size_t step) const {
    const std::optional<course::Prediction>& question = session_.lesson().beats[step].predict;
    if (!question) return;
    const course::Quiz quiz = session_.quiz(step);
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const bool is_right = quiz.chosen && quiz.chosen == quiz.right;
    const Role role = is_right ? Role::kOk : Role::kAccent;
    if (quiz.chosen && !is_right)
      gui::paragraph(ui_, frame_.say("route.your_answer", {question->options[*quiz.chosen].text.in(ui_.chinese())}),
                     gui::kDimText);
    if (!quiz.chosen && was_answered_correctly(step))
      gui::paragraph(ui_, frame_.word("route.answered_before"), gui::kDimText);
    const i18n::Key lead = is_right ? "turn.correct" : quiz.chosen ? "turn.not_quite" : "gui.answer_is";
    gui::flow(ui_, {{.text = frame_.words(lead), .style = {.font = scene::Font::kBold, .ink = {.role = role}}},
                    {.text = quiz.right ? question->options[*quiz.right].text.in(ui_.chinese()) : ""}});
    gui::gap(ui_, 0.3F);
    gui::draw_aside(ui_, course::feedback(*question, quiz.right, ui_.chinese()), role);
    const scene::Rect rect = {at.x, at.y, ImGui::GetContentRegionAvail().x, ImGui::GetCursorScreenPos().y - at.y};
    if (ui_.items.listening()) ui_.items.add({.id = "lesson/verdict", .rect = gui::visible_part(rect)});
    gui::gap(ui_, 0.7F);
  }

  void draw_turn(const script::Turn& turn) const {
    gui::gap(ui_, 0.6F);
    gui::flow(
        ui_, {{.text = frame_.words("turn.yours"), .style = {.font = scene::Font::kBold, .ink = {.role = Role::kWarn}}},
              {.text = turn.prompt.in(ui_.chinese())}});
    if (frame_.document.world() == gui::World::kLive) {
      const bool is_held = frame_.document.tape().holds_script();
      if (turn.kind == script::TurnKind::kVary) hint("turn.slider_simulated");
      if (turn.kind == script::TurnKind::kAct)
        hint(is_held && turn.choices.front().live ? "turn.live_act" : "turn.live_recorded");
    }
    if (state_.tried.empty()) return;
    gui::gap(ui_, 0.5F);
    gui::paragraph(ui_, frame_.word("turn.tried"), gui::kDimText);
    for (const std::string& caption : state_.tried)
      gui::paragraph(ui_, caption, gui::kDimText, {.indent = ui_.em(1.2F), .marker = "•"});
  }

  void draw_trial() const {
    gui::paragraph(ui_, frame_.word("turn.trying"), gui::kStrongText);
    if (frame_.document.world() == gui::World::kLive) hint("gui.simulated");
  }

  void draw_ending() const {
    if (frame_.document.lesson()->route.compare.empty()) {
      gui::heading(frame_.ui, frame_.word("gui.summary"));
      gui::draw_prose(frame_.ui, session_.lesson().summary.in(ui_.chinese()));
    }
    gui::gap(ui_, 0.6F);
    gui::ButtonRow buttons(frame_.ui, {});
    gui::add_skipped_button(frame_, buttons);
    if (!session_.lesson().variants.empty() &&
        buttons.add({.id = "lesson/variants", .text = frame_.words("turn.variants")}))
      frame_.ask(gui::cmd::ToggleShowEverything{});
  }

  const gui::Frame& frame_;
  gui::Ui ui_;
  const course::Session& session_;
  const turns::TurnState& state_;
};

}  // namespace

void draw_navigation(const gui::Frame& frame, gui::ButtonSpec back, const gui::AnyCommand& go_back,
                     gui::ButtonSpec next) {
  const auto& screen = frame.model<storyboard::Screen>();
  gui::Ui ui = frame.ui;
  ui.px = screen.text_px;
  const scene::Rect& rect = screen.buttons;
  const scene::Rect row = {rect.x + ui.em(0.8F), rect.center().y - ui.em(1.2F), rect.w - ui.em(1.6F), ui.em(2.4F)};
  back.text = frame.words("gui.previous");
  back.frame = false;
  const float back_width = gui::button_size(ui, back).w;
  if (gui::button(ui, back, {row.x, row.y, back_width, row.h})) frame.ask(go_back);
  next.key = "Enter";
  next.primary = true;
  const scene::Rect place = {row.x + back_width + ui.em(0.4F), row.y, row.w - back_width - ui.em(0.4F), row.h};
  if (gui::button_size(ui, next).w > place.w) next.key.clear();
  if (gui::button(gui::button_size(ui, next).w > place.w ? frame.ui : ui, next, place)) frame.ask(gui::cmd::NextStep{});
}

void Narration::draw(const gui::Frame& frame, scene::Rect rect) {
  const auto& screen = frame.model<storyboard::Screen>();
  const gui::Pane pane(frame.ui, {.id = "side", .rect = rect});
  gui::draw_edge(frame.ui, rect, frame.view.portrait ? gui::Edge::kTop : gui::Edge::kLeft);
  const course::Session& session = *frame.document.session();
  // In the middle of a lesson, a phone needs the room for the text.
  if (!frame.ui.on_phone() || is_at_start(frame.document) || frame.document.at_lesson_end())
    rect = gui::draw_chapter_return(frame, rect);
  rect = gui::draw_homework_bar(frame, gui::draw_review_return(frame, rect));
  const decltype(step_) step = {&session.lesson(), session.beat(), session.narrates()};
  const bool is_new = std::exchange(step_, step) != step;
  is_compact_ = is_compact_ && !is_new && frame.ui.on_phone();
  const NarrationView view(frame, is_compact_ ? frame.ui.px : screen.text_px);
  // On a phone the text scrolls, and the question and its options stay above the buttons.
  const bool pins_options = frame.view.portrait && view.has_options();
  const float room = std::max(2.0F, screen.buttons.y - rect.y);
  const float options = pins_options ? std::clamp(options_height_, 1.0F, std::max(1.0F, 0.85F * room)) : 0;
  const float padding = std::round(0.9F * screen.text_px);
  {
    const gui::Scroll scroll("narration", {rect.x, rect.y, rect.w, room - options},
                             scene::Size{padding, is_compact_ ? padding / 4 : padding / 2});
    if (is_new) {
      ImGui::SetScrollY(0);
      frame.view.clock_s = 0;  // The scroll position applies in the next frame.
    }
    const float top = ImGui::GetCursorScreenPos().y;
    view.draw_text();
    const bool overflows = ImGui::GetCursorScreenPos().y - top + padding / 2 > room - options;
    if (frame.view.portrait && overflows && !is_new && frame.ui.on_phone() && !std::exchange(is_compact_, true))
      frame.view.clock_s = 0;
    if (view.has_options() && !pins_options) view.draw_options();
  }
  if (pins_options) {
    const gui::Scroll scroll("options", {rect.x, screen.buttons.y - options, rect.w, options}, scene::Size{padding, 0});
    const float top = ImGui::GetCursorScreenPos().y;
    view.draw_options();
    const float height = ImGui::GetCursorScreenPos().y - top + 1;
    if (std::exchange(options_height_, height) != height) frame.view.clock_s = 0;
  }
  view.draw_buttons();
}

}  // namespace lockstep::calm
