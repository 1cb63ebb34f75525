"""The lessons of release 19706c9a keep their stops, presses, options and right answers.

saved-19706c9a/README.md describes stops.json and questions.json.
"""

import sys
import unittest
from itertools import islice

from program import HERE, SAVED_19706C9A, Program, read_json

sys.path.append(str(HERE.parent / "returning"))
from desktop import Desktop  # noqa: E402

COMPARISON = "(comparison)"
PRESSES_MAX = 8
ENTER = {"key": "enter"}


def lesson_file(program, lesson):
    file, = program.data.glob(f"lessons/{lesson}-*.json")
    return file


def stop_id(place):
    """Names the stop of a place in resume.json."""
    if place.get("comparison"):
        return COMPARISON
    return f"(verdict) {place['verdict']['id']}" if "verdict" in place else place["step"]["id"]


class Learner(Desktop):
    def __init__(self):
        super().__init__("1024x600")

    def press(self, *chords):
        """Splits at spaces, so that look() can send a key and its own request together."""
        super().press(*" ".join(chords).split())

    def start_lessons(self):
        self.launch("open L01 --lang en")
        self.press("bracketleft", "bracketleft")  # At the lowest speed, no motion ends before Shift+F12 stops it.

    def stop(self):
        return stop_id(read_json(self.home / ".local/share/lockstep/resume.json")["screen"]["place"])

    def stops(self, lesson):
        """Yields each stop's id, with the presses that lead to it. A press during a motion skips the rest of it."""
        self.press("ctrl+f")
        self.see("search/field")
        self.type(lesson)
        self.click(f"found/{lesson}")
        screen, presses, last = self.freeze(), 0, None
        while presses < PRESSES_MAX:
            if not screen.playing and self.stop() != last:
                last = self.stop()
                yield last, presses
                presses = 0
            if last == COMPARISON or (not screen.playing and "lesson/go-on" in screen.items):
                return
            screen, presses = self.look("Enter shift+F12"), presses + 1


def drive_lesson(program, lesson, stops, answers):
    """Yields the steps that pass these stops. `answers` maps stop ids to option numbers."""
    yield {"open": str(lesson_file(program, lesson))}
    for stop in stops:
        for _ in range(stop["presses"]):
            yield from ({"expect_not_on_screen": "comparison/left"}, ENTER)
        yield from ({"expect_on_screen": item} for item in stop["items"])
        if stop["id"] in answers:
            yield {"click": f"lesson/option/{answers[stop['id']]}"}


class PinnedLessons(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.stops = read_json(SAVED_19706C9A / "stops.json")
        self.questions = read_json(SAVED_19706C9A / "questions.json")

    def drive(self, answers):
        """Takes every lesson in a version 3 script. Returns the progress of each."""
        program = self.enterContext(Program())
        program.start_blank_display()
        steps = [step for lesson, stops in self.stops.items()
                 for step in drive_lesson(program, lesson, stops, answers.get(lesson, {}))]
        return program.drive_steps([{"language": "en"}, *steps], "learned.json")["lessons"]


class Window(PinnedLessons):
    def test_enter_alone_passes_the_same_stops_with_the_same_presses(self):
        learner = self.enterContext(Learner())
        learner.start_lessons()
        for lesson, stops in self.stops.items():
            with self.subTest(lesson):
                self.assertEqual([(stop["id"], stop["presses"]) for stop in stops],
                                 list(islice(learner.stops(lesson), len(stops) + 1)))


class Script(PinnedLessons):
    def test_enter_alone_needs_the_same_presses(self):
        learned = self.drive({})
        for lesson, stops in self.stops.items():
            steps = {stop["id"] for stop in stops if not stop["id"].startswith("(")}
            self.assertLessEqual(steps, set(learned[lesson]["studied"]), lesson)


class Questions(PinnedLessons):
    def test_options_keep_their_order(self):
        program = self.enterContext(Program())
        for lesson, questions in self.questions.items():
            steps = {step["id"]: step for step in read_json(lesson_file(program, lesson))["steps"]}
            for name, question in questions.items():
                with self.subTest(f"{lesson} {name}"):
                    options = steps[steps[name].get("repeat_question", name)]["predict"]["options"]
                    self.assertEqual(question["options"], [option["value"] for option in options])

    def test_the_same_answers_pass_every_lesson(self):
        learned = self.drive({lesson: {name: question["right"] for name, question in questions.items()}
                              for lesson, questions in self.questions.items()})
        for lesson, questions in self.questions.items():
            with self.subTest(lesson):
                self.assertEqual({question["id"]: True for question in questions.values()}, learned[lesson]["answers"])
                self.assertIn("finished", learned[lesson])


if __name__ == "__main__":
    unittest.main()
