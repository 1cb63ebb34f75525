"""Hand-ins and checkpoint attempts of every release keep their scores and papers when the course is edited."""

import json
import shutil
import unittest

import saved_19706c9a_test
import saved_28441a8c_test
import saved_aa98f138_test
import saved_cf05ed09_test
from edited_course import editing, edited_course, lesson_file
from program import SAVED_19706C9A, SAVED_28441A8C, SAVED_AA98F138, Program, read_json

REMOVED_LESSON = "L22"
REMOVED_CHALLENGE = "C01"
REMOVED_CHECKPOINT = "10-production"
ORIGINAL = {}  # what the program prints before the edits, by command
EDITED_ITEMS = "assignment L19 C04 checkpoint:6 --title Week"
PAPER = "checkpoint 6 --seed 7 --answers --format json"


def edit_assigned_content(data):
    """Adds to the edits of edited_course(), which removes steps of L19, reverses options and changes numbers."""
    lesson_file(data, REMOVED_LESSON).unlink()
    for file in data.glob("lessons/challenges/*.json"):
        with editing(file) as challenge:
            for client in challenge["scenario"]["clients"]:
                if "id" in client and set(challenge["scenario"]["faults"]) == {"pause"}:
                    client["id"] += "2"  # A move's name has its client's.
                    challenge["scenario"].setdefault("resource", {})["initial"] = 500
        if challenge["id"] == REMOVED_CHALLENGE:
            file.unlink()
    (data / f"lessons/checkpoints/{REMOVED_CHECKPOINT}.json").unlink()
    for file in data.glob("lessons/checkpoints/0*.json"):
        with editing(file) as checkpoint:
            checkpoint["questions"] = [one for one in checkpoint["questions"] if one["id"] != "stale-write"]


def setUpModule():
    with Program() as program:
        commands = (EDITED_ITEMS, PAPER, *(f"{PAPER} --edition {edition}" for edition in ("0.2.0", "0.3.0", "0.4.0")))
        ORIGINAL.update((command, program.output(command)) for command in commands)
    edit_assigned_content(unittest.enterModuleContext(edited_course()))


class Edits(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program(SAVED_28441A8C))

    def test_they_change_todays_paper_but_no_editions(self):
        def questions(printed):
            return [{**question, "run": None} for question in json.loads(printed)["questions"]]

        self.assertNotEqual(questions(ORIGINAL[PAPER]), questions(self.program.output(PAPER)))
        for command in (command for command in ORIGINAL if "--edition" in command):
            self.assertEqual(questions(ORIGINAL[command]), questions(self.program.output(command)), command)

    def test_an_editions_runs_remain_after_its_chapter_is_removed(self):
        printed = self.program.output(f"checkpoint {REMOVED_CHECKPOINT} --edition 0.4.0 --answers --format json")
        self.program.output(f"play {json.loads(printed)['questions'][0]['run']} --brief")

    def test_they_would_change_scores_if_an_assignment_did_not_keep_its_content(self):
        assignment = read_json(self.program.home / "homework-45/assignment.json")
        assignment["content"] = json.loads(self.program.output(EDITED_ITEMS))["content"]
        (self.program.home / "edited.json").write_text(json.dumps(assignment), encoding="utf-8")
        rows = saved_aa98f138_test.rows(self.program.output("gradebook edited.json homework-45/hand-ins --out -"))
        self.assertIn(("", ""), [(row["L19"], row["C04"]) for row in rows])

    def test_an_assignment_that_is_made_again_does_not_replace_the_one_that_students_have(self):
        for items in ("L19", "C04"):
            with self.subTest(items):
                file = self.program.home / f"{items}.json"
                command = f"assignment {items} --title Week --out {file.name}"
                self.program.output(command)
                with editing(file) as assignment:
                    assignment["content"][items] = json.loads(ORIGINAL[EDITED_ITEMS])["content"][items]
                handed_out = file.read_bytes()
                self.program.output(command, code=2)
                self.assertEqual(handed_out, file.read_bytes())


class Attempts(saved_19706c9a_test.WindowCase):
    def finish(self, progress, chapter):
        """Takes back the last answer of a finished attempt, and gives it again in the window."""
        attempt = progress["checkpoints"][chapter]
        unfinished = {name: member for name, member in attempt.items() if name != "best_percent"}
        unfinished.update(answers=attempt["answers"][:-1], correct=attempt["correct"] - 1)
        self.data.mkdir(parents=True, exist_ok=True)
        file = self.data / "progress.json"
        file.write_text(json.dumps({**progress, "checkpoints": {chapter: unfinished}}), encoding="utf-8")
        steps = [{"open": str(lesson_file(self.program.data, "L18"))}, {"key": "y"}, {"key": "k"},
                 {"type": str(attempt["answers"][-1])}, {"key": "enter"}]
        return self.program.drive_steps(steps, file)["checkpoints"][chapter]

    def test_an_attempt_of_each_release_is_finished_with_the_same_score(self):
        for release, file in (("0.2.0", SAVED_AA98F138 / "progress-complete.json"),
                              ("0.3.0", SAVED_19706C9A / "complete/progress.json"),
                              ("0.5.0", SAVED_28441A8C / "learner/progress.json")):
            with self.subTest(release):
                shutil.rmtree(self.data, ignore_errors=True)
                progress = read_json(file)
                saved = progress["checkpoints"]["06-fencing"]
                expected = {name: saved[name] for name in ("seed", "answers", "correct", "missed", "best_percent")}
                self.assert_kept(expected, self.finish(progress, "06-fencing"))


class Student(saved_28441a8c_test.Release28441a8c, saved_19706c9a_test.WindowCase):
    def test_a_removed_lesson_and_challenge_can_still_be_done(self):
        self.install("places/homework")
        steps = [{"open": str(self.data / "homework/homework-90-v2/assignment.json")},
                 *saved_aa98f138_test.click("homework/name"), {"type": "Eve Hart 1005"}, {"key": "enter"},
                 *saved_aa98f138_test.click(f"homework/item/{REMOVED_LESSON}", "lesson/next", "homework/return",
                                            f"homework/item/{REMOVED_CHALLENGE}", "challenge/hint", "homework/return")]
        work = self.data / "homework/homework-90-v2/19e5e4d5d1058fbf.json"
        before = read_json(work)["items"]
        (self.data / "progress.json").write_bytes((self.saved / "learner/progress.json").read_bytes())
        self.program.drive_steps(steps, self.data / "progress.json")
        self.assertEqual({**before, REMOVED_CHALLENGE: {"hints": 1}}, read_json(work)["items"])


def release_cases():
    """Each release's own tests of its hand-ins and papers, as classes of this module so that they get its course."""
    for release in (saved_aa98f138_test, saved_19706c9a_test, saved_cf05ed09_test, saved_28441a8c_test):
        case = type(release.__name__, (release.Commands,), {"__module__": __name__})
        names = [name for name in unittest.defaultTestLoader.getTestCaseNames(case)
                 if any(word in name for word in ("hand_ins", "homework", "gradebook", "checkpoints_seed"))]
        assert names, release.__name__
        yield from map(case, names)


def load_tests(_loader, tests, _pattern):
    tests.addTests(release_cases())
    return tests


if __name__ == "__main__":
    unittest.main()
