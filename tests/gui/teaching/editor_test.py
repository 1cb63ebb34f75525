"""Builds a lecture on the Teach page, and gives it."""

import json
import unittest

from homework_test import HomeworkCase, enter, keys, not_see, press, read_json, see, until

TEACH = keys("ctrl+h") + press("home/teach")
RUN = {"clients": [{"id": "A"}, {"id": "B"}]}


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
                   press("editor/add-scene", "editor/runs", "editor/add/run/Two buyers"), see("3 parts", "Saved."),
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
        self.edit(press("editor/present"), see("step 1 of 3"), page_down(2), see("caption/option/1"), page_down(3),
                  see("2 clients: A and B"), keys("g"), not_see("run-"), keys("escape"),
                  page_down(2), see("Between"), page_down(1), see("The situation so far"),
                  keys("pageup"), see("Between"), keys("pageup"), see("step 2 of 2"))

    def test_parts_are_moved_removed_and_restored(self):
        self.write_plan(*({"title": title, "text": "x"} for title in "ABC"))
        self.edit([{"drag": ["editor/part/1", 0, 200]}], keys("alt+up"))
        self.assertEqual([part["title"] for part in self.plan()["parts"]], list("BAC"))
        self.edit(press("editor/part/3"), keys("delete"), see("2 parts"), press("editor/up"), keys("ctrl+z", "ctrl+z"),
                  see("3 parts"), [{"expect_disabled": "editor/undo"}], keys("ctrl+y"))
        self.assertEqual([part["title"] for part in self.plan()["parts"]], list("BA"))

    def test_votes_and_questions_count_towards_the_time(self):
        self.write_plan({"lesson": "L18", "to": "a-paused"}, {"checkpoint": "6"})
        self.edit(see("about 14 minutes"), press("editor/vote/3"), see("1 vote", "about 15 minutes"),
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
                  see("Part 1 is left out", "Lesson step 1 of"))
        report = self.program.run(f"check {self.progress.parent}/plans/my-lecture.json").stderr
        self.assertIn("#/parts/0/lesson", report)

    def test_a_copy_keeps_its_homework_for_a_colleague(self):
        self.drive(TEACH, press("teach/lecture-45/copy"), see("(copy)"), keys("delete", "escape"),
                   [{"scroll": ["teach/lecture-45", -8]}], press("teach/my-lecture-45/share"),
                   see("my-lecture-45.json"),
                   press("teach/my-lecture-45/delete", "dialog/confirm"), not_see("teach/my-lecture-45"),
                   press("teach/open"), enter(str(self.home / "my-lecture-45.json")), until("editor/part/1"))
        self.assertEqual(self.plan("my-lecture-45")["parts"], read_json(self.home / "my-lecture-45.json")["parts"])
        self.assertIn("homework-45-v3", self.program.output("assignment my-lecture-45.json"))


if __name__ == "__main__":
    unittest.main()
