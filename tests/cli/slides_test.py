"""Reads the PDF of `lockstep draw --slides`, and the pictures in a lecture's printed notes."""

import re
import subprocess
import unittest

from commands_test import CommandTest, quote, read_json


def letters(text):
    return re.sub(r"\W", "", text)


class Slides(CommandTest):
    def pages(self, arguments):
        self.program.output(f"draw {arguments} --slides --out slides.pdf")
        text = subprocess.check_output(["pdftotext", "-raw", self.program.home / "slides.pdf", "-"], encoding="utf-8")
        return text.split("\f")[:-1]

    def plan(self, *parts):
        parts = [{"minutes": 5, "notes": "Private note", **part} for part in parts]
        return self.save({"lockstep_lecture": 3, "title": "Week 1", "minutes": 5 * len(parts), "parts": parts})

    def test_every_text_slide_and_step_has_a_page_in_its_order(self):
        parts = read_json(self.program.home / "lessons/lectures/lecture-90.json")["parts"]
        for language in "en", "zh":
            titles = []
            for part in parts:
                if "lesson" in part:
                    steps = self.program.output(f"lecture --ids {part['lesson']} --lang {language}")
                    titles += re.findall(r"^ ?\d+  (?!comparison)\S+ +(.*)", steps, re.M)
                else:
                    titles.append(part["title"][language])
            self.assertGreater(len(titles), 80)
            pages = self.pages(f"lecture-90 --lang {language}")
            remaining = iter(pages)
            for title in titles:
                self.assertTrue(any(letters(title) in letters(page) for page in remaining), title)
            references = r"\bL\d\d\b|[(（](?:see |见 ?)?\d+\.\d[)）]|lockstep\.html"
            self.assertEqual(re.findall(references, "".join(pages)), [])

    def test_a_question_comes_before_its_answer_and_the_planned_options_are_played(self):
        steps = [{"step": "session-closed", "play": ["kill-b"], "notes": "Ask."}]
        pages = [letters(page) for page in self.pages(self.plan({"lesson": "L04", "steps": steps}))]
        why = letters(quote("L04/steps/b-crashes/predict/why"))
        asking = [page for page in pages if letters(quote("L04/steps/b-crashes/predict/ask")) in page]
        self.assertEqual([why in page for page in asking], [False, True])
        self.assertEqual(sum("CutBofffor05s" in page for page in pages), 1)
        self.assertEqual(sum("Maketheoutagelast7seconds" in page for page in pages), 2)
        self.assertNotIn("Privatenote", "".join(pages))

    def test_sliders_have_the_positions_of_the_plan(self):
        def pages(*pauses):
            steps = [{"step": "pause-length", "play": [{"pause": pause} for pause in pauses]}]
            part = {"lesson": "L18", "from": "pause-length", "to": "pause-length", "steps": steps}
            return self.pages(self.plan(part))
        one, two = pages(9000), pages(9000, 13000)
        self.assertEqual(len(one) + 1, len(two))
        self.assertRegex(two[-1], r"\b13(\.0)?\ss")

    def test_a_checkpoint_and_a_code_review_have_their_slides(self):
        text = " ".join(self.pages(self.plan({"checkpoint": "6"}, {"lesson": "R03"})))
        self.assertGreaterEqual(text.count("✓"), 6)
        self.assertRegex(text, r"14\s+jedis\.del\(KEY\);")
        self.assertNotRegex(text, r"lesson L\d")

    def test_the_homework_slide_has_the_link_and_the_qr_code_of_a_site(self):
        def white_pixels():
            """Of the last page."""
            subprocess.run(["pdftoppm", "-gray", "-r", "20", "-f", str(len(pages)), "-singlefile", "slides.pdf", "end"],
                           cwd=self.program.home, check=True)
            return (self.program.home / "end.pgm").read_bytes().count(255)
        pages = self.pages("lecture-45")
        without_code = white_pixels()
        pages = self.pages("lecture-45 --site https://example.org/lockstep.html")
        self.assertIn("https://example.org/lockstep.html#", "".join(pages[-1].split()))
        self.assertGreater(white_pixels(), without_code + 200)
        self.assertIn("--site", self.error("draw lecture-45 --slides --site nowhere --out a.pdf"))
        self.assertIn("add --slides", self.error("draw lecture-45 --handout --site https://example.org --out a.pdf"))

    def test_a_sandbox_scene_names_things_as_its_picture_does_and_repeats_no_caption(self):
        faults = ["cut A-zk1", "heal A-zk1", "hold B>db", "let go B>db", "pause zk1", "resume zk1", "expire B"]
        steps = [{"after_ms": 200, "do": [fault]} for fault in faults]
        holders = [{"id": name, "job": {"work_ms": 5000}} for name in "AB"]
        seller = {"id": "A", "job": {"changes": [-3], "added_by": "resource"}}
        plan = self.plan({"title": "Faults", "run": {"clients": holders, "steps": steps}},
                         {"title": "Sale", "run": {"clients": [seller], "resource": {"initial": 9}}})
        english = ["A is cut off from ZooKeeper", "Messages from B to the database are held up", "ZooKeeper is paused",
                   "A deducts 3"]
        for language, headlines in ("en", english), ("zh", ["B 发往数据库的消息被延迟", "A 扣减 3"]):
            pages = self.pages(f"{plan} --lang {language}")
            self.assertNotRegex(" ".join(pages), r"\bdb\b|zk1|B#1")
            for headline in headlines:
                self.assertEqual(max(letters(page).count(letters(headline)) for page in pages), 1, headline)

    def test_bad_input_writes_nothing(self):
        long_text = self.plan({"title": "Long", "text": "\n\n".join(["A line."] * 60)}, {"lesson": "L04"})
        self.assertIn('/parts/0: the text of "Long" does not fit', self.error(f"draw {long_text} --slides --out a.pdf"))
        self.assertIn("lists the plans", self.error("draw lecture-60 --slides --out a.pdf"))
        self.assertIn(".pdf", self.error("draw lecture-45 --slides --out a.png"))
        self.assertIn("remove --slides", self.error("draw lecture-45 --slides --handout --out a.pdf"))
        self.assertEqual(list(self.program.home.glob("a.*")), [])

    def test_printed_notes_have_a_headline_and_a_picture_for_each_step(self):
        self.program.output(f"lecture {self.plan({'lesson': 'L04'})} --out notes.html")
        page = (self.program.home / "notes.html").read_text(encoding="utf-8")
        steps = re.findall(r"<h3>Step (\d+): .*</h3>\n<figure><svg", page)
        self.assertEqual(steps, [str(number) for number in range(1, 12)])
        self.assertIn("Step 2: " + quote("L04/steps/session-timer/headline"), page)


if __name__ == "__main__":
    unittest.main()
