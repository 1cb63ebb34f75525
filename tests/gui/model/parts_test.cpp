// The window's parts that need no screen: input, keys, where lines break, layout, pacing, reasons.
#include <GLFW/glfw3.h>
#include <imgui.h>

#include <stdlib.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "base/utf8.h"
#include "gui/backend/input.h"
#include "gui/details/why.h"
#include "gui/model/bookmarks.h"
#include "gui/model/branches.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/comparison.h"
#include "gui/model/event_search.h"
#include "gui/model/interventions.h"
#include "gui/model/keys.h"
#include "gui/model/layout.h"
#include "gui/model/playback.h"
#include "gui/model/remembered.h"
#include "gui/model/time_range.h"
#include "gui/shell/action_list.h"
#include "gui/widgets/text_field.h"
#include "scenario/reading.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/legible.h"
#include "scene/pace.h"
#include "support/catch.h"
#include "trace/facts.h"

using namespace lockstep;
using namespace lockstep::gui;
using picture::wall_seconds;

namespace {

/// Dear ImGui without a window: only its input is looked at.
class Imgui {
 public:
  Imgui() { ImGui::CreateContext(); }
  ~Imgui() { ImGui::DestroyContext(); }
};

scenario::Scenario three_clients() {
  scenario::Scenario scenario;
  scenario.name = "three";
  scenario.servers = {{"zk1"}};
  for (const char* id : {"A", "B", "C"}) {
    scenario::ClientSpec client;
    client.id = id;
    client.start_us = (id[0] - 'A') * 200 * kMillisecond;
    client.job.work_us = 2 * kSecond;
    scenario.clients.push_back(client);
  }
  return scenario;
}

bool any(const std::vector<Reason>& reasons, const std::string& text) {
  for (const Reason& reason : reasons) {
    if (reason.text.find(text) != std::string::npos) return true;
  }
  return false;
}

}  // namespace

TEST_CASE("a click that comes within one frame is seen by two frames") {
  const Imgui imgui;
  ImGuiIO& io = ImGui::GetIO();
  Input input;
  input.mouse_at({10, 20});
  input.mouse_button(MouseButton::kLeft, true);
  input.mouse_button(MouseButton::kLeft, false);
  input.mouse_at({99, 99});
  input.next_frame(io);
  CHECK(io.MouseDown[0]);
  CHECK(io.MousePos.x == 10);
  input.next_frame(io);
  CHECK_FALSE(io.MouseDown[0]);
  CHECK(io.MousePos.x == 10);  // the release happens where the press was
  CHECK(input.pending());
  input.next_frame(io);
  CHECK(io.MousePos.x == 99);
  CHECK_FALSE(input.pending());
}

TEST_CASE("keys have names both ways") {
  KeyPress press;
  REQUIRE(key_named("ctrl+shift+z", press));
  CHECK(press == KeyPress{.key = GLFW_KEY_Z, .ctrl = true, .shift = true});
  CHECK(shown_name(press) == "Ctrl+Shift+Z");
  REQUIRE(key_named("?", press));
  CHECK(press.character == '?');
  CHECK(press.key == 0);
  REQUIRE(key_named("f12", press));
  CHECK(press.key == GLFW_KEY_F12);
  for (const char* wrong : {"", "f13", "f0", "ctrl+", "spce", "ß"}) {
    INFO(wrong);
    CHECK_FALSE(key_named(wrong, press));
  }
}

TEST_CASE("every binding is a key, and no key is bound twice") {
  for (const std::vector<BindingGroup>& groups : {binding_groups(), presenter_groups(), sandbox_groups()}) {
    std::set<std::string> seen;
    for (const BindingGroup& group : groups) {
      for (const Binding& binding : group.bindings) {
        const std::string name = shown_name(binding.press);
        INFO(name);
        CHECK((binding.press.key != 0 || binding.press.character != 0));
        KeyPress read;
        CHECK(key_named(name, read));  // as it is shown
        CHECK(read == binding.press);
        CHECK(seen.insert(name).second);
      }
    }
  }
}

