// The Sandbox tab: file and run buttons above the form's sections.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "gui/model/commands/explore.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/playback.h"
#include "gui/model/templates.h"
#include "gui/sandbox/answer_pane.h"
#include "gui/sandbox/field_order.h"
#include "gui/sandbox/field_view.h"
#include "gui/sandbox/sandbox_ui.h"
#include "gui/sandbox/scenario_edits.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "platform/host.h"
#include "scenario/ignored_options.h"
#include "scene/views/sheet.h"

namespace lockstep::gui {
namespace {

using nlohmann::json;

cmd::EditScenario remove_from_list(const char* list, size_t index) {
  return {[list, index](json& source, const auto&) {
    if (index < source.at(list).size()) source.at(list).erase(index);
  }};
}

std::string client_entry_name(const json& client) {
  if (client.contains("id")) return client.at("id").get<std::string>();
  return client.at("ids").at("prefix").get<std::string>() + " × " + client.at("ids").at("count").dump();
}

class SandboxTab final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Ui& ui = frame.ui;
    const Sandbox& sandbox = frame.model<Sandbox>();
    const bool has_keys = key_is_active(cmd::UndoInSandbox{}, frame.view) && !frame.view.typing && !sandbox.entry &&
                          !frame.model<SandboxStatus>().dialog_open;
    if (ImGui::IsMouseClicked(0) || sandbox.choosing_template) walk_.leave();
    if (!sandbox.choosing_template) template_walk_.leave();
    walk_.begin(has_keys && !sandbox.choosing_template ? frame.presses : std::vector<KeyPress>());
    template_walk_.begin(has_keys && sandbox.choosing_template ? frame.presses : std::vector<KeyPress>());
    draw_file_buttons(frame, sandbox);
    draw_file_state(frame, sandbox);
    draw_run_buttons(frame);
    gap(ui, 0.9F);
    draw_sections(frame, sandbox);
    gap(ui, 0.5F);
    if (sandbox.message_field.empty() && !sandbox.message.empty())
      paragraph(ui, sandbox.message, {.ink = {.role = scene::Role::kWarn}});
    if (checked_source_ != sandbox.source) {
      ignored_ = scenario::ignored_options(frame.document.trace().header().scenario);
      checked_source_ = sandbox.source;
    }
    for (const scenario::IgnoredOption& one : ignored_) paragraph(ui, one.text.in(ui.language), kSmallDim);
    if (sandbox.section == FormSection::kBugs) draw_check(frame, sandbox);

    // The buttons and the explorer's result stay in view while the fields scroll.
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const ImVec2 room = ImGui::GetContentRegionAvail();
    const scene::Rect rect = {at.x, at.y, room.x, std::max(ui.em(12), room.y - ImGui::GetScrollY() - ui.em(1.1F))};
    const float answer = std::min(sandbox::answer_pane_height(frame, rect.w), std::floor(rect.h * 0.7F));
    draw_form(frame, sandbox, {rect.x, rect.y, rect.w, rect.h - answer});
    if (answer <= 0) return;
    sandbox::draw_answer_pane(frame, {rect.x, rect.bottom() - answer, rect.w, answer},
                              sandbox.choosing_template ? template_walk_ : walk_);
  }

 private:
  void draw_form(const Frame& frame, const Sandbox& sandbox, scene::Rect rect) {
    const Ui& ui = frame.ui;
    draw_edge(ui, rect, Edge::kTop);
    ui.items.add({.id = "form/fields", .rect = visible_part(rect)});
    const std::string id = "sandbox section " + std::to_string(static_cast<int>(sandbox.section));
    const Scroll scroll(id.c_str(), rect, scene::Size{ui.em(0.2F), ui.em(0.5F)});
    draw_section(frame, sandbox);
  }

  bool add(const Frame& frame, ButtonRow& buttons, ButtonSpec spec) {
    spec.tight = true;
    return walk_.step(frame.ui, buttons.add(spec)) && spec.enabled;
  }

