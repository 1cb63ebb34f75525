"""Does code reviews and mock interviews with drive scripts."""

import json
import sys
import unittest
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("compat", "support")]
from course_files import quote  # noqa: E402
from program import Program, read_json  # noqa: E402

LEGIBLE = [{"expect_legible": True}]


def keys(*names):
    return [{"key": name} for name in names]


def click(*items):
    return [{"click": item} for item in items]


def see(*texts):
    return [{"expect_on_screen": text} for text in texts]


def not_see(text):
    return [{"expect_not_on_screen": text}]


def write(text):
    return [{"frames": 2}, {"type": text}]


class WindowCase(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())
        self.program.environment.update(LP_NUM_THREADS="1")
        self.program.start_display()

    def drive(self, *parts, language="en"):
        """Returns the saved progress."""
        steps = [{"language": language}, {"open": "lessons/L18-gc-pause.json"}, *sum(parts, [])]
        (self.program.home / "script.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        self.program.output("drive script.json --progress learned.json")
        saved = self.program.home / "learned.json"
        return read_json(saved) if saved.exists() else {}


class Window(WindowCase):
    def test_only_first_answers_count(self):
        explanation = quote("R03/review/fixes/0/why")
        progress = self.drive(
            keys("/"), write("R03"), keys("enter"), see("jedis.del(KEY);"), not_see("The bug is"),
            keys("up", "up", "up", "up", "enter"), see("Correct", "The bug is on line 14."),
            not_see("review/fix/1"), keys("enter", "down"), see("owner.equals(jedis.get(KEY))"), not_see(explanation),
            keys("enter"), see("your choice", "review/back"), click("review/back"), see(explanation),
            keys("n", "0"), see("Correct", "This listing has no bug."),
            keys("backspace"), see("1 of 16 passed"), click("review/R03"), keys("0", "enter", "2"))
        right, wrong = ({"day": "2026-03-02", "right": value} for value in (True, False))
        self.assertEqual({"R03": {"line": right, "fix": wrong}, "R04": {"line": right}}, progress["reviews"])
        self.assertEqual({}, progress["lessons"])


class Everything(WindowCase):
    def test_presenting_asks_before_it_tells(self):
        explanation = quote("R03/review/why")
        progress = self.drive(
            [{"open": "lessons/reviews/R03-nightly-report.json"}], keys("f5"),
            see("class ReportJob {", "jedis.del(KEY);", "caption/option/4*Line 14"), LEGIBLE, keys("1"),
            keys("enter"), [{"wait_until": {"at": "/time_us", "min": 1, "frames": 300}}, {"frames": 10}],
            not_see(explanation), keys("enter"),
            see(explanation, "caption/option/4*✓", "caption/option/1*✗"),
            keys("enter"), see("Which change fixes it?"), not_see("redis.call"))
        self.assertNotIn("reviews", progress)

    def test_three_rounds_and_the_report(self):
        progress = self.drive(
            keys("i"), click("interview/mock"), keys("2", "enter"), see("Round 1 of 3", "I answered aloud"),
            not_see("Model answer"), write("*Four* kinds"), keys("enter"), write("in all"), keys("ctrl+enter"),
            see("Follow-up 1 of 5"), not_see("point/1"), write("ephemeral"), keys("ctrl+enter"),
            see("Follow-up 2 of 5"), click("mock/skip"),
            see("*Four* kinds", "in all", "ephemeral", "point/1"), not_see("Model answer"), LEGIBLE,
            keys("1", "2", "3", "enter"), see("*Four* kinds", "Model answer"), LEGIBLE,
            keys("n"), see("Round 2 of 3"), click("review/line/1"), keys("n"),
            see("Design problem", quote("7-design/cards/Q50/ask")), keys("enter"), click("mock/skip"),
            keys("1", "2", "3", "4", "enter"), see("You answered aloud."), keys("enter"),
            see("3 of 5 statements, self-assessed", "mock/lesson/1/L27"), LEGIBLE, [{"scroll": ["mock/close", -60]}],
            see("0 of 2 correct", "4 of 4 statements", "mock/lesson/2/*Lesson"), not_see("mock/lesson/3/*Lesson"),
            LEGIBLE, click("mock/lesson/1/L27"), see("lesson/next"), keys("i"), see("mock/lesson/1/L27"))
        self.assertEqual({"Q78": {"2026-03-02": "some"}, "Q50": {"2026-03-02": "all"}}, progress["cards"])
        self.assertEqual([False], [review["line"]["right"] for review in progress["reviews"].values()])

    def test_an_answer_wraps_and_can_be_edited_anywhere(self):
        long = "The session expires and its node is deleted. " * 5
        self.drive(
            keys("i"), click("interview/mock", "mock/start"), write("one"), keys("enter"), write("two"),
            keys("up"), write("!"), see("mock/answer*one!\ntwo"),
            keys("down", "home", "backspace"), see("mock/answer*one!two"),
            keys("end", "enter"), write("three"), keys("shift+home"), write(long), see("mock/answer*one!two\nThe"),
            LEGIBLE, keys("ctrl+home"), write("A"), click("mock/answer"), write("Z"),
            see("mock/answer*Aone!two\nThe", "mock/answer*Z"))

    def test_the_report_compares_with_earlier_interviews(self):
        def interview(*points):
            return keys("enter", "ctrl+enter") + click("mock/skip") + keys(*points, "shift+delete")

        self.drive(
            keys("i"), click("interview/mock"), interview("1"), see("Interview report"), not_see("Compared with"),
            keys("backspace"), interview("1", "2", "3"), see("Compared with earlier interviews", "20%", "60%"), LEGIBLE)

    def test_every_review_is_legible_on_its_page_and_presented(self):
        for language in "en", "zh":
            for path in sorted(self.program.data.glob("lessons/reviews/*.json")):
                with self.subTest(language=language, review=path.name):
                    has_fixes = "fixes" in read_json(path)["review"]
                    fixes = keys("enter") + LEGIBLE + keys("1") + click("review/back") + LEGIBLE if has_fixes else []
                    self.drive(
                        [{"open": str(path)}], LEGIBLE, keys("0"), fixes, click("review/watch"), [{"follow": True}],
                        keys("enter"), see("review/watch"),
                        [{"open": str(path)}], keys("f5"), LEGIBLE, language=language)

    def test_an_incident_as_the_last_round(self):
        self.drive(
            keys("i"), click("interview/mock", "mock/start", "mock/round", "mock/round"), see("Incident"),
            keys("1", "1", "n"), see("Questions  ·  no self-assessment", "of 2 correct"),
            keys("backspace"), see("mock/start"))

    def test_a_chapter_leads_to_its_reviews_and_back(self):
        link = "link/*" + quote("R08/title")
        self.drive(keys("y"), click("path/summary"), keys("end", "pageup"), click(link),
                   see("class PriceLock"), keys("escape"), not_see("class PriceLock"), see(link))


if __name__ == "__main__":
    unittest.main()
