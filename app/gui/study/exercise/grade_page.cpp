// The page that tests a user's own lock, with all cases or as a stage of the exercise. It exists only in builds with
// real servers.
#if LOCKSTEP_WITH_LIVE
#include <GLFW/glfw3.h>

#include <array>
#include <filesystem>
#include <string>
#include <vector>

#include "base/paths.h"
#include "grade/cases.h"
#include "grade/diagnosis/causes.h"
#include "grade/passed_cases.h"
#include "gui/model/commands/grade.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/study.h"
#include "gui/model/panel.h"
#include "gui/study/exercise/exercise_view.h"
#include "gui/study/exercise/grading.h"
#include "gui/study/exercise/tool_notice.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/file_list.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/output_view.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/text_field.h"
#include "gui/widgets/user_source.h"
#include "platform/data_folder.h"

namespace lockstep::gui {
namespace {

class GradePage final : public TabContent {
 public:
  explicit GradePage(const course::ExerciseStage* stage = nullptr) : stage_(stage) {}

  nlohmann::json save() const override {
    return {{"path", path_.text}, {"stage", stage_ != nullptr ? stage_->chapter : ""}};
  }

  void restore(const Frame& /*frame*/, const nlohmann::json& saved) override {
    const course::ExerciseStage* stage = course::exercise_stage_of(saved.value("stage", ""));
    if (stage_ != nullptr && stage != nullptr) stage_ = stage;
    set_path(saved.value("path", ""));
  }

  void draw(const Frame& frame) override {
    const Ui& ui = frame.ui;
    const auto& grading = frame.model<Grading>();
    read_keys(frame);
    gap(ui, 0.8f);
    if (stage_ != nullptr) {
      select_stage(frame);
      draw_exercise_intro(frame, *stage_, exercise_state(grading));
    } else {
      paragraph(ui, frame.word("grade.page.intro"), kDimText);
    }
    gap(ui, 0.5f);
    draw_path(frame, grading);
    std::error_code error;
    const bool is_file = std::filesystem::is_regular_file(path_.text, error);
    const bool is_folder = std::filesystem::is_directory(path_.text, error);
    const bool has_report = grading.running || shows_report(grading);
    draw_buttons(frame, grading, is_file || (is_folder && has_report), is_folder && !has_report);
    gap(ui, 0.6f);
    if (has_report) return draw_report(frame, grading);
    tools_.draw(frame, is_file ? path_.text : "");
    const bool shows_task = stage_ != nullptr && (is_file || awaits_starter());
    if (shows_task) draw_exercise_task(frame, *stage_, path_.text);
    if (is_file || shows_task) return;
    paragraph(ui, listed_folder(), kSmallDim);
    if (const auto picked = files_.draw(ui, path_.text)) set_path(*picked);
  }

 private:
  bool shows_report(const Grading& grading) const {
    return !grading.file.empty() && grading.file == path_.text && grading.stage == stage_ && !browsing_;
  }

  /// The path's folder, or the working directory. It ends with a slash.
  std::string listed_folder() const {
    std::error_code error;
    std::filesystem::path path = std::filesystem::absolute(path_.text.empty() ? "./" : path_.text, error);
    return base::normal_path_text(path.remove_filename());
  }

  /// Nothing is written to the learner's folders until they ask for a starter.
  bool awaits_starter() const { return stage_ != nullptr && path_.text.empty(); }

  ExerciseState exercise_state(const Grading& grading) const {
    if (awaits_starter()) return ExerciseState::kNoFile;
    const bool has_score = shows_report(grading) && !grading.running && !grading.cancelled &&
                           grading.report.problems.empty() && grading.report.candidates.empty();
    return has_score ? ExerciseState::kHasReport : ExerciseState::kHasFile;
  }

  /// A chapter opens the page with its id. The learner's file stays selected from one stage to the next.
  void select_stage(const Frame& frame) {
    const course::ExerciseStage* sought = course::exercise_stage_of(frame.view.sought.id);
    if (!frame.view.sought.fresh || sought == nullptr) return;
    stage_ = sought;
    set_path(path_.text.empty() ? latest_exercise_file() : path_.text);
  }

