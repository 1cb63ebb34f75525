"""What a teacher shows a class, and takes home from it. Arguments: Projector or AfterClass."""

import json
import subprocess
import unittest
from pathlib import Path

from homework_journey_test import LEGIBLE, PHONE, TEACH, Case, job_ends, start
from homework_test import enter, keys, not_see, press, quote, see, until

LECTURE = TEACH + press("teach/lecture-45")
SITE = "https://example.org/lockstep.html"
OWN_LECTURES = TEACH + [{"scroll": ["teach/lecture-45", -8]}]
MOTION_ENDS = [{"frames": 900}]


def jump(part, step):
    return keys("g") + press(f"overview/part/{part}", f"overview/step/{step}")


class Projector(Case):
    def test_escape_returns_to_the_teach_page_and_f5_to_the_slide(self):
        self.drive(LECTURE, jump(5, 2), keys("escape"), see("teach/lecture-45"), keys("f5"), see("Lesson step 2 of"))

    def test_the_overview_has_headlines_and_pictures_but_no_answer_to_come(self):
        self.drive(LECTURE, keys("g"), press("overview/part/5"),
                   see(quote("L04/steps/session-timer/headline"), quote("L04/steps/lock-kept/headline")),
                   see("overview/picture", "overview/step/5*answers step 4"),
                   not_see(quote("L04/steps/lock-lost/headline")), LEGIBLE,
                   keys("right", "down", "down", "down", "down"), not_see("overview/picture"),
                   keys("down"), see("overview/picture"), PHONE, LEGIBLE)

    def test_next_plays_the_options_of_an_act_that_the_lesson_does_not_perform(self):
        self.drive(LECTURE, jump(5, 7), keys("right"), until("lesson/outcome"), see("Lesson step 7 of"),
                   keys("right"), MOTION_ENDS, see("lesson/outcome", "Lesson step 7 of"),
                   keys("right"), not_see("Back to the lesson"), until("Lesson step 8 of"))

    def test_free_play_has_only_the_clients_that_have_started(self):
        self.drive(LECTURE, jump(3, 8), see("client/C"), not_see("client/D"), keys("ctrl+b"), see("client/C"),
                   not_see("client/D"))

    def test_the_homework_slide_has_an_address_only_once_the_teacher_has_entered_the_site(self):
        edit = [{"scroll": ["teach/lecture-45", -60]}] + press("teach/site/edit")
        self.drive(LECTURE, jump(9, 1), see("Homework, and choose"), not_see("lockstep.html"),
                   not_see("slide/code"), keys("escape"), edit,
                   enter("example.org"), see("give the address of a hosted"),
                   press("teach/site/cancel", "teach/site/edit"), enter(SITE), see(f"homework at {SITE}"),
                   [{"scroll": ["teach/site/edit", 60]}], press("teach/lecture-45"), jump(9, 1),
                   see(f"slide/code*{SITE}#homework=homework-45-v3"), LEGIBLE)

    def test_a_scene_leaves_a_slide_through_the_export_panel(self):
        self.drive(LECTURE, jump(5, 2), keys("ctrl+e", "g"), job_ends("Saved"))
        [animation] = self.home.rglob("*.gif")
        self.assertGreater(animation.read_bytes().count(b"\x21\xf9\x04"), 1, "frames")


