// What each thing in the picture offers now.
#include <algorithm>

#include "explore/slow_requests.h"
#include "gui/model/commands/challenge.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/templates.h"
#include "gui/player/places.h"
#include "gui/player/route/visited_steps.h"
#include "gui/sandbox/free_play/menu_builder.h"
#include "gui/sandbox/free_play/plays.h"
#include "gui/sandbox/free_play/state.h"
#include "platform/host.h"
#include "scenario/actions.h"
#include "trace/faults.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

using scenario::Action;
using scenario::Intervention;
using scene::ThingKind;

// Ids in assets/lock_settings.json.
constexpr const char* kFencingSetting = "fencing";
constexpr const char* kServersSetting = "servers";

/// Builds one menu for the shown moment.
class MenuMaker : MenuBuilder {
 public:
  using MenuBuilder::MenuBuilder;

  Menu make() {
    const MenuId& id = menu_.id;
    // A challenge has no menus but those of its moves.
    if (document_.attempt() != nullptr && id.kind != MenuKind::kThing) return menu_;
    switch (id.kind) {
      case MenuKind::kNone: break;
      case MenuKind::kThing: add_thing(id.thing); break;
      case MenuKind::kLight:
        // There are no lights while a new branch is judged.
        if (const auto& lights = workspace_.models.get<State>().player.stop().lights; id.light < lights.size())
          add_light(lights[id.light]);
        break;
      case MenuKind::kSettings: add_all_settings(); break;
      case MenuKind::kMore: add_more(); break;
      case MenuKind::kChoices: add_choices(id.setting); break;
      case MenuKind::kTemplates: add_templates(); break;
      case MenuKind::kVariants: add_variants(); break;
      case MenuKind::kSteps: add_steps(); break;
      case MenuKind::kMoreFaults: return client_menu(workspace_, id);
      case MenuKind::kSnippet: add_snippet(id.setting); break;
    }
    return menu_;
  }

 private:
  std::string title_of(const scene::Thing& thing) const {
    if (thing.kind == ThingKind::kResource) return say("picture.database");
    if (thing.kind == ThingKind::kServer && now_.servers.size() == 1)
      return scenario::uses_redis(document_.scenario()) ? "Redis" : "ZooKeeper";
    return thing.id;
  }

  void add_thing(const scene::Thing& thing) {
    menu_.title = title_of(thing);
    if (document_.attempt() != nullptr) {
      add_moves(thing);
    } else if (thing.kind == ThingKind::kClient && now_.clients.contains(thing.id)) {
      menu_ = client_menu(workspace_, menu_.id);
    } else if (thing.kind == ThingKind::kServer && now_.servers.contains(thing.id)) {
      add_server(thing.id);
    } else if (thing.kind == ThingKind::kResource) {
      add_rules();
    }
  }

  void add_server(const std::string& id) {
    const trace::ServerRow& row = now_.servers.at(id);
    add_fault(row.process == trace::Process::kCrashed ? Action::kRestart : Action::kCrash, id);
    if (row.process == trace::Process::kRunning) add_fault(Action::kPause, id);
    if (row.process == trace::Process::kPaused) add_fault(Action::kResume, id);
    if (can({Action::kPartition, id}) && now_.servers.size() > 1) add_fault(Action::kPartition, id);
    add_possible_faults(scenario::TargetKind::kServer, id);
    if (row.role == trace::ServerRole::kReplica)
      add_delay(scenario::one_way_link(row.leader, id), {"lag", "free.lag"}, {"replicate", "free.replicate"});
    if (scenario::uses_redis(document_.scenario())) add_clock_jump(id);
    if (can(scenario::heal_all())) add_heal_all();
    if (in_sandbox_) add_settings(kServersSetting);
    add_values();
  }

  /// By the longest TTL, so that every key on the server expires at once.
  void add_clock_jump(const std::string& id) {
    TimeUs by_us = 0;
    for (const auto& [client, row] : now_.clients) by_us = std::max(by_us, timeout_of(client));
    const Intervention jump = {Action::kJump, id, std::to_string((by_us + kMillisecond - 1) / kMillisecond)};
    std::string reason = is_live_ ? say("free.no_live_jump") : why_not({Action::kCrash, id});
    menu_.items.push_back({"jump", say("free.clock_jump", exact_seconds_text(by_us, language_)), cmd::InjectFault{jump},
                           std::move(reason)});
  }

