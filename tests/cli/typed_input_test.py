"""Input as teachers type it: lesson numbers in place of ids, and full-width punctuation in JSON."""

import os
import re
import subprocess
import unittest

from teaching_test import TeachingCase, read_json


def plan(*lessons):
    return {"lockstep_lecture": 2, "title": {"en": "Plan"}, "minutes": 30 * len(lessons),
            "parts": [{"lesson": lesson, "minutes": 30, "notes": {"en": "Notes"}} for lesson in lessons]}


class LessonNumbers(TeachingCase):
    def test_every_listed_number_names_its_lesson_and_is_saved_as_the_id(self):
        ids, numbers = zip(*re.findall(r"^(L\d\d)  (\d+\.\d+)  ", self.program.output("list"), re.MULTILINE))
        self.program.output(f"assignment {' '.join(numbers)} --title All --out all.json")
        self.assertEqual(read_json(self.home / "all.json")["items"], [{"lesson": one} for one in ids])

    def test_the_list_has_headings_only_on_a_terminal(self):
        screen, terminal = os.openpty()
        self.addCleanup(os.close, terminal)
        with open(screen) as lines, subprocess.Popen([self.program.binary, "list"], stdout=terminal,
                                                     env=self.program.environment):
            entries = self.program.output("list").splitlines(keepends=True)
            headings = [line.split()[0] for line in iter(lines.readline, entries[-1]) if line not in ("\n", *entries)]
        self.assertEqual(headings, ["Lessons", "Challenges", "Drills", "Code"])

    def test_a_file_takes_precedence(self):
        self.assertEqual(self.program.output("play 1.1 --brief"), self.program.output("play L01 --brief"))
        self.write("1.1", {"clients": [{"id": "Mira"}]})
        self.assertIn("Mira", self.program.output("play 1.1 --brief"))

    def test_a_plan_and_its_assignment(self):
        self.write("week.json", {"lockstep_assignment": 2, "id": "week", "title": {"en": "Week"},
                                 "items": [{"lesson": "1.1"}]})
        self.write("plan.json", {**plan("1.1"), "assignment": "week.json"})
        self.program.output("check plan.json")
        self.assertIn("1.1 (L01)", self.program.output("lecture plan.json"))
        self.program.output("assignment plan.json --out saved.json")
        self.assertEqual(read_json(self.home / "saved.json")["items"], [{"lesson": "L01"}])

    def test_prerequisites_and_reviews(self):
        lesson = {**read_json(self.home / "lessons/reviews/R03-nightly-report.json"), "id": "M01", "builds_on": ["1.1"]}
        lesson["review"]["lessons"] = ["1.1"]
        self.write("mine.json", lesson)
        self.program.output("check mine.json")
        self.program.output("assignment mine.json --title Week --out week.json")
        saved = read_json(self.home / "week.json")["items"][0]["own_lesson"]
        self.assertEqual((saved["builds_on"], saved["review"]["lessons"]), (["L01"], ["L01"]))
        self.write("mine.json", {**lesson, "builds_on": ["1.99"]})
        self.assertIn("there is no lesson 1.99", self.program.output("check mine.json", code=1))

    def test_drills(self):
        self.write("drill.json", {**read_json(next(self.home.glob("lessons/drills/D01-*"))), "lessons": ["1.1"]})
        self.program.output("check drill.json")

    def test_unknown_and_repeated_numbers(self):
        self.assertIn("1.99: there is no such lesson", self.complaint("play 1.99"))
        self.write("plan.json", plan("1.99"))
        self.assertIn('"1.99" names no single lesson', self.complaint("check plan.json"))
        self.write("plan.json", plan("L01", "1.1"))  # A lecture may use a lesson twice.
        self.assertIn("verified", self.program.output("check plan.json"))


class Punctuation(TeachingCase):
    def error(self, text, encoding="utf-8"):
        (self.home / "typed.json").write_text(text, encoding=encoding)
        return self.complaint("check typed.json")

    def test_the_character_and_its_replacement_are_named(self):
        for text, typed, meant in (
                ('{"a": 1，"b": 2}', "，", "(,)"), ('{"a": ["甲"、"乙"]}', "、", "(,)"), ('{"a"：1}', "：", ":"),
                ('｛"a": 1}', "｛", "{"), ('{"a": 1｝', "｝", "}"), ('{"a": 【1】}', "【", "["), ('{"a": ３}', "３", "3"),
                ('{"a": 1。5}', "。", "."), ('{“a”: 1}', "“", '"'), ('{"a”: "b"}', "”", '"'),
                ('{"a": "开场”，\n"b": 1}', "”", '"'), ('{"a": "开场”}', "”", '"')):
            with self.subTest(text):
                message = self.error(text)
                self.assertIn(f"line 1, column {text.index(typed) + 1}: invalid JSON: {typed} is a full-width", message)
                self.assertEqual(message.split()[-1], meant)

    def test_invisible_spaces(self):
        for space in "\u3000\u00a0\u200b":
            self.assertRegex(self.error('{\n' + space + '"a": 1}'), "line 2, column 1: .* space; delete it")

    def test_punctuation_in_a_string_is_not_blamed(self):
        for text in ('{"a": "“锁”，" "b": 1}', '{"a": "锁”，", b}', '{"a": "\\，"}', '{"a": "“锁', '{"a": "锁，'):
            self.assertNotIn("full-width", self.error(text))

    def test_the_encoding_comes_first(self):
        self.assertIn("not UTF-8", self.error('{"a": 1，"b": 2}', "gbk"))


if __name__ == "__main__":
    unittest.main()
