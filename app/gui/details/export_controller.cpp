// Exports the run to the user's folders or to the clipboard.
#include <imgui.h>

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <string>
#include <tuple>
#include <utility>

#include "base/paths.h"
#include "gui/details/export_source.h"
#include "gui/details/shown_pictures.h"
#include "gui/model/commands/export.h"
#include "gui/model/controller.h"
#include "gui/model/exporter.h"
#include "gui/model/host_exporter.h"
#include "gui/model/problem_text.h"
#include "gui/model/saved_message.h"
#include "gui/model/signals.h"
#include "gui/player/side_by_side/run_pair.h"
#include "gui/player/turns/turn_state.h"
#include "i18n/hints.h"
#include "i18n/messages.h"
#include "platform/host.h"
#include "platform/output.h"
#include "platform/places.h"
#include "storyboard/describe.h"
#include "storyboard/incident.h"
#include "trace/json.h"

namespace lockstep::gui {
namespace {

class ExportController final : public Controller {
 public:
  explicit ExportController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(*exporter_);
    workspace.models.publish(task_);
    workspace.models.publish(state_);
    on<cmd::ToggleExportPanel>([this] { toggle_panel(); });
    on<cmd::ExportScene>([this](const auto& command) { open_scene(command); });
    on<cmd::DocumentReplaced>([this] { state_.source.reset(); });
    on<cmd::SelectExportRange>([this](const auto& command) { state_.range = command.range; });
    on<cmd::SelectExportSteps>([this](const auto& command) { select_steps({command.first, command.last}); });
    on<cmd::SelectExportTheme>([this](const auto& command) { state_.theme = command.theme; });
    on<cmd::Export>([this](const auto& command) { start(command.format); });
    on<cmd::CancelExport>([this] { task_.stop(); });
  }

  void update(double /*seconds*/) override {
    const auto outcome = task_.take_outcome();
    if (!outcome) return;
    if (outcome->stopped) return conclude(i18n::tr(view_.language, "gui.taking_stopped"));
    if (outcome->problem) return conclude(problem_text(*outcome->problem));
    conclude(saved_message(view_.language, outcome->path), {.is_success = true});
  }

  void before_draw() override {
    if (!view_.taking) return state_.source.reset();
    source();
  }

  std::optional<double> wake_after() const override { return task_.wake_after(); }

 private:
  /// The run, the place in it and the language. A live run's place changes all the time, so it does not count.
  using SourceKey = std::tuple<uint64_t, int64_t, screen::Kind, i18n::Language>;

  /// The runs stop, so that the picture stays the one that the user wants.
  void toggle_panel() {
    const PairState& both = workspace_.models.get<PairState>();
    if (both.pair && both.concealed) return;
    if (both.pair && both.pair->playing()) workspace_.run(cmd::PlayPair{});
    view_.taking = !view_.taking;
    view_.help = view_.searching = false;
    if (view_.taking && view_.playback.playing && !view_.playback.until && !tape().runs_by_itself())
      view_.playback.pause();
  }

  void open_scene(const cmd::ExportScene& scene) {
    auto made = export_source(scene, view_.language);
    if (!made) return report(made.problems().front());
    state_.selected = state_.source.emplace(std::move(made.value())).suggested;
    state_.range = cmd::ExportRange::kSteps;
    view_.taking = true;
  }

  /// Makes it again, with its suggested range, once the window shows something else.
  const ExportSource& source() {
    if (state_.source && state_.source->is_scene()) return *state_.source;
    const int64_t position = tape().runs_by_itself() ? trace::kNoEvent : tape().position();
    const SourceKey key = {document().past(), position, view_.screen.kind, view_.language};
    if (std::exchange(source_key_, key) == key && state_.source) return *state_.source;
    const ExportSource& made = state_.source.emplace(export_source(workspace_));
    state_.selected = made.suggested;
    return made;
  }

  void select_steps(StepRange range) {
    const size_t last = std::min(range.last, source().steps.size() - 1);
    state_.selected = {std::min(range.first, last), last};
    state_.range = cmd::ExportRange::kSteps;
  }

  void conclude(std::string message, const NoticeStyle& style = {}) {
    workspace_.notice(message, style);
    state_.result = std::move(message);
  }

  void start(Take format) {
    if (!exporter_->supports(format)) return notify(platform::host().export_unavailable);
    if (format == Take::kCommand) return copy_command();
    if (format == Take::kText) {
      const trace::Trace& run = document().trace();
      return copy(trace::transcript(run.snapshot(shown_position()), run.lock_path(), view_.language),
                  i18n::message(view_.language, "gui.taken_text"));
    }
    if (task_.is_under_way()) return;
    if (const auto problem = exporter_->missing_tool(format)) return conclude(problem->message);
    const ExportJob job = job_for(format);
    if (is_picture(format) && job.exhibits.empty()) return notify("gui.take_no_picture");
    task_.start(file_for(job), exporter_->prepare(job));
  }

