#include "export/handout_content.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "base/printable.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/lesson/letters.h"
#include "course/lesson/prose.h"
#include "course/lesson/quiz.h"
#include "course/lesson/script.h"
#include "i18n/messages.h"
#include "storyboard/board.h"

namespace lockstep::picture {
namespace {

using course::Lesson;
using course::ScriptStep;
using trace::Language;

/// As Pango's markup, which is XML.
std::string escaped(const std::string& text) {
  std::string safe;
  for (const char c : base::printable(text, "\t\n")) {
    if (c == '&')
      safe += "&amp;";
    else if (c == '<')
      safe += "&lt;";
    else
      safe += c;
  }
  return safe;
}

std::string marked(const course::Span& span) {
  std::string text = escaped(span.text);
  if (span.strong) text = "<b>" + text + "</b>";
  if (span.emphasis) text = "<i>" + text + "</i>";
  if (span.code) text = "<tt>" + text + "</tt>";
  return text;
}

std::vector<Paragraph> prose_of(const std::string& markdown) {
  std::vector<Paragraph> paragraphs;
  for (const course::Paragraph& read : course::paragraphs_of(markdown)) {
    Paragraph paragraph;
    for (const course::Span& span : read.spans) paragraph.markup += marked(span);
    if (read.depth > 0) paragraph.mark = Mark::kBullet;
    paragraphs.push_back(std::move(paragraph));
  }
  return paragraphs;
}

/// On paper, the printed programs take the place of the Code tab.
std::string without_code_tab(std::string text, Language language) {
  const std::string listing = i18n::tr(language, "handout.listing");
  std::istringstream forms(i18n::tr(language, "handout.code_tab_forms"));
  for (std::string form; std::getline(forms, form, ';');) {
    for (size_t at = text.find(form); at != std::string::npos; at = text.find(form, at + listing.size()))
      text.replace(at, form.size(), listing);
  }
  return text;
}

class Writer {
 public:
  Writer(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options)
      : lesson_(*lesson),
        options_(options),
        language_(lesson->only_language.value_or(options.language)),
        numbers_(options.chapters),
        key_(course::progress_key(lesson->id, lesson->file)),
        checkpoint_(course::parse_question_address(lesson->file)),
        script_(course::compile_script(lesson)) {
    for (size_t step = 0; step < script_.steps.size(); ++step) {
      if (script_.steps[step].beat.predict) questions_.push_back(step);
    }
  }

  std::vector<Content> pages() const {
    std::vector<Content> pages;
    for (size_t question = 0; question < questions_.size(); ++question)
      pages.push_back(question_page(question));
    if (pages.empty()) {
      pages.push_back(page_at(0, script_.steps.size() - 1));
      add_programs(pages.back(), 0, script_.steps.size() - 1);
    }
    add_prerequisites(pages.front());
    if (!checkpoint_) pages.push_back(summary_page());
    return pages;
  }

  std::vector<Part> answers() const {
    std::vector<Part> parts;
    for (size_t question = 0; question < questions_.size(); ++question) {
      const ScriptStep& step = script_.steps[questions_[question]];
      Part part = {question == 0 ? label_of(key_) + "  " + in(lesson_.title) : "", {}};
      const std::string number = checkpoint_ ? "" : "<b>" + say("handout.prediction", question + 1) + "</b>  ";
      part.paragraphs.push_back({.markup = number + escaped(in(step.beat.predict->ask)), .above = 0.4f});
      for (const Paragraph& option : options_of(step, true)) {
        if (option.mark == Mark::kTicked) part.paragraphs.push_back(option);
      }
      for (const Paragraph& paragraph : explanation(step)) part.paragraphs.push_back(paragraph);
      parts.push_back(std::move(part));
    }
    return parts;
  }

 private:
  template <class... Arguments>
  std::string say(i18n::Key key, const Arguments&... arguments) const {
    return i18n::tr(language_, key, arguments...);
  }
  std::string printed(const std::string& text) const { return numbers_.replace_ids(without_code_tab(text, language_)); }
  std::string in(const scenario::Text& text) const { return printed(text.in(language_)); }

  /// "6.1" for a lesson of the course, otherwise its id.
  std::string label_of(const std::string& key) const {
    const std::string number = numbers_.of(key);
    return number.empty() ? key.substr(0, key.find('@')) : number;
  }

  /// A page follows the previous question, but skips the rest of its run if this question is in a later run.
  size_t first_step_for(size_t question) const {
    if (question == 0) return 0;
    size_t step = questions_[question - 1];
    const size_t previous = script_.steps[step].run;
    if (previous == script_.steps[questions_[question]].run) return step + 1;
    while (script_.steps[step].run == previous) ++step;
    return step;
  }

