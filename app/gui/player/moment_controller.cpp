// Opens the moment of a run that a card, claim, drill case, known error or warning sign refers to.
#include <string>
#include <utility>

#include "course/drills/incident.h"
#include "course/errors/known_errors.h"
#include "course/lesson/places.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/controller.h"

namespace lockstep::gui {
namespace {

class MomentController final : public Controller {
 public:
  explicit MomentController(Workspace& workspace) : Controller(workspace) {
    on<cmd::ShowMoment>([this](const auto& command) { show(command.id); });
  }

 private:
  void show(const std::string& id) {
    const course::Shelf& shelf = workspace_.catalog.shelf;
    if (const course::Sign* sign = shelf.sign(id)) return show_sign(*sign);
    if (const auto one = course::case_named(shelf.drills, id)) return show_case(*one);
    if (const course::KnownError* error = course::error_of_moment(id)) return show_error(*error);
    if (const course::Showing* moment = shelf.find(id)) show_in_lesson(id, *moment);
  }

  /// Seeks to the deciding event, or to the remedy if there is one.
  void show_case(const course::Case& one) {
    const course::Drill& drill = *one.drill;
    const course::Incident incident(drill, one.fault);
    play::Run run = incident.run(one.remedy);
    if (!one.remedy) run.seek(incident.decided_at().value_or(run.position()));
    const Page page = view_.page;
    workspace_.show(Document::of_run(drill.id, drill.title, std::move(run)));
    view_.tab = Tab::kLesson;
    view_.shown = {name_of(one), page, one.remedy ? drill.remedies[*one.remedy].after : drill.faults[one.fault].truth};
    const auto& event = document().event();
    const bool by_client = !one.remedy && event && document().number_of(event->lane) >= 0;
    const std::string client = by_client ? event->lane : incident.head().owner;
    workspace_.select_client(client);
  }

  /// Seeks to where the first metric leaves its usual range.
  void show_sign(const course::Sign& sign) {
    workspace_.show(Document::of_run(sign.id, sign.incident, play::Run(sign.scenario)));
    while (!tape().ended() && tape().grow()) continue;
    tape().seek(course::first_alarm(workspace_.catalog.shelf.signs, tape().trace()));
    view_.tab = Tab::kMetrics;
    view_.shown = {"sign/" + sign.id, Page::kNone, sign.tells};
    workspace_.after_seek();
  }

  void show_in_lesson(const std::string& id, const course::Showing& moment) {
    const Page page = view_.page;
    if (!play_lesson(moment.lesson, moment.variant)) return;
    tape().seek(course::find(moment, tape().trace()).value_or(trace::kNoEvent));
    view_.shown = {id, page, moment.text};
    workspace_.after_seek();
    workspace_.select_focus(moment.focus);
  }

  void show_error(const course::KnownError& error) {
    const course::ErrorRun& run = error.run;
    if (!play_lesson(run.lesson, run.variant)) return;
    tape().seek(run.find_in(tape().trace()).value_or(trace::kNoEvent));
    const auto text = [&](bool chinese) {
      return "`" + error.messages.front().text + "`\n\n" + error.cause.in(chinese) + "\n\n" + run.text.in(chinese);
    };
    view_.tab = Tab::kLesson;
    view_.shown = {error.moment_id(), Page::kNone, {text(true), text(false)}};
    workspace_.after_seek();
    workspace_.select_focus(run.focus(tape().trace()));
  }

  /// Opens a lesson and runs a variant to its end. Returns false after telling the user why it cannot.
  bool play_lesson(const std::string& lesson, const std::string& variant) {
    const CourseEntry* entry = workspace_.catalog.find(lesson);
    if (entry == nullptr) notify("gui.no_such_lesson", lesson);
    if (entry == nullptr || !workspace_.try_open(entry->file)) return false;
    const std::optional<size_t> index = course::variant_named(*document().lesson(), variant);
    if (!variant.empty() && !index) {
      notify("gui.no_such_lesson", lesson + "/" + variant);
      return false;
    }
    document().play_variant(index);
    while (!tape().ended() && tape().grow()) continue;
    return true;
  }
};

}  // namespace

std::unique_ptr<Controller> moment_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<MomentController>(workspace);
}

}  // namespace lockstep::gui
