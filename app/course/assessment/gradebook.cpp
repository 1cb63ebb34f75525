#include "course/assessment/gradebook.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>

#include "base/paths.h"
#include "base/printable.h"
#include "course/assessment/answer_matching.h"
#include "course/assessment/checkpoint_edition.h"
#include "course/assessment/hand_in_folder.h"
#include "course/assessment/homework_link.h"
#include "i18n/messages.h"

namespace lockstep::assessment {
namespace {

/// Empty if no edition has these questions.
std::string command_that_prints(const course::Checkpoint& checkpoint) {
  const std::optional<std::string> edition = course::edition_of(checkpoint);
  if (!edition) return "";
  return "lockstep checkpoint " + checkpoint.chapter + " --seed " + std::to_string(checkpoint.seed) + " --edition " +
         *edition + " --answers";
}

class HandInScorer {
 public:
  HandInScorer(Assignment assignment, const std::string& folder)
      : assignment_(std::move(assignment)), folder_(folder) {}

  GradebookRow score(const CollectedWork& collected, std::vector<scenario::Problem>& problems) {
    const HandIn& hand_in = collected.work;
    GradebookRow row = {hand_in.student, collected.files, checkpoint_seed(assignment_, hand_in.student)};
    if (collected.shares_name) row.notes.push_back(i18n::diagnostic("gradebook.note.same_name"));
    if (collected.repeats_checkpoint) row.notes.push_back(i18n::diagnostic("gradebook.note.two_spellings"));
    const auto note = [&](i18n::Key message, const auto&... values) {
      row.notes.push_back(i18n::diagnostic(message, values...));
      problems.push_back({base::path_text(folder_ / collected.files.front()), "", row.notes.back()});
    };
    for (size_t index = 0; index < assignment_.items.size(); ++index) {
      const AssignmentItem& item = assignment_.items[index];
      const ItemWork& work = hand_in.work_on(item.id);
      const bool is_challenge = item.kind == ItemKind::kChallenge;
      changed_.clear();
      added_.clear();
      command_.clear();
      const uint64_t seed = checkpoint_seed(assignment_, collected.name_for(item.id));
      if (seed != row.seed) row.notes.push_back(i18n::diagnostic("gradebook.note.other_seed", item.id, seed));
      row.scores.push_back(score_item(index, work, seed, problems));
      for (const i18n::Text& ask : changed_)
        note("gradebook.note.changed_question", item.id, base::printable(ask.in(i18n::diagnostic_language())));
      for (const i18n::Text& ask : added_)
        note("gradebook.note.added_question", item.id, base::printable(ask.in(i18n::diagnostic_language())));
      if (!command_.empty()) row.checkpoint_commands.push_back(command_);
      row.hints += work.hints;
      if (!row.scores.back().points)
        note(is_challenge ? "gradebook.note.bad_moves" : "gradebook.note.other_questions", item.id);
    }
    for (const auto& [id, work] : hand_in.items) {
      if (course::index_of(assignment_.items, id) == assignment_.items.size()) note("gradebook.note.unknown_item", id);
    }
    return row;
  }

  /// Keeps the most missed first.
  void add_missed(std::vector<MissedQuestion>& missed) const {
    for (const auto& [key, tally] : tallies_) {
      if (tally.totals.missed > 0) missed.push_back(tally.totals);
    }
    std::stable_sort(missed.begin(), missed.end(), [](const MissedQuestion& one, const MissedQuestion& other) {
      return std::pair(-one.missed, one.asked) < std::pair(-other.missed, other.asked);
    });
  }

 private:
  struct Tally {
    MissedQuestion totals;
    std::map<const i18n::Text*, int32_t> wrong = {};  ///< by option of the assignment's lesson
  };

  Tally& count(size_t index, const ScoredQuestion& question, bool right) {
    const bool varies = !question.taught_in.empty();  // Students get its template at different places.
    Tally& tally = tallies_[{index, varies ? 0 : question.number, varies ? question.id : ""}];
    tally.totals.item = index;
    ++tally.totals.asked;
    if (!right && tally.totals.missed++ == 0) tally.totals.question = question;
    return tally;
  }

  ItemScore score_answers(size_t index, const std::vector<ScoredQuestion>& questions, const ItemWork& work) {
    const MatchedAnswers matched = match_answers(work, questions);
    const ItemScore score = score_of_answers(questions, matched);
    if (!score.points) return score;
    changed_ = matched.changed;
    for (const ScoredQuestion& question : questions) {
      if (matched.added.contains(question.number)) added_.push_back(question.ask);
      const auto found = matched.answers.find(question.number);
      if (found == matched.answers.end()) continue;
      const bool right = asking::is_right(question, found->second);
      Tally& tally = count(index, question, right);
      if (found->second == asking::Answer()) ++tally.totals.skipped;
      const std::optional<size_t> chosen = question.index_of(found->second);
      if (right || !chosen) continue;
      const i18n::Text* option = &question.options[*chosen].text;
      if (++tally.wrong[option] <= tally.totals.common_wrong_count) continue;
      tally.totals.common_wrong = *option;
      tally.totals.common_wrong_count = tally.wrong[option];
    }
    return score;
  }

