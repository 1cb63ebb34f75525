"""A learner's days with the real window, and starts with saved files that are old, odd or damaged."""

import csv
import datetime
import json
import resource
import shutil
import unittest
from pathlib import Path

from activities import find, go_home, page
from desktop import Desktop, headings, quote

SAVED = Path(__file__).resolve().parents[1] / "compat/saved-aa98f138"


class JourneyCase(unittest.TestCase):
    def setUp(self):
        self.user = self.enterContext(Desktop())
        self.data = self.user.home / ".local/share/lockstep"
        self.data.mkdir(parents=True)

    def advance_to(self, item):
        """Goes through a lesson with Enter, and takes the first option of each question."""
        for _ in range(40):
            screen = self.user.settle()
            if item in screen.items:
                return screen
            if screen.enabled("lesson/option/"):
                self.user.press("1")
            self.user.press("ctrl+Enter")
        self.fail(f"the lesson did not reach {item}: {screen.texts}")


class Journey(JourneyCase):
    def test_from_a_fresh_profile_to_a_hand_in(self):
        user = self.user
        user.output("assignment L19 --title Week --out week.json")
        user.launch("open --lang en")
        page(user, "i", "interview/in/7")
        user.click("interview/in/7")
        user.see("interview/no-date")

        find(user, "L18")
        self.advance_to("comparison/play")
        page(user, "o", "drill/D01")
        user.click("drill/D01")
        user.press("1")
        # The seed decides which fault the drill has.
        diagnosed = int(not user.see("What would you do?").shows("Not quite"))

        go_home(user)
        user.open_file(user.home / "week.json")
        user.see("homework/name")
        user.type("Anna")
        user.press("Enter")
        user.click("homework/next")
        self.advance_to("lesson/verdict")
        user.press("Enter")
        self.advance_to("lesson/option/1")
        user.kill()

        user.launch()
        self.assertIn("homework/return", user.see("lesson/option/1").items)
        self.advance_to("lesson/verdict")
        user.click("homework/return")
        self.assertTrue(user.see("of 2 points").shows("Anna"))
        go_home(user)
        user.see("Hand it in.")
        user.kill()

        user.launch()
        user.see("Hand it in.")
        user.click("home/homework-due")
        user.see("of 2 points")
        user.press("Enter")
        user.see("Send this file")
        self.assertEqual(user.close_window(), 0)

        (user.home / "in").mkdir()
        shutil.move(user.home / "hand-in-Anna.json", user.home / "in")
        user.output("gradebook week.json in --out marks.csv")
        with open(user.home / "marks.csv", encoding="utf-8-sig", newline="") as file:
            self.assertEqual([(row["student"], row["max_points"], row["note"]) for row in csv.DictReader(file)],
                             [("Anna", "2", "")])
        hand_in = json.loads((user.home / "in/hand-in-Anna.json").read_text())
        self.assertEqual(len(hand_in["items"]["L19"]["answers"]), 2)
        summary = user.output("progress --lang en")
        for text in ("Lessons      1 of", f"Drills       {diagnosed} of", "days left: 7"):
            self.assertIn(text, summary)
        self.assertEqual(len(json.loads(user.output("progress --export -"))["drills"]["D01"]), 1)

    def drive(self, *steps):
        script = {"version": 5, "steps": [{"language": "en"}, *steps]}
        (self.user.home / "script.json").write_text(json.dumps(script))
        self.user.output(f"drive script.json --progress {self.data}/progress.json")

    def test_continue_skips_the_exercise_without_zookeeper(self):
        lessons = {lesson: {"parts": 1, "turn": 1, "finished": "2026-01-10"} for lesson in ("L41", "L03", "L08")}
        progress = {"lockstep_progress": 1, "lessons": lessons, "challenges": {}, "cards": {},
                    "interview": {"version": 0}}
        (self.data / "progress.json").write_text(json.dumps(progress))
        self.user.environment["ZOOKEEPER_HOME"] = str(self.user.home)
        self.drive({"key": "ctrl+h"}, {"click": "home/continue"}, {"expect_on_screen": "page/close"}, {"key": "end"},
                   {"key": "ctrl+h"}, {"expect_on_screen": "home/continue*Checkpoint: " + headings(3)[0]},
                   {"expect_on_screen": "home/course/done/L08"}, {"expect_not_on_screen": "home/03-fair-lock*✓"})

    def test_the_timeline_keeps_what_was_seen_before_back(self):
        user = self.user
        user.launch("open L17 --lang en")
        if not user.settle().shows("timeline/axis"):
            user.press("shift+t")
        axes = [user.see("timeline/axis").items["timeline/axis"]["text"]]
        for key in ("Enter", "PageUp"):
            user.press(key)
            user.settle()
        axes.append(user.settle().items["timeline/axis"]["text"])
        self.assertNotEqual(*axes)
        user.close_window()
        user.launch("open L17 --lang en")
        if not user.settle().shows("timeline/axis"):
            user.press("shift+t")
        self.assertEqual(user.see("timeline/axis").items["timeline/axis"]["text"], axes[1])

    def test_homework_and_presenting_stay_apart_from_own_study(self):
        self.user.output("assignment L03 --title Week --out week.json")
        enter, home = {"key": "enter"}, {"key": "ctrl+h"}
        self.drive(home, enter, enter, enter, {"expect_on_screen": "Lesson step 2 of"},
                   {"drop": "week.json"}, {"type": "Anna"}, enter, enter, {"expect_on_screen": "homework/return"},
                   home, enter, {"expect_not_on_screen": "homework/return"},
                   {"expect_on_screen": "Lesson step 2 of"})
        studied = self.user.results()["progress.json"]
        self.drive({"present": ["lessons/L03-five-steps.json"]}, *[{"key": "1"}, enter] * 12)
        self.assertEqual(self.user.results()["progress.json"], studied)

    def test_the_study_plan_keeps_its_minutes_and_adapts_to_missed_days(self):
        user = self.user
        user.launch("open --lang en")
        page(user, "i", "interview/in/7")
        user.click("interview/in/7")
        user.click("interview/minutes/45")
        self.assertIn("8.8", user.see("minutes a day, everything fits").items["plan/L52"]["text"])
        self.assertRegex(user.output("progress --lang en"), "due today: [1-9]")
        user.press("Enter")
        while not user.settle().shows("lesson/go-on"):
            user.press("1", "ctrl+Enter")
        user.press("w")
        self.assertIn("3.2", user.see("lesson/next").title)  # not the checkpoint or the chapter, which are not planned
        page(user, "i", "interview/today")
        user.kill()

        user.launch(days=6)
        texts = user.see("No time for").texts
        self.assertTrue(any("lessons," in text for text in texts), texts)
        self.assertTrue(user.look().shows("Interview questions: "))
        self.assertEqual(user.results()["progress.json"]["interview"]["minutes"], 45)
        user.press("Enter")
        user.see("lesson/next")

    def test_a_finished_mock_interview_is_kept_and_counted(self):
        user = self.user
        user.launch("open --lang en")
        page(user, "i", "interview/mock")
        user.click("interview/mock")
        for keys, item in ((["Enter"], "mock/said"), (["ctrl+Enter"], "Follow-up 1 of 5")):
            user.press(*keys)
            user.see(item)
        user.click("mock/skip")
        user.see("point/1")
        user.press("1", "Enter")
        user.click("mock/next")
        user.see("mock/said")
        user.click("mock/stop")
        report = user.see("Interview report")
        user.press("Backspace")
        user.see("mock/start")
        user.scroll_to("mock/earlier/1")
        user.kill()
        self.assertIn("Mock interviews  1 finished", user.output("progress --lang en"))

        user.launch(days=365)
        earlier = user.scroll_to("mock/earlier/1").items["mock/earlier/1"]
        self.assertIn(datetime.date.today().isoformat(), earlier["text"])
        user.click("mock/earlier/1")
        scores = [text for text in report.texts if "self-assessed" in text]
        self.assertRegex(scores[0], r"1 of \d statements")
        self.assertIn(scores[0], user.see("Interview report").texts)