TEST_CASE("every key that asks for something is in the command palette, by names in both languages") {
  const std::vector<NamedAction> actions = named_actions(binding_groups());
  const auto has = [&](const AnyCommand& command) {
    return std::any_of(actions.begin(), actions.end(), [&](const auto& action) { return action.command == command; });
  };
  for (const BindingGroup& group : binding_groups()) {
    for (const Binding& binding : group.bindings) {
      const AnyCommand& command = binding.command;
      const bool is_way_there =
          command.is<cmd::ToggleSearch>() || command.is<cmd::Close>() || command.is<cmd::Answer>();
      INFO(i18n::tr(i18n::Language::kEn, binding.what));
      CHECK(has(command) == !is_way_there);
    }
  }
  const auto meant =
      std::find_if(actions.begin(), actions.end(), [](const auto& one) { return match_of(one, {"撤销"}) != ActionMatch::kNone; });
  REQUIRE(meant != actions.end());
  CHECK(meant->command.is<cmd::Undo>());
  CHECK(match_of(*meant, {"undo"}) != ActionMatch::kNone);
  CHECK(meant->key == "Ctrl+Z");
}

TEST_CASE("the last few files that were opened are kept, each once") {
  std::vector<std::string> recent;
  for (int i = 0; i < 10; ++i) note_opened(recent, std::to_string(i));
  CHECK(recent == std::vector<std::string>{"9", "8", "7", "6", "5", "4", "3", "2"});
  note_opened(recent, "7");
  CHECK(recent == std::vector<std::string>{"7", "9", "8", "6", "5", "4", "3", "2"});
}

TEST_CASE("what a window leaves for the next one comes back, and what makes no sense is left out") {
  char folder[] = "/tmp/lockstep-left-XXXXXX";
  REQUIRE(mkdtemp(folder) != nullptr);
  const std::string file = std::string(folder) + "/new/window.json";
  CHECK_FALSE(read_remembered(file));
  const Remembered left = {.language = trace::Language::kEn,
                           .theme = scene::Theme::kLight,
                           .font_px = 20,
                           .size = {1000, 700},
                           .place = scene::Point{30, 40},
                           .file = "/lessons/L09.json",
                           .recent = {"/runs/b.jsonl", "/runs/a.jsonl"}};
  REQUIRE_FALSE(write_remembered(file, left));
  CHECK(read_remembered(file) == left);
  std::ofstream(file) << R"({"language": 7, "theme": "pink", "font_px": 4000, "width": 20, "height": 700})";
  CHECK(read_remembered(file) == Remembered());
  std::ofstream(file) << "[1, 2";
  CHECK_FALSE(read_remembered(file));
  std::filesystem::remove_all(folder);
}

TEST_CASE("what cannot be read is told apart: no glyph, cut, hidden, covered") {
  const scene::Rect panel = {0, 0, 200, 100};
  const Line plain = {.text = "plain", .rect = {10, 10, 50, 10}, .sight = panel};
  Line other = plain;
  other.text = "other";
  other.rect.y = 40;
  const auto wrong = [&](const std::vector<scene::Rect>& explained = {}) {
    return illegible({plain, other}, explained);
  };
  CHECK(wrong().empty());
  other.rect.y = 15;
  CHECK(wrong() == "\"other\" overlaps \"plain\"");
  other.rect = {160, 40, 50, 10};
  CHECK(wrong() == "\"other\" is cut off by the edge of its panel");
  other.rect = {10, 95, 50, 10};
  CHECK_FALSE(wrong().empty());
  other.scrolls = true;
  CHECK(wrong().empty());
  other.cut = true;
  CHECK(wrong().empty());  // Its middle is out of sight: it will be read once it is scrolled there.
  other.rect.y = 88;
  CHECK(wrong() == "\"other\" is truncated and has no tooltip");
  CHECK(wrong({{0, 90, 100, 20}}).empty());
  other.missing = "栅";
  CHECK(wrong({{0, 90, 100, 20}}) == "no installed font has a glyph for \"栅\" in \"other\"");
}

