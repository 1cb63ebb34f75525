// Saves the slide and the clock of a lecture, and restores them when it is presented again.
#include <algorithm>
#include <array>
#include <cmath>
#include <ctime>
#include <filesystem>
#include <iterator>
#include <utility>

#include "course/lecture/lecture_store.h"
#include "course/lecture/playlist.h"
#include "course/lecture/step_numbers.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/vote_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/lesson_position.h"
#include "gui/model/problem_text.h"
#include "gui/teaching/lecture/lecture_notes.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/teaching/lecture/slide_position.h"
#include "platform/system.h"

namespace lockstep::gui {
namespace {

std::string local_minute(std::time_t time) {
  const std::tm parts = platform::local_time(time);
  std::array<char, 32> text = {};
  std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M", &parts);
  return text.data();
}

class ResumeController final : public Controller {
 public:
  ResumeController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace),
        store_(options.saved_lecture),
        lectures_folder_(std::filesystem::path(options.progress).parent_path().string()) {
    if (options.presents.empty() && options.offers_network) user_folder_ = lectures_folder_;
    workspace.models.publish(status_);
    workspace.models.publish(unfinished_);
    list_unfinished();
    on<cmd::TogglePresenter>([this] {
      if (view_.presenter.on() && !std::exchange(begun_, true)) begin();
      if (!view_.presenter.on()) list_unfinished();
    });
    on<cmd::PresentLecture>([this](const auto& command) { present_plan(command); });
    on<cmd::ResumeLecture>([this](const auto& command) { present_again(command.name); });
    on<cmd::OfferLecture>([this] { view_.presenter.offers_lecture = unfinished_.interrupted() != nullptr; });
    on<cmd::DeclineLecture>([this] { decline(); });
    on<cmd::DocumentReplaced>([this] {
      if (is_from_page_ && !view_.presenter.on()) put_away();
    });
    on<cmd::RequestQuit>([this] {
      if (!view_.presenter.on()) note_left();
    });
    on<cmd::StartAfresh>([this] { start_afresh(); });
    on<cmd::DismissLectureBanner>([this] { dismiss(); });
    on<cmd::WarnTeacher>([this](const auto& command) { status_.warnings.push_back(command.text); });
  }

  /// Closing the window on the last slide ends the lecture. A vote whose file is gone ends instead of being suspended.
  ~ResumeController() override {
    if (store_ != nullptr && finished_) store_->discard();
  }

  void after_frame(double /*seconds*/) override { follow(); }

  /// An idle slide saves its clock once a minute.
  std::optional<double> wake_after() const override {
    if (store_ == nullptr || !view_.presenter.on()) return std::nullopt;
    return 60 - std::fmod(view_.presenter.seconds, 60);
  }

 private:
  const std::vector<std::string>& files() const { return workspace_.models.get<PresentedFiles>().files; }

  /// The lecture stays saved, and F5 presents a single lesson again.
  void put_away() {
    note_left();
    if (store_ != nullptr && finished_) {
      last_finished_ = store_->name();
      store_->discard();
    }
    if (store_ != nullptr) store_->close();  // The options of `present` share it.
    store_.reset();
    status_ = {};
    lecture_ = {};
    saved_ = {};
    view_.presenter.seconds = 0;
    begun_ = false;
    finished_ = false;
    is_from_page_ = false;
    workspace_.models.get<PresentedFiles>().files.clear();
    workspace_.run(cmd::FollowLecturePlan{});
    list_unfinished();
  }

  /// The teacher has left the lecture on purpose, so the next start need not offer it.
  void note_left() {
    lecture_.is_interrupted = false;
    if (store_ != nullptr && !lecture_.slide.file.empty()) static_cast<void>(store_->save(lecture_));
  }

  /// This window's own lecture comes first.
  void list_unfinished() {
    unfinished_.all = lecture::unfinished_lectures(lectures_folder_);
    if (store_ != nullptr && !store_->source().files.empty() && !lecture_.slide.file.empty() && !finished_) {
      unfinished_.all.insert(unfinished_.all.begin(), {store_->name(), lecture_});
      unfinished_.all.front().saved.source = store_->source();
    }
    for (const lecture::UnfinishedLecture& one : unfinished_.all) {
      const std::string& file = one.saved.slide.file;
      unfinished_.skipped_steps[file] = lecture::skipped_steps(lecture::file_with_stable_name(file));
    }
  }

