#include "course/study/revision_sheet.h"

#include <algorithm>
#include <cmath>
#include <ostream>

#include "base/utf8.h"
#include "course/lesson/prose_html.h"
#include "course/study/card_html.h"
#include "course/study/interview_rounds.h"
#include "course/study/practice.h"
#include "course/study/walkthroughs.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

// The room is counted in printed lines of one column, for this style on Letter paper, which is the smaller one.
constexpr const char* kSheetStyle =
    "body { font: 12pt/1.5 Arial, 'Noto Sans CJK SC', 'Microsoft YaHei', sans-serif; margin: 1em; }\n"
    "main { columns: 24em 2; } h1 { font-size: 1.4em; margin: 0 0 .3em; } code { font: inherit; }\n"
    "h2 { font-size: 1.15em; margin: .5em 0 .3em; border-bottom: 1px solid; break-after: avoid; }\n"
    "h3, h4 { font-size: 1em; margin: .4em 0 .1em; break-after: avoid; } h3 { color: #1857a4; }\n"
    "p { margin: 0 0 .25em; white-space: pre-line; } ul, ol { margin: 0; padding-left: 1.2em; }\n"
    "pre { font-size: .82em; margin: 0 0 .3em; white-space: pre-wrap; }\n"
    "table { width: 100%; margin: .3em 0; break-inside: avoid; } td, th { padding: 0 .3em; }\n"
    "@page { margin: 10mm; } @media print { body { margin: 0; font-size: 8.5pt; line-height: 1.25; } }\n";
constexpr double kSheetLines = 500;     // of 4 * 2 * 69, which leaves room for the estimate's error
constexpr double kLettersPerLine = 64;  // also of code, which is smaller
constexpr double kLettersPerHanzi = 2.1;
constexpr double kHeadingLines = 2;
constexpr double kParagraphGapLines = 0.25;

double printed_lines(const std::string& text, double letters_per_line = kLettersPerLine) {
  double lines = 0;
  double letters = 0;
  for (size_t at = 0; at < text.size();) {
    const Utf8Character character = character_at(text, at);
    at += character.bytes.size();
    letters += character.wide() ? kLettersPerHanzi : 1;
    if (character.code != '\n' && at < text.size()) continue;
    lines += std::ceil(letters / letters_per_line);
    letters = 0;
  }
  return lines;
}

/// Some HTML with the room that it takes.
struct SheetPart {
  base::Html html;
  double lines = 0;

  void add(const SheetPart& other) {
    html += other.html;
    lines += other.lines;
  }
};

SheetPart sheet_part(const std::string& title, const std::string& markdown) {
  SheetPart part = {base::element("h3", html_line(title)) + html_paragraphs(markdown) + "\n",
                    printed_lines(plain_text(title)) + 2 * kParagraphGapLines};
  for (const Paragraph& paragraph : paragraphs_of(markdown)) {
    std::string text = paragraph.marker + " ";
    for (const Span& span : paragraph.spans) text += span.text;
    part.lines += printed_lines(text) + kParagraphGapLines;
  }
  return part;
}

SheetPart table_and_code_part(const Card& card, bool chinese) {
  constexpr double kCodeLineShare = 0.82;
  constexpr double kCellPaddingLetters = 3;
  SheetPart part = sheet_part(card.ask.in(chinese), "");
  part.html += html_table_and_code(card, chinese);
  for (const std::vector<Text>& row : card.table) {
    const double cell_letters = kLettersPerLine / static_cast<double>(row.size()) - kCellPaddingLetters;
    double lines = 1;
    for (const Text& cell : row) lines = std::max(lines, printed_lines(cell.in(chinese), cell_letters));
    part.lines += lines;
  }
  for (const CardListing& listing : card.listings) {
    part.lines += kHeadingLines + kCodeLineShare * printed_lines(listing.code.in(chinese)) +
                  printed_lines(listing.note.in(chinese));
  }
  return part;
}

/// The point follows the question that it answers, so that it can be read by itself.
std::string point_bullet(const Point& point, bool chinese) {
  return "- " + i18n::both("recap.sheet.point", point.probe, point.text).in(chinese) + "\n";
}

SheetPart points_part(const Card& card, const std::vector<size_t>& points, bool chinese) {
  std::string markdown;
  for (const size_t point : points) markdown += point_bullet(card.points[point], chinese);
  return sheet_part(card.ask.in(chinese), markdown);
}

/// Collects the sections until the pages are full.
class SheetWriter {
 public:
  SheetWriter(const std::vector<Topic>& topics, const Progress& progress, bool chinese)
      : topics_(topics), progress_(progress), chinese_(chinese) {
    for (const Topic& topic : topics) {
      for (const Card& card : topic.cards) cards_.push_back(&card);
    }
    std::stable_sort(cards_.begin(), cards_.end(),
                     [](const Card* one, const Card* other) { return one->lists > other->lists; });
  }

