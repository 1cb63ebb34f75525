// What a hall reads below the stage while somebody presents (presenter.h), and what darkens the screen for it.
#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>
#include <tuple>
#include <utility>

#include "course/lesson/quiz.h"
#include "course/lesson/released_course.h"
#include "gui/backend/imgui_versions.h"
#include "gui/model/commands/lesson.h"
#include "gui/panels/panel.h"
#include "gui/panels/presenter_bar.h"
#include "gui/widgets/choice.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/prose_view.h"
#include "storyboard/shown.h"
#include "trace/formats/sentences.h"

namespace lockstep::gui {
namespace {

using course::Quiz;
using scene::Rect;

/// More options than this are drawn compactly and get their column to themselves.
constexpr size_t kRoomyOptionsMax = 5;

/// Draws or measures the slides of one lesson at one text size.
class SlideView {
 public:
  SlideView(const Frame& frame, const Ui& ui, Rect room) : frame_(frame), ui_(ui), room_(room) {}

  void draw(Slide slide, size_t step) {
    const course::Session& session = *frame_.document.session();
    const course::Lesson& lesson = session.lesson();
    const course::Beat& beat = lesson.beats[step];
    const size_t segment = frame_.document.segment().value_or(0);
    const scenario::Text& title = segment == 0 ? lesson.title : frame_.document.lesson()->route.segments[segment].title;
    const bool chinese = ui_.chinese();
    if (slide == Slide::kSummary)
      return column("caption text", room_, [&] { draw_prose(ui_, lesson.summary.in(chinese)); });
    const bool one_column = frame_.view.presents_picture();
    Ui asking = ui_;
    if (one_column && !shrinks_question_) asking.px = presenter_question_px(frame_.ui.px);
    const auto draw_question = [&] {
      paragraph(asking, beat.predict->ask.in(chinese), kStrongText);
      gap(ui_, 0.5f);
    };
    const auto draw_text = [&] {
      if (step == 0) paragraph(ui_, title.in(chinese), kTitleText);
      draw_prose(ui_, beat.text.in(chinese));
      if (const script::Turn* turn = frame_.view.directed && !beat.predict ? storyboard::turn_of(beat) : nullptr) {
        gap(ui_, 0.4f);
        paragraph(ui_, frame_.words("turn.yours") + turn->prompt.in(chinese),
                  {.font = scene::Font::kBold, .ink = {.role = scene::Role::kWarn}});
      }
    };
    const auto draw_feedback = [&] {
      if (slide == Slide::kAnswer) draw_prose(ui_, course::feedback(*beat.predict, session.quiz(step).right, chinese));
    };
    if (!beat.predict) return column("caption text", room_, draw_text);
    if (one_column) {
      return column("caption text", room_, [&] {
        if (slide == Slide::kText && !shows_votes(step)) {
          draw_text();
          gap(ui_, 0.4f);
        }
        draw_question();
        draw_options(asking, step, slide == Slide::kAnswer);
        if (slide != Slide::kAnswer) draw_vote_legend(step);
        draw_feedback();
      });
    }
    const auto [left, right] = halves(frame_.ui, room_);
    const bool asks_left = slide != Slide::kText || beat.predict->options.size() > kRoomyOptionsMax;
    column("caption text", left, [&] {
      if (slide == Slide::kText) draw_text();
      if (asks_left) draw_question();
      draw_feedback();
      if (slide != Slide::kAnswer && !course::uses_released_course()) draw_vote_legend(step);
    });
    column("caption options", right, [&] {
      if (!asks_left) draw_question();
      draw_options(ui_, step, slide == Slide::kAnswer);
    });
  }

  float height(Slide slide, size_t step) const {
    Items unlisted;
    const Ui hidden = {unlisted, ui_.fonts, ui_.palette, ui_.language, ui_.px, false};
    SlideView view(frame_, hidden, room_);
    view.measuring_ = true;
    view.shrinks_question_ = shrinks_question_;
    view.voted_step_ = voted_step_;
    view.draw(slide, step);
    return view.height_;
  }

  /// Gives the question and its options the size of the other text.
  void shrink_question() { shrinks_question_ = true; }

  /// The options of this step show the votes that they got.
  void show_votes_at(size_t step) { voted_step_ = step; }

