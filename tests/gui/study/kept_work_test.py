"""Work that must outlast another lesson, a second window, a changed plan and a lecture."""

import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sandbox"))
from sandbox_test import TIMEOUT_SECONDS, SandboxCase, keys, not_see, read_json, see  # noqa: E402

EMPTY = {"lockstep_progress": 1, "lessons": {}, "challenges": {}, "cards": {}, "interview": {"version": 0}}
TODAY = "2026-03-02"  # in drive scripts
HERD = [{"open": "lessons/L08-herd.json"}]
GC_PAUSE = [{"open": "lessons/L18-gc-pause.json"}]
HOME = keys("ctrl+h")


def press(*items):
    return [{"click": item} for item in items]


def until(item):
    return [{"wait_until": {"on_screen": item}}]


class KeptWorkCase(SandboxCase):
    def setUp(self):
        super().setUp()
        self.progress = self.program.home / "own.json"

    def save(self, **members):
        self.progress.write_text(json.dumps({**EMPTY, **members}), encoding="utf-8")

    def drive(self, *parts):
        steps = [{"language": "en"}, *(step for part in parts for step in part)]
        return self.program.drive_steps(steps, self.progress.name)


class Predictions(KeptWorkCase):
    """In L08, all seven waiters are notified, which is option 1."""

    ASKED = HERD + keys("enter") + until("lesson/option/1")

    def test_an_answer_waits_for_its_verdict_while_another_lesson_is_open(self):
        saved = self.drive(self.ASKED, press("lesson/option/1"), GC_PAUSE, HERD, keys("enter"),
                           until("lesson/verdict"), see("Correct"))
        self.assertEqual(saved["lessons"]["L08"]["answers"], {"watch-first-node": True})

    def test_the_class_does_not_answer_for_the_teacher(self):
        self.drive(self.ASKED, keys("f5"), press("caption/option/1"), keys("escape"), GC_PAUSE, HERD, keys("enter"),
                   see("Choose an answer first"))


class Plan(KeptWorkCase):
    PAGE = HOME + press("home/plan")

    def test_a_click_changes_the_plan_that_another_window_has_saved(self):
        self.save(interview={"version": 1, "day": "2026-03-09"})
        steps = [{"language": "en"}, *self.PAGE, {"where": "interview/later"}, {"picture": "pause"},
                 *press("interview/minutes/30")]
        script = {"version": 5, "steps": self.program.with_pauses(steps)}
        (self.program.home / "plan.json").write_text(json.dumps(script), encoding="utf-8")
        window = self.program.start(f"drive plan.json --progress {self.progress}")
        self.assertTrue(window.stdout.readline())
        self.save(interview={"version": 3, "day": "2026-03-11", "minutes": 45})
        self.program.end_pause()
        self.assertEqual(window.wait(TIMEOUT_SECONDS), 0)
        self.assertEqual(read_json(self.progress)["interview"], {"version": 4, "day": "2026-03-11", "minutes": 30})

    def test_a_finished_day_stays_finished_when_the_date_changes(self):
        # With two days left, today has only two lessons and cards. With a week, it would have more lessons.
        lesson = {"parts": 0, "turn": 1, "finished": TODAY, "ended": [TODAY]}
        self.save(interview={"version": 1, "day": "2026-03-04", "minutes": 30}, lessons={"L52": lesson, "L18": lesson},
                  cards={f"Q{number:02}": {TODAY: "all"} for number in range(1, 101)})
        self.drive(self.PAGE, see("You are done for today"), press("interview/later") * 5,
                   see("You are done for today"), not_see("interview/start"))


class Lecture(KeptWorkCase):
    BEGUN = HOME + press("home/quick-path", "path/L03") + keys("enter") + [{"frames": 900}] + HOME
    LECTURE = press("home/teach", "teach/lecture-45") + keys("g", "left")

    def test_the_last_slide_does_not_move_the_teacher_along_the_path(self):
        before = self.drive(self.BEGUN)
        after = self.drive(HOME, self.LECTURE, keys("end", "right", "end", "enter", "escape"), HOME)
        self.assertEqual(after, before)

    def test_continue_returns_to_the_teachers_own_step(self):
        self.drive(self.BEGUN, see("Step 2"), self.LECTURE, keys("home", "down", "down", "right", "home"),
                   keys(*["down"] * 5, "enter"), see("step 6 of"), keys("escape"), HOME, press("home/continue"),
                   see("step 2 of"))


if __name__ == "__main__":
    unittest.main()
