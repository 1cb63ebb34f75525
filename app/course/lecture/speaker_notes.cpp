#include "course/lecture/speaker_notes.h"

#include <array>
#include <map>
#include <utility>

#include "base/html.h"
#include "base/printable.h"
#include "course/lecture/step_numbers.h"
#include "course/lesson/places.h"
#include "course/lesson/prose.h"
#include "course/lesson/script.h"
#include "i18n/messages.h"

namespace lockstep::lecture {
namespace {

using LineKind = NoteLine::Kind;

NoteLine part_heading(const Part& part, i18n::Language language) {
  const std::string title = (part.label.empty() ? "" : part.label + " ") + part.title.in(language);
  return {LineKind::kHeading, i18n::tr(language, "lecture.part", part.start, part.start + part.minutes, title)};
}

void add_part_notes(const Part& part, i18n::Language language, std::vector<NoteLine>& lines) {
  lines.push_back(part_heading(part, language));
  lines.push_back({LineKind::kText, part.notes.in(language)});
}

void add_vote_line(const StepNote& note, i18n::Language language, std::vector<NoteLine>& lines) {
  if (note.votes == Votes::kNone) return;
  lines.push_back(
      {LineKind::kVote, i18n::tr(language, note.votes == Votes::kOnce ? "lecture.vote_once" : "lecture.vote_twice")});
}

/// What each side of the lesson's last slide concludes; nothing if the lesson compares no runs.
std::vector<NoteLine> comparison_lines(const Part& part, i18n::Language language) {
  std::vector<NoteLine> lines;
  if (part.lesson->route.compare.empty()) return lines;
  const course::Script script = course::compile_script(part.lesson);
  for (const course::ScriptSide& side : script.comparison) {
    lines.push_back({LineKind::kText, script.runs[side.run].title.in(language) + i18n::tr(language, "common.colon") +
                                          course::plain_text(side.outcome.in(language))});
  }
  return lines;
}

/// Empty if the step, counted from 1, has none.
std::string headline_at(const Part& part, size_t step, i18n::Language language) {
  const std::vector<course::StepPlace> places = course::script_steps(*part.lesson);
  if (step == 0 || step > places.size()) return {};
  return course::plain_text(course::step_at(*part.lesson, places[step - 1]).headline.in(language));
}

/// Each step with its vote, its answer and the plan's notes, and then its narration.
void add_steps(const Part& part, i18n::Language language, const DrawSteps& draw_steps, std::vector<NoteLine>& lines) {
  std::map<size_t, std::string> pictures = draw_steps ? draw_steps(part, language) : std::map<size_t, std::string>();
  std::map<size_t, std::vector<NoteLine>> steps;
  const std::vector<course::StepPlace> places = course::script_steps(*part.lesson);
  for (const StepNote& note : part.steps) add_vote_line(note, language, steps[note.step]);
  for (size_t step = 1; step <= places.size(); ++step) {
    if (const assessment::ScoredQuestion* question = part.question_at(step))
      steps[step].push_back(
          {LineKind::kText, i18n::tr(language, "gradebook.right", question->text_of(question->right))});
  }
  for (const StepNote& note : part.steps) steps[note.step].push_back({LineKind::kText, note.notes.in(language)});
  size_t number = 0;
  for (const course::StepPlace& place : places) {
    const std::string text = course::plain_text(course::step_at(*part.lesson, place).text.in(language));
    ++number;
    steps[number].push_back({LineKind::kText, text.empty() ? "" : i18n::tr(language, "lecture.say", text)});
  }
  const std::vector<NoteLine> comparison = comparison_lines(part, language);
  for (const NoteLine& line : comparison) steps[number + 1].push_back(line);
  for (const auto& [step, notes] : steps) {
    const size_t shown = skipped_steps(part) + step;
    std::string heading = i18n::tr(language, "lecture.step", shown);
    if (const assessment::ScoredQuestion* question = part.question_at(step)) {
      heading = i18n::tr(language, "lecture.question", shown, question->ask);
    } else if (step == number + 1 && !comparison.empty()) {
      heading = i18n::tr(language, "lecture.question", shown, i18n::tr(language, "route.compare"));
    } else if (const std::string headline = headline_at(part, step, language); !headline.empty()) {
      heading = i18n::tr(language, "lecture.question", shown, headline);
    }
    lines.push_back({LineKind::kStep, heading, std::move(pictures[step])});
    lines.insert(lines.end(), notes.begin(), notes.end());
  }
}

}  // namespace

std::vector<NoteLine> printed_notes(const Plan& plan, const assessment::Assignment* assignment, i18n::Language language,
                                    const DrawSteps& draw_steps) {
  std::vector<NoteLine> lines = {{LineKind::kTitle, plan.title.in(language)}};
  for (const Part& part : plan.parts) {
    add_part_notes(part, language, lines);
    if (const std::string text = course::plain_text(part.text.value_or(i18n::Text()).in(language)); !text.empty())
      lines.push_back({LineKind::kText, i18n::tr(language, "lecture.slide_text", text)});
    if (part.lesson != nullptr) add_steps(part, language, draw_steps, lines);
  }
  std::erase_if(lines, [](const NoteLine& line) { return line.kind == LineKind::kText && line.text.empty(); });
  if (assignment == nullptr) return lines;
  lines.push_back({LineKind::kHeading, assignment->title.in(language)});
  for (const assessment::AssignmentItem& item : assignment->items)
    lines.push_back({LineKind::kText, assessment::item_label(item, item.number_and_id(), language)});
  return lines;
}

std::vector<NoteLine> notes_of_part(const Plan& plan, size_t part, size_t step, bool at_end, i18n::Language language) {
  std::vector<NoteLine> lines;
  if (step == 1) {
    const std::optional<size_t> before = plan.before(part);
    for (size_t one = before ? *before + 1 : 0; one <= part; ++one) add_part_notes(plan.parts[one], language, lines);
  } else {
    lines.push_back(part_heading(plan.parts[part], language));
  }
  for (const StepNote& note : plan.parts[part].steps) {
    if (note.step != step) continue;
    add_vote_line(note, language, lines);
    if (!note.notes.in(language).empty()) lines.push_back({LineKind::kText, note.notes.in(language)});
  }
  if (at_end && !plan.after(part)) {
    for (size_t one = part + 1; one < plan.parts.size(); ++one) add_part_notes(plan.parts[one], language, lines);
  }
  return lines;
}

std::vector<NoteLine> notes_at(const Plan& plan, const std::string& file, size_t step, bool at_end,
                               i18n::Language language) {
  const std::optional<size_t> part = plan.part_with_lesson(file);
  return part ? notes_of_part(plan, *part, step, at_end, language) : std::vector<NoteLine>();
}

std::string notes_text(const std::vector<NoteLine>& lines) {
  std::string text;
  bool in_step = false;
  for (const NoteLine& line : lines) {
    const bool is_body = line.kind == LineKind::kText || line.kind == LineKind::kVote;
    if (!is_body) in_step = line.kind == LineKind::kStep;
    if (line.kind == LineKind::kHeading) text += "\n";
    text.append((is_body ? 2 : 0) + (in_step ? 2 : 0), ' ').append(base::printable(line.text)).append("\n");
  }
  return text;
}

std::string notes_html(const std::vector<NoteLine>& lines, i18n::Language language) {
  constexpr std::array kTags = {"h1", "h2", "h3", "strong", "p"};  // by NoteLine::Kind
  constexpr const char* kStyle =
      "body { font: 11pt/1.45 sans-serif; max-width: 46em; margin: 2em auto; }\n"
      "h2 { font-size: 13pt; border-bottom: 1px solid; margin: 1.4em 0 .4em; }\n"
      "h3 { font-size: 11pt; margin: .8em 0 .2em; }\n"
      "h2, h3 { clear: both; }\n"
      "figure { float: right; width: 42%; margin: 0 0 .8em 1em; border: 1px solid #bbb; break-inside: avoid; }\n"
      "svg { display: block; width: 100%; height: auto; }\n"
      "h2, h3, strong { break-after: avoid; }\n"
      "strong { display: table; border: 1px solid; padding: 0 .5em; }\n"
      "p { margin: .2em 0; break-inside: avoid; }\n";
  base::Html body = "\n";
  for (const NoteLine& line : lines) {
    body += base::element(kTags.at(static_cast<size_t>(line.kind)), base::printable(line.text)) + "\n";
    if (!line.picture.empty()) body += base::element("figure", base::Html::raw(line.picture)) + "\n";
  }
  return base::html_document(language, lines.front().text, base::element("style", base::Html::raw(kStyle)), body);
}

}  // namespace lockstep::lecture
