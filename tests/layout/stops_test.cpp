// Every stop of the course, at every size and in both languages. LOCKSTEP_ONLY=L18 limits it to the matching files.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <filesystem>
#include <set>

#include "course/assessment/checkpoint_lesson.h"
#include "gui/model/commands/challenge.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/signals.h"
#include "gui/player/homework.h"
#include "gui/player/places.h"
#include "gui/player/turns/turn_state.h"
#include "headless.h"
#include "inspection.h"
#include "platform/data_folder.h"

namespace lockstep::layout_test {
namespace {

namespace cmd = gui::cmd;

constexpr int kCheckpointAttempts = 3;

bool is_selected(const std::string& name) {
  const char* const only = std::getenv("LOCKSTEP_ONLY");
  return only == nullptr || name.contains(only);
}

std::set<std::string> files_in(const std::string& folder) {
  std::set<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(platform::data_folder() + "/lessons")) {
    const std::string file = entry.path().string();
    if (entry.path().parent_path().filename() == folder && file.ends_with(".json") && is_selected(file))
      files.insert(file);
  }
  return files;
}

/// Takes the course in one window, and inspects each stop at each of the sizes. They should have the same fonts, because
/// rebuilding those at each stop costs more than another tour.
class Tour {
 public:
  Tour(const std::vector<Sizes>& sizes, i18n::Language language) : window_(sizes.front().window, language) {
    for (const Sizes& one : sizes) toured_.push_back({.sizes = one});
  }

  void lessons(int stride) {
    int index = 0;
    for (const std::string& file : files_in("lessons")) {
      if (index++ % stride != 0) continue;
      window_.open(file);
      lesson();
    }
  }

  void learn() {
    lessons(1);
    for (const std::string& file : files_in("reviews")) review(file);
    for (const std::string& file : files_in("challenges")) challenge(file);
    for (const std::string& chapter : course::checkpoint_chapters()) {
      for (int attempt = 0; attempt < kCheckpointAttempts && is_selected(chapter); ++attempt) checkpoint(chapter);
    }
    for (const std::string& file : files_in("lectures")) {
      if (gui::is_homework_file(file)) homework(file);
    }
    report();
  }

  void present_lessons(int stride) {
    window_.perform(cmd::TogglePresenter{});
    while (app_.view().presenter.shows_controls) window_.frame();
    lessons(stride);
  }

  void present() {
    present_lessons(1);
    std::set<std::string> files = files_in("reviews");
    for (const std::string& chapter : course::checkpoint_chapters()) {
      for (size_t index = 0; index < course::kQuestionsPerCheckpoint && is_selected(chapter); ++index)
        files.insert(course::address_text({chapter, 1, index, false}));
    }
    for (const std::string& file : files) {
      window_.open(file);
      lesson();
    }
    report();
  }

 private:
  struct TouredSize {
    Sizes sizes;
    std::optional<scene::Rect> continue_rect = {};
  };

  void report() const {
    constexpr int kStopsMin = 900;
    if (is_selected("")) CHECK(stops_ > kStopsMin);
    if (!folded_.empty())
      WARN(fmt::format("{} of {} pictures are behind a button: {}", folded_.size(), stops_, fmt::join(folded_, ", ")));
  }

  void finish_motion() {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
    const_cast<turns::TurnState&>(app_.models().get<turns::TurnState>()).display.stop();
    window_.settle();
  }

  void inspect(const std::string& name, const std::string& premise = {}, const std::string& conclusion = {}) {
    ++stops_;
    for (TouredSize& size : toured_) {
      if (std::exchange(window_.size, size.sizes.window) != size.sizes.window) window_.settle();
      inspect_at(size, name, premise, conclusion);
    }
    std::reverse(toured_.begin(), toured_.end());  // The next stop starts at the size that the window has.
  }

  void inspect_at(TouredSize& size, const std::string& name, const std::string& premise,
                  const std::string& conclusion) {
    const Sizes& sizes = size.sizes;
    const gui::Items& items = window_.items();
    Faults faults = faults_of_stop(items, sizes);
    if (!app_.view().screen.shows_stop()) faults.emplace_back("it has another screen");
    if (!premise.empty() && size_of(items, premise) < sizes.narration) faults.emplace_back("its text is too small");
    if (!conclusion.empty() && size_of(items, conclusion) < sizes.option)
      faults.emplace_back("its conclusion is too small");
    for (const char* id : {"lesson/next", "lesson/go-on", "checkpoint/submit", "checkpoint/next", "review/mark",
                           "review/watch", "challenge/next"}) {
      const gui::Item* item = items.find(id);
      if (item != nullptr && items.find("lesson/retry") != nullptr) item = items.find("lesson/retry");
      if (item != nullptr && std::exchange(size.continue_rect, item->rect).value_or(item->rect) != item->rect)
        faults.emplace_back("Continue has moved");
    }
    if (app_.view().has_text_below) faults.emplace_back("Continue would scroll");
    if (items.on_screen("stop/picture")) {
      folded_.push_back(name);
      window_.click("stop/picture");
      for (const std::string& fault : faults_of_stop(items, sizes)) faults.push_back(fault);
      window_.click("stop/text");
    }
    if (!faults.empty())
      FAIL_CHECK(fmt::format("{} at {}x{} ({}): {}", name, sizes.window.w, sizes.window.h,
                             app_.view().chinese() ? "zh" : "en", fmt::join(faults, "; ")));
  }