  base::Html body(const SheetLessons& lessons) {
    SheetPart fixed = section("recap.sheet.answers", recap_parts(lessons.model_answers));
    fixed.add(section("recap.sheet.code", code_parts()));
    fixed.add(section("recap.sheet.story", story_parts()));
    room_ = kSheetLines - fixed.lines;
    // The candidate's own gaps come first on the page.
    base::Html html = fitting_section("recap.sheet.walkthrough_mistakes", walkthrough_parts(lessons));
    html += fitting_section("recap.sheet.missed", missed_parts());
    html += fitting_section("recap.sheet.weak", weak_parts());
    html += fitting_section("recap.sheet.interview_mistakes", recap_parts(lessons.mistakes)) + fixed.html;
    const bool is_candidate = progress_.interview.day.has_value();
    if (!is_candidate) html += fitting_section("recap.sheet.recaps", recap_parts(lessons.recaps));
    html += fitting_section("recap.sheet.questions", frequent_parts());
    if (is_candidate) html += fitting_section("recap.sheet.recaps", recap_parts(lessons.recaps));
    return html;
  }

 private:
  using Parts = std::vector<SheetPart>;

  SheetPart section(i18n::Key title, const Parts& parts) const {
    if (parts.empty()) return {};
    SheetPart whole = {base::element("h2", i18n::both(title).in(chinese_)) + "\n", kHeadingLines};
    for (const SheetPart& part : parts) whole.add(part);
    return whole;
  }

  /// With as many of its first parts as fit, and the number of the others.
  base::Html fitting_section(i18n::Key title, Parts parts) {
    size_t count = 0;
    double lines = kHeadingLines + 1;
    for (; count < parts.size() && lines + parts[count].lines <= room_; ++count) lines += parts[count].lines;
    if (count == 0) return {};
    room_ -= lines;
    const size_t left_out = parts.size() - count;
    parts.resize(count);
    if (left_out > 0) parts.push_back({html_paragraphs(i18n::both("recap.sheet.more", left_out).in(chinese_))});
    return section(title, parts).html;
  }

  static Parts recap_parts(const std::vector<Recap>& recaps) {
    Parts parts;
    for (const Recap& recap : recaps) parts.push_back(sheet_part(recap.title, recap.markdown));
    return parts;
  }

  Parts code_parts() const {
    Parts parts;
    for (const Card* card : cards_) {
      if (card->is_on_sheet) parts.push_back(table_and_code_part(*card, chinese_));
    }
    return parts;
  }

  Parts story_parts() const {
    Parts parts;
    for (const Card* card : cards_) {
      if (!card->is_own_story) continue;
      std::string prompts;
      for (const Point& point : card->points) prompts += "- " + point.probe.in(chinese_) + "\n";
      parts.push_back(sheet_part(card->ask.in(chinese_), prompts));
    }
    return parts;
  }

  /// Each question as the walkthrough asked it, or else as its card does, with the points that it asked for.
  Parts walkthrough_parts(const SheetLessons& lessons) const {
    std::vector<Recap> questions;
    for (const WalkthroughMistake& mistake : walkthrough_mistakes(progress_, topics_)) {
      for (size_t index = 0; index < mistake.rounds.size(); ++index) {
        const auto asked = lessons.round_questions.find(mistake.rounds[index]);
        const std::string title =
            asked == lessons.round_questions.end() ? mistake.card->ask.in(chinese_) : asked->second;
        auto question =
            std::find_if(questions.begin(), questions.end(), [&](const Recap& one) { return one.title == title; });
        if (question == questions.end()) question = questions.insert(question, {title, ""});
        question->markdown += point_bullet(mistake.card->points[mistake.points[index]], chinese_);
      }
    }
    return recap_parts(questions);
  }

  Parts missed_parts() const {
    Parts parts;
    for (const Card* card : weak_cards(progress_, topics_)) {
      const std::vector<size_t> points = latest_missed_points(progress_, *card);
      if (!points.empty()) parts.push_back(points_part(*card, points, chinese_));
    }
    return parts;
  }

  /// The weak cards that have no missed points to list.
  Parts weak_parts() const {
    std::vector<const Card*> cards = weak_cards(progress_, topics_);
    std::erase_if(cards, [&](const Card* card) { return !latest_missed_points(progress_, *card).empty(); });
    return short_answers(cards);
  }

  Parts frequent_parts() const {
    std::vector<const Card*> cards;
    for (const Card* card : cards_) {
      if (card->is_frequent_or_essential() && !is_weak_card(progress_, card->id)) cards.push_back(card);
    }
    return short_answers(cards);
  }

  Parts short_answers(const std::vector<const Card*>& cards) const {
    Parts parts;
    for (const Card* card : cards) {
      if (!card->is_own_story) parts.push_back(sheet_part(card->ask.in(chinese_), card->brief.in(chinese_)));
    }
    return parts;
  }

