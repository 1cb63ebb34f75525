// What free play draws in every frame while it moves.
#include <functional>
#include <string>

#include "player.h"

namespace lockstep::free_play_test {
namespace {

void open_shop_with(Player& player, int clients) {
  player.press("ctrl+b");
  for (int count = 2; count < clients; ++count) player.press("n");
}

/// Calls `check` in each frame, until this much of the run has passed.
void watch_frames(Player& player, TimeUs span_us, const std::function<void()>& check) {
  player.play_until(
      [&] {
        check();
        return false;
      },
      span_us);
}

TEST_CASE("a release's notification is counted while it is on its way") {
  Player player;
  open_shop_with(player, 5);
  int flights = 0;
  watch_frames(player, 8 * kSecond, [&] {
    const gui::Item* counter = player.items().find("facts/woken_by_last_release");
    if (counter != nullptr) REQUIRE_THAT(counter->text, !Catch::Contains("0 notifications"));
    if (counter != nullptr && player.sees("message/*notification")) ++flights;
  });
  CHECK(flights > 0);
}

TEST_CASE("Redlock's servers stay in place while keys come and go") {
  Player player(GENERATE(layout_test::kLaptop, layout_test::kFullHd, layout_test::kPhone).window);
  player.press("ctrl+b");
  player.choose("free/change", {"lock", "redlock"});
  player.await("write/A");  // The first write may add a column.
  REQUIRE(player.play_until([&] { return !player.state().player.moves(); }));
  const scene::Rect place = player.items().find("server/r3")->rect;
  int frames_without_key = 0;
  watch_frames(player, 4 * kSecond, [&] {
    const gui::Item& server = *player.items().find("server/r3");
    REQUIRE(server.rect.y == Approx(place.y).margin(0.5));
    REQUIRE(server.rect.h == Approx(place.h).margin(0.5));
    if (server.text.contains("no key")) ++frames_without_key;
  });
  CHECK(frames_without_key > 0);
}

TEST_CASE("a small phone on its side has a track to drag along") {
  Player player({664, 390});
  player.press("ctrl+b");
  CHECK(player.items().find("free/scrub")->rect.w >= 2 * layout_test::kPhone.touch);
}

TEST_CASE("a create stays in its client's row, also if the client then moves to the end of the queue") {
  Player player;
  open_shop_with(player, GENERATE(2, 3, 7));
  int flights = 0;
  for (player.app().view().playback.change_speed(2); player.now().time_us < 7 * kSecond; player.frame()) {
    for (const auto& [client, row] : player.now().clients) {
      const gui::Item* message = player.items().find("message/" + client);
      if (message == nullptr || message->text != "create") continue;
      ++flights;
      const scene::Rect card = player.items().find("client/" + client)->rect;
      REQUIRE(message->rect.center().y == Approx(card.center().y).margin(card.h / 2));
    }
    REQUIRE(player.plays());
  }
  CHECK(flights > 0);
}

}  // namespace
}  // namespace lockstep::free_play_test
