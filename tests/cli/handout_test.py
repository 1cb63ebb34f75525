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
        planned, named = (re.sub(r"Prediction \d|\s", "", " ".join(self.pages(f"{files} --answer-sheet")))
                          for files in ("lecture-45", lessons))
        self.assertEqual(planned.replace(quote("lecture-45/title").replace(" ", ""), ""), named)

    def test_a_lecture_numbers_its_questions_through_and_fills_its_pages(self):
        pages = self.pages("lecture-45")
        self.assertEqual(re.findall(r"Prediction (\d) of (\d)", " ".join(pages)), [(n, "7") for n in "1234567"])
        for page in pages:
            self.assertTrue(page.count("Prediction") == 2 or page.endswith("Notes"), page)
        answers = " ".join(self.pages("lecture-45 --answer-sheet"))
        self.assertEqual(re.findall(r"Prediction (\d)", answers), list("1234567"))
        self.assertIn("Prediction 7 " + quote("L18/steps/same-stale-write/predict/ask"), answers)

    def test_a_lecture_has_its_questions_in_order_and_those_of_a_lesson_share_a_page(self):
        lessons = self.program.home / "lessons"
        steps = {step["id"]: step for name in ("L03-five-steps", "L08-herd", "L04-ephemeral", "L18-gc-pause")
                 for step in read_json(lessons / f"{name}.json")["steps"] if {"predict", "premise"} <= set(step)}
        for language in "en", "zh":
            def printed(text, page):
                return re.sub(r"\W", "", text[language]) in re.sub(r"\W", "", page)
            pages = self.pages(f"lecture-45 --lang {language}")
            asked = [[name for name, step in steps.items() if printed(step["predict"]["ask"], page)] for page in pages]
            # L08 has no planned vote, so both of its questions have a number. Only a lesson's first has its words.
            self.assertEqual(asked, [["set-watch"], ["watch-first-node"], ["b-crashes"], ["client-checks"], []])
            self.assertEqual([re.findall(r"(\d) (?:of|/) 7", page) for page in pages],
                             [["1", "2"], ["3", "4"], ["5"], ["6", "7"], []])
            for name in "a-releases", "herd-effect", "same-stale-write":
                for option in steps[name]["predict"]["options"]:
                    self.assertFalse(printed(option, "".join(pages[:-1])), option)
            self.assertFalse(any(printed(step["predict"]["why"], "".join(pages[:-1])) for step in steps.values()))
            self.assertTrue(printed(read_json(lessons / "L08-herd.json")["summary"], pages[-1]))

    def test_a_lecture_has_its_title_and_no_situation_that_answers_an_earlier_question(self):
        first, second = self.pages("lecture-45")[:2]
        self.assertEqual([quote("lecture-45/title") in page for page in (first, second)], [True, False])
        self.assertIn(quote("L03/steps/set-watch/premise"), first)
        self.assertIn("lock-0000000001", first)
        self.assertIn("Prediction 2 of 7 (1) (2) (3)", first)
        self.assertNotIn(quote("L03/steps/a-releases/premise"), first + second)
        self.assertEqual(first.count("lock-0000000001"), 1, "pictures")
        with_answers = self.pages("lecture-45 --answers")[1]
        self.assertIn("lock-0000000001", with_answers)
        self.assertIn(quote("L03/steps/a-releases/predict/ask"), with_answers)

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

            rest = letters(self.pages(f"lecture-45 --lang {language}")[-1])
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

    def test_text_slides_open_the_handout_or_follow_the_questions(self):
        plan = self.plan({"title": "Welcome", "text": "Why **locks** fail"}, {"lesson": "L18", "to": "a-paused"},
                         {"title": "End", "text": "Use tokens."})
        [page] = self.pages(plan)
        self.assertRegex(page, "Week 1 Welcome Why locks fail .*Prediction 1 .*End Use tokens.")

    def test_closing_slides_have_their_own_page_if_they_are_long_or_follow_a_recap(self):
        long_text = "\n\n".join(["Use tokens."] * 60)
        for lesson, text in ({"lesson": "L18", "to": "a-paused"}, long_text), ({"lesson": "L08"}, "Use tokens."):
            first, last = self.pages(self.plan(lesson, {"title": "End", "text": text}))
            self.assertEqual(["End Use tokens." in page for page in (first, last)], [False, True])

    def test_a_long_opening_slide_has_its_own_pages(self):
        text = "\n\n".join(f"Paragraph {number}." for number in range(120))
        pages = self.pages(self.plan({"title": "Long", "text": text}, {"lesson": "L18", "to": "a-paused"}))
        self.assertEqual(re.findall(r"Paragraph (\d+)", " ".join(pages)), [str(number) for number in range(120)])

    def test_steps_without_a_question_have_their_narration_and_a_shared_sheet_asks_for_one_name(self):
        _, page = self.pages(self.plan({"lesson": "L01", "to": "oversold"},
                                       {"lesson": "L01", "from": "session-expired", "to": "half-done"},
                                       {"lesson": "L02", "to": "sequential-node"}))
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