  float tallest() const {
    const course::Session& session = *frame_.document.session();
    const std::vector<course::Beat>& beats = session.lesson().beats;
    float most = height(Slide::kSummary, 0);
    for (size_t step = 0; step < beats.size(); ++step) {
      if (!is_told(session.lesson(), beats[step], session.variant())) continue;
      most = std::max(most, height(Slide::kText, step));
      if (beats[step].predict) most = std::max(most, height(Slide::kAnswer, step));
    }
    return most;
  }

 private:
  template <class Content>
  void column(const char* id, const Rect& rect, const Content& content) {
    if (!measuring_) {
      const float margin = std::round(frame_.ui.em(0.5f));  // for the space that ends a full line
      const Scroll scroll(id, {rect.x - margin, rect.y, rect.w + 2 * margin, rect.h}, scene::Size{margin, 0});
      return content();
    }
    // Laid out below the visible part of a window that is one pixel high.
    ImGui::SetCursorScreenPos(top_left(rect));
    ImGui::BeginChild(rect.w < room_.w ? "measure half" : "measure whole", {rect.w, 1}, false,
                      ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoInputs);
    gap(ui_, 1);
    const float top = ImGui::GetCursorScreenPos().y;
    content();
    height_ = std::max(height_, ImGui::GetCursorScreenPos().y - top);
    extend_content_to_cursor();
    ImGui::EndChild();
  }

  static std::pair<Rect, Rect> halves(const Ui& ui, const Rect& room) {
    const float wide = std::floor((room.w - ui.em(2)) / 2);
    return {{room.x, room.y, wide, room.h}, {room.right() - wide, room.y, wide, room.h}};
  }

  bool shows_votes(size_t step) const { return !frame_.view.presenter.votes.empty() && step == voted_step_; }

  std::optional<VoteShare> share_at(size_t step, size_t place) const {
    if (!shows_votes(step)) return std::nullopt;
    const std::vector<std::vector<size_t>>& rounds = frame_.view.presenter.votes;
    const auto share = [&](const std::vector<size_t>& counts) {
      const size_t total = std::accumulate(counts.begin(), counts.end(), size_t{0});
      return static_cast<float>(counts.at(place)) / static_cast<float>(std::max<size_t>(total, 1));
    };
    VoteShare result = {"vote/bar/" + std::to_string(place + 1), std::to_string(rounds.back().at(place)),
                        share(rounds.back())};
    if (rounds.size() < 2) return result;
    result.count.insert(0, std::to_string(rounds[rounds.size() - 2].at(place)) + " → ");
    result.before = share(rounds[rounds.size() - 2]);
    return result;
  }

  void draw_vote_legend(size_t step) const {
    if (!shows_votes(step)) return;
    gap(ui_, 0.3f);
    paragraph(ui_, frame_.word(frame_.view.presenter.votes.size() > 1 ? "vote.result_compared" : "vote.result"), kDimText);
  }

  /// The hall's choice is marked; what is right only on the slide that says so.
  void draw_options(const Ui& ui, size_t beat, bool answers) {
    const course::Session& session = *frame_.document.session();
    const Quiz quiz = session.quiz(beat);
    const auto& options = session.lesson().beats[beat].predict->options;
    const auto order = course::option_order(*session.lesson().beats[beat].predict, frame_.view.quiz_seed());
    for (size_t place = 0; place < order.size(); ++place) {
      const size_t i = order[place];
      ChoiceLook look = quiz.chosen == i ? ChoiceLook::kChosen : ChoiceLook::kPlain;
      if (answers && quiz.right == i) look = ChoiceLook::kRight;
      if (answers && quiz.chosen == i && quiz.right != i) look = ChoiceLook::kWrong;
      if (choice(ui, {.id = "caption/option/" + std::to_string(i + 1),
                       .marker = std::to_string(place + 1),
                       .text = options[i].text.in(ui_.chinese()),
                       .look = look,
                       .enabled = !quiz.answer,
                       .compact = options.size() > kRoomyOptionsMax || frame_.view.presents_picture(),
 .votes = share_at(beat, place)}))
        frame_.ask(cmd::Answer{place});
    }
  }

  const Frame& frame_;
  const Ui& ui_;
  Rect room_;
  bool measuring_ = false;
  bool shrinks_question_ = false;
  std::optional<size_t> voted_step_;
  float height_ = 0;
};

/// Keeps one height for a whole lesson, so that the stage stays still. Long slides use smaller text.
class CaptionPanel final : public Panel {
 public:
  const char* id() const override { return "caption"; }
  Place place() const override { return Place::kCaption; }

