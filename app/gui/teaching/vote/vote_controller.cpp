// Lets phones vote on the predictions that are presented. See docs/presenting.md.
#if LOCKSTEP_WITH_CLASSROOM
#include <algorithm>
#include <filesystem>
#include <map>
#include <tuple>
#include <utility>

#include "classroom/classroom.h"
#include "classroom/phone_addresses.h"
#include "classroom/voting/vote_session.h"
#include "course/lesson/prose.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/vote_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/lesson_position.h"
#include "gui/player/places.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/side_by_side/side_by_side.h"
#include "gui/teaching/lecture/lecture_notes.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/teaching/lecture/slide_position.h"
#include "gui/teaching/vote/vote_csv.h"
#include "gui/teaching/vote/vote_status.h"

namespace lockstep::gui {
namespace {

class VoteController final : public Controller {
 public:
  VoteController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace),
        user_folder_(std::filesystem::path(options.progress).parent_path().string()),
        offers_network_(options.offers_network) {
    workspace.models.publish(status_);
    on<cmd::Vote>([this] { vote(); });
    on<cmd::HoldVoteCounts>([this] { hold_counts(); });
    on<cmd::AdvanceVote>([this](const auto& command) { command.handled = advance(); });
    on<cmd::UseVoteSession>([this](const auto& command) { use(command.session); });
    on<cmd::ResumeVoting>([this](const auto& command) { resume(command); });
    on<cmd::OfferVoting>([this] {
      if (status_.phase == VotePhase::kEnded) status_.phase = VotePhase::kNotStarted;
      if (!is_running()) show_panel(true);
    });
    on<cmd::RestartVoting>([this] { restart(); });
    on<cmd::SelectVoteAddress>([this](const auto& command) { status_.address = command.index; });
    on<cmd::NextVoteAddress>([this] {
      if (++status_.address >= status_.addresses.size()) status_.address = 0;
    });
    on<cmd::ToggleVotePanel>([this] { show_panel(!shows_panel() || status_.phase == VotePhase::kConfirmingEnd); });
    on<cmd::ExportVotes>([this](const auto& command) { export_csv(command.anonymous); });
    on<cmd::BeginDetour>([this] {
      if (is_running() && status_.tally.open) notify("vote.open_in_free_play");
    });
    on<cmd::EndVoting>([this] { end(); });
    on<cmd::TogglePresenter>([this] {
      if (!view_.presenter.on() && is_running() && status_.tally.open) notify("vote.still_open");
    });
    if (options.voting != nullptr) use(options.voting);
  }

  void update(double seconds) override { running_s_ += seconds; }

  void before_draw() override {
    follow_slide();
    hide_panel_on_new_slide();
    Presenter& presenter = view_.presenter;
    const voting::Tally& tally = status_.tally;
    status_.is_silent = awaits_first_phone() && running_s_ >= kSilentSeconds;
    status_.has_buttons = panel_ == PanelState::kRequested;
    presenter.vote_panel = shows_panel() && !document().is_on_detour();
    presenter.vote_on_question = status_.phase != VotePhase::kNotStarted && shown_slide().question.has_value();
    presenter.has_voters = is_running();
    presenter.votes.clear();
    if (status_.on_question && !tally.open && !tally.is_held) presenter.votes = tally.rounds;
    presenter.holds_votes = status_.can_vote && !tally.open && tally.is_held;
    const bool is_between_rounds =
        status_.can_vote && !presenter.votes.empty() &&
        tally.rounds.size() < planned_rounds(workspace_.models.get<lecture::Plan>(), document());
    presenter.discusses = presenter.holds_votes || is_between_rounds;
  }

  std::optional<double> wake_after() const override {
    if (!awaits_first_phone() || status_.is_silent) return std::nullopt;
    return std::max(0.0, kSilentSeconds - running_s_);
  }

  std::optional<double> poll_seconds() const override {
    constexpr double kPollSeconds = 0.1;
    return is_running() && view_.presenter.on() ? std::optional(kPollSeconds) : std::nullopt;
  }
  bool has_news() const override { return poll_seconds() && voting_->room().tally() != status_.tally; }

 private:
  enum class PanelState : uint8_t {
    kDuringVotes,
    kInviting,   ///< on the first slide, so that students can join
    kRequested,  ///< by the teacher, for this slide
    kHidden,     ///< by the teacher, until the next vote
  };

  static constexpr double kSilentSeconds = 45;

  bool awaits_first_phone() const { return is_running() && !status_.is_private && status_.tally.participants == 0; }

