// What a lesson step shows, and what the learner does in it. See docs/directing-lessons.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenario/condition.h"
#include "scenario/scenario.h"

namespace lockstep::script {

using scenario::Text;

struct Direction;

/// In a `show` list, it adds the czxid to each node from which a shown token comes.
inline constexpr const char* kCzxidsPointer = "/czxids";

/// What an option can lead to. Its branch holds at the first event after which an outcome's conditions are true.
struct ChoiceOutcome {
  std::vector<scenario::Condition> when;
  Text label;  ///< with {/pointer} placeholders, as `text`
  Text text;
  bool harms = false;
  bool at_end = false;                            ///< the conditions are tested only at the end of the branch
  std::shared_ptr<const Direction> picture = {};  ///< nullptr in an automatic outcome
  std::vector<std::string> accepts = {};          ///< the names of the harms that do not make it harmful
  std::vector<std::string> covers = {};           ///< the ids of the next steps, which would only repeat it
  bool happens = false;                           ///< its option is wrong, but the system would really do this

  bool operator==(const ChoiceOutcome& other) const;
};

/// An option of an act or a pick.
struct Choice {
  Text label;
  std::string on;           ///< the thing that has its button; empty: it is only listed beside the picture
  std::string action = {};  ///< what is done at the step
  TimeUs span_us = 0;       ///< how long its run is shown, at most
  bool live = false;        ///< on real servers, the run waits for this button
  std::vector<std::string> more_actions = {};
  bool keeps_script = false;                       ///< the scenario's remaining faults follow the actions
  std::optional<scenario::Scenario> patched = {};  ///< replaces the step's scenario
  std::vector<scenario::Condition> from = {};      ///< where a new run is shown from; empty: the step's time
  std::vector<ChoiceOutcome> outcomes = {};
  std::optional<ChoiceOutcome> explanation = {};  ///< of an option that cannot be simulated
  std::string id = {};                            ///< unique in its turn; saved files name the option by it

  /// Whether it leaves the lesson's own run.
  bool branches() const { return !action.empty() || patched; }
  /// Whether it is what the lesson itself does.
  bool is_own() const { return !branches() && !explanation; }
  /// Whether choosing it shows an outcome, instead of continuing the lesson.
  bool has_outcome() const { return branches() || !outcomes.empty() || explanation; }
  bool operator==(const Choice&) const = default;
};

/// A position of a slider that runs through the cases of a sweep.
struct SliderCase {
  Text title;
  std::string patch;    ///< as JSON
  std::string id = {};  ///< unique in its slider

  bool operator==(const SliderCase&) const = default;
};

struct Slider {
  Text label;
  std::string path;  ///< of a number in the scenario
  int64_t from = 0;
  int64_t to = 0;
  int64_t step = 1;
  int64_t start = 0;
  int64_t plus = 0;        ///< is added to the value before it goes into the scenario
  std::string sweep = {};  ///< instead of `path`: the id of the sweep that `cases` come from
  std::vector<SliderCase> cases = {};
  std::string id = {};  ///< unique in its turn

  size_t positions() const { return static_cast<size_t>((to - from) / step) + 1; }
  int64_t value_at(size_t position) const { return from + step * static_cast<int64_t>(position); }
  bool operator==(const Slider&) const = default;
};

struct VariedRun {
  Text title;
  std::string scenario;  ///< as JSON, which a slider's path points into

  bool operator==(const VariedRun&) const = default;
};

/// The first outcome whose conditions hold at the end of a run is the run's.
struct Outcome {
  std::vector<scenario::Condition> when;
  Text label;
  Text text;  ///< with {/pointer} placeholders
  bool harms = false;
  std::vector<scenario::Condition> until = {};  ///< the moment that is shown; empty: the end
  std::vector<std::string> accepts = {};        ///< the names of the harms that do not make it harmful

  bool operator==(const Outcome&) const = default;
};

/// What the learner is to find out with the sliders.
struct SliderGoal {
  Text text;                       ///< the conclusion
  std::vector<size_t> finds = {};  ///< the outcomes that must have been seen
  size_t reaches = 0;              ///< the first slider must have been this many positions away from its start
  bool again = false;              ///< all of that with two settings of the second slider

  bool operator==(const SliderGoal&) const = default;
};

struct Vary {
  std::vector<Slider> sliders;
  std::vector<VariedRun> runs;
  std::vector<Outcome> outcomes;
  std::string count;  ///< a pointer: its value in each run is drawn as a bar, instead of the timeline
  std::optional<SliderGoal> goal = {};

  bool operator==(const Vary&) const = default;
};

enum class TurnKind : uint8_t { kAct, kPick, kVary };

struct Turn {
  TurnKind kind = TurnKind::kAct;
  Text prompt;
  std::vector<Choice> choices = {};  ///< of a pick: one for each option of the step's question
  Vary vary = {};
  bool seeks_harm = false;  ///< of an act: the learner is asked to break something
  bool seeks_fix = false;   ///< of an act: the learner is asked to choose an option that has a benefit and no harm

  /// False for sliders, for a single button that only continues, and for a pick that is a prediction.
  bool has_outcomes() const;
  /// Whether the learner has more to do than to continue.
  bool is_task() const { return kind == TurnKind::kVary || has_outcomes(); }
  /// The option that the lesson itself takes, if there is one.
  std::optional<size_t> own_option() const;
  bool operator==(const Turn&) const = default;
};

struct CodeLine {
  std::string java;
  std::vector<int32_t> lines = {};             ///< of the client's listing
  std::string thread = {};                     ///< "main" or "event"
  std::string diff = {};                       ///< "added", "removed" or empty
  bool notifies = false;                       ///< the event thread's line that reacts to a notification
  std::vector<scenario::Condition> when = {};  ///< must hold too while it is the current line
  std::string comment_zh = {};                 ///< replaces the text of the line's comment in Chinese

  /// Where the text of the line's comment begins; npos if it has none.
  size_t comment_start() const;
  std::string in(i18n::Language language) const;
  bool operator==(const CodeLine&) const = default;
};

/// A few words beside the thing at `on`, or below the picture.
struct Note {
  std::string on;
  Text text;  ///< with {/pointer} placeholders

  bool operator==(const Note&) const = default;
};

/// A number that the text gives as {/pointer=number}.
struct StatedNumber {
  std::string pointer;
  std::string number;

  bool operator==(const StatedNumber&) const = default;
};

/// The names of a system that the run only models.
struct Terms {
  Text service;
  Text lease;
  Text lock;
  Text store = {};    ///< of the database
  Text failure = {};  ///< why a write that the model rejects would never arrive

  bool operator==(const Terms&) const = default;
};

struct Direction {
  std::string view;
  std::vector<std::string> show = {};
  std::vector<std::string> context = {};  ///< shown dimmed
  Text damage = {};
  Text benefit = {};
  std::vector<CodeLine> code = {};
  std::vector<StatedNumber> numbers = {};
  std::vector<std::string> gives_away = {};  ///< the answer to the step's question
  std::vector<std::string> needs = {};       ///< to answer it
  std::optional<Turn> turn = {};
  std::vector<Note> notes = {};
  std::string source = {};        ///< the file in recipes/examples that `code` quotes
  std::string shows_answer = {};  ///< why the picture may show the value that answers the question
  std::optional<Terms> terms = {};
  std::vector<std::vector<Text>> table = {};  ///< by row; the first has the headings
  std::optional<int64_t> should_be = {};      ///< the right value, where the run's own arithmetic cannot tell

  bool operator==(const Direction&) const = default;
};

}  // namespace lockstep::script
