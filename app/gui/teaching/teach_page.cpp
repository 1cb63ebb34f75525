// Where a teacher finds the lectures with their notes and handouts, voting, homework and its scores.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "course/lecture/lecture.h"
#include "course/lecture/own_plans.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/panel.h"
#include "gui/model/problem_text.h"
#include "gui/study/page/card.h"
#include "gui/teaching/classroom/class_section.h"
#include "gui/teaching/editor/own_plans_view.h"
#include "gui/teaching/editor/state.h"
#include "gui/teaching/jobs/job_view.h"
#include "gui/teaching/jobs/scoring_view.h"
#include "gui/teaching/lecture/homework_site.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/walk.h"
#include "scenario/reading.h"
#if LOCKSTEP_WITH_CLASSROOM
#include "gui/teaching/vote/past_votes.h"
#endif

namespace lockstep::gui {
namespace {

/// Reads the built-in lecture plans once, when it is first drawn.
class TeachPage final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Ui& ui = frame.ui;
    if (!std::exchange(has_read_, true)) read_plans();
    walk_.begin(frame.presses);
    scroll_with_page_keys(ui, frame.presses);
    draw_lectures(frame);
    draw_own_lectures(frame);
    draw_voting(frame);
#if LOCKSTEP_WITH_CLASSROOM
    draw_past_votes(frame, walk_);
#endif
    draw_class_section(frame, walk_);
    draw_homework(frame);
#if LOCKSTEP_WITH_EXPORT
    draw_scoring(frame);
#endif
  }

 private:
  void draw_lectures(const Frame& frame) {
    gap(frame.ui, 0.8F);
    paragraph(frame.ui, frame.word("teach.lectures"), kTitleText);
    paragraph(frame.ui, frame.word("teach.lectures_about"), kDimText);
    gap(frame.ui, 0.5F);
    draw_unfinished(frame);
    for (const lecture::Plan& plan : plans_) draw_lecture(frame, plan, /*is_own=*/false);
    for (const scenario::Problem& problem : problems_)
      paragraph(frame.ui, problem_text(problem), {.ink = {scene::Role::kDanger}});
  }

  void draw_own_lectures(const Frame& frame) {
    const auto& own = frame.model<editor::OwnPlans>();
    editor::draw_own_plans_head(frame, walk_);
    for (const lecture::Plan& plan : own.listed) draw_lecture(frame, plan, /*is_own=*/true);
    for (const scenario::Problem& problem : own.unreadable)
      paragraph(frame.ui, problem_text(problem), {.ink = {scene::Role::kDanger}});
  }

  void draw_unfinished(const Frame& frame) {
    constexpr size_t kListedMax = 3;
    const std::vector<lecture::UnfinishedLecture>& lectures = frame.model<UnfinishedLectures>().all;
    for (size_t i = 0; i < std::min(kListedMax, lectures.size()); ++i) {
      const ButtonSpec spec = {
          .id = "teach/resume/" + std::to_string(i + 1), .text = resume_label(frame, lectures[i]), .primary = i == 0};
      draw_button(frame, spec, cmd::ResumeLecture{lectures[i].name});
      gap(frame.ui, 0.5F);
    }
  }

  void draw_present_buttons(const Frame& frame, const lecture::Plan& plan, bool is_own) {
    const std::string id = "teach/" + std::filesystem::path(plan.file).stem().string();
    const bool is_main = &plan == plans_.data() && frame.model<UnfinishedLectures>().all.empty();
    ButtonRow row(frame.ui, frame.presses, is_main ? ButtonRow::Size::kLarge : ButtonRow::Size::kNormal);
    const auto add = [&](const ButtonSpec& spec, bool with_voting) {
      if (walk_.step(frame.ui, row.add(spec))) frame.ask(cmd::PresentLecture{plan.file, with_voting});
    };
    add({.id = id, .text = i18n::tr(frame.ui.language, "teach.present", plan.minutes), .primary = is_main}, false);
#if LOCKSTEP_WITH_CLASSROOM
    add({.id = id + "/voting", .text = frame.words("teach.present_with_voting")}, true);
#endif
    if (!is_own && walk_.step(frame.ui, row.add({.id = id + "/copy", .text = frame.words("editor.edit_copy")})))
      frame.ask(cmd::CopyPlan{plan.file});
  }

  void draw_lecture(const Frame& frame, const lecture::Plan& plan, bool is_own) {
    const Ui& ui = frame.ui;
    const page::Card card(ui);
    paragraph(ui, plan.title.in(ui.language), kStrongText);
    gap(ui, 0.3F);
    const bool has_scenes = !frame.model<editor::OwnPlans>().without_scenes.contains(plan.file);
    if (has_scenes) {
      draw_present_buttons(frame, plan, is_own);
    } else {
      paragraph(ui, frame.word("editor.no_scenes"), kDimText);
    }
    gap(ui, 0.4F);
    if (is_own) {
      editor::draw_own_plan_buttons(frame, walk_, "teach/" + std::filesystem::path(plan.file).stem().string(), plan);
      gap(ui, 0.4F);
    }
    if (has_scenes) draw_lecture_files(frame, walk_, plan.file, !plan.assignment.empty());
  }

  static void draw_voting(const Frame& frame) {
    gap(frame.ui, 0.8F);
    const page::Card card(frame.ui);
    draw_section(frame, "teach.voting", "teach.voting_about");
  }

  void draw_homework(const Frame& frame) {
    const page::Card card(frame.ui);
    draw_section(frame, "homework.title", "teach.homework_about");
    draw_button(frame, {.id = "teach/homework", .text = frame.words("teach.homework")}, cmd::ShowPage{Page::kHomework});
    site_.draw(frame, walk_);
  }

#if LOCKSTEP_WITH_EXPORT
  void draw_scoring(const Frame& frame) {
    const page::Card card(frame.ui);
    draw_section(frame, "teach.scoring_title", "teach.scoring_about");
    scoring_.draw(frame, walk_);
  }
#endif

  void read_plans() {
    for (const std::string& file : lecture::plan_files(scenario::data_folder() + "/lessons")) {
      const auto plan = lecture::plan_outline(file);
      if (plan) {
        plans_.push_back(plan.value());
      } else {
        problems_.push_back(plan.problems().front());
      }
    }
  }

  static void draw_section(const Frame& frame, i18n::Key title, i18n::Key text) {
    paragraph(frame.ui, frame.word(title), kStrongText);
    paragraph(frame.ui, frame.word(text), kDimText);
    gap(frame.ui, 0.4F);
  }

  void draw_button(const Frame& frame, const ButtonSpec& spec, const AnyCommand& command) {
    ButtonRow row(frame.ui, frame.presses, spec.primary ? ButtonRow::Size::kLarge : ButtonRow::Size::kNormal);
    if (walk_.step(frame.ui, row.add(spec))) frame.ask(command);
  }

  bool has_read_ = false;
  std::vector<lecture::Plan> plans_;
  std::vector<scenario::Problem> problems_;
  Walk walk_;
  HomeworkSiteView site_;
#if LOCKSTEP_WITH_EXPORT
  ScoringView scoring_;
#endif
};

}  // namespace

std::unique_ptr<TabContent> teach_page() { return std::make_unique<TeachPage>(); }

}  // namespace lockstep::gui
