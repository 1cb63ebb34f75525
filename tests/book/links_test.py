"""The links between the book and build-web/lockstep.html, which `tests/run --all` builds."""

import base64
import json
import shutil
import sys
import unittest
from urllib.parse import parse_qsl

from exported import CROWD, TESTS, BookTest, crowded_lesson

sys.path += [str(TESTS / "support"), str(TESTS / "web")]
from browser import PAGE, LockstepPage, wait_for  # noqa: E402
from sampling import sample  # noqa: E402
from selenium.webdriver import Keys  # noqa: E402

# Each figure's link, with the moments that it is beside: two in a comparison.
FIGURES = """[...document.querySelectorAll(".tools")].map((tools) => {
  const step = tools.closest(".step");
  return {
    link: tools.querySelector("a.app").hash.slice(1),
    moments: [...(step?.querySelectorAll(".tools") ?? [tools])].map((one) => one.dataset.moment).join(" "),
    step: step?.id,
    counter: step?.querySelector("h2").textContent.match(/\\d+ of \\d+/)[0],
  };
})"""
OPEN = """((link, counter) => {
  const problem = app.follow(link, false);
  drawFrame();
  const address = app.status().link;
  return {problem, address, moments: app.moments(), back: bookPage(new URLSearchParams(address)),
          hasCounter: link.includes("at=comparison") || app.shows("Lesson step"),
          counted: app.shows(link.includes("at=comparison") ? "comparison/left" : `Lesson step ${counter}`)};
})(...arguments)"""


def fields_of(fragment):
    return dict(parse_qsl(fragment))


def source_field(lesson):
    return "source=" + base64.urlsafe_b64encode(json.dumps(lesson).encode()).decode().rstrip("=")


class Links(BookTest):
    @classmethod
    def prepare(cls):
        cls.book.parent.mkdir()
        cls.app = (cls.book.parent / "lockstep.html").as_uri()
        shutil.copy(PAGE, cls.book.parent)

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.page = LockstepPage(cls.program.home / "browser")
        cls.addClassCleanup(cls.page.close)
        cls.page.resize(1100, 760)

    def tearDown(self):
        self.assertEqual([], self.page.errors())

    def open_book(self, name):
        self.page.go("about:blank")
        self.page.go(f"{self.book.as_uri()}/en/{name}")

    def read_text_version(self):
        """Returns the id of the step that the book opens at."""
        self.page.press("Tab")
        self.page.send_keys("Enter")
        return self.page.wait("document.querySelector('.step.current')?.id")

    def test_every_figure_opens_its_moment(self):
        figures = []
        for path in sorted((self.book / "en").glob("*/*.html")):
            name = path.relative_to(self.book / "en").as_posix()
            if 'class="app"' in path.read_text(encoding="utf-8"):
                self.open_book(name)
                figures += [(name, figure) for figure in self.page.evaluate(FIGURES)]
        self.assertLessEqual({f"lessons/{lesson}.html" for lesson in [*self.lessons, "M01", "L18-2"]},
                             {name for name, _ in figures})
        for field in "verdict", "variant", "moment":
            self.assertTrue(any(field in fields_of(figure["link"]) for _, figure in figures), field)

        self.page.load("lang=en", self.app)
        pages = sample(sorted({name for name, _ in figures}), 8)
        has_counter = []
        for number, (name, figure) in enumerate(figures):
            if name not in pages or (number > 0 and figures[number - 1] == (name, figure)):
                continue
            with self.subTest(page=name, link=figure["link"][-60:]):
                shown = self.page.evaluate(OPEN, figure["link"], figure["counter"])
                self.assertEqual(("", figure["moments"]), (shown["problem"], shown["moments"]))
                self.assertEqual(fields_of(figure["link"]), fields_of(shown["address"]))
                if figure["step"]:
                    # A long text displaces the counter, which the toolbar's dashes repeat.
                    self.assertEqual(shown["hasCounter"], shown["counted"], figure["counter"])
                    has_counter.append(shown["hasCounter"])
                if "route" in fields_of(figure["link"]):
                    self.assertEqual(f"{name}#{figure['step']}", shown["back"])
        self.assertGreaterEqual(has_counter.count(True), has_counter.count(False))

    def test_the_text_version_opens_at_the_same_step(self):
        for link, step in (("lesson=L18&route=7", "at-update-lost"),
                           ("lesson=L18&variant=no-check&step=3", "at-a-paused")):
            self.page.load(f"{link}&lang=en", self.app)
            self.assertEqual(step, self.read_text_version())

    def test_a_teachers_lesson_travels_in_the_link(self):
        page = self.page
        for name, step in ("M01", "at-paused"), ("L18-2", "verdict-at-start"):
            self.open_book(f"lessons/{name}.html#{step}")
            moment = page.evaluate("document.querySelector('.current .tools').dataset.moment")
            page.driver.find_element("css selector", ".current a.app").send_keys(Keys.RETURN)
            wait_for(lambda: page.url().startswith(self.app), "the app")
            page.wait_for_start()
            page.reload()
            self.assertEqual((moment, ""), (page.evaluate("app.moments()"), page.banner()))
            self.assertEqual(step, self.read_text_version())

    def test_an_invalid_link_changes_nothing(self):
        page = self.page
        lesson = crowded_lesson()
        link = f"{source_field(lesson)}&step=2&at=end&lang=en"
        page.load(link, self.app)
        renamed = {**lesson, "title": {"en": "Renamed", "zh": "Renamed"}}
        for bad, message in ((link[:200], "incomplete"), ("source=!", "incomplete"), ("source=", "incomplete"),
                             (source_field({**lesson, "minutes": "one"}), "/minutes"),
                             (source_field({**lesson, "id": "../browser/x"}), "/id"),
                             (source_field(lesson["scenario"]), "a scenario"),
                             (f"{source_field(renamed)}&step=0", 'no step "0"'),
                             (f"{source_field(renamed)}&step=2&verdict=0", "no question"),
                             ("lesson=L18&route=3&verdict=x", "no question")):
            page.follow(bad)
            self.assertIn(message, page.banner())
            self.assertEqual(link, page.fragment())
        self.assertIn("A crowd", page.evaluate("program.FS.readFile('/Links/L18.json', {encoding: 'utf8'})"))
        page.follow("lesson=L18&route=1")
        self.assertFalse(page.shows(f"client/C{CROWD}"))
        page.traverse(-1)
        self.assertIn("A crowd", page.driver.title)

    def test_a_chapter_opens_its_checkpoint(self):
        self.open_book("chapters/03-fair-lock.html")
        self.page.driver.find_element("link text", "Take the checkpoint in the app").send_keys(Keys.RETURN)
        wait_for(lambda: self.page.url().startswith(self.app), "the app")
        self.page.wait_for_start()
        self.assertTrue(self.page.shows("Question 1 of"))
        self.assertTrue(self.page.evaluate("offerLink.href").endswith("/en/chapters/03-fair-lock.html#checkpoint"))


if __name__ == "__main__":
    unittest.main()
