"""The commands for teachers: assignment, gradebook, lecture, and check on lecture plans."""

import csv
import json
import os
import re
import sys
import unittest
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("compat", "support")]
from course_files import quote  # noqa: E402
from program import Program, read_json  # noqa: E402


class TeachingCase(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())
        self.home = self.program.home

    def write(self, name, content):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_text(json.dumps(content), encoding="utf-8")

    def complaint(self, arguments):
        result = self.program.run(arguments)
        self.assertEqual((result.returncode, result.stdout), (2, ""), result.stderr)
        return result.stderr


class Assignments(TeachingCase):
    def test_the_checkpoint_of_0_2_0_keeps_its_questions_and_runs(self):
        sheet = json.loads(self.program.output("checkpoint 6 --edition 0.2.0 --seed 7 --answers --format json"))
        self.assertEqual([question["id"] for question in sheet["questions"]],  # as aa98f138 prints them
                         ["accepted-writes", "claim-first", "stale-write", "equal-tokens", "token-source",
                          "can-overwrite"])
        run = sheet["questions"][0]["run"]
        self.assertNotEqual(self.program.output(f"play {run} --brief"),
                            self.program.output(f"play {run.replace('@0.2.0', '')} --brief"))

    def test_every_item_is_embedded(self):
        lesson = {**read_json(self.home / "lessons/L08-herd.json"), "id": "M01"}
        self.write("mine.json", lesson)
        self.program.output("assignment L08 mine.json c1 checkpoint:6 --title 第三周 --out week.json")
        self.assertEqual(read_json(self.home / "week.json")["items"], [
            {"lesson": "L08"}, {"own_lesson": lesson}, {"challenge": "C01"}, {"checkpoint": "06-fencing"}])
        self.assertEqual(set(read_json(self.home / "week.json")["content"]), {"L08", "C01", "checkpoint:06-fencing"})
        (self.home / "mine.json").unlink()
        self.assertIn("the assignment is valid", self.program.output("check week.json"))
        self.assertIn("this is an assignment", self.complaint("play week.json"))

    def test_a_fault_in_an_own_lesson_is_reported(self):
        lesson = {**read_json(self.home / "lessons/L40-cache-rebuild.json"), "id": "M01"}
        lesson["steps"][1]["until"] = [{"at": "/facts/grants", "is": 99}]
        self.write("mine.json", lesson)
        made = self.program.run("assignment mine.json --title Week --out week.json")
        self.assertEqual(made.returncode, 0)
        self.assertIn("never reached", made.stderr)
        checked = self.program.run("check week.json")
        self.assertEqual(checked.returncode, 1)
        self.assertIn("M01#/steps/1", checked.stdout)

    def test_another_assignment_is_not_overwritten(self):
        for _ in range(2):
            self.program.output("assignment C01 --title First --out week.json")
        self.assertIn("holds another assignment", self.complaint("assignment C02 --title Second --out week.json"))
        self.assertEqual(read_json(self.home / "week.json")["items"], [{"challenge": "C01"}])

    def test_bad_requests_are_explained(self):
        for arguments, expected in (("C01", "needs a title"), ("C01 C01 --title T", "C01 appears twice"),
                                    ("D01 --title T", "only lessons, built-in challenges and checkpoints"),
                                    ("checkpoint:99 --title T", "06-fencing"), ("lecture-45 C01", "no other items")):
            with self.subTest(arguments):
                self.assertIn(expected, self.complaint(f"assignment {arguments}"))

    def test_bad_files_name_the_place(self):
        good = {"lockstep_assignment": 1, "id": "a", "title": {"en": "T"}, "items": [{"challenge": "C01"}]}
        for change, expected in (({"lockstep_assignment": 4}, "newer Lockstep"), ({"id": "../a"}, "#/id"),
                                 ({"lockstep_assignment": "2"}, '"2"; expected 1, 2 or 3; remove the quotation marks'),
                                 ({"items": [{"lesson": "L99"}]}, "#/items/0/lesson"), ({"items": [{}]}, "#/items/0"),
                                 ({"lockstep_assignment": 3}, '#/items/0/challenge: the assignment does not contain'),
                                 ({"content": {"C01": {}}}, "bad.json#/content/C01: "),
                                 ({"items": [{"checkpoint": "99"}]}, "#/items/0/checkpoint: unknown chapter"),
                                 ({"items": [{"own_lesson": {}}]}, "bad.json#/items/0/own_lesson: ")):
            with self.subTest(change):
                self.write("bad.json", {**good, **change})
                self.assertIn(expected, self.complaint("gradebook bad.json ."))