  Content question_page(size_t question) const {
    const size_t first = first_step_for(question);
    const size_t last = questions_[question];
    const ScriptStep& step = script_.steps[last];
    Content page = page_at(first, last);
    Part part = {checkpoint_
                     ? say("course.checkpoint.position", checkpoint_->index + 1, course::kQuestionsPerCheckpoint)
                     : say("handout.prediction_of", question + 1, questions_.size()),
                 options_of(step, options_.answers)};
    part.paragraphs.insert(part.paragraphs.begin(), {.markup = "<b>" + escaped(in(step.beat.predict->ask)) + "</b>"});
    if (!options_.answers)
      part.paragraphs.push_back({.markup = say("handout.reason"), .above = 0.5f, .answered = true});
    page.parts.push_back(std::move(part));
    if (options_.answers) page.parts.push_back({"", explanation(step)});
    if (lesson_.review && step.run == 0) {
      page.parts.push_back(reviewed_code(*lesson_.review));
    } else {
      add_programs(page, first, last);
    }
    return page;
  }

  /// The line below the title. A checkpoint's seed selects the same questions in `present`.
  std::string note() const {
    const std::string member = checkpoint_ ? course::checkpoint_chapter_named(checkpoint_->chapter).value() : key_;
    const course::Chapter* chapter = course::find_chapter(options_.chapters, member);
    const std::string minutes = "  ·  " + say("handout.minutes", lesson_.minutes);
    if (chapter == nullptr) return in(course::group_title(lesson_.group)) + minutes;
    const std::string title = say("gui.chapter_title", chapter->number, in(chapter->title));
    return checkpoint_ ? say("course.checkpoint.heading", title, checkpoint_->seed)
                       : title + "  ·  " + lesson_.id + minutes;
  }

  /// The objectives, the results and the summary answer the questions, so they have a page of their own.
  Content summary_page() const {
    Content page = head();
    page.has_picture = false;
    for (const scenario::Text& objective : lesson_.objectives)
      page.aims.push_back({.markup = escaped(in(objective)), .mark = Mark::kBullet});
    page.parts = {results(), {say("handout.summary"), prose_of(in(lesson_.summary))}};
    return page;
  }

  Content head() const {
    Content page;
    page.id = label_of(key_);
    page.title = in(lesson_.title);
    page.note = note();
    page.name = say(options_.answers ? "handout.with_answers" : "handout.name");
    page.writes_name = !options_.answers;
    return page;
  }

  /// The head, the narration of these steps, and the picture of the last one.
  Content page_at(size_t first, size_t last) const {
    const ScriptStep& step = script_.steps[last];
    Content page = head();
    page.story = story(first, last);
    page.has_picture = !lesson_.review || step.run != 0;
    page.run = script_.runs[step.run].trace;
    page.moment = options_.answers && step.answer ? step.answer->at : step.at;
    page.hidden = scene::hidden_parts(step.beat.stage_hide);
    page.focus = page.moment == step.at ? step.beat.focus : "";
    if (page.has_picture && storyboard::is_directed(lesson_)) {
      const storyboard::Board board(lesson_, script_, language_);
      for (size_t stop = 0; stop < script_.stops.size(); ++stop) {
        const course::ScriptStop& one = script_.stops[stop];
        if (options_.answers && step.answer ? one.verdict != last : !one.narrates || one.step != last) continue;
        page.shown = board.shown(stop, false);
        page.moment = one.at;
        page.caption = board.motion(stop).caption();
      }
      return page;
    }
    page.caption = say("handout.at_start");
    if (page.moment != trace::kNoEvent) {
      const trace::Event event = page.run.event(page.moment);
      page.caption = trace::time_text(event.time_us) + "   " + scene::visible_sentence(event, page.hidden, language_);
    }
    return page;
  }

  void add_prerequisites(Content& page) const {
    if (lesson_.builds_on.empty()) return;
    std::string earlier;
    for (const std::string& id : lesson_.builds_on) {
      const auto title = options_.titles.find(id);
      earlier.append(earlier.empty() ? "" : "  ·  ").append(label_of(id));
      if (title != options_.titles.end()) earlier.append(" ").append(escaped(in(title->second)));
    }
    page.aims.push_back({.markup = "<b>" + say("handout.prerequisites") + "</b>" + earlier, .mark = Mark::kBullet});
  }

  /// Each paragraph is a part, so that the columns can break after it. A segment's title heads its steps.
  std::vector<Part> story(size_t first, size_t last) const {
    std::vector<Part> parts;
    for (size_t i = first; i <= last; ++i) {
      const ScriptStep& step = script_.steps[i];
      const bool titled = i == first || step.run != script_.steps[i - 1].run;
      std::string heading = titled ? in(script_.runs[step.run].title) : "";
      for (const Paragraph& paragraph : prose_of(in(step.beat.text)))
        parts.push_back({std::exchange(heading, ""), {paragraph}});
    }
    return parts;
  }

