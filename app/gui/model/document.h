// What is open: a lesson, a scenario or a trace, being played. Panels read it; only commands change it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "base/problem.h"
#include "course/drills/attempt.h"
#include "course/lesson/session.h"
#include "gui/model/bookmarks.h"
#include "gui/model/comparison.h"
#include "gui/model/tape.h"
#include "trace/metrics/metrics.h"

namespace lockstep::gui {

enum class World : uint8_t { kSimulated, kExplored, kLive, kRecorded };

/// A run and the learner's place in it.
struct LessonRun {
  std::unique_ptr<Tape> tape = {};
  std::optional<course::Session> session = {};
};

class Document {
 public:
  /// Any FILE that the command line names.
  static scenario::Result<std::unique_ptr<Document>> open(const std::string& path);
  /// A run that stands somewhere already, of something with this id and title.
  static std::unique_ptr<Document> of_run(std::string id, scenario::Text title, play::Run run);

  /// The trace that has been read from this file.
  static std::unique_ptr<Document> of_trace(const std::string& path, trace::Trace recorded);
  /// A lesson that has no file of its own.
  static std::unique_ptr<Document> of_lesson(std::shared_ptr<const course::Lesson> lesson);
  /// A challenge that an assignment embeds.
  static std::unique_ptr<Document> of_challenge(std::shared_ptr<const course::Challenge> challenge);

  /// What a class plays on real servers.
  static std::unique_ptr<Document> of_class(std::unique_ptr<Tape> tape);

  // Defined out of line, because they take long to compile.
  Document(Document&& other);
  Document& operator=(Document&& other);
  ~Document();

  const std::string& file() const { return file_; }
  std::string id() const;  ///< "L18"; the scenario's name if it is no lesson
  std::string title(bool chinese) const;
  void set_title(const scenario::Text& text) { title_ = text; }  ///< of a document made by of_run()
  World world() const;
  /// False for a plain scenario or trace.
  bool is_course_file() const { return !id().empty(); }
  /// Why the run that is shown cannot decide this claim of the lesson; nullopt if it can.
  std::optional<scenario::Text> why_unverified(const course::Claim& claim) const;

  Tape& tape() { return *tape_; }
  const Tape& tape() const { return *tape_; }
  const trace::Trace& trace() const { return tape_->trace(); }
  const trace::Snapshot& snapshot() const { return tape_->snapshot(); }
  const scenario::Scenario& scenario() const { return tape_->scenario(); }
  /// The event just after which we look; nullopt at the start.
  const std::optional<trace::Event>& event() const { return event_; }
  /// What one would monitor, as far as it has been counted: few look at it, so that is done only when measure() is called.
  const trace::Metrics& metrics() const { return metrics_; }
  /// Counts on, for no longer than a frame may take.
  void measure();
  bool is_measured() const { return metrics_.events() == trace().size(); }
  /// nullptr if no lesson is open, or a counterexample is shown.
  course::Session* session() { return session_ ? &*session_ : nullptr; }
  const course::Session* session() const { return session_ ? &*session_ : nullptr; }
  bool has_steps() const { return session_.has_value(); }
  /// A claim of the lesson at the run's position. Requires has_steps(), as the next three do.
  course::Finding finding(size_t claim) const { return session_->claim(claim); }
  bool has_open_question() const { return session_->has_open_question(); }
  const std::vector<std::string>& stage_hide() const { return session_->shown().stage_hide; }
  /// Where the shown step is in the run.
  int64_t step_position() const { return session_->beat_at(session_->beat()).value_or(trace::kNoEvent); }
  const course::Lesson* lesson() const { return lesson_.get(); }
  /// The segment of the lesson's route that is shown; nullopt off the route. The session's steps are then its steps.
  std::optional<size_t> segment() const { return session_ ? segment_ : std::nullopt; }
  /// True at the last step of the lesson, or of its route.
  bool at_lesson_end() const;

  /// nullptr if no challenge is open.
  course::Attempt* attempt() { return attempt_ ? &*attempt_ : nullptr; }
  const course::Attempt* attempt() const { return attempt_ ? &*attempt_ : nullptr; }
  /// Shows where the attempt is now.
  void show_attempt();
  /// The same, with more transitions after it that are ready to be played.
  void show_attempt_followed_by(const std::vector<explore::Move>& more);

  /// Brings facts and session up to the tape: after whatever was done to it. Changes revision() if
  /// anything is different.
  void refresh();
  uint64_t revision() const { return revision_; }
  /// Changes when events that were known may be others now: another branch, another run, something taken back.
  uint64_t past() const { return past_; }

