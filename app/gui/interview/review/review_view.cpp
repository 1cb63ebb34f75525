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

ReviewView::ReviewView(const course::Lesson& lesson, course::Review review)
    : id_(lesson.id), file_(lesson.file), title_(lesson.title), review_(std::move(review)) {}

nlohmann::json ReviewView::save() const {
  return {{"review", id_},
          {"asked", course::asked_to_json(course::asked_review(title_, review_))},
          {"line", resume::or_null(answers_.line)},
          {"fix", resume::or_null(answers_.fix)},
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
}

stop::Content ReviewView::content(const Frame& frame) {
  if (!answers_.line) select_with_arrows(frame);
  storyboard::Stop shown =
      storyboard::describe(storyboard::AtReview{&review_, answers_, selected_line_, shown_fix_}, {frame.ui.language});
  shown.title = title_.in(frame.ui.language);
  stop::Content content = stop::content_of(shown, [this](stop::Control& option, size_t fix, size_t /*place*/) {
    option.key = option.spec.key;
    option.spec.id = "review/fix/" + std::to_string(fix + 1);
    option.run = [this, fix] { shown_fix_ = fix; };
  });
  content.label = id_;
  // On a phone, the explanation of the bug gives way to that of the fix.
  if (answers_.fix && frame.view.narrow) {
    for (stop::Block& block : content.text) {
      if (block.bar) block.is_optional = true;
    }
  }
  const storyboard::Listing listing = shown.listing.value_or(storyboard::Listing());
  content.exhibits.front().draw = [this, listing](const Frame& now, scene::Rect rect) {
    if (answers_.line) scroll_with_keys(now.ui, now.presses);
    const size_t line = std::max<size_t>(line_in_question(listing), 1);
    const size_t scroll_to = line == followed_line_ ? 0 : line;
    followed_line_ = line;
    selected_line_ = draw_fitted_listing(now, listing, rect, scroll_to).value_or(selected_line_);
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

void ReviewView::add_buttons(const Frame& frame, const std::string& onward, stop::Content& content) {
  const std::string key = frame.learner.key_of(id_, file_);
  const auto next = [&](const char* id, bool is_ready, std::function<void()> run) {
    const ButtonSpec spec = {.id = id, .text = onward, .enabled = is_ready, .primary = is_ready};
    content.next = {.spec = spec, .run = std::move(run), .key = "enter"};
  };
  const auto mark = [this, &frame, key](size_t line) {
    answers_.line = line;
    followed_line_ = 0;
    frame.ask(cmd::RecordReview{key, review_.is_right_line(line)});
  };
  if (!answers_.line) {
    content.text.push_back(stop::note(frame.words(shows_shortcuts() ? "review.select_line" : "review.tap_line")));
    const ButtonSpec spec = {.id = "review/no-bug", .text = frame.words("review.no_bug"), .key = "0"};
    const stop::Control no_bug = {.spec = spec, .run = [mark] { mark(course::kNoBug); }, .key = "0"};
    content.text.push_back({.size = layout::Size::kQuestion, .options = {no_bug}});
    next("review/mark", selected_line_ > 0, [this, mark] { mark(selected_line_); });
  } else if (is_complete()) {
    next("review/watch", true, [this, &frame] {
      frame.ask(cmd::WatchReview{file_});
      if (shown_fix_ && shown_fix_ != review_.right_fix) frame.ask(cmd::PlayFix{*shown_fix_});
    });
  } else {
    next("review/apply", shown_fix_.has_value(), [this, &frame, key] {
      answers_.fix = shown_fix_;
      frame.ask(cmd::RecordReview{key, {}, answers_.fix == review_.right_fix});
    });
  }
}

}  // namespace lockstep::gui
