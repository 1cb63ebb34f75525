#include "gui/interview/review/review_view.h"

#include <algorithm>
#include <utility>

#include "course/study/asked.h"
#include "gui/model/commands/review_commands.h"
#include "gui/model/saved_json.h"
#include "gui/player/stop/listing_view.h"
#include "gui/player/stop/stop_view.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/page_keys.h"
#include "storyboard/choices.h"
#include "storyboard/describe.h"

namespace lockstep::gui {
namespace {

/// The number of the line that should be in view; 0 if there is none.
size_t line_in_question(const storyboard::Listing& listing) {
  size_t before = 1;
  for (const course::ListingLine& line : listing.lines) {
    if (line.change != course::ListingLine::Change::kNone) return std::max(before, line.number);
    const auto mark = listing.marks.find(line.number);
    if (mark != listing.marks.end() && mark->second != LineMark::kWrong) return line.number;
    before = line.number;
  }
  return 0;
}

}  // namespace

ReviewView::ReviewView(const course::Lesson& lesson, course::Review review, Runs runs)
    : id_(lesson.id),
      file_(lesson.file),
      title_(lesson.title),
      review_(std::move(review)),
      plays_answer_(runs == Runs::kAtOnce && storyboard::plays_fixes(lesson)) {}

nlohmann::json ReviewView::save() const {
  return {{"review", id_},
          {"asked", course::asked_to_json(course::asked_review(title_, review_))},
          {"line", resume::or_null(answers_.line)},
          {"fix", resume::or_null(answers_.fix)},
          {"asks_fix", asks_fix_},
          {"selected_line", selected_line_},
          {"selected_fix", resume::or_null(shown_fix_)}};
}

void ReviewView::restore(const nlohmann::json& saved) {
  // Only the answers to a user's own review can lack the copy.
  const course::AskedReview asked = saved.contains("asked") ? course::asked_review_from_json(saved.at("asked"))
                                                            : course::asked_review(title_, review_);
  if (asked.code != review_.code) return;  // The lines have other meanings, so the review starts again.
  const auto fix_at = [&](const char* name) {
    return course::fix_in(review_, asked, resume::index_at(saved, name, asked.fixes.size()));
  };
  const size_t lines = review_.code.size() + 1;
  answers_ = {resume::index_at(saved, "line", lines), fix_at("fix")};
  selected_line_ = resume::index_at(saved, "selected_line", lines).value_or(0);
  shown_fix_ = fix_at("selected_fix");
  asks_fix_ = answers_.line && (shown_fix_ || saved.value("asks_fix", false));
}

stop::Content ReviewView::content(const Frame& frame) {
  if (!answers_.line) select_with_arrows(frame);
  if (asks_fix_ && !answers_.fix) preview_with_arrows(frame);
  const storyboard::AtReview place = {&review_, answers_, selected_line_, shown_fix_, asks_fix_};
  storyboard::Stop shown = storyboard::describe(place, {frame.ui.language});
  shown.title = title_.in(frame.ui.language);
  stop::Content content = stop::content_of(shown, [&](stop::Control& option, size_t fix, size_t /*place*/) {
    option.key = option.spec.key;
    option.spec.id = "review/fix/" + std::to_string(fix + 1);
    option.run = [this, &frame, fix] { answer_fix(frame, fix); };
  });
  content.label = id_;
  const storyboard::Listing listing = shown.listing.value_or(storyboard::Listing());
  content.exhibits.front().draw = [this, listing](const Frame& now, scene::Rect rect) {
    if (asks_fix_ && !answers_.fix) {
      scroll_with_page_keys(now.ui, now.presses);
    } else if (answers_.line) {
      scroll_with_keys(now.ui, now.presses);
    }
    const size_t line = std::max<size_t>(line_in_question(listing), 1);
    const size_t scroll_to = line == followed_line_ ? 0 : line;
    followed_line_ = line;
    if (const std::optional<size_t> clicked = draw_fitted_listing(now, listing, rect, scroll_to))
      answer_line(now, *clicked);
  };
  add_buttons(frame, shown.onward, content);
  return content;
}

void ReviewView::select_with_arrows(const Frame& frame) {
  const bool down = was_pressed(frame.presses, "down");
  const bool up = was_pressed(frame.presses, "up");
  if (down == up) return;
  const size_t count = review_.code.size();
  for (size_t tries = 0; tries < count; ++tries) {
    const size_t above = selected_line_ <= 1 ? count : selected_line_ - 1;
    const size_t below = selected_line_ % count + 1;
    selected_line_ = down ? below : above;
    if (!review_.code[selected_line_ - 1].empty()) return;
  }
}

void ReviewView::preview_with_arrows(const Frame& frame) {
  const size_t count = review_.fixes.size();
  if (was_pressed(frame.presses, "down")) shown_fix_ = shown_fix_ ? (*shown_fix_ + 1) % count : 0;
  if (was_pressed(frame.presses, "up")) shown_fix_ = (shown_fix_.value_or(0) + count - 1) % count;
}

void ReviewView::answer_line(const Frame& frame, size_t line) {
  if (answers_.line) return;
  answers_.line = line;
  followed_line_ = 0;
  frame.ask(cmd::RecordReview{frame.learner.key_of(id_, file_), review_.is_right_line(line)});
}

void ReviewView::answer_fix(const Frame& frame, size_t fix) {
  if (answers_.fix) {
    shown_fix_ = fix;
    return;
  }
  answers_.fix = shown_fix_ = fix;
  followed_line_ = 0;
  frame.ask(cmd::RecordReview{frame.learner.key_of(id_, file_), {}, fix == review_.right_fix});
  if (!plays_answer_) return;
  frame.ask(cmd::WatchReview{file_});
  frame.ask(cmd::PlayFix{fix});
}

void ReviewView::add_buttons(const Frame& frame, const std::string& onward, stop::Content& content) {
  const auto next = [&](const char* id, bool is_ready, std::function<void()> run) {
    const ButtonSpec spec = {.id = id, .text = onward, .enabled = is_ready, .primary = is_ready};
    content.next = {.spec = spec, .run = std::move(run), .key = "enter"};
  };
  if (!answers_.line) {
    content.text.push_back(stop::note(frame.words(shows_shortcuts() ? "review.select_line" : "review.tap_line")));
    const ButtonSpec spec = {.id = "review/no-bug", .text = frame.words("review.no_bug"), .key = "0"};
    const auto deny = [this, &frame] { answer_line(frame, course::kNoBug); };
    content.text.push_back({.size = layout::Size::kQuestion, .options = {{.spec = spec, .run = deny, .key = "0"}}});
    next("review/mark", selected_line_ > 0, [this, &frame] { answer_line(frame, selected_line_); });
  } else if (is_complete()) {
    next("review/watch", true, [this, &frame] {
      frame.ask(cmd::WatchReview{file_});
      if (shown_fix_ && shown_fix_ != review_.right_fix) frame.ask(cmd::PlayFix{*shown_fix_});
    });
  } else if (asks_fix_) {
    if (shows_shortcuts()) content.text.push_back(stop::note(frame.words("review.preview_fix"), /*is_optional=*/true));
    next("review/apply", shown_fix_.has_value(), [this, &frame] { answer_fix(frame, shown_fix_.value_or(0)); });
  } else {
    // Drive scripts click a line and then this id.
    next("review/mark", true, [this] {
      asks_fix_ = true;
      followed_line_ = 0;  // The listing's room changes with the text.
    });
  }
}

}  // namespace lockstep::gui
