"""A student with only a phone: a hosted lockstep.html at 390x664, used by touch, with a reload in each journey."""

import csv
import io
import json
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from browser import PAGE, ROOT, LockstepPage, wait_for
from offline_test import PROGRESS, Host

sys.path[:0] = [str(ROOT / "tests/compat"), str(ROOT / "tests/support")]
from course_files import quote  # noqa: E402
from program import Program  # noqa: E402

RATIO = 2  # of the canvas, on a screen with three pixels for each CSS pixel


class PhoneCase(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = folder / "site"
        self.site.mkdir()
        shutil.copy(PAGE, self.site)
        self.host = Host(self.site)
        self.addCleanup(self.host.stop)
        self.url = f"{self.host.url}/lockstep.html"
        self.page = LockstepPage(folder)
        self.addCleanup(self.page.close)
        self.page.resize(390, 664, ratio=3, touch=True)
        self.page.send("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])

    def items(self):
        """Those on the screen, which must be legible."""
        self.page.settle()
        screen = json.loads(self.page.evaluate("app.screen()"))
        self.assertEqual(screen["illegible"], "")
        self.assertEqual([line["text"] for line in screen["lines"] if line["px"] < 14 * RATIO], [])
        return {name: item for name, item in screen["items"].items() if item["height"] > 14 * RATIO}

    def find(self, prefix):
        """Swipes down the page, and then up, to an enabled item."""
        for distance in [-250] * 10 + [250] * 10:
            for name, item in self.items().items():
                if name.startswith(prefix) and item["enabled"]:
                    return name
            self.page.swipe({"x": 6, "y": 320 if distance < 0 else 200}, 0, distance)
        self.fail(f"{prefix} cannot be reached: {list(self.items())}")

    def tap(self, *prefixes):
        for prefix in prefixes:
            self.page.tap(self.find(prefix))

    def type(self, text):
        self.page.send("Input.insertText", text=text)

    def go_on(self, until):
        """Takes each turn and answers each question of the open lesson. Returns how many it has answered."""
        answered = 0
        for _ in range(60):
            items = self.items()
            if any(self.page.shows(one) for one in until):
                return answered
            if "lesson/outcome" in items or self.page.shows("your choice"):
                # After a mistake, the lesson waits for another option.
                self.page.tap("lesson/next" if "lesson/next" in items else "turn/2")
                continue
            asks = items.get("lesson/option/1", {}).get("enabled")
            if asks:
                answered += 1
                self.page.tap("lesson/option/1")
                if not self.page.shows("Submit answer"):
                    continue
            self.page.tap("turn/1" if "turn/1" in items and not asks else "lesson/next")
        self.fail(f"the lesson did not reach {until}")

    def answer_checkpoint_question(self):
        if self.page.shows("checkpoint/number"):
            self.tap("checkpoint/number")
            self.type("1")
        else:
            self.tap("checkpoint/option/")
        if self.page.shows("checkpoint/submit*Submit"):
            self.tap("checkpoint/submit")
        self.page.wait("app.shows('lesson/verdict')")


class Course(PhoneCase):
    def test_the_path_leaves_a_lessons_room_to_its_text(self):
        self.page.load("page=overview&item=00-quick-path&lang=en", self.url)
        self.tap("path/continue")
        self.assertIn("chapter/back", self.items())
        self.go_on(until=[quote("L03/steps/watch-chain/turn/act/0/label")])
        self.assertLess(self.items()["chapter/back"]["y"], 44 * RATIO)  # in the toolbar
        lines = json.loads(self.page.evaluate("app.screen()"))["lines"]
        whole = " ".join(line["text"].strip() for line in lines if line["whole"])
        self.assertIn(quote("L03/steps/watch-chain/turn/prompt"), whole)

    def test_a_lesson_from_the_contents(self):
        self.page.load("lesson=L03&lang=zh", self.url)
        self.tap("top/course")
        self.assertNotIn("lesson/next", self.items())
        self.tap("fold/06-fencing", "course/L18")
        self.assertNotIn("fold/06-fencing", self.items())
        answered = self.go_on(until=["slider/1"])
        before = self.items()["slider/1"], self.page.evaluate("app.moments()")
        self.page.reload()
        self.assertEqual((self.items()["slider/1"], self.page.evaluate("app.moments()")), before)
        setting = quote("L18/steps/pause-length/turn/vary/sliders/0/label", "zh") + "：3"
        self.assertTrue(self.page.shows(setting))
        self.page.swipe(self.page.position("slider/1"), 150, 0)
        self.assertFalse(self.page.shows(setting))
        self.assertEqual(answered + self.go_on(until=["comparison/left"]), 4)
        self.tap("lesson/go-on")
        self.assertIn("comparison/right", self.items())

    def test_a_figures_link_plays_on_without_scrolling(self):
        self.page.load("lesson=L42&step=6&at=write-rejected&lang=en", self.url)
        self.assertIn("free/continue", self.items())
        self.page.load("lesson=L18&variant=no-check&step=5&at=b-acquires&lang=zh", self.url)
        self.assertIn("free/continue", self.items())
        self.tap("lesson/sandbox")
        self.assertIn("free/break", self.items())

    def test_a_checkpoint(self):
        # The clock seeds the questions.
        self.page.send("Page.addScriptToEvaluateOnNewDocument", source="Date.now = () => 1772409600000")
        self.page.load("page=checkpoint&item=02-zookeeper-basics&lang=en", self.url)
        for number in range(1, 7):
            if number == 4:
                self.page.reload()
            self.assertTrue(self.page.shows(f"Question {number} of 6"))
            self.answer_checkpoint_question()
            if self.page.shows("page/back"):  # A miss opens the run that explains it.
                self.tap("page/back")
            self.tap("checkpoint/next")
        self.assertTrue(self.page.shows(" of 6 "))
        self.find("checkpoint/retry")

    def test_a_review_and_a_card(self):
        self.page.load("page=reviews&item=R03&lang=en", self.url)
        self.tap("review/line/14", "review/mark")
        self.page.reload()
        self.tap("review/fix/1")
        self.assertIn("client/A", self.items())

        self.page.follow("page=interview")
        self.tap("interview/more", "card/open", "point/1", "card/next")
        self.page.reload()
        progress = json.loads(self.page.evaluate("localStorage[arguments[0]]", PROGRESS))
        self.assertEqual(len(progress["cards"]), 1)
        self.assertIn("card/open", self.items())


class SameLayout(PhoneCase):
    SAMPLES = {"lesson=L18": ("L18-gc-pause", ["lesson/next", "lesson/back", "tab/more", "client/A", "resource/db"]),
               "lesson=C04": ("challenges/C04", ["move/0", "move/3", "challenge/deny", "challenge/hint"]),
               "page=reviews&item=R03": ("reviews/R03", ["review/line/1", "review/no-bug", "review/mark"])}

    def setUp(self):
        super().setUp()
        self.page.stop_painting()
        (self.site / "book").mkdir()
        shutil.copy(ROOT / "assets/book/book.css", self.site / "book")

    def load(self, fragment):
        self.page.load(fragment, self.url)
        self.page.wait("document.body.classList.contains('offering')")

    def test_below_the_books_bar_things_are_where_the_window_has_them(self):
        self.page.resize(390, 664)
        program = self.enterContext(Program())
        program.start_display()
        for fragment, (name, ids) in self.SAMPLES.items():
            (file,) = (ROOT / "lessons").glob(name + "*.json")
            steps = [{"size": [390, 620]}, {"language": "en"}, {"open": str(file)}, {"frames": 3},
                     *({"where": item} for item in ["top/course", *ids])]
            (program.home / "where.json").write_text(json.dumps({"version": 5, "steps": steps}))
            (_, left, top), *rows = (line.split() for line in program.output("drive where.json").splitlines())
            self.load(fragment + "&lang=en")
            self.page.items()
            self.page.settle()
            items = json.loads(self.page.evaluate("app.screen()"))["items"]
            self.assertEqual(len(rows), len(ids))
            for item, x, y in rows:
                for axis, distance in (("x", int(x) - int(left)), ("y", int(y) - int(top))):
                    self.assertAlmostEqual(items[item][axis] - items["top/course"][axis], distance, delta=2, msg=item)

    def test_homework_needs_no_scrolling_below_the_books_bar(self):
        self.load("homework=homework-45&lang=en")
        self.tap("homework/name")
        self.type("Bo")
        self.tap("homework/start", "homework/item/L19")
        self.assertEqual(self.go_on(until=["comparison/left", "Scroll down"]), 2)
        self.assertGreaterEqual(self.items()["lesson/go-on"]["height"], 44 * RATIO)


class HomeworkLink(PhoneCase):
    def setUp(self):
        super().setUp()
        self.teacher = self.enterContext(Program())
        self.file = self.site / "week&3.json"
        self.link = self.teacher.output(
            f"assignment L08 checkpoint:3 --title Herd --out {self.file} --site {self.url}").strip()

    def test_from_the_link_to_the_gradebook(self):
        page = self.page
        page.load(self.link.partition("#")[2] + "&lang=en", self.url)
        page.wait("app.shows('homework/name')")
        self.tap("homework/name")
        self.type("Anna")
        self.tap("homework/start", "homework/item/L08")
        answered = self.go_on(until=["lesson/verdict"])
        page.reload()
        answered += self.go_on(until=["comparison/left"])
        self.assertEqual(answered, 2)

        self.host.stop()
        page.follow(self.link.partition("#")[2])  # The student taps the link again, without a network.
        page.wait("app.shows('homework/student/1') || app.shows('homework/hand-in')")
        if page.shows("homework/student/1"):
            self.tap("homework/student/1")
        self.assertTrue(page.shows("of 2 points"))
        self.tap("homework/item/checkpoint")
        self.answer_checkpoint_question()
        self.tap("homework/return", "homework/hand-in")
        (self.teacher.home / "in").mkdir()
        (self.teacher.home / "in/anna.json").write_bytes(page.take_download("hand-in-*.json"))
        self.teacher.output(f"gradebook {self.file} in --out marks.csv")
        (row,) = csv.DictReader(io.StringIO((self.teacher.home / "marks.csv").read_text(encoding="utf-8-sig")))
        self.assertEqual((row["student"], row["max_points"], row["unattempted"], row["note"]), ("Anna", "8", "5", ""))

    def test_a_built_in_assignment_needs_no_file_and_has_pictures(self):
        self.page.load("homework=homework-45&lang=en")
        self.tap("homework/name")
        self.type("Bo")
        self.tap("homework/start", "homework/item/L19")
        self.assertEqual(self.go_on(until=["comparison/left"]), 2)
        self.items()

    def test_a_bad_link_says_why_and_opens_nothing(self):
        assignment = json.loads(self.file.read_text(encoding="utf-8"))
        (self.site / "bad.json").write_text(json.dumps({**assignment, "items": [{"lesson": "L99"}]}))
        (self.site / "page.json").write_text("<html>Sign in</html>")
        shutil.copy(ROOT / "lessons/L08-herd.json", self.site / "lesson.json")
        self.page.load("lang=en", self.url)
        for name, reason in (("bad.json", "L99"), ("page.json", "JSON"), ("lesson.json", "assignment"),
                             ("gone.json", "404"), ("homework-7", "no built-in assignment"),
                             ("//127.0.0.1:1/week.json", "same website"), ("../lectures/homework-45", "no built-in")):
            self.page.follow(f"homework={name}")
            wait_for(lambda: name in self.page.banner(), name)
            self.assertIn(reason, self.page.banner())
            self.assertFalse(self.page.shows("homework/name"))


if __name__ == "__main__":
    unittest.main()