  bool shows_panel() const {
    if (panel_ == PanelState::kDuringVotes) return is_running() && status_.can_vote && status_.tally.open;
    return panel_ != PanelState::kHidden;
  }

  void hide_panel_on_new_slide() {
    if (!view_.presenter.on() || document().is_on_detour()) return;
    const SlideKey slide = {document().file(), view_.presenter.text_slide,
                            document().has_steps() ? shown_place(document()).step : 0, view_.playback.playing};
    const bool is_new = slide_.has_value() && slide_ != slide;
    slide_ = slide;
    if (is_new && status_.phase != VotePhase::kNotStarted && panel_ != PanelState::kHidden)
      panel_ = PanelState::kDuringVotes;
  }

  bool is_running() const { return status_.phase == VotePhase::kRunning || status_.phase == VotePhase::kConfirmingEnd; }
  voting::VoteRoom& room() { return voting_->room(); }

  void use(std::shared_ptr<voting::VoteSession> session) {
    voting_ = std::move(session);
    questions_ = room().question_numbers();
    resumed_ = room().unrevealed_questions();
    file_.clear();
    save_has_failed_ = false;
    running_s_ = 0;
    for (const i18n::Text& warning : voting_->warnings()) workspace_.run(cmd::WarnTeacher{warning});
    status_ = {};
    status_.phase = VotePhase::kRunning;
    status_.link = voting_->link();
    status_.is_private = voting_->is_private();
    const bool invites = room().tally().participants == 0 || !voting_->warnings().empty();
    panel_ = invites ? PanelState::kInviting : PanelState::kDuringVotes;
    slide_.reset();
  }

  void show_panel(bool shown) {
    panel_ = shown ? PanelState::kRequested : PanelState::kHidden;
    if (status_.phase == VotePhase::kConfirmingEnd) status_.phase = VotePhase::kRunning;
    if (status_.phase != VotePhase::kNotStarted) return;
    auto offered = offers_network_ ? live::phone_addresses() : std::vector<live::PhoneAddress>();
    offered.push_back({"127.0.0.1", ""});
    status_.addresses.clear();
    status_.adapters.clear();
    for (const live::PhoneAddress& one : offered) {
      status_.addresses.push_back(one.address);
      status_.adapters.push_back(one.adapter);
    }
    status_.address = 0;
  }

  void use_if_opened(scenario::Result<std::shared_ptr<voting::VoteSession>> opened) {
    if (!opened) return report(opened.problems().front());
    use(std::move(opened.value()));
  }

  void start(const std::string& address) {
    use_if_opened(voting::VoteSession::open(
        {.address = address, .log = voting::default_log_path(user_folder_), .saved = saved_, .from_window = true}));
  }

  void resume(const cmd::ResumeVoting& command) {
    const bool is_other_lecture = !saved_.empty() && saved_ != command.file;
    saved_ = command.file;
    if (voting_ != nullptr && !is_other_lecture) return;
    std::vector<i18n::Text> warnings;
    const std::optional<voting::SavedRoom> saved = voting::read_saved_room(saved_, warnings);
    if (is_running()) {
      // The class stays joined, unless this lecture has a class of its own to resume.
      if (!saved || room().has_link(saved->link)) return room().move_to(saved_);
      room().suspend();
      voting_.reset();
      status_ = {};
    }
    if (saved && (saved->link.from_window || command.includes_command_line)) {
      if (live::network_of(saved->link.address)) return start(saved->link.address);
      warnings.push_back(i18n::both("vote.resume.address_gone", saved->link.address));
      show_panel(true);
    }
    for (const i18n::Text& warning : warnings) workspace_.run(cmd::WarnTeacher{warning});
  }

  void restart() {
    if (!is_running()) return;
    status_.phase = VotePhase::kEnded;
    use_if_opened(voting_->start_afresh());
  }

  void end() {
    if (!is_running()) return;
    panel_ = PanelState::kRequested;
    status_.phase = status_.phase == VotePhase::kRunning ? VotePhase::kConfirmingEnd : VotePhase::kEnded;
    if (status_.phase == VotePhase::kEnded) room().end();
  }

  void vote() {
    if (status_.phase == VotePhase::kNotStarted && shows_panel()) return start(status_.addresses.at(status_.address));
    if (status_.phase == VotePhase::kEnded) status_.phase = VotePhase::kNotStarted;
    if (!is_running()) return show_panel(true);
    status_.phase = VotePhase::kRunning;
    panel_ = PanelState::kDuringVotes;
    follow_slide();
    if (status_.tally.open) return room().close_round();
    if (!status_.can_vote) return notify("vote.no_question");
    open_round();
  }