  std::vector<Paragraph> options_of(const ScriptStep& step, bool ticks) const {
    std::vector<Paragraph> options;
    for (const size_t index : course::option_order(*step.beat.predict, course::kPresentedSeed)) {
      const bool right = ticks && step.right == index;
      const std::string text = escaped(in(step.beat.predict->options[index].text));
      options.push_back({.markup = right ? "<b>" + text + "</b>" : text,
                         .mark = right ? Mark::kTicked : Mark::kBox,
                         .number = static_cast<int32_t>(options.size() + 1),
                         .above = 0.3f});
    }
    return options;
  }

  std::vector<Paragraph> explanation(const ScriptStep& step) const {
    return prose_of(printed(course::feedback(*step.beat.predict, step.right, language_ == Language::kZh)));
  }

  /// Whether the question or its step names the client, or an earlier step on the page points to its program.
  bool refers_to(const std::string& client, size_t first, size_t last) const {
    const course::Beat& asking = script_.steps[last].beat;
    if (!asking.predict) return false;
    if (names_id(asking.text, client) || names_id(asking.predict->ask, client)) return true;
    for (const course::Option& option : asking.predict->options) {
      if (names_id(option.text, client)) return true;
    }
    for (size_t i = first; i < last; ++i) {
      const std::string& text = script_.steps[i].beat.text.in(language_);
      if (without_code_tab(text, language_) != text && names_id({text, text}, client)) return true;
    }
    return false;
  }

  /// Clients with the same program share its listing. If the question names no client, the first one's is printed.
  void add_programs(Content& page, size_t first, size_t last) const {
    if (page.shown) return;  // A step's own picture has the code that its question needs.
    const scenario::Scenario& played = page.run.header().scenario;
    std::vector<std::pair<std::string, recipes::Listing>> programs;
    const auto add = [&](const scenario::ClientSpec& client) {
      const recipes::Listing listing = recipes::listing(scenario::recipe_of(played, client));
      const auto same = std::find_if(programs.begin(), programs.end(),
                                     [&](const auto& program) { return program.second == listing; });
      if (same == programs.end()) return static_cast<void>(programs.emplace_back(client.id, listing));
      same->first = say("handout.client_list", same->first, client.id);
    };
    for (const scenario::ClientSpec& client : played.clients) {
      if (refers_to(client.id, first, last)) add(client);
    }
    if (programs.empty()) add(played.clients.front());
    for (const auto& [clients, listing] : programs) {
      Part part = {say("handout.program", clients), {}};
      for (const recipes::ListingLine& line : listing) {
        part.paragraphs.push_back(
            {.markup = escaped(line.pseudo), .mark = Mark::kNumber, .number = line.number, .code = true, .above = 0});
      }
      page.parts.push_back(std::move(part));
    }
  }

  Part reviewed_code(const course::Review& review) const {
    Part part = {say("review.listing"), {}};
    int32_t number = 0;
    for (const std::string& line : review.code)
      part.paragraphs.push_back(
          {.markup = escaped(line), .mark = Mark::kNumber, .number = ++number, .code = true, .above = 0});
    return part;
  }

  /// The route's comparison, or else the claims about the lesson's own run.
  Part results() const {
    Part part = {say("handout.what_run_shows"), {}};
    for (const course::ScriptSide& side : script_.comparison) {
      part.paragraphs.push_back(
          {.markup = "<b>" + escaped(in(script_.runs[side.run].title)) + "</b>\n" + escaped(in(side.outcome)),
           .mark = Mark::kHolds});
    }
    if (!part.paragraphs.empty()) return part;
    for (const course::Claim& claim : lesson_.claims)
      part.paragraphs.push_back({.markup = escaped(in(claim.text)), .mark = Mark::kHolds});
    return part;
  }

  const Lesson& lesson_;
  const HandoutOptions& options_;
  Language language_;
  course::LessonNumbers numbers_;
  std::string key_;  // differs from the id in a user's lesson that reuses a built-in one
  std::optional<course::QuestionAddress> checkpoint_;
  course::Script script_;
  std::vector<size_t> questions_;  // the steps that ask
};

}  // namespace

bool names_id(const scenario::Text& text, const std::string& id) {
  const std::string words = " " + text.en + " " + text.zh + " ";
  for (size_t at = words.find(id, 1); at != std::string::npos; at = words.find(id, at + 1)) {
    if (!course::is_word_letter(words[at - 1]) && !course::is_word_letter(words[at + id.size()])) return true;
  }
  return false;
}

std::vector<Content> pages_of(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options) {
  return Writer(lesson, options).pages();
}

std::vector<Part> answers_of(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options) {
  return Writer(lesson, options).answers();
}

Content content_of(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options) {
  return pages_of(lesson, options).front();
}

}  // namespace lockstep::picture