  /// Tab moves from the path through the buttons. Enter presses the focused one.
  void read_keys(const Frame& frame) {
    focus_moved_ = entered_ = false;
    for (const KeyPress& press : frame.presses) {
      entered_ = entered_ || (press.key == GLFW_KEY_ENTER && !ImGui::IsWindowAppearing());
      if (press.key != GLFW_KEY_TAB) continue;
      focus_ += press.shift ? buttons_ : 1;
      focus_moved_ = true;
    }
    focus_ %= buttons_ + 1;
    buttons_ = 0;
    if (focus_ != 0) scroll_with_keys(frame.ui, frame.presses);
    if (focus_moved_ && focus_ == 0) ImGui::SetScrollY(0);
  }

  bool add_button(ButtonRow& buttons, ButtonSpec spec) {
    spec.on = ++buttons_ == focus_;
    const bool clicked = buttons.add(spec);
    if (spec.on && focus_moved_) ImGui::SetScrollHereY();
    return clicked || (entered_ && spec.enabled && (spec.on || (spec.primary && focus_ == 0)));
  }

  void set_path(const std::string& path) {
    path_ = {path, path.size()};
    focus_ = 0;
    browsing_ = base::path_text(path).ends_with('/');
  }

  void start(const Frame& frame, const grade::LockSelection& selection) {
    frame.ask(cmd::StartGrading{path_.text, selection, stage_});
    tools_.forget();
    focus_ = 1;
    browsing_ = false;
  }

  void draw_path(const Frame& frame, const Grading& grading) {
    if (ImGui::IsMouseClicked(0) && cursor_row(frame.ui.em(kFieldEm)).contains(frame.mouse)) focus_ = 0;
    const bool covered = frame.is_page_covered() || frame.view.connect.open;
    const bool active = focus_ == 0 && !grading.running && !covered;
    form_field(frame.ui, {.id = "grade/path", .hint = frame.words("grade.page.hint"), .active = active}, path_);
    gap(frame.ui, 0.5f);
  }

  /// Enter does not run a folder that is only being browsed.
  void draw_buttons(const Frame& frame, const Grading& grading, bool picked, bool in_folder) {
    ButtonRow buttons(frame.ui, frame.presses, ButtonRow::Size::kLarge);
    if (grading.running) {
      if (add_button(buttons,
                     {.id = "grade/cancel", .text = frame.words("grade.page.cancel"), .enabled = !grading.cancelled}))
        frame.ask(cmd::CancelGrading{});
      return;
    }
    const bool again = picked && grading.file == path_.text;
    i18n::Key label = again ? "grade.page.run_again" : "grade.page.run";
    if (in_folder) label = "grade.page.run_folder";
    const bool is_main = picked || (!in_folder && !awaits_starter());
    const ButtonSpec run = {.id = "grade/run",
                            .text = frame.words(label),
                            .enabled = picked || in_folder,
                            .primary = is_main && !is_passed(frame)};
    if (add_button(buttons, run)) {
      start(frame, again && grading.report.problems.empty() ? grading.selection : grade::LockSelection{});
    }
    if (add_button(buttons, {.id = "grade/browse", .text = frame.words("grade.page.browse")}))
      set_path(listed_folder());
    if (stage_ != nullptr) return draw_starter_buttons(frame, buttons, picked);
    if (add_button(buttons, {.id = "grade/naive", .text = frame.words("grade.page.naive")})) {
      set_path(platform::data_folder() + "/recipes/examples/NaiveLock.java");
    }
    if (add_button(buttons, {.id = "grade/correct", .text = frame.words("grade.page.correct")})) {
      set_path(platform::data_folder() + "/recipes/examples/FairLock.java");
    }
  }

  void draw_starter_buttons(const Frame& frame, ButtonRow& buttons, bool picked) {
    const auto add = [&](const std::string& language, i18n::Key label) {
      const bool is_main = awaits_starter() && language == "java";
      if (!add_button(buttons, {.id = "exercise/" + language, .text = frame.words(label), .primary = is_main})) return;
      frame.ask(cmd::CreateStarter{language});
      set_path(exercise_file(language));
      entered_ = false;
    };
    add("java", "exercise.start_java");
    add("python", "exercise.start_python");
    if (add_button(buttons, {.id = "exercise/folder", .text = frame.words("exercise.open_folder"), .enabled = picked}))
      frame.ask(cmd::OpenFolderOf{path_.text});
    if (is_passed(frame)) {
      if (add_button(buttons, {.id = "exercise/continue", .text = frame.words("home.continue"), .primary = true}))
        frame.ask(cmd::Continue{});
    } else if (add_button(buttons, {.id = "exercise/later", .text = frame.words("exercise.later")})) {
      frame.ask(cmd::PutOffExercise{stage_->chapter});
    }
  }