  const std::vector<Topic>& topics_;
  const Progress& progress_;
  const bool chinese_;
  std::vector<const Card*> cards_;  // the most frequent first
  double room_ = 0;                 // in lines
};

std::string bullet(const Text& text, bool chinese) { return "- " + text.in(chinese) + "\n"; }

/// A card's missed points are listed with the weak cards.
Recap wrong_claims_in(const ReportItem& item, bool chinese) {
  Recap claims = {item.subject.in(chinese), ""};
  for (size_t i = 0; i < std::min(item.answer.claimed.size(), item.answer.asked.wrong.size()); ++i) {
    const WrongAnswer& wrong = item.answer.asked.wrong[i];
    if (item.answer.claimed[i])
      claims.markdown += bullet(i18n::both("recap.sheet.wrong_claim", wrong.said, wrong.but), chinese);
  }
  return claims;
}

/// The sheet lacks the listing, so this starts with its task and its faulty lines.
Recap review_context(const Shelf& shelf, const std::string& id, const AskedReview& review, bool chinese) {
  Recap context = {i18n::both("plan.review", review.title).in(chinese), ""};
  const size_t index = index_of(shelf.reviews, id);
  const Lesson* lesson = index < shelf.reviews.size() ? &shelf.reviews[index] : nullptr;
  if (lesson != nullptr && lesson->review) context.markdown = lesson->review->task.in(chinese) + "\n\n";
  if (review.faulty_lines.empty()) context.markdown += bullet(i18n::both("recap.sheet.no_bug"), chinese);
  for (const size_t line : review.faulty_lines) {
    if (line == 0 || line > review.code.size()) continue;
    std::string code = review.code[line - 1];
    code.erase(0, code.find_first_not_of(' '));
    context.markdown += bullet(i18n::both("recap.sheet.faulty_line", line, code), chinese);
  }
  return context;
}

/// What was reported, and what had caused it.
Recap drill_context(const Shelf& shelf, const std::string& id, const AskedDrill& drill, bool chinese) {
  Recap context = {i18n::both("recap.sheet.incident", drill.title).in(chinese), ""};
  if (const size_t index = index_of(shelf.drills, id); index < shelf.drills.size())
    context.markdown = shelf.drills[index].report.in(chinese) + "\n\n";
  context.markdown += bullet(i18n::both("recap.sheet.cause", drill.diagnosis), chinese);
  return context;
}

/// It has no Markdown if there was no mistake.
Recap mistakes_in(const Shelf& shelf, const InterviewRecord& record, const ReportItem& item, bool chinese) {
  if (!item.card.empty()) return wrong_claims_in(item, chinese);
  std::vector<Text> missed = item.missed;
  Recap mistakes;
  if (missed.empty()) return mistakes;
  if (item.round == Round::kReview && record.asked_review) {
    mistakes = review_context(shelf, record.review, *record.asked_review, chinese);
    // A wrong fix needs the reason too.
    if (missed.front() != record.asked_review->why) missed.insert(missed.begin(), record.asked_review->why);
  } else if (record.asked_drill) {
    mistakes = drill_context(shelf, record.drill, *record.asked_drill, chinese);
    std::erase(missed, record.asked_drill->diagnosis);
  }
  for (const Text& text : missed) mistakes.markdown += bullet(text, chinese);
  return mistakes;
}

}  // namespace

std::vector<Recap> interview_mistakes(const Shelf& shelf, const Progress& progress, bool chinese) {
  constexpr size_t kInterviews = 2;
  std::vector<Recap> mistakes;
  const auto newest = progress.mock_interviews.rbegin();
  const auto end = std::next(newest, static_cast<ptrdiff_t>(std::min(kInterviews, progress.mock_interviews.size())));
  for (auto record = newest; record != end; ++record) {
    for (const ReportItem& item : interview_report(shelf, *record)) {
      const Recap mistake = mistakes_in(shelf, *record, item, chinese);
      const auto is_same = [&](const Recap& one) { return one.title == mistake.title; };
      if (!mistake.markdown.empty() && std::none_of(mistakes.begin(), mistakes.end(), is_same))
        mistakes.push_back(mistake);
    }
  }
  return mistakes;
}

void write_revision_sheet(const SheetLessons& lessons, const std::vector<Topic>& topics, const Progress& progress,
                          bool chinese, std::ostream& out) {
  const i18n::Language language = chinese ? i18n::Language::kZh : i18n::Language::kEn;
  const std::string title = i18n::tr(language, "recap.sheet_title");
  const base::Html sections = SheetWriter(topics, progress, chinese).body(lessons);
  out << base::html_document(language, title, base::element("style", base::Html::raw(kSheetStyle)),
                             base::element("h1", title) + base::element("main", sections));
}

}  // namespace lockstep::course
