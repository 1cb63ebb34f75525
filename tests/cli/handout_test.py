"""Reads the PDFs of `lockstep draw --handout`. tests/export checks the layout and the content of every page."""

import json
import re
import subprocess
import unittest

from commands_test import CommandTest, quote, read_json
from program import OWN_LESSON


class HandoutTest(CommandTest):
    def pages(self, arguments, order="-raw"):
        """The text of each page, with single spaces."""
        self.program.output(f"draw {arguments} --handout --out paper.pdf")
        text = subprocess.check_output(["pdftotext", order, self.program.home / "paper.pdf", "-"], encoding="utf-8")
        return [" ".join(page.split()) for page in text.split("\f")[:-1]]


class Handouts(HandoutTest):
    def test_options_are_numbered_as_in_presenter_mode_and_on_the_answer_sheet(self):
        lesson = read_json(self.program.home / "lessons/L02-nodes-and-numbers.json")
        first = next(step["predict"] for step in lesson["steps"] if "predict" in step)
        options = [option["en"] for option in first["options"]]
        page = self.pages("L02")[0]
        printed = [int(re.search(r"\((\d)\) " + re.escape(option), page)[1]) for option in options]
        self.assertNotEqual(printed, sorted(printed))

        steps = [{"language": "en"}, {"open": "lessons/L02-nodes-and-numbers.json"}, {"key": "f5"},
                 *[{"key": "right"}] * 4]
        for seed in 1, 2, 3:
            steps += [{"interactive": seed}, {"frames": 2}, *({"where": f"caption/option/{n}"} for n in range(1, 5))]
        self.program.environment.update(LP_NUM_THREADS="1")
        self.program.start_display()
        shown = self.program.output("drive " + self.save(json.dumps({"version": 5, "steps": steps}))).splitlines()
        self.assertEqual(len(shown), 12)
        for first in 0, 4, 8:
            heights = [float(line.split()[-1]) for line in shown[first:first + 4]]
            self.assertEqual([sorted(heights).index(height) + 1 for height in heights], printed)

        [sheet] = self.pages("L02 --answer-sheet")
        self.assertIn(f"({printed[1]}) {options[1]}", sheet)
        self.assertNotIn(options[0], sheet)

    def test_a_folder_is_in_chapter_order_and_named_lessons_keep_theirs(self):
        (self.program.home / "some").mkdir()
        for name in "L08-herd.json", "L41-single-node-lock.json":
            (self.program.home / "some" / name).write_bytes((self.program.home / "lessons" / name).read_bytes())
        first, second = re.escape(f"3.1 {quote('L41/title')}"), re.escape(f"3.3 {quote('L08/title')}")
        self.assertRegex(self.pages("some --answer-sheet")[0], f"{first}.*{second}")
        self.assertRegex(self.pages("L08 L41 --answer-sheet")[0], f"{second}.*{first}")

    def test_long_narration_continues_on_more_pages(self):
        lesson = read_json(OWN_LESSON)
        for step in lesson["steps"]:
            step.pop("predict", None)
        lesson["steps"][0]["text"]["en"] = "\n\n".join(f"Paragraph {number}." for number in range(200))
        pages = self.pages(self.save(lesson))
        self.assertEqual(re.findall(r"Paragraph (\d+)", " ".join(pages)), [str(number) for number in range(200)])
        self.assertIn("Program listing: A", pages[-2])

    def test_a_lecture_plan_names_its_lessons(self):
        parts = read_json(self.program.home / "lessons/lectures/lecture-45.json")["parts"]
        lessons = " ".join(part["lesson"] for part in parts if "lesson" in part)
        planned, named = (re.sub(r"Prediction \d+|\s", "", " ".join(self.pages(f"{files} --answer-sheet")))
                          for files in ("lecture-45", lessons))
        self.assertEqual(planned.replace(quote("lecture-45/title").replace(" ", ""), ""), named)

    def test_a_lecture_numbers_every_question_of_its_slides(self):
        count = self.program.output("lecture lecture-45").count("\n    Answer: ")
        expected = [str(number + 1) for number in range(count)]
        for options in "", "--answers":
            pages = " ".join(self.pages(f"lecture-45 {options}"))
            self.assertEqual(re.findall(rf"Prediction (\d+) of {count}", pages), expected)
        answers = " ".join(self.pages("lecture-45 --answer-sheet"))
        self.assertEqual(re.findall(r"Prediction (\d+)", answers), expected)
        self.assertIn(f"Prediction {count} " + quote("L18/steps/same-stale-write/predict/ask"), answers)

    def test_a_lecture_has_only_answer_boxes_after_its_first_question(self):
        for plan in "lecture-45", "lecture-90":
            first, *others = self.pages(plan)
            self.assertIn(quote(f"{plan}/title"), first)
            self.assertIn("lock-0000000001", first)
            self.assertEqual(first.count("Prediction"), 1)
            boxes = r"Prediction \d+ of \d+ Lesson [\d.]+, step \d+( \(\d\))+ Reason"
            self.assertTrue(others)
            for page in others:
                self.assertRegex(page, rf"\AThe other questions [^.]*\.( {boxes})+( Notes)?\Z")

    def test_the_lines_for_notes_start_below_the_last_reason(self):
        self.assertTrue(self.pages(self.plan({"lesson": "L18"}), order="-layout")[1].endswith("Reason Notes"))

    def test_an_answer_box_has_the_step_that_the_notes_and_the_slide_have(self):
        plan = self.plan({"lesson": "L08", "to": "watch-first-node"}, {"lesson": "L18", "from": "client-checks"})
        ask = quote("L18/steps/same-stale-write/predict/ask")
        step = re.search(rf"Step (\d+): {re.escape(ask)}", self.program.output(f"lecture {plan}"))[1]
        self.assertIn(f"Lesson 6.1, step {step} (1) (2) Reason", self.pages(plan)[1])

    def test_with_answers_a_lecture_has_every_question_with_its_picture(self):
        second = self.pages("lecture-45 --answers")[1]
        self.assertIn("lock-0000000001", second)
        self.assertIn(quote("L03/steps/a-releases/predict/ask"), second)

    def test_claims_about_one_run_are_not_printed_and_a_lecture_ends_with_recaps_and_slides(self):
        def letters(text):
            """Without lesson ids and the numbers that replace them."""
            return re.sub(r"L\d+|[\W\d]", "", text)
        lessons = [read_json(self.program.home / f"lessons/{name}.json")
                   for name in ("L03-five-steps", "L08-herd", "L04-ephemeral", "L18-gc-pause")]
        for language, heading in ("en", "Conditions and advice"), ("zh", "适用条件与建议"):
            own = letters(self.pages(f"L03 --lang {language}")[-1])
            self.assertIn(letters(lessons[0]["summary"][language]), own)
            for claim in lessons[0]["claims"]:
                self.assertNotIn(letters(claim["text"][language]), own)

            rest = letters(self.pages(f"lecture-45 --answers --lang {language}")[-1])
            for lesson in lessons:
                recap = letters(lesson["title"][language] + lesson["summary"][language])
                if "conditions" in lesson:
                    recap += letters(heading + lesson["conditions"][language])
                self.assertIn(recap, rest)
                rest = rest.replace(recap, "")
            slides = read_json(self.program.home / "lessons/lectures/lecture-45.json")["parts"][-3:-1]
            closing = letters("".join(slide["title"][language] + slide["text"][language] for slide in slides))
            self.assertIn(rest, (f"Summary{closing}Notes", f"小结{closing}笔记"))

    def plan(self, *parts):
        return self.save({"lockstep_lecture": 3, "title": "Week 1", "minutes": 20, "parts": parts})

    def test_text_slides_open_the_handout_and_close_it_unless_they_could_give_an_answer_away(self):
        def plan(last_step):
            return self.plan({"title": "Welcome", "text": "Why **locks** fail"}, {"lesson": "L18", "to": last_step},
                             {"title": "End", "text": "Use tokens."})
        [page] = self.pages(plan("a-paused"))
        self.assertRegex(page, "Week 1 Welcome Why locks fail .*Prediction 1 ")
        self.assertNotIn("Use tokens.", page)
        self.assertIn("End Use tokens.", self.pages(plan("a-paused") + " --answers")[-1])
        self.assertIn("End Use tokens.", self.pages(plan("first-write"))[-1])

    def test_a_long_opening_slide_has_its_own_pages(self):
        text = "\n\n".join(f"Paragraph {number}." for number in range(120))
        pages = self.pages(self.plan({"title": "Long", "text": text}, {"lesson": "L18", "to": "a-paused"}))
        self.assertEqual(re.findall(r"Paragraph (\d+)", " ".join(pages)), [str(number) for number in range(120)])

    def test_steps_without_a_question_have_their_narration_and_a_shared_sheet_asks_for_one_name(self):
        [page] = self.pages(self.plan({"lesson": "L02", "to": "sequential-node"},
                                      {"lesson": "L18", "to": "first-write"}))
        self.assertIn(re.sub(r"\W", "", quote("L02/steps/sequential-node/text")), re.sub(r"\W", "", page))
        self.assertEqual(page.count("Name"), 1)

    def test_a_checkpoint_of_an_earlier_edition_has_its_questions(self):
        for edition in "0.2.0", "0.3.0":
            paper = json.loads(self.program.output(f"checkpoint 6 --edition {edition} --seed 7 --format json"))
            pages = self.pages(f"checkpoint:6@{edition} --seed 7")
            for page, question in zip(pages, paper["questions"], strict=True):
                self.assertIn(question["ask"], page)
                self.assertIn(f", edition {edition}, seed 7", page)

    def test_a_lecture_prints_the_questions_of_its_checkpoint(self):
        words = {"en": "N"}
        part = {"checkpoint": "6", "seed": 7, "minutes": 2, "notes": words, "steps": [{"step": 2, "notes": words}]}
        [page] = self.pages(self.save({"lockstep_lecture": 2, "title": words, "minutes": 2, "parts": [part]}))
        self.assertRegex(page, "seed 7.*Question 2 of 6")

    def test_a_checkpoint_has_a_page_for_each_question_of_its_seed(self):
        questions = json.loads(self.program.output("checkpoint 6 --seed 7 --format json"))["questions"]
        pages = self.pages("checkpoint:6 --seed 7")
        self.assertEqual(len(pages), len(questions))
        for number, (page, question) in enumerate(zip(pages, questions), 1):
            self.assertIn(f"Question {number} of 6 {question['ask']}", page)
            self.assertIn("seed 7", page)
        self.assertRegex(" ".join(pages), r"\(1\) (\w+): \d+ \(2\) \1: \d+")

    def test_a_review_prints_its_code_and_listings_have_no_placeholders(self):
        self.assertIn("14 jedis.del(KEY); 15", self.pages("R03")[0])
        self.assertNotIn("other variants", " ".join(self.pages("L27")))

    def test_bad_usage(self):
        self.assertIn("06-fencing", self.error("draw checkpoint:99 --handout --out a.pdf"))
        self.assertIn("add --handout", self.error("draw L18 --seed 2 --out a.pdf"))
        self.assertIn("add --handout", self.error("draw L18 --answer-sheet --out a.pdf"))
        self.assertIn("either", self.error("draw L18 --handout --answers --answer-sheet --out a.pdf"))


class WholeCourse(HandoutTest):
    def test_lessons_names_the_course_in_any_folder(self):
        (self.program.home / "lessons").unlink()
        numbers = re.findall(r"^L\d+  (\d+)\.(\d+) ", self.program.output("list"), re.M)
        expected = [f"{chapter}.{lesson}" for chapter, lesson in sorted((int(a), int(b)) for a, b in numbers)]
        for language in "en", "zh":
            pages = self.pages(f"lessons --lang {language}", order="-layout")
            self.assertEqual(list(dict.fromkeys(page.split()[0] for page in pages)), expected)


if __name__ == "__main__":
    unittest.main()
