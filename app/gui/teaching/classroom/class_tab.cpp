// What a teacher needs while a class plays one run: the way in, the round, everybody by name, and questions to all.
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/model/panel.h"

#if LOCKSTEP_WITH_CLASSROOM
#include <algorithm>
#include <utility>

#include "classroom/class_run.h"
#include "gui/teaching/vote/qr_view.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/choice.h"
#include "gui/widgets/flow.h"
#include "i18n/messages.h"
#include "scenario/actions.h"
#include "trace/faults.h"
#endif

namespace lockstep::gui {
namespace {

#if LOCKSTEP_WITH_CLASSROOM

using live::JoinAction;
using scene::Rect;

/// So much of it is shown at most, in ems: a hall reads it from afar.
constexpr float kCodeSize = 16;

constexpr std::pair<live::BallotKind, i18n::Key> kQuestions[] = {
    {live::BallotKind::kLateWrite, "gui.class_late_write"},
    {live::BallotKind::kNextHolder, "gui.class_next_holder"},
    {live::BallotKind::kWoken, "gui.class_woken"}};

class ClassTab final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    live::ClassRun& run = *frame.view.class_run;
    clients_ = run.seats().clients();
    if (run.run().phase() > live::LivePhase::kPlaying) return draw_ended(frame);
    truth_ = trace::truth_of(frame.document.snapshot(), frame.document.scenario().lock_path);
    if (row(frame.ui, {.id = "class/door", .text = frame.words("gui.class_door"), .note = open_ ? "−" : "+"}))
      open_ = !open_;
    if (open_) draw_door(frame.ui, run.link());
    draw_round(frame, run);
    draw_question(frame, run.seats());
    draw_people(frame, run.seats());
  }

 private:
  static void draw_ended(const Frame& frame) {
    const std::string error = frame.document.tape().live_status().value_or(LiveStatus()).error;
    if (error.empty()) return paragraph(frame.ui, frame.word("gui.class_ended"));
    paragraph(frame.ui, frame.say("gui.live_failed", {error}), {.ink = {scene::Role::kDanger}});
  }

  static bool is_behind(const Frame& frame) {
    return frame.view.screen.is_free() && frame.document.tape().position() + 1 < frame.document.trace().size();
  }

  /// The picture may be held at an earlier moment, and has to show what a button does.
  static void show_present(const Frame& frame) {
    if (is_behind(frame)) frame.ask(cmd::ToEnd{});
  }

  // ---- The way in ------------------------------------------------------------------------------------
  void draw_door(const Ui& ui, const std::string& link) {
    const live::QrCode& code = qr_code_of(link);
    const float size = qr_side(code, std::min(ImGui::GetContentRegionAvail().x, ui.em(kCodeSize)));
    const Rect place = take_row(size);
    draw_qr_code(ui, code, {place.x, place.y}, size);
    gap(ui, 0.5f);
    paragraph(ui, link, {.font = scene::Font::kBold});
    paragraph(ui, "lockstep join " + link + " --name " + std::string(i18n::message(ui.language, "gui.class_your_name")),
              kSmallDim);
  }

  // ---- The round -------------------------------------------------------------------------------------
  void draw_round(const Frame& frame, live::ClassRun& run) {
    live::Seats& seats = run.seats();
    heading(frame.ui, frame.word("gui.class_round"));
    draw_round_buttons(frame, seats);
    if (!ends_) return;
    gap(frame.ui, 0.3f);
    draw_end(frame, run);
  }