class Gradebook(TeachingCase):
    def setUp(self):
        super().setUp()
        self.write("week.json", {"lockstep_assignment": 1, "id": "week", "title": {"en": "Week"},
                                 "items": [{"challenge": "C01"}, {"challenge": "C09"}]})

    def hand_in(self, name, student, assignment="week", **items):
        self.write(f"in/{name}", {"lockstep_hand_in": 1, "assignment": assignment, "student": student, "items": items})

    def grade(self):
        result = self.program.run("gradebook week.json in --out marks.csv")
        self.assertEqual(result.returncode, 0, result.stderr)
        with open(self.home / "marks.csv", encoding="utf-8-sig", newline="") as file:
            return list(csv.DictReader(file)), result

    def solution(self):
        """The explorer's shortest way to C01's goal."""
        report = json.loads(self.program.output("explore C01 --format json", code=1))
        return next(one["story"] for one in report["properties"] if one["name"] == "nobody_stuck")

    def test_challenges_are_scored_by_replaying(self):
        moves = self.solution()
        self.hand_in("a.json", "Anna", C01={"moves": moves, "result": "reached", "hints": 2},
                     C09={"result": "impossible"})
        self.hand_in("b.json", "Ben", C01={"result": "impossible"})
        self.hand_in("c.json", "Cai", C01={"moves": [], "result": "reached"})
        self.hand_in("d.json", "Dee", C01={"moves": ["crash nobody"]}, C09={"result": "impossible"})
        rows, result = self.grade()
        self.assertEqual([[row[key] for key in ("student", "score", "points", "C01", "C09", "hints")] for row in rows],
                         [["Anna", "100", "2", "1", "1", "2"], ["Ben", "0", "0", "0", "0", "0"],
                          ["Cai", "", "", "", "0", "0"], ["Dee", "", "", "", "1", "0"]])
        self.assertIn("do not replay", rows[2]["note"])
        self.assertEqual([[row[key] for key in ("wrong", "unattempted", "unattempted_in")] for row in rows[:2]],
                         [["0", "0", ""], ["1", "1", "C09 (1)"]])
        self.assertIn("C01: 1 of 2 missed", result.stdout)

    def test_spellings_of_a_name_are_one_row_and_keep_their_checkpoint_questions(self):
        released = Path(__file__).resolve().parents[1] / "compat/saved-aa98f138"
        work = json.loads((released / "hand-ins/two.json").read_text(encoding="utf-8"))
        self.write("week.json", json.loads((released / "assignment.json").read_text(encoding="utf-8")))
        self.write("in/b.json", work)
        [before], _ = self.grade()
        self.write("in/a.json", {**work, "student": "＝１＋１", "items": {"L22": work["items"]["L22"]}})
        [row], _ = self.grade()
        self.assertEqual((row["points"], row["checkpoint:00-quick-path"], row["file"]), ("5", "2", "a.json; b.json"))
        self.assertIn(f"with seed {before['seed']}", row["note"])

        for name, student in ("c.json", "Jos\u00e9"), ("d.json", "JOSE\u0301"), ("e.json", "Jose"):
            self.hand_in(name, student, work["assignment"])
        self.assertEqual([row["file"] for row in self.grade()[0]], ["a.json; b.json", "e.json", "c.json; d.json"])

    def test_a_lecture_plan_names_its_assignment(self):
        assignment = json.loads(self.program.output("assignment lecture-45"))
        self.hand_in("a.json", "Anna", assignment["id"])
        self.assertIn("by id: 6.5 (L19), ", self.program.output("gradebook lecture-45 in --out marks.csv"))
        self.assertIn("max_points,L19,L22,", (self.home / "marks.csv").read_text(encoding="utf-8"))
        self.write("plan.json", {"lockstep_lecture": 1, "title": {"en": "T"}, "minutes": 9,
                                 "parts": [{"lesson": "L08", "minutes": 9, "notes": {"en": "N"}}]})
        self.assertIn("has no assignment", self.complaint("gradebook plan.json in"))

    def test_bad_files_are_reported_and_stop_nothing(self):
        self.hand_in("anna/early.json", "anna  li")
        self.hand_in("anna/final.json", "Anna Li", C01={"result": "impossible"})
        self.hand_in("other-anna.json", "Anna Li", C01={"moves": self.solution(), "result": "reached"})
        self.hand_in("old.json", "Ben", assignment="last-week")
        self.hand_in("blank.json", " ")
        self.hand_in("typed.json", "Cai", C01={"moves": 3})
        (self.home / "in/cut.json").write_bytes((self.home / "in/old.json").read_bytes()[:40])
        (self.home / "in/photo.png").write_bytes(b"\x89PNG\xff\0")
        self.write("in/lesson.json", read_json(self.home / "lessons/L08-herd.json"))
        self.write("in/week.json", {"lockstep_hand_in": 7})
        os.mkfifo(self.home / "in/pipe.json")
        (self.home / "in/loop").symlink_to(".")
        rows, result = self.grade()
        self.assertEqual([(row["student"], row["points"], row["file"]) for row in rows],
                         [("Anna Li", "0", "anna/early.json; anna/final.json"), ("Anna Li", "1", "other-anna.json")])
        self.assertTrue(all("same name" in row["note"] for row in rows))
        reported = {line.split(": ")[1].split("#")[0]: line for line in result.stderr.splitlines()}
        expected = {"anna/final.json": "share one row", "other-anna.json": "its own row", "old.json": "last-week",
                    "blank.json": "a name", "typed.json": "/C01/moves", "cut.json": "invalid JSON",
                    "photo.png": "not a hand-in", "lesson.json": "this is a lesson", "week.json": "newer Lockstep",
                    "pipe.json": "not a hand-in", "loop": "not a hand-in"}
        self.assertEqual(set(reported), {f"in/{name}" for name in expected})
        for name, text in expected.items():
            self.assertIn(text, reported[f"in/{name}"])

    def test_names_stay_text_and_earlier_tables_stay(self):
        names = {"=1+1": "'=1+1", "007": "'007", "3-12": "'3-12", 'O’Neil, "Jo"': 'O’Neil, "Jo"', "张三": "张三"}
        for number, name in enumerate(names):
            self.hand_in(f"{number}.json", name)
        rows, _ = self.grade()
        self.assertCountEqual([row["student"] for row in rows], names.values())
        self.assertEqual(len({row["seed"] for row in rows}), len(names))
        (self.home / "gradebook.csv").write_text("marks")
        self.assertIn("Wrote 5 rows to gradebook-2.csv", self.program.output("gradebook week.json in"))
        self.assertIn("missing", self.complaint("gradebook week.json missing"))


