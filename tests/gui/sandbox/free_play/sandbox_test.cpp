// The sandbox as a learner uses it.
#include "course/catalog/ids.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/model/templates.h"
#include "gui/sandbox/free_play/plays.h"
#include "player.h"
#include "scenario/reading.h"

namespace lockstep::free_play_test {
namespace {

using layout_test::Faults;

/// A reads 900 and is paused, B writes 897, and then A writes 899.
void lose_a_sale(Player& player) {
  player.choose("client/A", {"pause"});
  REQUIRE(player.play_until([&] { return player.now().counters.writes_accepted == 1; }));
  player.choose("client/A", {"resume"});
  player.watch();
}

TEST_CASE("a pause loses a sale, and the same pause does no harm with fencing") {
  Player player;
  player.press("ctrl+b");
  CHECK(player.plays());
  player.click("free/add");
  player.choose("client/A", {"pause"});
  player.watch();
  CHECK(player.sees("light/1*Two think they hold the lock"));
  CHECK(player.sees("light/2*The data is right"));
  CHECK(player.sees("Let another client write first, and then resume A."));
  player.await("free/resume");
  player.click("free/resume");
  player.watch();
  CHECK(player.sees("A overwrites B's update: 899 instead of 896"));
  CHECK(player.sees("goal/reached/lost-sale"));
  CHECK(player.app().document().tape().branches().size() == 1);

  player.click("free/change");
  player.enter("menu/timeout", "30");
  player.press("escape");
  player.watch();
  CHECK(player.sees("free/after*No harm"));
  CHECK(player.sees("goal/open/fix"));
  player.click("free/change");
  player.enter("menu/timeout", "6");
  player.choose("resource/db", {"on"});
  player.watch();
  CHECK(player.sees("A writes 899, but the database rejects it"));
  CHECK(player.sees("light/2*The data is right"));
  CHECK(player.sees("goal/reached/fix"));
  CHECK(player.sees("client/C"));
  player.click("free/both");
  CHECK(player.sees("pair/left/result*The shop loses a sale"));
  CHECK(player.sees("pair/right/result*Stale write rejected"));
  player.press("home");
  CHECK(player.sees("pair/scrubber*0.000"));
  player.click("free/both");
  player.click("free/undo");
  player.await("light/2*The shop loses a sale");
  player.choose("light/2", {"lesson"});
  CHECK(player.app().document().id() == "L18");
}

TEST_CASE("Continue leads to Resume, which stays in place while the other client comes and goes") {
  Player player(GENERATE(layout_test::kPhone, layout_test::kLaptop).window);
  player.press("ctrl+b");
  player.choose("client/A", {"pause"});
  player.watch();
  REQUIRE(player.sees("free/continue"));
  player.click("free/continue");
  player.await("free/resume");
  const scene::Rect place = player.items().find("free/resume")->rect;
  for (const bool has_conflict : {false, true}) {
    REQUIRE(player.play_until([&] { return player.sees("free/outcome") == has_conflict; }));
    REQUIRE(player.sees("free/resume"));
    CHECK(player.items().find("free/resume")->rect == place);
  }
}

TEST_CASE("Enter presses Continue and then Resume") {
  Player player;
  player.press("ctrl+b");
  player.choose("client/A", {"pause"});
  player.watch();
  player.press("enter");
  player.await("free/resume");
  player.press("enter");
  player.watch();
  CHECK(player.sees("goal/reached/lost-sale"));
}

TEST_CASE("a phone has the next goal in view, before and after a harm") {
  Player player(layout_test::kPhone.window);
  player.press("ctrl+b");
  CHECK(player.sees("goal/open/*"));
  lose_a_sale(player);
  CHECK(player.sees("goal/open/*"));
  CHECK(player.sees("free/outcome"));
}

TEST_CASE("a fix plays from just before the fault, and holds where the runs part") {
  Player player;
  player.press("ctrl+b");
  lose_a_sale(player);
  player.choose("resource/db", {"on"});
  CHECK(player.plays());
  CHECK(player.value_at("/clients/A/process") == "running");
  CHECK(player.now().ledger.empty());
  CHECK_FALSE(player.sees("free/after"));
  CHECK(player.sees("goal/open/fix"));
  // Both runs have two holders, so it does not stop there.
  player.watch();
  CHECK(player.sees("A writes 899, but the database rejects it"));
  CHECK(player.sees("free/after*Stale write rejected"));
  CHECK(player.sees("goal/reached/fix"));
}

TEST_CASE("a GC pause is one choice, which ends by itself and survives a replay and Undo") {
  Player player;
  player.press("ctrl+b");
  player.choose("client/A", {"gc-pause"});
  player.watch();
  CHECK(player.sees("light/1*Two think they hold the lock"));
  CHECK_FALSE(player.sees("Let another client write first, and then resume A."));
  player.await("goal/reached/lost-sale");
  player.choose("resource/db", {"on"});
  const nlohmann::json steps = player.app().models().get<gui::Sandbox>().source.at("steps");
  REQUIRE(steps.size() == 1);
  CHECK(steps[0].at("for_ms") == 12000);
  player.await("goal/reached/fix");
  player.click("free/undo");
  player.await("light/2*The shop loses a sale");
}

TEST_CASE("a session survives a short pause or cut, but not a long one") {
  const std::string fault = GENERATE("pause", "cut");
  const bool is_long = GENERATE(false, true);
  Player player;
  player.press("ctrl+b");
  if (fault == "pause" && is_long) {
    player.choose("client/A", {"gc-pause"});
  } else {
    player.choose("client/A", {"faults", fault + (is_long ? "-long" : "-short")});
  }
  player.play_until([] { return false; }, 30 * kSecond);
  CAPTURE(fault);
  CHECK(player.now().counters.sessions_expired == (is_long ? 1 : 0));
  CHECK(player.value_at("/clients/A/process") == "running");
  CHECK(player.value_at("/clients/A/connection") == "connected");
}

TEST_CASE("each step changes the picture, and stepping back returns to the same moments") {
  Player player;
  player.press("ctrl+b");
  const gui::Tape& tape = player.app().document().tape();
  const auto step = [&](const char* button) {
    player.click(button);
    player.watch();
    return std::pair(tape.position(), player.items().texts());
  };
  std::vector<int64_t> positions;
  auto before = step("transport/step");
  for (int count = 0; count < 12; ++count) {
    positions.push_back(before.first);
    const auto after = step("transport/step");
    CHECK(after.first > before.first);
    CHECK(after.second != before.second);
    before = after;
  }
  CHECK(player.now().counters.writes_accepted >= 1);
  for (auto position = positions.rbegin(); position != positions.rend(); ++position)
    CHECK(step("transport/step_back").first == *position);
  player.click("transport/faster");
  CHECK(player.sees("×2"));
}

TEST_CASE("the log lists routine until it is full, and explains an expiry that comes late") {
  Player player;
  player.press("ctrl+b");
  REQUIRE(player.play_until([&] { return player.now().counters.writes_accepted == 2; }));
  CHECK(player.sees("A gets the lock"));
  player.perform(gui::cmd::SeekTime{400 * kMillisecond});
  player.choose("client/A", {"crash"});
  player.await("The 6 s timeout is rounded up to a tick");
}

TEST_CASE("choosing the current setting only closes the menu") {
  Player player;
  player.press("ctrl+b");
  lose_a_sale(player);
  const uint64_t run = player.app().document().past();
  player.choose("resource/db", {"off"});
  CHECK_FALSE(player.sees("menu/off"));
  CHECK_FALSE(player.sees("free/before"));
  CHECK(player.app().document().past() == run);
}

TEST_CASE("free play is legible at every size, and its picture keeps its room") {
  const auto language = GENERATE(i18n::Language::kEn, i18n::Language::kZh);
  for (const auto& sizes : {layout_test::kPhone, layout_test::kSmallLaptop, layout_test::kFullHd}) {
    Player player(sizes.window, language);
    const auto inspect = [&](const char* screen) {
      INFO(screen << " at " << sizes.window.w);
      player.watch();
      CHECK_THAT((sizes.touch > 0 ? layout_test::faults_of_text : layout_test::faults_of_stop)(player.items(), sizes),
                 Catch::Equals(Faults()));
    };
    player.press("ctrl+b");
    const scene::Rect scrub = player.items().find("free/scrub")->rect;
    player.click("free/add");
    lose_a_sale(player);
    inspect("harm");
    player.choose("free/change", {"fencing", "on"});
    inspect("cure");
    const scene::Rect later = player.items().find("free/scrub")->rect;
    CHECK_THAT((std::vector{later.x, later.y, later.w, later.h}),
               Catch::Approx(std::vector{scrub.x, scrub.y, scrub.w, scrub.h}));
  }
}

TEST_CASE("a long queue stays in the picture") {
  Player player;
  player.press("ctrl+b");
  for (int click = 0; click < 10; ++click) player.click("free/add");
  REQUIRE(player.now().clients.size() == 12);
  player.await("+5");
  CHECK(player.sees("light/1"));
}

TEST_CASE("in a folded queue, the client that the user aims at stays under the pointer") {
  Player player;
  player.press("ctrl+b");
  for (int click = 0; click < 10; ++click) player.click("free/add");
  player.await("+5");
  player.play_until([&] { return !player.state().player.display().is_playing(); });
  player.app().view().playback.speed = gui::kFastest;
  const gui::Item aimed = *player.items().find_like("client/*I hold the lock");
  for (int frames = 0; frames < 300; ++frames) {
    const scene::Point pointer = {aimed.rect.center().x + static_cast<float>(frames % 2), aimed.rect.center().y};
    player.input().mouse_at(pointer);
    player.frame();
    REQUIRE(player.sees(aimed.id));
    REQUIRE(player.items().find(aimed.id)->rect.contains(pointer));
  }
}

TEST_CASE("the timeline is the scrub bar") {
  Player player;
  player.press("ctrl+b");
  lose_a_sale(player);
  const scene::Rect strip = player.items().find("free/scrub")->rect;
  const scene::Rect lane = player.items().find("band/history")->rect;
  CHECK(lane.contains(strip.center()));
  const TimeUs end_us = player.app().view().playback.now_us;
  player.click("free/scrub");
  CHECK(static_cast<double>(player.app().view().playback.now_us) == Approx(end_us / 2).margin(kSecond));
}

TEST_CASE("no other lock survives the pause") {
  const std::string lock = GENERATE("single_node_lock", "redis_lock", "redlock", "no_lock");
  INFO(lock);
  Player player;
  player.press("ctrl+b");
  lose_a_sale(player);
  player.choose("free/change", {"lock", lock});
  player.watch();
  CHECK(player.sees("free/after*The shop loses a sale"));
}

TEST_CASE("the second client gets its turn under a Redis lock, which needs its servers") {
  const bool is_redlock = GENERATE(false, true);
  Player player;
  player.press("ctrl+b");
  player.choose("free/change", {"lock", is_redlock ? "redlock" : "redis_lock"});
  for (const std::string client : {"A", "B"})
    REQUIRE(player.play_until([&] { return player.now().clients.at(client).works; }, 20 * kSecond));
  for (int server = 1; server <= (is_redlock ? 3 : 1); ++server)
    player.choose("server/r" + std::to_string(server), {"crash"});
  player.await("light/3*The lock is unavailable");
}

TEST_CASE("a script's later steps are kept when the learner's faults join it") {
  Player player;
  nlohmann::json source = free_play::shop_scenario();
  source["steps"] = nlohmann::json::parse(R"([{"after_ms": 20000, "do": ["hang A"]},
      {"when": [{"at": "/clients/B/works", "is": true}], "do": ["pause B"]}])");
  player.perform(gui::cmd::LoadSandbox{{"", source}});
  player.choose("client/B", {"crash"});
  player.choose("resource/db", {"on"});
  CHECK(player.app().models().get<gui::Sandbox>().source.at("steps").back() == source.at("steps").back());
  player.await("free/after*Not tested");
  CHECK(player.app().document().trace().last().clients.at("A").process_since_us == 20 * kSecond);
}

TEST_CASE("removing a client leaves the faults of the others after its own") {
  Player player;
  player.press("ctrl+b");
  player.choose("client/A", {"pause"});
  player.play_until([] { return false; }, kSecond);
  player.choose("client/B", {"crash"});
  player.choose("client/A", {"remove"});
  CHECK(player.app().document().trace().last().clients.at("B").process_since_us > 2 * kSecond);
}

TEST_CASE("a counterexample in which a client waits forever is played until it does") {
  Player player;
  player.press("ctrl+b");
  player.choose("free/change", {"bugs", "never_release"});
  player.click("free/break");
  player.await("free/back");
  player.await("light/3*The lock was never released");
  player.press("ctrl+z");
  CHECK(player.sees("free/back"));
}

TEST_CASE("nothing covers the picture at a run's end, and a light's menu leaves the text visible") {
  Player player;
  player.press("ctrl+b");
  player.choose("free/change", {"bugs", "never_release"});
  player.click("free/break");
  player.await("free/back");
  player.app().view().notice.clear();
  player.press("end");
  CHECK(player.app().view().notice.empty());
  player.await("light/3*The lock was never released");
  player.click("light/3");
  const std::string item = "menu/" + player.app().models().get<free_play::Menu>().items.at(0).id;
  CHECK(player.items().find(item)->rect.right() < player.items().find("free/change")->rect.x);
}

TEST_CASE("every setting applies, and is then shown as selected") {
  const auto read = [](const nlohmann::json& source) {
    const auto played = scenario::scenario_from_json(source, "", "");
    if (!played) FAIL(scenario::describe(played.problems().front()));
    return played.value();
  };
  const scenario::Scenario shop = read(free_play::shop_scenario());
  const std::vector<free_play::Setting> first = free_play::settings_of(shop);
  for (const free_play::Choice& lock : first.front().choices) {
    nlohmann::json base = free_play::shop_scenario();
    free_play::apply_change(base, shop, *lock.change);
    const std::vector<free_play::Setting> settings = free_play::settings_of(read(base));
    for (size_t row = 0; row < settings.size(); ++row) {
      for (size_t index = 0; index < settings[row].choices.size(); ++index) {
        INFO(lock.id << ", " << settings[row].choices[index].id);
        nlohmann::json source = base;
        const free_play::Choice& choice = settings[row].choices[index];
        free_play::apply_choice(source, read(base), choice);
        const bool turns_off = choice.toggles && choice.is_on;
        CHECK(free_play::settings_of(read(source)).at(row).choices.at(index).is_on != turns_off);
      }
    }
  }
}

TEST_CASE("the keyboard reaches the things, and time waits while a menu is open") {
  Player player;
  player.press("ctrl+b");
  for (const char* title :
       {"Client A", "Client B", "menu/servers", "menu/claim", "menu/lock", "menu/save", "Client A"}) {
    player.press("tab");
    CHECK(player.sees(title));
    CHECK_FALSE(player.plays());
  }
  player.press("3");
  player.watch();
  CHECK(player.sees("A is hung and keeps the lock, so B must wait"));
  player.press("h");
  CHECK(player.sees("light/3*Nobody is stuck"));
  player.press("enter");
  for (int frames = 0; frames < 60; ++frames) player.frame();
  CHECK_FALSE(player.app().moving());
  CHECK(player.app().rest_seconds() < 0);
}

TEST_CASE("each action is played to its consequence") {
  Player player;
  player.press("ctrl+b");
  SECTION("a crash frees the lock when the session expires") {
    player.choose("client/A", {"crash"});
    player.await("B gets the lock");
    CHECK(player.value_at("/sessions/A#1/life") == "expired");
    player.play_until([] { return false; }, 15 * kSecond);
    CHECK(player.sees("8 s  B gets the lock"));
    player.choose("client/A", {"restart"});
    player.await("client/A*I'm waiting");
  }
  SECTION("a held write arrives after the next holder's") {
    player.choose("client/A", {"faults", "hold-writes"});
    player.await("light/3*The holder is blocked");
    player.choose("client/A", {"cut"});
    player.await("B writes 897");
    player.choose("write/A", {"deliver-writes"});
    player.await("light/2*The shop loses a sale");
  }
  SECTION("three servers survive the crash that stops one") {
    player.choose("band/zookeeper", {"crash"});
    player.await("light/3*The lock is unavailable");
    player.choose("band/zookeeper", {"servers", "3"});
    player.await("free/after*No harm");
  }
  SECTION("the holder keeps the lock through a restart of the server") {
    player.choose("band/zookeeper", {"crash"});
    player.watch();
    CHECK(player.sees("band/zookeeper*ZooKeeper crashed"));
    player.choose("band/zookeeper", {"restart"});
    player.await("band/zookeeper*ZooKeeper");
    player.await("A reconnects: its session is alive, so it keeps the lock");
  }
  SECTION("a Redis failover loses a lock that was not replicated") {
    player.choose("free/change", {"lock", "redis_lock"});
    player.choose("free/change", {"servers", "2"});
    player.choose("server/r2", {"lag"});
    player.play_until([] { return false; }, 8 * kSecond);
    player.choose("server/r1", {"crash"});
    player.choose("server/r2", {"promote"});
    player.await("light/1*Two think they hold the lock");
  }
  SECTION("an added client can be disturbed and removed") {
    player.click("free/add");
    player.await("client/C*I hold the lock");
    player.choose("client/C", {"pause"});
    player.watch();
    player.choose("client/C", {"remove"});
    CHECK(player.now().clients.size() == 2);
    CHECK(player.sees("free/after*No harm"));
  }
  SECTION("acting in the past starts a branch, and Undo returns") {
    lose_a_sale(player);
    player.click("free/scrub");
    CHECK(player.sees("light/2*The data is right"));
    player.choose("client/A", {"crash"});
    CHECK(player.app().document().tape().branch() == 1);
    player.click("free/undo");
    player.press("end");
    CHECK(player.sees("light/2*The shop loses a sale"));
    player.choose("free/more", {"clear"});
    CHECK(player.now().time_us < kSecond);
    CHECK(player.app().document().scenario().steps.empty());
  }
}

TEST_CASE("the sandbox comes back at the same moment, with its faults and goals") {
  nlohmann::json saved;
  {
    Player player;
    player.press("ctrl+b");
    player.click("free/add");
    lose_a_sale(player);
    saved = player.app().save_state();
  }
  Player player;
  player.app().restore_state(saved, true);
  player.settle();
  CHECK_FALSE(player.plays());
  CHECK(player.sees("A overwrites B's update: 899 instead of 896"));
  CHECK(player.sees("goal/reached/two-holders"));
}

TEST_CASE("Undo takes faults back one at a time, also after a changed setting or a restart") {
  std::optional<Player> player(std::in_place);
  player->press("ctrl+b");
  lose_a_sale(*player);
  player->choose("client/A", {"crash"});
  SECTION("changed setting") {
    player->choose("resource/db", {"on"});
    player->press("ctrl+z");
  }
  SECTION("restart") {
    const nlohmann::json saved = player->app().save_state();
    player.emplace().app().restore_state(saved, true);
    player->settle();
  }
  const auto scripted_faults = [&] {
    std::vector<std::string> names;
    for (const scenario::Step& step : player->app().document().scenario().steps) {
      for (const scenario::Intervention& fault : step.actions) names.push_back(scenario::name_of(fault));
    }
    return names;
  };
  for (std::vector<std::string> left = {"pause A", "resume A", "crash A"}; !left.empty(); left.pop_back()) {
    CHECK(scripted_faults() == left);
    player->press("ctrl+z");
  }
  CHECK(scripted_faults().empty());
}

TEST_CASE("the search plays a counterexample until the lock is fixed, and then says what it has covered") {
  Player player;
  player.press("ctrl+b");
  player.click("free/break");
  player.await("free/back");
  player.await("light/2*The shop loses a sale");
  player.choose("free/change", {"fencing", "claim"});
  player.watch();
  CHECK(player.sees("free/search*No counterexample to: mutual exclusion"));
  CHECK(player.sees("3 clients lock once, in every order"));
}

TEST_CASE("the search can be canceled, and does not deny a harm that is on screen") {
  Player player;
  player.press("ctrl+b");
  player.choose("free/change", {"fencing", "claim"});
  player.choose("client/A", {"hang"});
  player.await("free/outcome");
  player.app().perform(gui::cmd::BreakLock{});
  player.frame();
  CHECK(player.sees("free/search*Searching"));
  CHECK(player.sees("free/cancel-search"));
  player.perform(gui::cmd::StopBreaking{});
  CHECK_FALSE(player.state().breaker.has_value());
  player.click("free/break");
  player.await("free/search*Your run already shows a problem");
}

TEST_CASE("a counterexample from a fault script is played, and leads back to the learner's run") {
  Player player;
  player.press("ctrl+b");
  player.choose("free/change", {"lock", "redlock"});
  player.click("free/break");
  player.await("free/search*a fixed script was played");
  player.await("light/2*The shop loses a sale");
  player.click("free/back");
  CHECK(player.app().document().world() == gui::World::kSimulated);
}

TEST_CASE("a light turns red as soon as the picture has changed") {
  Player player;
  player.press("ctrl+b");
  player.choose("client/A", {"pause"});
  const free_play::RunPlayer& run = player.state().player;
  REQUIRE(player.play_until([&] { return !run.log().harms().empty(); }));
  int frames = 0;
  for (; frames < 120 && run.stop().lights.front().standing != trace::Standing::kViolated; ++frames) player.frame();
  CHECK(frames > 0);
  CHECK(frames <= 15);  // The picture is halfway there after 220 ms.
}

TEST_CASE("a run without a database has no green light for its data, and no hint about a database") {
  Player player;
  player.open(course::built_in_file("L04"));
  player.perform(gui::cmd::OpenActions{{free_play::MenuKind::kVariants}});
  player.click("menu/long-gap");
  player.await("light/2*No data is checked");
  CHECK(player.state().player.stop().lights.at(1).role() == scene::Role::kTextDim);
  CHECK(player.sees("Click a client or a server."));
}

TEST_CASE("each template has a counterexample whose harm is shown") {
  for (const gui::sandbox::Template& one : gui::sandbox::templates().value()) {
    INFO(one.name);
    Player player;
    player.press("ctrl+b");
    player.choose("free/more", {"templates", one.name});
    player.click("free/break");
    player.await("free/back");
    player.await("free/outcome");
  }
}

TEST_CASE("a variant has the picture, and a challenge has its moves on its clients") {
  Player player;
  player.open(course::built_in_file("L18"));
  player.perform(gui::cmd::OpenActions{{free_play::MenuKind::kVariants}});
  player.click("menu/client-check");
  player.await("light/2*Stale write accepted");
  player.open(course::built_in_file("C10"));
  player.choose("client/A", {"0"});
  player.click("client/B");
  player.press("1");
  REQUIRE(player.app().document().attempt()->moves().size() == 2);
  CHECK(player.app().document().attempt()->moves().back().client == 1);
}

}  // namespace
}  // namespace lockstep::free_play_test