  ExportJob job_for(Take format) {
    const ExportSource& from = source();
    ExportJob job = {.format = format, .language = view_.language, .theme = theme(), .run = from.run};
    if (is_picture(format)) job.exhibits = shown_pictures(workspace_);
    const bool has_range = is_animation(format) || format == Take::kMermaidSpan;
    const std::optional<StepRange> range = has_range ? state_.steps() : std::nullopt;
    if (range) {
      job.run = from.steps[range->last].run;
      job.span = from.span_of(*range);
      job.span.last = storyboard::end_of_moment(*job.run, job.span.last);
    }
    job.clips = [clips = from.clips, range] { return clips(range); };
    return job;
  }

  scene::Theme theme() const { return state_.theme.value_or(view_.theme); }

  std::optional<TimeUs> looked_at() const { return workspace_.models.get<turns::TurnState>().display.looked_at(); }

  /// Of the picture on screen.
  TimeUs shown_time_us() const {
    if (const RunPair* pair = workspace_.models.get<PairState>().pair.get()) return pair->now_us();
    if (view_.tried && view_.tried->branch.end() >= 0)
      return view_.tried->branch.run.time_at(view_.tried->branch.end());
    return looked_at().value_or(view_.playback.now_us);
  }

  /// The last event that the picture of the open run shows.
  int64_t shown_position() const {
    const std::optional<TimeUs> time_us = looked_at();
    return time_us ? std::min(tape().position(), tape().trace().index_at(*time_us)) : tape().position();
  }

  /// An unused name such as "lockstep-L18-8.572s.png".
  std::string file_for(const ExportJob& job) const {
    if (state_.source && state_.source->is_scene()) return free_file(state_.source->scene_name, job.format);
    const auto time_at = [&](int64_t index) { return time_in_name(index < 0 ? 0 : job.run->time_at(index)); };
    std::string name = "lockstep-" + (document().id().empty() ? "run" : document().id());
    for (char& c : name) c = (c >= 0 && c <= ' ') || c == '/' || c == '\\' ? '-' : c;
    if (is_picture(job.format)) name += "-" + time_in_name(shown_time_us());
    if (job.span.last != trace::Span().last) name += "-" + time_at(job.span.first - 1) + "-" + time_at(job.span.last);
    return free_file(name, job.format);
  }

  static std::string free_file(const std::string& name, Take format) {
    const bool is_graphic = is_picture(format) || is_animation(format);
    const std::string folder = picture::folder_of(is_graphic ? picture::Place::kPictures : picture::Place::kDocuments);
    return scenario::free_name(
        base::path_text(std::filesystem::path(folder) / (base::valid_file_name(name) + file_suffix(format))));
  }

  void copy(const std::string& text, std::string_view what) {
    ImGui::SetClipboardText(text.c_str());
    notify_done("gui.copied", what);
  }

  /// Copies a command that draws this moment. A run that its file cannot reproduce is saved as a trace first.
  void copy_command() {
    const bool is_played = document().world() == World::kSimulated && document().attempt() == nullptr;
    const bool is_as_written =
        document().world() == World::kRecorded || (is_played && tape().branch() == 0 && !tape().own_after());
    std::error_code error;
    std::string file = base::normal_path_text(std::filesystem::absolute(document().file(), error));
    std::string variant;
    if (!is_as_written || document().file().empty()) {
      const ExportJob job = job_for(Take::kTrace);
      file = file_for(job);
      const auto problem = scenario::write_file(file, [&](std::ostream& out) { write_json_lines(*job.run, out); });
      if (problem) return report(*problem);
    } else if (document().lesson() != nullptr && document().variant()) {
      variant = " --variant " + document().lesson()->variants[*document().variant()].id;
    }
    const bool is_step = is_as_written && !document().file().empty() && !source().step_id.empty() && !looked_at();
    const std::string at = is_step ? "step:" + shell_word(source().step_id) : std::to_string(shown_position() + 1);
    const std::string line = i18n::program_name() + " draw " + shell_word(file) + variant + " --at " + at +
                             theme_option(theme()) + " --lang " + (view_.chinese() ? "zh" : "en") + " --out moment.png";
    copy(line, line);
  }

  static std::string theme_option(scene::Theme theme) {
    if (theme == scene::Theme::kDark) return "";
    return theme == scene::Theme::kLight ? " --theme light" : " --theme print";
  }

  static std::string time_in_name(TimeUs time_us) {
    std::string text = trace::time_text(time_us);
    std::erase(text, ' ');
    return text;
  }

  static std::string shell_word(const std::string& word) {
    const bool is_plain = word.find_first_of(" '\"\\$`*?[]{}()<>|&;!#~\t\n") == std::string::npos;
    if (is_plain) return word;
    if (base::kWindowsPaths) return '"' + word + '"';  // for both cmd and PowerShell
    std::string quoted = "'";
    for (const char c : word) quoted += c == '\'' ? "'\\''" : std::string(1, c);
    return quoted + "'";
  }

  std::unique_ptr<Exporter> exporter_ = make_host_exporter();
  ExportState state_;
  SourceKey source_key_;
  Taking task_;  ///< declared last: its thread uses the exporter
};

}  // namespace

std::unique_ptr<Controller> export_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<ExportController>(workspace);
}

}  // namespace lockstep::gui
