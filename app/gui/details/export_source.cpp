#include "gui/details/export_source.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "course/lecture/excerpt.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/player/places.h"
#include "gui/player/side_by_side/run_pair.h"
#include "gui/teaching/jobs/title_in_file_name.h"
#include "i18n/messages.h"
#include "storyboard/choices.h"
#include "storyboard/incident.h"

namespace lockstep::gui {
namespace {

/// A simulated run is played to its end. Any other is what has happened so far.
trace::Trace whole_run(Tape& tape) { return tape.run() != nullptr ? tape.run()->whole() : tape.whole(0); }

/// A lesson's run up to the stop on screen, and the outcome that is open there, if any.
struct ShownStops {
  std::shared_ptr<const course::Lesson> lesson;
  course::Script script;
  size_t stop = 0;
  size_t number = 0;  ///< of that stop's step, as the window counts it
  std::shared_ptr<const storyboard::PlayedOption> tried = {};
  i18n::Language language = i18n::Language::kEn;

  storyboard::AtStep outcome_place() const {
    storyboard::AtStep place = storyboard::place_of(*lesson, script, stop);
    place.tried = tried;
    return place;
  }

  /// The index after the last stop is the outcome's.
  std::string label(size_t index) const {
    if (index > stop) return storyboard::option_label(outcome_place(), language);
    const course::ScriptStop& named = script.stops[index];
    const size_t shown_number = number + named.step - script.stops[stop].step;
    const std::string& headline = script.steps[named.step].beat.headline.in(language);
    const std::string name = std::to_string(shown_number) + (headline.empty() ? "" : "  " + headline);
    return named.narrates ? name : i18n::tr(language, "gui.take_result", name);
  }

  std::vector<storyboard::Clip> clips(std::optional<StepRange> range) const {
    if (!range) return storyboard::stop_clips(*lesson, script, 0, script.stops.size() - 1, language);
    const size_t first = std::min(range->first, stop);
    std::vector<storyboard::Clip> played =
        storyboard::stop_clips(*lesson, script, first, std::min(range->last, stop), language);
    if (range->first > stop && !played.empty()) {  // The outcome starts from the stop's picture.
      played.erase(played.begin(), played.end() - 1);
      played.front().motion = {};
    }
    if (range->last > stop) played.push_back(storyboard::outcome_clip(outcome_place(), language));
    return played;
  }
};

/// nullopt unless the window shows a lesson's stop that has a picture.
std::optional<ShownStops> shown_stops(Document& document, const View& view) {
  const bool shows_step = document.has_steps() && view.screen.shows_stop() && !view.screen.is_free();
  if (!shows_step || view.screen.picture == screen::Picture::kListing) return std::nullopt;
  const storyboard::AtStep place = screen::step_place(document, view);
  const course::StepPlace step = shown_place(document);
  const auto lesson = std::make_shared<const course::Lesson>(*document.lesson());
  course::Script script = course::compile_run(lesson, step, whole_run(document.tape()));
  for (size_t stop = 0; stop < script.stops.size(); ++stop) {
    const course::ScriptStop& one = script.stops[stop];
    if (script.steps[one.step].place.step == step.step && one.narrates == place.narrates)
      return ShownStops{lesson, std::move(script), stop, place.number, place.tried, view.language};
  }
  return std::nullopt;
}

ExportSource source_of_lesson(const std::shared_ptr<const ShownStops>& shown) {
  const course::Script& script = shown->script;
  ExportSource source = {{shown, &script.runs.front().trace}};
  for (size_t stop = 0; stop <= shown->stop; ++stop) {
    const int64_t at = script.stops[stop].at;
    const std::shared_ptr<const trace::Trace> run = {shown,
                                                     &script.runs[script.steps[script.stops[stop].step].run].trace};
    const bool starts_run = stop == 0 || source.steps.back().run != run;
    source.steps.push_back({run, {starts_run ? 0 : script.stops[stop - 1].at + 1, at}});
  }
  if (shown->tried) {
    const script::Branch& branch = shown->tried->branch;
    source.steps.push_back({{shown->tried, &branch.run}, {branch.from + 1, branch.end()}});
  } else if (script.stops[shown->stop].narrates) {
    source.step_id = script.steps[script.stops[shown->stop].step].beat.id;
  }
  source.current = source.steps.size() - 1;
  source.suggested = {0, source.current};
  source.label = [shown](size_t step) { return shown->label(step); };
  source.clips = [shown](std::optional<StepRange> range) { return shown->clips(range); };
  return source;
}

/// A run without a script, and its marks.
struct LoggedRun {
  LoggedRun(trace::Trace played, bool has_ended) : run(std::move(played)), log(run, has_ended) {}

