// A challenge: what has to be broken, what may go wrong, and everything that can happen next, for the learner to choose.
#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "gui/homework/homework.h"
#include "gui/model/commands/challenge.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/study.h"
#include "gui/model/move_words.h"
#include "gui/panels/panel.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/prose_view.h"
#include "i18n/messages.h"
#include "trace/formats/text.h"

namespace lockstep::gui {
namespace {

using course::Attempt;
using course::Way;
using explore::Move;
using explore::MoveKind;
using scene::Role;

constexpr int32_t kLevels = 5;

/// "●●●○○"
std::string level_text(int32_t level) {
  std::string text;
  for (int32_t i = 0; i < kLevels; ++i) text += i < level ? "●" : "○";
  return text;
}

/// What a line of a lock recipe does. Empty for other recipes, whose lines use the same ids for other things.
std::string line_sentence(const Frame& frame, std::string_view recipe, std::string_view line_id) {
  constexpr auto kLocks =
      std::to_array<std::string_view>({"fair_lock", "zk_lock", "single_node_lock", "reentrant_mutex", "redis_lock"});
  constexpr auto kSentences = std::to_array<std::pair<std::string_view, i18n::Key>>({
      {"create", "challenge.line.create"}, {"find", "challenge.line.find"},     {"list", "challenge.line.list"},
      {"look", "challenge.line.look"},     {"watch", "challenge.line.watch"},   {"wait", "challenge.line.wait"},
      {"work", "challenge.line.work"},     {"check", "challenge.line.check"},   {"write", "challenge.line.write"},
      {"release", "challenge.line.release"}, {"verify", "challenge.line.verify"}, {"reenter", "challenge.line.reenter"},
      {"leave", "challenge.line.leave"},   {"set", "challenge.line.set"},       {"token", "challenge.line.token"},
      {"extend", "challenge.line.extend"},
  });
  if (std::find(kLocks.begin(), kLocks.end(), recipe) == kLocks.end()) return {};
  if (recipe == "redis_lock" && line_id == "wait") return frame.words("challenge.line.retry");
  for (const auto& [id, sentence] : kSentences) {
    if (id == line_id) return frame.words(sentence);
  }
  return {};
}

std::string words_of(const Frame& frame, const Move& move) {
  const scenario::Scenario& scenario = frame.document.attempt()->challenge().scenario;
  if (move.kind != MoveKind::kRun) return gui::words_of(scenario, move, frame.ui.language);
  const scenario::ClientSpec& client = scenario.clients[move.client];
  const trace::ClientRow* row = trace::find(frame.document.trace().last().clients, client.id);
  const int32_t number = row == nullptr ? 0 : row->line;
  std::string code;
  for (const recipes::ListingLine& line : recipes::listing(scenario::recipe_of(scenario, client))) {
    if (line.number != number) continue;
    code = line_sentence(frame, recipes::name_of(client.options), line.id);
    if (code.empty()) code = line.pseudo.substr(std::min(line.pseudo.find_first_not_of(' '), line.pseudo.size()));
  }
  return frame.say("gui.move_run", {client.id, std::to_string(number), code});
}

/// Without the remark in parentheses, which says how to bring it about or prevent it.
std::string goal_words(const course::Challenge& challenge, i18n::Language language) {
  const std::string sentence(explore::sentence(challenge.goal, language));
  return sentence.substr(0, sentence.find(i18n::message(language, "challenge.remark_start")));
}

class ChallengeTab final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Attempt& attempt = *frame.document.attempt();
    const Ui& ui = frame.ui;
    const course::Challenge& challenge = attempt.challenge();
    // A phone has room for the goal and the moves, so after the first move the story comes last.
    const bool moves_first = ui.on_phone() && !attempt.moves().empty();
    if (std::exchange(moves_, attempt.moves().size()) != attempt.moves().size() && ui.on_phone()) ImGui::SetScrollY(0);
    if (!moves_first) draw_story(frame, challenge);
    const bool breaks = explore::kind_of(challenge.goal) == explore::Kind::kAlways;
    flow(ui, {{.text = frame.words(breaks ? "gui.challenge_break" : "gui.challenge_bring") + " ", .style = kStrongText},
              {.text = goal_words(challenge, ui.language)}});
    gap(ui, 0.8f);
    const bool over = draw_end(frame, attempt);
    if (!over) draw_turn(frame, attempt);
    gap(ui, 0.8f);
    draw_buttons(frame, attempt, over);
    if (!over) draw_help(frame, attempt);
    if (!moves_first) return;
    gap(ui, 0.8f);
    draw_story(frame, challenge);
  }