class Lectures(TeachingCase):
    def test_built_in_plans_are_complete_and_match_their_homework(self):
        self.assertEqual([line.split()[0] for line in self.program.output("lecture").splitlines()],
                         ["lecture-45", "lecture-90"])
        for minutes in (45, 90):
            plan = read_json(self.home / f"lessons/lectures/lecture-{minutes}.json")
            self.assertEqual(sum(part["minutes"] for part in plan["parts"]), minutes)
            self.assertRegex(self.program.output(f"check lecture-{minutes}"), r"\A.*verified\n\Z")  # with no warning
            steps = [step for part in plan["parts"] for step in part.get("steps", [])]
            for language in ("en", "zh"):
                notes = self.program.output(f"lecture lecture-{minutes} --lang {language}")
                for entry in plan["parts"] + steps:
                    self.assertIn(entry["notes"][language], notes)
                self.assertIn("3.3 (L08) ", notes)
                self.assertIn({"en": "Narration: ", "zh": "讲解："}[language], notes)
                self.assertIn(quote("L08/steps/start/text", language), notes)
            items = json.loads(self.program.output(f"assignment lecture-{minutes}"))["items"]
            taught = {entry.get("lesson") for entry in plan["parts"] + items}
            for part in plan["parts"]:
                if "text" in part:  # A slide that stands in for a lesson names it in its notes.
                    taught.update(re.findall(r"L\d+", part["notes"]["en"]))
            checkpoint = json.loads(self.program.output(f"checkpoint {items[-1]['checkpoint']} --format json"))
            self.assertLessEqual({question["lesson"] for question in checkpoint["questions"]}, taught)

    def test_printed_notes_have_every_answer_and_the_comparisons(self):
        notes = self.program.output("lecture lecture-45")
        lessons = (read_json(self.home / f"lessons/{name}.json")
                   for name in ("L03-five-steps", "L08-herd", "L04-ephemeral", "L18-gc-pause"))
        asked = {step["predict"]["ask"]["en"] for lesson in lessons for step in lesson["steps"] if "predict" in step}
        steps = re.findall(r"^  Step \d+: (.*)\n(?:    Vote.*\n)?(.*)", notes, re.M)
        questions = [line for heading, line in steps if heading in asked]
        self.assertGreater(len(questions), 6)
        self.assertEqual([line for line in questions if not line.startswith("    Answer: ")], [])
        self.assertEqual(notes.count(": Compare the runs\n"), 3)
        self.assertIn(quote("L18/compare/left/text"), notes)

    def test_a_plan_can_have_a_checkpoint(self):
        def plan(**changes):
            self.write("plan.json", {"lockstep_lecture": 2, "title": words, "minutes": 12, "parts": [
                {"checkpoint": "6", "seed": 7, "minutes": 12, "notes": words, **changes}]})
            return "plan.json"
        words = {"en": "N"}
        self.assertIn("verified", self.program.output(f"check {plan()}"))
        notes = self.program.output("lecture plan.json")
        for question in json.loads(self.program.output("checkpoint 6 --seed 7 --format json"))["questions"]:
            self.assertIn(f"{question['ask']}\n    Vote on this question\n    Answer: ", notes)
        self.assertIn("CP6 need 12 minutes", self.program.output(f"check {plan(minutes=11)}", code=1))
        step = {"step": 2, "notes": words, "hold_counts": True}
        self.assertIn('needs "vote": "twice"', self.program.output(f"check {plan(steps=[step])}", code=1))
        for changes, expected in (({"checkpoint": "99"}, "06-fencing"), ({"lesson": "L08"}, 'or "checkpoint"'),
                                  ({"steps": [{**step, "step": 7}]}, "from 1 to 6"), ({"steps": [step] * 2}, "CP6.2")):
            self.assertIn(expected, self.complaint(f"check {plan(**changes)}"))

    def test_what_a_plan_with_numbers_plays_must_be_on_its_slide(self):
        words = {"en": "N"}
        for step, play, expected in (("a-paused", [1], "no options or sliders"), ("comparison", [1], "no options"),
                                     ("first-write", [3], "from 1 to 2"), ("first-write", [[1]], "from 1 to 2"),
                                     ("pause-length", [1], "a list"),
                                     ("pause-length", [[9000, 6000, 1]], "number of sliders is 2"),
                                     ("pause-length", [[9000, 5000]], "4000 to 12000 in steps of 2000")):
            part = {"lesson": "L18", "minutes": 30, "notes": words,
                    "steps": [{"step": step, "play": play, "notes": words}]}
            self.write("plan.json", {"lockstep_lecture": 2, "title": words, "minutes": 30, "parts": [part]})
            complaint = self.complaint("check plan.json")
            self.assertIn("/parts/0/steps/0/play", complaint)
            self.assertIn(expected, complaint)

    def write_plan(self, *steps, version=3, **part):
        steps = [{**step, "notes": "N"} for step in steps]
        self.write("plan.json", {"lockstep_lecture": version, "title": "T", "minutes": 60,
                                 "parts": [{**part, "minutes": 60, "notes": "N", "steps": steps}]})

    def test_a_plan_can_use_every_id_that_is_listed(self):
        for lesson in ("L09", "L18", "R03"):
            steps = []
            for line in self.program.output(f"lecture --ids {lesson}").splitlines()[1:]:
                if choice := re.match(r' +("(?:vote|play)": .*?)  ', line):
                    steps.append({"step": steps[-1]["step"], **json.loads(f"{{{choice[1]}}}")})
                else:
                    steps.append({"step": line.split()[1]})
            self.assertEqual({"step", "vote", "play"}, {key for step in steps for key in step})
            self.write_plan(*steps, lesson=lesson)
            self.assertRegex(self.program.output("check plan.json"), r"\A.*verified\n\Z")
        listed = [line.split()[1] for line in self.program.output("lecture --ids checkpoint:6 --seed 7").splitlines()]
        self.write_plan(*({"step": question} for question in reversed(listed)), checkpoint="6", seed=7)
        paper = json.loads(self.program.output("checkpoint 6 --seed 7 --format json"))["questions"]
        self.assertEqual([question["ask"] for question in reversed(paper)],
                         re.findall(r"^  Step 1: (.*)", self.program.output("lecture plan.json"), re.MULTILINE))
        self.assertIn("no plan", self.complaint("lecture lecture-45 --ids L18"))
        self.assertIn("needs --ids checkpoint", self.complaint("lecture lecture-45 --seed 7"))

    def test_a_plan_names_nothing_by_position(self):
        for step, part, expected in (({"step": 2}, {"lesson": "L18"}, "lecture --ids"),
                                     ({"step": "first-write", "play": [2]}, {"lesson": "L18"}, "lecture --ids"),
                                     ({"step": "start"}, {"lesson": "1.1"}, 'write the id "L01"'),
                                     ({"step": "2"}, {"checkpoint": "6"}, 'no question "2"'),
                                     ({"step": "stale-write"}, {"checkpoint": "6", "edition": "9"}, 'no edition "9"'),
                                     ({"step": "start"}, {"lesson": "L18", "version": 4}, "newer Lockstep")):
            self.write_plan(step, **part)
            self.assertIn(expected, self.complaint("check plan.json"))

    def test_check_warns_about_what_cannot_be_played_as_written(self):
        for step, play, expected in (("a-paused", ["pause-a"], "no options or sliders"),
                                     ("first-write", ["pause-c"], 'no option "pause-c"'),
                                     ("first-write", ["pause-b", "pause-b"], "played once"),
                                     ("pause-length", ["pause-b"], 'a value for "pause"'),
                                     ("pause-length", [{"delay": 1}], 'no slider "delay"'),
                                     ("pause-length", [{"pause": 9100}], "no value 9100, so 9000 is played"),
                                     ("pause-length", [{"pause": -5}], "no value -5, so 1000 is played")):
            self.write_plan({"step": step, "play": play}, lesson="L18")
            self.assertRegex(self.program.output("check plan.json"), f"warning: .*/steps/0/play.*{expected}")

    def test_built_in_options_and_sliders_have_ids_that_survive_rewording(self):
        for file in (*self.home.glob("lessons/L*.json"), *self.home.glob("lessons/reviews/*.json")):
            lesson = read_json(file)
            sweeps = {sweep["id"]: sweep["cases"] for sweep in lesson.get("sweeps", [])}
            for turn in (step["turn"] for step in lesson["steps"] if "turn" in step):
                sliders = turn.get("vary", {}).get("sliders", [])
                cases = [case for slider in sliders for case in sweeps.get(slider.get("sweep"), [])]
                options = [option for option in turn.get("act", turn.get("pick", []))
                           if option.keys() & {"do", "patch", "outcomes", "explanation"}]
                self.assertEqual([], [one for one in (*sliders, *cases, *options) if "id" not in one], file.name)

    def test_a_text_slide_is_checked(self):
        words, lesson = {"en": "N"}, {"lesson": "L08", "minutes": 9, "notes": {"en": "N"}}
        for part, expected in (({"title": words, "homework": True}, 'needs the plan\'s "assignment"'),
                               ({"lesson": "L03", "text": words}, 'or "title"'), ({"text": words}, 'or "title"'),
                               ({"title": words, "text": {"en": "# Heading"}}, "/parts/0/text")):
            self.write("plan.json", {"lockstep_lecture": 2, "title": words, "minutes": 10,
                                     "parts": [{**part, "minutes": 1, "notes": words}, lesson]})
            self.assertIn(expected, self.complaint("check plan.json"))
        long = {"title": words, "text": {"zh": "锁" * 750}, "minutes": 1, "notes": words}
        self.write("plan.json", {"lockstep_lecture": 2, "title": words, "minutes": 10, "parts": [long, lesson]})
        self.assertIn("does not fit on a slide", self.program.output("check plan.json", code=1))

    def test_a_homework_link_names_the_file_beside_the_page(self):
        site = "https://example.org/os/lockstep.html"
        self.assertEqual(self.program.output(f"assignment L08 --title T --out 周&1.json --site {site}"),
                         f"{site}#homework=%E5%91%A8%261.json\n")
        self.assertIn("add --out", self.complaint(f"assignment L08 --title T --site {site}"))
        for bad in "example.org", "javascript:alert(1)", f"{site}#lang=en", "https://":
            self.assertIn("--site", self.complaint(f"assignment L08 --title T --out no.json --site {bad}"))
            self.assertIn("--site", self.complaint(f"present lecture-45 --site {bad}"))
        self.assertFalse((self.home / "no.json").exists())

    def test_only_built_in_lessons_have_numbers(self):
        self.assertIn("Lesson 6.5 (L19): ", self.program.output("lecture lecture-45"))
        self.write("mine.json", {**read_json(self.home / "lessons/L08-herd.json"), "title": {"en": "Mine", "zh": "M"}})
        self.write("plan.json", {"lockstep_lecture": 1, "title": {"en": "T"}, "minutes": 9,
                                 "parts": [{"lesson": "mine.json", "minutes": 9, "notes": {"en": "N"}}]})
        self.assertIn("Minutes 0–9: L08 Mine", self.program.output("lecture plan.json"))

    def test_check_finds_what_would_go_wrong_in_class(self):
        notes = {"en": "a <b> & c"}
        steps = [{"step": 1, "vote": "once", "notes": notes}, {"step": 11, "notes": notes},
                 {"step": 4, "vote": "twice", "notes": notes}]
        self.write("plan.json", {"lockstep_lecture": 1, "title": notes, "minutes": 10,
                                 "parts": [{"lesson": "L08", "minutes": 9, "notes": notes, "steps": steps}]})
        report = self.program.output("check plan.json", code=1)
        # 10 slides and 2 questions of 30 s, 3 votes of 60 s and one discussion of 90 s.
        for expected in ("add up to 9 minutes", '"start" of L08 has no question', 'no step "11"', "need 11 minutes"):
            self.assertIn(expected, report)
        self.program.output("lecture plan.json --out notes.html")
        page = (self.home / "notes.html").read_text(encoding="utf-8")
        self.assertIn("<h1>a &lt;b&gt; &amp; c</h1>", page)
        self.assertIn("Answer: " + quote("L08/steps/herd-effect/predict/options/1"), page)
        self.assertIn("lists the plans", self.complaint("lecture lecture-60"))


