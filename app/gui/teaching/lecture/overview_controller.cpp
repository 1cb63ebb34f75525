// Lists the parts and steps of a presentation, and jumps to them.
#include <algorithm>
#include <utility>

#include "course/lecture/lecture.h"
#include "course/lecture/step_numbers.h"
#include "course/lesson/prose.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/controller.h"
#include "gui/model/lesson_position.h"
#include "gui/model/titles.h"
#include "gui/player/route/route_comparison.h"
#include "gui/teaching/lecture/overview.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/teaching/lecture/slide_position.h"
#include "gui/teaching/lecture/step_preview.h"

namespace lockstep::gui {
namespace {

class OverviewController final : public Controller {
 public:
  explicit OverviewController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(overview_);
    on<cmd::ToggleOverview>([this] { toggle(); });
    on<cmd::SelectInOverview>([this](const auto& command) { overview_.selected = command.place; });
    on<cmd::JumpFromOverview>([this](const auto& command) { jump(command.place); });
  }

 private:
  void toggle() {
    if (std::exchange(view_.presenter.overview, false) || !view_.presenter.on()) return;
    if (view_.playback.playing && !tape().runs_by_itself()) workspace_.run(cmd::PlayPause{});
    view_.presenter.overview = true;
    view_.presenter.blank = view_.help = false;
    overview_ = {};
    list_parts();
    overview_.selected = overview_.current;
  }

  void list_parts() {
    std::vector<std::string> files = workspace_.models.get<PresentedFiles>().files;
    if (std::count(files.begin(), files.end(), document().file()) == 0) files.push_back(document().file());
    const std::vector<lecture::Part>& planned = workspace_.models.get<lecture::Plan>().parts;
    const auto add_up_to_lesson = [&](auto part) {
      for (; part != planned.end() && part->lesson == nullptr; ++part) {
        if (part->problem) continue;  // The audience sees the overview.
        overview_.parts.push_back({part->title, minutes_of(*part)});
        if (part->text) overview_.parts.back().text_slide = static_cast<size_t>(part - planned.begin());
      }
    };
    bool plan_has_begun = false;
    for (const std::string& file : files) {
      const auto part = std::find_if(planned.begin(), planned.end(), [&](const lecture::Part& one) {
        return one.lesson != nullptr && one.lesson->file == file;
      });
      if (part != planned.end() && !std::exchange(plan_has_begun, true)) add_up_to_lesson(planned.begin());
      add_file(file, part == planned.end() ? nullptr : &*part);
      if (part != planned.end()) add_up_to_lesson(part + 1);
    }
    for (size_t part = 0; view_.presenter.text_slide && part < overview_.parts.size(); ++part) {
      if (overview_.parts[part].text_slide == view_.presenter.text_slide) overview_.current = {part, 0};
    }
  }

  static i18n::Text minutes_of(const lecture::Part& part) {
    return i18n::both("overview.minutes", part.start, part.start + part.minutes);
  }

  /// "(10–11)"
  static std::string range_label(lecture::StepRange range) {
    const std::string last = range.first == range.last ? "" : "–" + std::to_string(range.last + 1);
    return "(" + std::to_string(range.first + 1) + last + ")";
  }

  void add_file(const std::string& file, const lecture::Part* planned) {
    if (file == document().file()) {
      overview_.current.part = overview_.parts.size();
      add_document(document(), planned);
    } else if (const auto opened = Document::open(file)) {
      if (opened.value()->session() != nullptr) follow_route(*opened.value());
      add_document(*opened.value(), planned);
    } else {
      overview_.parts.push_back({{file, file}, {}, file});  // Jumping there shows what is wrong with it.
    }
  }

  static void follow_route(Document& other) {
    if (const auto segment = course::script_steps(*other.lesson()).front().segment) {
      other.play_segment(*segment);
    } else {
      other.play_variant(std::nullopt);
    }
  }

  void add_document(const Document& shown, const lecture::Part* planned) {
    std::string label = document_label(shown, workspace_.models.get<Learner>(), &workspace_.catalog.numbers);
    if (planned != nullptr && planned->whole != nullptr && planned->whole != planned->lesson)
      label += (label.empty() ? "" : " ") + range_label(planned->range);
    if (!label.empty()) label += "  ";
    OverviewPart part = {{label + shown.title(true), label + shown.title(false)}, {}, shown.file()};
    if (planned != nullptr) {
      part.minutes = minutes_of(*planned);
      part.first_number += lecture::skipped_steps(*planned);
    }
    if (shown.session() != nullptr) add_steps(part, shown, planned);
    overview_.parts.push_back(std::move(part));
  }