  ItemScore score_item(size_t index, const ItemWork& work, uint64_t seed, std::vector<scenario::Problem>& problems) {
    const AssignmentItem& item = assignment_.items[index];
    if (item.kind == ItemKind::kLesson) return score_answers(index, item.questions, work);
    if (item.kind == ItemKind::kChallenge) return score_challenge(index, work);
    const auto checkpoint = answered_checkpoint(item, seed, work.questions);
    if (!checkpoint) {
      problems.push_back(checkpoint.problems().front());
      return {};
    }
    const ItemScore score = score_answers(index, checkpoint_questions(checkpoint.value()), work);
    if (score.points) command_ = command_that_prints(checkpoint.value());  // Otherwise the student had another paper.
    return score;
  }

  ItemScore score_challenge(size_t index, const ItemWork& work) {
    constexpr uint64_t kStatesAtOnce = 10'000;
    const AssignmentItem& item = assignment_.items[index];
    if (work == ItemWork{}) return score_of_challenge(work, /*is_solved=*/false);
    // An attempt keeps the result of its search from the start, so all students share one.
    course::Attempt& attempt = attempts_.try_emplace(index, item.challenge).first->second;
    const bool declared = work.result == ChallengeResult::kImpossible;
    if (!replay_moves(declared ? std::vector<std::string>() : work.moves, attempt)) return {std::nullopt, 1};
    // Only a complete search can show that a goal is impossible or that a client waits forever.
    const bool needs_search = declared || item.challenge->goal == explore::Property::kNobodyStuck;
    while (needs_search && attempt.thinks()) attempt.work(kStatesAtOnce);
    const course::Way way = attempt.from_here().way;
    const bool solved = way == (declared ? course::Way::kNone : course::Way::kReached);
    if (way == course::Way::kTooFar || (work.result == ChallengeResult::kReached && !solved)) return {std::nullopt, 1};
    count(index, {{.ask = item.title}}, solved);
    return score_of_challenge(work, solved);
  }

  Assignment assignment_;
  std::filesystem::path folder_;
  std::vector<i18n::Text> changed_;                                   // in the item that was scored last
  std::vector<i18n::Text> added_;                                     // likewise
  std::string command_;                                               // likewise
  std::map<size_t, course::Attempt> attempts_;                        // by item
  std::map<std::tuple<size_t, size_t, std::string>, Tally> tallies_;  // by item, step and topic
};

/// It shares the gradebook's columns, so it must have the same items.
scenario::Result<Assignment> replaced_assignment(const Assignment& assignment, const std::string& id) {
  const scenario::Problem unfit = {assignment.id, "/replaces", i18n::diagnostic("homework.error.replaces", id)};
  const std::string file = built_in_assignment(id);
  if (file.empty()) return unfit;
  auto replaced = load_assignment(file);
  const auto is_same = [](const AssignmentItem& one, const AssignmentItem& other) { return one.id == other.id; };
  if (replaced && !std::equal(assignment.items.begin(), assignment.items.end(), replaced.value().items.begin(),
                              replaced.value().items.end(), is_same))
    return unfit;
  return replaced;
}

/// The assignment, the one that it replaces, the one that this replaces, and so on.
std::set<std::string> generations_of(const Assignment& assignment) {
  std::set<std::string> ids = {assignment.id};
  std::string id = assignment.replaces;
  while (!id.empty() && ids.insert(id).second) id = assignment_replaced_by(id);
  return ids;
}

}  // namespace

scenario::Result<Gradebook> make_gradebook(const Assignment& assignment, const std::string& folder,
                                           const FoldName& fold, const ScoringProgress& progress) {
  const auto found = collect_hand_ins_for(generations_of(assignment), folder, fold);
  if (!found) return found.problems();
  Gradebook book = {{}, {}, found.value().problems};
  std::map<std::string, HandInScorer> scorers;  // by assignment
  for (const CollectedWork& collected : found.value().collected) {
    const std::string& id = collected.work.assignment;
    if (scorers.contains(id)) continue;
    auto assigned =
        id == assignment.id ? scenario::Result<Assignment>(assignment) : replaced_assignment(assignment, id);
    if (!assigned) return assigned.problems();
    scorers.try_emplace(id, std::move(assigned.value()), folder);
  }
  for (const CollectedWork& collected : found.value().collected) {
    if (progress && !progress(std::ssize(book.rows), std::ssize(found.value().collected))) break;
    const std::string& id = collected.work.assignment;
    book.rows.push_back(scorers.at(id).score(collected, book.problems));
    if (scorers.size() > 1 && id != assignment.id)
      book.rows.back().notes.push_back(i18n::diagnostic("gradebook.note.replaced", id));
  }
  for (const auto& [id, scorer] : scorers) scorer.add_missed(book.missed);
  return book;
}

}  // namespace lockstep::assessment
