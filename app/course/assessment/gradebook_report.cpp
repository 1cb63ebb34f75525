#include "course/assessment/gradebook_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/csv.h"
#include "base/printable.h"
#include "course/assessment/question_template.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/lesson/outline.h"
#include "i18n/messages.h"

namespace lockstep::assessment {
namespace {

std::string list_cell(const std::vector<std::string>& texts) {
  std::string cell;
  for (const std::string& text : texts) cell.append(cell.empty() ? "" : "; ").append(text);
  return base::csv_cell(cell);
}

/// The total is left empty if an item could not be scored.
std::string gradebook_line(const Assignment& assignment, const GradebookRow& row) {
  const ItemScore total = total_score(row.scores);
  std::string items;
  for (const ItemScore& score : row.scores) items += score.points ? fmt::format(",{}", *score.points) : ",";
  std::string line = base::csv_cell(row.student) + ",";
  if (total.points && total.max_points > 0)
    line += fmt::format("{:g}", std::round(1000.0 * *total.points / total.max_points) / 10);
  std::vector<std::string> where;
  for (size_t i = 0; i < std::min(row.scores.size(), assignment.items.size()); ++i) {
    const ItemScore& score = row.scores[i];
    if (score.unattempted > 0) where.push_back(fmt::format("{} ({})", assignment.items[i].id, score.unattempted));
  }
  line += fmt::format(",{},{}{},{},{},{},{}", total.points ? std::to_string(*total.points) : "", total.max_points,
                      items, row.hints, row.seed, list_cell(row.files), list_cell(row.notes));
  return line + fmt::format(",{},{},{},{}\r\n", total.points ? std::to_string(total.wrong()) : "", total.unattempted,
                            list_cell(where), list_cell(row.checkpoint_commands));
}

/// Many checkpoint questions ask in the same words. This is what tells them apart: the misconception that the template
/// names, or else the title of its lesson. Empty if neither is known. "I don't know" shows no misconception.
std::string missed_topic(const AssignmentItem& item, const MissedQuestion& missed, i18n::Language language) {
  const ScoredQuestion& question = missed.question;
  const bool has_wrong_answer = missed.missed > missed.skipped;
  const std::vector<course::QuestionTemplate> none;
  for (const course::QuestionTemplate& source : item.templates != nullptr ? *item.templates : none) {
    if (source.id != question.id || !has_wrong_answer) continue;
    const auto member =
        nlohmann::json::json_pointer(language == i18n::Language::kZh ? "/misconception/zh" : "/misconception/en");
    if (source.body.contains(member) && source.body.at(member).is_string())
      return i18n::tr(language, "gradebook.misconception", source.body.at(member).get<std::string>());
  }
  const std::optional<course::Lesson> lesson = course::load_heading(course::built_in_file(question.taught_in));
  return lesson ? i18n::tr(language, "gradebook.topic", lesson->title) : "";
}

MissedEntry missed_entry(const AssignmentItem& item, const MissedQuestion& missed, i18n::Language language) {
  const ScoredQuestion& question = missed.question;
  const bool in_lesson = item.kind == ItemKind::kLesson;
  std::string place = item.id;
  if (in_lesson) place = i18n::tr(language, "gradebook.step", item.number_and_id(), question.number);
  if (item.kind == ItemKind::kCheckpoint) place = item_label(item, item.id, language);
  MissedEntry entry = {base::printable(i18n::tr(language, "gradebook.missed", place, missed.missed, missed.asked))};
  const auto add = [&](const std::string& line) {
    if (!line.empty()) entry.lines.push_back(base::printable(line));
  };
  if (item.kind == ItemKind::kCheckpoint) add(missed_topic(item, missed, language));
  add(question.ask.in(language));
  if (item.kind == ItemKind::kCheckpoint)
    add(i18n::tr(language, "gradebook.varies", course::number_and_id(question.taught_in)));
  if (in_lesson) add(i18n::tr(language, "gradebook.right", question.text_of(question.right)));
  if (missed.common_wrong_count > 0)
    add(i18n::tr(language, "gradebook.common_wrong", missed.common_wrong, missed.common_wrong_count));
  return entry;
}

}  // namespace

std::string gradebook_csv(const Assignment& assignment, const Gradebook& book) {
  std::string csv = "\xEF\xBB\xBF";  // Without a byte order mark, Excel garbles Chinese names.
  csv += "student,score,points,max_points";
  for (const AssignmentItem& item : assignment.items) csv.append(",").append(base::csv_cell(item.id));
  csv += ",hints,seed,file,note,wrong,unattempted,unattempted_in,checkpoint_command\r\n";
  for (const GradebookRow& row : book.rows) csv += gradebook_line(assignment, row);
  return csv;
}

std::string lesson_columns_text(const Assignment& assignment, i18n::Language language) {
  std::string lessons;
  for (const AssignmentItem& item : assignment.items) {
    const std::string label = item.number_and_id();
    if (label != item.id) lessons += (lessons.empty() ? "" : i18n::tr(language, "common.list_separator")) + label;
  }
  return lessons.empty() ? "" : i18n::tr(language, "gradebook.lesson_columns", lessons) + "\n";
}

std::string checkpoint_command_text(const Gradebook& book, i18n::Language language) {
  for (const GradebookRow& row : book.rows) {
    if (!row.checkpoint_commands.empty())
      return i18n::tr(language, "gradebook.checkpoint_command", row.checkpoint_commands.front()) + "\n";
  }
  return "";
}

std::vector<MissedEntry> most_missed(const Assignment& assignment, const Gradebook& book, i18n::Language language) {
  constexpr size_t kQuestionsShown = 10;
  std::vector<MissedEntry> entries;
  for (size_t i = 0; i < std::min(kQuestionsShown, book.missed.size()); ++i)
    entries.push_back(missed_entry(assignment.items[book.missed[i].item], book.missed[i], language));
  return entries;
}

std::string most_missed_text(const Assignment& assignment, const Gradebook& book, i18n::Language language) {
  if (book.missed.empty()) return "";
  std::string text = "\n" + i18n::tr(language, "gradebook.most_missed") + "\n";
  for (const MissedEntry& entry : most_missed(assignment, book, language)) {
    text += "  " + entry.heading + "\n";
    for (const std::string& line : entry.lines) text += "    " + line + "\n";
  }
  return text;
}

}  // namespace lockstep::assessment
