// `lockstep drive`: the window, worked by a script.
#include <stb_image_write.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>

#include <fmt/format.h>

#include "course/catalog/lesson_reference.h"
#include "course/lecture/playlist.h"
#include "gui/automation/drive_script.h"
#include "gui/automation/hands.h"
#include "gui/automation/roam.h"
#include "gui/automation/student.h"
#include "gui/backend/window.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/vote_commands.h"
#include "gui/model/gui.h"
#include "gui/shell/application.h"
#include "gui/shell/startup/startup.h"
#include "gui/teaching/lecture/lecture_notes.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "scenario/reading.h"
#include "trace/conditions.h"

#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/class_run.h"
#include "classroom/joining.h"
#include "classroom/voting/vote_session.h"
#endif

namespace lockstep::gui {
namespace {

/// 2026-03-02, a Monday, unless the script says another.
constexpr course::Day kDay = 20514;
/// The presenter's clock always shows 09:00, so that a script gives the same pictures every time.
constexpr int32_t kSecondOfDay = 9 * 60 * 60;
constexpr scene::Size kScriptWindow = {1366, 768};

/// Why a step failed, and the exit code that says so.
struct Failed {
  Failed(std::string what) : why(std::move(what)) {}  // An expectation that does not hold.
  Failed(const scenario::Problem& problem)
      : why(scenario::describe(problem)), code(problem.kind == scenario::ProblemKind::kEnvironment ? 3 : 2) {}

  std::string why;
  int code = 1;
};
/// Nothing if it did not fail.
using Failure = std::optional<Failed>;

class Driver {
 public:
  Driver(App& app, Window& window, course::Day& today, const std::function<bool()>& ends, i18n::Language error_language)
      : app_(app), window_(window), hands_(app, window), today_(today), ends_(ends), error_language_(error_language) {}

  Failure run(const Step& step) {
    i18n::set_diagnostic_language(error_language_);
    return std::visit([this](const auto& one) { return act(one); }, step);
  }
  void settle() { hands_.settle(); }

 private:
  /// From the working folder, else from Lockstep's own.
  static std::string found(const std::string& file) {
    const std::string ours = scenario::data_folder() + "/" + file;
    std::error_code error;
    return !std::filesystem::exists(file, error) && std::filesystem::exists(ours, error) ? ours : file;
  }

  Failure act(const DropStep& step) {
    window_.input().drop(found(step.file));
    settle();
    return {};
  }

  Failure act(const OpenStep& step) {
    const auto file = course::referenced_file(step.file);
    if (!file) return file.problems().front();
    const auto problems = app_.open(found(file.value()));
    if (!problems.empty()) return problems.front();
    settle();
    return {};
  }

  Failure act(const KeyStep& step) {
    hands_.press(step.press);
    return {};
  }

  Failure act(const TypeStep& step) {
    hands_.type(step.text);
    return {};
  }

  /// Nothing if the mouse is there.
  Failure point_at(const std::string& id) {
    const std::string why = hands_.point_at(id);
    return why.empty() ? Failure() : why;
  }

  Failure act(const MouseStep& step) {
    if (const Failure failure = point_at(step.id)) return failure;
    if (step.act == MouseAct::kHover) return {};
    const Item* item = app_.items().find_like(step.id);
    if (item != nullptr && !item->enabled) return "\"" + step.id + "\" is disabled and cannot be clicked";
    hands_.click(step.act == MouseAct::kClick ? MouseButton::kLeft : MouseButton::kRight);
    return {};
  }

  Failure act(const DragStep& step) {
    if (const Failure failure = point_at(step.id)) return failure;
    hands_.drag(step.by);
    return {};
  }

  Failure act(const ScrollStep& step) {
    if (const Failure failure = point_at(step.id)) return failure;
    hands_.turn_wheel(step.steps);
    return {};
  }

  Failure act(const FramesStep& step) {
    for (int32_t i = 0; i < step.frames && !ends_(); ++i) hands_.frame();
    return {};
  }

