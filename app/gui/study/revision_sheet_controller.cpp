// Exports the revision sheet, and opens it in the browser.
#include <memory>
#include <ostream>
#include <string>

#include "course/lesson/reading.h"
#include "course/study/revision_sheet.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/study.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/learner.h"
#include "gui/model/saved_message.h"
#include "gui/model/trusted_reading.h"
#include "platform/browser.h"
#include "platform/output.h"
#include "platform/places.h"

namespace lockstep::gui {
namespace {

class RevisionSheetController final : public Controller {
 public:
  RevisionSheetController(Workspace& workspace, bool opens_browser)
      : Controller(workspace), opens_browser_(opens_browser) {
    workspace.models.publish(sheet_);
    on<cmd::ExportRevisionSheet>([this] { export_sheet(); });
    on<cmd::OpenRevisionSheet>([this] { open_sheet(); });
  }

 private:
  const Learner& learner() const { return workspace_.models.get<Learner>(); }

  void add_round_questions(const course::Lesson& walkthrough, course::SheetLessons& lessons) const {
    for (const course::Segment& segment : walkthrough.route.segments) {
      for (const course::Beat& step : segment.steps)
        lessons.round_questions.emplace(walkthrough.id + "/" + step.id,
                                        course::round_question(step).in(view_.language));
    }
  }

  /// A lesson that cannot be read is left out, so that the rest can still be exported.
  course::SheetLessons sheet_lessons() const {
    course::SheetLessons lessons;
    lessons.mistakes = course::interview_mistakes(workspace_.catalog.shelf, learner().progress(), view_.chinese());
    for (const course::Stop& stop : workspace_.catalog.outline().lessons) {
      const CourseEntry* entry = workspace_.catalog.find(stop.id);
      const bool is_walkthrough = course::is_walkthrough(stop.id);
      const bool is_studied = !stop.optional && course::last_ended(learner().progress(), stop.id);
      if (entry == nullptr || (!is_walkthrough && !is_studied)) continue;
      const auto lesson = read_trusted([&] { return course::load_lesson(entry->file); });
      if (!lesson) continue;
      if (is_walkthrough) {
        const std::string& question = lesson.value().beats.front().headline.in(view_.language);
        lessons.model_answers.push_back({question, lesson.value().model_answer.in(view_.language)});
        add_round_questions(lesson.value(), lessons);
      } else {
        const std::string recap =
            lesson.value().summary.in(view_.language) + "\n\n" + lesson.value().conditions.in(view_.language);
        lessons.recaps.push_back({entry->number + " " + entry->title.in(view_.language), recap});
      }
    }
    return lessons;
  }

  void export_sheet() {
    const std::string path =
        scenario::free_name(picture::folder_of(picture::Place::kDocuments) + "/lockstep-revision.html");
    const course::SheetLessons lessons = sheet_lessons();
    const auto problem = scenario::write_file(path, [&](std::ostream& out) {
      course::write_revision_sheet(lessons, workspace_.catalog.shelf.topics, learner().progress(), view_.chinese(),
                                   out);
    });
    sheet_.path = problem || platform::host().downloads(path) ? "" : path;
    if (problem) return report(*problem);
    NoticeStyle style = {.is_success = true, .action = cmd::OpenRevisionSheet{}};
    if (!sheet_.path.empty()) style.action_label = "recap.open_sheet";
    workspace_.notice(saved_message(view_.language, path), style);
    // A sheet from before the last day lacks the latest misses.
    if (learner().progress().interview.day != learner().today() + 1) return;
    const course::Progress& progress = learner().progress();
    const std::string id = course::revision_sheet_id(progress);
    workspace_.run(cmd::ImportProgress{course::check_off(progress, id, learner().today())});
  }

  void open_sheet() {
    if (sheet_.path.empty()) return;
    if (opens_browser_ && platform::open_html_file(sheet_.path)) return notify_done("recap.sheet_opened", sheet_.path);
    notify("recap.no_browser", sheet_.path);
  }

  const bool opens_browser_;  // A scripted window starts no other program.
  ExportedSheet sheet_;
};

}  // namespace

std::unique_ptr<Controller> revision_sheet_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<RevisionSheetController>(workspace, options.offers_network);
}

}  // namespace lockstep::gui
