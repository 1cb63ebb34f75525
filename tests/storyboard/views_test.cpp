// What the views draw of a moment.
#include <string>
#include <variant>

#include "play/run.h"
#include "scenario/reading.h"
#include "scene/motion/key_events.h"
#include "storyboard/directed_lessons.h"
#include "storyboard/rules.h"
#include "support/course_texts.h"

namespace lockstep::storyboard_tests {
namespace {

views::Picture picture_at(const Staged& staged, const std::string& id) {
  return staged.board.picture(staged.stop(id), staged.look, false);
}

std::string words_of(const views::Picture& picture, const std::string& sprite) {
  return scene::text_in(views::flatten(picture), sprite);
}

/// The text of the marked line in a lane; empty if there is none.
std::string current_line(const views::Picture& picture, const std::string& lane) {
  const views::Sprite* marker = picture.find(lane + "/current");
  for (const views::Sprite& sprite : picture.sprites) {
    if (marker != nullptr && &sprite != marker && sprite.rect == marker->rect) return words_of(picture, sprite.id);
  }
  return {};
}

}  // namespace

/// L18, with the step "client-checks" moved from before A's check to the pause that follows it.
static nlohmann::json paused_after_check() {
  nlohmann::json lesson = lesson_json("L18-gc-pause");
  nlohmann::json& step = step_in(lesson, "client-checks");
  step.erase("at_line");
  step["until"] = nlohmann::json::parse(R"([{"at": "/clients/A/process", "is": "paused"}])");
  return lesson;
}

TEST_CASE("the code view shows a fix as a diff, and where the client has stopped") {
  nlohmann::json lesson = paused_after_check();
  step_in(lesson, "client-checks")["code"][0] = {{"java", "db.write(left);"}, {"diff", "removed"}};
  const views::Picture picture = picture_at(Staged(lesson), "client-checks");
  CHECK(words_of(picture, "code/1") == "- db.write(left);");
  CHECK(std::get<scene::Text>(picture.find("code/1")->shapes.back()).struck);
  CHECK(words_of(picture, "code/2") == "+ if (token < db.maxToken()) {");
  CHECK(current_line(picture, "code") == "  db.write(left, token);");
  CHECK(words_of(picture, "code/current") == "stopped here");
}

TEST_CASE("each thread has its own lane and current line") {
  nlohmann::json lesson = lesson_json("L03-five-steps");
  const auto lanes = nlohmann::json::parse(R"json({"view": "code", "show": ["/clients/B", "/znodes"], "code": [
      {"java": "zk.exists(previous, this);", "line": "watch"},
      {"java": "latch.await();", "line": "wait"},
      {"java": "// on NodeDeleted", "thread": "event"},
      {"java": "latch.countDown();", "thread": "event", "line": "notified"}]})json");
  for (const char* id : {"watch-chain", "a-releases"}) {
    step_in(lesson, id).update(lanes);
    step_in(lesson, id).erase("turn");
    step_in(lesson, id).erase("table");
    step_in(lesson, id)["text"] = {{"en", "B waits."}, {"zh", "B 在等待。"}};
  }
  const Staged staged(lesson);
  CHECK(storyboard::check_pictures(staged.lesson, staged.measure).empty());
  CHECK(current_line(picture_at(staged, "watch-chain"), "event thread").empty());
  const views::Picture woken = picture_at(staged, "a-releases");
  CHECK(current_line(woken, "code") == "latch.await();");
  CHECK(current_line(woken, "event thread") == "latch.countDown();");
  CHECK(woken.find("band/code")->rect.right() < woken.find("band/event thread")->rect.x);
}

TEST_CASE("a line is marked while its request flies, and a node stays until its session expires") {
  const Staged staged(paused_after_check());
  const auto first_key_event = [&](const char* id) {
    const size_t stop = staged.stop(id);
    return motion::Player(staged.board.run(stop), staged.board.motion(stop), staged.board.shown(stop, false),
                          staged.look, std::nullopt)
        .at(motion::kFadeMs + 1);
  };
  CHECK(current_line(first_key_event("client-checks"), "code") == "+ if (token < db.maxToken()) {");
  CHECK(first_key_event("stock-wrong-again").draws("/clients/A/node"));
}

