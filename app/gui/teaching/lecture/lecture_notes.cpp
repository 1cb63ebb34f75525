#include "gui/teaching/lecture/lecture_notes.h"

#include "course/lecture/homework_slide.h"
#include "course/lecture/speaker_notes.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/lesson_position.h"
#include "gui/model/problem_text.h"
#include "gui/player/route/route_comparison.h"
#include "gui/teaching/lecture/homework_site.h"
#include "gui/teaching/lecture/overview.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/prose_view.h"

namespace lockstep::gui {
namespace {

/// Publishes the plan, which has no parts if none is presented.
class LectureController final : public Controller {
 public:
  LectureController(Workspace& workspace, const GuiOptions& options) : Controller(workspace) {
    workspace.models.publish(plan_);
    workspace.models.publish(homework_);
    on<cmd::FollowLecturePlan>([this](const auto& command) { follow(command.plan, command.site); });
    if (options.lecture.empty()) return;
    const auto loaded = lecture::load_plan(options.lecture);
    if (!loaded) {
      report(loaded.problems().front());
      return;
    }
    follow(loaded.value(), options.site);
  }

 private:
  void follow(const lecture::Plan& plan, const std::string& site) {
    plan_ = plan;
    homework_ = {};
    view_.presenter.text_slide.reset();
    const auto homework = lecture::homework_slide(plan, site.empty() ? saved_homework_site(view_) : site);
    if (!homework) {
      const std::string problem = problem_text(homework.problems().front());
      return workspace_.run(cmd::WarnTeacher{{problem, problem}});
    }
    homework_ = homework.value();
  }

  lecture::Plan plan_;
  lecture::HomeworkSlide homework_;
};

/// The audience's overview has no text for a step that would give an answer away.
void draw_selected_step(const Frame& frame) {
  const auto& overview = frame.model<Overview>();
  const OverviewPart& part = overview.parts[overview.selected.part];
  if (part.steps.empty()) return;
  heading(frame.ui,
          i18n::tr(frame.ui.language, "overview.selected", part.title, part.first_number + overview.selected.step));
  paragraph(frame.ui, part.steps[overview.selected.step].text.in(frame.ui.language), kStrongText);
  gap(frame.ui, 1);
}

}  // namespace

std::unique_ptr<Controller> lecture_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<LectureController>(workspace, options);
}

lecture::StepNote planned_vote(const lecture::Plan& plan, const Document& document) {
  const std::optional<size_t> part = plan.part_with_lesson(document.file());
  if (!part || !follows_script(document)) return {0, lecture::Votes::kOnce, {}};
  for (const lecture::StepNote& note : plan.parts[*part].steps) {
    if (note.step == step_counter(document).number && note.votes != lecture::Votes::kNone) return note;
  }
  return {};
}

size_t planned_rounds(const lecture::Plan& plan, const Document& document) {
  return static_cast<size_t>(planned_vote(plan, document).votes);
}

lecture::Plays planned_plays(const lecture::Plan& plan, const Document& document) {
  const std::optional<size_t> part = plan.part_with_lesson(document.file());
  if (!part || !follows_script(document)) return {};
  for (const lecture::StepNote& note : plan.parts[*part].steps) {
    if (note.step == step_counter(document).number && !note.plays.empty()) return note.plays;
  }
  return {};
}

void draw_lecture_notes(const Frame& frame) {
  using Kind = lecture::NoteLine::Kind;
  if (frame.view.presenter.overview) draw_selected_step(frame);
  const Document& document = frame.document;
  const bool on_route = follows_script(document);
  const bool compares = comparison_is_open(*frame.models);
  size_t step = on_route ? step_counter(document).number + (compares ? 1 : 0) : 0;
  // A question comes back for its answer, and its notes come with it.
  const Presenter& presenter = frame.view.presenter;
  const bool is_verdict = !compares && (presenter.slide() == Slide::kQuestion || presenter.slide() == Slide::kAnswer);
  if (on_route && is_verdict) step -= shown_place(document).step - presenter.asked();
  const bool at_end = compares || (document.at_lesson_end() && !route_goes_on(document));
  const auto& plan = frame.model<lecture::Plan>();
  for (const lecture::Part& part : plan.parts) {
    if (!part.problem) continue;
    paragraph(frame.ui, i18n::tr(frame.ui.language, "lecture.part_left_out", part.entry + 1),
              {.ink = {.role = scene::Role::kWarn}});
  }
  const auto lines = presenter.text_slide
                         ? lecture::notes_of_part(plan, *presenter.text_slide, 1, true, frame.ui.language)
                         : lecture::notes_at(plan, document.file(), step, at_end, frame.ui.language);
  for (const lecture::NoteLine& line : lines) {
    if (line.kind == Kind::kVote && is_verdict) continue;
    const scene::Role role = line.kind == Kind::kVote ? scene::Role::kWarn : scene::Role::kAccent;
    paragraph(frame.ui, line.text,
              line.kind == Kind::kText ? kBodyText : Style{.font = scene::Font::kBold, .ink = {.role = role}});
    gap(frame.ui, 0.3F);
  }
  if (!lines.empty()) heading(frame.ui, frame.word(presenter.text_slide ? "lecture.on_slide" : "lecture.narration"));
  if (presenter.text_slide)
    draw_prose(frame.ui, plan.parts[*presenter.text_slide].text.value_or(i18n::Text()).in(frame.ui.language));
}

}  // namespace lockstep::gui
