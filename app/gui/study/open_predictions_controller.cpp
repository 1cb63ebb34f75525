// Keeps an answer until its verdict is shown, also while other lessons are open. From then on it is in the progress.
#include <memory>
#include <optional>
#include <string>

#include "course/assessment/checkpoint_lesson.h"
#include "course/lesson/lesson_layout.h"
#include "course/lesson/saved_answer.h"
#include "gui/model/controller.h"
#include "gui/model/learner.h"
#include "gui/model/lesson_position.h"
#include "gui/model/saved_json.h"
#include "gui/model/signals.h"
#include "gui/player/homework.h"
#include "gui/study/open_predictions.h"
#include "migration/resume.h"

namespace lockstep::gui {
namespace {

/// Owns the parts of View::saved that begin with kOpenPredictionsPrefix.
class OpenPredictionsController final : public Controller {
 public:
  explicit OpenPredictionsController(Workspace& workspace) : Controller(workspace) {
    on<cmd::LessonRunShown>([this] { restore_answers(); });
    // A new document's first run is shown before the homework and the presentation of the previous one have ended.
    on<cmd::DocumentReplaced>([this] { restore_answers(); });
  }

  /// The first lesson is opened before the resume file is read.
  void restore_state(const nlohmann::json& /*screen*/) override { restore_answers(); }

  void after_frame(double /*seconds*/) override {
    if (!is_own_study()) return;
    const course::Session& session = *document().session();
    for (size_t step = 0; step < session.lesson().beats.size(); ++step) {
      const std::optional<course::Prediction>& question = session.lesson().beats[step].predict;
      if (!question) continue;
      const course::Quiz quiz = session.quiz(step);
      if (!quiz.chosen) continue;
      if (quiz.answer) {
        forget_answer(step);
      } else {
        keep_answer(step, course::answer_to_json(*question, *quiz.chosen));
      }
    }
  }

 private:
  const Learner& learner() const { return workspace_.models.get<Learner>(); }
  std::string part_name() const {
    return kOpenPredictionsPrefix + learner().key_of(document().id(), document().file());
  }
  std::string id_of(size_t step) const {
    const course::Lesson& lesson = *document().lesson();
    return course::saved_id(lesson, course::step_at(lesson, shown_place(document(), step)));
  }

  /// The lesson reopens in the simulator and without faults, so answers about any other run must not be judged by it.
  bool is_own_study() const {
    if (view_.presenter.on() || learner().is_at_presented_place()) return false;
    if (does_homework(workspace_.models) || is_review(document())) return false;
    return follows_script(document()) && !document().file().starts_with(course::kCheckpointScheme) &&
           document().world() == World::kSimulated && !tape().own_after();
  }

  void keep_answer(size_t step, const nlohmann::json& answer) {
    nlohmann::json& answers = view_.saved[part_name()];
    if (!answers.is_object()) answers = nlohmann::json::object();
    answers[id_of(step)] = answer;
  }

  /// A null part is removed from the file.
  void forget_answer(size_t step) {
    const auto answers = view_.saved.find(part_name());
    if (answers == view_.saved.end() || !answers->is_object()) return;
    answers->erase(id_of(step));
    if (answers->empty()) *answers = nullptr;
  }

  void restore_answers() {
    if (!is_own_study()) return;
    course::Session& session = *document().session();
    resume::read_part(view_.saved, part_name(), [&](nlohmann::json answers) {
      migration::convert_open_answers(answers, course::layout_for_old_files(*document().lesson()));
      for (size_t step = 0; step < session.lesson().beats.size(); ++step) {
        const std::optional<course::Prediction>& question = session.lesson().beats[step].predict;
        if (!question) continue;
        const nlohmann::json answer = answers.value(id_of(step), nlohmann::json());
        if (const std::optional<size_t> option = course::saved_option(*question, answer)) session.choose(step, *option);
      }
    });
  }
};

}  // namespace

std::unique_ptr<Controller> open_predictions_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<OpenPredictionsController>(workspace);
}

}  // namespace lockstep::gui
