#include "gui/model/keys.h"

#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/history.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/study.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/commands/vote_commands.h"
#include "gui/model/free_play.h"
#include "gui/model/home.h"
#include "gui/model/templates.h"
#include "gui/model/view.h"
#include "i18n/messages.h"
#include "scenario/actions.h"

namespace lockstep::gui {
namespace {

Binding on(const char* key, AnyCommand command, i18n::Key what) {
  Binding binding{.press = {}, .command = std::move(command), .what = what};
  if (!key_named(key, binding.press)) binding.press = {};  // a test holds that every name is a key
  return binding;
}

std::vector<Binding> for_time() {
  return {on("space", cmd::PlayPause{}, "gui.play"),
          on("right", cmd::StepForward{}, "gui.step_forward"),
          on("left", cmd::StepBack{}, "gui.step_back"),
          on("shift+right", cmd::JumpForward{}, "gui.jump_forward"),
          on("shift+left", cmd::JumpBack{}, "gui.jump_back"),
          on("home", cmd::ToStart{}, "gui.to_start"),
          on("end", cmd::ToEnd{}, "gui.to_end"),
          on("]", cmd::Faster{}, "gui.faster"),
          on("[", cmd::Slower{}, "gui.slower"),
          on("shift+r", cmd::Restart{}, "gui.restart"),
          on("a", cmd::ToggleBookmark{}, "gui.bookmark"),
          on(".", cmd::NextBookmark{}, "gui.next_bookmark"),
          on(",", cmd::PreviousBookmark{}, "gui.previous_bookmark")};
}

std::vector<Binding> for_clients() {
  std::vector<Binding> bindings;
  for (const scenario::Action action : scenario::button_actions()) {
    const scenario::ActionInfo& info = scenario::info_of(action);
    const std::string letter(1, static_cast<char>(info.button.key.front() - 'A' + 'a'));
    bindings.push_back(on(letter.c_str(), cmd::ClientAction{std::string(info.button.key)}, info.label));
  }
  bindings.push_back(on("f", cmd::ToggleFencing{}, "gui.toggle_fencing"));
  bindings.push_back(on("n", cmd::AddClient{}, "gui.add_client"));
  bindings.push_back(on("ctrl+z", cmd::Undo{}, "gui.undo"));
  return bindings;
}

std::vector<Binding> for_looking() {
  return {on("tab", cmd::NextClient{}, "gui.next_client"),
          on("shift+tab", cmd::PreviousClient{}, "gui.previous_client"),
          on("f2", cmd::ShowTab{Tab::kLesson}, "gui.lesson"),
          on("f3", cmd::ShowTab{Tab::kCode}, "gui.code"),
          on("f4", cmd::ShowTab{Tab::kInspect}, "gui.inspect"),
          on("f6", cmd::ShowTab{Tab::kWhy}, "gui.why"),
          on("f7", cmd::ShowTab{Tab::kTranscript}, "gui.transcript"),
          on("f8", cmd::ShowTab{Tab::kHistory}, "gui.history"),
          on("f9", cmd::ShowTab{Tab::kExplore}, "gui.explore"),
          on("f10", cmd::ShowTab{Tab::kMetrics}, "gui.metrics"),
          on("l", cmd::ToggleLanguage{}, "gui.toggle_language"),
          on("t", cmd::ToggleTheme{}, "gui.toggle_theme"),
          on("equal", cmd::FontLarger{}, "gui.larger"),
          on("minus", cmd::FontSmaller{}, "gui.smaller"),
          on("s", cmd::ToggleSidebar{}, "gui.course_tip"),
          on("shift+s", cmd::FocusContents{}, "gui.browse_contents"),
          on("y", cmd::ShowPage{Page::kChapter}, "gui.read_chapter"),
          on("j", cmd::ToggleJava{}, "gui.java"),
          on("u", cmd::Inspect{}, "inspect.list_all"),
          on("shift+u", cmd::ToggleShowEverything{}, "stop.details"),
          on("z", cmd::InspectNext{true}, "inspect.next"),
          on("shift+z", cmd::InspectNext{false}, "inspect.previous"),
          on("shift+t", cmd::ToggleTimeline{}, "timeline.toggle"),
          on("up", cmd::ZoomIn{}, "gui.zoom_in"),
          on("down", cmd::ZoomOut{}, "gui.zoom_out"),
          on("0", cmd::ZoomAll{}, "gui.zoom_all"),
          on("q", cmd::FindEvents{}, "gui.find_events"),
          on("shift+q", cmd::ToggleCompressIdle{}, "timeline.compress_idle"),
          on("i", cmd::ShowPage{Page::kInterview}, "gui.interview"),
          on("o", cmd::ShowPage{Page::kDrills}, "page.drills"),
          on("shift+i", cmd::ShowPage{Page::kReviews}, "review.title"),
          on("m", cmd::ShowPage{Page::kNotes}, "gui.notes"),
          on("g", cmd::ShowPage{Page::kGlossary}, "gui.glossary"),
          on("ctrl+h", cmd::ShowPage{kHomePage}, "home.title"),
          on("w", cmd::Continue{}, "gui.go_on"),
          on("e", cmd::ToggleExportPanel{}, "gui.take"),
          on("/", cmd::ToggleSearch{}, "gui.search"),
          on("ctrl+f", cmd::ToggleSearch{}, "gui.search"),
          on("ctrl+p", cmd::ToggleSearch{.commands_only = true}, "gui.commands"),
          on("shift+c", cmd::OpenPair{}, "pair.open"),
          on("f5", cmd::TogglePresenter{}, "gui.present"),
          on("?", cmd::ToggleHelp{}, "gui.keys_tip"),
          on("escape", cmd::Close{}, "gui.close_key")};
}

std::vector<Binding> for_lessons() {
  return {on("ctrl+s", cmd::SaveDraft{}, "gui.keep_draft"), on("pagedown", cmd::NextStep{}, "gui.next"),
          on("enter", cmd::NextStep{}, "gui.next"),         on("pageup", cmd::PreviousStep{}, "gui.previous"),
          on("1", cmd::Answer{0}, "gui.answer_key"),        on("2", cmd::Answer{1}, "gui.answer_key"),
          on("3", cmd::Answer{2}, "gui.answer_key"),        on("4", cmd::Answer{3}, "gui.answer_key"),
          on("5", cmd::Answer{4}, "gui.answer_key"),        on("shift+p", cmd::ReplayMotion{}, "turn.replay"),
          on("shift+m", cmd::ToggleReducedMotion{}, "turn.reduce_motion"),
          on("ctrl+left", cmd::RevisitNeighbor{false}, "route.revisit_previous"),
          on("ctrl+right", cmd::RevisitNeighbor{true}, "route.revisit_next"),
          on("ctrl+enter", cmd::SkipQuestion{}, "turn.skip_question")};
}

std::vector<Binding> for_files() {
  return {on("ctrl+b", cmd::OpenSandbox{}, "sandbox.title"), on("ctrl+e", cmd::EditInSandbox{}, "sandbox.edit"),
          on("ctrl+n", cmd::NewScenario{}, "sandbox.new_scenario"),
          on("ctrl+o", cmd::ChooseFile{}, "sandbox.open_title")};
}

/// Of the presenter's keys.
bool acts_on_lesson(const AnyCommand& command) {
  return command.is<cmd::ClientAction>() || command.is<cmd::ToggleFencing>() || command.is<cmd::AddClient>() ||
         command.is<cmd::Undo>() || command.is<cmd::NextClient>() || command.is<cmd::Answer>() ||
         command.is<cmd::OpenPair>() || command.is<cmd::ReplayMotion>() || command.is<cmd::PlayPause>() ||
         command.is<cmd::TogglePresenterTimeline>() || command.is<cmd::ToggleExportPanel>();
}

}  // namespace

std::vector<BindingGroup> binding_groups() {
  return {{"gui.keys_time", for_time()},
          {"gui.keys_do", for_clients()},
          {"gui.keys_look", for_looking()},
          {"gui.keys_lesson", for_lessons()},
          {"sandbox.title", for_files()}};
}

std::vector<BindingGroup> sandbox_groups() {
  std::vector<BindingGroup> groups = binding_groups();
  std::erase_if(groups, [](const BindingGroup& group) { return group.title == "gui.keys_lesson"; });
  for (BindingGroup& group : groups) {
    for (Binding& binding : group.bindings) {
      if (binding.command.is<cmd::Undo>()) binding.command = cmd::UndoInSandbox{};
      if (binding.command.is<cmd::ZoomIn>() || binding.command.is<cmd::ZoomOut>()) binding.press.shift = true;
    }
  }
  groups.back().bindings.push_back(on("shift+n", cmd::ToggleTemplates{}, "sandbox.choose_template"));
  groups.back().bindings.push_back(on("ctrl+s", cmd::SaveScenario{}, "sandbox.save"));
  groups.back().bindings.push_back(on("ctrl+shift+s", cmd::SaveScenarioAs{}, "sandbox.save_as"));
  return groups;
}

std::vector<BindingGroup> presenter_groups() {
  std::vector<Binding> keys;
  for (const char* key : {"pagedown", "right", "down", "space", "enter"})
    keys.push_back(on(key, cmd::NextStep{}, "gui.next"));
  for (const char* key : {"pageup", "left", "up"}) keys.push_back(on(key, cmd::PreviousStep{}, "gui.previous"));
  for (const char* key : {"b", "."}) keys.push_back(on(key, cmd::ToggleBlank{}, "gui.blank"));
  keys.push_back(on("g", cmd::ToggleOverview{}, "overview.key"));
  keys.push_back(on("s", cmd::ToggleSpotlight{}, "gui.spotlight"));
  keys.push_back(on("n", cmd::ToggleSpeakerNotes{}, "gui.speaker_notes"));
  keys.push_back(on("w", cmd::ToggleNarration{}, "presenter.narration"));
  keys.push_back(on("shift+t", cmd::TogglePresenterTimeline{}, "presenter.timeline"));
  keys.push_back(on("shift+c", cmd::OpenPair{}, "pair.open"));
  keys.push_back(on("shift+p", cmd::ReplayMotion{}, "turn.replay"));
  keys.push_back(on("shift+space", cmd::PlayPause{}, "gui.play"));
  keys.push_back(on("ctrl+b", cmd::BeginDetour{}, "presenter.detour_key"));
  for (size_t option = 0; option < 5; ++option) {
    keys.push_back(on(std::to_string(option + 1).c_str(), cmd::Answer{option}, "gui.answer_key"));
  }
  const std::vector<Binding> looks = {on("l", cmd::ToggleLanguage{}, "gui.toggle_language"),
                                      on("t", cmd::ToggleTheme{}, "gui.toggle_theme"),
                                      on("equal", cmd::FontLarger{}, "gui.larger"),
                                      on("minus", cmd::FontSmaller{}, "gui.smaller"),
                                      on("ctrl+e", cmd::ToggleExportPanel{}, "gui.take"),
                                      on("?", cmd::ToggleHelp{}, "gui.keys_tip"),
                                      on("f5", cmd::TogglePresenter{}, "gui.present_end"),
                                      on("escape", cmd::Close{}, "gui.present_end")};
  // A fault whose letter is taken here needs Shift.
  std::vector<Binding> faults = for_clients();
  for (Binding& fault : faults) fault.press.shift = !commands_of({{"gui.present", keys}}, {fault.press}).empty();
  faults.insert(faults.begin(), on("tab", cmd::NextClient{}, "gui.next_client"));
  std::vector<BindingGroup> groups = {{"gui.present", keys}, {"gui.keys_do", faults}, {"gui.keys_look", looks}};
#if LOCKSTEP_WITH_CLASSROOM
  groups.push_back({"vote.title",
                    {on("q", cmd::ToggleVotePanel{}, "vote.key.panel"), on("o", cmd::Vote{}, "vote.key.vote"),
                     on("shift+o", cmd::HoldVoteCounts{}, "vote.key.hold"),
                     on("a", cmd::NextVoteAddress{}, "vote.key.address"),
                     on("e", cmd::ExportVotes{}, "vote.key.export"),
                     on("shift+e", cmd::ExportVotes{.anonymous = true}, "vote.key.export_anonymous"),
                     on("shift+q", cmd::EndVoting{}, "vote.key.end")}});
#endif
  return groups;
}

bool key_is_active(const AnyCommand& command, const View& view) {
  const bool closes = command.is<cmd::Close>();
  const bool everywhere = command.scope() == KeyScope::kAllScreens;
  if (view.taking && !closes && !command.is<cmd::ToggleExportPanel>()) return false;  // Letters select formats there.
  if (view.connect.open && !closes && !everywhere) return false;
  if (view.joined != nullptr || view.presenter.offers_lecture) return everywhere;
  if (view.presenter.overview) {  // It has keys of its own.
    return everywhere || command.is<cmd::ToggleOverview>() || command.is<cmd::TogglePresenter>() ||
           command.is<cmd::ToggleSpeakerNotes>();
  }
  if (view.presents_text_slide() && acts_on_lesson(command)) return false;
  const bool has_overlay = view.help || view.searching || view.more || view.taking || view.connect.open;
  if (closes && view.page == Page::kLecture) return has_overlay || view.contents.focused;  // The editor reads the key.
  if (command.is<cmd::TogglePresenter>() && view.page == Page::kLecture) return false;  // It presents its own plan.
  const bool covered = view.page != Page::kNone || view.searching || view.more || view.contents.focused;
  return !covered || command.scope() != KeyScope::kStage;
}

Commands commands_of(const std::vector<BindingGroup>& groups, const std::vector<KeyPress>& presses) {
  Commands commands;
  for (const KeyPress& press : presses) {
    for (const BindingGroup& group : groups) {
      for (const Binding& binding : group.bindings) {
        if (binding.press == press) commands.push_back(binding.command);
      }
    }
  }
  return commands;
}

}  // namespace lockstep::gui
