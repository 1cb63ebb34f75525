"""Takes a checkpoint in the window, with the answers that the command line prints."""

import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sandbox"))
sys.path.append(str(Path(__file__).resolve().parents[2] / "support"))
from course_files import quote  # noqa: E402
from sandbox_test import SandboxCase, keys, not_see, read_json, see  # noqa: E402

CHAPTER = "06-fencing"
SEED = 7


def answer_steps(question):
    """Gives the right answer with the keyboard, and skips the run that plays to its verdict."""
    answer, options = question["answer"], [option["id"] for option in question["options"]]
    if question["kind"] == "number":
        return [{"type": str(answer)}, *keys("enter", "enter")]
    if question["kind"] == "order":
        return keys(*(str(options.index(option) + 1) for option in answer), "enter", "enter")
    return keys(str(options.index(answer) + 1), "enter")


class Checkpoint(SandboxCase):
    def setUp(self):
        super().setUp()
        self.questions = json.loads(
            self.program.output(f"checkpoint 6 --seed {SEED} --answers --format json --lang en"))["questions"]
        self.file = self.program.home / "progress.json"
        earlier = read_json(self.file)
        attempt = {"attempt": 1, "seed": SEED, "questions": 6, "answers": [], "correct": 0, "missed": [], "turn": 0,
                   "topics": [question["id"] for question in self.questions]}
        self.file.write_text(json.dumps({**earlier, "checkpoints": {CHAPTER: attempt}}), encoding="utf-8")

    def take(self, *parts):
        """Opens the checkpoint from the chapter in a new window. Returns what is saved about it."""
        start = [{"language": "en"}, {"open": "lessons/L18-gc-pause.json"}, *keys("y", "k")]
        script = {"version": 5, "steps": [*start, *(step for part in parts for step in part)]}
        (self.program.home / "take.json").write_text(json.dumps(script), encoding="utf-8")
        self.program.output("drive take.json --progress progress.json")
        return read_json(self.file)["checkpoints"][CHAPTER]

    def right(self, questions):
        return [step for question in questions for step in (*answer_steps(question), *see("Correct"), *keys("enter"))]

    def test_first_answers_count_across_a_restart_and_lead_to_weak_topics(self):
        wrong = [*keys("ctrl+enter"), {"click": "checkpoint/run"}, *see("deciding moment", "Answer: "), *keys("enter")]
        self.take(see("Question 1 of 6"), wrong, see("Question 2 of 6"), keys("ctrl+enter"))
        saved = self.take(see("Question 3 of 6"), self.right(self.questions[2:]),
                          see("4 of 6 correct", "Best score 4 of 6, and you need 5"),
                          see("checkpoint/lesson/" + self.questions[0]["lesson"]),
                          keys("enter"), not_see("4 of 6 correct"), see("lesson/next"))
        self.assertEqual((66, self.questions[0]["lesson"]), (saved["best_percent"], saved["missed"][0]))
        retry = self.take(see("Question 1 of 6"))
        self.assertNotEqual(SEED, retry["seed"])
        self.assertEqual((66, []), (retry["best_percent"], retry["answers"]))

    def test_right_answers_master_the_chapter_and_keep_earlier_progress(self):
        self.program.output("progress --import progress.json")
        before = read_json(self.program.home / ".local/share/lockstep/progress.json")
        saved = self.take(self.right(self.questions), see("6 of 6 correct", "Mastered"))
        self.assertEqual([question["answer"] for question in self.questions], saved["answers"])
        after = read_json(self.file)
        for member in ("lessons", "challenges", "cards", "interview"):
            self.assertEqual(before[member], after[member])
        self.assertRegex(self.program.output("progress --import progress.json"), f"Mastered +{CHAPTER}")

    def test_full_width_digits_are_a_number(self):
        index = [question["kind"] for question in self.questions].index("number")
        answer = self.questions[index]["answer"]
        typed = str(answer).translate(str.maketrans("0123456789", "０１２３４５６７８９"))
        saved = self.take(self.right(self.questions[:index]), [{"type": typed}], keys("enter", "enter"),
                          see("Correct"))
        self.assertEqual(answer, saved["answers"][index])

    def test_a_picture_names_its_fault(self):
        progress = read_json(self.file)
        progress["checkpoints"][CHAPTER]["topics"][0] = "claim-first"
        self.file.write_text(json.dumps(progress), encoding="utf-8")
        self.take(see(quote("06/questions/claim-first/label")))

    def test_draw_command_shows_each_question_and_its_run(self):
        self.program.output(f"draw checkpoint:6 --seed {SEED} --storyboard --out board")
        stops = read_json(self.program.home / "board/storyboard.json")["stops"]
        self.assertEqual([question["id"] + end for question in self.questions for end in ("", "-run")],
                         [stop["id"] for stop in stops])
        for stop in stops:
            self.assertTrue(stop["labels"] and (self.program.home / "board" / stop["image"]).is_file(), stop)
        for subject in ("checkpoint:11", "L18 --seed 1"):
            self.assertEqual(2, self.program.run(f"draw {subject} --storyboard --out board").returncode, subject)

    def test_command_prints_answers_only_on_request_and_rejects_unknown_chapters(self):
        for question in json.loads(self.program.output("checkpoint fencing --format json"))["questions"]:
            self.assertEqual({"id", "kind", "lesson", "setup", "ask", "options"}, set(question))
        self.assertNotIn("Answer:", self.program.output("checkpoint 6"))
        self.assertEqual(6, self.program.output("checkpoint 6 --answers").count("Answer:"))
        for arguments in ("checkpoint 11", "present checkpoint:11", "play checkpoint:6/1/7", "play checkpoint:6/x/1"):
            self.assertEqual(2, self.program.run(arguments).returncode, arguments)


if __name__ == "__main__":
    unittest.main()
