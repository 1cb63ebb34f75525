// The behavior of released declarations that the program itself no longer uses. tests/headers checks their signatures.
#include <filesystem>
#include <map>

#include "explore/numbers.h"
#include "explore/relabeling.h"
#include "explore/walk.h"
#include "gui/backend/web/address.h"
#include "gui/keys.h"
#include "gui/pages/drill_view.h"
#include "gui/panel.h"
#include "live/class_run.h"
#include "live/system/folder.h"
#include "platform/data_folder.h"
#include "platform/system.h"
#include "scene/lesson_run.h"
#include "scene/stage/stage_history.h"
#include "scene/stage_views.h"
#include "support/catch.h"
#include "usage.h"

namespace lockstep::released_declarations {

course::Lesson frozen_lesson(const std::string& name) {
  const auto loaded = course::load_lesson(scenario::data_folder() + "/compat/course-0.2.0/" + name + ".json");
  REQUIRE(loaded);
  return loaded.value();
}

using HoldCounts = std::vector<std::optional<int>>;

/// The successive values of client A's hold count.
HoldCounts hold_counts(const scenario::Scenario& scenario) {
  const trace::Trace run = play::play_to_end(scenario);
  const toys::PlainMeasure measure;
  HoldCounts counts = {std::nullopt};
  for (int64_t index = 0; index < run.size(); ++index) {
    const trace::Snapshot snapshot = run.snapshot(index);
    const trace::Event event = run.event(index);
    const scene::Census census = scene::census_of(snapshot, scenario);
    const scene::Member* member = scene::member_named(census, "A");
    if (member == nullptr || !run.ends_moment(index)) continue;
    const auto count = scene::hold_count(
        {.snapshot = snapshot, .scenario = scenario, .measure = measure, .event = &event, .history = &run}, *member);
    if (count != counts.back()) counts.push_back(count);
  }
  return counts;
}

TEST_CASE("hold_count follows the acquires and releases of a mutex only") {
  scenario::Scenario scenario = frozen_lesson("L26-curator-mutex").scenario;
  CHECK(hold_counts(scenario) == HoldCounts{std::nullopt, 1, 2, 1, std::nullopt});
  auto& mutex = std::get<recipes::ReentrantMutexOptions>(scenario.clients.front().options);
  mutex.not_reentrant = true;
  mutex.acquires = 1;
  CHECK(hold_counts(scenario) == HoldCounts{std::nullopt, 1, std::nullopt});
  CHECK(hold_counts(frozen_lesson("L03-five-steps").scenario) == HoldCounts{std::nullopt});
}

TEST_CASE("linked_steps lists the first step and those of the variant") {
  course::Lesson lesson;
  lesson.variants.emplace_back().id = "fenced";
  lesson.beats.resize(4);
  lesson.beats[0].only_in = lesson.beats[2].only_in = {"fenced"};
  lesson.beats[1].only_in = {""};
  CHECK(gui::linked_steps(lesson, std::nullopt) == std::vector<size_t>{0, 1, 3});
  CHECK(gui::linked_steps(lesson, 0) == std::vector<size_t>{0, 2, 3});
}

TEST_CASE("a DrillView needs only the methods of 0.2.0") {
  struct OwnView : gui::DrillView {
    void draw(const gui::Frame& /*frame*/) override {}
    std::optional<size_t> diagnosis() const override { return 2; }
  };
  const std::unique_ptr<gui::DrillView> view = std::make_unique<OwnView>();
  CHECK(view->diagnosis() == size_t{2});
}

TEST_CASE("the label of every binding can be stored in a Word") {
  const gui::Word play = gui::Binding().what;
  CHECK(play == gui::Word::kPlay);
  for (const gui::BindingGroup& group : gui::binding_groups()) {
    for (const gui::Binding& binding : group.bindings) {
      const gui::Word what = binding.what;
      CHECK((binding.what == what));
      CHECK(gui::word(what, trace::Language::kZh) == gui::word(binding.what, trace::Language::kZh));
    }
  }
  CHECK((gui::name_of(gui::Page::kGlossary) == gui::Word::kGlossary));
  CHECK((scene::role_word(trace::ServerRole::kLeading) == scene::Word::kLeading));
}

TEST_CASE("a ClassRun can be moved and outlives its source") {
  auto first = live::ClassRun::open({});
  auto second = live::ClassRun::open({});
  REQUIRE(first);
  REQUIRE(second);
  const std::string link = second.value()->link();
  *first.value() = std::move(*second.value());
  second.value().reset();
  CHECK(first.value()->link() == link);
  CHECK(first.value()->seats().clients().size() == 1);
}

struct NamedNumbers {
  std::map<std::string, int64_t> sums;
  void number(const char* member, int64_t value) { sums[member] += value; }
  static void text(const char* member, std::string& value) { value += member; }
};

TEST_CASE("the explorer walks a value with a visitor that takes names") {
  NamedNumbers visitor;
  std::vector<int64_t> list = {1, 2};
  std::map<std::string, int64_t> table = {{"a", 4}};
  Names names(std::vector<std::string>{"lock-"});
  explore::walk("list", list, visitor);
  explore::walk_ordered("table", table, visitor);
  explore::walk_names("name", names, visitor);
  CHECK(visitor.sums == std::map<std::string, int64_t>{{"list", 3}, {"table", 4}});
  CHECK(*names.begin() == "lock-name");
}

TEST_CASE("program_command names the program in the working folder, without Lockstep's main") {
  namespace fs = std::filesystem;
  const auto folder = live::Folder::make();
  REQUIRE(folder);
  const fs::path before = fs::current_path();
  fs::current_path(folder.value().path());
  CHECK(platform::program_command() == "lockstep");
  fs::create_symlink(platform::program_path(), "lockstep");
  CHECK(platform::program_command() == "./lockstep");
  fs::current_path(before);
}

template <class... Visitors>
constexpr bool kTakeNames = (std::is_void_v<decltype(std::declval<Visitors>().number("", std::declval<int&>()))> &&
                             ...);
static_assert(
    kTakeNames<explore::Forgetting, explore::Mentioned, explore::Ranking, explore::Relabeling, explore::SessionMoving>);
static_assert(std::is_void_v<decltype(explore::walk_shared("", std::declval<sim::Shared<zk::Request>&>(),
                                                           std::declval<NamedNumbers&>()))>);
static_assert(std::is_constructible_v<recipes::Shelf::Recipe, recipes::FairLock>);
static_assert(std::is_same_v<usage::NumberOf<int>::Type, int>);
static_assert(std::is_same_v<usage::NumberOf<std::optional<int>>::Type, int>);
static_assert(std::is_same_v<usage::Words<int>, std::vector<std::pair<std::string, int>>>);

}  // namespace lockstep::released_declarations
