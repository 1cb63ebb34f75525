"""Gives the 45-minute lecture to a phone, and scores its homework, which three students do in lockstep.html."""

import csv
import io
import json
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from browser import ROOT, Browser
from page_test import PageCase, quote, read_json

sys.path.insert(0, str(ROOT / "tests/classroom"))
sys.path.insert(0, str(ROOT / "tests/compat"))
from hosted_vote import PAUSE, HostedVote, Voter  # noqa: E402
from program import Program  # noqa: E402

PLAN = read_json(ROOT / "lessons/lectures/lecture-45.json")
NEXT = {"key": "right"}
# For each planned vote: the step's number, the presses of Next that reveal its answer, and the right option's position.
VOTES = {
    ("L03", "set-watch"): (8, 8, 0),
    ("L03", "a-releases"): (10, 6, 0),
    ("L04", "b-crashes"): (8, 3, 1),
    ("L18", "client-checks"): (10, 3, 0),
    ("L18", "same-stale-write"): (14, 6, 1),
}
CHECKPOINT = "checkpoint:00-quick-path"
RIGHT = {"L19": ["Only B", "85"], "L22": ["Accept the write", "The stock will be 90"]}
# A acquires the lock, loses it during a pause, and writes before B does.
C04_MOVES = ["A: ", "A: ", "A: ", "A is paused", "expire", "A resumes", "A: ", "A: "]


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text)))


def planned_votes():
    """Returns the lesson, step and number of rounds of each vote."""
    return [(part["lesson"], step["step"], {"once": 1, "twice": 2}[step["vote"]])
            for part in PLAN["parts"] for step in part.get("steps", []) if "vote" in step]


def lecture_script():
    """Pauses while each round is open, and after each answer. Next opens only the planned rounds."""
    steps = [{"present": ["lecture-45"]}, *PAUSE]
    for lesson, step, rounds in planned_votes():
        number, to_answer, _ = VOTES[lesson, step]
        part = [part.get("lesson") for part in PLAN["parts"]].index(lesson) + 1
        steps += [{"key": "g"}, {"click": f"overview/part/{part}"}, {"click": f"overview/step/{number}"},
                  {"expect_on_screen": f"Lesson step {number} of"}]
        for left in reversed(range(rounds)):
            steps += [NEXT, *PAUSE, {"frames": 1}, {"expect_on_screen": "2 of 2 have voted"},
                      NEXT, {"expect_not_on_screen" if left else "expect_on_screen": "vote/bar/1"}]
        steps += [NEXT] * to_answer + PAUSE
    return steps


class Lecture(unittest.TestCase):
    def setUp(self):
        self.room = self.enterContext(HostedVote())
        self.phone = Browser(Path(self.enterContext(tempfile.TemporaryDirectory())), ["--lang=en"])
        self.addCleanup(self.phone.close)
        self.phone.resize(390, 664)

    def see(self, text):
        self.phone.wait("document.body.innerText.includes(arguments[0])", text)

    def join(self, name):
        self.phone.driver.get(self.room.link)
        self.phone.driver.find_element("id", "name").send_keys(name)
        self.phone.driver.find_element("id", "enter").click()
        self.see("Waiting for the next question.")

    def vote(self, ballot, option):
        self.see(ballot["question"])
        self.see(ballot["status"])
        self.phone.driver.find_element("css selector", f".option:nth-child({option + 1})").click()
        self.see("Vote recorded.")

    def test_the_command_takes_the_plan(self):
        self.room.start_display()
        self.room.present("present lecture-45 --vote")
        self.join("Anna")

    def test_planned_votes(self):
        """Anna is wrong until the last round of each question. Ben is always wrong."""
        room = self.room
        room.drive(lecture_script())
        self.join("Anna")
        ben = Voter(room, "Ben")
        expected = []
        for lesson, step, rounds in planned_votes():
            for number in range(1, rounds + 1):
                room.next_pause()
                ballot = ben.ballot()
                self.assertNotIn("answer", ballot)
                answer = quote(f"{lesson}/steps/{step}/predict/options/{VOTES[lesson, step][2]}")
                right = ballot["options"].index(answer)
                wrong = (right + 1) % len(ballot["options"])
                self.vote(ballot, right if number == rounds else wrong)
                self.assertIsNone(ben.vote(wrong))
                expected += [(lesson, number, "Anna", int(number == rounds)), (lesson, number, "Ben", 0)]
            room.next_pause()
            self.assertEqual(ben.ballot()["answer"], right)
            self.see("Correct.")
        room.finish()
        self.see("The class has ended.")
        rows = rows_of(room.output("votes votes.jsonl"))
        self.assertEqual([(row["lesson"], int(row["round"]), row["name"], int(row["correct"])) for row in rows],
                         expected)


class Editor(PageCase):
    def test_a_plan_is_opened_with_the_browsers_file_chooser(self):
        self.page.resize(1920, 1080)
        self.page.load("lang=en")
        self.page.click("area/teach")
        self.page.choose("teach/open", ROOT / "lessons/lectures/lecture-45.json")
        self.assertIn("editor/part/1", self.page.items())