  const trace::Trace run;
  const storyboard::RunLog log;
};

/// The sandbox's clients would go on for a quarter of an hour, so its run ends after what has been played and its effects.
std::shared_ptr<const LoggedRun> logged_run(Workspace& workspace) {
  Tape& tape = workspace.document->tape();
  const bool is_simulated = workspace.document->world() == World::kSimulated;
  auto whole = std::make_shared<const LoggedRun>(whole_run(tape), is_simulated || tape.ended());
  const bool loops =
      is_simulated && workspace.models.get<SandboxStatus>().shown && !storyboard::repetitions_in(whole->log).empty();
  const int64_t last = std::max(tape.trace().size() - 1, storyboard::incident_in(whole->log).last);
  if (!loops || last + 1 >= whole->run.size()) return whole;
  trace::Trace shortened = whole->run;
  shortened.truncate(last);
  return std::make_shared<const LoggedRun>(std::move(shortened), false);
}

/// The events of a zoomed timeline.
trace::Span zoomed_span(const trace::Trace& run, const TimeRange& range) {
  const int64_t last = run.index_at(range.to_us);
  return {range.from_us <= 0 ? 0 : std::min(run.index_at(range.from_us - 1) + 1, last), last};
}

/// Its steps end at the marks up to event `last`, and at both ends of `wanted`, which is suggested.
ExportSource source_of_log(const std::shared_ptr<const LoggedRun>& logged, trace::Span wanted, int64_t position,
                           int64_t last, i18n::Language language) {
  const storyboard::RunLog& log = logged->log;
  std::set<int64_t> ends = {wanted.last, last};
  if (wanted.first > 0) ends.insert(wanted.first - 1);
  for (const storyboard::Mark& mark : log.marks(last)) ends.insert(mark.event);

  ExportSource source = {{logged, &logged->run}};
  std::vector<trace::Span> spans;
  for (const int64_t end : ends) {
    const trace::Span span = {spans.empty() ? 0 : spans.back().last + 1, end};
    if (end <= position) source.current = spans.size();
    if (span.first <= wanted.first) source.suggested.first = spans.size();
    if (end <= wanted.last) source.suggested.last = spans.size();
    spans.push_back(span);
    source.steps.push_back({source.run, span});
  }
  source.suggested.first = std::min(source.suggested.first, source.suggested.last);
  source.label = [logged, spans, language](size_t step) {
    const int64_t at = spans[step].last;
    const std::span<const storyboard::Mark> marks = logged->log.marks(at);
    const std::string time = storyboard::clock_text(logged->run, at < 0 ? 0 : logged->run.time_at(at), language);
    if (!marks.empty() && marks.back().event == at) return time + "  " + caption_at(logged->log, at, language);
    return at + 1 == logged->run.size() ? time + "  " + i18n::tr(language, "gui.take_end") : time;
  };
  source.clips = [logged, spans, language](std::optional<StepRange> range) {
    const trace::Span span = range ? trace::Span{spans[range->first].first, spans[range->last].last} : trace::Span();
    return storyboard::run_clips(logged->log, span, language);
  };
  return source;
}

/// While a lesson's question is open, the later marks would answer it.
ExportSource source_of_run(Workspace& workspace) {
  const std::shared_ptr<const LoggedRun> logged = logged_run(workspace);
  const View& view = workspace.view;
  const Document& document = *workspace.document;
  const int64_t position = document.tape().position();
  const bool asks = document.has_steps() && screen::has_script(document, view) && document.has_open_question();
  const int64_t last = asks ? position : logged->run.size() - 1;
  const trace::Span span = view.range.all ? storyboard::incident_in(logged->log) : zoomed_span(logged->run, view.range);
  return source_of_log(logged, {span.first > last ? 0 : span.first, std::min(span.last, last)}, position, last,
                       view.language);
}

/// The events of `other` during that span of `run`.
trace::Span simultaneous_span(const trace::Trace& run, trace::Span span, const trace::Trace& other) {
  return {
      span.first <= 0 ? 0 : other.index_at(run.time_at(span.first - 1)) + 1,
      span.last + 1 >= run.size() ? other.size() - 1 : other.index_at(run.time_at(std::max<int64_t>(span.last, 0)))};
}

/// The steps are the upper run's. An animation plays the same time of both runs, one after the other.
ExportSource source_of_pair(const RunPair& pair, i18n::Language language) {
  const RunToCompare& first = pair.run(0).source();
  const RunToCompare& second = pair.run(1).source();
  const auto upper = std::make_shared<const LoggedRun>(first.run, first.has_ended);
  const auto lower = std::make_shared<const LoggedRun>(second.run, second.has_ended);
  ExportSource source = source_of_log(upper, storyboard::incident_in(upper->log), upper->run.index_at(pair.now_us()),
                                      upper->run.size() - 1, language);
  const std::array<std::string, 2> titles = {first.title.in(language), second.title.in(language)};
  source.clips = [alone = source, lower, titles, language](std::optional<StepRange> range) {
    std::vector<storyboard::Clip> clips = alone.clips(range);
    for (storyboard::Clip& clip : clips) clip.title = titles[0];
    const trace::Span span = range ? simultaneous_span(*alone.run, alone.span_of(*range), lower->run) : trace::Span();
    for (storyboard::Clip& clip : storyboard::run_clips(lower->log, span, language)) {
      clip.title = titles[1];
      clips.push_back(std::move(clip));
    }
    return clips;
  };
  return source;
}

}  // namespace

ExportSource export_source(Workspace& workspace) {
  if (const RunPair* pair = workspace.models.get<PairState>().pair.get())
    return source_of_pair(*pair, workspace.view.language);
  if (std::optional<ShownStops> shown = shown_stops(*workspace.document, workspace.view))
    return source_of_lesson(std::make_shared<const ShownStops>(std::move(*shown)));
  return source_of_run(workspace);
}

scenario::Result<ExportSource> export_source(const cmd::ExportScene& scene, i18n::Language language) {
  course::Script script = course::compile_script(scene.lesson);
  if (script.problem) return *script.problem;
  if (script.stops.empty()) return scenario::Problem{scene.lesson->file, "", i18n::diagnostic("gui.take_no_picture")};
  const size_t last = script.stops.size() - 1;
  const size_t first_number = scene.first_number - (script.steps.front().beat.id == lecture::kSituationId ? 1 : 0);
  const size_t last_number = first_number + script.stops[last].step;
  ExportSource source = source_of_lesson(
      std::make_shared<const ShownStops>(ShownStops{scene.lesson, std::move(script), last, last_number, {}, language}));
  source.scene_name = "lockstep-" + title_in_file_name(scene.lesson->title.in(language));
  return source;
}

std::optional<StepRange> ExportState::steps() const {
  if (!source || range == cmd::ExportRange::kWholeRun) return std::nullopt;
  return range == cmd::ExportRange::kSteps ? selected : StepRange{source->current, source->current};
}

}  // namespace lockstep::gui
