// Applies edits to the sandbox's scenario and keeps the open document in step with it.
#include <algorithm>
#include <set>
#include <utility>

#include "course/lesson/scenario_claims.h"
#include "gui/model/commands/explore.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/controller.h"
#include "gui/model/exploration.h"
#include "gui/model/saved_json.h"
#include "gui/model/signals.h"
#include "gui/model/templates.h"
#include "gui/sandbox/free_play/plays.h"
#include "gui/sandbox/sandbox.h"
#include "gui/sandbox/scenario_edits.h"
#include "gui/sandbox/shown_run.h"
#include "play/fault_script.h"
#include "play/retelling.h"
#include "scenario/reading.h"
#include "scenario/service_change.h"
#include "storyboard/move_words.h"
#include "trace/faults.h"

namespace lockstep::gui {
namespace {

using nlohmann::json;

class SandboxController final : public Controller {
 public:
  explicit SandboxController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(sandbox_);
    workspace.models.publish(status_);
    on<cmd::OpenSandbox>([this] {
      if (!sandbox_.source.is_null()) return show_form();
      workspace_.run(cmd::OpenScenario{{"", free_play::shop_scenario()}});
    });
    on<cmd::LoadSandbox>([this](const auto& command) { load(command); });
    on<cmd::EditScenario>([this](const auto& command) { apply(command, true); });
    on<cmd::TypeInField>([this](const auto& command) {
      sandbox_.entry = command.entry;
      if (!sandbox_.message_field.empty()) set_message({});
    });
    on<cmd::ApplyField>([this] { apply_entry(); });
    on<cmd::UndoInSandbox>([this] { undo(); });
    on<cmd::SelectInForm>([this](const auto& command) {
      sandbox_.section = command.section;
      sandbox_.client = command.client;
      if (!sandbox_.message_field.empty()) set_message({});
      rebuild_form();
    });
    on<cmd::ToggleTemplates>([this] {
      sandbox_.choosing_template =
          !view_.screen.is_free() && (!sandbox_.choosing_template || view_.tab != Tab::kLesson);
      view_.tab = Tab::kLesson;
    });
    on<cmd::Close>([this] { sandbox_.choosing_template = false; });
    on<cmd::Navigated>([this] { sandbox_.choosing_template = false; });
    on<cmd::ToggleAutoExplore>([this] {
      sandbox_.auto_explore = !sandbox_.auto_explore;
      flush();
      if (sandbox_.auto_explore) {
        explore_again();
      } else {
        exploration().stop();
      }
    });
    on<cmd::SandboxFileChanged>([this] {
      if (status_.shown) document().set_title(title());
      update_status();
    });
    on<cmd::AllowFault>([this] { allowed_faults_changed_ = status_.shown; });
    on<cmd::DocumentReplaced>([this](const auto& command) {
      if (std::exchange(status_.shown, false)) leave(*command.previous);
    });
    on<cmd::FlushSandbox>([this] { flush(); });
    // These replace the simulated run, which holds the injected faults.
    on<cmd::ToggleLive>([this] { flush(); });
    on<cmd::StartLive>([this] { flush(); });
    on<cmd::ShowCounterexample>([this] { flush(); });
  }

  void after_frame(double /*seconds*/) override {
    if (std::exchange(allowed_faults_changed_, false)) {
      const json faults = scenario::faults_to_json(exploration().faults());
      apply({[&](json& source, const auto&) { source["faults"] = faults; }}, false);
    }
    update_status();
  }

  void save_state(nlohmann::json& screen) override {
    if (sandbox_.source.is_null()) return;
    if (status_.shown) screen["sandbox"] = true;
    if (status_.shown && view_.show_everything) screen["details"] = true;
    // Before quitting, the user has saved the changes or chosen to discard them.
    std::vector<json> history = undo_steps_to_resume();
    const json source = status_.may_quit ? sandbox_.saved.content : history.back();
    history.pop_back();
    view_.saved["sandbox"] = {{"source", source},
                              {"history", history},
                              {"file", sandbox_.saved.path},
                              {"file_content", sandbox_.saved.content},
                              {"section", sandbox_.section},
                              {"client", resume::or_null(sandbox_.client)},
                              {"auto_explore", sandbox_.auto_explore}};
  }

  void restore_state(const nlohmann::json& screen) override {
    resume::read_part(view_.saved, "sandbox", [&](const json& saved) {
      ScenarioFile file = {saved.value("file", ""), saved.at("file_content")};
      json source = saved.at("source");
      // Without unsaved changes, the file counts: it may have been edited elsewhere.
      if (const json now = file.path.empty() ? json() : json_in_file(file.path);
          source == file.content && now.is_object())
        source = file.content = now;
      if (source.is_null()) return;
      const auto read = course::scenario_claims_from_json(source, file.path);
      if (!read) return report(read.problems().front());
      sandbox_ = {.source = source, .scenario = read.value().scenario, .saved = file};
      sandbox_.history = saved.value("history", std::vector<json>());
      sandbox_.client = resume::index_at(saved, "client", SIZE_MAX);
      rebuild_form();
      constexpr size_t kFormSections = static_cast<size_t>(FormSection::kScript) + 1;
      sandbox_.section = static_cast<FormSection>(resume::index_at(saved, "section", kFormSections).value_or(0));
      sandbox_.auto_explore = saved.value("auto_explore", false);
      if (screen.contains("sandbox")) show_form();
      if (status_.shown) view_.show_everything = screen.contains("details");
      update_status();
    });
  }

