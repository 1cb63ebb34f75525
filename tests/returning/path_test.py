"""The 30-minute path from a fresh profile, with only the mouse and with only Enter, and its storyboard."""

import json
import unittest

from desktop import Desktop

LESSONS = ["L03", "L08", "L04", "L18"]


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

    def test_with_the_mouse_alone(self):
        user = self.user
        user.launch("--lang en")
        user.click("home/continue")
        used, done = set(), set()
        for _ in range(200):
            screen = user.look()
            here = tuple(text for text in screen.texts if text.startswith(("Lesson step", "Run ")))
            if screen.shows("You have finished the path"):
                break
            if screen.shows("path/continue"):
                user.click("path/continue")
            elif screen.playing:
                user.click("lesson/next" if screen.enabled("lesson/next") else "lesson/go-on")
            elif screen.shows("slider/1") and here not in done:
                self.drag("slider/1", 300)
                used.add("vary")
                done.add(here)
            elif screen.enabled("lesson/option/") and here not in done and not screen.shows("you are "):
                user.click("lesson/option/1")
                done.add(here)
            elif screen.shows("turn/1"):
                used.add("pick" if screen.enabled("lesson/option/") and here not in done else "act")
                user.click("turn/1")
            else:
                user.click("lesson/next" if screen.enabled("lesson/next") else "lesson/go-on")
        self.assertEqual(used, {"act", "pick", "vary"})
        self.assertEqual(self.finished(), LESSONS)

    def test_with_enter_alone(self):
        user = self.user
        user.launch("--lang en")
        seen = set()
        for _ in range(200):
            screen = user.look()
            seen.update(screen.texts)
            if screen.shows("Start chapter 1"):
                break
            user.press("Enter")
        else:
            self.fail(f"the path does not end: {screen.texts}")
        for text in ("only 60 are really left", "Waiting clients: 28", "B loses the lock", "a sale is lost", "rejected"):
            self.assertIn(text, seen)

    def test_keys_try_another_action_and_move_a_slider(self):
        user = self.user
        user.launch("open L18 --lang en")
        user.press("Enter")
        user.settle()
        user.press("2")
        user.see("B is paused")
        user.press("Enter")
        self.assertTrue(user.see("In your last try:").shows("Lesson step 2 of"))
        while not user.settle().shows("slider/1"):
            user.press("Enter")
        user.press("Right", "Right", "Up")
        self.assertTrue(user.see("A is paused for: 4 s").shows("A's session timeout: 8 s"))
        user.press("shift+u")
        self.assertFalse(user.see("transport/play").shows("slider/1"))

    def test_a_phone_keeps_its_controls_on_screen_and_compares_one_side_at_a_time(self):
        user = self.user
        user.launch("open L18 --lang en --size 390x664")
        while not (screen := user.settle()).shows("comparison/left"):
            for name in screen.enabled("lesson/option/") + screen.enabled("lesson/next"):
                self.assertLess(screen.items[name]["y"], 664)
            user.press("Enter")
        self.assertFalse(screen.shows("comparison/right"))
        user.click("comparison/after")
        self.assertFalse(user.see("comparison/right").shows("comparison/left"))

    def test_the_storyboard_has_an_image_of_each_stop(self):
        self.user.output("draw L18 --storyboard --out board --lang zh")
        folder = self.user.home / "board"
        board = json.loads((folder / "storyboard.json").read_text(encoding="utf-8"))
        self.assertEqual(board["lesson"], "L18")
        self.assertEqual({stop["turn"] for stop in board["stops"]}, {"act", "pick", "vary", "predict", None})
        for stop in board["stops"]:
            header = (folder / stop["image"]).read_bytes()[16:24]
            self.assertEqual((int.from_bytes(header[:4], "big"), int.from_bytes(header[4:], "big")), (1366, 768))
            self.assertGreaterEqual(stop["smallest_text_px"], 16)
            self.assertLessEqual(sum(event["ms"] for event in stop["key_events"]), stop["play_ms"])
        refused = self.user.run("draw C01 --storyboard --out other --lang en")
        self.assertEqual(refused.returncode, 2)
        self.assertIn('"show"', refused.stderr)


if __name__ == "__main__":
    unittest.main()