  // What somebody has noted about the run. It goes with the run, as its branches do.
  /// Of the branch that is shown, in the order of time.
  std::vector<Bookmark> bookmarks() const { return bookmarks_.seen_from(tape_->branches(), tape_->branch()); }
  /// Marks the moment just after the event, or takes its mark away.
  void toggle_bookmark(int64_t event);
  void name_bookmark(int64_t event, const std::string& name);
  /// As somebody has called it, or else what made it.
  std::string branch_name(int32_t branch, trace::Language language) const;
  void name_branch(int32_t branch, const std::string& name);  ///< empty: it is called by what made it again
  /// Holds the branch that is shown against another one.
  void compare_with(int32_t branch);
  void forget_comparison() { comparison_.reset(); }
  const std::optional<Comparison>& comparison() const { return comparison_; }

  /// Plays the lesson's variant (nullopt: as it is), from the start.
  void play_variant(std::optional<size_t> variant);
  std::optional<size_t> variant() const;
  /// Shows a segment of the route and returns what was shown. Without a tape it is simulated, and without a session it
  /// starts from the beginning.
  LessonRun play_segment(size_t segment, LessonRun run = {});
  /// Asks the predictions from the current position on again. The run and its branches are kept.
  void reset_predictions();
  /// Plays the same scenario on real servers, or again in the simulator.
  /// `paced`: a lesson waits for the reader (paced_tape.h).
  [[nodiscard]] std::optional<scenario::Problem> play_live(const LiveTarget& target = {}, bool paced = false);
  void play_simulated();
  /// Plays `run` in place of the lesson's own, which waits for end_detour(). Requires has_steps().
  void begin_detour(play::Run run);
  /// Likewise with the lesson's live run, which cannot wait: it goes on without the lesson.
  void begin_live_detour();
  bool is_on_detour() const { return interrupted_.has_value(); }
  /// After a live detour, the lesson's run starts again.
  void end_detour();
  /// Replaces the simulated run with one that the caller has prepared.
  void show_run(play::Run run);
  /// Shows what was found by exploring; play_simulated() leads back.
  void show_story(const scenario::Scenario& explored, const std::vector<explore::Move>& moves);
  /// The same for a counterexample that a fault script has produced. It has no moves.
  void show_scripted_story(trace::Trace story);
  /// Of such a story: its moves, and the first event of each.
  const std::vector<explore::Move>& told() const { return told_; }
  const std::vector<int64_t>& told_at() const { return told_at_; }
  /// What is played, whatever is shown just now.
  const scenario::Scenario& own_scenario() const { return scenario_; }
  /// The same, with the rule that the database has at the run's position.
  scenario::Scenario scenario_with_current_rule() const;

  /// Shows the part of the story, and the variant, that another reading of the same lesson has shown.
  void go_where(const Document& before);

  /// Ids of clients that are not the scenario's: they have joined since, each like the last of the scenario.
  std::vector<std::string> joined() const;
  /// Number of a client, for its hue, with those who have joined; -1 if it is none.
  int32_t number_of(const std::string& client) const;

 private:
  Document(std::string file, std::unique_ptr<Tape> tape);

  void begin_session(std::optional<size_t> variant);
  void leave_session();
  void take_up(std::unique_ptr<Tape> tape);

  struct Seen {
    int32_t branch = -1;
    int64_t position = trace::kNoEvent;
    int64_t events = -1;
    bool ended = false;

    bool operator==(const Seen&) const = default;
  };

  std::string file_;
  std::string id_;        ///< of what is neither lesson nor challenge
  scenario::Text title_;  ///< likewise
  scenario::Scenario scenario_;
  std::shared_ptr<const course::Lesson> lesson_;
  std::optional<course::Session> session_;
  std::optional<size_t> segment_;
  std::optional<course::Attempt> attempt_;
  std::optional<size_t> left_variant_;
  std::vector<explore::Move> told_;
  std::vector<int64_t> told_at_;
  std::unique_ptr<Tape> tape_;
  bool live_ = false;
  course::LiveServers live_servers_ = course::LiveServers::kLocal;
  trace::Metrics metrics_;
  Seen seen_;
  std::optional<trace::Event> event_;
  uint64_t revision_ = 0;
  uint64_t past_ = 0;
  Bookmarks bookmarks_;
  std::map<int32_t, std::string> branch_names_;  ///< that somebody has given
  std::optional<Comparison> comparison_;
  std::optional<LessonRun> interrupted_;  ///< by a detour; empty if that is live
};

}  // namespace lockstep::gui
