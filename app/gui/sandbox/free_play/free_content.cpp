#include "gui/sandbox/free_play/free_content.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "course/catalog/ids.h"
#include "gui/model/commands/explore.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/study.h"
#include "gui/model/graded_source.h"
#include "gui/model/templates.h"
#include "gui/player/places.h"
#include "gui/player/stop/content.h"

#include "gui/sandbox/free_play/length_view.h"
#include "gui/sandbox/free_play/menu_view.h"
#include "gui/sandbox/free_play/plays.h"
#include "gui/sandbox/free_play/replay.h"
#include "gui/sandbox/free_play/state.h"
#include "gui/widgets/keycap.h"
#include "scene/views/sheet.h"
#include "trace/faults.h"

namespace lockstep::stop {
namespace {

namespace cmd = gui::cmd;

constexpr const char* kSandboxButton = "lesson/sandbox";

Block reading_line(std::string text, scene::Role role = scene::Role::kText, std::string id = {}) {
  return {.size = layout::Size::kSmall, .runs = {{std::move(text), {.ink = {role}}}}, .id = std::move(id)};
}

Block section_title(std::string text) {
  Block title = strong(std::move(text), layout::Size::kSmall);
  title.starts_section = true;
  return title;
}

void add_join_offer(const gui::Frame& frame, Blocks& text) {
  const std::optional<gui::LiveStatus> status = frame.document.tape().live_status();
  if (!status || status->addresses.empty() || !frame.document.tape().runs_by_itself()) return;
  std::vector<Control> controls;
  for (const scenario::JoinSnippet& snippet : free_play::snippets_for(frame.document)) {
    controls.push_back(asks(frame, {.id = "join/" + snippet.id, .text = snippet.name},
                            cmd::OpenActions{{.kind = free_play::MenuKind::kSnippet, .setting = snippet.id}}));
  }
  text.push_back(section_title(frame.words(controls.empty() ? i18n::Key("free.join.where") : i18n::Key("free.join"))));
  text.push_back(
      {.size = layout::Size::kSmall,
       .runs = {{status->addresses + "  " + free_play::real_lock_path(frame.document), {.font = scene::Font::kMono}}},
       .id = "join/address"});
  text.push_back(buttons(std::move(controls)));
}

void add_goals(const gui::Frame& frame, const free_play::Goals& goals, Blocks& text) {
  // The shop's goals are about clients that all sell.
  const scenario::Scenario& played = frame.document.scenario();
  const bool has_readers =
      std::any_of(played.clients.begin(), played.clients.end(), [](const auto& client) { return client.read_only; });
  if (goals.all.empty() || (has_readers && free_play::lesson_of(played).empty())) return;
  // A phone shows only a few lines, so the next goal comes before everything else.
  bool leads = frame.view.narrow;
  Blocks listed;
  for (const free_play::Goal& goal : goals.all) {
    const bool is_reached = goals.reached.contains(goal.id);
    Block line = reading_line((is_reached ? "✓ " : "○ ") + goal.text.in(frame.ui.language),
                              is_reached ? scene::Role::kOk : scene::Role::kText,
                              (is_reached ? "goal/reached/" : "goal/open/") + goal.id);
    if (!is_reached && std::exchange(leads, false)) {
      text.insert(text.begin(), std::move(line));
    } else {
      listed.push_back(std::move(line));
    }
  }
  if (!listed.empty()) text.push_back(section_title(frame.words("free.try")));
  text.insert(text.end(), listed.begin(), listed.end());
  // Some goals of a lesson need a moment that has passed.
  const bool is_open = std::any_of(goals.all.begin(), goals.all.end(),
                                   [&](const auto& goal) { return !goals.reached.contains(goal.id); });
  const bool can_retry =
      !free_play::lesson_of(frame.document.own_scenario()).empty() && frame.document.world() == gui::World::kSimulated;
  if (is_open && can_retry && !frame.view.narrow)
    text.push_back(buttons({asks(frame, {.id = "free/retry", .text = frame.words("free.retry")}, cmd::ClearFaults{})}));
}

void add_replay_result(const gui::Frame& frame, const free_play::State& state, Blocks& text) {
  const auto add = [&](i18n::Key when, const storyboard::RunLog& log, size_t missed_faults, const char* id) {
    const storyboard::Consequence verdict = free_play::replay_verdict(log, missed_faults, frame.ui.language);
    text.push_back(
        reading_line(frame.words(when) + frame.words("common.colon") + verdict.headline, verdict.role(), id));
  };
  add("free.before", *state.before->log, 0, "free/before");
  if (state.player.is_on_way()) {
    text.push_back(reading_line(frame.words("free.replaying"), scene::Role::kAccent, "free/replaying"));
    return;
  }
  add("free.after", state.player.log(), state.missed_faults, "free/after");
  if (state.missed_faults > 0)
    text.push_back(note(i18n::tr(frame.ui.language, "free.missed", state.missed_faults), false, scene::Role::kWarn));
  const std::vector<std::string> changes = free_play::changed_measures(state.measures, frame.ui.language);
  for (size_t index = 0; index < changes.size(); ++index) {
    text.push_back(note(changes[index], frame.view.narrow, scene::Role::kText));
    text.back().id = "free/measure/" + std::to_string(index + 1);
  }
  if (!changes.empty()) {
    const std::string period = views::seconds_text(state.measures.back().until_us, frame.ui.language);
    text.push_back(note(frame.say("measure.one_timing", {period}), frame.view.narrow));
  }
  if (!state.dropped_faults.empty())
    text.push_back(note(frame.words("free.dropped"), frame.view.narrow, scene::Role::kWarn));
}

void add_search_report(const std::string& report, Blocks& text) {
  std::istringstream lines(report);
  std::string line;
  std::getline(lines, line);
  text.push_back(reading_line(line, scene::Role::kAccent, "free/search"));
  while (std::getline(lines, line)) text.push_back(note(line));
}

cmd::InjectFault resume_command(const std::string& client) { return {{scenario::Action::kResume, client, {}}}; }

/// The paused client that a button offers to resume, or else a hint about when to do that.
struct ResumeOffer {
  std::string client = {};
  std::string hint = {};
};

/// Whether a real client's pause is one of its scenario's, which end by themselves.
bool is_in_scripted_pause(const gui::Document& document, const std::string& client) {
  int64_t timed_pauses = 0;
  for (const scenario::Step& step : document.scenario().steps) {
    timed_pauses += std::count_if(step.actions.begin(), step.actions.end(), [&](const scenario::Intervention& one) {
      return one.action == scenario::Action::kPause && one.target == client && one.lasts_us > 0;
    });
  }
  return document.world() == gui::World::kLive && document.snapshot().clients.at(client).stops <= timed_pauses;
}

/// A pause does its harm only when it ends, so Resume is offered once another client has written. Until then, there
/// is a hint.
ResumeOffer resume_offer(const gui::Frame& frame) {
  const gui::Document& document = frame.document;
  const trace::Snapshot& now = document.snapshot();
  const bool is_own = document.tape().own_after() || !frame.model<free_play::State>().goals.all.empty();
  if (!is_own || !(document.world() == gui::World::kSimulated || document.tape().runs_by_itself())) return {};
  for (const auto& [id, row] : now.clients) {
    if (row.process != trace::Process::kPaused || document.trace().last().clients.at(id).process != row.process)
      continue;
    if (document.tape().will_resume(id) || is_in_scripted_pause(document, id)) continue;
    if (!now.ledger.empty() && now.ledger.rbegin()->second.time_us > row.process_since_us) return {.client = id};
    // A lesson's goals say when to resume.
    if (row.works && row.at_line && now.counters.believers > 1 && free_play::lesson_of(document.scenario()).empty())
      return {.hint = frame.say("free.resume_later", {id})};
  }
  return {};
}

std::string run_status(const gui::Frame& frame, const free_play::State& state) {
  const gui::Tape& tape = frame.document.tape();
  if (const auto live = tape.live_status(); live && tape.runs_by_itself() && live->stage != gui::LiveStage::kPlaying)
    return frame.words(live->stage == gui::LiveStage::kServers ? "free.starting_servers" : "free.starting_clients");
  if (tape.ended() && tape.position() + 1 == tape.trace().size()) {
    if (tape.ending().kind == trace::EndKind::kTimeUp) return frame.words("free.time_up");
    return frame.words(tape.live_status() ? i18n::Key("gui.live_finished") : i18n::Key("free.finished"));
  }
  if (state.player.is_idle()) return frame.words("free.idle");
  const bool can_act = frame.document.world() == gui::World::kSimulated || tape.runs_by_itself();
  if (!can_act || state.player.stop().consequence || state.before || state.breaker) return {};
  if (frame.document.world() == gui::World::kSimulated && frame.model<gui::SandboxStatus>().shown &&
      !tape.scenario().steps.empty() && trace::last_fault_in(tape.trace()) == trace::kNoEvent)
    return frame.words("free.fault_ahead");
  const bool has_database = state.player.display().shown().has_any("/resources/");
  if (!gui::shows_shortcuts()) return frame.words(has_database ? "free.tap_hint" : "free.tap_hint_no_database");
  return frame.words(has_database ? "free.hint" : "free.hint_no_database");
}

Control play_button(const gui::Frame& frame) {
  if (frame.view.playback.playing)
    return asks(frame, {.id = "free/pause", .text = frame.words("gui.pause_playing")}, cmd::PlayPause{});
  const gui::Tape& tape = frame.document.tape();
  const bool is_over = tape.ended() && tape.position() + 1 == tape.trace().size();
  return asks(frame, {.id = "free/continue", .text = frame.words(is_over ? "free.again" : "gui.next"), .on = true},
              cmd::PlayPause{});
}

/// The button that leads the row below the situation. A phone's text scrolls, so Continue takes the place of the
/// sandbox's button at the bottom of the screen, and that one moves into the row.
std::optional<Control> place_play_button(const gui::Frame& frame, const free_play::State& state, Content& content) {
  if (frame.document.tape().runs_by_itself()) return std::nullopt;
  if (frame.view.narrow && content.next->spec.id == kSandboxButton)
    return std::exchange(content.next, play_button(frame));
  if (frame.view.playback.playing || free_play::has_menu(*frame.models) || (frame.view.narrow && state.before))
    return std::nullopt;
  return play_button(frame);
}

void add_situation(const gui::Frame& frame, const free_play::State& state, Content& content) {
  const std::optional<storyboard::Consequence>& consequence = state.player.stop().consequence;
  Blocks& text = content.text;
  std::vector<Control> controls;
  if (std::optional<Control> leading = place_play_button(frame, state, content))
    controls.push_back(std::move(*leading));
  const size_t first = text.size();
  // The text below changes while the run plays, and would move the button away from the pointer.
  const auto [paused, hint] = resume_offer(frame);
  if (!paused.empty())
    text.push_back(buttons({asks(frame, {.id = "free/resume", .text = frame.say("free.resume", {paused}), .on = true},
                                 resume_command(paused))}));
  if (state.breaker) {
    const bool shows_harm = state.player.has_run() && !state.player.log().harms().empty();
    add_search_report(state.breaker->report(frame.ui.language, shows_harm), text);
  }
  if (state.before) {
    add_replay_result(frame, state, text);
    const cmd::OpenPair both;
    controls.push_back(
        asks(frame, {.id = "free/both", .text = frame.words("free.both"), .tooltip = frame.key_of(both)}, both));
  } else if (consequence) {
    text.push_back({.runs = {{consequence->headline, gui::strong_text(consequence->role())}}, .id = "free/outcome"});
  }
  if (consequence) {
    text.push_back(reading_line(consequence->text));
    text.back().is_optional = frame.view.narrow && state.before;
    const std::string lesson = consequence->lesson;
    if (!frame.view.presenter.on()) {  // Another lesson would replace the presented one.
      controls.push_back({{.id = "free/why", .text = frame.say("free.why", {frame.ui.lesson_label(lesson)})},
                          [&frame, lesson] { frame.ask(cmd::Open{course::built_in_file(lesson)}); }});
    }
  }
  if (!state.length && !state.player.is_on_way() && !frame.view.narrow &&
      free_play::has_timed_fault(frame.document, *frame.models))
    controls.push_back(asks(frame, {.id = "free/length", .text = frame.words("free.length.vary")}, cmd::SelectFault{}));
  text.push_back(reading_line(hint.empty() ? run_status(frame, state) : hint, scene::Role::kAccent, "free/status"));
  text.push_back(buttons(std::move(controls)));
  text[first].starts_section = !frame.view.narrow;
}

void add_sandbox_controls(const gui::Frame& frame, Content& content) {
  const bool is_live = frame.document.world() == gui::World::kLive;
  content.back = asks(frame, {.id = "free/change", .text = frame.words("free.change")},
                      cmd::OpenActions{{free_play::MenuKind::kSettings}});
  content.next = asks(frame,
                      {.id = "free/break",
                       .text = frame.words("free.break"),
                       .tooltip = is_live ? frame.words("free.no_live_replay") : "",
                       .enabled = !is_live},
                      cmd::BreakLock{});
  content.text.push_back(note(frame.model<gui::Sandbox>().message, false, scene::Role::kWarn));
  if (const auto& templates = gui::sandbox::templates()) {
    for (const gui::sandbox::Template& one : templates.value()) {
      if (one.name == frame.document.own_scenario().name)
        content.text.push_back(strong(one.question.in(frame.ui.language), layout::Size::kSmall));
    }
  }
  const gui::CourseEntry* lesson = frame.find_entry(free_play::lesson_of(frame.document.own_scenario()));
  if (lesson == nullptr) return;
  content.title = frame.say("sandbox.named_title", {lesson->title.in(frame.ui.language)});
  content.exits.push_back(
      asks(frame, {.id = "free/course", .text = frame.words("free.course"), .icon = gui::Icon::kFold, .on = true},
           cmd::Continue{}));
}

/// A variant keeps the narration of the steps that it has.
void add_variant(const gui::Frame& frame, Content& content) {
  const gui::Document& document = frame.document;
  if (const auto variant = document.variant())
    content.text.push_back(
        strong(document.lesson()->variants[*variant].title.in(frame.ui.language), layout::Size::kSmall));
  if (!frame.view.playback.playing && !document.tape().own_after() &&
      document.step_position() == document.tape().position())
    content.text.push_back({.size = layout::Size::kSmall, .markdown = screen::shown_stop(document, frame.view).text});
  if (!document.lesson()->variants.empty())
    content.back = asks(frame, {.id = "lesson/variants", .text = frame.words("gui.variants")},
                        cmd::OpenActions{{free_play::MenuKind::kVariants}});
  content.exits.push_back(asks(
      frame, {.id = "free/lesson", .text = frame.words("free.back_to_lesson"), .icon = gui::Icon::kFold, .on = true},
      cmd::Open{document.file()}));
}

void add_way_back(const gui::Frame& frame, Content& content) {
  const bool is_slide = frame.view.presenter.on();
  const i18n::Key text = is_slide ? i18n::Key("free.back_to_lecture") : i18n::Key("free.back_to_lesson");
  const Control back =
      asks(frame, {.id = "free/lesson", .text = frame.words(text), .key = "Esc", .on = true}, cmd::EndDetour{});
  (is_slide ? content.next : content.back) = back;
  if (!is_slide) content.text.push_back(note(frame.words("free.detour")));
}

/// The line of the user's lock that decided a graded run.
void add_graded_line(const gui::Frame& frame, Blocks& text) {
  const std::vector<grade::SourceLocation>& locations = frame.model<gui::GradedSource>().locations;
  if (locations.empty()) return;
  const grade::SourceFrame& line = locations.back().frames.front();
  text.push_back(section_title(line.file.substr(line.file.find_last_of("/\\") + 1) + ":" + std::to_string(line.line)));
  text.push_back({.size = layout::Size::kSmall,
                  .runs = {{line.code, {.font = scene::Font::kMono, .ink = {scene::Role::kWarn}}}},
                  .id = "grade/line"});
}

/// The open menu, and below it what its last change has led to.
Blocks menu_text(const gui::Frame& frame, const free_play::State& state) {
  Blocks text = free_play::menu_blocks(frame);
  if (frame.model<free_play::Menu>().values.empty()) return text;
  if (state.length) {
    add_safe_lengths(frame, *state.length, text);
  } else if (state.before && !state.player.is_on_way()) {
    add_replay_result(frame, state, text);
    const auto compare = [&frame] {
      frame.ask(cmd::OpenActions{});
      frame.ask(cmd::OpenPair{});
    };
    text.push_back(buttons({{{.id = "free/both", .text = frame.words("free.both")}, compare}}));
  }
  return text;
}

}  // namespace

gui::AnyCommand free_enter_command(const gui::Frame& frame) {
  const std::string paused = resume_offer(frame).client;
  const bool plays = frame.view.playback.playing || frame.document.tape().runs_by_itself();
  return plays && !paused.empty() ? gui::AnyCommand(resume_command(paused)) : cmd::PlayPause{};
}

Content free_content(const gui::Frame& frame) {
  const auto& state = frame.model<free_play::State>();
  const gui::Document& document = frame.document;
  const bool in_sandbox = frame.model<gui::SandboxStatus>().shown;
  const bool is_counterexample = (in_sandbox || !document.told().empty()) && document.world() == gui::World::kExplored;
  Content content = {
      .id = "free play", .title = document.title(frame.ui.chinese()), .exhibits = {{.draw_run = free_play::draw_run}}};
  content.next = asks(
      frame,
      {.id = kSandboxButton, .text = frame.words("sandbox.edit"), .enabled = document.world() != gui::World::kRecorded},
      cmd::EditInSandbox{});
  if (in_sandbox) add_sandbox_controls(frame, content);
  if (is_counterexample || (state.length && state.length->boundary))
    content.next = asks(frame, {.id = "free/back", .text = frame.words("free.back")}, cmd::BackToRun{});
  if (state.breaker && state.breaker->is_running())
    content.next = asks(frame, {.id = "free/cancel-search", .text = frame.words("gui.cancel")}, cmd::StopBreaking{});
  if (document.has_steps() && frame.view.shown.id.empty()) add_variant(frame, content);
  if (document.is_on_detour()) add_way_back(frame, content);
  if (free_play::is_in_panel(frame.model<free_play::Menu>(), frame.view, *frame.models)) {
    content.text = menu_text(frame, state);
    return content;
  }
  if (state.length) add_fault_length(frame, *state.length, content.text);
  add_graded_line(frame, content.text);
  // A phone shows only a few lines, so what is happening comes first.
  if (frame.view.narrow) add_situation(frame, state, content);
  if (in_sandbox && !is_counterexample && !state.length) add_goals(frame, state.goals, content.text);
  add_join_offer(frame, content.text);
  if (!frame.view.narrow) add_situation(frame, state, content);
  content.text.push_back(section_title(frame.words("free.history")));
  for (const storyboard::HistoryLine& line : state.player.stop().history) {
    content.text.push_back({.size = layout::Size::kSmall,
                            .runs = {{line.time + "  ", gui::kSmallDim}, {line.text, {.ink = {line.role}}}},
                            .is_optional = &line != &state.player.stop().history.back() && !frame.view.portrait});
  }
  return content;
}

}  // namespace lockstep::stop