TEST_CASE("in portrait the side panel is below the stage") {
  CHECK(is_portrait({768, 954}));
  CHECK_FALSE(is_portrait({960, 1040}));
  const Layout layout = layout_of({.size = {768, 1024}, .px = 14, .course_open = false, .portrait = true});
  CHECK(layout.stage.w == 768);
  CHECK(layout.side.w == 768);
  CHECK(layout.transport.bottom() == layout.side.y);
  CHECK(layout.side.bottom() == 1024);
}

TEST_CASE("panels fill the window, and do not lie on each other") {
  for (const scene::Size size : {scene::Size{1280, 800}, {1920, 1080}, {3840, 2160}, {640, 480}}) {
    for (const float px : {12.0f, 16.0f, 24.0f, 40.0f}) {
      for (const bool course : {false, true}) {
        const Layout layout = layout_of({.size = size, .px = px, .course_open = course, .timeline_wanted = 300});
        INFO(size.w << "x" << size.h << " at " << px);
        CHECK(layout.top.bottom() == layout.stage.y);
        CHECK(layout.course.right() == layout.stage.x);
        CHECK(layout.stage.right() == layout.side.x);
        CHECK(layout.side.right() == size.w);
        CHECK(layout.stage.bottom() == layout.actions.y);
        CHECK(layout.actions.bottom() == layout.timeline.y);
        CHECK(layout.timeline.bottom() == layout.transport.y);
        CHECK(layout.stage.w > 0);
      }
    }
  }
}

TEST_CASE("zooming keeps the time under the mouse in its place") {
  const TimeRange range = zoomed({false, 1000000, 3000000}, 1500000, 0.5);
  CHECK(range.to_us - range.from_us == 1000000);
  CHECK(range.from_us == 1250000);
  CHECK(panned({false, 1000, 2000}, -5000).from_us == 0);
  CHECK(zoomed({false, 0, 3000}, 0, 0.001).to_us >= 2 * kMillisecond);
}

TEST_CASE("playing shows every event, and takes longer over a longer quiet") {
  CHECK(wall_seconds(0) == 0);
  CHECK(wall_seconds(5 * kMillisecond) > 0.1);  // long enough to see a message fly
  CHECK(wall_seconds(6 * kSecond) < 1.5);       // short enough to wait for an expiry
  CHECK(wall_seconds(6 * kSecond) > wall_seconds(5 * kMillisecond));

  const auto tape = tape_of(play::Run(three_clients()));
  Playback playback{.playing = true};
  std::vector<int64_t> positions;
  TimeUs before = 0;
  for (int frame = 0; frame < 2000 && playback.playing; ++frame) {
    playback.advance(*tape, 1.0 / 60);
    CHECK(playback.now_us >= before);
    CHECK(playback.now_us >= tape->snapshot().time_us);
    before = playback.now_us;
    if (positions.empty() || positions.back() != tape->position()) positions.push_back(tape->position());
  }
  CHECK(positions.size() > 50);
}

TEST_CASE("while one types, letters and arrows are no commands, Escape and what Ctrl makes are") {
  for (const char* key : {"g", "shift+r", "space", "?", "/", "enter", "left", "home", "tab", "ctrl+a", "ctrl+v"}) {
    KeyPress pressed;
    REQUIRE(key_named(key, pressed));
    CHECK(is_typing(pressed));
  }
  for (const char* key : {"escape", "ctrl+f", "f5"}) {
    KeyPress pressed;
    REQUIRE(key_named(key, pressed));
    CHECK_FALSE(is_typing(pressed));
  }
}

