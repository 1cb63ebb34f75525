"""Every presented question numbers its options alike in the vote, on the handout and on the answer sheet.

voting_test.py compares the vote on phones with its CSV, and tests/cli/handout_test.py a handout with its slide.
"""

import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

from hosted_vote import HostedVote

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from sampling import sample  # noqa: E402

NEXT = {"key": "right"}  # also opens and closes the vote on each question
PRESSES = 96  # to get through the longest lesson, in which Next also plays options and moves sliders
PAGE_HEADING = re.compile(r"(?:Prediction|Question) \d+ of \d+\n(.*?)\nReason", re.S)


def squeezed(text):
    """Without the spaces and hyphens that line breaks change."""
    return re.sub(r"[\s‐-]", "", text)


class OptionNumbers(unittest.TestCase):
    def setUp(self):
        self.room = self.enterContext(HostedVote())

    def printed(self, arguments):
        self.room.output(f"draw {arguments} --handout --out paper.pdf")
        return subprocess.check_output(["pdftotext", "-raw", self.room.home / "paper.pdf", "-"], encoding="utf-8")

    def present(self, steps):
        """Returns the logged questions and the numbers of their answers."""
        script = {"version": 5, "steps": [{"language": "en"}, {"interactive": 5}, {"vote": "votes.jsonl"}, *steps]}
        (self.room.home / "vote.json").write_text(json.dumps(script), encoding="utf-8")
        self.room.environment["LP_NUM_THREADS"] = "1"
        self.room.start_display()
        host = self.room.start("drive vote.json")
        self.assertEqual(0, host.wait())
        log = [json.loads(line) for line in (self.room.home / "votes.jsonl").read_text(encoding="utf-8").splitlines()]
        return ([record for record in log if record.get("kind") == "question"],
                [record["option"] for record in log if record.get("kind") == "answer"])

    def compare_with_paper(self, names, steps):
        questions, answers = self.present(steps)
        pages = PAGE_HEADING.findall(self.printed(names))
        self.assertTrue(pages)
        self.assertEqual((len(pages), len(pages)), (len(questions), len(answers)))
        sheet = squeezed(self.printed(f"{names} --answer-sheet"))
        for page, question, answer in zip(pages, questions, answers):
            options = [squeezed(f"({number}) {text}") for number, text in enumerate(question["options"], 1)]
            self.assertTrue(squeezed(page).endswith("".join(options)), (page, question))
            self.assertIn(options[answer - 1], sheet, question)
            sheet = sheet.partition(options[answer - 1])[2]

    def test_lessons_and_reviews(self):
        home = self.room.home
        lessons, reviews = (sorted(map(str, home.glob(f"lessons/{name}*.json"))) for name in ("L", "reviews/R"))
        files = sample(lessons, 10) + sample(reviews, 2)
        steps = [step for file in files for step in ({"present": [file]}, *[NEXT] * PRESSES)]
        self.compare_with_paper(" ".join(files), steps)

    def test_checkpoint(self):
        self.compare_with_paper("checkpoint:6", [
            {"present": ["checkpoint:6"]}, {"expect_on_screen": "Question 1 of 6"},
            {"expect_not_on_screen": "step 1 of 1"}, *[NEXT] * 48, {"expect_on_screen": "Question 6 of 6"}])


if __name__ == "__main__":
    unittest.main()