  /// Continue then takes over from Run as the main button.
  bool is_passed(const Frame& frame) const {
    return stage_ != nullptr && course::is_passed(frame.learner.progress(), *stage_);
  }

  /// A saved report is judged by its own cases, even if the stage has more by now.
  static void draw_stage_verdict(const Ui& ui, course::ExerciseStage stage, const grade::Report& report) {
    std::erase_if(stage.cases,
                  [&](const std::string& id) { return course::index_of(report.cases, id) == report.cases.size(); });
    const std::vector<std::string> passed = grade::passed_cases(report);
    const scene::Role role = course::open_cases(stage, passed).empty() ? scene::Role::kOk : scene::Role::kDanger;
    const std::vector<std::string> lines = course::exercise_verdict(stage, passed, ui.language);
    paragraph(ui, lines.front(), strong_text(role));
    paragraph(ui, lines.back());
    gap(ui, 0.5f);
  }

  void draw_report(const Frame& frame, const Grading& grading) {
    const Ui& ui = frame.ui;
    const grade::Report& report = grading.report;
    const std::vector<grade::Case> cases =
        grading.stage != nullptr ? grade::select_cases(grading.stage->cases).value() : grade::all_cases();
    const size_t done = report.cases.size();
    if (grading.cancelled) {
      paragraph(ui, i18n::tr(ui.language, "grade.page.cancelled", done, cases.size()), kStrongText);
    } else if (!report.candidates.empty()) {
      draw_candidates(frame, report.candidates);
    } else if (!report.problems.empty()) {
      paragraph(ui, scenario::describe(report.problems.front()), {.ink = {.role = scene::Role::kDanger}});
      draw_adapter(frame, report.adapter);
      draw_lines(ui, report.compiler_output);
    } else if (grading.running && done < cases.size()) {
      paragraph(ui, i18n::tr(ui.language, "grade.page.progress", done + 1, cases.size(), cases[done].id), kStrongText);
      const grade::SearchProgress& search = report.search;
      if (search.total > 0)
        paragraph(ui, i18n::tr(ui.language, "grade.search_progress", search.done, search.total), kDimText);
      const float known = static_cast<float>(done) / static_cast<float>(cases.size());
      const float searched = search.total == 0 ? 0 : static_cast<float>(search.done) / static_cast<float>(search.total);
      progress_bar(ui, cases.back().search == grade::Disturbance::kNone ? known : (known + searched) / 2);
    } else {
      if (grading.stage != nullptr) draw_stage_verdict(ui, *grading.stage, report);
      if (is_passed(frame) && grade::passed_cases(report).size() < done)
        paragraph(ui, frame.word("exercise.passed_before"), kDimText);
      const std::vector<std::string> lines = grade::summary_of(report, ui.language);
      const size_t first = grading.stage != nullptr ? 1 : 0;  // The verdict has the counts.
      for (size_t i = first; i < lines.size(); ++i) paragraph(ui, lines[i], i == 0 ? kStrongText : kDimText);
    }
    draw_causes(frame, report);
    if (!report.adaptation.notes.empty()) gap(ui, 0.4f);
    for (const i18n::Text& note : report.adaptation.notes) paragraph(ui, note.in(ui.language), kSmallDim);
    for (size_t i = 0; i < done; ++i) draw_case(frame, report, i);
  }

  void draw_adapter(const Frame& frame, const grade::AdapterFile& adapter) {
    if (adapter.path.empty()) return;
    const Ui& ui = frame.ui;
    gap(ui, 0.5f);
    paragraph(ui, i18n::tr(ui.language, adapter.is_new ? "adapt.adapter.written" : "adapt.adapter.kept", adapter.path));
    draw_lines(ui, adapter.marked_lines);
    paragraph(ui, i18n::tr(ui.language, "adapt.adapter.command", adapter.command), kDimText);
    gap(ui, 0.3f);
    {
      ButtonRow buttons(ui, frame.presses);
      if (add_button(buttons, {.id = "grade/adapter/run", .text = frame.words("grade.page.run_adapter")})) {
        set_path(adapter.path);
        start(frame, {});
      }
      if (add_button(buttons, {.id = "grade/adapter/copy", .text = frame.words("grade.page.copy_path")}))
        ImGui::SetClipboardText(adapter.path.c_str());
    }
    gap(ui, 0.5f);
  }