  void draw_round_buttons(const Frame& frame, live::Seats& seats) {
    ButtonRow row(frame.ui, frame.presses);
    if (row.add({.id = "class/queue", .text = frame.words("gui.class_all_queue"), .primary = true})) {
      seats.wish_of_all(JoinAction::kQueue);
      show_present(frame);
      if (clients_.size() > 1) open_ = false;  // The questions need the code's room.
    }
    if (row.add({.id = "class/let-go", .text = frame.words("gui.class_all_let_go")})) {
      seats.wish_of_all(JoinAction::kLetGo);
      show_present(frame);
    }
    const std::string& resource = frame.document.scenario().resource.id;
    const auto* now = trace::find(frame.document.snapshot().resources, resource);
    const bool checks = now != nullptr && now->rule != trace::RegisterRule::kNone;
    if (row.add({.id = "class/fencing", .text = frame.words("gui.class_fencing"), .on = checks}))
      frame.ask(cmd::InjectFault{
          trace::rule_change(resource, checks ? trace::RegisterRule::kNone : trace::RegisterRule::kGreaterOrEqual)});
    if (row.add({.id = "class/end", .text = frame.words("gui.class_end"), .on = ends_})) ends_ = !ends_;
  }

  /// There is no way back, and the button is among others.
  void draw_end(const Frame& frame, live::ClassRun& run) {
    ButtonRow row(frame.ui, frame.presses);
    if (row.add({.id = "class/go-on", .text = frame.words("gui.class_go_on")})) ends_ = false;
    if (!row.add({.id = "class/end-sure", .text = frame.words("gui.class_end_sure"), .primary = true})) return;
    run.seats().close();
    run.run().ask_to_stop();  // What has happened stays, to be stepped back through.
  }

  // ---- Questions -------------------------------------------------------------------------------------
  void draw_question(const Frame& frame, live::Seats& seats) {
    const Ui& ui = frame.ui;
    heading(ui, frame.word("gui.class_ask"));
    const live::Ballot ballot = seats.ballot();
    if (ballot.kind() != live::BallotKind::kNothing) draw_ballot(frame, seats, ballot);
    // Always in the same places: who is about to click should not have to aim anew.
    const auto possible = live::Ballot::possible(frame.document.snapshot(), truth_);
    for (const auto& [kind, what] : kQuestions) {
      const auto found = std::find_if(possible.begin(), possible.end(),
                                      [kind = kind](const live::Ballot& one) { return one.kind() == kind; });
      const bool now = found != possible.end() && !ballot.is_open() && !is_behind(frame);
      const std::string id = "class/ask/" + std::to_string(static_cast<int>(kind));
      if (row(ui, {.id = id, .text = frame.words(what), .enabled = now}) && now) ask(frame, seats, *found);
    }
    paragraph(ui, frame.word("gui.class_ask_later"), kSmallDim);
  }

  /// The teacher's Resume decides a late write. The other answers come whenever the lock passes on.
  static void ask(const Frame& frame, live::Seats& seats, live::Ballot ballot) {
    if (frame.view.screen.is_free() && ballot.kind() != live::BallotKind::kLateWrite) ballot.wait_for_close();
    seats.ask(std::move(ballot));
  }

  void draw_ballot(const Frame& frame, live::Seats& seats, const live::Ballot& ballot) const {
    const Ui& ui = frame.ui;
    paragraph(ui, ballot.question(ui.language), kStrongText);
    paragraph(ui, ballot.status(ui.language), kSmallDim);
    const std::vector<std::string> options = ballot.options(ui.language);
    const std::vector<size_t> counts = ballot.counts();
    for (size_t i = 0; i < options.size(); ++i) {
      const std::string id = "class/option/" + std::to_string(i + 1);
      AnswerSpec option = {.id = id, .text = options[i], .enabled = false, .compact = true};
      if (ballot.answer() == i) option.look = ChoiceLook::kRight;
      const float share = static_cast<float>(counts[i]) / std::max(1.0f, static_cast<float>(ballot.votes()));
      // Who sees how others vote, votes like them.
      if (!ballot.is_open()) option.votes = {id + "/votes", std::to_string(counts[i]), share};
      choice(ui, option);
    }
    gap(ui, 0.3f);
    const std::string people = std::to_string(clients_.size() - 1);
    paragraph(ui, frame.say("gui.class_voted", {std::to_string(ballot.votes()), people}), kDimText);
    ButtonRow buttons(frame.ui, frame.presses);
    if (ballot.is_open() && buttons.add({.id = "class/close-vote", .text = frame.words("vote.close"), .tight = true}))
      seats.close_ballot();
    if (buttons.add({.id = "class/withdraw", .text = frame.words("gui.class_withdraw"), .tight = true})) seats.ask({});
  }