TEST_CASE("verbs come in pairs: the one that makes sense is offered") {
  const auto tape = tape_of(play::Run(three_clients()));
  const auto pause_of = [&] {
    const OfferInput input = {tape->snapshot(), tape->scenario(), tape->possible()};
    for (const Offer& offer : offers_for_client(input, "A")) {
      if (offer.key == "P") return offer;
    }
    return Offer{};
  };
  CHECK_FALSE(pause_of().possible);  // it has not started
  while (tape->snapshot().clients.at("A").process == trace::Process::kNotStarted) {
    REQUIRE(tape->grow());
    tape->seek(tape->position() + 1);
  }
  CHECK(pause_of().name == "pause A");
  CHECK(pause_of().possible);
  REQUIRE_FALSE(tape->intervene("pause A", 0));
  CHECK(pause_of().name == "resume A");
  const OfferInput input = {tape->snapshot(), tape->scenario(), tape->possible()};
  CHECK(other_rule(input) == (has_fencing(input) ? "none" : "greater_or_equal"));
  CHECK(offers_for_region(input, "ledger/1").empty());
  CHECK(offers_for_region(input, "resource/db").size() == 4);  // the rules
  CHECK(offers_for_region(input, "link/A>zk1").size() == 3);
}

TEST_CASE("why: a waiter knows before whom it stands and what would wake it") {
  play::Run run(three_clients());
  while (run.snapshot().clients.count("C") == 0 || run.snapshot().clients.at("C").line != 6)
    REQUIRE(run.step_forward());
  for (const bool chinese : {true, false}) {
    const Why why = why_of({.trace = run.trace(),
                            .snapshot = run.snapshot(),
                            .position = run.position(),
                            .language = chinese ? trace::Language::kZh : trace::Language::kEn,
                            .chosen = "C"});
    REQUIRE(why.clients.size() == 2);  // C, and B, which waits too
    CHECK(any(why.clients[0].state, "lock-0000000001"));
    CHECK(any(why.clients[0].wakes, chinese ? "B 释放锁" : "B releases"));
    CHECK_FALSE(why.clients[0].causes.empty());
    CHECK(why.writes.empty());
  }
}

TEST_CASE("why: a waiter without a connection is woken by its library, which connects again") {
  play::Run run(three_clients());
  while (run.snapshot().clients.count("B") == 0 || run.snapshot().clients.at("B").line != 6)
    REQUIRE(run.step_forward());
  REQUIRE_FALSE(run.intervene("cut B-zk1"));
  while (run.snapshot().clients.at("B").connection == trace::Connection::kConnected) REQUIRE(run.step_forward());
  const Why why = why_of({.trace = run.trace(),
                          .snapshot = run.snapshot(),
                          .position = run.position(),
                          .language = trace::Language::kEn,
                          .chosen = "B"});
  REQUIRE_FALSE(why.clients.empty());
  CHECK(any(why.clients[0].wakes, "reconnects"));
  CHECK_FALSE(any(why.clients[0].wakes, "forever"));
}

TEST_CASE("why: at no moment of a right lock's run does anybody wait for ever") {
  play::Run run(three_clients());
  REQUIRE(run.step_forward());
  REQUIRE_FALSE(run.intervene("add D"));
  do {
    const Why why = why_of({.trace = run.trace(),
                            .snapshot = run.snapshot(),
                            .position = run.position(),
                            .language = trace::Language::kEn,
                            .chosen = "C"});
    for (const WhyClient& client : why.clients) {
      INFO(client.client << " at step " << run.position() + 1);
      REQUIRE_FALSE(any(client.wakes, "forever"));
    }
  } while (run.step_forward());
}

TEST_CASE("why: a paused holder whose session is over is in danger, and told why") {
  play::Run run(three_clients());
  while (!trace::believes_to_hold(run.snapshot().clients.at("A"))) REQUIRE(run.step_forward());
  REQUIRE_FALSE(run.intervene("pause A"));
  while (run.snapshot().sessions.at("A#1").life == trace::SessionLife::kLive) REQUIRE(run.step_forward());
  const Why why = why_of({.trace = run.trace(),
                          .snapshot = run.snapshot(),
                          .position = run.position(),
                          .language = trace::Language::kEn,
                          .chosen = "A"});
  REQUIRE(why.clients.front().state.size() >= 2);
  CHECK(why.clients.front().state[0].tone == Reason::Tone::kDanger);
  const int64_t event = why.clients.front().state[1].event;
  REQUIRE(event != trace::kNoEvent);
  CHECK(run.trace().kind_at(event) == trace::EventKind::kSessionExpired);
}