  bool holds(const scenario::Condition& condition) {
    const Document& document = app_.document();
    return trace::holds(condition, document.snapshot(), document.trace().lock_path());
  }
  std::string value_at(const std::string& pointer) {
    const Document& document = app_.document();
    return trace::to_text(trace::value_at(document.snapshot(), document.trace().lock_path(), pointer));
  }

  Failure act(const WaitStep& step) {
    const bool is_real = hands_.desktop_seconds() > 0;
    const double end = window_.now() + hands_.desktop_seconds();
    for (int32_t i = 0; is_real ? window_.now() < end : i < step.frames_max; ++i) {
      if (ends_()) return {};
      if (step.on_screen.empty() ? holds(step.condition) : app_.items().on_screen(step.on_screen)) return {};
      hands_.frame();
    }
    const std::string waited = is_real ? "timed out: " : std::to_string(step.frames_max) + " frames have passed, and ";
    if (!step.on_screen.empty()) return waited + "\"" + step.on_screen + "\" is not on the screen";
    return waited + "at " + step.condition.at + " the value is " + value_at(step.condition.at);
  }

  Failure act(const ExpectStep& step) {
    if (holds(step.condition)) return {};
    return "at " + step.condition.at + " the value is " + value_at(step.condition.at) +
           " (expected: " + trace::to_text(step.condition.operand) + ")";
  }

  Failure act(const ScreenStep& step) {
    if (step.there) hands_.reveal(step.text);
    if (app_.items().on_screen(step.text) == step.there) return {};
    return "\"" + step.text + "\" is " + (step.there ? "not " : "") + "on the screen";
  }

  Failure act(const EnabledStep& step) {
    const Item* item = app_.items().find(step.id);
    if (item == nullptr) return "there is no item \"" + step.id + "\"; similar ids: " + hands_.similar(step.id);
    if (item->enabled == step.enabled) return {};
    return "\"" + step.id + "\" is " + (step.enabled ? "not " : "") + "enabled";
  }

  Failure act(const LegibleStep&) {
    const std::string wrong = app_.items().illegible();
    if (wrong.empty()) return {};
    return wrong;
  }

  Failure act(const StudyStep& step) {
    if (const Failure failure = act(OpenStep{step.file})) return failure;
    return study(step.file, step.pictures, std::nullopt);
  }

  Failure act(const FollowStep& step) { return study(app_.document().file(), {}, step.until); }

  /// To the summary, or to the first stop at which `until` holds.
  Failure study(const std::string& file, const std::string& pictures, const std::optional<scenario::Condition>& until) {
    if (app_.document().session() == nullptr) return file + " is not a lesson";
    Student student(app_, hands_);
    const auto failed = [&](const std::string& why) { return fmt::format("{}, step {}: {}", file, student.stop(), why); };
    while (!(until && holds(*until)) && !ends_()) {
      if (const std::string why = student.read(); !why.empty()) return failed(why);
      if (!pictures.empty()) {
        const std::string name = fmt::format("{}-{:02}.png", std::filesystem::path(file).stem().string(), student.stop());
        if (const Failure unkept = act(PictureStep{(std::filesystem::path(pictures) / name).string()})) return unkept;
      }
      if (student.is_done()) return until ? act(ExpectStep{*until}) : Failure();
      if (const std::string why = student.go_on(); !why.empty()) return failed(why);
    }
    return {};
  }

  Failure act(const JoinStep& step) {
#if LOCKSTEP_WITH_CLASSROOM
    auto joined = live::join({step.connect, step.path, step.name, step.auth_file});
    if (!joined) return joined.problems().front();
    app_.join(std::move(joined.value()));
    settle();
    return {};
#else
    return step.name + " cannot join: this build has no classroom support";
#endif
  }

  Failure act(const ClassStep& step) {
#if LOCKSTEP_WITH_CLASSROOM
    auto run = live::ClassRun::open({.file = step.file, .language = app_.view().language});
    if (!run) return run.problems().front();
    for (const std::string& name : step.names) run.value()->seats().take(name);
    app_.teach(std::move(run.value()));
    settle();
    return {};
#else
    return step.file + ": cannot start a class: this build has no classroom support";
#endif
  }

