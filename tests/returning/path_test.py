"""The 30-minute path from a fresh profile, with only the mouse and with only keys, and its storyboard."""

import json
import time
import unittest

from desktop import Desktop, headings, quote, value_at, wait_for

LESSONS = ["L03", "L04", "L18", "L27"]
PATH_SECONDS_MAX = 400
PICK_PROMPTS = [quote(f"{lesson}/steps/{step['id']}/turn/prompt") for lesson in LESSONS
                for step in value_at(f"{lesson}/steps") if "pick" in step.get("turn", {})]


class QuickPath(unittest.TestCase):
    def setUp(self):
        self.user = self.enterContext(Desktop())

    def finished(self):
        lessons = self.user.results()["progress.json"]["lessons"]
        return [lesson for lesson in LESSONS if lessons.get(lesson, {}).get("finished")]

    def drag(self, name, by):
        item = self.user.see(name).items[name]
        for action in (["mousemove", "--window", self.user.window, round(item["x"]), round(item["y"])],
                       ["mousedown", 1], ["mousemove_relative", "--", by, 0], ["mouseup", 1]):
            self.user.xdotool(*action)
            self.user.look()

    def start(self, live):
        user = self.user
        user.launch("--lang en")
        if live:
            self.open_first_lesson()
            user.click("top/world")
            user.click("connect/start")
            user.see("live/servers")
            wait_for("the dialog to close", lambda: not user.look().shows("connect/start"))

    def open_first_lesson(self):
        self.user.click("home/quick-path")
        self.user.click("path/continue")

    def screens(self, skip=None):
        """Each screen up to the path's end at which the user can do something."""
        deadline = time.monotonic() + PATH_SECONDS_MAX
        while not (screen := self.user.settle(skip)).shows("Start the checkpoint"):
            self.assertLess(time.monotonic(), deadline, f"the path does not end: {screen.texts}")
            if screen.shows("Waiting for the server"):
                time.sleep(0.2)
            else:
                yield screen

    def walk_with_the_mouse(self, live):
        user = self.user
        self.start(live)
        used, done, seen = set(), set(), set()

        def go_on(screen):
            self.assertFalse(screen.shows("Skip the question"), screen.texts)
            user.click("lesson/next" if screen.enabled("lesson/next") else "lesson/go-on", screen)

        for screen in self.screens(go_on):
            seen.update(screen.texts)
            here = tuple(text for text in screen.texts if text.startswith(("Lesson step", "Run ")) or ".  " in text)
            picks_in_picture = screen.shows("turn/1") and any(map(screen.shows, PICK_PROMPTS))
            if screen.shows("home/quick-path") or screen.shows("path/continue"):
                user.click("home/quick-path" if screen.shows("home/quick-path") else "path/continue")
                done.clear()
            elif screen.shows("lesson/outcome"):
                go_on(screen)
            elif screen.shows("slider/1") and here not in done:
                self.drag("slider/1", 300)
                used.add("vary")
                done.add(here)
            elif screen.enabled("lesson/option/") and here not in done and not picks_in_picture:
                user.click("lesson/option/1")
                done.add(here)
            elif screen.shows("turn/1"):
                used.add("pick" if screen.enabled("lesson/option/") and here not in done else "act")
                user.click("turn/1")
            else:
                go_on(screen)
        self.assertEqual(used, {"act", "pick", "vary"})
        self.assertEqual(self.finished(), LESSONS)
        self.assertEqual(any("acts on the real process" in text for text in seen), live)
        self.assertEqual(any("This outcome is simulated" in text for text in seen), live)
        user.click("path/continue")
        user.see("Question 1")

    def walk_with_enter(self, live):
        self.start(live)
        seen = set()
        for screen in self.screens():
            seen.update(screen.texts)
            if screen.shows("Start A"):
                self.assertIn("znode//locks/sku-1", screen.items)
            skips = screen.shows("Skip the question") or screen.shows("lesson/retry")
            self.user.press("ctrl+Enter" if skips else "Enter")
        for text in (quote("L03/steps/oversold/damage"),
                     quote("L27/steps/lock-lost-in-failover/damage"),
                     quote("L04/steps/outage-length/turn/vary/outcomes/0/label"),
                     quote("L18/steps/pause-length/turn/vary/outcomes/0/label"),
                     "write 60 token 6 on its way", "write 60 token 6 rejected"):
            self.assertIn(text, seen)
        self.assertEqual(any("acts on the real process" in text for text in seen), live)


