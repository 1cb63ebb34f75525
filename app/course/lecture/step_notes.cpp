#include "course/lecture/step_notes.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "base/nearest.h"
#include "course/assessment/teaching_file.h"
#include "course/lesson/lesson_layout.h"
#include "course/lesson/places.h"
#include "i18n/messages.h"
#include "migration/lecture_plan.h"

namespace lockstep::lecture {
namespace {

/// A vote whose step is gone, or no longer asks a question.
struct DisplacedVote {
  size_t note = 0;       ///< the index of the note that had it
  std::string question;  ///< the id of the question that it was for, if that is known
  Votes votes = Votes::kNone;
  bool holds_counts = false;
};

class StepNoteReader {
 public:
  StepNoteReader(const Part& part, scenario::Place place, Findings& findings)
      : part_(part),
        lesson_(*part.lesson),
        slides_(slide_ids(lesson_)),
        place_(std::move(place)),
        findings_(findings) {}

  std::vector<StepNote> read(const nlohmann::json& list) {
    for (size_t index = 0; index < list.size(); ++index) read_note(list[index], place_.at(index));
    // Only now is it known which questions have votes of their own.
    for (const DisplacedVote& vote : displaced_) move_vote(vote);
    return notes_;
  }

 private:
  /// From 1.
  std::optional<size_t> number_of(const std::string& id) const {
    const auto found = std::find(slides_.begin(), slides_.end(), id);
    if (found == slides_.end()) return std::nullopt;
    return static_cast<size_t>(found - slides_.begin()) + 1;
  }

  /// Without a neighbor that remains, the note joins the previous one.
  size_t nearest_remaining(const std::optional<migration::FormerStep>& former) const {
    for (const std::string& id : former ? former->neighbors : std::vector<std::string>()) {
      if (const std::optional<size_t> number = number_of(id)) return *number;
    }
    return notes_.empty() ? 1 : notes_.back().step;
  }

  void report_missing(const std::string& id, bool has_existed, size_t step, const scenario::Place& place) {
    if (has_existed) {
      const std::string text = i18n::diagnostic("lecture.warning.note_moved", lesson_.id, id, slides_[step - 1]);
      findings_.warnings.push_back(place.problem(text));
    } else {
      const std::string text = i18n::diagnostic("error.script.unknown_step", id, scenario::one_of(slides_));
      findings_.errors.push_back(place.problem(text));
    }
  }

  void read_note(const nlohmann::json& value, const scenario::Place& place) {
    const auto id = value.at("step").get<std::string>();
    const auto former = course::is_installed_lesson(lesson_) ? migration::former_step(lesson_.id, id) : std::nullopt;
    const std::optional<size_t> number = number_of(id);
    StepNote note = step_note_from_json(value, number.value_or(nearest_remaining(former)), place, findings_);
    if (!number) report_missing(id, former.has_value(), note.step, place.at("step"));

    if (value.contains("play") && (number || former)) {  // An unknown step has its own error.
      const std::vector<course::StepPlace> steps = course::script_steps(lesson_);
      const std::optional<size_t> index = course::find_step(lesson_, steps, id);
      const course::Beat* step = index ? &course::step_at(lesson_, steps[*index]) : nullptr;
      note.plays = plays_from_json(value.at("play"), step, place.at("play"), findings_.warnings);
    }

    const bool has_question = number && part_.question_at(*number) != nullptr;
    if (note.votes != Votes::kNone && !has_question) {
      const std::string question = former ? former->question : "";
      if (number && question.empty()) {
        findings_.errors.push_back(place.at("vote").problem(i18n::diagnostic("lecture.error.vote", lesson_.id, id)));
      } else {
        displaced_.push_back({notes_.size(), question, note.votes, note.holds_counts});
        note.votes = Votes::kNone;
        note.holds_counts = false;
      }
    }
    notes_.push_back(std::move(note));
  }

  bool has_vote(size_t step) const {
    return std::any_of(notes_.begin(), notes_.end(),
                       [&](const StepNote& note) { return note.step == step && note.votes != Votes::kNone; });
  }

  /// The step that now asks the same question, or else the nearest that asks any. It must have no vote yet.
  std::optional<size_t> step_for(const DisplacedVote& vote) const {
    const size_t origin = notes_[vote.note].step;
    const auto distance = [&](size_t step) { return std::max(step, origin) - std::min(step, origin); };
    std::optional<size_t> nearest;
    for (const assessment::ScoredQuestion& question : part_.questions) {
      if (has_vote(question.number)) continue;
      if (question.id == vote.question) return question.number;
      if (!nearest || distance(question.number) < distance(*nearest)) nearest = question.number;
    }
    return nearest;
  }

  void move_vote(const DisplacedVote& vote) {
    const scenario::Place place = place_.at(vote.note).at("vote");
    const std::optional<size_t> step = step_for(vote);
    if (!step)
      return findings_.warnings.push_back(place.problem(i18n::diagnostic("lecture.warning.no_vote", lesson_.id)));
    findings_.warnings.push_back(place.problem(i18n::diagnostic("lecture.warning.vote_moved", slides_[*step - 1])));
    notes_.push_back({.step = *step, .votes = vote.votes, .notes = {}, .holds_counts = vote.holds_counts});
  }

  const Part& part_;
  const course::Lesson& lesson_;
  std::vector<std::string> slides_;
  scenario::Place place_;
  Findings& findings_;
  std::vector<StepNote> notes_;
  std::vector<DisplacedVote> displaced_;
};

}  // namespace

std::vector<std::string> slide_ids(const course::Lesson& lesson) {
  std::vector<std::string> ids;
  for (const course::StepPlace& step : course::script_steps(lesson)) ids.push_back(course::step_at(lesson, step).id);
  if (!lesson.route.compare.empty()) ids.emplace_back(course::kComparisonId);
  return ids;
}

StepNote step_note_from_json(const nlohmann::json& value, size_t step, const scenario::Place& place,
                             Findings& findings) {
  StepNote note = {.step = step,
                   .notes = assessment::text_in_any_language(value.value("notes", nlohmann::json(""))),
                   .holds_counts = value.value("hold_counts", false)};
  if (value.contains("vote")) note.votes = value.at("vote") == "once" ? Votes::kOnce : Votes::kTwice;
  if (note.holds_counts && note.votes != Votes::kTwice)
    findings.errors.push_back(place.at("hold_counts").problem(i18n::diagnostic("lecture.error.hold")));
  return note;
}

std::vector<StepNote> step_notes_from_json(const nlohmann::json& list, const Part& part, const scenario::Place& place,
                                           Findings& findings) {
  return StepNoteReader(part, place, findings).read(list);
}

}  // namespace lockstep::lecture
