"""What the commands make of review files and of saved answers."""

import json
import sys
import unittest
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("compat", "support")]
from course_files import quote  # noqa: E402
from program import Program, read_json  # noqa: E402


def answer(day, right):
    return {"day": f"2026-03-{day:02}", "right": right}


class Files(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())

    def write(self, name, content):
        (self.program.home / name).write_text(json.dumps(content), encoding="utf-8")

    def test_the_reviews_pass_check_and_have_ids(self):
        self.assertIn("16 lessons, 0 failed", self.program.output("check lessons/reviews"))
        self.assertIn("R03  " + quote("R03/title"), self.program.output("list"))
        self.assertIn("which belongs to B", self.program.output("play r3 --variant as-written --brief"))

    def test_a_review_in_one_language(self):
        text = (self.program.data / "lessons/reviews/R03-nightly-report.json").read_bytes()
        for kept, dropped in (("zh", "en"), ("en", "zh")):
            lesson = json.loads(text, object_hook=lambda value: {key: value[key] for key in value if key != dropped})
            self.write("mine.json", {**lesson, "id": "M01"})
            self.program.output("check mine.json")
            lesson["review"]["why"][kept] += " `"
            self.write("mine.json", {**lesson, "id": "M01"})
            errors = self.program.run("check mine.json").stderr
            self.assertIn(f"/review/why/{kept}", errors)
            self.assertNotIn(f"/review/why/{dropped}", errors)

    def test_mistakes_are_reported_where_they_are(self):
        cases = [
            ("faulty_lines", [18], 2, "/review/faulty_lines/0: line 18 is listed twice or does not exist"),
            ("faulty_lines", None, 2, "/segments/0: the first segment runs the listing as written"),
            ("suspects", [7, 8], 2, "/review/suspects: exactly one of the suspects"),
            ("code", ["a\nb"], 2, "/review/code/0"),
            ("fixes", None, 2, '/review: a listing with "faulty_lines" needs "fixes"'),
            ("fixes/0/right", True, 2, "/review/fixes: a listing with"),
            ("fixes/0/edits", [{"line": 17, "remove": 2}], 2, "/review/fixes/0/edits/0: an edit must"),
            ("fixes/0/edits", [{"line": 3, "remove": 2}, {"line": 4, "remove": 1}], 2, "/review/fixes/0/edits/1"),
            ("lessons", ["L99"], 1, "/review/lessons"),
        ]
        for path, value, code, message in cases:
            with self.subTest(message):
                lesson = read_json(self.program.data / "lessons/reviews/R03-nightly-report.json")
                *parents, key = path.split("/")
                target = lesson["review"]
                for parent in parents:
                    target = target[int(parent) if parent.isdigit() else parent]
                target[key] = value
                if value is None:
                    del target[key]
                self.write("mine.json", lesson)
                result = self.program.run("check mine.json")
                self.assertIn("mine.json#" + message, result.stdout + result.stderr)
                self.assertEqual(code, result.returncode)

    def test_the_first_answer_survives_a_merge_in_either_order(self):
        one = {"R01": {"line": answer(1, True)}, "R03": {"line": answer(2, True), "fix": answer(2, True)},
               "R04": {"line": answer(5, False)}}
        other = {"R01": {"line": answer(2, False), "fix": answer(2, True)}, "R03": {"fix": answer(2, False)},
                 "R04": {"line": answer(6, True)}}
        merged = {"R01": {"line": answer(1, True), "fix": answer(2, True)},
                  "R03": {"line": answer(2, True), "fix": answer(2, False)}, "R04": {"line": answer(5, False)}}
        empty = {"lockstep_progress": 1, "lessons": {}, "challenges": {}, "cards": {}, "interview": {"version": 0}}
        saved = self.program.home / ".local/share/lockstep/progress.json"
        for order in (one, other), (other, one):
            saved.unlink(missing_ok=True)
            for reviews in order:
                self.write("in.json", {**empty, "reviews": reviews})
                self.program.output("progress --import in.json")
            self.assertEqual(merged, read_json(saved)["reviews"])
        self.assertIn("1 of 16 passed on the first attempt", self.program.output("progress"))


if __name__ == "__main__":
    unittest.main()
