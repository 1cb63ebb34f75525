#include "course/assessment/answer_matching.h"

#include <algorithm>
#include <string>

namespace lockstep::assessment {
namespace {

std::string version_of(ScoredQuestion question) {
  question.number = 0;
  return digest_of({question});
}

/// Moves the answers that fit an open question from `pending` to `matched`.
void take_matching(std::vector<NamedAnswer>& pending, const std::vector<ScoredQuestion>& questions, bool needs_same_id,
                   std::map<size_t, course::CheckpointAnswer>& matched) {
  for (const ScoredQuestion& question : questions) {
    const std::string version = version_of(question);
    const auto found = std::find_if(pending.begin(), pending.end(), [&](const NamedAnswer& one) {
      return one.version == version && (one.id == question.id || !needs_same_id);
    });
    if (found != pending.end() && matched.emplace(question.number, found->answer).second) pending.erase(found);
  }
}

}  // namespace

MatchedAnswers match_answers(const ItemWork& work, const std::vector<ScoredQuestion>& questions) {
  MatchedAnswers result;
  std::vector<NamedAnswer> pending = work.named;
  take_matching(pending, questions, true, result.answers);
  take_matching(pending, questions, false, result.answers);  // In format 1, a question's id follows its position.
  for (const NamedAnswer& named : pending) {
    result.changed.push_back(named.ask);
    const auto same_ask = [&](const ScoredQuestion& question) { return question.ask == named.ask; };
    const auto by_ask =
        static_cast<size_t>(std::find_if(questions.begin(), questions.end(), same_ask) - questions.begin());
    for (const size_t index : {course::index_of(questions, named.id), by_ask}) {
      if (index == questions.size() || result.answers.contains(questions[index].number)) continue;
      result.outdated.insert(questions[index].number);
      break;
    }
  }
  if (work.questions == digest_of(questions)) {
    result.answers.insert(work.answers.begin(), work.answers.end());
  } else {
    result.unknown = !work.answers.empty() && work.named.empty();
  }
  return result;
}

void record_answer(ItemWork& work, const std::vector<ScoredQuestion>& questions, size_t number,
                   const course::CheckpointAnswer& answer, bool may_be_edited) {
  if (match_answers(work, questions).answers.contains(number)) return;
  const std::string digest = digest_of(questions);
  if (work.answers.empty()) work.questions = digest;
  const bool is_numbered = work.questions == digest;
  if (is_numbered) work.answers.emplace(number, answer);
  if (is_numbered && !may_be_edited) return;
  // A hand-in that version 0.2.0 began has no ids yet.
  const bool names_all = is_numbered && work.named.empty();
  for (const ScoredQuestion& question : questions) {
    const bool is_new = question.number == number;
    if (is_new || (names_all && work.answers.contains(question.number)))
      work.named.push_back(
          {question.id, version_of(question), question.ask, is_new ? answer : work.answers[question.number]});
  }
}

}  // namespace lockstep::assessment