TEST_CASE("why: a rejected write is explained by the condition that it has failed") {
  const auto reasons_for = [](const std::string& resource, const std::string& client) {
    const auto read = scenario::scenario_from_json(
        nlohmann::json::parse(R"({"resource": )" + resource + R"(, "clients": [{"id": "A", )" + client + "}]}"), "test", "");
    REQUIRE(read.ok());
    const trace::Trace run = play::play_to_end(read.value());
    const Why why =
        why_of({.trace = run, .snapshot = run.last(), .position = run.size() - 1, .language = trace::Language::kEn});
    REQUIRE(why.writes.size() == 1);
    return why.writes.front().reasons;
  };
  const std::string one_write = R"("job": {"writes": [-1]})";
  CHECK(any(reasons_for(R"({"rule": "greater"})", R"("job": {"writes": [1, 2]})"), "equals the highest"));
  CHECK(any(reasons_for(R"({"rule": "greater"})", R"("recipe": "no_lock", )" + one_write), "has no token"));
  CHECK(any(reasons_for(R"({"rule": "claimed"})", one_write), "was not registered"));
  CHECK(any(reasons_for(R"({"never_negative": true})", one_write), "below 0"));
}

// ---- Branches, bookmarks, searching --------------------------------------------------------------

namespace {

/// Branch 1 leaves the first after event 20, branch 2 leaves branch 1 after event 50, branch 3 the first after 10.
const std::vector<play::Branch> kTree = {
    {"original"}, {"pause A @ 3.200 s", 0, 20}, {"cut A-zk1 @ 12.000 s", 1, 50}, {"heal all @ 0.050 s", 0, 10}};

std::vector<int64_t> events_of(const std::vector<Bookmark>& bookmarks) {
  std::vector<int64_t> events;
  for (const Bookmark& bookmark : bookmarks) events.push_back(bookmark.event);
  return events;
}

}  // namespace

TEST_CASE("branches share what lies before the first fork between them") {
  CHECK(last_shared(kTree, 0, 1) == 20);
  CHECK(last_shared(kTree, 1, 2) == 50);
  CHECK(last_shared(kTree, 0, 2) == 20);
  CHECK(last_shared(kTree, 2, 3) == 10);
  CHECK(last_shared(kTree, 3, 1) == 10);
  CHECK(last_shared(kTree, 2, 2) == INT64_MAX);
}

TEST_CASE("a branch shares no more with its parent than is left there once something is taken back") {
  play::Run run(three_clients());
  run.simulate_until(100 * kMillisecond);
  const int64_t before = run.trace().size() - 1;
  run.seek(before);
  REQUIRE_FALSE(run.intervene("pause A"));
  run.simulate_until(kSecond);
  run.seek(before + 5);
  REQUIRE_FALSE(run.intervene("pause B"));
  REQUIRE(last_shared(run.branches(), 0, 1) == before + 5);
  REQUIRE(run.undo());
  REQUIRE(run.undo());
  CHECK(last_shared(run.branches(), 0, 1) == before);
}

TEST_CASE("a branch is called by what made it, in both languages") {
  CHECK(made_by(kTree[1], trace::Language::kEn) == "A paused at 3.2 s");
  CHECK(made_by(kTree[1], trace::Language::kZh) == "A 在 3.2 s 停顿");
  CHECK(made_by(kTree[2], trace::Language::kEn) == "A-zk1 disconnected at 12 s");
  CHECK(made_by(kTree[3], trace::Language::kEn) == "all links reconnected at 0.05 s");
  CHECK(made_by({"rule db greater @ 1.000 s", 0, 1}, trace::Language::kEn) == "db rule changed at 1 s");
  CHECK(made_by({"add D @ 0.001 s", 0, 1}, trace::Language::kEn) == "D joined at 0.001 s");
}