class MistypedStep(TeachingCase):
    def setUp(self):
        super().setUp()
        self.program.output("assignment L08 --title Week --out week.json")
        self.write_plan("herd-efect")

    def write_plan(self, step, **more):
        notes = {"en": "Say it"}
        steps = [{"step": step, "notes": notes, **more}]
        self.write("plan.json", {"lockstep_lecture": 3, "title": notes, "minutes": 9, "assignment": "week.json",
                                 "parts": [{"lesson": "L08", "minutes": 9, "notes": notes, "steps": steps}]})

    def assert_warns_once(self, result):
        warning = 'warning: plan.json#/parts/0/steps/0/step: there is no step "herd-efect"'
        self.assertEqual(result.stderr.count(warning), 1, result.stderr)

    def test_commands_warn_and_do_their_work(self):
        (self.home / "in").mkdir()
        self.write("in/anna.json", {"lockstep_hand_in": 1, "assignment": read_json(self.home / "week.json")["id"],
                                    "student": "Anna", "items": {}})
        commands = ["lecture plan.json", "lecture plan.json --out notes.html", "assignment plan.json",
                    "gradebook plan.json in --lang en", "draw plan.json --handout --out handout.pdf"]
        for command in commands:
            with self.subTest(command):
                result = self.program.run(command)
                if result.returncode == 3 and "--handout" in command:
                    continue  # This build cannot export.
                self.assertEqual(result.returncode, 0, result.stderr)
                self.assert_warns_once(result)

    def test_present_warns_before_it_needs_a_display(self):
        self.assert_warns_once(self.program.run("present plan.json --lang en"))

    def test_a_drive_script_warns(self):
        self.program.start_display()
        self.write("script.json", {"steps": [{"present": ["plan.json"]}]})
        result = self.program.run("drive script.json")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assert_warns_once(result)

    def test_correct_plans_get_no_warning(self):
        self.write_plan("herd-effect")
        for plan in ("plan.json", "lecture-45"):
            self.assertEqual(self.program.run(f"lecture {plan}").stderr, "")

    def test_its_play_is_not_a_second_error(self):
        self.write_plan("herd-efect", play=["any-option"])
        findings = [line for line in self.program.output("check plan.json", code=1).splitlines() if "#/" in line]
        self.assertEqual(len(findings), 1, findings)
        self.assertIn("#/parts/0/steps/0/step", findings[0])


