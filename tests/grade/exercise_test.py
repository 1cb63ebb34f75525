"""The "Write it yourself" exercise, by command and in the window. The chapters' tables say which cases a stage has."""

import json
import os
import re
import sys
import unittest
from pathlib import Path

from grade_test import CASES, verdicts

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path.insert(0, str(HERE.parent / "compat"))
import program  # noqa: E402

program.TIMEOUT_SECONDS = 900
CHAPTERS = ["03-fair-lock", "04-races", "05-sessions", "06-fencing"]
FILES = {"java": "MyLock.java", "python": "my_lock.py"}
TO_END = [{"frames": 2}, {"key": "end"}, {"frames": 2}]


def new_cases(stage, language="en"):
    text = (ROOT / f"lessons/chapters/{CHAPTERS[stage - 1]}.{language}.md").read_text("utf-8")
    return re.findall(r"^\| `([a-z-]+)` \|", text.split("\n### ")[-1], re.M)


def cases(stage):
    return {case for earlier in range(1, stage + 1) for case in new_cases(earlier)}


def solution(language, stage):
    """The starter, with its lock replaced by one that is just good enough for this stage."""
    starter = (ROOT / "assets/starters" / FILES[language]).read_text()
    if language == "java":
        lock = (HERE / "exercise/Solution.java").read_text().rstrip().removesuffix("}")
        head, tail = starter.split("/** Fill in")[0], starter[starter.index("  // The rest talks"):]
    else:
        lock = (HERE / "exercise/solution.py").read_text()
        head, tail = starter.split("class MyLock")[0], starter[starter.index("# The rest talks"):]
    return head + lock.replace("STAGE = 4", f"STAGE = {stage}") + tail


class ExerciseTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.program = self.enterContext(program.Program())
        self.program.environment.update({name: os.environ[name] for name in ("JAVA_HOME", "ZOOKEEPER_HOME")
                                         if name in os.environ})
        self.home = self.program.home

    def saved(self):
        return json.loads(self.program.output("progress --export -")).get("exercise", {})

    def import_results(self, results):
        progress = {"lockstep_progress": 1, "lessons": {}, "challenges": {}, "cards": {}, "interview": {"version": 0},
                    "exercise": results}
        (self.home / "other.json").write_text(json.dumps(progress))
        return self.program.run("progress --import other.json")

    def grade(self, language, stage, passes):
        result = self.program.run(f"grade {FILES[language]} --chapter {stage + 2} --format json")
        self.assertEqual(result.returncode, 0 if passes else 1, result.stdout + result.stderr)
        self.assertIn(f"Stage {stage} of 4: " + ("passed" if passes else ""), result.stderr)
        self.assertEqual("cases passed. Not passed yet: " in result.stderr, not passes)
        results = verdicts(json.loads(result.stdout))
        self.assertEqual(set(results), cases(stage))
        return results

    def check_stages(self, language):
        self.program.output(f"grade --init {language}")
        for stage in range(1, 5):
            self.assertEqual(self.grade(language, stage, False)["hand-off"], "fail")
        self.assertFalse(any(best["passed"] for best in self.saved().values()))
        for stage in range(1, 5):
            (self.home / FILES[language]).write_text(solution(language, stage))
            # A run of the next stage includes this one, so it shows both that this one passes and that more is needed.
            results = self.grade(language, min(stage + 1, 4), passes=stage == 4)
            self.assertEqual({case: results[case] for case in cases(stage)}, dict.fromkeys(cases(stage), "pass"))
            if stage < 4:
                self.assertTrue({results[case] for case in new_cases(stage + 1)} & {"fail", "warn"}, results)
            self.assertEqual([name for name, best in self.saved().items() if best["passed"]], CHAPTERS[:stage])

    def drive(self, *steps):
        if "DISPLAY" not in self.program.environment:
            self.program.environment.update(LP_NUM_THREADS="1")
            self.program.start_display()
        setup = [{"size": [1366, 768]}, {"language": "en"}, {"interactive": 1}]
        (self.home / "script.json").write_text(json.dumps({"version": 5, "steps": [*setup, *steps]}))
        self.program.output("drive script.json --progress .local/share/lockstep/progress.json")


def chapter_end(stage):
    return [{"key": "ctrl+h"}, {"click": f"home/{CHAPTERS[stage - 1]}"}, {"click": "home/read"}, *TO_END]


def see(text):
    return {"expect_on_screen": text}


