"""Labels, titles and notes can be plain strings, or have only one language."""

import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "compat"))
from program import Program, json_lines  # noqa: E402


class PlainText(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())

    def write(self, content):
        (self.program.home / "own.json").write_text(json.dumps(content), encoding="utf-8")

    def test_a_label_stands_for_both_languages(self):
        for label, shown in ("seats", "seats"), ({"en": "seats"}, "seats"), ({"zh": "座位"}, "座位"):
            self.write({"resource": {"label": label}, "clients": [{"id": "A"}]})
            header = json_lines(self.program.output("play own.json --format json"))[0]
            self.assertEqual(header["scenario"]["resource"]["label"], {"en": shown, "zh": shown})

    def test_a_claim_can_have_a_plain_text(self):
        claim = {"id": "idle", "text": "Nobody works", "when": "always", "at": "/facts/workers", "max": 0}
        self.write({"clients": [{"id": "A"}], "claims": [claim]})
        self.assertIn("Nobody works", self.program.output("check own.json --lang zh", code=1))

    def test_a_label_without_text_is_refused_at_its_place(self):
        for label in "", {}, 7, {"en": 7}, {"de": "Plätze"}:
            self.write({"resource": {"label": label}, "clients": [{"id": "A"}]})
            result = self.program.run("play own.json")
            self.assertEqual(result.returncode, 2, label)
            self.assertIn("#/resource/label", result.stderr)

    def test_a_lecture_plan_can_have_plain_texts(self):
        part = {"title": "Welcome", "text": "Why locks?", "minutes": 5, "notes": "Greet the class"}
        lesson = {"lesson": "L03", "minutes": 10, "notes": {"en": "Go slowly"}}
        self.write({"lockstep_lecture": 1, "title": "Week one", "minutes": 15, "parts": [part, lesson]})
        self.program.output("check own.json")


if __name__ == "__main__":
    unittest.main()