  void draw_candidates(const Frame& frame, const std::vector<grade::Candidate>& candidates) {
    paragraph(frame.ui, frame.word("grade.page.choose"), kStrongText);
    gap(frame.ui, 0.3f);
    ButtonRow buttons(frame.ui, frame.presses);
    for (const grade::Candidate& one : candidates) {
      if (add_button(buttons, {.id = "grade/choose/" + one.name, .text = one.name})) start(frame, one.selection);
    }
  }

  void draw_case(const Frame& frame, const grade::Report& report, size_t index) {
    const grade::CaseResult& result = report.cases[index];
    constexpr std::array kVerdictRoles = {scene::Role::kOk, scene::Role::kWarn, scene::Role::kDanger,
                                          scene::Role::kTextDim};
    const Ui& ui = frame.ui;
    const Style verdict = strong_text(kVerdictRoles[static_cast<size_t>(result.verdict)]);
    if (index == 0 || !grade::shares_next_reason(report, index - 1)) gap(ui, 0.7f);
    flow(ui, {{.text = grade::label_of(result.verdict, ui.language) + "  ", .style = verdict},
              {.text = result.id, .style = kStrongText},
              {.text = result.orders > 0 ? "  " + i18n::tr(ui.language, "grade.orders", *result.orders) : "",
               .style = kDimText}});
    if (!result.client.empty()) return;  // draw_causes() lists its findings.
    if (!grade::shares_next_reason(report, index)) paragraph(ui, result.why.in(ui.language), kDimText);
  }

  void draw_causes(const Frame& frame, const grade::Report& report) {
    const Ui& ui = frame.ui;
    int number = 0;
    for (const diagnosis::Cause& cause : diagnosis::causes_of(report)) {
      const grade::CaseResult& found = *cause.finding;
      const scene::Role role = found.verdict == grade::Verdict::kFail ? scene::Role::kDanger : scene::Role::kWarn;
      gap(ui, 0.9F);
      ++number;
      const std::string label = std::to_string(number) + ". " + grade::label_of(found.verdict, ui.language) + "  ";
      const std::string fix = found.fix.en.empty() ? "" : i18n::tr(ui.language, "grade.usual_fix", found.fix);
      flow(ui, {{.text = label, .style = strong_text(role)}, {.text = fix, .style = kStrongText}});
      paragraph(ui, found.why.in(ui.language));
      if (!found.locations.empty()) draw_source_excerpts(ui, {found.locations.back()}, 0);
      if (!cause.exception().empty()) {
        draw_lines(ui, {cause.exception()});
      } else if (found.fix.en.empty()) {
        draw_lines(ui, found.output);
      }
      paragraph(ui, cause.extent(ui.language), kDimText);
      draw_links(frame, found, cause.lesson, {cause.index, cause.failure});
    }
  }

  void draw_links(const Frame& frame, const grade::CaseResult& result, const std::string& lesson,
                  const cmd::ShowGradedCase& show) {
    const Ui& ui = frame.ui;
    const std::string id = result.id + (show.failure == 0 ? "" : "-" + std::to_string(show.failure + 1));
    gap(ui, 0.2f);
    ButtonRow buttons(ui, frame.presses);
    if (add_button(buttons, {.id = "grade/trace/" + id, .text = frame.words("grade.page.open_trace")})) frame.ask(show);
    if (frame.find_entry(lesson) == nullptr) return;
    const std::string text = frame.say("grade.page.open_lesson", {frame.ui.lesson_label(lesson)});
    if (add_button(buttons, {.id = "grade/lesson/" + id, .text = text})) frame.open_lesson(lesson);
  }

  static void draw_lines(const Ui& ui, const std::vector<std::string>& lines) {
    std::string text;
    // The space keeps a line from being shown as a shell command.
    for (const std::string& line : lines) text.append(" ").append(line).append("\n");
    if (!text.empty()) draw_output(ui, text);
  }

  const course::ExerciseStage* stage_;  // nullptr on the page that runs all cases
  Typed path_;
  ToolNotice tools_;
  FileList files_{"grade/file", {".java", ".py"}};
  int focus_ = 0;  // 0 is the path, and the buttons follow.
  int buttons_ = 0;
  bool focus_moved_ = false;
  bool entered_ = false;
  bool browsing_ = false;  // The path's folder is listed even if it has a report.
};

}  // namespace

std::unique_ptr<TabContent> grade_page() { return std::make_unique<GradePage>(); }
std::unique_ptr<TabContent> exercise_page() { return std::make_unique<GradePage>(&course::exercise_stages().front()); }

}  // namespace lockstep::gui
#endif