  /// A rule that cannot be replayed applies from now on.
  void add_rules() {
    if (in_sandbox_ && !is_live_) {
      add_choices(kFencingSetting);
      menu_.title = title_of(menu_.id.thing);
      add("change", "free.change", cmd::OpenActions{{MenuKind::kSettings}});
      add_values();
    }
    const trace::ResourceRow* row = trace::find(now_.resources, document_.scenario().resource.id);
    if (!menu_.items.empty() || row == nullptr) return;
    const std::string& database = document_.scenario().resource.id;
    menu_.text = say("free.from_now_on");
    add_current_rules(database, row->rule);
  }

  void add_current_rules(const std::string& database, scenario::RegisterRule current) {
    const auto add_rule = [&](const char* id, i18n::Key text, scenario::RegisterRule rule, bool is_on) {
      const Intervention change = trace::rule_change(database, rule);
      const auto command = is_on ? gui::AnyCommand(cmd::OpenActions{}) : cmd::InjectFault{change};
      menu_.items.push_back({id, say(text), command, is_on ? "" : why_not(change), is_on});
    };
    const bool checks = current != scenario::RegisterRule::kNone;
    add_rule("off", "free.fencing_off", scenario::RegisterRule::kNone, !checks);
    add_rule("on", "free.fencing_on", scenario::RegisterRule::kGreaterOrEqual, checks);
    if (in_sandbox_ && !document_.scenario().clients.front().job.claim_first)
      add("claim", "free.fencing_claim", cmd::OpenActions{}, say("free.no_live_claim"));
  }

  void add_snippet(const std::string& id) {
    for (scenario::JoinSnippet& snippet : snippets_for(document_)) {
      if (snippet.id != id) continue;
      menu_.title = say("free.join.with", snippet.name);
      menu_.text = snippet.hint.in(language_);
      add("copy", "gui.code.copy", cmd::CopySnippet{snippet.code});
      menu_.code = std::move(snippet.code);
    }
  }

  void add_all_settings() {
    menu_.title = say("free.change");
    add_settings();
    add("details", "free.all_settings", cmd::ToggleShowEverything{});
    add_values();
  }

  void add_settings(const std::string& only = {}) {
    for (const Setting& setting : settings_of(document_.scenario_with_current_rule())) {
      if (!only.empty() && setting.id != only) continue;
      std::string value;
      for (const Choice& choice : setting.choices) {
        if (choice.is_on) value += (value.empty() ? "" : say("common.list_separator")) + choice.text.in(language_);
      }
      const bool is_rule = is_live_ && setting.id == kFencingSetting;
      const MenuId next =
          is_rule ? thing_menu(ThingKind::kResource, "") : MenuId{.kind = MenuKind::kChoices, .setting = setting.id};
      menu_.items.push_back({setting.id,
                             setting.text.in(language_) + (value.empty() ? "…" : say("common.colon") + value),
                             cmd::OpenActions{next}, is_rule ? "" : why_no_replay()});
    }
  }

  void add_choices(const std::string& id) {
    for (const Setting& setting : settings_of(document_.scenario_with_current_rule())) {
      if (setting.id != id) continue;
      menu_.title = setting.text.in(language_);
      menu_.text = say(document_.world() == gui::World::kExplored ? "free.searches_again" : "free.replays");
      for (const Choice& choice : setting.choices) {
        const auto edit = [choice](nlohmann::json& source, const scenario::Scenario& current) {
          apply_choice(source, current, choice);
        };
        const auto command =
            choice.is_on && !choice.toggles ? gui::AnyCommand(cmd::OpenActions{}) : cmd::ReplayWith{{edit}};
        menu_.items.push_back({choice.id, choice.text.in(language_), command, why_no_replay(), choice.is_on});
      }
    }
  }

  void add_light(const storyboard::Light& light) {
    if (!light.has_finding() && !light.was_violated()) return;
    menu_.title = light.text;
    menu_.text = light.why;
    add("moment", "free.show_moment", cmd::Seek{light.has_finding() ? light.event : light.earlier_event});
    if (const gui::CourseEntry* lesson = workspace_.catalog.find(light.lesson))
      menu_.items.push_back({"lesson", say("free.lesson", lesson->title.in(language_)), cmd::Open{lesson->file}});
  }