 private:
  /// The last sources of the history and the current one, followed by one for each of the run's injected faults.
  std::vector<json> undo_steps_to_resume() {
    constexpr size_t kEarlierSourcesMax = 20;
    const auto earlier = static_cast<ptrdiff_t>(std::min(sandbox_.history.size(), kEarlierSourcesMax));
    std::vector<json> sources(sandbox_.history.end() - earlier, sandbox_.history.end());
    sources.push_back(sandbox_.source);
    if (status_.may_quit || !status_.shown || !has_injected_faults(document())) {
      with_faults_.reset();
      return sources;
    }
    const std::pair<uint64_t, int64_t> run = {document().past(), trace::last_fault_in(tape().trace())};
    if (!with_faults_ || with_faults_->first != run) {
      with_faults_ = {run, sources_between_faults(*tape().run(), sandbox_.source)};
      with_faults_->second.push_back(with_faults_of(*tape().run(), sandbox_.source));
    }
    sources.insert(sources.end(), with_faults_->second.begin(), with_faults_->second.end());
    return sources;
  }

  Exploration& exploration() { return workspace_.models.get<Exploration>(); }

  scenario::Text title() const {
    const std::string name = sandbox_.saved.path.empty() ? sandbox_.scenario.name : file_name_of(sandbox_.saved.path);
    const bool is_built_in =
        sandbox_.saved.path.empty() && (!free_play::play_of(sandbox_.scenario).empty() || is_template(name));
    return name.empty() || is_built_in ? i18n::both("sandbox.title") : i18n::both("sandbox.named_title", name);
  }

  static bool is_template(const std::string& name) {
    const auto& all = sandbox::templates();
    return all &&
           std::any_of(all.value().begin(), all.value().end(), [&](const auto& one) { return one.name == name; });
  }

  void update_status() {
    status_.unsaved = sandbox_.source != sandbox_.saved.content || (sandbox_.entry && sandbox_.entry->changed()) ||
                      (status_.shown && has_injected_faults(document()));
  }

  void set_message(std::string text, std::string field_id = {}) {
    sandbox_.message = std::move(text);
    sandbox_.message_field = std::move(field_id);
  }

  void load(const cmd::LoadSandbox& command) {
    constexpr size_t kQuickSearchClients = 3;
    const ScenarioFile& file = command.file;
    const auto read = course::scenario_claims_from_json(file.content, file.path);
    if (!read) return report(read.problems().front());
    sandbox_ = {.source = file.content, .scenario = read.value().scenario, .saved = file};
    if (command.from_document) record_faults(document());
    rebuild_form();
    if (command.from_document && !leading_bugs_.empty()) {
      sandbox_.section = FormSection::kBugs;
      sandbox_.auto_explore =
          sandbox_.scenario.clients.size() <= kQuickSearchClients && sandbox_.scenario.servers.size() == 1;
    }
    const bool was_editing =
        (std::exchange(status_.shown, false) || command.from_document) && view_.screen.kind == screen::Kind::kDetails;
    show_form();
    view_.show_everything = was_editing || file.content == starter_scenario();
  }

  void show_form() {
    if (!status_.shown) {
      restart();
      explore_again();
    }
    view_.page = view_.below = Page::kNone;
    view_.tab = Tab::kLesson;
  }

  /// The scenario stays in memory while another document is shown.
  void leave(Document& previous) {
    const bool faults_lost = has_injected_faults(previous) && !record_faults(previous);
    if (sandbox_.auto_explore) exploration().stop();
    update_status();
    if (faults_lost) return workspace_.notice(sandbox_.message);
    if (status_.unsaved) notify("sandbox.kept_in_background");
  }

  void restart() {
    const Tab tab = view_.tab;
    const bool shows_details = view_.show_everything && status_.shown;
    with_faults_.reset();
    const std::string selected = view_.chosen;
    status_.shown = false;  // This is not leaving the sandbox.
    workspace_.show(Document::of_run("", title(), play::Run(sandbox_.scenario)));
    status_.shown = true;
    view_.tab = tab;
    view_.show_everything = shows_details;
    workspace_.select_client(selected);
  }

  void explore_again() {
    exploration().turn_to(sandbox_.scenario);
    if (sandbox_.auto_explore) exploration().start();
  }

  /// Enabled bugs are listed first, but keep their places while the user switches them.
  void rebuild_form() {
    if (sandbox_.client >= sandbox_.source.at("clients").size()) sandbox_.client.reset();
    sandbox_.entry.reset();
    sandbox_.choosing_template = false;
    std::vector<FormField>& fields = sandbox_.fields;
    fields = form_fields(sandbox_.source, sandbox_.scenario, sandbox_.client);
    if (sandbox_.section != FormSection::kBugs) {
      leading_bugs_.clear();
      for (const FormField& field : fields) {
        if (field.bug_enabled) leading_bugs_.insert(field.id());
      }
    }
    std::stable_partition(fields.begin(), fields.end(),
                          [this](const FormField& field) { return leading_bugs_.contains(field.id()); });
  }

