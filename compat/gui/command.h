// Converts the {id, text, number} commands of version 0.1.0 to typed commands.
#pragma once

#include "gui/model/commands/challenge.h"
#include "gui/model/commands/classroom.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/explore.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/history.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/study.h"
#include "scenario/reading.h"

namespace lockstep::gui {

/// Used like an enum. It is a class so that it can be made from AnyCommand::id.
struct CommandId {
  // clang-format off
  enum Value : uint8_t {
    kPlayPause, kStepForward, kStepBack, kJumpForward, kJumpBack, kToStart, kToEnd, kSlower, kFaster, kSeek,
    kSeekTime, kIntervene, kToggle, kFencing, kAddClient, kUndo, kUndoAll, kBranch, kBookmark, kRemoveBookmark,
    kNameBookmark, kNextBookmark, kPreviousBookmark, kNameBranch, kCompare, kChoose, kNextClient, kPreviousClient,
    kTab, kLanguage, kTheme, kFontLarger, kFontSmaller, kCourse, kJava, kUnfold, kStageZoom, kZoomIn, kZoomOut,
    kZoomAll, kFindEvents, kPage, kShow, kGoOn, kSearch, kHelp, kPresent, kBlank, kSpotlight, kSpeakerNotes, kClose,
    kTaking, kTake, kStopTaking, kExplore, kExploreFault, kExploreStory, kBackToRun, kMove, kMoveBack, kMoveAnew,
    kHint, kDeny, kAnswered, kInterviewDay, kTakeCards, kNextBeat, kPreviousBeat, kAnswer, kVariant, kLive, kClass,
    kOpen, kKeepDraft, kRestart, kConnect, kStartLive, kContents, kGoToStep, kNotice, kOther
  };
  // clang-format on

  constexpr CommandId(Value id = kPlayPause) : value(id) {}
  /// kOther for a command that version 0.1.0 did not have.
  CommandId(std::type_index type);
  constexpr operator Value() const { return value; }
  friend bool operator==(std::type_index type, Value id) { return CommandId(type).value == id; }

  Value value;
};

struct Command {
  CommandId id = CommandId::kPlayPause;
  std::string text = {};
  int64_t number = 0;

  operator AnyCommand() const {
    AnyCommand command = typed();
    command.text = text;
    command.number = number;
    return command;
  }