class AfterClass(Case):
    def write_log(self, name, *records):
        folder = Path(self.progress).parent / "votes"
        (self.home / folder).mkdir(parents=True, exist_ok=True)
        lines = [{"lockstep_votes": 1}, *records]
        (self.home / folder / name).write_text("".join(json.dumps(line) + "\n" for line in lines), encoding="utf-8")
        return self.home / folder / name

    def test_the_results_are_in_view_when_the_lecture_ends(self):
        self.write_log("votes-2026-03-02-091500.jsonl",
                       {"kind": "question", "question": 1, "lesson": "L18", "text": "Who?", "options": ["A", "B"]},
                       {"kind": "vote", "question": 1, "round": 1, "participant": 1, "name": "Ann", "option": 1,
                        "time": "2026-03-02T09:10:00Z"})
        self.drive(TEACH, not_see("teach/votes/1/1"), press("teach/lecture-45"), keys("escape"), [{"frames": 5}],
                   see("teach/votes/1/1"))

    def test_each_class_shows_its_results_and_saves_the_table_of_the_command(self):
        def vote(round_number, participant, option):
            return {"kind": "vote", "question": 1, "round": round_number, "participant": participant,
                    "name": f"Student {participant}", "option": option, "time": "2026-03-02T09:10:00Z"}
        question = {"kind": "question", "question": 1, "lesson": "L18", "text": "Who writes?", "options": ["A", "B"]}
        self.write_log("votes-2026-02-01-100000.jsonl", {"kind": "vote"})
        self.write_log("votes-2026-02-02-100000.jsonl", question, vote(1, 1, 1))
        log = self.write_log("votes-2026-03-02-091500.jsonl", question, vote(1, 1, 2), vote(1, 1, 1), vote(1, 2, 1),
                             vote(1, 3, 2), vote(2, 1, 2), vote(2, 2, 2),
                             {"kind": "answer", "question": 1, "option": 2})
        self.drive([{"size": [1366, 1400]}], TEACH,
                   see("Class of 2026-03-02 09:15", "Who writes?", "Vote 1: 1 of 3 correct", "Vote 2: 2 of 2 correct"),
                   see("teach/votes/1/1/count*2 → 0", "teach/votes/1/2/count*1 → 2"), LEGIBLE,
                   press("teach/votes/csv", "teach/votes/anonymous"), see("091500-anonymous.csv"),
                   press("teach/votes/class/2"), see("1 vote; the answer was not revealed"),
                   press("teach/votes/class/3"), see("line 2 is not a valid"), not_see("teach/votes/csv"))
        for option, ending in ("", ".csv"), ("--anonymous", "-anonymous.csv"):
            self.program.output(f"votes {log} {option} --out command{ending}")
            self.assertEqual((self.home / f"{log.stem}{ending}").read_bytes(),
                             (self.home / f"command{ending}").read_bytes())

    def test_the_page_saves_the_slides_and_the_answer_sheet_of_the_commands(self):
        self.drive(TEACH, press("teach/lecture-45/answers"), job_ends("lecture-45-answers.pdf"),
                   press("teach/lecture-45/slides"), job_ends("lecture-45-slides.pdf"),
                   press("teach/lecture-45/after-class"), job_ends("lecture-45-after-class.pdf"))
        for options, saved in (("--handout --answer-sheet", "answers.pdf"), ("--slides", "slides.pdf"),
                               ("--handout --answers", "after-class.pdf")):
            self.program.output(f"draw lecture-45 {options} --lang en --out {saved}")
            self.assertEqual((self.home / f"lecture-45-{saved}").read_bytes(), (self.home / saved).read_bytes(), saved)

    def write_plan(self, *parts):
        folder = self.home / Path(self.progress).parent / "plans"
        folder.mkdir(parents=True, exist_ok=True)
        plan = {"lockstep_lecture": 3, "title": "Locks: week 7/8", "minutes": 20, "parts": parts,
                "assignment": "homework-45-v3.json"}
        (folder / "mine.json").write_text(json.dumps(plan), encoding="utf-8")
        return str(folder / "mine.json")

    def test_quick_clicks_save_every_file_under_the_title_of_the_lecture(self):
        self.write_plan({"lesson": "L18"})
        buttons = [f"teach/mine/{name}" for name in ("slides", "answers", "handout", "notes", "share")]
        self.drive(OWN_LECTURES, press(*buttons), job_ends("Locks-week-7-8.json"),
                   see("teach/saved/folder"), not_see("teach/saved/open"), LEGIBLE)
        self.assertEqual({path.name.removeprefix("Locks-week-7-8") for path in self.home.glob("Locks-*")},
                         {"-slides.pdf", "-answers.pdf", "-handout.pdf", "-notes.html", ".json"})

    def test_the_slides_link_to_the_homework_on_the_site(self):
        self.write_plan({"lesson": "L18", "to": "a-paused"}, {"title": "Homework", "homework": True})
        self.drive(TEACH, [{"scroll": ["teach/lecture-45", -60]}], press("teach/site/edit"), enter(SITE),
                   [{"scroll": ["teach/site/edit", 60]}, {"scroll": ["teach/lecture-45", -8]}],
                   press("teach/mine/slides"), job_ends("-slides.pdf"))
        pdf = self.home / "Locks-week-7-8-slides.pdf"
        pages = subprocess.check_output(["pdftotext", "-raw", pdf, "-"], encoding="utf-8").split("\f")[:-1]
        self.assertIn(f"{SITE}#homework=", "".join(pages[-1].split()))
        code = ["-f", str(len(pages)), "-r", "72", "-x", "836", "-y", "152", "-W", "380", "-H", "380", "-gray"]
        pixels = subprocess.check_output(["pdftoppm", *code, pdf])
        self.assertGreater(min(pixels.count(0), pixels.count(255)), 380 * 380 / 5, "black and white")

    def test_the_editor_exports_the_steps_of_a_part(self):
        self.write_plan({"lesson": "L18", "from": "a-paused", "to": "a-paused"})
        self.drive([{"size": [1280, 720]}], OWN_LECTURES, press("teach/mine/edit", "editor/export"),
                   see("take/to*4  " + quote("L18/steps/session-expired/headline")), not_see("take/png"),
                   press("take/gif"), job_ends("Saved lockstep"), keys("escape"), not_see("take/gif"),
                   see("editor/present"))
        [animation] = self.home.rglob("*.gif")
        self.assertGreater(animation.read_bytes().count(b"\x21\xf9\x04"), 1, "frames")

    def test_the_results_name_their_lecture(self):
        plan = self.write_plan({"lesson": "L18", "from": "a-paused", "steps": [{"step": "a-paused", "vote": "once"}]})
        log = self.write_log("votes-2026-03-02-091500.jsonl")
        log.unlink()
        self.drive([{"vote": str(log)}, {"present": [plan]}], keys("right"), MOTION_ENDS, keys("o"))
        self.assertEqual(json.loads(log.read_text(encoding="utf-8").splitlines()[0])["lecture"], "Locks: week 7/8")
        self.drive(TEACH, press("teach/votes/class/1"), see("teach/votes/class/1*Locks: week 7/8"))

    def test_closing_an_opened_assignment_leads_to_a_page(self):
        self.drive([{"drop": "lessons/lectures/homework-45-v3.json"}], see("homework/name"), press("page/close"),
                   see("home/continue"),
                   press("area/teach"), [{"scroll": ["teach/lecture-45", -60]}],
                   press("teach/homework", "homework/back", "homework/built-in/homework-45-v3", "page/close"),
                   see("teach/homework"))

    def test_i_do_not_know_is_no_misconception(self):
        unknown = press("checkpoint/skip", "dialog/confirm")
        self.drive(start("Ann"), press("homework/item/checkpoint:00-quick-path"),
                   (unknown + press("checkpoint/next")) * 5, unknown, press("homework/return", "homework/hand-in"))
        report = self.program.output("gradebook lecture-45 hand-in-Ann.json --out scores.csv --lang en")
        self.assertIn("Most-missed questions", report)
        self.assertNotIn("misconception", report)


if __name__ == "__main__":
    unittest.main()
