#include "course/study/revision_sheet.h"

#include <algorithm>
#include <cmath>
#include <ostream>

#include "base/utf8.h"
#include "course/lesson/prose.h"
#include "course/study/card_html.h"
#include "course/study/interview_rounds.h"
#include "course/study/practice.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

// The room is counted in printed lines of one column, for this style on Letter paper, which is the smaller one.
constexpr const char* kSheetStyle =
    "body { font: 12pt/1.5 Arial, 'Noto Sans CJK SC', 'Microsoft YaHei', sans-serif; margin: 1em; }\n"
    "main { columns: 24em 2; } h1 { font-size: 1.4em; margin: 0 0 .3em; } code { font: inherit; }\n"
    "h2 { font-size: 1.15em; margin: .5em 0 .3em; border-bottom: 1px solid; break-after: avoid; }\n"
    "h3, h4 { font-size: 1em; margin: .4em 0 .1em; break-after: avoid; } h3 { color: #1857a4; }\n"
    "p { margin: 0 0 .25em; } pre { font-size: .82em; margin: 0 0 .3em; white-space: pre-wrap; }\n"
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
  std::string html;
  double lines = 0;

  void add(const SheetPart& other) {
    html += other.html;
    lines += other.lines;
  }
};

SheetPart sheet_part(const std::string& title, const std::string& markdown) {
  SheetPart part = {"<h3>" + html_line(title) + "</h3>" + html_paragraphs(markdown) + "\n",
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

/// What the latest mock interview has missed of this card. After practice, only the result is known, so all count.
std::vector<size_t> latest_gaps(const Card& card, const Progress& progress) {
  const Day last_day = progress.cards.at(card.id).rbegin()->first;
  std::vector<size_t> gaps;
  for (const InterviewRecord& record : progress.mock_interviews) {
    for (const CardAnswer& answer : record.card_answers()) {
      if (record.day == last_day && card.id == answer.card) gaps = card.gaps(said_on(card, answer.asked, answer.said));
    }
  }
  return gaps.empty() ? card.gaps({}) : gaps;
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

  std::string body(const SheetLessons& lessons) {
    SheetPart fixed = section("recap.sheet.answers", recap_parts(lessons.model_answers));
    fixed.add(section("recap.sheet.code", code_parts()));
    fixed.add(section("recap.sheet.story", story_parts()));
    room_ = kSheetLines - fixed.lines;
    // The candidate's own gaps come first on the page.
    std::string html = fitting_section("recap.sheet.missed", missed_parts(lessons.mistakes)) + fixed.html;
    const bool is_candidate = progress_.interview.day.has_value();
    if (!is_candidate) html += fitting_section("recap.sheet.recaps", recap_parts(lessons.recaps));
    html += fitting_section("recap.sheet.frequent", frequent_parts());
    if (is_candidate) html += fitting_section("recap.sheet.recaps", recap_parts(lessons.recaps));
    return html;
  }

 private:
  using Parts = std::vector<SheetPart>;

  SheetPart section(i18n::Key title, const Parts& parts) const {
    if (parts.empty()) return {};
    SheetPart whole = {"<h2>" + html_text(i18n::both(title).in(chinese_)) + "</h2>\n", kHeadingLines};
    for (const SheetPart& part : parts) whole.add(part);
    return whole;
  }

  /// With as many of its first parts as fit, and the number of the others.
  std::string fitting_section(i18n::Key title, Parts parts) {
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

  Parts missed_parts(const std::vector<Recap>& mistakes) const {
    Parts parts = recap_parts(mistakes);
    for (const Card* card : weak_cards(progress_, topics_)) {
      std::string points;
      for (const size_t gap : latest_gaps(*card, progress_))
        points += "- " + card->points[gap].text.in(chinese_) + "\n";
      parts.push_back(sheet_part(card->ask.in(chinese_), points));
    }
    return parts;
  }

  Parts frequent_parts() const {
    Parts parts;
    for (const Card* card : cards_) {
      if (card->is_frequent_or_essential() && !card->is_own_story && !is_weak_card(progress_, card->id))
        parts.push_back(sheet_part(card->ask.in(chinese_), card->brief.in(chinese_)));
    }
    return parts;
  }

  const std::vector<Topic>& topics_;
  const Progress& progress_;
  const bool chinese_;
  std::vector<const Card*> cards_;  // the most frequent first
  double room_ = 0;                 // in lines
};

/// A card's missed points are listed with the weak cards.
std::string mistakes_in(const ReportItem& item, bool chinese) {
  std::string markdown;
  if (item.card.empty()) {
    for (const Text& missed : item.missed) markdown += "- " + missed.in(chinese) + "\n";
    return markdown;
  }
  for (size_t i = 0; i < std::min(item.answer.claimed.size(), item.answer.asked.wrong.size()); ++i) {
    if (!item.answer.claimed[i]) continue;
    const WrongAnswer& wrong = item.answer.asked.wrong[i];
    markdown += "- " + i18n::both("recap.sheet.wrong_claim", wrong.said, wrong.but).in(chinese) + "\n";
  }
  return markdown;
}

}  // namespace

std::vector<Recap> interview_mistakes(const Shelf& shelf, const Progress& progress, bool chinese) {
  constexpr size_t kInterviews = 2;
  std::vector<Recap> mistakes;
  const auto newest = progress.mock_interviews.rbegin();
  const auto end = std::next(newest, static_cast<ptrdiff_t>(std::min(kInterviews, progress.mock_interviews.size())));
  for (auto record = newest; record != end; ++record) {
    for (const ReportItem& item : interview_report(shelf, *record)) {
      const Recap mistake = {item.subject.in(chinese), mistakes_in(item, chinese)};
      const auto is_same = [&](const Recap& one) { return one.title == mistake.title; };
      if (!mistake.markdown.empty() && std::none_of(mistakes.begin(), mistakes.end(), is_same))
        mistakes.push_back(mistake);
    }
  }
  return mistakes;
}

void write_revision_sheet(const SheetLessons& lessons, const std::vector<Topic>& topics, const Progress& progress,
                          bool chinese, std::ostream& out) {
  const std::string title = html_text(i18n::both("recap.sheet_title").in(chinese));
  out << "<!doctype html>\n<html lang=\"" << (chinese ? "zh-CN" : "en") << "\">\n<meta charset=\"utf-8\">\n"
      << "<meta name=\"viewport\" content=\"width=device-width\">\n<title>" << title << "</title>\n<style>\n"
      << kSheetStyle << "</style>\n<h1>" << title << "</h1>\n<main>\n"
      << SheetWriter(topics, progress, chinese).body(lessons) << "</main>\n</html>\n";
}

}  // namespace lockstep::course
