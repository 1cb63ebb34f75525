// What each thing in the picture offers now.
#include <algorithm>

#include "explore/slow_requests.h"
#include "gui/model/commands/challenge.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/model/switches.h"
#include "gui/model/templates.h"
#include "gui/player/places.h"
#include "gui/sandbox/free_play/plays.h"
#include "gui/sandbox/free_play/state.h"
#include "platform/host.h"
#include "play/fault_script.h"
#include "recipes/behavior.h"
#include "scenario/actions.h"
#include "scenario/client_spec.h"
#include "scene/views/sheet.h"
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

/// The id and the label of an item.
struct ItemName {
  const char* id;
  i18n::Key text;
};

/// Builds one menu for the shown moment.
class MenuMaker {
 public:
  MenuMaker(gui::Workspace& workspace, const MenuId& id)
      : workspace_(workspace),
        document_(*workspace.document),
        now_(document_.snapshot()),
        language_(workspace.view.language),
        is_live_(document_.world() == gui::World::kLive),
        in_sandbox_(workspace.models.get<gui::SandboxStatus>().shown),
        menu_{id} {}

  Menu make() {
    const MenuId& id = menu_.id;
    // A challenge has no menus but those of its moves.
    if (document_.attempt() != nullptr && id.kind != MenuKind::kThing) return menu_;
    switch (id.kind) {
      case MenuKind::kNone: break;
      case MenuKind::kThing: add_thing(id.thing); break;
      case MenuKind::kLight: add_light(workspace_.models.get<State>().player.stop().lights.at(id.light)); break;
      case MenuKind::kSettings: add_all_settings(); break;
      case MenuKind::kMore: add_more(); break;
      case MenuKind::kChoices: add_choices(id.setting); break;
      case MenuKind::kTemplates: add_templates(); break;
      case MenuKind::kVariants: add_variants(); break;
      case MenuKind::kTimed: add_timed_faults(id.thing.id); break;
    }
    return menu_;
  }