  void decline() {
    view_.presenter.offers_lecture = false;
    const lecture::UnfinishedLecture* offered = unfinished_.interrupted();
    if (offered == nullptr) return;
    lecture::SavedLecture saved = offered->saved;
    saved.is_interrupted = false;
    // If that fails, the next start only asks again.
    static_cast<void>(lecture::LectureStore(lectures_folder_, offered->name, saved.source).save(saved));
    list_unfinished();
  }

  void present_plan(const cmd::PresentLecture& command) {
    present(lecture::lecture_name({command.file}, lecture::kDefaultCheckpointSeed, ""),
            lecture::lecture_source({command.file}));
#if LOCKSTEP_WITH_CLASSROOM
    if (command.with_voting && view_.presenter.on()) workspace_.run(cmd::OfferVoting{});
#endif
  }

  void present_again(const std::string& name) {
    view_.presenter.offers_lecture = false;
    const auto found = std::find_if(unfinished_.all.begin(), unfinished_.all.end(),
                                    [&](const lecture::UnfinishedLecture& one) { return one.name == name; });
    if (found == unfinished_.all.end()) return;
    lecture::LectureSource source = found->saved.source;
    if (source.files.empty()) source.files = {found->saved.slide.file};
    present(name, source);
  }

  void present(const std::string& name, const lecture::LectureSource& source) {
    std::vector<std::string> words;
    std::transform(source.files.begin(), source.files.end(), std::back_inserter(words), lecture::file_with_stable_name);
    const auto playlist = lecture::expand_playlist(words, source.seed);
    if (!playlist) return report(playlist.problems().front());
    if (const auto first = Document::open(playlist.value().files.front()); !first)
      return report(first.problems().front());
    put_away();  // Its store may hold the lock of the same lecture.
    store_ = std::make_shared<lecture::LectureStore>(
        lectures_folder_, name, name == lecture::kWindowLecture ? lecture::LectureSource() : source);
    begun_ = true;
    is_from_page_ = true;
    if (const auto& plan = playlist.value().plan) workspace_.run(cmd::FollowLecturePlan{*plan, source.site});
    workspace_.run(cmd::PresentFiles{playlist.value().files});
    begin();
#if LOCKSTEP_WITH_CLASSROOM
    // A lecture that is given again has another class, which needs its own link and log.
    if (std::exchange(last_finished_, {}) == name) workspace_.run(cmd::RestartVoting{});
#endif
  }

  void begin() {
    lecture_.started = std::time(nullptr);
    if (!user_folder_.empty() && !is_from_page_) {
      // F5 starts at the current step, unless that would leave a class behind.
      store_ = std::make_shared<lecture::LectureStore>(user_folder_, lecture::kWindowLecture);
      if (!store_->has_voting()) store_->discard();
    } else if (store_ != nullptr) {
      for (const i18n::Text& warning : store_->warnings()) status_.warnings.push_back(warning);
    }
    if (store_ == nullptr) return;
    if (const std::optional<lecture::SavedLecture>& found = store_->found()) resume(*found);
#if LOCKSTEP_WITH_CLASSROOM
    workspace_.run(cmd::ResumeVoting{store_->voting_file(), is_from_page_});
#endif
  }

  void resume(const lecture::SavedLecture& found) {
    constexpr int64_t kSameClassSeconds = int64_t{4} * 3600;
    const int64_t age = lecture_.started - found.started;
    is_same_class_ = age >= 0 && age <= kSameClassSeconds;
    lecture_.started = found.started;
    status_.resumed = local_minute(static_cast<std::time_t>(found.started));
    status_.presented = found.presented;
    view_.presenter.seconds = static_cast<double>(found.elapsed);
    if (found.slide.file.empty()) return;
    if (open_file_of(found.slide)) {
      show_slide(workspace_, found.slide);
    } else if (!files().empty()) {
      status_.warnings.push_back(i18n::both("lecture.resume.lesson_gone", found.slide.id));
    }
  }

