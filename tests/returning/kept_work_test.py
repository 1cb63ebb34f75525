"""Work that must survive a kill: an answer without a verdict, faults in the sandbox, and the teacher's own place."""

import json
import unittest

from desktop import Desktop, quote


class KeptWork(unittest.TestCase):
    def setUp(self):
        self.user = self.enterContext(Desktop())

    def restart(self, arguments=""):
        self.user.look()
        self.user.kill()
        self.user.launch(arguments)

    def test_an_answer_in_a_lesson_that_was_left(self):
        user = self.user
        user.launch("open L08 --lang en")
        user.press("Enter")
        user.settle()
        user.click("lesson/option/1")
        self.restart("open L18")
        self.restart("open L08")
        user.press("Enter")
        self.assertTrue(user.settle().shows("lesson/verdict"))
        self.assertEqual(user.results()["progress.json"]["lessons"]["L08"]["answers"], {"watch-first-node": True})

    def test_a_replay_returns_with_its_faults_and_its_result(self):
        user = self.user
        user.launch("open --lang en")
        for item in ("area/sandbox", "client/A", "menu/gc-pause"):
            user.click(item)
        while not user.settle().shows("The shop loses a sale"):
            user.press("Enter")
        user.click("resource/db")
        user.click("menu/on")
        user.see("Now the same run")
        user.freeze()
        user.kill()
        user.launch()
        self.assertTrue(user.settle().shows("A resumes"))

    def test_a_fault_among_many_clients(self):
        user = self.user
        crowd = {"clients": [{"ids": {"prefix": "W", "count": 101}, "job": {"work_ms": 60000}}]}
        (user.home / "crowd.json").write_text(json.dumps(crowd), encoding="utf-8")
        user.launch("open --lang en")
        user.open_file(user.home / "crowd.json")
        user.see("sandbox/save")
        user.press("ArrowRight", "k")
        self.assertIn("*", user.look().title)
        self.restart()
        self.assertIn("*", user.see("sandbox/save").title)

    def test_closing_keeps_a_scenario_that_another_window_has_changed(self):
        user = self.user
        user.launch("open --lang en")
        for item in ("area/sandbox", "top/home"):
            user.click(item)
        self.restart()
        user.look()
        file, = user.home.rglob("resume.json")
        saved = json.loads(file.read_text(encoding="utf-8"))
        saved["sandbox"]["source"]["name"] = "newer"
        file.write_text(json.dumps(saved), encoding="utf-8")
        user.close_window()
        self.assertEqual(json.loads(file.read_text(encoding="utf-8"))["sandbox"]["source"]["name"], "newer")

    def test_the_end_of_a_lecture_is_not_the_teachers_own_after_a_restart(self):
        user = self.user
        user.launch("open --lang en")
        for item in ("home/quick-path", "path/L03", "top/home"):
            user.click(item)
        user.click("area/teach")
        user.click("teach/lecture-45")
        before = user.results()
        user.press("g", "ArrowLeft", "End", "ArrowRight", "End", "Enter", "Escape")
        self.assertIn("Teach", user.settle().title)
        self.restart()
        self.assertIn("Teach", user.settle().title)
        self.assertEqual(user.results(), before)
        user.press("F5")  # The lecture's last lesson was restored below the page.
        self.assertIn(quote("L18/title"), user.settle().title)

    def test_a_lecture_that_is_being_edited_and_then_given(self):
        user = self.user
        user.launch("open --lang en")
        user.click("area/teach")
        user.click("teach/new", user.scroll_to("teach/new"))
        for item in ("editor/add/L01", "editor/add-scene", "editor/add/L01", "editor/step/2", "editor/step/3",
                     "editor/notes", "editor/notes-text"):
            user.click(item)
        user.type("Go slowly")
        self.restart()
        self.assertIn("steps 2 to 3", user.see("editor/notes").items["editor/part/2"]["text"])
        user.click("editor/notes")
        user.see("Go slowly")
        user.click("editor/present")
        user.press("g", "ArrowLeft", "End", "ArrowRight", "Home", "Enter")
        user.see("The situation so far")
        self.restart()
        user.click("lecture/resume")
        user.see("The situation so far")


if __name__ == "__main__":
    unittest.main()