  // ---- Everybody -------------------------------------------------------------------------------------
  void draw_people(const Frame& frame, live::Seats& seats) const {
    const Ui& ui = frame.ui;
    heading(ui, frame.say("gui.class_people", {std::to_string(clients_.size() - 1)}));
    if (clients_.size() == 1) paragraph(ui, frame.word("gui.class_nobody"), kDimText);
    for (const std::string& client : clients_) {
      const bool chosen = client == frame.view.chosen;
      if (row(ui, {.id = "class/" + client, .text = client, .note = state_of(frame, client), .on = chosen}))
        frame.ask(cmd::SelectClient{client});
      if (chosen) draw_actions(frame, seats, client);
    }
  }

  live::Participation now_of(const Frame& frame, const std::string& client) const {
    return live::participation_in(frame.document.snapshot(), truth_, client);
  }

  std::string state_of(const Frame& frame, const std::string& client) const {
    const live::Participation now = now_of(frame, client);
    if (now.deceived()) return frame.words("gui.class_deceived");
    if (now.frozen) return frame.words("gui.class_frozen");
    if (now.holds()) return frame.words("gui.class_holds");
    if (now.queues() && !now.connected) return frame.words("gui.class_away");
    return now.place > 0 ? frame.say("gui.class_waits", {std::to_string(now.place)}) : frame.words("gui.class_idle");
  }

  void draw_actions(const Frame& frame, live::Seats& seats, const std::string& client) const {
    const live::Participation now = now_of(frame, client);
    ButtonRow buttons(frame.ui, frame.presses);
    const auto wish = [&](i18n::Key what, JoinAction action, const char* id) {
      if (!buttons.add({.id = std::string("class/") + id, .text = frame.words(what), .tight = true})) return;
      seats.wish(client, action);
      show_present(frame);
    };
    if (now.frozen) wish("gui.class_wake", JoinAction::kThaw, "wake");
    if (!now.frozen && !now.queues()) wish("gui.class_queue", JoinAction::kQueue, "queue-one");
    if (!now.frozen && now.queues()) wish("gui.class_let_go", JoinAction::kLetGo, "let-go-one");
    if (!now.frozen && now.queues()) wish("gui.class_freeze", JoinAction::kFreeze, "freeze");
    if (now.queues()) draw_network(frame, buttons, client);
    const bool is_host = client == clients_.front();
    if (!is_host && buttons.add({.id = "class/remove", .text = frame.words("gui.class_remove"), .tight = true}))
      seats.remove(client);
  }

  /// From all servers, or back to them.
  static void draw_network(const Frame& frame, ButtonRow& buttons, const std::string& client) {
    const trace::Snapshot& now = frame.document.snapshot();
    const bool cut = std::any_of(now.servers.begin(), now.servers.end(), [&](const auto& server) {
      const auto* link = trace::find(now.links, client + ">" + server.first);
      return link != nullptr && link->cut;
    });
    const i18n::Key what = cut ? "gui.class_heal" : "gui.class_cut";
    if (!buttons.add({.id = "class/network", .text = frame.words(what), .tight = true})) return;
    const scenario::Action action = cut ? scenario::Action::kHeal : scenario::Action::kCut;
    for (const auto& [server, row] : now.servers)
      frame.ask(cmd::InjectFault{{action, scenario::two_way_link(client, server), {}}});
  }

  bool open_ = true;
  bool ends_ = false;  // The teacher has yet to say that it is meant so.
  std::vector<std::string> clients_;  // as they are now; the host is first
  trace::Truth truth_;
};
#else
class ClassTab final : public TabContent {
 public:
  void draw(const Frame&) override {}
};
#endif

}  // namespace

std::unique_ptr<TabContent> class_tab() { return std::make_unique<ClassTab>(); }

}  // namespace lockstep::gui
