// The list of code reviews, and the one that is being done.
#include <optional>

#include "course/review/review_catalog.h"
#include "gui/interview/review/review_stage.h"
#include "gui/interview/review/review_view.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/study.h"
#include "gui/player/stop/stop_view.h"
#include "gui/study/page/card.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/walk.h"

namespace lockstep::gui {
namespace {

class ReviewsPage final : public TabContent {
 public:
  bool shows_stop(const Models& /*models*/) const override { return open_.has_value(); }

  nlohmann::json save() const override { return open_ ? open_->save() : nlohmann::json::object(); }

  void restore(const Frame& frame, const nlohmann::json& saved) override {
    const course::Lesson* lesson = find_review(frame, saved.value("review", ""));
    if (lesson != nullptr && lesson->review)
      open_.emplace(*lesson, *lesson->review, ReviewView::Runs::kAtOnce).restore(saved);
  }

  void draw(const Frame& frame) override {
    if (frame.view.sought.overview) open_.reset();
    if (frame.view.sought.fresh || frame.view.sought.overview) {
      open_sought(frame);  // The key that led here is not an answer.
    } else if (open_) {
      draw_review(frame, *open_);
    } else {
      draw_list(frame);
    }
    const std::string open_id = open_ ? open_->id() : "";
    frame.change([open_id](View& next) { next.page_items[Page::kReviews] = open_id; });
  }

 private:
  /// An open file takes precedence, since it may be the user's own.
  static const course::Lesson* find_review(const Frame& frame, const std::string& id) {
    if (is_review(frame.document) && frame.document.id() == id) return frame.document.lesson();
    const size_t index = course::index_of(frame.shelf.reviews, id);
    return index < frame.shelf.reviews.size() ? &frame.shelf.reviews[index] : nullptr;
  }

  void open_sought(const Frame& frame) {
    frame.redraw_in(0);
    const course::Lesson* lesson = find_review(frame, frame.view.sought.id);
    if (lesson != nullptr && frame.view.sought.fresh) open(*lesson);
  }

  void open(const course::Lesson& lesson) {
    if (lesson.review) open_.emplace(lesson, *lesson.review, ReviewView::Runs::kAtOnce);
    walk_.leave();
  }

  /// The first unfinished review after `id`, wrapping around.
  static const course::Lesson* next_unfinished(const Frame& frame, const std::string& id) {
    const std::vector<course::Lesson>& reviews = frame.shelf.reviews;
    const size_t after = course::index_of(reviews, id) + 1;
    for (size_t i = 0; i < reviews.size(); ++i) {
      const course::Lesson& lesson = reviews[after > reviews.size() ? i : (after + i) % reviews.size()];
      if (course::review_result(frame.learner.progress(), lesson) < course::ReviewResult::kMissed) return &lesson;
    }
    return nullptr;
  }

  void draw_review(const Frame& frame, ReviewView& view) {
    const course::Lesson* next = nullptr;
    bool leave = false;
    const std::vector<course::PlanEntry>& planned = frame.learner.planned_today().entries;
    stop::Content content = view.content(frame);
    const ButtonSpec all = {.id = "review/all", .text = frame.words("review.all"), .icon = Icon::kFold, .on = true};
    content.exits.push_back({all, [&] { leave = true; }, "backspace"});
    if (view.is_complete()) {
      if (const course::Lesson* unfinished = next_unfinished(frame, view.id())) {
        const ButtonSpec spec = {.id = "review/next", .text = frame.words("review.next")};
        content.back = {.spec = spec, .run = [&next, unfinished] { next = unfinished; }, .key = "n"};
      }
      const bool is_planned = course::index_of(planned, view.id()) < planned.size();
      if (is_planned)
        content.back = stop::asks(frame, {"review/up-next", frame.words("gui.go_on")}, cmd::Continue{}, "n");
      if (const CourseEntry* entry = frame.find_entry(view.review().lessons.front())) {
        const std::string text =
            frame.say("review.lesson", {frame.ui.lesson_label(entry->id), entry->title.in(frame.ui.chinese())});
        const stop::Control open_lesson = stop::asks(frame, {"review/lesson", text}, cmd::Open{entry->file}, "k");
        content.text.push_back(stop::buttons({open_lesson}));
      }
    }
    stop::show(frame, content);
    if (next != nullptr) open(*next);
    if (leave) open_.reset();
  }

  static std::string result_text(const Frame& frame, const course::Lesson& lesson) {
    switch (course::review_result(frame.learner.progress(), lesson)) {
      case course::ReviewResult::kNew: break;
      case course::ReviewResult::kStarted: return frame.words("review.started") + "    ";
      case course::ReviewResult::kMissed: return frame.words("review.missed") + "    ";
      case course::ReviewResult::kPassed: return frame.words("review.passed") + "    ";
    }
    return {};
  }

  /// Returns the review that it opens, if it was clicked.
  static const course::Lesson* draw_next_button(const Frame& frame) {
    const std::vector<course::Lesson>& reviews = frame.shelf.reviews;
    const course::Lesson* next = next_unfinished(frame, "");
    const ButtonSpec spec = {
        .id = "reviews/start", .text = frame.words("review.next"), .key = "Enter", .primary = true};
    ButtonRow buttons(frame.ui, frame.presses, ButtonRow::Size::kLarge);
    const bool is_clicked = next != nullptr && buttons.add(spec);
    const auto passed = course::passed_reviews(frame.learner.progress(), reviews);
    buttons.say(i18n::tr(frame.ui.language, "review.progress", passed, reviews.size()), kDimText);
    return is_clicked ? next : nullptr;
  }

  void draw_list(const Frame& frame) {
    const Ui& ui = frame.ui;
    const std::vector<course::Lesson>& reviews = frame.shelf.reviews;
    gap(ui, 0.8F);
    walk_.begin(frame.presses);
    paragraph(ui, frame.word("review.about"), kDimText);
    gap(ui, 0.7F);
    const course::Lesson* chosen = draw_next_button(frame);
    gap(ui, 0.7F);
    const page::Card card(frame.ui, page::Card::Content::kRows);
    for (const course::Lesson& lesson : reviews) {
      const RowSpec spec = {.id = "review/" + lesson.id,
                            .text = lesson.id + "  " + lesson.title.in(ui.chinese()),
                            .note = result_text(frame, lesson) + (lesson.review ? lesson.review->library : "")};
      if (walk_.step(ui, row(ui, spec))) chosen = &lesson;
    }
    if (chosen == nullptr && was_pressed(frame.presses, "enter")) chosen = next_unfinished(frame, "");
    if (chosen != nullptr) open(*chosen);
  }

  Walk walk_;
  std::optional<ReviewView> open_;
};

}  // namespace

std::unique_ptr<TabContent> reviews_page() { return std::make_unique<ReviewsPage>(); }

}  // namespace lockstep::gui