class EditedLessons(TeachingCase):
    """A teacher's copy of L40, whose fifth step asks its only question."""

    def setUp(self):
        super().setUp()
        self.lesson = {**read_json(self.home / "lessons/L40-cache-rebuild.json"), "id": "M01"}
        self.lesson.pop("builds_on")
        self.write("mine.json", self.lesson)

    @staticmethod
    def insert_step(lesson):
        lesson["steps"].insert(0, {"id": "hello", "text": {"zh": "你好", "en": "Hello"}})
        lesson["segments"][0]["steps"].insert(0, "hello")

    def notes(self, lesson, step, version=2):
        notes = {"en": "Say it"}
        self.write("plan.json", {"lockstep_lecture": version, "title": notes, "minutes": 9, "parts": [
            {"lesson": lesson, "minutes": 9, "notes": notes,
             "steps": [{"step": step, "vote": "once", "notes": notes}]}]})
        return self.program.output("lecture plan.json")

    def test_a_plan_follows_its_step(self):
        self.assertRegex(self.notes("L40", 5, version=1), r"Step 5: .*\n +Vote")
        self.assertRegex(self.notes("mine.json", "first-rebuild"), r"Step 5: .*\n +Vote")
        self.insert_step(self.lesson)
        self.write("mine.json", self.lesson)
        self.assertRegex(self.notes("mine.json", "first-rebuild"), r"Step 6: .*\n +Vote")
        self.assertEqual(self.program.run("check plan.json").returncode, 0)
        self.assertIn("Say it", self.notes("mine.json", "gone"))
        checked = self.program.run("check plan.json")
        self.assertEqual(checked.returncode, 1)
        self.assertIn('there is no step "gone"', checked.stdout + checked.stderr)

    def drive(self, *steps):
        self.write("script.json", {"version": 5, "steps": [{"language": "en"}, *steps]})
        self.program.output("drive script.json --progress progress-of-anna.json")

    def test_the_student_and_the_gradebook_are_told_which_question_changed(self):
        self.program.start_display()
        self.program.output("assignment mine.json --title Week --out week.json")
        begin = [{"drop": "week.json"}, {"type": "Anna"}, {"key": "enter"}]
        self.drive(*begin, {"click": "homework/item/M01"}, {"follow": True}, {"key": "w"},
                   {"click": "homework/hand-in"})
        (self.home / "in").mkdir()
        next(self.home.glob("hand-in-*.json")).rename(self.home / "in/anna.json")

        def row():
            self.program.output("gradebook week.json in --out book.csv")
            with open(self.home / "book.csv", encoding="utf-8-sig") as table:
                return next(csv.DictReader(table))
        before = row()
        self.assertEqual((before["max_points"], before["note"]), ("1", ""))
        assignment = read_json(self.home / "week.json")
        lesson = assignment["items"][0]["own_lesson"]
        self.insert_step(lesson)
        self.write("week.json", assignment)
        self.assertEqual(row(), before)

        question = next(step["predict"] for step in lesson["steps"] if "predict" in step)
        question["options"].reverse()
        self.write("week.json", assignment)
        self.assertEqual(row(), before)

        last = next(step for step in lesson["steps"] if step["id"] == lesson["segments"][-1]["steps"][0])
        last["predict"] = {**question, "ask": {"zh": "新题目", "en": "A new question?"},
                           "answer": {"at": "/facts/grants_out_of_order"},
                           "options": [{"zh": "零", "en": "None", "value": 0}, {"zh": "一", "en": "One", "value": 1}]}
        self.write("week.json", assignment)
        self.assertEqual({**row(), "note": ""}, before)
        self.assertIn("A new question?", row()["note"])
        del last["predict"]

        question["options"].append({"zh": "别的", "en": "Something else", "value": 999})
        self.write("week.json", assignment)
        self.assertEqual(row()["max_points"], "0")
        self.assertIn(question["ask"]["en"], row()["note"])
        self.drive(*begin, {"expect_on_screen": "Your teacher has changed"}, {"expect_legible": True})


if __name__ == "__main__":
    unittest.main()