class Homework(PageCase):
    def setUp(self):
        # Without a UTF-8 locale, Chromium saves a file with a Chinese name as "download".
        self.enterContext(mock.patch.dict("os.environ", LC_ALL="C.UTF-8"))
        super().setUp()
        self.teacher = self.enterContext(Program())
        self.teacher.output("assignment lecture-45 --out week.json")
        self.assignment = self.teacher.home / "week.json"
        for folder in ("empty", "hand-ins"):
            (self.teacher.home / folder).mkdir()
        self.page.resize(1000, 780)  # Software rendering is slow, but the challenge's buttons must be in view.

    def gradebook(self, folder):
        report = self.teacher.output(f"gradebook week.json {folder} --out marks.csv")
        rows = rows_of((self.teacher.home / "marks.csv").read_text(encoding="utf-8-sig"))
        return {row["student"]: row for row in rows}, report

    def checkpoint_questions(self, name):
        """The desktop program's questions for this student, with their answers."""
        empty = {"lockstep_hand_in": 1, "assignment": read_json(self.assignment)["id"], "student": name, "items": {}}
        (self.teacher.home / "empty/hand-in.json").write_text(json.dumps(empty), encoding="utf-8")
        seed = self.gradebook("empty")[0][name]["seed"]
        command = f"checkpoint 00-quick-path --seed {seed} --answers --format json"
        return json.loads(self.teacher.output(command))["questions"]

    def type(self, text):
        self.page.send("Input.insertText", text=text)
        self.page.settle()

    def choose(self, prefix, text):
        items = {key: item["text"] for key, item in self.page.items().items() if key.startswith(prefix)}
        matches = [key for key in items if text in items[key]]
        self.assertTrue(matches, f"{text} is not among {items}")
        self.page.click(matches[0])

    def start(self, name):
        self.page.load("lang=en")
        self.page.drop(self.assignment)
        self.see("homework/name")
        self.page.settle()
        self.type(name)
        self.page.press("Enter")

    def do_lesson(self, lesson, answers):
        page = self.page
        page.click(f"homework/item/{lesson}")
        page.press(*"]]]]")
        for answer in answers:
            self.advance_to(f"lesson/option/*{answer}")
            self.choose("lesson/option/", answer)
            self.advance_to("lesson/verdict")
        page.click("homework/return")

    def advance_to(self, item):
        """Presses Enter once for each step."""
        for _ in range(10):
            if self.page.shows(item):
                return
            self.page.press("Enter")
        self.fail(f"the lesson did not reach {item}")

    def do_checkpoint(self, questions, wrong=()):
        """`wrong` has the positions of the questions to answer incorrectly."""
        page = self.page
        page.click(f"homework/item/{CHECKPOINT}")
        for position, question in enumerate(questions):
            if position:
                page.click("checkpoint/next")
            answer, options = question["answer"], [option["id"] for option in question["options"]]
            if question["kind"] == "number":
                self.type(str(answer + (position in wrong)))
            else:
                picks = answer if isinstance(answer, list) else [answer]
                if position in wrong:
                    picks = [next(option for option in options if option != picks[0])]
                page.press(*(str(options.index(pick) + 1) for pick in picks))
            page.press("Enter")
            page.wait("app.shows('lesson/verdict')")
            self.assertTrue(page.shows("The right answer" if position in wrong else "Correct"), question)
        page.click("homework/return")

    def hand_in(self, name):
        """Also clears the browser's storage for the next student."""
        self.page.click("homework/hand-in")
        (self.teacher.home / f"hand-ins/{name}.json").write_bytes(self.page.take_download("hand-in-*.json"))
        self.page.evaluate("localStorage.clear()")

    def test_three_students_hand_in(self):
        page = self.page
        questions = {name: self.checkpoint_questions(name) for name in ("Anna", "Ben", "张三")}
        self.assertEqual(len({json.dumps([one["setup"] for one in own]) for own in questions.values()}), 3)

        self.start("Anna")
        for lesson, answers in RIGHT.items():
            self.do_lesson(lesson, answers)
        page.click("homework/item/C04")
        for move in C04_MOVES:
            self.choose("move/", move)
        page.click("homework/return")
        self.do_checkpoint(questions["Anna"])
        self.see("You have finished")
        self.hand_in("Anna")

        self.start("Ben")
        self.do_lesson("L19", ["Both A and B"])
        self.do_checkpoint(questions["Ben"][:2], wrong=[0])
        page.reload()
        self.see("1 of 2 answered")
        self.see("2 of 6 answered")
        self.do_lesson("L19", RIGHT["L19"][1:])
        self.do_checkpoint(questions["Ben"][2:])
        for item in ("homework/item/C04", "challenge/hint", "homework/return"):
            page.click(item)
        self.hand_in("Ben")

        self.start("张三")
        self.do_lesson("L19", ["Both A and B"])
        for item in ("homework/item/C04", "challenge/deny", "dialog/confirm", "homework/return"):
            page.click(item)
        self.do_checkpoint(questions["张三"][:4], wrong=[1, 3])
        self.hand_in("张三")

        rows, report = self.gradebook("hand-ins")
        columns = ("L19", "L22", "C04", CHECKPOINT, "points", "max_points", "hints")
        self.assertEqual([row["note"] for row in rows.values()], [""] * 3)
        self.assertEqual({name: [int(row[column]) for column in columns] for name, row in rows.items()},
                         {"Anna": [2, 2, 1, 6, 11, 11, 0], "Ben": [1, 0, 0, 5, 6, 11, 1],
                          "张三": [0, 0, 0, 2, 2, 11, 0]})
        self.assertIn("6.5 (L19), step 3: 2 of 3 missed", report)
        self.assertIn("Most common mistake: Both A and B (2)", report)


if __name__ == "__main__":
    unittest.main()
