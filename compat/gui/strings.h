// The gui::Word interface of version 0.1.0, backed by the message catalogs.
#pragma once

#include "gui/model/label_key.h"
#include "word_enum.h"

namespace lockstep::gui {

// clang-format off
LOCKSTEP_WORD_ENUM("gui", uint16_t,
  kSimulated, kExplored, kLiveWorld, kRecorded, kWorldTip, kStep, kStart, kFencingOn, kFencingOff, kFencingTip,
  kLanguageTip, kThemeTip, kFontTip, kCourseTip, kKeysTip, kPlay, kPausePlaying, kStepForward, kStepBack,
  kJumpForward, kJumpBack, kToStart, kToEnd, kFaster, kSlower, kSpeed, kEnded, kZoomIn, kZoomOut, kZoomAll, kPause,
  kResume, kHang, kFree, kCrash, kRestartClient, kExpire, kCut, kHeal, kRelease, kCancel, kHold, kLetGo, kDeliver,
  kCutLink, kHealLink, kPauseServer, kResumeServer, kCrashServer, kRestartServer, kPartition, kHealAll, kCutPeer,
  kHealPeer, kRuleNone, kRuleGreater, kRuleGreaterOrEqual, kRuleClaimed, kAddClient, kUndo, kPauseTip, kHangTip,
  kCrashTip, kExpireTip, kCutTip, kReleaseTip, kCancelTip, kHoldTip, kDeliverTip, kAddTip, kOwnRun, kBackToLesson,
  kUndoTip, kNotNow, kChooseFirst, kNothingToUndo, kForked, kShowInspect, kFocus, kCourse, kMinutes, kNoLesson,
  kBuildsOn, kKeepDraft, kKeepDraftTip, kDraftKept, kReadAgain, kFileBroken, kLesson, kCode, kInspect, kWhy,
  kTranscript, kHistory, kExplore, kMetrics, kNext, kPrevious, kPlayThere, kPredict, kRight, kWrong, kNotYetKnown,
  kDecidedBy, kAnswerIs, kClaims, kClaimsNote, kHolds, kBroken, kOpen, kVariants, kVariantsNote, kAsItIs, kBeat,
  kSummary, kObjectives, kAskFirst, kSweeps, kSweepsNote, kPseudo, kJava, kMistake, kStandsHere, kWaitsHere,
  kNotBegun, kHasCrashed, kHasEnded, kCodeNote, kZnodes, kSessions, kWatches, kLinks, kServers, kServer, kApplied,
  kLogged, kNone, kCut_, kHeld, kOpenLink, kQuietLinks, kPersistent, kOwner, kWatcher, kKind, kPath, kFor, kState,
  kExpires, kMessages, kResource, kWhyClient, kWhyHolds, kWhyBelieves, kWhyDanger, kWhyDangerTold, kWhyDangerNot,
  kWhyBehind, kWhyWaits, kWhyBehindNode, kWhyOwnedBy, kWakes, kWakeWatch, kWakeRelease, kWakeExpiry, kWakeUnread,
  kWakeInputs, kWakeReattach, kWakeRetry, kWakePaused, kWakeGoesOn, kWakeAnswer, kWakeAtOnce, kWakeNothing,
  kWhyIdle, kWhyEnded, kCauses, kWhyRefused, kWhyRefusedToken, kWhyRaised, kWhyStale, kWhyAcceptedStale,
  kNoRefusals, kFromHere, kFromHereNote, kFromHereLooks, kStillBreaks, kStillHolds, kNotWithin, kNothing,
  kWhyCrashed, kNow, kEvents, kOriginal, kRecording, kLeftAt, kHistoryNote, kOnlyBranch, kBookmark, kNextBookmark,
  kPreviousBookmark, kBookmarks, kNoBookmarks, kRename, kRemove, kNameHint, kCompare, kComparison, kSameHistories,
  kPartedAt, kWhoGotIt, kSameGrants, kHoldsAtEnd, kNobody, kStaleAccepted, kStaleRefused, kBelieversMost,
  kForkPause, kForkResume, kForkHang, kForkFree, kForkCrash, kForkRestart, kForkCut, kForkHeal, kForkPartition,
  kForkHold, kForkLetGo, kForkRelease, kForkCancel, kForkRule, kForkExpire, kForkDeliver, kForkPromote, kForkJump,
  kForkAdd, kForkAllLinks, kFindEvents, kFindHint, kFoundAt, kFoundMany, kNextFound, kPreviousFound, kLayerMessages,
  kLayerPings, kLayerWatches, kLayerSessions, kLayerWrites, kLayerInterventions, kLayerTip, kLaneHide, kLaneShow,
  kExploreNote, kExploreFaults, kExploreStart, kExploreStop, kExploreProgress, kExploreRate, kExploreRest,
  kExploreAll, kExplorePartial, kExploreStopped, kExploreShow, kStoryMoves, kExploreMap, kExploreMapRed,
  kExploreDepth, kExploreChallenge, kExploreStuck, kExploreCannot, kPromote, kExploredStory, kBackToRun, kOccurs,
  kNever, kUnseen, kMetricsNote, kMetricsCounting, kSigns, kSignsNote, kChallengeLevel, kChallengeBreak,
  kChallengeBring, kChallengeFaults, kChallengeTurn, kChallengeNoMoves, kChallengeBack, kChallengeAnew,
  kChallengeHint, kChallengeDeny, kChallengeDone, kChallengeDeniedRight, kChallengeDeniedWrong, kWayUnknown,
  kWayOpen, kWayNext, kWayNone, kWayFirstMove, kWayTooFar, kMoveRun, kMoveGoOn, kMoveHear, kMoveDeadline,
  kMoveSilence, kMoveExpire, kMoveGiveUp, kMoveRunOut, kMoveLease, kMoveArrive, kShowMe, kShownFor, kBackToPage,
  kNoSuchLesson, kInterview, kSectionToday, kSectionAll, kSectionMock, kCardsToday, kCardsFresh, kCardsDone,
  kCardsNone, kCardsMore, kStartCards, kCardsTried, kDueToday, kDueTomorrow, kInDays, kInterviewDate,
  kInterviewDateAbout, kInterviewIn, kNoInterviewDate, kWeekdays, kPlan, kPlanFresh, kPlanRepeated, kPlanCardsLeft,
  kPlanLessonsLeft, kTakeCards, kCardsTaken, kQuestion, kQuestionOf, kSayFirst, kShowPoints, kTickPoints,
  kBriefAnswer, kFullAnswer, kWrongAnswers, kNextQuestion, kLeaveCards, kAgainTomorrow, kAgainIn, kPractised,
  kMockAbout, kMockTopics, kMockMinutes, kMockLeft, kMockTimeUp, kMockSaid, kMockStop, kMockFollowUp,
  kMockShowPoint, kMockKnew, kMockUnknown, kMockRecovered, kReport, kReportPoints, kReportRepeat, kDrills,
  kDrillsAbout, kStandstill, kHerd, kTwoWriters, kSlow, kDrillFound, kDrillAll, kDrillCall, kDrillLook, kReadQueue,
  kReadServers, kReadCons, kReadDump, kReadWchp, kReadMetrics, kReadThreads, kReadRows, kDrillAsk, kDrillClues,
  kDrillLacks, kDrillUnseen, kDrillLooked, kDrillDo, kDrillNothing, kShowOnStage, kResultFor, kResultBefore,
  kResultAlone, kResultDone, kResultGrants, kResultServed, kResultWaiters, kResultWriters, kResultStale,
  kResultRefused, kResultBroken, kResultLost, kResultExpired, kResultEvents, kEffectHarm, kEffectStands,
  kEffectWorse, kEffectSame, kEffectBetter, kDrillLessons, kDrillAgain, kNotes, kNotesAbout, kNoteSays,
  kNoteHappens, kNoteSections, kGlossary, kGlossaryHint, kSearch, kSearchHint, kRecentFiles, kSearchKeys, kCommands,
  kCommandHint, kNothingFound, kChapters, kChapterTitle, kReadChapter, kBrowseContents, kBackToChapter,
  kNextChapter, kPreviousChapter, kNoChapters, kFigure, kOpenMoment, kExampleProgram, kLinkCopied, kBrokenLink,
  kLessonPassed, kLessonViewed, kFoundLessons, kGoOn, kAllDone, kStudiedParts, kWonIn, kNotKept, kTake, kTakeTip,
  kTakeMoment, kTakeSpan, kTakeFromStart, kTakeSpanNote, kTakeRun, kTakeText, kTakeCommand, kTakePictureTip,
  kTakeVectorTip, kTakeTextTip, kTakeCommandTip, kTakeFilmTip, kTakeVideoTip, kTakeMermaidTip, kTakeShivizTip,
  kTakeTraceTip, kTakeWhere, kTakingNow, kStopTaking, kTakingStopped, kTaken, kTakenText, kCopied, kKeys, kKeysTime,
  kKeysDo, kKeysLook, kKeysLesson, kNextClient, kPreviousClient, kToggleTheme, kToggleLanguage, kToggleFencing,
  kLarger, kSmaller, kShowTab, kAnswerKey, kCloseKey, kRestart, kUnfold, kStageCloser, kStageAway, kStageAll,
  kWelcome, kDoorLearn, kDoorLearnWhat, kDoorPlay, kDoorPlayWhat, kDoorConnect, kDoorConnectWhat, kPresent,
  kPresentEnd, kBlank, kSpotlight, kSpeakerNotes, kNotesNext, kNotesAsked, kJoinBelief, kJoinTruth, kClass,
  kClassBack, kClassDoor, kClassYourName, kClassRound, kClassAllQueue, kClassAllLetGo, kClassFencing, kClassPeople,
  kClassNobody, kClassQueue, kClassLetGo, kClassFreeze, kClassWake, kClassCut, kClassHeal, kClassRemove, kClassEnd,
  kClassEndSure, kClassGoOn, kClassEnded, kClassAsk, kClassLateWrite, kClassNextHolder, kClassWoken, kClassAskLater,
  kClassVoted, kClassWithdraw, kClassIdle, kClassWaits, kClassHolds, kClassFrozen, kClassDeceived, kClassAway,
  kNoChineseFont, kLiveCurrent, kLiveBehind, kLiveWaiting, kLiveReplaying, kLiveFinished, kJumpToLatest, kRunAgain,
  kPrivateRoot, kConnectTitle, kConnectIntro, kConnectLocal, kConnectLocalNote, kConnectExternal,
  kConnectPrivateNote, kConnectSharedNote, kConnectAddress, kConnectAuthFile, kConnectStart, kConnectCancel,
  kCannotRunLive, kClaimSkippedLive, kNotVerifiedLive, kClaimsHidden, kLiveStarting, kLiveLesson, kYourPrediction,
  kLiveFailed, kEndReached, kMoreOf)
// clang-format on

/// A key that 0.1.0 did not have gets a value beyond the enumerators, which word() and say() accept.
inline LabelKey::operator Word() const { return static_cast<Word>(compat::word_index(word_rows(), *this)); }

}  // namespace lockstep::gui
