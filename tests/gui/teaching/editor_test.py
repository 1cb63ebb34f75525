"""Builds a lecture on the Teach page, and gives it."""

import json
import subprocess
import unittest
from pathlib import Path

from homework_test import HomeworkCase, enter, keys, not_see, press, quote, read_json, see, until

TEACH = keys("ctrl+h") + press("home/teach")
RUN = {"clients": [{"id": "A"}, {"id": "B"}]}
SHOP = read_json(Path(__file__).resolve().parents[3] / "assets/plays.json")["shop"]["scenario"]
PAUSE = [{"after_ms": 1000, "do": ["pause A"]}, {"after_ms": 12000, "do": ["resume A"]}]


def typed(text):
    return [{"type": text}]


def page_down(times):
    return (keys("pagedown") + [{"frames": 900}]) * times


class Editor(HomeworkCase):
    def plan(self, name="my-lecture"):
        return read_json(self.progress.parent / f"plans/{name}.json")

    def write_plan(self, *parts, name="my-lecture"):
        folder = self.progress.parent / "plans"
        folder.mkdir(parents=True, exist_ok=True)
        plan = {"lockstep_lecture": 3, "title": "Week 7", "minutes": 20, "parts": parts}
        (folder / f"{name}.json").write_text(json.dumps(plan), encoding="utf-8")

    def edit(self, *steps):
        self.drive(TEACH, [{"scroll": ["teach/lecture-45", -6]}], press("teach/my-lecture/edit"), *steps)

    def test_a_new_lecture_is_built_and_presented(self):
        self.folder.mkdir(parents=True)
        (self.folder / "Two buyers.json").write_text(json.dumps(RUN), encoding="utf-8")
        self.drive(TEACH, [{"scroll": ["teach/lecture-45", -6]}], press("teach/new"),
                   [{"expect_disabled": "editor/present"}], press("page/title"), enter("Week 7"),
                   press("editor/add-text"), typed("Why locks"), keys("tab"), enter("One"), typed("two"),
                   press("editor/add-scene", "editor/add/L01", "editor/step/3", "editor/step/2"), see("steps 2 to 3"),
                   press("editor/notes", "editor/notes-text"), typed("Go slowly"),
                   press("editor/add-scene", "editor/runs", "editor/add/run/Two buyers"),
                   see("2 scenes, 1 text slide", "Saved."),
                   press("editor/present"), see("Why locks"), page_down(1), see("The situation so far"),
                   keys("escape"), see("editor/present"))
        slide, lesson, run = self.plan()["parts"]
        self.assertEqual(self.plan()["title"], "Week 7")
        self.assertEqual(slide, {"title": "Why locks", "text": "One\ntwo"})
        self.assertEqual(lesson.keys(), {"lesson", "from", "to", "notes"})
        self.assertEqual(run, {"title": "Two buyers", "run": RUN})
        self.assertIn("Go slowly", self.program.output(f"lecture {self.progress.parent}/plans/my-lecture.json"))

    def test_a_clicker_goes_through_ranges_and_runs_in_both_directions(self):
        self.write_plan({"lesson": "L18", "to": "a-paused"}, {"title": "Two buyers", "run": RUN, "to": "acquired"},
                        {"title": "Between", "text": " "}, {"lesson": "L18", "from": "a-paused", "to": "a-paused"})
        self.edit(press("editor/present"), see("step 1 of 16"), page_down(2), see("caption/option/1"), page_down(4),
                  see("2 clients: A and B"), keys("g"), not_see("run-"), keys("escape"),
                  page_down(2), see("Between"), page_down(1), see("The situation so far"),
                  keys("pageup"), see("Between"), keys("pageup"), see("step 2 of 6"))

    def test_pasted_lines_stay_lines_in_a_text_and_are_joined_in_a_title(self):
        self.write_plan({"title": "Old", "text": "- one\n- two\n"})
        self.edit(press("editor/slide-text"), keys("ctrl+a", "ctrl+c", "right", "ctrl+v"),
                  press("editor/slide-title"), keys("ctrl+a", "ctrl+v"))
        self.assertEqual(self.plan()["parts"], [{"title": "- one - two", "text": "- one\n- two\n" * 2}])

    def test_a_saved_file_is_announced_until_the_plan_changes(self):
        self.write_plan({"lesson": "L08"})
        saved = [{"wait_until": {"on_screen": "Week-7-notes.html", "frames": 100000}}]
        self.edit(press("editor/print-notes"), saved, press("editor/add-text"), not_see("Week-7-notes.html"))

    def test_the_handout_keeps_the_numbers_of_a_list_and_prints_its_heading_once(self):
        self.write_plan({"lesson": "L18", "to": "a-paused"}, {"title": "Summary", "text": "1. Fence\n2. Retry"})
        self.program.output(f"draw {self.progress.parent}/plans/my-lecture.json --handout --answers --out all.pdf")
        text = subprocess.check_output(["pdftotext", "-layout", self.home / "all.pdf", "-"], encoding="utf-8")
        self.assertRegex(text, r"1\. +Fence\s+2\. +Retry")
        self.assertEqual(text.count("Summary"), 1)

    def test_f5_presents_the_plan_that_is_being_edited(self):
        self.write_plan({"lesson": "L08"})
        self.edit(keys("f5"), see("3.3  ·  Lesson step 1 of"))

    def test_the_class_is_asked_to_discuss_between_two_votes(self):
        self.write_plan({"lesson": "L18", "from": "a-paused", "steps": [{"step": "a-paused", "vote": "twice"}]})
        self.edit(keys("f5"), page_down(1), [{"vote": "votes.jsonl"}], page_down(2), see("Discuss with a neighbor"),
                  page_down(2), not_see("Discuss with a neighbor"))

    def test_a_client_does_not_show_what_it_read_in_an_earlier_turn(self):
        pause = {"when": [{"at": "/facts/grants", "min": 2}], "at_line": {"client": "B", "line": "write"},
                 "do": ["pause B"], "any_visit": True, "for_ms": 12000}
        self.write_plan({"title": "shop", "run": {**SHOP, "steps": [pause]}})
        self.edit(keys("f5"), page_down(3), see("A gets the lock", "has read 899"), not_see("has read 900"))

    def test_a_sandbox_scene_has_headlines_and_ends_with_the_faults_last_effect(self):
        self.write_plan({"title": "shop", "run": {**SHOP, "steps": PAUSE}})
        self.edit(press("editor/slide-title"), keys("ctrl+a"), enter("A long pause"), press("editor/present"),
                  see("A long pause"), page_down(2), see("A's session expires"), not_see("on zk1"), page_down(8),
                  keys("pagedown"),
                  see("A learns that it has lost the lock", "End of the lecture"), not_see("time limit"),
                  keys("escape"), see("teach/my-lecture/edit"), keys("escape"), see("home/teach"))

    def test_a_range_keeps_its_step_numbers_and_a_resumed_lecture_leads_to_the_teach_page(self):
        self.write_plan({"lesson": "L01", "to": "oversold"}, {"lesson": "L01", "from": "session-expired",
                                                              "to": "half-done"})
        self.edit(press("editor/present"), keys("g"), see("overview/part/1*(1–2)", "overview/part/2*(10–11)"),
                  press("overview/part/2"), see("overview/step/2*10  "), press("overview/step/2"),
                  see("Lesson step 10 of"))
        self.drive(see("lecture/resume*1.1, step 10"), press("lecture/resume"), see("Lesson step 10 of"),
                   keys("escape"), see("teach/lecture-45"))
        self.assertIn("Step 10", self.program.output(f"lecture {self.progress.parent}/plans/my-lecture.json"))

    def test_the_situation_after_a_headline_that_asks_has_the_narration(self):
        self.write_plan({"lesson": "L02", "from": "sequential-node"})
        self.edit(press("editor/present"), see("The situation so far", quote("L02/steps/start/text")))

    def test_an_unchanged_new_lecture_is_dropped_and_one_without_scenes_is_not_offered(self):
        self.write_plan({"title": "Hello", "text": "x"}, name="texts")
        self.drive([{"size": [1366, 1400]}], TEACH, press("teach/new"), [{"frames": 30}], keys("escape"),
                   see("Add a scene before you present", "teach/texts/edit"), not_see("Present (20 min)"))
        self.assertEqual([file.name for file in (self.progress.parent / "plans").iterdir()], ["texts.json"])

    def test_escape_closes_only_the_innermost_thing(self):
        self.write_plan({"title": "Hello", "text": "x"})
        self.edit(press("editor/slide-title"), keys("ctrl+a"), typed("Kept"), keys("escape"), see("editor/part/1*Kept"),
                  press("editor/add-scene"), see("editor/lessons"), keys("escape"), not_see("editor/lessons"),
                  keys("?"), see("Alt+↑", "Ctrl+Y"), keys("escape"), see("editor/part/1*Kept"), not_see("Ctrl+Y"),
                  keys("escape"), see("teach/my-lecture/edit"))

    def test_a_dropped_or_opened_plan_is_edited_and_a_copy_is_named_in_the_windows_language(self):
        plan = {"lockstep_lecture": 3, "title": "锁入门", "minutes": 20, "parts": [{"lesson": "L08"}]}
        (self.home / "week.json").write_text(json.dumps(plan), encoding="utf-8")
        self.drive(keys("ctrl+o"), enter(str(self.home / "week.json")), until("editor/part/1"))
        self.drive([{"size": [1366, 1400]}, {"language": "zh"}, {"drop": "week.json"}], see("editor/part/1"),
                   press("page/close", "teach/my-week/copy"), see("page/title*锁入门（副本）"))

    def test_parts_are_moved_removed_and_restored(self):
        self.write_plan(*({"title": title, "text": "x"} for title in "ABC"))
        self.edit([{"drag": ["editor/part/1", 0, 200]}], keys("alt+up"))
        self.assertEqual([part["title"] for part in self.plan()["parts"]], list("BAC"))
        self.edit(press("editor/part/3"), keys("delete"), see("2 text slides"), press("editor/up"),
                  keys("ctrl+z", "ctrl+z"),
                  see("3 text slides"), [{"expect_disabled": "editor/undo"}], keys("ctrl+y"))
        self.assertEqual([part["title"] for part in self.plan()["parts"]], list("BA"))

    def test_votes_and_questions_count_towards_the_time(self):
        self.write_plan({"lesson": "L18", "to": "a-paused"}, {"checkpoint": "6"})
        self.edit(see("about 15 minutes"), press("editor/vote/3"), see("1 vote", "about 16 minutes"),
                  press("editor/vote/3", "editor/length/less"), see("3 more than the class has"),
                  press("editor/minutes/less"), see("need about 6 minutes"),
                  press("editor/part/2", "editor/question/1", "editor/question/2"), see("4 questions"),
                  not_see("more than the class has"))
        lesson, checkpoint = self.plan()["parts"]
        self.assertEqual(lesson["steps"], [{"step": "a-paused", "vote": "twice"}])
        self.assertEqual(len(checkpoint["steps"]), 4)

    def test_a_broken_part_is_named_and_left_out(self):
        self.write_plan({"lesson": "L99"}, None, {"lesson": "L08"})
        self.edit(see("Part 1 cannot be read", "names no single lesson"), press("editor/part/2", "editor/present"),
                  see("Lesson step 1 of"), not_see("left out"), keys("g"), see("overview/part/1*3.3"),
                  not_see("cannot be read"))
        report = self.program.run(f"check {self.progress.parent}/plans/my-lecture.json").stderr
        self.assertIn("#/parts/0/lesson", report)

    def test_a_copy_keeps_its_homework_for_a_colleague(self):
        name = "Distributed-locks-in-45-minutes-copy"
        self.drive(TEACH, press("teach/lecture-45/copy"), see("(copy)"), keys("delete", "escape"),
                   [{"scroll": ["teach/lecture-45", -8]}], press("teach/my-lecture-45/share"),
                   [{"wait_until": {"on_screen": f"{name}.json", "frames": 100000}}],
                   press("teach/my-lecture-45/delete", "dialog/confirm"), not_see("teach/my-lecture-45"),
                   press("teach/open"), enter(str(self.home / f"{name}.json")), until("editor/part/1"))
        self.assertEqual(self.plan(f"my-{name}")["parts"], read_json(self.home / f"{name}.json")["parts"])
        self.assertIn("homework-45-v3", self.program.output(f"assignment {name}.json"))


if __name__ == "__main__":
    unittest.main()
