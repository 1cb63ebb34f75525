#include "export/handout_content.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <sstream>
#include <utility>

#include "base/html.h"
#include "course/assessment/checkpoint_edition.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "course/lecture/step_numbers.h"
#include "course/lesson/letters.h"
#include "course/lesson/prose.h"
#include "course/lesson/script.h"
#include "export/typesetting.h"
#include "i18n/messages.h"
#include "storyboard/describe.h"
#include "storyboard/shown.h"

namespace lockstep::picture {
namespace {

using course::Lesson;
using course::ScriptStep;
using storyboard::Stop;
using trace::Language;

/// As Pango's markup, which is XML.
std::string escaped(const std::string& text) { return base::Html(text).markup(); }

std::vector<Paragraph> prose_of(const std::string& markdown) {
  std::vector<Paragraph> paragraphs;
  for (const course::Paragraph& read : course::paragraphs_of(markdown)) {
    Paragraph paragraph = {.markup = markup_of(read)};
    if (read.depth > 0) paragraph.mark = Mark::kBullet;
    if (std::from_chars(read.marker.data(), read.marker.data() + read.marker.size(), paragraph.number).ec == std::errc())
      paragraph.mark = Mark::kListNumber;
    paragraphs.push_back(std::move(paragraph));
  }
  return paragraphs;
}

Paragraph code_line(const std::string& text, int32_t number) {
  return {.markup = escaped(text), .mark = Mark::kNumber, .number = number, .code = true, .above = 0};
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
    for (size_t index = 0; index < script_.stops.size(); ++index) {
      const course::ScriptStop& stop = script_.stops[index];
      stops_.push_back(described(storyboard::place_of(lesson_, script_, index)));
      if (stop.narrates) told_at_[stop.step] = index;
      if (stop.verdict) judged_at_[*stop.verdict] = index;
      if (stops_.back().question) questions_.push_back(stop.step);
    }
  }

  std::vector<Content> pages() const {
    std::vector<Content> pages;
    for (size_t question = 0; question < questions_.size(); ++question) pages.push_back(question_page(question));
    if (pages.empty()) {
      pages.push_back(page_at(0, script_.steps.size() - 1));
      add_programs(pages.back(), 0, script_.steps.size() - 1);
    }
    if (!is_lectured()) add_prerequisites(pages.front());
    if (!checkpoint_ && !lesson_.summary.en.empty()) pages.push_back(summary_page());
    return pages;
  }

  std::vector<Part> answers() const {
    std::vector<Part> parts;
    for (size_t question = 0; question < questions_.size(); ++question) {
      const storyboard::Outcome outcome = outcome_of(questions_[question]);
      Part part = {question == 0 ? label_of(key_) + "  " + in(lesson_.title) : "", {}};
      const std::string number = checkpoint_ ? "" : "<b>" + say("handout.prediction", number_of(question)) + "</b>  ";
      part.paragraphs.push_back({.markup = number + escaped(printed(outcome.question.ask)), .above = 0.4f});
      for (const Paragraph& option : options_of(outcome.question, true)) {
        if (option.mark == Mark::kTicked) part.paragraphs.push_back(option);
      }
      for (const Paragraph& paragraph : prose_of(printed(outcome.why))) part.paragraphs.push_back(paragraph);
      parts.push_back(std::move(part));
    }
    return parts;
  }

  std::vector<Part> answer_boxes() const {
    std::vector<Part> parts;
    const size_t skipped = lecture::skipped_steps(lesson_.file);
    for (size_t question = 0; question < questions_.size(); ++question) {
      const size_t step = questions_[question];
      Part part = {question_heading(question), options_of(outcome_of(step).question, false)};
      for (Paragraph& option : part.paragraphs) option.markup.clear();
      const std::string place = checkpoint_ ? note() : say("handout.asked_at", label_of(key_), skipped + step + 1);
      part.paragraphs.insert(part.paragraphs.begin(), {.markup = escaped(place)});
      part.paragraphs.push_back(reason_lines());
      parts.push_back(std::move(part));
    }
    return parts;
  }

  size_t lecture_question_count() const { return is_lectured() && !checkpoint_ ? questions_.size() : 0; }

 private:
  template <class... Arguments>
  std::string say(i18n::Key key, const Arguments&... arguments) const {
    return i18n::tr(language_, key, arguments...);
  }
  std::string printed(const std::string& text) const { return numbers_.replace_ids(without_code_tab(text, language_)); }
  std::string in(const scenario::Text& text) const { return printed(text.in(language_)); }

  bool is_lectured() const { return options_.lectured.contains(lesson_.file); }
  size_t number_of(size_t question) const { return (is_lectured() ? options_.questions_before : 0) + question + 1; }
  size_t last_number() const { return std::max(is_lectured() ? options_.lecture_questions : 0, questions_.size()); }