  Failure act(const PresentStep& step) {
    std::vector<std::string> words;
    for (const std::string& word : step.files) {
      const auto file = course::referenced_file(word);
      if (!file) return file.problems().front();
      words.push_back(found(file.value()));
    }
    const auto playlist = lecture::expand_playlist(words);
    if (!playlist) return playlist.problems().front();
    if (const auto& plan = playlist.value().plan) {
      for (const std::string& warning : plan->findings.as_warnings()) std::cerr << "lockstep drive: " + warning + "\n";
      app_.perform(cmd::FollowLecturePlan{*plan});
    }
    for (const std::string& file : playlist.value().files) {
      if (const auto opened = Document::open(file); !opened) return opened.problems().front();
    }
    app_.perform(cmd::PresentFiles{playlist.value().files});
    settle();
    return {};
  }

  Failure act(const VoteStep& step) {
#if LOCKSTEP_WITH_CLASSROOM
    const auto session = voting::VoteSession::open({.log = step.log});
    if (!session) return session.problems().front();
    std::printf("%s\n", session.value()->link().c_str());
    std::fflush(stdout);
    app_.perform(cmd::UseVoteSession{session.value()});
    settle();
    return {};
#else
    return step.log + ": cannot start voting: this build has no classroom support";
#endif
  }

  Failure act(const RoamStep& step) {
    Roamer roamer(step.seed);
    for (int64_t i = 0; i < step.steps && !ends_(); ++i) {
      const Whim whim = roamer.next(app_.items(), window_.size());
      std::fprintf(stderr, "%s\n", whim.text().c_str());  // The last one before a crash is the culprit.
      hands_.follow(whim);
      if (app_.document().world() == World::kLive) app_.perform(cmd::ToggleLive{});  // Not for long.
      app_.view().connect.cancel(app_.document());  // Random keys must never become a server address.
    }
    return {};
  }

  Failure act(const PixelStep& step) {
    scene::Rgb wanted;
    if (!color_named(step.color, app_.palette(), wanted)) return "unknown color: " + step.color;
    scene::Rect area = {step.at.x, step.at.y, 1, 1};
    if (!step.item.empty()) {
      const Item* item = app_.items().find(step.item);
      if (item == nullptr || item->rect.w <= 0) return "\"" + step.item + "\" is not visible";
      area = item->rect;
    }
    int32_t nearest = 256;
    for (auto y = static_cast<int32_t>(area.y); static_cast<float>(y) < area.bottom(); ++y) {
      for (auto x = static_cast<int32_t>(area.x); static_cast<float>(x) < area.right(); ++x) {
        nearest = std::min(nearest, distance(x, y, wanted));
      }
    }
    if (nearest <= step.tolerance) return {};
    return "no pixel matches " + step.color + "; the closest differs by " + std::to_string(nearest);
  }

  /// The largest difference of a channel.
  int32_t distance(int32_t x, int32_t y, scene::Rgb wanted) {
    const Window::Pixels& p = hands_.pixels();
    if (x < 0 || y < 0 || x >= p.width || y >= p.height) return 256;
    const size_t at = (static_cast<size_t>(y) * static_cast<size_t>(p.width) + static_cast<size_t>(x)) * 3;
    return std::max(
        {std::abs(p.rgb[at] - wanted.r), std::abs(p.rgb[at + 1] - wanted.g), std::abs(p.rgb[at + 2] - wanted.b)});
  }

  Failure act(const DesktopStep& step) {
    hands_.leave_to_desktop(static_cast<double>(step.seconds));
    return {};
  }

  Failure act(const WhereStep& step) {
    hands_.reveal(step.id);
    const Item* item = app_.items().find_like(step.id);
    if (item == nullptr || item->rect.w <= 0)
      return "\"" + step.id + "\" is not visible; similar ids: " + hands_.similar(step.id);
    const scene::Point at = item->rect.center();
    const scene::Point window = window_.place();
    std::printf("%s %d %d\n", item->id.c_str(), static_cast<int>(window.x + at.x), static_cast<int>(window.y + at.y));
    std::fflush(stdout);
    return {};
  }