class Simulated(QuickPath):
    def test_with_the_mouse_alone(self):
        self.walk_with_the_mouse(live=False)

    def test_with_enter_alone(self):
        self.walk_with_enter(live=False)

    def test_the_page_keeps_its_summary_until_it_is_asked_for(self):
        self.user.launch("--lang en")
        self.user.click("home/quick-path")
        self.assertFalse(self.user.see("path/continue").shows(headings(0)[1]))
        self.user.scroll_to("path/read")
        self.user.click("path/read")
        self.user.see(headings(0)[1])

    def test_the_pages_name_the_step_at_which_a_lesson_continues(self):
        user = self.user
        user.launch("--lang en")
        self.open_first_lesson()
        while not user.settle().shows("Lesson step 8 of"):
            user.press("ctrl+Enter")
        self.assertEqual(user.close_window(), 0)
        user.launch(days=1)
        user.see("Lesson step 8 of")
        user.press("ctrl+h")
        self.assertRegex(user.see("home/continue").items["home/continue"]["text"], r"1  .* Step 8$")
        user.click("home/continue")
        user.see("Lesson step 8 of")
        user.press("ctrl+h")
        user.scroll_to("home/quick-path")
        user.click("home/quick-path")
        self.assertIn("Continue at step 8", user.see("path/next/L03").items["path/L03"]["text"])
        user.click("path/continue")
        user.see("Lesson step 8 of")

    def test_keys_try_another_action_and_move_a_slider(self):
        user = self.user
        user.launch("open L18 --lang en")
        user.press("Enter")
        user.settle()
        user.press("2")
        outcome = user.see("lesson/outcome").items["lesson/outcome"]["text"]
        self.assertEqual(user.close_window(), 0)
        user.launch()
        self.assertEqual(user.see("lesson/outcome").items["lesson/outcome"]["text"], outcome)
        user.see("Lesson step 2 of")
        while not user.settle().shows("slider/1"):
            user.press("ctrl+Enter")
        user.press("Right", "Right", "Up")
        pause, timeout = (quote(f"L18/steps/pause-length/turn/vary/sliders/{index}/label") for index in (0, 1))
        self.assertTrue(user.see(f"{pause}: 4 s").shows(f"{timeout}: 8 s"))
        self.assertEqual(user.close_window(), 0)
        user.launch()
        self.assertTrue(user.see(f"{pause}: 4 s").shows(f"{timeout}: 8 s"))
        user.press("shift+u")
        self.assertFalse(user.see("transport/play").shows("slider/1"))

    def test_a_phone_keeps_its_controls_on_screen_and_compares_one_side_at_a_time(self):
        user = self.user
        user.launch("open L18 --lang en --size 390x664")
        place = [user.look().items["lesson/next"][axis] for axis in "xy"]
        while not (screen := user.settle()).shows("comparison/left"):
            for name in screen.enabled("lesson/option/") + screen.enabled("lesson/next"):
                self.assertLess(screen.items[name]["y"], 664)
            user.press("ctrl+Enter")
        self.assertFalse(screen.shows("comparison/right"))
        self.assertEqual([screen.items["lesson/go-on"][axis] for axis in "xy"], place)
        user.press("Enter")
        self.assertFalse(user.see("comparison/right").shows("comparison/left"))
        user.kill()
        user.launch("--size 390x664")
        self.assertFalse(user.see("comparison/right").shows("comparison/left"))
        user.click("comparison/before")
        self.assertFalse(user.see("comparison/left").shows("comparison/right"))

    def test_a_phone_shows_no_bare_number_for_a_lesson_of_the_path(self):
        user = self.user
        user.launch("--lang en --size 390x664")
        user.press("Enter")
        user.see("lesson/next")
        self.assertNotIn("1", user.settle().texts)

    def test_one_click_returns_from_the_whole_stage_even_after_a_fault(self):
        user = self.user
        user.launch("open L18 --lang en")
        user.press("Enter")
        user.settle()
        user.click("tab/more")
        user.press("k")
        user.see("Restore the original run")
        user.click("tab/more")
        screen = user.settle()
        self.assertEqual(screen.items["turn/1"]["text"], quote("L18/steps/first-write/turn/act/0/label"))
        self.assertFalse(screen.shows("transport/play"))
        user.press("Enter")
        self.assertEqual(user.settle().items["lesson/next"]["text"], "Skip the question")
        user.click("lesson/option/1")
        screen = user.settle()
        self.assertTrue(screen.shows("lesson/verdict"))
        self.assertTrue(screen.shows("You answered: " + quote("L18/steps/a-paused/predict/options/0")))

    def test_the_storyboard_has_an_image_of_each_stop(self):
        self.user.output("draw L18 --storyboard --out board --lang zh")
        folder = self.user.home / "board"
        board = json.loads((folder / "storyboard.json").read_text(encoding="utf-8"))
        self.assertEqual(board["lesson"], "L18")
        self.assertEqual({stop["turn"] for stop in board["stops"]}, {"act", "pick", "vary", "predict", None})
        for stop in board["stops"]:
            header = (folder / stop["image"]).read_bytes()[16:24]
            self.assertEqual((int.from_bytes(header[:4], "big"), int.from_bytes(header[4:], "big")), (1366, 768))
            is_comparison = stop is board["stops"][-1]
            self.assertGreaterEqual(stop["smallest_text_px"], 15 if is_comparison else 16)
            self.assertLessEqual(sum(event["ms"] for event in stop["key_events"]), stop["play_ms"])
        refused = self.user.run("draw C01 --storyboard --out other --lang en")
        self.assertEqual(refused.returncode, 2)
        self.assertIn("a challenge", refused.stderr)

    def test_a_run_without_a_script_has_a_storyboard_and_an_animation(self):
        self.user.output("draw L18 --variant no-check --storyboard --out run --lang en")
        stops = json.loads((self.user.home / "run/storyboard.json").read_text())["stops"]
        self.assertEqual([stop["caption"] for stop in stops if stop["harms"]],
                         ["A and B each think they hold the lock",
                          "A writes without holding the lock, and the write is accepted",
                          "A learns that its session has expired and its lock is gone"])
        self.user.output("record L18 --variant no-check --storyboard --out run.gif --size 640x400 --fps 2")
        self.assertEqual((self.user.home / "run.gif").read_bytes()[:6], b"GIF89a")
        (self.user.home / "many.json").write_text('{"clients": [{"ids": {"prefix": "W", "count": 101}}]}')
        self.assertIn("1 to 100 clients", self.user.run("draw many.json --storyboard --out many --lang en").stderr)


if __name__ == "__main__":
    unittest.main()
