// Somebody who has joined a queue (`lockstep join`): one large screen, with nothing else on it.
#include "gui/model/panel.h"

#if LOCKSTEP_WITH_CLASSROOM
#include <algorithm>
#include <cmath>

#include "classroom/joined.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"
#endif

namespace lockstep::gui {

#if LOCKSTEP_WITH_CLASSROOM
namespace {

using scene::Rect;
using scene::Role;

struct MoodLook {
  Role wash;
  Role bar;
};

/// In the order of JoinMood. The headline says the same in words.
constexpr MoodLook kMoods[] = {{Role::kCard, Role::kLine},     {Role::kCard, Role::kAccent},
                               {Role::kOkWash, Role::kOk},     {Role::kWarnWash, Role::kWarn},
                               {Role::kWarnWash, Role::kWarn}, {Role::kDangerWash, Role::kDanger}};

class JoinPanel {
 public:
  void draw(const Frame& frame, Rect rect) {
    if (frame.view.joined == nullptr) return;
    const Ui& ui = frame.ui;
    live::Joined& joined = *frame.view.joined;
    const live::JoinScreen screen = joined.screen(ui.language);
    const live::JoinPage& page = screen.page;
    const Pane pane(ui, {.id = "join", .rect = rect, .role = Role::kBackground});
    const float wide = std::min(rect.w - ui.em(2), ui.em(34));
    const Scroll scroll("join page", {std::round(rect.x + (rect.w - wide) / 2), rect.y, wide, rect.h},
                        scene::Size{0, std::max(ui.em(1.4f), std::round(rect.h / 8))});
    draw_headline(ui, page);
    gap(ui, 1);
    if (!page.belief.empty()) draw_side(frame, "gui.join_belief", page.belief);
    draw_side(frame, "gui.join_truth", page.truth);
    draw_queue(ui, screen.queue);
    for (const std::string& note : page.notes) {
      gap(ui, 0.5f);
      paragraph(ui, note, {.ink = {.role = Role::kWarn}});
    }
    gap(ui, 1.2f);
    draw_buttons(frame, page, joined);
    if (!screen.ballot.question.empty()) draw_ballot(frame, screen.ballot, joined);
  }

 private:
  /// In a field of its own, as wide as the page.
  static void draw_headline(const Ui& ui, const live::JoinPage& page) {
    const MoodLook look = kMoods[static_cast<size_t>(page.mood)];
    const Rect box = cursor_row(ui.em(4.4f));
    ui.fill(box, {look.wash}, ui.em(0.5f));
    ui.fill({box.x, box.y, ui.em(0.4f), box.h}, {look.bar}, ui.em(0.2f));
    ImGui::SetCursorScreenPos({box.x + ui.em(1.2f), box.y + ui.em(1.3f)});
    paragraph(ui, page.headline, kTitleText, {.width = box.w - ui.em(2)});
    ImGui::SetCursorScreenPos({box.x, std::max(box.bottom(), ImGui::GetCursorScreenPos().y)});
  }

  static void draw_side(const Frame& frame, i18n::Key who, const std::string& text) {
    flow(frame.ui, {{frame.words(who) + "  ", kDimText}, {text}});
    gap(frame.ui, 0.3f);
  }

  /// Names in the order of the queue; whoever holds comes first.
  static void draw_queue(const Ui& ui, const std::vector<live::Neighbour>& queue) {
    std::vector<FlowRun> runs;
    for (const live::Neighbour& one : queue) {
      if (!runs.empty()) runs.push_back({"  <  ", kDimText});
      runs.push_back({one.name, one.own ? strong_text(Role::kAccent) : kBodyText});
    }
    if (!runs.empty()) flow(ui, runs);
  }

  static void draw_buttons(const Frame& frame, const live::JoinPage& page, live::Joined& joined) {
    ButtonRow row(frame.ui, frame.presses);
    bool first = true;
    for (const live::JoinButton& button : page.buttons) {
      if (button.action == live::JoinAction::kLeave) continue;  // One closes the window.
      const std::string key(1, live::key_of(button.action));
      const ButtonSpec spec = {.id = "join/" + key, .text = button.label, .primary = std::exchange(first, false)};
      if (row.add(spec, key)) joined.press(button.action);
    }
  }

  /// What the class is asked; how others have voted shows with the answer.
  static void draw_ballot(const Frame& frame, const live::BallotPage& ballot, live::Joined& joined) {
    const Ui& ui = frame.ui;
    gap(ui, 1.4f);
    paragraph(ui, ballot.question, kStrongText);
    paragraph(ui, ballot.status, kSmallDim);
    gap(ui, 0.4f);
    ButtonRow row(frame.ui, frame.presses);
    for (size_t i = 0; i < ballot.options.size(); ++i) {
      const std::string count = ballot.answer ? "  " + std::to_string(ballot.counts[i]) : "";
      const std::string right = ballot.answer == i ? "✓ " : "";
      const std::string key = std::to_string(i + 1);
      const ButtonSpec spec = {.id = "join/" + key,
                               .text = right + ballot.options[i] + count,
                               .key = ballot.open ? key : "",
                               .enabled = ballot.open || ballot.answer == i,
                               .on = ballot.vote == i};
      if (row.add(spec, key) && ballot.open) joined.vote(i);
    }
  }
};

}  // namespace

std::unique_ptr<Panel> join_panel() { return make_panel<JoinPanel>("join", Place::kJoin); }
#else
std::unique_ptr<Panel> join_panel() { return make_panel("join", Place::kJoin, [](const Frame&, scene::Rect) {}); }
#endif

}  // namespace lockstep::gui