  Stop described(const storyboard::Place& place) const {
    return storyboard::describe(
        place, {.language = language_, .audience = storyboard::Audience::kPaper, .has_teacher = is_lectured()});
  }
  const Stop& told(size_t step) const { return stops_[told_at_.at(step)]; }
  /// Has only the question if the run never answers it.
  storyboard::Outcome outcome_of(size_t step) const {
    if (!judged_at_.contains(step)) return {{}, *told(step).question};
    return *stops_[judged_at_.at(step)].outcome;
  }

  /// "6.1" for a lesson of the course, otherwise its id.
  std::string label_of(const std::string& key) const {
    const std::string number = numbers_.of(key);
    return number.empty() ? key.substr(0, key.find('@')) : number;
  }

  /// A page follows the previous question, but skips the rest of its run if this question is in a later run.
  size_t first_step_for(size_t question) const {
    if (is_lectured()) return questions_[question];
    if (question == 0) return 0;
    size_t step = questions_[question - 1];
    const size_t previous = script_.steps[step].run;
    if (previous == script_.steps[questions_[question]].run) return step + 1;
    while (script_.steps[step].run == previous) ++step;
    return step;
  }

  std::string question_heading(size_t question) const {
    if (checkpoint_) return told(questions_[question]).position;
    return say("handout.prediction_of", number_of(question), last_number());
  }

  Content question_page(size_t question) const {
    const size_t first = first_step_for(question);
    const size_t last = questions_[question];
    const storyboard::Outcome outcome = outcome_of(last);
    Part part = {question_heading(question), options_of(outcome.question, options_.answers)};
    Content page = page_at(first, last);
    part.paragraphs.insert(part.paragraphs.begin(), {.markup = "<b>" + escaped(printed(outcome.question.ask)) + "</b>"});
    if (is_lectured()) std::swap(page.parts, page.story);  // The premise and the reason are beside the question.
    Part& with_reason = page.parts.empty() ? part : page.parts.back();
    if (!options_.answers) with_reason.paragraphs.push_back(reason_lines());
    page.parts.push_back(std::move(part));
    if (options_.answers) page.parts.push_back({"", prose_of(printed(outcome.why))});
    if (told(last).listing) {
      page.parts.push_back(reviewed_code(*told(last).listing));
    } else {
      add_programs(page, first, last);
    }
    return page;
  }

  Paragraph reason_lines() const { return {.markup = say("handout.reason"), .above = 0.5f, .answered = true}; }

  /// The line below the title. A checkpoint's seed selects the same questions in `present`.
  std::string note() const {
    const course::ChapterEdition named = course::split_edition(checkpoint_ ? checkpoint_->chapter : "");
    const std::string member = checkpoint_ ? named.chapter : key_;
    const course::Chapter* chapter = course::find_chapter(options_.chapters, member);
    const std::string minutes = lesson_.minutes > 0 ? "  ·  " + say("handout.minutes", lesson_.minutes) : "";
    if (chapter == nullptr) return in(course::group_title(lesson_.group)) + minutes;
    const std::string title = say("gui.chapter_title", chapter->number, in(chapter->title));
    if (!checkpoint_ && is_lectured()) return title;
    if (!checkpoint_) return title + "  ·  " + lesson_.id + minutes;
    const std::string paper = named.edition.empty() ? title : say("handout.edition", title, named.edition);
    return say("course.checkpoint.heading", paper, checkpoint_->seed);
  }