TEST_CASE("a bookmark is seen from every branch that has its moment") {
  Bookmarks bookmarks;
  bookmarks.toggle(kTree, {.branch = 2, .event = 60});
  bookmarks.toggle(kTree, {.branch = 2, .event = 15});
  bookmarks.toggle(kTree, {.branch = 0, .event = 30});
  CHECK(events_of(bookmarks.seen_from(kTree, 2)) == std::vector<int64_t>{15, 60});
  CHECK(events_of(bookmarks.seen_from(kTree, 1)) == std::vector<int64_t>{15});
  CHECK(events_of(bookmarks.seen_from(kTree, 0)) == std::vector<int64_t>{15, 30});
  CHECK(events_of(bookmarks.seen_from(kTree, 3)).empty());

  SECTION("it is named and taken away from there, too") {
    bookmarks.name(kTree, {.branch = 0, .event = 15, .name = "before the pause"});
    CHECK(bookmarks.seen_from(kTree, 2)[0].name == "before the pause");
    bookmarks.toggle(kTree, {.branch = 0, .event = 15});
    CHECK(events_of(bookmarks.seen_from(kTree, 2)) == std::vector<int64_t>{60});
  }
  SECTION("it goes with its event") {
    bookmarks.cut(0, 30);
    CHECK(events_of(bookmarks.seen_from(kTree, 0)) == std::vector<int64_t>{15});
    CHECK(events_of(bookmarks.seen_from(kTree, 2)) == std::vector<int64_t>{15, 60});
  }
}

TEST_CASE("two branches compared: where they part, who got the lock when, and who believed so too long") {
  play::Run run(three_clients());
  run.simulate_to_end();
  const trace::Trace original = run.whole();
  while (run.trace().kind_at(run.position() + 1) != trace::EventKind::kAcquired) run.step_forward();
  run.step_forward();
  const TimeUs got = run.snapshot().time_us;
  REQUIRE_FALSE(run.intervene("pause A"));
  const Comparison both = compare(original, run.whole(), last_shared(run.branches(), 0, 1));
  CHECK(both.parted_us >= got);
  CHECK(both.same_grants == 1);
  const auto& grants = both.outcomes[0].grants;
  REQUIRE(grants.size() == 3);
  CHECK(grants[0] == Grant{"A", got});
  CHECK(grants[1].client == "B");
  // A's session has to run out first, if B gets the lock at all.
  REQUIRE(both.outcomes[1].grants.size() >= 2);
  CHECK(both.outcomes[1].grants[1].client == "B");
  CHECK(both.outcomes[1].grants[1].time_us > grants[1].time_us);
  CHECK(both.outcomes[0].facts.counters.believers_max == 1);
  CHECK(both.outcomes[1].facts.counters.believers_max == 2);
  REQUIRE_FALSE(both.outcomes[1].own.empty());
  CHECK(both.outcomes[1].own[0].data.what == "pause A");

  CHECK(compare(original, original, 3).parted_us == -1);
}

TEST_CASE("events are found by their sentence in either language, a slice at a time, and new ones as they come") {
  play::Run run(three_clients());
  run.simulate_until(kSecond);
  EventSearch search;
  const auto look = [&](const std::string& typed, uint64_t past = 1) {
    search.look_for(typed);
    int slices = 0;
    while (search.thinks() && ++slices < 1000) search.work(run.trace(), past);
    return search.found();
  };
  const auto expected = [&](const std::string& client) {
    std::vector<int64_t> events;
    for (int64_t i = 0; i < run.trace().size(); ++i) {
      if (run.trace().kind_at(i) == trace::EventKind::kAcquired && run.trace().lane_at(i) == client)
        events.push_back(i);
    }
    return events;
  };
  CHECK_FALSE(search.thinks());
  REQUIRE(expected("A").size() == 1);
  CHECK(look("A 获得锁") == expected("A"));
  CHECK(look("a acquires") == expected("A"));
  CHECK(look("B acquires").empty());
  run.simulate_to_end();
  search.work(run.trace(), 1);
  CHECK(look("B acquires") == expected("B"));
  CHECK(look("B acquires").size() == 1);
  CHECK(look("zebra").empty());
  CHECK(look("").empty());
  CHECK_FALSE(search.thinks());
}