  /// It repeats some buttons, for the keyboard and for phones.
  void add_more() {
    menu_.title = say("sandbox.title");
    add("clear", "free.clear", cmd::ClearFaults{}, why_no_replay());
    add("templates", "sandbox.choose_template", cmd::OpenActions{{MenuKind::kTemplates}});
    add("save", "sandbox.save", cmd::SaveScenario{});
    add("open", "sandbox.open",
        platform::host().upload_file == nullptr ? gui::AnyCommand(cmd::ChooseFile{}) : cmd::ChooseSavedFile{});
    if (platform::host().scenario_link != nullptr) add("link", "sandbox.copy_link", cmd::CopyScenarioLink{});
    add("break", "free.break", cmd::BreakLock{}, why_no_replay());
    add("world", is_live_ ? "sandbox.run" : "free.run_real", cmd::SwitchWorld{}, say(platform::host().needs_desktop));
    add("connect", "free.run_own", cmd::ShowConnect{.to_own_servers = true}, say(platform::host().needs_desktop));
    const bool can_vary = has_timed_fault(document_, workspace_.models);
    add("length", "free.length.change", cmd::SelectFault{}, can_vary ? "" : say("free.length.none"));
  }

  void add_templates() {
    menu_.title = say("sandbox.choose_template");
    add("shop", "free.shop", cmd::OpenTemplate{shop_scenario()});
    if (!gui::sandbox::templates()) return;
    for (const auto& one : gui::sandbox::templates().value())
      menu_.items.push_back({one.name, one.question.in(language_), cmd::OpenTemplate{one.source}});
  }

  void add_variants() {
    menu_.title = say("gui.variants");
    const std::vector<course::Variant>& variants = document_.lesson()->variants;
    for (size_t index = 0; index < variants.size(); ++index)
      menu_.items.push_back({variants[index].id, variants[index].title.in(language_), cmd::PlayVariant{index}});
  }

  void add_steps() {
    menu_.title = say("route.revisit");
    const auto& visited = workspace_.models.get<gui::VisitedSteps>();
    for (size_t number = visited.first; number > 0 && number <= visited.last; ++number) {
      const std::string headline = gui::step_headline(*document_.lesson(), number, language_);
      menu_.items.push_back({.id = "step/" + std::to_string(number),
                             .text = headline.empty() ? say("route.step_number", number) : headline,
                             .command = cmd::RevisitStep{number},
                             .is_on = number == visited.current});
    }
  }

  void add_moves(const scene::Thing& thing) {
    const course::Attempt& attempt = *document_.attempt();
    for (const storyboard::Option& option :
         screen::shown_stop(document_, workspace_.view).question.value_or(storyboard::Question()).options) {
      if (moves_thing(attempt.challenge(), attempt.choices()[option.index], thing))
        menu_.items.push_back({std::to_string(option.index), option.text, cmd::MakeMove{option.index}});
    }
  }
};

}  // namespace

Menu menu_of(gui::Workspace& workspace, const MenuId& id) { return MenuMaker(workspace, id).make(); }

std::string real_lock_path(const gui::Document& document) {
  const std::optional<gui::LiveStatus> status = document.tape().live_status();
  return (status ? status->private_root : "") + document.scenario().lock_path;
}

std::vector<scenario::JoinSnippet> snippets_for(const gui::Document& document) {
  const std::optional<gui::LiveStatus> status = document.tape().live_status();
  if (!status || status->addresses.empty() || !scenario::can_be_joined(document.scenario())) return {};
  return scenario::join_snippets(status->addresses, real_lock_path(document));
}

bool moves_thing(const course::Challenge& challenge, const explore::Move& move, const scene::Thing& thing) {
  const std::vector<scenario::ClientSpec>& clients = challenge.scenario.clients;
  if (move.client < clients.size() && thing == scene::Thing{ThingKind::kClient, clients[move.client].id}) return true;
  if (move.kind == explore::MoveKind::kArrive)
    return thing.kind == (move.link == explore::kLinkToDatabase ? ThingKind::kResource : ThingKind::kServer);
  return thing.kind == ThingKind::kServer && (move.kind == explore::MoveKind::kExpire || move.client >= clients.size());
}

}  // namespace lockstep::free_play