  /// The objectives, the results and the summary answer the questions, so they have a page of their own.
  /// Claims are never printed: they hold for one run, and on paper they would read as general truths. Neither are the
  /// results in a lecture, whose handout does not describe the runs.
  Content summary_page() const {
    Content page = head();
    page.has_picture = false;
    for (const scenario::Text& objective : lesson_.objectives)
      page.aims.push_back({.markup = escaped(in(objective)), .mark = Mark::kBullet});
    if (script_.comparison.size() == 2 && !is_lectured()) page.parts.push_back(results());
    page.parts.push_back({say("handout.summary"), prose_of(in(lesson_.summary))});
    if (in(lesson_.conditions).empty()) return page;
    std::vector<Paragraph>& recap = page.parts.back().paragraphs;
    recap.push_back({.markup = "<b>" + escaped(say("recap.conditions")) + "</b>", .above = 0.5f});
    for (Paragraph& paragraph : prose_of(in(lesson_.conditions))) recap.push_back(std::move(paragraph));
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
    page.has_picture = !told(last).figures.empty();
    page.run = script_.runs[step.run].trace;
    if (!page.has_picture) return page;
    const size_t stop = options_.answers && judged_at_.contains(last) ? judged_at_.at(last) : told_at_.at(last);
    const storyboard::StopPicture still = stops_[stop].figures.front().still();
    page.moment = script_.stops[stop].at;
    page.shown = still.shown;
    page.caption = still.caption;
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

  /// A slide may have only a headline, for the teacher to explain. Paper then needs the lesson's own text.
  std::string narration(size_t step) const {
    if (!told(step).text.empty() || told(step).question) return told(step).text;
    const storyboard::Reader alone = {.language = language_, .audience = storyboard::Audience::kPaper};
    return storyboard::describe(storyboard::place_of(lesson_, script_, told_at_.at(step)), alone).text;
  }

  /// Each paragraph is a part, so that the columns can break after it. A segment's title heads its steps.
  std::vector<Part> story(size_t first, size_t last) const {
    std::vector<Part> parts;
    for (size_t i = first; i <= last; ++i) {
      const ScriptStep& step = script_.steps[i];
      const bool titled = i == first || step.run != script_.steps[i - 1].run;
      std::string heading = titled ? in(script_.runs[step.run].title) : "";
      if (!told(i).headline.empty()) heading = printed(told(i).headline);
      for (const Paragraph& paragraph : prose_of(printed(narration(i))))
        parts.push_back({std::exchange(heading, ""), {paragraph}});
      if (!heading.empty()) parts.push_back({heading, {}});
    }
    return parts;
  }

  std::vector<Paragraph> options_of(const storyboard::Question& question, bool ticks) const {
    std::vector<Paragraph> options;
    for (const storyboard::Option& option : question.options) {
      const bool right = ticks && option.state == storyboard::OptionState::kRight;
      const std::string text = escaped(printed(option.text));
      options.push_back({.markup = right ? "<b>" + text + "</b>" : text,
                         .mark = right ? Mark::kTicked : Mark::kBox,
                         .number = static_cast<int32_t>(options.size() + 1),
                         .above = 0.3f});
    }
    return options;
  }

  /// Whether the question or its step names the client, or an earlier step on the page points to its program.
  bool refers_to(const std::string& client, size_t first, size_t last) const {
    const Stop& asking = told(last);
    if (!asking.question) return false;
    std::string words = asking.text + " " + asking.question->ask;
    for (const storyboard::Option& option : asking.question->options) words += " " + option.text;
    for (size_t i = first; i < last; ++i) {
      if (without_code_tab(told(i).text, language_) != told(i).text) words += " " + told(i).text;
    }
    return names_id({words, words}, client);
  }

  /// Clients with the same program share its listing. If the question names no client, the first one's is printed.
  void add_programs(Content& page, size_t first, size_t last) const {
    if (storyboard::is_directed(lesson_)) return;  // A step's own picture has the code that its question needs.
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
      for (const recipes::ListingLine& line : listing) part.paragraphs.push_back(code_line(line.pseudo, line.number));
      page.parts.push_back(std::move(part));
    }
  }

  Part reviewed_code(const storyboard::Listing& listing) const {
    Part part = {say("review.listing"), {}};
    for (const course::ListingLine& line : listing.lines)
      part.paragraphs.push_back(code_line(line.text, static_cast<int32_t>(line.number)));
    return part;
  }

  /// The route's comparison.
  Part results() const {
    Part part = {say("handout.what_run_shows"), {}};
    for (const storyboard::Figure& side : described(storyboard::comparison_of(lesson_, script_)).figures) {
      const std::string title = "<b>" + escaped(printed(side.title)) + "</b>\n";
      part.paragraphs.push_back({.markup = title + escaped(printed(side.conclusion)), .mark = Mark::kHolds});
    }
    return part;
  }

  const Lesson& lesson_;
  const HandoutOptions& options_;
  Language language_;
  course::LessonNumbers numbers_;
  std::string key_;  // differs from the id in a user's lesson that reuses a built-in one
  std::optional<course::QuestionAddress> checkpoint_;
  course::Script script_;
  std::vector<Stop> stops_;
  std::map<size_t, size_t> told_at_;    // the stop that narrates each step
  std::map<size_t, size_t> judged_at_;  // the stop that judges its question
  std::vector<size_t> questions_;       // the steps that ask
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

std::vector<Part> answer_boxes_of(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options) {
  return Writer(lesson, options).answer_boxes();
}

std::vector<Part> text_slides_of(const HandoutOptions& options, size_t lessons_before) {
  constexpr size_t kUnbrokenParagraphs = 7;  // A slide with no more of them stays in one column.
  const course::LessonNumbers numbers(options.chapters);
  std::vector<Part> parts;
  for (const HandoutSlide& slide : options.lecture_slides) {
    if (slide.lessons_before != lessons_before) continue;
    std::string heading = slide.title.in(options.language);
    const std::vector<Paragraph> paragraphs = prose_of(numbers.replace_ids(slide.text.in(options.language)));
    for (size_t index = 0; index < paragraphs.size(); ++index) {
      if (index % kUnbrokenParagraphs == 0) parts.push_back({std::exchange(heading, ""), {}});
      parts.back().paragraphs.push_back(paragraphs[index]);
    }
  }
  return parts;
}

size_t lecture_question_count(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options) {
  return options.lectured.contains(lesson->file) ? Writer(lesson, options).lecture_question_count() : 0;
}

Content content_of(const std::shared_ptr<const Lesson>& lesson, const HandoutOptions& options) {
  return pages_of(lesson, options).front();
}

}  // namespace lockstep::picture
