"""What learners and teachers saved with release 28441a8c opens whole, with the same marks, scores, notes and votes.

These tests compare stored values instead of screens. saved-28441a8c/README.md says how each file was made.
"""

import json
import re
import shutil
import unittest

from program import SAVED_28441A8C, read_json
from saved_19706c9a_test import LectureCase, Release19706c9a, WindowCase, at_remaining_sliders
from saved_aa98f138_test import rows

PLACES = ("lesson", "outcome", "comparison", "play-on", "checkpoint", "challenge", "review", "drill",
          "study-plan", "cards", "mock-interview", "chapter", "sandbox", "homework", "homework-checkpoint")
# These members arrange options on the screen, or time a run.
PLACE_POSITIONS = {"in_script", "option_seed", "side", "time_us"}
NEXT = "PageDown"
PRESSES_MAX = 200


def without_positions(value):
    """A saved value without its format's version, and without the members that change when a lesson is renumbered."""
    if isinstance(value, list):
        return [without_positions(element) for element in value]
    if not isinstance(value, dict):
        return value
    left_out = PLACE_POSITIONS | {name for name in value if name.startswith("lockstep_")}
    if "studied" in value:  # a lesson in progress.json
        left_out |= {"turn"}
    return {name: without_positions(member) for name, member in value.items() if name not in left_out}


class Release28441a8c(Release19706c9a):
    saved = SAVED_28441A8C

    def comparable(self, saved):
        return super().comparable(without_positions(saved))


class Commands(Release28441a8c):
    def test_progress_keeps_its_marks(self):
        self.assert_progress_keeps_its_marks("learner", "candidate")

    def test_hand_ins_keep_their_scores(self):
        for folder in ("teacher", "homework-45", "homework-90", "own-homework"):
            with self.subTest(folder):
                self.assert_same_table(f"{folder}/gradebook.csv",
                                       f"gradebook {folder}/assignment.json {folder}/hand-ins --out -")

    def test_hand_ins_keep_their_scores_if_the_teacher_names_the_built_in_lecture(self):
        for minutes in (45, 90):
            with self.subTest(minutes):
                self.assert_same_table(f"homework-{minutes}/gradebook.csv",
                                       f"gradebook lecture-{minutes} homework-{minutes}/hand-ins --out -")

    def test_unfinished_homework_keeps_its_scores(self):
        for place, assignment in (("homework", "homework-90-v2"), ("homework-checkpoint", "homework-45-v2")):
            with self.subTest(place):
                folder = f"places/{place}/homework/{assignment}"
                self.assert_same_table(f"places/{place}/gradebook.csv",
                                       f"gradebook {folder}/assignment.json {folder} --out -")

    def test_a_gradebooks_command_prints_that_students_paper(self):
        papers = read_json(self.saved / "papers.json")
        cited = {row["checkpoint_command"] for file in self.saved.rglob("gradebook.csv")
                 for row in rows(self.saved_text(file))}
        self.assertLessEqual(cited, set(papers))
        for command, expected in papers.items():
            with self.subTest(command):
                self.assert_kept(expected, self.paper(command.removeprefix("lockstep ")))

    def test_a_teachers_files_pass_their_checks(self):
        self.program.output("check lesson.json drill.json teacher/lecture.json plan/by-number.json plan/by-id.json "
                            "own-homework/assignment.json")

    def test_a_plan_keeps_its_notes(self):
        for name in ("teacher/lecture.json", "plan/by-number.json"):
            with self.subTest(name):
                self.assert_plan_keeps_its_notes(name)

    def test_a_plans_step_numbers_name_the_same_steps(self):
        self.assertEqual(self.program.output("lecture plan/by-id.json"),
                         self.program.output("lecture plan/by-number.json"))

    def test_a_plans_question_numbers_name_the_same_checkpoint_questions(self):
        paper = self.paper("checkpoint 06-fencing --seed 7 --edition 0.4.0")
        parts = self.program.output("lecture plan/by-number.json").split("\n\n")
        checkpoint, = (part for part in read_json(self.saved / "plan/by-number.json")["parts"] if "checkpoint" in part)
        for step in checkpoint["steps"]:
            part, = (part for part in parts if step["notes"]["en"] in part)
            setup = paper[step["step"] - 1]["setup"]
            self.assertIn(re.sub("[`*]", "", setup), part)  # The notes are plain text.

    def test_sandbox_file_keeps_its_settings(self):
        scenario = {**read_json(self.saved / "sandbox.json"), "time_max_ms": 20000}  # The whole run is 10 MB.
        (self.program.home / "short.json").write_text(json.dumps(scenario), encoding="utf-8")
        self.assert_kept(scenario, self.play("short.json")[0]["scenario"])

    def test_trace_keeps_every_event_and_member(self):
        saved = self.saved_trace("trace.jsonl")
        del saved[0]["version"]
        self.assert_kept(saved, self.play("trace.jsonl"))