TEST_CASE("a token is shown with the czxid that it comes from, if the step lists the czxids") {
  nlohmann::json lesson = lesson_json("L18-gc-pause");
  const Staged staged(lesson);
  const size_t stop = staged.stop("fencing-token");
  const std::string node =
      "znode/" + staged.board.run(stop).snapshot(staged.script.stops[stop].at).clients.at("A").node;
  nlohmann::json& step = step_in(lesson, "fencing-token");
  step["text"]["en"] = "The token is the node's czxid.";
  step["show"] = {"/clients/A", "/clients/A/node", "/clients/A/token"};
  CHECK_THAT(words_of(picture_at(Staged(lesson), "fencing-token"), node), !Catch::Contains("czxid"));
  step["text"]["en"] = "The token grows with each holder.";
  step["show"].push_back("/czxids");
  const views::Picture picture = picture_at(Staged(lesson), "fencing-token");
  CHECK_THAT(words_of(picture, "client/A"), Catch::Contains("token 6"));
  CHECK_THAT(words_of(picture, node), Catch::Contains("czxid 6"));
}

TEST_CASE("the database says whether it checks tokens") {
  const Staged staged(lesson_json("L18-gc-pause"));
  CHECK_THAT(words_of(picture_at(staged, "stock-wrong-again"), "band/fence"), Catch::Contains("no token check"));
  CHECK(words_of(picture_at(staged, "write-rejected"), "band/fence") == "6 < 8 this write < highest");
}

TEST_CASE("what a fix achieves appears at its stop, and not before the motion has shown it") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const size_t stop = staged.stop("write-rejected");
  const motion::Motion motion = staged.board.motion(stop);
  const motion::Player player(staged.board.run(stop), motion, staged.board.shown(stop, false), staged.look,
                              std::nullopt);
  CHECK(player.at(motion::kFadeMs + 1).find("benefit") == nullptr);
  CHECK_THAT(words_of(player.at(motion.ms()), "benefit"),
             Catch::Contains(course_texts::quote("L18/steps/write-rejected/benefit")));
}

TEST_CASE("a client that gives up is never shown as a holder or as done") {
  const Staged staged(lesson_json("L03-five-steps"));
  const size_t stop = staged.stop("watch-chain");
  const trace::Trace run = other_action(staged, stop);
  std::string card;
  for (int64_t at = staged.script.stops[stop].at; at < run.size(); ++at) {
    card =
        words_of(views::compose({run, at, run.snapshot(at)}, staged.board.shown(stop, false), staged.look), "client/C");
    CHECK_THAT(card, !Catch::Contains("hold") && !Catch::Contains("done"));
  }
  CHECK_THAT(card, Catch::EndsWith("gave up"));
}

TEST_CASE("a paused client is not woken by its notification") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const size_t stop = staged.stop("first-write");
  const trace::Trace run = other_action(staged, stop);
  const views::VisibleItems shown = staged.board.shown(stop, false);
  CHECK(words_of(views::compose({run, run.size() - 1, run.last()}, shown, staged.look), "client/B") ==
        "B paused I'm waiting");
  CHECK(motion::waiters_caption(run, shown, 3 * kSecond, i18n::Language::kEn) ==
        "Still waiting for the lock after 3 s: B");
}

TEST_CASE("a waiter is not woken by a notification that was lost with its connection") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const views::VisibleItems shown = staged.board.shown(staged.stop("first-write"), false);
  const auto source = nlohmann::json::parse(R"({"name": "cut", "time_max_ms": 12000, "clients": [
      {"id": "A", "job": {"work_ms": 1000}},
      {"id": "B", "start_ms": 200, "session_timeout_ms": 4000, "options": {"after_expiry": "requeue"}}], "steps": [
      {"when": [{"at": "/clients/B/belief", "is": "waiting"}], "after_ms": 300, "do": ["partition B"]},
      {"after_ms": 8000, "do": ["heal all"]}]})");
  const trace::Trace run = play::play_to_end(scenario::scenario_from_json(source, "cut", "").value());
  int32_t fired = 0;
  for (int64_t at = 0; at < run.size(); ++at) {
    fired += run.kind_at(at) == trace::EventKind::kWatchFired ? 1 : 0;
    if (fired == 0) continue;
    CAPTURE(at);
    CHECK_THAT(words_of(views::compose({run, at, run.snapshot(at)}, shown, staged.look), "client/B"),
               !Catch::Contains("woken"));
  }
  CHECK(fired == 1);
}

}  // namespace lockstep::storyboard_tests