  Failure act(const PictureStep& step) {
    const Window::Pixels& p = hands_.pixels();
    i18n::set_diagnostic_language(error_language_);  // Painting has drawn a frame.
    const auto put = [](void* out, void* bytes, int count) {
      static_cast<std::ostream*>(out)->write(static_cast<const char*>(bytes), count);
    };
    const auto problem = scenario::write_file(step.file, [&](std::ostream& out) {
      stbi_write_png_to_func(put, &out, p.width, p.height, 3, p.rgb.data(), 3 * p.width);
    });
    if (problem) return *problem;
    return {};
  }

  Failure act(const SizeStep& step) {
    if (!hands_.resize(step.size)) return too_small(step.size);
    return {};
  }

  scenario::Problem too_small(scene::Size wanted) const {
    const auto text = [](scene::Size size) {
      return std::to_string(static_cast<int>(size.w)) + "x" + std::to_string(static_cast<int>(size.h));
    };
    return {.file = "size " + text(wanted),
            .message = "the window does not fit on the screen and was resized to " + text(window_.size()) +
                       "; use a larger screen or a smaller window",
            .kind = scenario::ProblemKind::kEnvironment};
  }

  Failure act(const DayStep& step) {
    today_ = step.day;
    settle();
    return {};
  }

  Failure act(const InteractiveStep& step) {
    app_.view().chance = step.seed;
    settle();
    return {};
  }

  Failure act(const LookStep& step) {
    View& view = app_.view();
    if (!step.language.empty()) view.language = step.language == "zh" ? trace::Language::kZh : trace::Language::kEn;
    if (step.theme == "dark") view.theme = scene::Theme::kDark;
    if (step.theme == "light") view.theme = scene::Theme::kLight;
    if (step.theme == "print") view.theme = scene::Theme::kPrint;
    if (step.font_px > 0) view.font_px = step.font_px;
    settle();
    return {};
  }

  App& app_;
  Window& window_;
  Hands hands_;
  course::Day& today_;
  const std::function<bool()>& ends_;
  i18n::Language error_language_;  ///< of the command line; each frame switches back to the window's
};

/// True if the step reads pixels, or leaves the window to someone who may.
bool needs_painting(const Step& step) {
  if (const auto* study = std::get_if<StudyStep>(&step)) return !study->pictures.empty();
  return std::holds_alternative<PixelStep>(step) || std::holds_alternative<PictureStep>(step) ||
         std::holds_alternative<DesktopStep>(step);
}

int report_script_problems(const std::vector<scenario::Problem>& problems) {
  int code = 2;
  for (const scenario::Problem& problem : problems) {
    std::cerr << "lockstep drive: " + scenario::describe(problem) + "\n";
    if (problem.kind == scenario::ProblemKind::kEnvironment) code = 3;
  }
  return code;
}

}  // namespace

int drive_main(const DriveOptions& options) {
  const auto script = read_script(options.script);
  if (!script) return report_script_problems(script.problems());
  const i18n::Language error_language = i18n::diagnostic_language();
  course::Day day = kDay;
  startup::Startup session({.size = kScriptWindow,
                            .progress = options.progress,
                            .today = [&] { return day; },
                            .second_of_day = [] { return kSecondOfDay; }});
  App& app = session.app();
  app.items().listen();
  if (const auto problems = session.open(); !problems.empty()) return report_script_problems(problems);
  const std::vector<Step>& steps = script.value().steps;
  const bool paints = !painting_is_optional() || std::any_of(steps.begin(), steps.end(), needs_painting);
  auto window = Window::open({.size = kScriptWindow, .scripted = true, .paints = paints});
  if (!window) return report_script_problems(window.problems());
  session.begin({kScriptWindow});
  Driver driver(app, *window.value(), day, options.ends, error_language);
  driver.settle();
  app.load_course();  // As a window does once it is idle.
  for (size_t i = 0; i < steps.size() && !options.ends(); ++i) {
    const Failure failure = driver.run(steps[i]);
    if (!failure) continue;
    std::cerr << fmt::format("lockstep drive: {}#/steps/{}: {}\n", options.script, i, failure->why);
    return failure->code;
  }
  return 0;
}

}  // namespace lockstep::gui