 private:
  AnyCommand typed() const {
    switch (id.value) {
      case CommandId::kPlayPause: return cmd::PlayPause{};
      case CommandId::kStepForward: return cmd::StepForward{};
      case CommandId::kStepBack: return cmd::StepBack{};
      case CommandId::kJumpForward: return cmd::JumpForward{};
      case CommandId::kJumpBack: return cmd::JumpBack{};
      case CommandId::kToStart: return cmd::ToStart{};
      case CommandId::kToEnd: return cmd::ToEnd{};
      case CommandId::kSlower: return cmd::Slower{};
      case CommandId::kFaster: return cmd::Faster{};
      case CommandId::kSeek: return cmd::Seek{number};
      case CommandId::kSeekTime: return cmd::SeekTime{number};
      case CommandId::kIntervene: return cmd::Intervene{text};
      case CommandId::kToggle: return cmd::ClientAction{text};
      case CommandId::kFencing: return cmd::ToggleFencing{};
      case CommandId::kAddClient: return cmd::AddClient{};
      case CommandId::kUndo: return cmd::Undo{};
      case CommandId::kUndoAll: return cmd::UndoAll{};
      case CommandId::kBranch: return cmd::SwitchBranch{static_cast<int32_t>(number)};
      case CommandId::kBookmark: return cmd::ToggleBookmark{};
      case CommandId::kRemoveBookmark: return cmd::RemoveBookmark{number};
      case CommandId::kNameBookmark: return cmd::NameBookmark{number, text};
      case CommandId::kNextBookmark: return cmd::NextBookmark{};
      case CommandId::kPreviousBookmark: return cmd::PreviousBookmark{};
      case CommandId::kNameBranch: return cmd::NameBranch{static_cast<int32_t>(number), text};
      case CommandId::kCompare: return cmd::CompareBranch{unless_negative<int32_t>()};
      case CommandId::kChoose: return cmd::SelectClient{text};
      case CommandId::kNextClient: return cmd::NextClient{};
      case CommandId::kPreviousClient: return cmd::PreviousClient{};
      case CommandId::kTab: return cmd::ShowTab{static_cast<Tab>(number)};
      case CommandId::kLanguage: return cmd::ToggleLanguage{};
      case CommandId::kTheme: return cmd::ToggleTheme{};
      case CommandId::kFontLarger: return cmd::FontLarger{};
      case CommandId::kFontSmaller: return cmd::FontSmaller{};
      case CommandId::kCourse: return cmd::ToggleSidebar{};
      case CommandId::kJava: return cmd::ToggleJava{};
      case CommandId::kUnfold: return cmd::ToggleUnfold{};
      case CommandId::kStageZoom: return cmd::ZoomStage{static_cast<int32_t>(number)};
      case CommandId::kZoomIn: return cmd::ZoomIn{};
      case CommandId::kZoomOut: return cmd::ZoomOut{};
      case CommandId::kZoomAll: return cmd::ZoomAll{};
      case CommandId::kFindEvents: return cmd::FindEvents{};
      case CommandId::kPage: return cmd::ShowPage{static_cast<Page>(number), text};
      case CommandId::kShow: return cmd::ShowMoment{text};
      case CommandId::kGoOn: return cmd::Continue{};
      case CommandId::kSearch: return cmd::ToggleSearch{number == 1};
      case CommandId::kHelp: return cmd::ToggleHelp{};
      case CommandId::kPresent: return cmd::TogglePresenter{};
      case CommandId::kBlank: return cmd::ToggleBlank{};
      case CommandId::kSpotlight: return cmd::ToggleSpotlight{};
      case CommandId::kSpeakerNotes: return cmd::ToggleSpeakerNotes{};
      case CommandId::kClose: return cmd::Close{};
      case CommandId::kTaking: return cmd::ToggleExportPanel{};
      case CommandId::kTake: return cmd::Export{static_cast<Take>(number)};
      case CommandId::kStopTaking: return cmd::CancelExport{};
      case CommandId::kExplore: return cmd::ToggleExploration{};
      case CommandId::kExploreFault: return allow_fault();
      case CommandId::kExploreStory: return cmd::ShowCounterexample{static_cast<explore::Property>(number)};
      case CommandId::kBackToRun: return cmd::BackToRun{};
      case CommandId::kMove: return cmd::MakeMove{static_cast<size_t>(number)};
      case CommandId::kMoveBack: return cmd::UndoMove{};
      case CommandId::kMoveAnew: return cmd::RestartChallenge{};
      case CommandId::kHint: return cmd::ShowHint{};
      case CommandId::kDeny: return cmd::DeclareImpossible{};
      case CommandId::kAnswered: return cmd::RecordRecall{text, static_cast<course::Recall>(number)};
      case CommandId::kInterviewDay: return cmd::SetInterviewDay{unless_negative<course::Day>()};
      case CommandId::kTakeCards: return cmd::ExportCards{static_cast<course::CardsFormat>(number)};
      case CommandId::kNextBeat: return cmd::NextStep{};
      case CommandId::kPreviousBeat: return cmd::PreviousStep{};
      case CommandId::kAnswer: return cmd::Answer{static_cast<size_t>(number)};
      case CommandId::kVariant: return cmd::PlayVariant{unless_negative<size_t>()};
      case CommandId::kLive: return cmd::ToggleLive{};
      case CommandId::kClass: return cmd::ReturnToClass{};
      case CommandId::kOpen: return cmd::Open{text, static_cast<size_t>(number)};
      case CommandId::kKeepDraft: return cmd::SaveDraft{};
      case CommandId::kRestart: return cmd::Restart{};
      case CommandId::kConnect: return cmd::ShowConnect{};
      case CommandId::kStartLive: return cmd::StartLive{};
      case CommandId::kContents: return cmd::FocusContents{};
      case CommandId::kGoToStep: return cmd::GoToStep{text, static_cast<size_t>(number)};
      case CommandId::kNotice: return cmd::ShowNotice{text};
      case CommandId::kOther: break;
    }
    return cmd::ShowNotice{};
  }

  template <class T>
  std::optional<T> unless_negative() const {
    return number < 0 ? std::nullopt : std::optional(static_cast<T>(number));
  }

  AnyCommand allow_fault() const {
    const auto fault = scenario::action_named(text.substr(text.find('/') + 1));
    if (!fault) return cmd::ShowNotice{};
    return cmd::AllowFault{*fault, static_cast<int32_t>(number)};
  }
};

inline AnyCommand::operator Command() const { return {id, text, number}; }

inline CommandId::CommandId(std::type_index type) : value(kPlayPause) {
  for (; value != kOther; value = static_cast<Value>(value + 1)) {
    const AnyCommand typed = Command{value, "pause"};  // kExploreFault needs a valid fault.
    if (typed.id == type) return;
  }
}

}  // namespace lockstep::gui