class Starts(JourneyCase):
    def test_any_interview_date_starts_quickly_on_any_day(self):
        progress = json.loads((SAVED / "progress-interview-date.json").read_text())
        for date, days in (("2027-01-03", -18250), ("9999-12-31", 0)):
            progress["interview"]["day"] = date
            (self.data / "progress.json").write_text(json.dumps(progress))
            before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
            self.user.launch("open --lang en --safe", days=days)
            page(self.user, "i", "interview/no-date")
            self.user.press("End")
            self.user.see("The plan shows the next 90 days.")
            self.assertEqual(self.user.close_window(), 0)
            # Planning each day from 1970 took 43 s. This is a guard against that, not a measurement.
            self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before, 20)

    def test_a_named_file_opens_instead_of_the_last_screen(self):
        user = self.user
        user.launch("open L18 --lang en")
        user.press("Enter")
        step = [text for text in user.settle().texts if text.startswith("Lesson step")]
        self.assertRegex(step[0], "step 2 of")
        user.press("Enter")  # The kill comes during the motion to the next step.
        user.look()
        user.kill()
        user.launch("open L18")
        self.assertRegex(" ".join(user.settle().texts), "Lesson step [23] of")
        user.press("g")
        user.see("page/close")
        user.kill()
        user.launch("open L03")
        screen = user.settle()
        self.assertIn(quote("L03/title"), screen.title)
        self.assertNotIn("page/close", screen.items)

    def test_the_same_command_continues_homework_and_a_later_one_asks_for_the_name(self):
        user = self.user
        user.output("assignment L19 --title Week --out week.json")
        user.launch("open week.json --lang en")
        user.see("homework/name")
        user.type("Anna")
        user.press("Enter")
        user.click("homework/hand-in")
        user.click("homework/next")
        user.kill()
        user.launch("open week.json")
        self.advance_to("lesson/verdict")
        user.click("homework/return")
        user.see("You have done more since you saved hand-in-Anna.json")
        go_home(user)
        user.kill()
        user.launch("open week.json")
        self.assertEqual(user.see("homework/name").items["homework/student/1"]["text"], "Anna")

    def test_a_damaged_resume_file_is_reported_and_kept(self):
        (self.data / "resume.json").write_text('{"lockstep_resume": 1, "scr')
        self.user.launch("open --lang en")
        self.assertIn("resume.unread.json", self.user.see("home/sandbox").notice)
        self.assertEqual((self.data / "resume.unread.json").read_text(), '{"lockstep_resume": 1, "scr')

    def test_a_resume_file_of_a_newer_version_is_reported_and_kept(self):
        newer = '{"lockstep_resume": 99, "screen": {}}'
        (self.data / "resume.json").write_text(newer)
        self.user.launch("open --lang en")
        self.assertRegex(self.user.see("home/sandbox").notice, r"newer Lockstep.* 99.*resume\.unread\.json")
        self.assertEqual((self.data / "resume.unread.json").read_text(), newer)

    def test_a_place_that_is_gone_leads_to_the_nearest_one(self):
        for screen, item in (({"document": str(self.user.home / "gone.json"), "view": {}}, "home/sandbox"),
                             ({"document": "L18", "place": {"segment": 0, "step": 99, "questions": [{"step": 99}, 7]},
                               "view": {"tab": 200, "client": "nobody"}}, "client/A"),
                             ({"homework": {"item": 3}, "checkpoint": [], "view": {"page": "homework"}},
                              "homework/open")):
            parts = {"lockstep_resume": 1, "screen": screen, "homework": {"assignment": "gone", "student": "Anna"},
                     "page/homework": {"name": 5}, "sandbox": {"source": 1}, "grading": {"cases": [{}]}}
            (self.data / "resume.json").write_text(json.dumps(parts))
            self.user.launch("open --lang en")
            self.user.see(item)
            self.user.kill()

    def test_an_assignment_opens_over_a_comparison_and_a_presentation(self):
        self.user.output("assignment L19 --title Week --out week.json")
        opened = [{"drop": "week.json"}, {"expect_on_screen": "homework/name"}]
        lesson = {"open": "lessons/L18-gc-pause.json"}
        steps = [{"study": "lessons/L18-gc-pause.json"}, {"expect_on_screen": "comparison/play"}, *opened,
                 lesson, {"key": "shift+c"}, *opened, lesson, {"key": "f5"}, *opened]
        (self.user.home / "script.json").write_text(json.dumps({"version": 5, "steps": steps}))
        self.user.output("drive script.json")


if __name__ == "__main__":
    unittest.main()
