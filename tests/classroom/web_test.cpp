// The page of a class, in a real browser: everybody has a tab of his own, as on a phone.
#include <fstream>

#include "browser.h"
#include "classroom/class_run.h"
#include "live/scenarios.h"
#include "support/built_files.h"
#include "support/catch.h"

using namespace lockstep;
using live_tests::Browser;
using live_tests::soon;

namespace {

constexpr int kVisitors = 30;

/// Short turns, so that all have theirs.
constexpr const char* kShort = R"({
  "name": "class", "lock_path": "/class", "tick_ms": 500,
  "clients": [{"id": "A", "session_timeout_ms": 4000, "job": {"work_ms": 100, "changes": [1]}}],
  "resource": {"id": "db", "rule": "greater_or_equal", "initial": 0}
})";

std::unique_ptr<live::ClassRun> class_of(const std::string& scenario, const live_tests::Scratch& scratch) {
  const std::string file = scratch.path() + "/class.json";
  std::ofstream(file) << scenario;
  auto opened = live::ClassRun::open({.file = file, .language = trace::Language::kEn, .program = built::kBinary});
  REQUIRE(opened);
  opened.value()->run().start();
  return std::move(opened.value());
}

}  // namespace

TEST_CASE("thirty visitors of the page queue for one lock, and each has his turn", "[live][slow]") {
  if (!Browser::is_installed()) SKIP_TEST("needs chromium-driver");
  const live_tests::Scratch scratch;
  const auto room = class_of(kShort, scratch);
  Browser browser;
  std::vector<std::string> tabs;
  for (int i = 0; i < kVisitors; ++i) {
    tabs.push_back(browser.open(Browser::as_seen_by(i, room->link())));
    // By script, since a driver waits after each click for what may come of it.
    browser.run("document.querySelector('#name').value = 'Visitor " + std::to_string(i + 1) +
                "'; document.querySelector('#enter').click()");
  }
  for (const std::string& tab : tabs) {
    browser.look_at(tab);
    REQUIRE(soon([&] { return browser.text("#headline").find("you are not in the queue") != std::string::npos; }));
    browser.run("document.querySelector('[data-action=q]').click()");
  }
  for (const std::string& tab : tabs) {
    browser.look_at(tab);
    INFO(browser.text("#headline"));
    REQUIRE(soon([&] { return browser.text("#notes").find("You have left the queue") != std::string::npos; }));
  }
  room->run().stop();
  room->run().poll();
  const trace::Snapshot& now = room->run().trace().last();
  CHECK(now.counters.grants == kVisitors);
  CHECK(now.counters.grants_out_of_order == 0);
  CHECK(now.resources.at("db").value == kVisitors);  // Nobody's change was lost.
}

TEST_CASE("the page says what is believed and what is true, in both languages, and keeps its seat", "[live]") {
  if (!Browser::is_installed()) SKIP_TEST("needs chromium-driver");
  const live_tests::Scratch scratch;
  const auto room = class_of(R"({
    "name": "class", "lock_path": "/class", "tick_ms": 500,
    "clients": [{"id": "A", "session_timeout_ms": 2000, "job": {"until_told": true}}]
  })",
                             scratch);
  Browser browser;
  browser.open(room->link());
  browser.type("#name", "Anna");
  browser.click("#enter");
  const auto until = [&](const std::string& selector, const std::string& text) {
    return soon([&] { return browser.text(selector).find(text) != std::string::npos; });
  };
  REQUIRE(until("#buttons", "Join the queue"));
  browser.click("[data-action=q]");
  REQUIRE(until("#headline", "You have the lock."));
  CHECK(until("#truth", "you have the lock, nobody is waiting"));
  browser.run("location.reload()");
  REQUIRE(until("#headline", "You have the lock."));  // It is still his.
  browser.click("[data-action=f]");
  REQUIRE(until("#notes", "Your session has expired"));
  browser.click("#language");
  REQUIRE(until("#headline", "你的进程已暂停。"));
  CHECK(until("#belief", "我持有锁"));
  CHECK(until("#truth", "没有人排队"));
  browser.click("[data-action=w]");
  CHECK(until("#headline", "你现在没有排队"));
  CHECK(until("#notes", "会话已过期"));

  room->seats().remove("Anna");
  CHECK(until("#door-problem", "你已离开课堂"));
}
