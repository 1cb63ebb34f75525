#include "course/authoring/check.h"

#include <algorithm>

#include "base/place.h"
#include "course/authoring/draft.h"
#include "course/authoring/route_check.h"
#include "course/catalog/shelf.h"
#include "course/lesson/quiz.h"
#include "course/lesson/reading.h"
#include "course/lesson/scenario_claims.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "trace/conditions.h"

namespace lockstep::course {
namespace {

using scenario::Place;

/// Checks one lesson, collecting its report.
class Checker {
 public:
  explicit Checker(const Lesson& lesson) : lesson_(std::make_shared<const Lesson>(lesson)), base_(lesson_, {}) {
    report_.file = lesson.file;
    report_.id = lesson.id;
    report_.title = lesson.title;
    report_.to_write = count_to_write(lesson);
  }

  LessonReport check(const ScenarioObserver& on_scenario = {}) {
    check_prerequisites();
    const trace::Trace base_run = play_base(on_scenario);
    if (!is_plain_scenario(*lesson_)) {
      script_ = compile_script(lesson_);
      report_.directed = lesson_;
    }
    for (size_t i = 0; i < lesson_->variants.size(); ++i) {
      report_.variants.push_back(lesson_->variants[i].id);
      variants_.emplace_back(lesson_, i);
      variants_.back().read(play::play_to_end(lesson_->variants[i].scenario), true);
    }
    for (size_t i = 0; i < lesson_->claims.size(); ++i) check_claim(i);
    check_beats();
    for (size_t i = 0; i < lesson_->beats.size(); ++i) {
      if (lesson_->beats[i].predict) check_answer(i);
    }
    for (size_t i = 0; i < lesson_->sweeps.size(); ++i) check_sweep(i);
    for (scenario::Problem& problem : check_script(*lesson_, script_, base_run)) {
      if (std::find(report_.problems.begin(), report_.problems.end(), problem) == report_.problems.end())
        report_.problems.push_back(std::move(problem));
    }
    return std::move(report_);
  }

 private:
  Place place() const { return {lesson_->file, ""}; }
  void complain(bool& passed, const Place& place, std::string message) {
    passed = false;
    report_.problems.push_back(place.problem(std::move(message)));
  }

  /// Events are counted from 1, as the window and `play` do.
  static std::string found(const Finding& finding) {
    return i18n::diagnostic("error.check.found", trace::to_text(finding.value),
                            finding.at ? i18n::diagnostic("error.check.after_event", *finding.at + 1) : "");
  }

  trace::Trace play_base(const ScenarioObserver& on_scenario) {
    trace::Ending ending;
    trace::Trace played = play::play_to_end(lesson_->scenario, &ending);
    base_.read(played, true);
    // Outside a segment the window moves a late verdict up.
    append_problems(report_.warnings, check_verdicts(*lesson_, base_, played));
    if (on_scenario && is_plain_scenario(*lesson_)) on_scenario(*lesson_, played, ending);
    return played;
  }

  void check_prerequisites() {
    bool passed = true;
    for (const std::string& id : lesson_->review ? lesson_->review->lessons : std::vector<std::string>()) {
      if (file_of_lesson(id, lesson_->file).empty())
        complain(passed, place().at("review").at("lessons"), i18n::diagnostic("error.check.unknown_prerequisite", id));
    }
    for (size_t i = 0; i < lesson_->builds_on.size(); ++i) {
      const std::string& id = lesson_->builds_on[i];
      const Place at = place().at("builds_on").at(i);
      if (id >= lesson_->id) {
        complain(passed, at, i18n::diagnostic("error.check.later_prerequisite", id, lesson_->id));
      } else if (file_of_lesson(id, lesson_->file).empty()) {
        complain(passed, at, i18n::diagnostic("error.check.unknown_prerequisite", id));
      }
    }
  }

  // ---- Claims ----------------------------------------------------------------------------------

  void check_claim(size_t index) {
    const Claim& claim = lesson_->claims[index];
    const Place at = place().at("claims").at(index);
    ClaimRow row{claim.id, claim.text, base_.claim(index), {}, true};
    if (row.base.verdict != Verdict::kHolds) {
      complain(row.passed, at, i18n::diagnostic("error.check.claim_fails", claim.id, found(row.base)));
    }
    bool can_break = false;
    for (size_t i = 0; i < variants_.size(); ++i) {
      const Finding finding = variants_[i].claim(index);
      row.variants.push_back(finding);
      const bool breaks = finding.verdict == Verdict::kBroken;
      can_break = can_break || breaks;
      check_break(row, i, breaks);
    }
    if (!can_break && !variants_.empty())
      complain(row.passed, at, i18n::diagnostic("error.check.claim_never_broken", claim.id));
    report_.claims.push_back(std::move(row));
  }

  void check_break(ClaimRow& row, size_t variant, bool breaks) {
    const std::vector<std::string>& named = lesson_->variants[variant].breaks;
    const std::string& id = lesson_->variants[variant].id;
    const bool should = std::find(named.begin(), named.end(), row.id) != named.end();
    if (should == breaks) return;
    complain(row.passed, place().at("variants").at(variant).at("breaks"),
             should ? i18n::diagnostic("error.check.claim_not_broken", id, row.id)
                    : i18n::diagnostic("error.check.break_not_listed", id, row.id, found(row.variants.back())));
  }

  // ---- Beats and answers -----------------------------------------------------------------------