  void add_steps(OverviewPart& part, const Document& shown, const lecture::Part* planned) {
    const bool on_route = shown.segment().has_value();
    const bool is_current = &shown == &document();
    const course::Lesson& lesson = *shown.lesson();
    part.lesson = std::make_shared<const PreviewedLesson>(lesson);
    std::vector<course::StepPlace> listed;
    for (const course::StepPlace& place : course::steps_around(lesson, shown_place(shown))) {
      const course::Beat& step = course::step_at(lesson, place);
      if (!on_route && shown.session()->lesson().beats[place.step].omitted) continue;
      const size_t index = on_route ? part.steps.size() : place.step;
      const bool is_ahead = is_current && index > saved_step(shown);
      if (is_current && !is_ahead) overview_.current.step = part.steps.size();
      const bool is_presented =
          workspace_.models.get<LectureStatus>().presented.contains(lecture::step_digest(lesson, step));
      const i18n::Text& told = step.headline.en.empty() ? step.text : step.headline;
      const i18n::Text& text = step.predict ? step.predict->ask : told;
      part.steps.push_back({index,
                            {course::plain_text(text.zh), course::plain_text(text.en)},
                            step.predict ? question_kind(planned, part.steps.size() + 1) : i18n::Text(),
                            is_presented && !is_ahead ? std::nullopt : spoiled_step(*part.lesson, listed, place),
                            part.lesson->stop_of(place)});
      listed.push_back(place);
      workspace_.fonts.want(text.zh);  // The notes window cannot add glyphs.
    }
    if (!on_route || lesson.route.compare.empty()) return;
    if (is_current && comparison_is_open(workspace_.models)) overview_.current.step = part.steps.size();
    part.steps.push_back({std::nullopt, i18n::both("overview.comparison"), {}});
  }

  /// Counts among the `earlier` steps. Outside the script, any step after a question may have its answer.
  static std::optional<size_t> spoiled_step(const PreviewedLesson& lesson,
                                            const std::vector<course::StepPlace>& earlier,
                                            const course::StepPlace& place) {
    const bool is_in_script = lesson.stop_of(place).has_value();
    const std::optional<course::StepPlace> question = lesson.answered_at(place);
    for (size_t number = earlier.size(); number > 0; --number) {
      const course::StepPlace& one = earlier[number - 1];
      if (is_in_script ? one == question : course::step_at(*lesson.lesson, one).predict.has_value()) return number;
    }
    return std::nullopt;
  }

  static i18n::Text question_kind(const lecture::Part* planned, size_t number) {
    const auto votes = [&](const lecture::StepNote& note) {
      return note.step == number && note.votes != lecture::Votes::kNone;
    };
    const bool has_vote = planned != nullptr && std::any_of(planned->steps.begin(), planned->steps.end(), votes);
    return i18n::both(has_vote ? "overview.vote" : "overview.question");
  }

  /// A part without slides leads to where its notes are: the next slide, or else the last slide.
  OverviewPlace with_slides(OverviewPlace place) const {
    const std::vector<OverviewPart>& parts = overview_.parts;
    // An unsaved scenario has no file either.
    const auto has_slides = [&](size_t part) {
      return part == overview_.current.part || !parts[part].file.empty() || parts[part].text_slide;
    };
    if (has_slides(place.part)) return place;
    for (size_t part = place.part; part < parts.size(); ++part) {
      if (has_slides(part)) return {part, 0};
    }
    while (!has_slides(place.part)) --place.part;
    return {place.part, std::max<size_t>(parts[place.part].steps.size(), 1) - 1};
  }

  void jump(OverviewPlace wanted) {
    view_.presenter.overview = false;
    const OverviewPlace place = with_slides(wanted);
    const OverviewPart& part = overview_.parts[place.part];
    if (part.text_slide) return workspace_.run(cmd::ShowTextSlide{*part.text_slide});
    view_.presenter.text_slide.reset();
    if (part.file != document().file() && !workspace_.try_open(part.file)) return;
    if (part.steps.empty() || document().session() == nullptr) return;
    const std::optional<size_t> index = part.steps[place.step].index;
    if (!index) return workspace_.run(cmd::ShowComparison{});
    if (document().segment()) {
      workspace_.run(cmd::ShowRouteStep{*index});
    } else {
      workspace_.run(cmd::SkipToStep{std::min(*index, document().lesson()->beats.size() - 1)});
      document().reset_predictions();
    }
    workspace_.run(cmd::ShowSlide{Slide::kText});
  }

  Overview overview_;
};

}  // namespace

std::unique_ptr<Controller> overview_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<OverviewController>(workspace);
}

}  // namespace lockstep::gui