  /// Chooses the longest option, which makes the longest verdict if it is wrong.
  void answer(const storyboard::Question& question) {
    const auto longest =
        std::max_element(question.options.begin(), question.options.end(),
                         [](const auto& one, const auto& other) { return one.text.size() < other.text.size(); });
    app_.perform(cmd::Answer{static_cast<size_t>(longest - question.options.begin())});
  }

  void try_options(const std::string& name, const script::Turn& turn) {
    for (size_t option = 0; option < turn.choices.size() && turn.has_outcomes(); ++option) {
      window_.perform(cmd::OpenOutcome{option});
      const auto outcome =
          screen::shown_stop(app_.document(), app_.view()).consequence.value_or(storyboard::Consequence());
      CHECK(window_.items().on_screen("lesson/outcome"));
      inspect(fmt::format("{} option {}", name, option + 1), outcome.text, outcome.headline);
    }
  }

  /// An answer has played through them.
  void look_at_steps_before_verdict(const std::string& name) {
    const course::Session& session = *app_.document().session();
    const std::optional<size_t> question = session.verdict();
    for (window_.perform(cmd::PreviousStep{}); session.beat() != question; window_.perform(cmd::PreviousStep{})) {
      const storyboard::Stop stop = screen::shown_stop(app_.document(), app_.view());
      inspect(name + stop.id, stop.text);
    }
    while (session.verdict() != question) {
      app_.perform(cmd::PlayToNextStep{});
      if (app_.view().playback.until) app_.perform(cmd::PlayToNextStep{});
      window_.settle();
    }
  }

  void lesson() {
    constexpr int kStopsMax = 100;
    const bool presents = app_.view().presenter.on();
    const std::string name = app_.document().id() + (gui::does_homework(app_.models()) ? " homework " : " ");
    for (int count = 0; app_.view().screen.subject != screen::Subject::kComparison; ++count) {
      REQUIRE(count < kStopsMax);
      const storyboard::Stop stop = screen::shown_stop(app_.document(), app_.view());
      // The recap waits until the last step's task is done.
      const auto& state = app_.models().get<turns::TurnState>();
      const bool has_task = !presents && (state.awaits_choice || state.experiment);
      inspect(name + stop.id, stop.text, has_task ? "" : stop.summary);
      size_t steps = 0;
      for (const storyboard::ProgressSegment& segment : stop.segments) steps += segment.steps;
      CHECK(steps == (presents ? 0 : stop.total));
      if (!stop.summary.empty() && has_task && state.experiment) {
        for (int presses = 0; presses < 2 && !state.has_swept; ++presses) window_.perform(cmd::NextStep{});
        inspect(name + stop.id + " recap", {}, stop.summary);
      }
      if (stop.outcome && !stop.outcome->note.empty()) look_at_steps_before_verdict(name);
      if (stop.question) answer(*stop.question);
      if (stop.turn != nullptr) try_options(name + stop.id, *stop.turn);
      if (!stop.summary.empty()) return;
      if (stop.turn != nullptr && stop.turn->kind == script::TurnKind::kVary) {
        window_.perform(cmd::MoveSlider{0, static_cast<int64_t>(stop.turn->vary.sliders.front().positions() - 1)});
        inspect(name + stop.id + " varied");
        if (!stop.turn->vary.outcomes.empty()) CHECK(window_.items().on_screen("caption"));
      }
      const bool is_answer_playing = app_.view().playback.until.has_value();
      if (!is_answer_playing) app_.perform(presents ? gui::AnyCommand(cmd::NextSlide{}) : cmd::PlayToNextStep{});
      if (app_.view().playback.until) app_.perform(cmd::PlayToNextStep{});
      window_.settle();
    }
    if (app_.view().narrow) {
      inspect(name + "before");
      window_.perform(cmd::ShowComparedSide{1});
    }
    inspect(name + "comparison", {}, app_.document().lesson()->summary.in(app_.view().language));
  }