  bool open_file_of(const lecture::SavedSlide& slide) {
    const auto is_named = [&](const std::string& file) { return lecture::stable_file_name(file) == slide.file; };
    const auto has_id = [&](const std::string& file) {
      const auto opened = Document::open(file);
      return opened && !slide.id.empty() && opened.value()->id() == slide.id;
    };
    if (is_named(document().file())) return true;
    auto file = std::find_if(files().begin(), files().end(), is_named);
    if (file == files().end()) file = std::find_if(files().begin(), files().end(), has_id);
    return file != files().end() && workspace_.try_open(*file);
  }

  void start_afresh() {
    if (store_ != nullptr) store_->discard();
    status_ = {};
    lecture_ = {.started = std::time(nullptr)};
    saved_ = {};
    view_.presenter.seconds = 0;
    view_.presenter.overview = false;
    show_first_slide();
    follow();
#if LOCKSTEP_WITH_CLASSROOM
    workspace_.run(cmd::RestartVoting{});
#endif
  }

  void show_first_slide() {
    if (!files().empty()) {
      workspace_.run(cmd::PresentFiles{files()});
    } else if (follows_script(document())) {
      workspace_.run(go_to(*document().lesson(), course::script_steps(*document().lesson()).front()));
    } else {
      workspace_.run(cmd::Restart{});
      document().reset_predictions();
    }
    workspace_.run(cmd::ShowSlide{Slide::kText});
  }

  void dismiss() {
    status_.resumed.clear();
    status_.warnings.clear();
  }

  void follow() {
    if (!begun_) return;
    const bool at_rest = !view_.playback.playing && !view_.playback.waiting;
    const bool is_listed = files().empty() || std::count(files().begin(), files().end(), document().file()) > 0;
    if (view_.presenter.on() && at_rest && is_listed && !document().is_on_detour()) note_slide();
    if (view_.presenter.on()) lecture_.is_interrupted = true;
    lecture_.elapsed = static_cast<int64_t>(view_.presenter.seconds);
    if (store_ != nullptr) save();
  }

  void note_slide() {
    if (std::exchange(file_, document().file()) != document().file()) file_name_ = lecture::stable_file_name(file_);
    workspace_.run(cmd::FollowSlide{});
    finished_ = is_on_last_slide(workspace_) && (files().empty() || files().back() == file_);
    const lecture::SavedSlide slide = current_slide(workspace_, file_name_);
    if (slide == lecture_.slide) return;
    // Going on is an answer to the banner, unless the lecture may be that of another class.
    if (is_same_class_ && !lecture_.slide.file.empty()) status_.resumed.clear();
    lecture_.slide = slide;
    if (slide.shows == "text" && slide.text_slide.empty())
      status_.presented.insert(lecture::step_digest(*document().lesson(), document().session()->shown()));
    lecture_.presented = status_.presented;
  }

  void save() {
    constexpr int64_t kClockSeconds = 5;
    const bool is_due = lecture_.elapsed / kClockSeconds != saved_.elapsed / kClockSeconds;
    if (lecture_.slide == saved_.slide && lecture_.is_interrupted == saved_.is_interrupted && !is_due) return;
    saved_ = lecture_;
    const auto problem = store_->save(lecture_);
    if (!problem || has_failed_) return;
    has_failed_ = true;
    if (user_folder_.empty() || is_from_page_)
      status_.warnings.push_back(i18n::both("lecture.resume.unsaved", problem_text(*problem)));
  }

  std::shared_ptr<lecture::LectureStore> store_;  ///< nullptr: the lecture is not saved
  std::string lectures_folder_;                   ///< where stores are; empty: nothing is saved
  std::string user_folder_;                       ///< set if the lecture begins with F5, and can have a vote
  LectureStatus status_;
  UnfinishedLectures unfinished_;
  lecture::SavedLecture lecture_;
  lecture::SavedLecture saved_;
  std::string last_finished_;  ///< the name of the previous lecture, if it reached its last slide
  std::string file_;
  std::string file_name_;      ///< the stable one of `file_`
  bool is_from_page_ = false;  ///< cmd::PresentLecture or cmd::ResumeLecture has started it
  bool begun_ = false;
  bool finished_ = false;
  bool is_same_class_ = false;
  bool has_failed_ = false;
};

}  // namespace

std::unique_ptr<Controller> resume_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<ResumeController>(workspace, options);
}

}  // namespace lockstep::gui