 private:
  size_t moves_ = 0;  // in the last frame

  static void draw_story(const Frame& frame, const course::Challenge& challenge) {
    const Ui& ui = frame.ui;
    paragraph(ui, challenge.title.in(ui.chinese()), kStrongText);
    paragraph(ui, frame.say("gui.challenge_level", {level_text(challenge.level)}), kSmallDim);
    gap(ui, 0.6f);
    draw_prose(ui, challenge.text.in(ui.chinese()));
    gap(ui, 0.6f);
  }

  /// True if it is over.
  static bool draw_end(const Frame& frame, const Attempt& attempt) {
    const Ui& ui = frame.ui;
    const course::Outlook& start = attempt.from_start();
    const bool reached = attempt.from_here().way == Way::kReached;
    const bool proven = attempt.denied() && start.way == Way::kNone;
    if (!reached && !proven) return false;
    const std::string fewest = start.way == Way::kOpen ? std::to_string(start.moves.size()) : "…";
    paragraph(ui,
              reached ? frame.say("gui.challenge_done", {std::to_string(attempt.moves().size()), fewest})
                      : frame.say("gui.challenge_denied_right", {std::to_string(start.worlds)}),
              {.font = scene::Font::kBold, .ink = {.role = Role::kOk}});
    gap(ui, 0.4f);
    draw_prose(ui, attempt.challenge().after.in(ui.chinese()));
    gap(ui, 0.8f);
    draw_next(frame, attempt);
    if (reached && frame.view.playback.playing && frame.document.told().size() > attempt.moves().size())
      paragraph(ui, frame.word("challenge.playing_on"), kSmallDim);
    return true;
  }

  /// The keys of this frame, unless something covers the tab or takes the typing.
  static std::vector<KeyPress> own_presses(const Frame& frame) {
    const View& view = frame.view;
    const bool active = view.interactive && !view.typing && !view.help && key_is_active(cmd::MakeMove{}, view);
    return active ? frame.presses : std::vector<KeyPress>();
  }

  /// After the last challenge it leads to whatever is due next.
  static void draw_next(const Frame& frame, const Attempt& attempt) {
    const size_t next = course::index_of(frame.course, attempt.challenge().id) + 1;
    const bool more = !does_homework(*frame.models) && next < frame.course.size() &&
                      frame.course[next].group == frame.course[next - 1].group;
    const std::vector<KeyPress> presses = own_presses(frame);
    ButtonRow buttons(frame.ui, presses);
    const std::string text = frame.words(more ? "challenge.next" : "gui.go_on");
    if (buttons.add({.id = "challenge/next", .text = text, .primary = true}, "enter"))
      frame.ask(more ? AnyCommand(cmd::Open{frame.course[next].file}) : cmd::Continue{});
  }

  /// `place`: in display order, from 1. Scripts keep the compact rows, so that what they click stays in view.
  static bool draw_move(const Frame& frame, const RowSpec& move, size_t place) {
    if (!frame.view.interactive) return row(frame.ui, move);
    ChoiceSpec spec = {.id = move.id, .key = place <= 9 ? std::to_string(place) : "", .text = {{.text = move.text}}};
    if (!move.note.empty()) spec.text.push_back({.text = "  " + move.note, .style = kSmallDim});
    return choice_box(frame.ui, spec) || (!spec.key.empty() && was_pressed(own_presses(frame), spec.key));
  }