  void review(const std::string& file) {
    window_.open(file);
    const std::string name = app_.document().id();
    const course::Review review = app_.document().lesson()->review.value_or(course::Review());
    inspect(name + " line", review.task.in(app_.view().language));
    window_.press("0");
    inspect(name + " verdict", review.why.in(app_.view().language));
    if (review.has_bug()) {
      window_.press("enter");
      inspect(name + " fixes");
      window_.press("1");
      window_.perform(cmd::ShowPage{gui::Page::kReviews});  // The answer has opened its run.
    }
    for (size_t fix = 0; fix < review.fixes.size(); ++fix) {
      window_.press(std::to_string(fix + 1));
      inspect(name + " fix", review.fixes[fix].why.in(app_.view().language));
    }
    window_.press("enter");
    REQUIRE(app_.view().page == gui::Page::kNone);
    if (app_.view().tried) window_.perform(cmd::PreviousStep{});  // A wrong fix is played at once.
    lesson();
  }

  /// Along its shortest solution.
  void challenge(const std::string& file) {
    window_.open(file);
    course::Attempt& attempt = *app_.document().attempt();
    while (attempt.thinks()) window_.frame();
    inspect(app_.document().id() + " start", attempt.challenge().text.in(app_.view().language));
    for (const explore::Move& move : std::vector(attempt.from_start().moves)) {
      const auto choice =
          std::find(attempt.choices().begin(), attempt.choices().end(), move) - attempt.choices().begin();
      window_.perform(cmd::MakeMove{static_cast<size_t>(choice)});
      app_.view().playback.playing = false;
      finish_motion();
      finish_motion();  // A solution goes on to its consequences.
      inspect(fmt::format("{} move {}", app_.document().id(), attempt.moves().size()));
    }
    if (attempt.moves().empty()) window_.perform(cmd::DeclareImpossible{});
    inspect(app_.document().id() + " end", attempt.challenge().after.in(app_.view().language));
  }

  void checkpoint(const std::string& chapter) {
    window_.perform(cmd::OpenCheckpoint{chapter, true});
    const course::Checkpoint& drawn = app_.models().get<gui::CheckpointState>().checkpoint;
    for (size_t index = 0; index < drawn.questions.size(); ++index) {
      const std::string name = chapter + " " + drawn.questions[index].id;
      inspect(name, drawn.questions[index].setup.in(app_.view().language));
      window_.perform(cmd::AnswerCheckpoint{});
      inspect(name + " run", drawn.questions[index].why.in(app_.view().language));
      window_.perform(cmd::ShowCheckpointQuestion{index});
      inspect(name + " verdict", drawn.questions[index].why.in(app_.view().language));
      window_.perform(cmd::ShowCheckpointQuestion{index + 1});
    }
  }

  void homework(const std::string& file) {
    window_.open(file);
    window_.perform(cmd::StartHomework{"Student"});
    const auto& state = app_.models().get<gui::Homework>();
    REQUIRE(!state.questions.empty());
    for (size_t item = 0; item < state.questions.size(); ++item) {
      window_.perform(cmd::OpenHomeworkItem{item});
      if (app_.view().page == gui::Page::kNone && app_.document().has_steps()) {
        lesson();
      } else {
        inspect(fmt::format("homework item {}", item + 1));
      }
    }
  }

  std::vector<TouredSize> toured_;
  Headless window_;
  gui::App& app_ = window_.app();
  std::vector<std::string> folded_;
  int stops_ = 0;
};

void learn_at(const std::vector<Sizes>& sizes) {
  for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh}) Tour(sizes, language).learn();
}

TEST_CASE("every stop fits 1280x720 and 1366x768") { learn_at({kSmallLaptop, kLaptop}); }
TEST_CASE("every stop fits a phone with and without the book's bar", "[slow]") { learn_at({kPhone, kPhoneWithBar}); }
TEST_CASE("every stop fits 1920x1080", "[slow]") { learn_at({kFullHd}); }
TEST_CASE("every stop fits 3840x2160", "[slow]") { learn_at({kUltraHd}); }

TEST_CASE("every stop fits a slide of 1280x720", "[slow]") {
  for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh}) Tour({kSlide}, language).present();
}

TEST_CASE("the stops of every tenth lesson fit a phone, a slide, 1920x1080 and 3840x2160") {
  constexpr int kStride = 10;
  for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh}) {
    Tour({kPhone, kPhoneWithBar}, language).lessons(kStride);
    Tour({kSlide}, language).present_lessons(kStride);
    Tour({kFullHd}, language).lessons(kStride);
    Tour({kUltraHd}, language).lessons(kStride);
  }
}

}  // namespace
}  // namespace lockstep::layout_test