  void check_beats() {
    bool passed = true;
    for (size_t i = 0; i < lesson_->beats.size(); ++i) {
      const Beat& beat = lesson_->beats[i];
      const Place at = step_in_file(*lesson_, i);
      const std::string why = i18n::diagnostic("error.check.condition_not_met");
      if (must_reach(*lesson_, beat, {}) && !base_.beat_at(i))
        complain(passed, at, i18n::diagnostic("error.check.unreachable", why));
      const bool script_fails = script_.problem.has_value();  // That is reported once, for the segment.
      for (size_t k = 0; k < variants_.size() && !script_fails; ++k) {
        if (!must_reach(*lesson_, beat, k) || variants_[k].beat_at(i)) continue;
        complain(passed, at, i18n::diagnostic("error.check.unreachable_in_variant", lesson_->variants[k].id, why));
      }
    }
  }

  void check_answer(size_t beat) {
    const Prediction& predict = *lesson_->beats[beat].predict;
    const Place at = step_in_file(*lesson_, beat).at("predict");
    AnswerRow row{beat, predict.ask, base_.answer(beat), {}, true};
    for (size_t i = 0; i < variants_.size(); ++i) {
      const std::optional<Answer>& answer = variants_[i].answer(beat);
      row.variants.push_back(answer);
      if (!answer) continue;
      if (!option_for(predict, answer->value)) {
        complain(row.passed, at.at("options"),
                 i18n::diagnostic("error.check.variant_answer_not_listed", lesson_->variants[i].id,
                                  trace::to_text(answer->value)));
      }
    }
    check_base_answer(row, predict, at);
    for (const ScriptStep& step : script_.steps) {  // A segment may ask what its run does not when selected by hand.
      std::optional<Answer>& cell = step.place.variant ? row.variants[*step.place.variant] : row.base;
      if (!cell && step.beat.id == lesson_->beats[beat].id) cell = step.answer;
    }
    report_.answers.push_back(std::move(row));
  }

  void check_base_answer(AnswerRow& row, const Prediction& predict, const Place& at) {
    if (!base_.beat_at(row.beat)) return;  // Told in variants only, or complained of already.
    if (!row.base) return complain(row.passed, at.at("answer"), i18n::diagnostic("error.check.answer_undetermined"));
    if (row.base->at == *base_.beat_at(row.beat)) {
      complain(row.passed, at.at("answer"), i18n::diagnostic("error.check.answer_known"));
    }
    if (!option_for(predict, row.base->value)) {
      complain(row.passed, at.at("options"),
               i18n::diagnostic("error.check.answer_not_listed", trace::to_text(row.base->value)));
    }
    if (!predict.events.empty() && !row.base->event) {
      complain(row.passed, at.at("events"), i18n::diagnostic("error.check.no_deciding_event"));
    }
  }

  // ---- Sweeps ----------------------------------------------------------------------------------

  void check_sweep(size_t index) {
    SweepRow row = play_sweep(lesson_->sweeps[index]);
    for (size_t i = 0; i < row.found.size(); ++i) {
      if (row.found[i] == row.expected[i]) continue;
      complain(row.passed, place().at("sweeps").at(index).at("cases").at(i).at("is"),
               i18n::diagnostic("error.check.sweep_mismatch", trace::to_text(row.expected[i]),
                                trace::to_text(row.found[i])));
    }
    report_.sweeps.push_back(std::move(row));
  }

  std::shared_ptr<const Lesson> lesson_;
  Evidence base_;
  std::vector<Evidence> variants_;
  Script script_;
  LessonReport report_;
};

}  // namespace

LessonReport check_lesson(const Lesson& lesson) { return Checker(lesson).check(); }

bool CourseReport::passed() const {
  const auto passes = [](const auto& report) { return report.passed(); };
  return unreadable.empty() && not_shown.empty() && std::all_of(lessons.begin(), lessons.end(), passes) &&
         std::all_of(scenarios.begin(), scenarios.end(), passes) && std::all_of(drills.begin(), drills.end(), passes);
}

CourseReport check_all(const std::vector<std::string>& files, const ScenarioObserver& on_scenario,
                       const base::TaskRunner& run_tasks) {
  struct CheckedFile {
    std::vector<scenario::Problem> unreadable;
    std::optional<LessonReport> report;
    bool is_plain_scenario = false;
  };
  std::vector<CheckedFile> checked(files.size());
  std::vector<size_t> with_claims;  // indices of files
  Shelf shelf;
  std::string lessons;
  for (size_t index = 0; index < files.size(); ++index) {
    if (is_on_shelf(files[index])) {
      checked[index].unreadable = add_file(files[index], shelf);
      lessons = lessons_beside(files[index]);
    } else {
      with_claims.push_back(index);
    }
  }

  CourseReport report;
  report.showings = shelf.showings();
  report.drills.resize(shelf.drills.size());
  std::vector<std::function<void()>> tasks;  // the longest first
  for (size_t index = 0; index < shelf.drills.size(); ++index)
    tasks.emplace_back([&, index] { report.drills[index] = check_drill(shelf.drills[index]); });
  if (!lessons.empty()) tasks.emplace_back([&] { report.not_shown = check_showings(shelf, lessons); });
  for (const size_t index : with_claims) {
    tasks.emplace_back([&, index] {
      const scenario::Result<Lesson> lesson = load_claims(files[index]);
      if (!lesson) return append_problems(checked[index].unreadable, lesson.problems());
      checked[index].is_plain_scenario = is_plain_scenario(lesson.value());
      checked[index].report = Checker(lesson.value()).check(on_scenario);
    });
  }
  run_tasks(tasks.size(), [&](size_t index) { tasks[index](); });

  for (CheckedFile& file : checked) {
    append_problems(report.unreadable, file.unreadable);
    if (file.report) (file.is_plain_scenario ? report.scenarios : report.lessons).push_back(std::move(*file.report));
  }
  return report;
}

}  // namespace lockstep::course