  void add_command(const Frame& frame, ButtonRow& buttons, const char* id, i18n::Key label, const AnyCommand& command,
                   bool enabled = true) {
    if (add(frame, buttons,
            {.id = id, .text = frame.words(label), .tooltip = frame.key_of(command), .enabled = enabled}))
      frame.ask(command);
  }

  /// The arrow keys skip this button, which has its own key.
  static void add_shortcut(const Frame& frame, ButtonRow& buttons, ButtonSpec spec, const AnyCommand& command) {
    spec.tooltip = frame.key_of(command);
    spec.tight = true;
    if (buttons.add(spec)) frame.ask(command);
  }

  void draw_file_buttons(const Frame& frame, const Sandbox& sandbox) {
    ButtonRow buttons(frame.ui, {});
    add_command(frame, buttons, "sandbox/new", "sandbox.new", cmd::NewScenario{});
    add_shortcut(frame, buttons,
                 {.id = "sandbox/templates", .text = frame.words("sandbox.templates"), .on = sandbox.choosing_template},
                 cmd::ToggleTemplates{});
    add_command(frame, buttons, "sandbox/open", "sandbox.open",
                platform::host().upload_file == nullptr ? AnyCommand(cmd::ChooseFile{}) : cmd::ChooseSavedFile{});
    add_command(frame, buttons, "sandbox/save", "sandbox.save", cmd::SaveScenario{});
    add_command(frame, buttons, "sandbox/save-as", "sandbox.save_as", cmd::SaveScenarioAs{});
    if (platform::host().scenario_link != nullptr)
      add_command(frame, buttons, "sandbox/copy-link", "sandbox.copy_link", cmd::CopyScenarioLink{});
    add_command(frame, buttons, "sandbox/undo", "sandbox.undo", cmd::UndoInSandbox{},
                !sandbox.history.empty() || frame.document.tape().can_undo());
  }

  static void draw_file_state(const Frame& frame, const Sandbox& sandbox) {
    const std::string& path = sandbox.saved.path;
    const std::string name = path.empty() ? frame.words("sandbox.no_file") : file_name_of(path);
    paragraph(frame.ui, frame.model<SandboxStatus>().unsaved ? frame.say("sandbox.unsaved", {name}) : name, kSmallDim);
    gap(frame.ui, 0.3F);
  }

  void draw_run_buttons(const Frame& frame) {
    ButtonRow buttons(frame.ui, {});
    if (add(frame, buttons, {.id = "sandbox/run", .text = frame.words("sandbox.run"), .primary = true}))
      frame.ask(cmd::PlayFromStart{});
    add_shortcut(frame, buttons, {.id = "sandbox/to-end", .text = frame.words("sandbox.run_to_end")}, cmd::ToEnd{});
    add_command(frame, buttons, "sandbox/live", "sandbox.run_live", cmd::ShowConnect{});
    add_command(frame, buttons, "sandbox/explore", "gui.explore", cmd::ShowTab{Tab::kExplore});
  }

  void draw_sections(const Frame& frame, const Sandbox& sandbox) {
    ButtonRow buttons(frame.ui, {});
    const auto section = [&](FormSection which, const char* id, i18n::Key label) {
      if (add(frame, buttons, {.id = id, .text = frame.words(label), .on = sandbox.section == which, .frame = false}))
        frame.ask(cmd::SelectInForm{which, sandbox.client});
    };
    section(FormSection::kClients, "sandbox/clients", "sandbox.clients");
    section(FormSection::kBugs, "sandbox/bugs", "sandbox.bugs");
    section(FormSection::kServers, "sandbox/servers", "sandbox.servers");
    section(FormSection::kDatabase, "sandbox/database", "sandbox.database");
    section(FormSection::kScript, "sandbox/script", "sandbox.script");
  }