class Command(ExerciseTest):
    def test_the_chapters_share_out_all_cases(self):
        self.assertCountEqual([case for stage in range(1, 5) for case in new_cases(stage)], CASES)
        for stage in range(1, 5):
            self.assertEqual(new_cases(stage, "zh"), new_cases(stage))

    def test_a_failed_run_is_saved_and_loses_no_earlier_result(self):
        self.import_results({CHAPTERS[0]: {"cases": 5, "passed": True}})
        self.program.output("grade --init python")
        self.grade("python", 2, passes=False)
        self.assertEqual(self.saved(),
                         {CHAPTERS[0]: {"cases": 5, "passed": True}, CHAPTERS[1]: {"cases": 0, "passed": False}})

    def test_skipped_cases_share_their_reason(self):
        self.program.output("grade --init python")
        text = self.program.run("grade my_lock.py --chapter 3").stdout
        self.assertRegex(text, r"\nSKIP  (\S+, ){3}\S+  Not run; fix the failure in hand-off first")
        self.assertIn(f"Lesson: {self.program.binary} open L", text.replace("'", ""))

    def test_results_are_merged_and_shown(self):
        for count in (7, 9, 8):
            shown = self.import_results({CHAPTERS[1]: {"cases": count, "passed": False}}).stdout
        self.assertIn("Stage 2 of 4: your best run passed 9 of 10 cases", shown)
        self.assertEqual(self.import_results({CHAPTERS[1]: {"cases": -1, "passed": True}}).returncode, 2)
        self.assertIn("Stage 2 of 4: passed", self.import_results({CHAPTERS[1]: {"cases": 10, "passed": True}}).stdout)

    def test_bad_usage_and_compile_errors_save_nothing(self):
        (self.home / "my_lock.py").write_text("class (")
        for options, text in [("--chapter 2", "6"), ("--chapter 3 --case herd", "--case"), ("--chapter 3", "class (")]:
            result = self.program.run(f"grade my_lock.py {options}")
            self.assertEqual(result.returncode, 2)
            self.assertIn(text, result.stderr)
        self.assertEqual(self.saved(), {})


class Window(ExerciseTest):
    def test_the_chapter_shows_the_result_and_leads_to_a_starter(self):
        self.import_results({CHAPTERS[0]: {"cases": 5, "passed": True}})
        self.drive(*chapter_end(1), see("Stage 1 of 4: passed"), {"key": "right"}, *TO_END,
                   see("Stage 2 of 4: not run yet"), {"key": "x"}, see("exercise/java"),
                   {"click": "exercise/python"}, {"expect_legible": True})
        [file] = self.home.rglob("lockstep-exercise/*.py")
        self.assertEqual(file.read_text(), (ROOT / "assets/starters/my_lock.py").read_text())
        file.write_text("# mine")
        self.drive(*chapter_end(1), see("Stage 1 of 4: passed"), *chapter_end(2), {"key": "x"},
                   see("grade/path*my_lock.py"), {"click": "exercise/python"}, see("was not changed"))
        self.assertEqual(file.read_text(), "# mine")

    def test_the_starter_is_created_on_request_in_the_language_of_the_window(self):
        opening = [{"key": "ctrl+h"}, {"click": f"home/{CHAPTERS[0]}"}, {"click": "home/exercise/stage-1"}]
        self.drive(*opening, see("Create a starter file"), {"expect_legible": True})
        self.assertEqual([], list(self.home.rglob("lockstep-exercise")))
        self.drive(*opening, {"language": "zh"}, {"key": "enter"}, see("grade/path*MyLock.java"))
        [file] = self.home.rglob("lockstep-exercise/*")
        self.assertEqual(file.read_bytes(), (ROOT / "assets/starters/zh/MyLock.java").read_bytes())

    def test_the_starters_of_both_languages_differ_only_in_their_comments(self):
        def code(file):
            return re.sub(r'/\*\*.*?\*/|""".*?"""|(//|# )[^\n]*', "", file.read_text("utf-8"), flags=re.S)

        for name in FILES.values():
            english = ROOT / "assets/starters" / name
            self.assertTrue(english.read_text("utf-8").isascii())
            self.assertEqual(code(english), code(ROOT / "assets/starters/zh" / name))

    def test_a_button_opens_the_folder_of_the_starter(self):
        self.program.start_display()
        self.program.environment.update(PATH=str(self.home), LP_NUM_THREADS="1")
        steps = [*chapter_end(1), {"key": "x"}, {"click": "exercise/python"}, {"click": "exercise/folder"}]
        self.drive(*steps, see("No file manager"))
        opener, opened = self.home / "xdg-open", self.home / "opened"
        opener.write_text('#!/bin/sh\necho "$@" > "$HOME/opened"\n')
        opener.chmod(0o755)
        self.drive(*steps, see("in your file manager"))
        [folder] = self.home.rglob("lockstep-exercise")
        program.wait_for("the folder", lambda: opened.exists() and opened.read_text() == f"{folder}\n")


class WindowRun(ExerciseTest):
    def test_the_starter_fails_and_a_solution_passes(self):
        def until(text):
            return {"wait_until": {"on_screen": text, "frames": 100000}}

        for language, name in FILES.items():
            self.program.output("progress --reset")
            self.drive(*chapter_end(1), {"key": "x"}, {"click": f"exercise/{language}"}, {"key": "enter"},
                       see("Running case 1 of 5"), until("0 of 5 cases passed. Not passed yet: "),
                       {"scroll": ["grade/run", -5]}, {"click": "grade/trace/hand-off"}, {"click": "page/back"},
                       {"scroll": ["grade/trace/hand-off", 60]}, see("cases passed. Not passed yet: "))
            next(self.home.rglob(f"lockstep-exercise/{name}")).write_text(solution(language, 1))
            self.drive(*chapter_end(1), {"key": "x"}, {"key": "enter"}, until("grade/run*Run again"),
                       see("Stage 2 is at the end of chapter 4"), {"key": "escape"}, see("Stage 1 of 4: passed"))
            self.assertEqual(self.saved(), {CHAPTERS[0]: {"cases": 5, "passed": True}})


class PythonStages(ExerciseTest):
    def test_each_stage_needs_more(self):
        self.check_stages("python")


class JavaStages(ExerciseTest):
    def test_each_stage_needs_more(self):
        self.check_stages("java")


if __name__ == "__main__":
    unittest.main()