  /// Makes `source` the current one if it is valid.
  std::optional<scenario::Problem> accept(json source) {
    const auto read = course::scenario_claims_from_json(source, "");
    if (!read) return read.problems().front();
    if (source != sandbox_.source) sandbox_.history.push_back(std::exchange(sandbox_.source, std::move(source)));
    sandbox_.scenario = read.value().scenario;
    return std::nullopt;
  }

  /// Turns the run's injected faults into script steps. False if there are none or no script reproduces them.
  bool record_faults(Document& played) {
    if (!has_injected_faults(played)) return false;
    const play::Run& run = *played.tape().run();
    const std::vector<json> undo_steps = sources_between_faults(run, sandbox_.source);
    const bool is_from_file = !sandbox_.saved.path.empty() &&
                              sandbox_.saved.content.value("steps", json()) == sandbox_.source.value("steps", json());
    if (!sandbox_.scenario.steps.empty() && (is_from_file || !view_.screen.is_free()))
      set_message(i18n::tr(view_.language, "sandbox.script_rewritten"));
    if (const auto problem = accept(with_faults_of(run, sandbox_.source))) {
      set_message(i18n::tr(view_.language, "sandbox.faults_not_kept", problem->message));
      return false;
    }
    sandbox_.history.insert(sandbox_.history.end(), undo_steps.begin(), undo_steps.end());
    return true;
  }

  void restart_in_place() {
    const TimeUs now_us = view_.playback.now_us;
    restart();
    tape().seek_time(now_us + play::kScriptDriftUs);
    workspace_.after_seek();
  }

  void flush() {
    apply_entry();
    if (status_.shown && record_faults(document())) restart_in_place();
    update_status();
  }

  void apply(const cmd::EditScenario& command, bool may_remove) {
    set_message({});
    const bool has_new_script = status_.shown && record_faults(document());
    json source = sandbox_.source;
    command.edit(source, sandbox_.scenario);
    const size_t removed = may_remove ? remove_dangling(source) : 0;
    const scenario::Scenario previous = sandbox_.scenario;
    if (const auto problem = accept(source)) {
      if (has_new_script) restart_in_place();
      const std::string label = label_at(sandbox_.fields, problem->pointer, view_.language);
      return set_message(i18n::tr(view_.language, "sandbox.not_applied", label, problem->message), command.field_id);
    }
    report_removals(previous, removed);
    after_edit(command.is_shown_already);
  }

  /// `removed` counts the references that the edit has left dangling.
  void report_removals(const scenario::Scenario& previous, size_t removed) {
    const std::vector<scenario::ClientSpec>& clients = sandbox_.scenario.clients;
    const bool has_other_service = !clients.empty() && scenario::needs_other_service(previous, clients.front().options);
    if (removed == 0 && !has_other_service) return;
    const std::vector<scenario::Intervention> dropped = scenario::dropped_faults(previous, sandbox_.scenario);
    if (has_other_service && !dropped.empty()) {
      set_message(i18n::tr(view_.language, "sandbox.dropped_faults", storyboard::words_of(dropped, view_.language)));
    } else if (removed > 0) {
      set_message(i18n::tr(view_.language, "sandbox.removed_references", removed));
    }
  }

  void after_edit(bool keeps_run = false) {
    rebuild_form();
    if (!status_.shown) return;
    if (!keeps_run) restart();
    explore_again();
  }

  /// A typing mistake must not remove anything, so text that breaks a reference is rejected.
  void apply_entry() {
    if (!sandbox_.entry || !sandbox_.entry->changed()) return sandbox_.entry.reset();
    const FormField field = sandbox_.entry->field;
    const json value = parse_field(field, sandbox_.entry->text);
    apply({[&](json& source, const auto& current) { set_field(source, current, field, value); }, field.id()}, false);
  }

  void undo() {
    if (view_.screen.is_free() && document().world() != World::kSimulated) return notify("gui.nothing_to_undo");
    if (has_injected_faults(document()) || sandbox_.history.empty()) return workspace_.run(cmd::Undo{});
    json source = std::move(sandbox_.history.back());
    sandbox_.history.pop_back();
    const auto read = course::scenario_claims_from_json(source, "");  // It may come from the resume file.
    if (!read) return report(read.problems().front());
    sandbox_.source = std::move(source);
    sandbox_.scenario = read.value().scenario;
    set_message({});
    after_edit();
  }

  Sandbox sandbox_;
  SandboxStatus status_;
  std::set<std::string> leading_bugs_;
  /// The source after each injected fault, for a branch and its last fault.
  std::optional<std::pair<std::pair<uint64_t, int64_t>, std::vector<json>>> with_faults_;
  bool allowed_faults_changed_ = false;
};

}  // namespace

std::unique_ptr<Controller> sandbox_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<SandboxController>(workspace);
}

}  // namespace lockstep::gui