  void draw_section(const Frame& frame, const Sandbox& sandbox) {
    switch (sandbox.section) {
      case FormSection::kClients:
      case FormSection::kBugs: draw_clients(frame, sandbox); break;
      case FormSection::kServers: draw_servers(frame, sandbox.scenario.servers.size()); break;
      case FormSection::kScript: draw_script(frame, sandbox); break;
      case FormSection::kDatabase: break;
    }
    gap(frame.ui, 0.6F);
    bool any = false;
    bool among_common = sandbox.section != FormSection::kBugs;
    for (const FormField& field : sandbox.fields) {
      if (field.section != sandbox.section) continue;
      if (!sandbox::is_common(field.member) && std::exchange(among_common, false))
        heading(frame.ui, frame.word("sandbox.more_settings"));
      fields_.draw(frame, field);
      any = true;
    }
    if (!any) paragraph(frame.ui, frame.word("sandbox.no_bug_switches"), kDimText);
  }

  void draw_clients(const Frame& frame, const Sandbox& sandbox) {
    const json& clients = sandbox.source.at("clients");
    ButtonRow buttons(frame.ui, {});
    if (add(frame, buttons, {.id = "sandbox/all", .text = frame.words("sandbox.all_clients"), .on = !sandbox.client}))
      frame.ask(cmd::SelectInForm{sandbox.section, std::nullopt});
    for (size_t i = 0; i < clients.size(); ++i) {
      const std::string name = client_entry_name(clients[i]);
      if (add(frame, buttons, {.id = "sandbox/select/" + name, .text = name, .on = sandbox.client == i}))
        frame.ask(cmd::SelectInForm{sandbox.section, i});
    }
    if (sandbox.section != FormSection::kClients) return;
    add_command(frame, buttons, "sandbox/add-client", "sandbox.add", cmd::EditScenario{append_client});
    const size_t target = sandbox.client.value_or(clients.size() - 1);
    const std::string label = frame.say("sandbox.remove_named", {client_entry_name(clients[target])});
    if (add(frame, buttons, {.id = "sandbox/remove-client", .text = label, .enabled = clients.size() > 1}))
      frame.ask(remove_from_list("clients", target));
  }

  void draw_servers(const Frame& frame, size_t count) {
    ButtonRow buttons(frame.ui, {});
    add_command(frame, buttons, "sandbox/add-server", "sandbox.add", cmd::EditScenario{append_server});
    add_command(frame, buttons, "sandbox/remove-server", "sandbox.remove", remove_from_list("servers", count - 1),
                count > 1);
    buttons.say(frame.say("sandbox.server_count", {std::to_string(count)}), kBodyText);
  }

  void draw_script(const Frame& frame, const Sandbox& sandbox) {
    paragraph(frame.ui, frame.word("sandbox.script_note"), kSmallDim);
    for (size_t i = 0; i < sandbox.scenario.steps.size(); ++i) {
      std::string text;
      for (const scenario::Intervention& action : sandbox.scenario.steps[i].actions) {
        text.append(text.empty() ? "" : ", ").append(scenario::name_of(action));
        if (action.lasts_us > 0) text += " (" + views::seconds_text(action.lasts_us, frame.ui.language) + ")";
      }
      gap(frame.ui, 0.3F);
      ButtonRow buttons(frame.ui, {});
      const std::string id = "sandbox/remove-step/" + std::to_string(i + 1);
      // Recording newly injected faults would renumber the steps.
      add_command(frame, buttons, id.c_str(), "sandbox.remove", remove_from_list("steps", i),
                  !frame.document.tape().can_undo());
      buttons.say(text.empty() ? frame.words("sandbox.wait_step") : text, kCodeText);
    }
  }