  void hold_counts() {
    follow_slide();
    if (!status_.can_vote || status_.tally.rounds.size() > 1) return notify("vote.not_first_round");
    const bool holds = !status_.tally.is_held;
    if (status_.tally.rounds.empty()) vote();
    room().hold_counts(holds);
    notify(holds ? "vote.counts_held" : "vote.counts_shown");
  }

  bool advance() {
    follow_slide();
    if (status_.phase == VotePhase::kConfirmingEnd) status_.phase = VotePhase::kRunning;
    if (!status_.can_vote) return false;
    const size_t rounds = planned_rounds(workspace_.models.get<lecture::Plan>(), document());
    if (!status_.tally.open && !status_.tally.is_held && status_.tally.rounds.size() >= rounds) return false;
    vote();
    return true;
  }

  /// As on the slide, also while the teacher has left presenter mode.
  storyboard::Stop shown_slide(i18n::Language language = i18n::Language::kEn) const {
    if (!document().has_steps() || view_.screen.is_free() || view_.playback.playing || view_.playback.waiting)
      return {};
    if (view_.presenter.text_slide || comparison_is_open(workspace_.models) || pair_is_open(workspace_.models))
      return {};
    return storyboard::describe(screen::step_place(document(), view_),
                                {language, storyboard::Audience::kClass, course::kPresentedSeed});
  }

  /// The slide's question as the phones get it, without anything that gives its answer away.
  voting::VotedQuestion phone_question() const {
    const auto english = shown_slide().question.value_or(storyboard::Question());
    const auto chinese = shown_slide(i18n::Language::kZh).question.value_or(storyboard::Question());
    voting::VotedQuestion question = {{.ask = {chinese.ask, english.ask}}, document().id()};
    for (size_t i = 0; i < english.options.size(); ++i)
      question.options.push_back({.text = {chinese.options[i].text, english.options[i].text}});
    question.id = key_of(question, english.step);
    return question;
  }

  /// Changes when the question or its options are edited, but not when it moves to another step.
  std::string key_of(const asking::Question& question, size_t step) const {
    const bool on_route = document().segment().has_value();
    const course::Lesson& lesson = *document().lesson();
    const course::StepPlace place = shown_place(document(), step);
    const std::vector<course::StepPlace> steps = course::steps_around(lesson, place);
    const auto asks_same = [&](const course::StepPlace& one) {
      const std::optional<course::Prediction>& other = course::step_at(lesson, one).predict;
      return other && other->ask == question.ask;
    };
    const auto repeats = std::count_if(steps.begin(), std::find(steps.begin(), steps.end(), place), asks_same);
    const std::optional<size_t> variant = document().variant();
    std::string text =
        fmt::format("{}\n{} {} {}\n{}{}", file_name_, on_route, repeats,
                    variant ? document().lesson()->variants[*variant].id : "", question.ask.en, question.ask.zh);
    for (const asking::Option& option : question.options) text += "\n" + option.text.en + option.text.zh;
    return lecture::digest_of(text);
  }

  /// Requires status_.can_vote.
  void open_round() {
    voting::VotedQuestion question = phone_question();
    const auto& plan = workspace_.models.get<lecture::Plan>();
    question.holds_counts = planned_vote(plan, document()).holds_counts;
    if (plan.part_with_lesson(document().file())) room().set_lecture(plan.title.in(view_.language));
    const auto [entry, is_new] = questions_.try_emplace(question.id);
    if (is_new) entry->second = room().add(question, view_.language);
    room().show(entry->second);
    room().open_round();
  }

  /// Closes a vote as soon as the presentation leaves its question, before the run can show anything. It stays open
  /// during a detour.
  void follow_slide() {
    status_.on_question = status_.can_vote = false;
    if (!is_running() || (file_.empty() && !view_.presenter.on())) return;  // A resumed vote waits for its slide.
    if (file_ != document().file()) {
      if (!file_.empty()) room().show(std::nullopt);
      file_ = document().file();
      file_name_ = lecture::stable_file_name(file_);
    }
    const std::optional<size_t> part = view_.presenter.text_slide;
    if (part && workspace_.models.get<lecture::Plan>().parts.at(*part).shows_homework) room().show(std::nullopt);
    const std::optional<storyboard::Question> question = shown_slide().question;
    if (question && (view_.presenter.on() || has_open_vote())) follow_question(*question);
    if (!status_.can_vote && !document().is_on_detour()) room().close_round();
    status_.tally = room().tally();
    if (const auto problem = room().save_problem(); problem && !std::exchange(save_has_failed_, true))
      workspace_.run(cmd::WarnTeacher{i18n::both("vote.resume.unsaved", scenario::describe(*problem))});
    if (status_.unsaved) return;
    if (const auto problem = room().log_problem()) {
      status_.unsaved = true;
      panel_ = PanelState::kRequested;
      report(*problem);
    }
  }

