#include "gui/teaching/homework/spoilers.h"

#include <algorithm>

#include "gui/model/commands/explore.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/history.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/free_play.h"
#include "gui/player/homework.h"
#include "gui/sandbox/scenario_files.h"

namespace lockstep::gui {
namespace {

/// The explorer's findings solve a challenge, and the charts may cover the whole run.
bool analyzes_run(const AnyCommand& command) {
  if (!command.is<cmd::ShowTab>()) return is_any_of<cmd::ToggleExploration, cmd::ShowCounterexample>(command);
  const Tab tab = command.as<cmd::ShowTab>().tab;
  return tab == Tab::kExplore || tab == Tab::kWhy || tab == Tab::kMetrics || tab == Tab::kSummary;
}

bool plays_another_run(const AnyCommand& command, const Document& document) {
  if (is_any_of<cmd::ToggleLive, cmd::SwitchWorld, cmd::ShowConnect>(command)) return document.world() != World::kLive;
  return is_any_of<cmd::OpenPair, cmd::ShowComparison, cmd::PlayVariant, cmd::EditInSandbox, cmd::PlayOn,
                   cmd::SaveDraft>(command);
}

/// A fault leads to free play, where the run goes on without the lesson's questions.
bool starts_detour(const AnyCommand& command) {
  return is_any_of<cmd::BeginDetour, cmd::ClientAction, cmd::InjectFault, cmd::Intervene, cmd::ToggleFencing,
                   cmd::AddClient, cmd::PauseBeforeWrite, cmd::LoseCreateReply>(command);
}

/// Only Continue stops at each question.
bool moves_time_forward(const AnyCommand& command, const Workspace& workspace) {
  const Playback& playback = workspace.view.playback;
  if (command.is<cmd::Seek>()) return command.as<cmd::Seek>().event > workspace.document->tape().position();
  if (command.is<cmd::SeekTime>()) return command.as<cmd::SeekTime>().time_us > playback.now_us;
  if (command.is<cmd::PlayPause>()) return !playback.playing;
  if (command.is<cmd::StepPicture>()) return command.as<cmd::StepPicture>().is_forward;
  return is_any_of<cmd::StepForward, cmd::JumpForward, cmd::ToEnd, cmd::PlayFromStart, cmd::NextBookmark>(command);
}

/// `item` is a chapter's id, optionally followed by "#" and a place in it. Without one, the last chapter opens.
bool chapter_has(const Workspace& workspace, const std::string& item, const std::string& member) {
  const std::string id = item.empty() ? workspace.view.reading.chapter : item.substr(0, item.find('#'));
  const course::Chapter* chapter = course::find_chapter(workspace.catalog.shelf.chapters, id);
  return chapter != nullptr && std::count(chapter->members.begin(), chapter->members.end(), member) > 0;
}

}  // namespace

bool looks_ahead(const AnyCommand& command, const Workspace& workspace) {
  const Document& document = *workspace.document;
  if (command.is<cmd::TogglePresenter>()) return !workspace.view.presenter.on();
  if (command.is<cmd::OpenSandbox>()) return workspace.view.page == Page::kNone;
  if (analyzes_run(command) || plays_another_run(command, document)) return true;
  if (!document.has_steps()) return false;
  return is_any_of<cmd::ToggleSpeakerNotes, cmd::Export>(command) || starts_detour(command) ||
         moves_time_forward(command, workspace);
}

bool looks_up_homework(const AnyCommand& command, const Workspace& workspace) {
  const auto& homework = workspace.models.get<Homework>();
  const Page page = command.is<cmd::ShowPage>() ? command.as<cmd::ShowPage>().page : Page::kNone;
  const bool opens_chapter = page == Page::kChapter || page == Page::kOverview;
  if (!homework.assignment || !homework.work || (!opens_chapter && !command.is<cmd::Open>())) return false;
  for (size_t index = 0; index < homework.assignment->items.size(); ++index) {
    const assessment::AssignmentItem& item = homework.assignment->items[index];
    if (item.file.empty() || homework.is_finished(index)) continue;
    if (opens_chapter ? chapter_has(workspace, command.as<cmd::ShowPage>().item, item.id)
                      : is_same_file(command.as<cmd::Open>().file, item.file))
      return true;
  }
  return false;
}

}  // namespace lockstep::gui