  void draw_check(const Frame& frame, const Sandbox& sandbox) {
    const Ui& ui = frame.ui;
    if (const auto refusal = explore::refusal_of(sandbox.scenario))
      return paragraph(ui, refusal->in(ui.language), kSmallDim);
    {
      ButtonRow buttons(ui, {});
      const std::string label = (sandbox.auto_explore ? "✓ " : "") + frame.words("sandbox.auto_explore");
      if (add(frame, buttons, {.id = "sandbox/auto-explore", .text = label, .on = sandbox.auto_explore}))
        frame.ask(cmd::ToggleAutoExplore{});
    }
    gap(ui, 0.3F);
    if (!sandbox.auto_explore || frame.exploration.search() == nullptr) return;
    const float reserved = ImGui::GetCursorScreenPos().y + ui.em(9);  // so that the switches below do not move
    draw_result(frame, sandbox, *frame.exploration.search());
    ImGui::Dummy({1, std::max(1.0F, reserved - ImGui::GetCursorScreenPos().y)});
  }

  void draw_result(const Frame& frame, const Sandbox& sandbox, const explore::Search& search) {
    const Ui& ui = frame.ui;
    const std::string states = std::to_string(search.progress().worlds);
    if (frame.exploration.running())
      return paragraph(ui, frame.say("gui.explore_progress", {std::to_string(search.progress().explored), states}),
                       kSmallDim);
    bool violated = false;
    for (const explore::Finding& finding : frame.exploration.findings()) {
      if (explore::outcome_of(finding, search.is_complete()) != explore::Outcome::kBroken) continue;
      violated = true;
      draw_violation(frame, finding);
    }
    if (!search.is_complete()) return paragraph(ui, frame.say("sandbox.incomplete", {states}), kSmallDim);
    if (violated) return;
    paragraph(ui, frame.say("sandbox.no_violation", {states}), {.ink = {.role = scene::Role::kOk}});
    if (std::any_of(sandbox.fields.begin(), sandbox.fields.end(), [](const auto& field) { return field.bug_enabled; }))
      paragraph(ui, frame.word("sandbox.hidden_bugs"), kSmallDim);
    if (!frame.exploration.scope().is_whole())
      paragraph(ui, words_of(frame.exploration.scope(), ui.language), kSmallDim);
  }

  void draw_violation(const Frame& frame, const explore::Finding& finding) {
    const Ui& ui = frame.ui;
    const ButtonSpec show = {.id = "sandbox/violation/" + std::string(explore::name_of(finding.property)),
                             .text = frame.words("sandbox.show_counterexample"),
                             .enabled = finding.found,
                             .tight = true};
    const scene::Size size = button_size(ui, show);
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x - size.w;
    paragraph(ui, frame.say("sandbox.violated", {explore::sentence(finding.property, ui.language)}),
              {.level = Level::kSmall, .ink = {.role = scene::Role::kDanger}}, {.width = width - ui.em(0.4F)});
    const float bottom = std::max(ImGui::GetCursorScreenPos().y, at.y + size.h);
    if (walk_.step(ui, button(ui, show, {at.x + width, at.y, size.w, size.h})))
      frame.ask(cmd::ShowCounterexample{finding.property});
    ImGui::SetCursorScreenPos({at.x, bottom});
    if (frame.exploration.is_unconfirmed(finding.property))
      paragraph(ui, frame.word("explore.not_replayed"), kSmallDim);
    gap(ui, 0.3F);
  }

  Walk walk_;
  Walk template_walk_;
  nlohmann::json checked_source_;
  std::vector<scenario::IgnoredOption> ignored_;  // in that source
  FieldView fields_{walk_};
};

}  // namespace

std::unique_ptr<TabContent> sandbox_tab() { return std::make_unique<SandboxTab>(); }

void draw_edit_in_sandbox(const Frame& frame) {
  gap(frame.ui, 0.8F);
  ButtonRow buttons(frame.ui, {});
  if (buttons.add(
          {.id = "lesson/sandbox", .text = frame.words("sandbox.edit"), .key = frame.key_of(cmd::EditInSandbox{})}))
    frame.ask(cmd::EditInSandbox{});
}

}  // namespace lockstep::gui