  /// Outside presenter mode, a vote stays open while the window stays on its question.
  bool has_open_vote() const {
    return voting_->room().tally().open && view_.presenter.slide() == Slide::kText && phone_question().id == shown_key_;
  }

  /// Scores the votes that were cast before a restart, if the lesson has reordered the question's options since.
  void reveal_reordered(const storyboard::Question& question) {
    const voting::VotedQuestion shown = phone_question();
    const std::optional<size_t> right = question.find(storyboard::OptionState::kRight);
    std::erase_if(resumed_, [&](const auto& entry) {
      const auto& [number, earlier] = entry;
      const std::vector<asking::Option>& options = earlier.options;
      const bool is_reordered =
          earlier.id != shown.id && earlier.ask == shown.ask && earlier.id == key_of(earlier, question.step) &&
          std::is_permutation(options.begin(), options.end(), shown.options.begin(), shown.options.end());
      if (!is_reordered || !right) return false;
      const auto answer = std::find(options.begin(), options.end(), shown.options[*right]);
      room().show(number);
      room().reveal(static_cast<size_t>(answer - options.begin()));
      return true;
    });
  }

  void follow_question(const storyboard::Question& question) {
    if (view_.presenter.slide() == Slide::kAnswer && !resumed_.empty()) reveal_reordered(question);
    shown_key_ = phone_question().id;
    const std::string& key = shown_key_;
    // A lesson that starts over asks its questions anew.
    if (question.is_open && questions_.contains(key) && room().is_revealed(questions_[key])) questions_.erase(key);
    const auto found = questions_.find(key);
    const bool was_asked = found != questions_.end();
    room().show(was_asked ? std::optional(found->second) : std::nullopt);
    const auto why = [&](i18n::Language language) {
      return workspace_.catalog.numbers.replace_ids(course::plain_text(shown_slide(language).remark));
    };
    if (was_asked && view_.presenter.slide() == Slide::kAnswer && !room().is_revealed(found->second))
      room().reveal(question.find(storyboard::OptionState::kRight),
                    {why(i18n::Language::kZh), why(i18n::Language::kEn)});
    // An answer that is read at the question's own moment is not on the screen until its slide is.
    const std::optional<course::Answer> answer = screen::step_place(document(), view_).current.quiz.answer;
    const bool run_has_answered = answer && answer->at > document().step_position();
    status_.on_question = true;
    status_.can_vote = view_.presenter.slide() == Slide::kText && !run_has_answered &&
                       !(was_asked && room().is_revealed(found->second));
  }

  void export_csv(bool anonymous) {
    const std::string log = voting_ == nullptr ? "" : room().log_text();
    if (voting_ == nullptr && !anonymous && !view_.presents_text_slide())
      return workspace_.run(cmd::ToggleExportPanel{});  // Without votes, E exports the slide.
    if (log.empty()) return notify("vote.nothing_to_export");
    const auto records = voting::read_log(log, room().log_path());
    if (!records) return report(records.problems().front());
    const auto path = save_votes_csv(records.value(), voting::dated_votes_name(),
                                     anonymous ? voting::CsvNames::kAnonymous : voting::CsvNames::kNamed);
    if (!path) return report(path.problems().front());
    notify_done("vote.exported", path.value());
  }

  std::string user_folder_;
  bool offers_network_;
  std::shared_ptr<voting::VoteSession> voting_;
  VoteStatus status_;
  PanelState panel_ = PanelState::kDuringVotes;
  using SlideKey = std::tuple<std::string, std::optional<size_t>, size_t, bool>;
  std::optional<SlideKey> slide_;                    ///< of the last frame
  std::string file_;                                 ///< that was presented in the last frame
  std::string file_name_;                            ///< its stable name
  std::map<std::string, size_t> questions_;          ///< their numbers in the room, once a vote was opened
  std::map<size_t, voting::VotedQuestion> resumed_;  ///< by number: those unrevealed at a restart
  std::string shown_key_;                            ///< of the last question that was on a slide
  std::string saved_;                                ///< as VoteOptions::saved
  bool save_has_failed_ = false;
  double running_s_ = 0;  ///< since voting started
};

}  // namespace

std::unique_ptr<Controller> vote_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<VoteController>(workspace, options);
}

}  // namespace lockstep::gui
#endif