class Window(Release28441a8c, WindowCase):
    def assert_reopens(self, folder, edit=None):
        """resume.json is deleted while the window is open, so it then has only what the window has restored."""
        saved = self.install(folder, edit)
        self.user.launch("open")
        try:
            notice = self.user.look().notice
            (self.data / "resume.json").unlink()
        finally:
            self.user.process.terminate()  # Closing the window would ask about an unsaved scenario.
            self.user.ended()
        self.assertEqual("", notice)
        for file, content in saved.items():
            self.assert_work_kept(file.name, content, read_json(file))

    def test_each_activity_opens_where_it_was_left(self):
        shutil.copy(self.saved / "lesson.json", self.user.home)
        for name in (*PLACES, "own-lesson"):
            with self.subTest(name):
                self.assert_reopens(f"places/{name}")

    def test_sliders_keep_their_values(self):
        self.assert_reopens("places/slider", at_remaining_sliders)

    def test_a_removed_step_leads_to_the_nearest_one(self):
        self.assert_removed_slider_step_leads_to_the_nearest()

    def test_a_learner_and_a_candidate_keep_their_work(self):
        for folder in ("learner", "candidate"):
            with self.subTest(folder):
                self.assert_reopens(folder)

    def test_an_unfinished_checkpoint_keeps_its_questions_and_typed_answer(self):
        self.install("places/checkpoint")
        self.user.launch("open")
        self.user.look()
        self.user.press("Enter")
        self.user.look()
        attempt = read_json(self.data / "progress.json")["checkpoints"]["06-fencing"]
        answers = [["B"], ["B", "A"], 85, None, 180, 195]
        self.assert_kept({"answers": answers, "correct": 4, "best_percent": 66}, attempt)

    def test_settings_are_kept(self):
        shutil.copy(self.saved / "lesson.json", self.user.home)
        file = self.user.home / ".config/lockstep/window.json"
        file.parent.mkdir(parents=True)
        file.write_text(self.saved_text("window.json").replace("$HOME", str(self.user.home)), encoding="utf-8")
        saved = {name: read_json(file)[name] for name in ("theme", "font_px", "file", "recent")}
        self.user.environment["LANG"] = "en_US.UTF-8"
        self.user.launch("open")
        self.user.look()
        file.unlink()
        self.user.press("l")  # This switches from the saved Chinese, so the window saves all its settings again.
        self.user.look()
        self.assert_kept({**saved, "language": "en"}, read_json(file))


class Exercise(Release28441a8c, WindowCase):
    def test_it_opens_with_its_report(self):
        """The window keeps a report's saved form even if it cannot read it, so this looks for the failed case."""
        self.program.output("grade --init python --out lockstep-exercise")
        self.assert_restored("places/exercise", "grade/trace/hand-off", scroll=True)

    def test_a_report_with_fewer_cases_than_today_opens_too(self):
        self.program.output("grade --init python --out lockstep-exercise")
        file = self.data / "resume.json"
        saved = self.install("places/exercise")[file]
        saved["grading"]["cases"].pop()
        file.write_text(json.dumps(saved), encoding="utf-8")
        self.user.launch("open --lang en")
        self.assertIn("grade/trace/hand-off", list(self.user.scroll_to("grade/trace/hand-off").items))


class Votes(Release28441a8c):
    def test_log_gives_the_same_table(self):
        self.assert_same_table("teacher/votes.csv", "votes teacher/votes.jsonl")


class Lecture(Release28441a8c, LectureCase):
    def test_it_resumes_with_its_slide_link_voters_and_open_vote(self):
        self.assert_lecture_resumed()

    def present_with_a_clicker(self, plan):
        """Presses Next up to the plan's checkpoint. Returns what was played at each step, and how it was voted on."""
        self.user.launch(f"present {plan} --vote")
        self.user.look()
        voting, = self.data.glob("lectures/*.voting.json")
        plays, votes = {}, {}
        for _ in range(PRESSES_MAX):
            self.user.press(NEXT)
            self.user.settle(skip=lambda _: self.user.press(NEXT))
            slide = read_json(voting.with_name(voting.name.replace(".voting", "")))
            if slide["file"].startswith("checkpoint:"):
                return plays, votes
            step = f"{slide['id']}/{slide['step']['id']}"
            played = slide.get("outcome") or slide.get("sliders", [None])[-1]
            if played is not None and played not in plays.setdefault(step, []):
                plays[step].append(played)
            room = read_json(voting)
            if room["open"]:
                question = room["questions"][room["shown"]]
                votes[step] = {name: question[name] for name in ("rounds", "holds_counts")}
        self.fail(f"the lecture stopped at {slide}")

    def test_a_plan_plays_the_same_options_and_slider_values_and_opens_the_same_votes(self):
        for folder in ("plan", "homework-45"):
            shutil.copytree(self.saved / folder, self.user.home / folder)
        plays, votes = self.present_with_a_clicker("plan/by-number.json")
        settings = [{"pause": 9000, "session-timeout": 6000}, {"pause": 16000, "session-timeout": 12000}]
        # The plan also lists "Watch C", which the lesson no longer has.
        self.assertEqual({"L03/set-watch": ["watch-a"], "L18/first-write": ["pause-b"],
                          "L18/pause-length": settings}, plays)
        self.assertEqual({"L03/set-watch": {"rounds": 1, "holds_counts": False},
                          "L18/client-checks": {"rounds": 2, "holds_counts": True}}, votes)


if __name__ == "__main__":
    unittest.main()
