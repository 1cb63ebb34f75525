// The participants, questions and votes of one presentation. Phones and the window call it from different threads.
// It is given an answer only when the slide reveals it, so it has none to leak.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "classroom/phone_server.h"
#include "classroom/voting/question.h"
#include "classroom/voting/saved_room.h"
#include "classroom/voting/tally.h"
#include "classroom/voting/vote_log.h"
#include "i18n/language.h"

namespace lockstep::voting {

class VoteRoom {
 public:
  explicit VoteRoom(std::string log_path) : log_(std::move(log_path)) {}

  // ---- Across restarts ----------------------------------------------------------------------------------
  /// Continues a saved vote, with the votes in its log. Call it first. False if that log is missing or is not this
  /// vote's: the participants and questions then continue in the room's own log.
  bool restore(const SavedRoom& saved);
  /// Lets each participant join once more under the same name. A phone keeps its key for one link only.
  void expect_rejoins();
  /// Saves the room in `file`, now and after each change, until end() deletes it.
  void save_in(std::string file, SavedLink link);
  /// From now on, saves the room in `file` instead, with the same link.
  void move_to(std::string file);
  bool has_link(const SavedLink& link) const;
  /// Refuses all further requests. If the room is saved, phones keep reconnecting; otherwise the class has ended.
  void suspend();
  /// The numbers of the questions by their ids. Of a question that was asked again, the last.
  std::map<std::string, size_t> question_numbers() const;
  /// The questions whose answer has not been revealed, by number.
  std::map<size_t, VotedQuestion> unrevealed_questions() const;
  std::optional<scenario::Problem> save_problem() const;

  // ---- For the teacher ----------------------------------------------------------------------------------
  /// See VoteLog::set_lecture().
  void set_lecture(std::string title);
  /// Returns the question's number. The log gets its text in `language`.
  size_t add(VotedQuestion question, i18n::Language language);
  /// Changes the question that phones are shown, and closes the vote on the previous one.
  void show(std::optional<size_t> question);
  /// Starts a new round on the shown question, unless that is revealed or a round is open.
  void open_round();
  void close_round();
  /// Sets VotedQuestion::holds_counts of the shown question.
  void hold_counts(bool holds);
  /// Reveals the answer of the shown question; nullopt if no option names what happened.
  void reveal(std::optional<size_t> answer, i18n::Text why = {});
  bool is_revealed(size_t question) const;
  void end();
  Tally tally() const;
  std::string log_path() const;
  std::string log_text() const;
  std::optional<scenario::Problem> log_problem() const;

  // ---- For phones: see phone_server.h and docs/presenting.md ------------------------------------------------
  bool has_participant(const std::string& key) const;
  classroom::PhoneReply join(const std::string& name);
  classroom::PhoneReply view(const classroom::ViewRequest& request);
  /// `round` is the number that the phone was shown, so that a delayed vote cannot count in a later round.
  classroom::PhoneReply vote(const std::string& key, size_t round, size_t option);

 private:
  struct Round {
    std::map<size_t, size_t> votes;  // options, by participant
    std::vector<size_t> counts;
  };
  struct Asked {
    VotedQuestion question;
    i18n::Language language;  // in the log
    std::vector<Round> rounds = {};
    size_t last_round = 0;  // its number among the rounds of all questions
    bool revealed = false;

    std::optional<size_t> answer() const { return question.index_of(question.right); }
    bool is_held() const { return question.holds_counts && rounds.size() == 1 && !revealed; }
  };

  bool is_own_log(const LogRecords& records) const;
  void replay(const LogRecords& records);
  void log_question(size_t question);
  void save();
  /// Also saves the room.
  void notify_phones();
  /// The last round of the shown question; nullptr if there is none.
  const Round* shown_round() const;
  std::string view_name(size_t participant, i18n::Language language) const;
  nlohmann::json ballot_for(size_t participant, i18n::Language language) const;

  mutable std::mutex mutex_;  // of all below
  std::condition_variable changed_;
  VoteLog log_;
  std::vector<SavedVoter> participants_;
  std::map<std::string, size_t> numbers_;  // of the participants, by key
  std::vector<Asked> asked_;
  std::optional<size_t> shown_;
  size_t rounds_ = 0;
  uint64_t version_ = 1;  // of what all phones are shown
  bool open_ = false;
  bool ended_ = false;
  bool suspended_ = false;
  std::string saved_file_;  // empty: the room is not saved
  SavedLink link_;
  std::optional<scenario::Problem> save_problem_;
};

}  // namespace lockstep::voting