 private:
  template <class... Arguments>
  std::string say(i18n::Key key, const Arguments&... arguments) const {
    return i18n::tr(language_, key, arguments...);
  }
  void add(std::string id, i18n::Key text, gui::AnyCommand command, std::string why_not = {}) {
    menu_.items.push_back({std::move(id), say(text), std::move(command), std::move(why_not)});
  }
  bool can(const Intervention& fault) const { return document_.tape().allows(fault); }
  std::string why_not(const Intervention& fault) const {
    if (can(fault)) return {};
    if (document_.world() == gui::World::kSimulated) return say("free.not_now");
    return say(is_live_ && document_.tape().runs_by_itself() ? "free.not_live" : "free.recorded");
  }
  std::string why_no_replay() const { return is_live_ ? say("free.no_live_replay") : ""; }
  void add_fault(std::string id, i18n::Key text, const Intervention& fault) {
    add(std::move(id), text, cmd::InjectFault{fault}, why_not(fault));
  }
  /// With the id and the label that the table gives it.
  void add_fault(Action action, const std::string& target) {
    const scenario::ActionInfo& info = scenario::info_of(action);
    i18n::Key label = info.label;
    if (now_.servers.contains(target) && !info.server_label.empty()) label = info.server_label;
    if (!info.menu_label.empty()) label = info.menu_label;
    add_fault(std::string(info.word), label, {action, target});
  }
  void add_possible_faults(scenario::TargetKind kind, const std::string& target) {
    for (const Action action : scenario::actions_on(kind)) {
      if (scenario::info_of(action).in_menu && can({action, target})) add_fault(action, target);
    }
  }
  void add_heal_all() { add_fault("heal", "gui.heal_all", scenario::heal_all()); }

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
      add_client(thing.id);
    } else if (thing.kind == ThingKind::kServer && now_.servers.contains(thing.id)) {
      add_server(thing.id);
    } else if (thing.kind == ThingKind::kResource) {
      add_rules();
    }
  }

  void add_client(const std::string& id) {
    const trace::ClientRow& row = now_.clients.at(id);
    menu_.title = say("free.client", id);
    if (row.process == trace::Process::kCrashed) {
      add_fault(Action::kRestart, id);
    } else {
      if (gui::switches().times_faults && row.process == trace::Process::kRunning) add_gc_pause(id);
      add_pause(id, row);
      if (row.process == trace::Process::kHung) add_fault(Action::kFree, id);
      if (row.process == trace::Process::kRunning) add_fault(Action::kHang, id);
      add_fault(Action::kCrash, id);
      add_possible_faults(scenario::TargetKind::kClient, id);
    }
    add_links(id, row.server.empty() ? document_.scenario().servers.front().id : row.server);
    const auto remove = [id](nlohmann::json& source, const scenario::Scenario& current) {
      remove_client(source, current, id);
    };
    if (in_sandbox_ && now_.clients.size() > 1)
      add("remove", "sandbox.remove", cmd::ReplayWith{{remove}}, why_no_replay());
  }

  /// Of its session, or of its key on Redis.
  TimeUs timeout_of(const std::string& id) const {
    const scenario::ClientSpec& client = scenario::spec_of(document_.scenario(), id);
    if (scenario::uses_redis(document_.scenario())) return recipes::behavior_of(client.options).lease_us;
    const trace::SessionRow* session = trace::find(now_.sessions, now_.clients.at(id).session);
    return session != nullptr ? session->timeout_us : client.session_timeout_us;
  }

  /// Long enough for the timeout to pass, and for the next holder to finish a job of the usual length.
  TimeUs long_fault_us(const std::string& id) const {
    constexpr TimeUs kWorkMaxUs = 10 * kSecond;
    const TimeUs work_us = std::min(kWorkMaxUs, scenario::spec_of(document_.scenario(), id).job.work_us);
    return (timeout_of(id) + document_.scenario().tick_us + work_us) / kSecond * kSecond + kSecond;
  }

  /// A working client is paused just before its write, where a pause does its harm.
  void add_timed(std::string item, i18n::Key text, Action action, const std::string& id, TimeUs lasts_us) {
    const Intervention fault = {action, id, {}, lasts_us};
    const bool waits_for_write = action == Action::kPause && play::prepares_write(document_.trace(), now_, id);
    const std::string& server = now_.clients.at(id).server;
    const Intervention cut = {
        Action::kCut, scenario::two_way_link(id, server.empty() ? document_.scenario().servers.front().id : server)};
    menu_.items.push_back(
        {std::move(item), say(text, views::seconds_text(lasts_us, language_)),
         waits_for_write ? gui::AnyCommand(cmd::PauseBeforeWrite{id, lasts_us}) : cmd::InjectFault{fault},
         why_not(action == Action::kPause ? fault : cut)});
  }

  void add_gc_pause(const std::string& id) {
    add_timed("gc-pause", "free.gc_pause", Action::kPause, id, long_fault_us(id));
    add("timed", "free.timed", cmd::OpenActions{{MenuKind::kTimed, menu_.id.thing}});
  }

  void add_timed_faults(const std::string& id) {
    if (!now_.clients.contains(id)) return;
    menu_.title = say("free.client", id);
    menu_.text = say("free.timed.timeout", views::seconds_text(timeout_of(id), language_));
    const TimeUs short_us = timeout_of(id) / 4;
    add_timed("pause-short", "free.timed.pause", Action::kPause, id, short_us);
    add_timed("pause-long", "free.timed.pause", Action::kPause, id, long_fault_us(id));
    add_timed("cut-short", "free.timed.cut", Action::kPartition, id, short_us);
    add_timed("cut-long", "free.timed.cut", Action::kPartition, id, long_fault_us(id));
  }

  void add_pause(const std::string& id, const trace::ClientRow& row) {
    const auto add_pause_at_write = [&](const char* item) {
      add(item, "free.pause_at_write", cmd::PauseBeforeWrite{id}, why_not({Action::kPause, id}));
    };
    // The picture of a live run is a moment behind, so its holder may have just released the lock.
    const bool writes_again = is_live_ && row.process == trace::Process::kRunning && row.rounds_done > 0 &&
                              row.writes_sent > 0 &&
                              (row.belief == trace::Belief::kWaiting || row.belief == trace::Belief::kAcquiring);
    if (writes_again) add_pause_at_write("pause-later");
    if (play::prepares_write(document_.trace(), now_, id)) {
      add_pause_at_write("pause");
    } else {
      add_fault(row.process == trace::Process::kPaused ? Action::kResume : Action::kPause, id);
    }
  }

  void add_links(const std::string& id, const std::string& server) {
    add_cut(id, server);
    const auto held = std::find_if(now_.servers.begin(), now_.servers.end(), [&](const auto& one) {
      return can({Action::kLetGo, scenario::one_way_link(one.first, id)});
    });
    add_delay(scenario::one_way_link(held == now_.servers.end() ? server : held->first, id),
              {"hold-replies", "free.hold_replies"}, {"deliver-replies", "free.deliver_replies"});
    const scenario::ResourceSpec& database = document_.scenario().resource;
    if (scenario::spec_of(document_.scenario(), id).job.writes.empty() && database.tasks.empty()) return;
    add_delay(scenario::one_way_link(id, database.id), {"hold-writes", "free.hold_writes"},
              {"deliver-writes", "free.deliver_writes"});
  }

  /// The client is cut off from every server, so that it cannot move to another.
  void add_cut(const std::string& id, const std::string& server) {
    const std::string link = scenario::two_way_link(id, server);
    if (!can({Action::kHeal, link})) {
      add("cut", scenario::info_of(Action::kCut).menu_label, cmd::InjectFault{{Action::kPartition, id}},
          why_not({Action::kCut, link}));
    } else if (now_.servers.size() > 1) {
      add_heal_all();
    } else {
      add_fault(Action::kHeal, link);
    }
  }

  void add_delay(const std::string& link, const ItemName& hold, const ItemName& let_go) {
    if (can({Action::kLetGo, link})) {
      add_fault(let_go.id, let_go.text, {Action::kLetGo, link});
    } else {
      add_fault(hold.id, hold.text, {Action::kHold, link});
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
    if (can(scenario::heal_all())) add_heal_all();
    if (in_sandbox_) add_settings(kServersSetting);
  }

  /// A rule that cannot be replayed applies from now on.
  void add_rules() {
    if (in_sandbox_ && !is_live_) {
      add_choices(kFencingSetting);
      add("change", "free.change", cmd::OpenActions{{MenuKind::kSettings}});
    }
    const trace::ResourceRow* row = trace::find(now_.resources, document_.scenario().resource.id);
    if (!menu_.items.empty() || row == nullptr) return;
    const std::string& database = document_.scenario().resource.id;
    menu_.text = say("free.from_now_on");
    if (row->rule == scenario::RegisterRule::kNone) {
      add_fault("on", "free.fencing_on", trace::rule_change(database, scenario::RegisterRule::kGreaterOrEqual));
    } else {
      add_fault("off", "free.fencing_off", trace::rule_change(database, scenario::RegisterRule::kNone));
    }
  }

  void add_all_settings() {
    menu_.title = say("free.change");
    add_settings();
    add("details", "free.all_settings", cmd::ToggleShowEverything{});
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
        const auto edit = [change = choice.change](nlohmann::json& source, const scenario::Scenario& current) {
          apply_change(source, current, *change);
        };
        const auto command =
            choice.is_on && !choice.toggles ? gui::AnyCommand(cmd::OpenActions{}) : cmd::ReplayWith{{edit}};
        menu_.items.push_back({choice.id, choice.text.in(language_), command, why_no_replay(), choice.is_on});
      }
    }
  }

  void add_light(const storyboard::Light& light) {
    if (!light.has_finding()) return;
    menu_.title = light.text;
    menu_.text = light.why;
    add("moment", "free.show_moment", cmd::Seek{light.event});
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

  void add_moves(const scene::Thing& thing) {
    const course::Attempt& attempt = *document_.attempt();
    for (const storyboard::Option& option :
         screen::shown_stop(document_, workspace_.view).question.value_or(storyboard::Question()).options) {
      if (moves_thing(attempt.challenge(), attempt.choices()[option.index], thing))
        menu_.items.push_back({std::to_string(option.index), option.text, cmd::MakeMove{option.index}});
    }
  }

  gui::Workspace& workspace_;
  gui::Document& document_;
  const trace::Snapshot& now_;
  const i18n::Language language_;
  const bool is_live_;
  const bool in_sandbox_;
  Menu menu_;
};

}  // namespace

Menu menu_of(gui::Workspace& workspace, const MenuId& id) { return MenuMaker(workspace, id).make(); }

bool moves_thing(const course::Challenge& challenge, const explore::Move& move, const scene::Thing& thing) {
  const std::vector<scenario::ClientSpec>& clients = challenge.scenario.clients;
  if (move.client < clients.size() && thing == scene::Thing{ThingKind::kClient, clients[move.client].id}) return true;
  if (move.kind == explore::MoveKind::kArrive)
    return thing.kind == (move.link == explore::kLinkToDatabase ? ThingKind::kResource : ThingKind::kServer);
  return thing.kind == ThingKind::kServer && (move.kind == explore::MoveKind::kExpire || move.client >= clients.size());
}

}  // namespace lockstep::free_play