  static void draw_turn(const Frame& frame, const Attempt& attempt) {
    heading(frame.ui, frame.say("gui.challenge_turn", {std::to_string(attempt.moves().size())}));
    const std::vector<Move>& choices = attempt.choices();
    if (choices.empty()) paragraph(frame.ui, frame.word("gui.challenge_no_moves"), kDimText);
    size_t place = 0;
    const auto draw_choices = [&](bool faults) {
      for (size_t i = 0; i < choices.size(); ++i) {
        const int32_t fault = choices[i].fault;
        if ((fault != explore::kFree) != faults) continue;
        const std::string note = faults ? "× " + std::to_string(attempt.left(static_cast<size_t>(fault))) : "";
        const std::string text = words_of(frame, choices[i]);
        if (draw_move(frame, {.id = "move/" + std::to_string(i), .text = text, .note = note, .tooltip = text}, ++place))
          frame.ask(cmd::MakeMove{i});
      }
    };
    draw_choices(false);
    if (std::none_of(choices.begin(), choices.end(), [](const Move& move) { return move.fault != explore::kFree; }))
      return;
    gap(frame.ui, 0.4f);
    heading(frame.ui, frame.word("gui.challenge_faults"));
    draw_choices(true);
  }

  static void draw_buttons(const Frame& frame, const Attempt& attempt, bool over) {
    const Ui& ui = frame.ui;
    const ImVec2 from = ImGui::GetCursorScreenPos();
    const float right = from.x + ImGui::GetContentRegionAvail().x;
    float x = from.x;
    float y = from.y;
    float high = 0;
    const auto place = [&](i18n::Key name, const char* id, const AnyCommand& command, bool enabled) {
      const ButtonSpec spec = {.id = id, .text = frame.words(name), .enabled = enabled};
      const scene::Size size = button_size(ui, spec);
      if (x > from.x && x + size.w > right) {
        x = from.x;
        y += high + ui.em(0.4f);
      }
      if (button(ui, spec, {x, y, size.w, size.h})) frame.ask(command);
      x += size.w + ui.em(0.4f);
      high = size.h;
    };
    const bool moved = !attempt.moves().empty();
    place("gui.challenge_back", "challenge/back", cmd::UndoMove{}, moved);
    place("gui.challenge_anew", "challenge/anew", cmd::RestartChallenge{}, moved);
    place("gui.challenge_hint", "challenge/hint", cmd::ShowHint{}, !over);
    place("gui.challenge_deny", "challenge/deny", cmd::DeclareImpossible{}, !over && !attempt.denied());
    ImGui::SetCursorScreenPos({from.x, y + high});
    ImGui::Dummy({1, ui.em(0.4f)});
  }

  static void draw_help(const Frame& frame, const Attempt& attempt) {
    const Ui& ui = frame.ui;
    const course::Outlook& start = attempt.from_start();
    if (attempt.denied() && start.way == Way::kOpen)
      paragraph(ui, frame.say("gui.challenge_denied_wrong", {std::to_string(start.moves.size())}),
                {.ink = {.role = Role::kDanger}});
    if (attempt.help() == 0 && !(attempt.denied() && start.way == Way::kUnknown)) return;
    const course::Outlook& here = attempt.from_here();
    switch (here.way) {
      case Way::kReached: return;
      case Way::kUnknown: return paragraph(ui, frame.word("gui.way_unknown"), kDimText);
      case Way::kNone:  // Whether it can be done at all is for the learner to find out.
        return paragraph(ui, frame.word(attempt.moves().empty() ? "gui.way_first_move" : "gui.way_none"));
      case Way::kTooFar: return paragraph(ui, frame.word("gui.way_too_far"));
      case Way::kOpen: break;
    }
    paragraph(ui, frame.say("gui.way_open", {std::to_string(here.moves.size())}));
    if (attempt.help() > 1) paragraph(ui, frame.say("gui.way_next", {words_of(frame, here.moves.front())}));
  }
};

}  // namespace

std::unique_ptr<TabContent> challenge_tab() { return std::make_unique<ChallengeTab>(); }

}  // namespace lockstep::gui