  void draw(const Frame& frame, Rect rect) override {
    if (frame.view.presents_picture()) return draw_beside_picture(frame, rect);
    const Ui& ui = frame.ui;
    const Pane pane(ui, {.id = "caption", .rect = rect});
    draw_edge(ui, rect, Edge::kTop);
    const float margin = ui.em(1.6f);
    const Rect bar = {rect.x + margin, rect.bottom() - ui.em(1.7f), rect.w - 2 * margin, ui.em(1.55f)};
    const float padding = ui.em(0.5f) + ui.em(1.7f);
    const Rect room = {bar.x, rect.y + ui.em(0.5f), bar.w, std::max(ui.em(1), rect.h - padding)};
    draw_presenter_bar(frame, bar);
    const float content = frame.document.session() == nullptr ? draw_event(frame, room) : draw_slide(frame, room);
    const float wanted = std::ceil(content + padding);
    if (wanted == frame.view.presenter.wanted) return;
    frame.view.presenter.wanted = wanted;
    frame.view.clock_s = 0;  // The next frame has room for it.
  }

 private:
  void draw_beside_picture(const Frame& frame, Rect rect) {
    const Ui& ui = frame.ui;
    draw_presenter_strip(frame, rect.right());
    const Pane pane(ui, {.id = "caption", .rect = rect});
    draw_edge(ui, rect, Edge::kLeft);
    if (frame.document.session() != nullptr) draw_slide(frame, rect.inset(ui.em(0.6f)));
  }

  /// Without a lesson: what has just happened. Returns the height to reserve.
  static float draw_event(const Frame& frame, const Rect& room) {
    const Scroll scroll("caption text", room, 0);
    const auto& event = frame.document.event();
    paragraph(frame.ui, event ? trace::sentence(*event, frame.ui.language) : frame.document.title(frame.ui.chinese()));
    return 2 * frame.ui.line_height();
  }

  float draw_slide(const Frame& frame, const Rect& room) {
    const course::Session& session = *frame.document.session();
    const Slide slide = frame.view.presenter.slide();
    const bool revisits = slide == Slide::kQuestion || slide == Slide::kAnswer;
    const size_t step = revisits ? frame.view.presenter.asked() : session.beat();
    const float normal = frame.ui.px;
    const float smallest = presenter_small_px(normal);
    Ui ui = frame.ui;
    SlideView view(frame, ui, room);

    ui.px = smallest;
    const float summary_width = ui.width(session.lesson().summary.in(ui.chinese()), kBodyText);  // font and language
    const LayoutKey key = {&session.lesson(), session.variant(), room.w, summary_width};
    if (std::exchange(measured_, key) != key) tallest_ = view.tallest();

    view.show_votes_at(step);
    const Slide longest = revisits ? Slide::kAnswer : slide;
    if (view.height(longest, step) > room.h) view.shrink_question();
    for (const float px : {normal, frame.ui.font(kSmallDim).px, smallest}) {
      ui.px = px;
      if (view.height(longest, step) <= room.h) break;
    }
    if (!frame.view.playback.directed) view.draw(slide, step);
    return tallest_;
  }

  using LayoutKey = std::tuple<const course::Lesson*, std::optional<size_t>, float, float>;
  LayoutKey measured_;
  float tallest_ = 0;
};

/// Darkness over the window: all of it, or all but the place round the mouse.
class CurtainPanel final : public Panel {
 public:
  const char* id() const override { return "curtain"; }
  Place place() const override { return Place::kOver; }

  void draw(const Frame& frame, Rect rect) override {
    const Presenter& presenter = frame.view.presenter;
    if (!presenter.on()) return;
    ImDrawList& list = *ImGui::GetForegroundDrawList();
    if (presenter.blank) return list.AddRectFilled(top_left(rect), bottom_right(rect), IM_COL32_BLACK);
    if (!presenter.spotlight || !rect.contains(frame.mouse)) return;
    const float radius = frame.ui.em(7);
    const float beyond = rect.w + rect.h;  // A ring so wide covers all that is round it.
    list.AddCircle(vec(frame.mouse), radius + beyond / 2, IM_COL32(0, 0, 0, 150), 96, beyond);
  }
};

}  // namespace

std::unique_ptr<Panel> caption_panel() { return std::make_unique<CaptionPanel>(); }
std::unique_ptr<Panel> curtain_panel() { return std::make_unique<CurtainPanel>(); }

}  // namespace lockstep::gui
