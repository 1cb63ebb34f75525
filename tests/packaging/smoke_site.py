"""Opens a release's lockstep.html and book in Chromium. Arguments: their folder, then Page or Book."""

import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "web"))
from browser import LockstepPage  # noqa: E402

SITE = Path(sys.argv.pop(1)).resolve()


class SiteTest(unittest.TestCase):
    def setUp(self):
        self.page = LockstepPage(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.addCleanup(self.page.close)

    def tearDown(self):
        self.assertEqual(self.page.errors(), [])


class Page(SiteTest):
    def test_a_lesson_opens_and_continues(self):
        self.page.load("lesson=L18&lang=en", (SITE / "lockstep.html").as_uri())
        self.assertTrue(self.page.shows("Lesson step 1 of"))
        self.page.press("Enter")
        self.page.wait("app.shows('Lesson step 2 of')")


class Book(SiteTest):
    def test_the_book_and_the_page_link_to_each_other(self):
        for language in ("en", "zh"):
            lesson = (SITE / "book" / language / "lessons/L18.html").as_uri()
            self.page.go(lesson)
            self.assertIn("GC", self.page.evaluate("document.title"))
            self.page.wait("[...document.images].some((image) => image.naturalWidth > 0)")
            self.page.go(self.page.evaluate("document.querySelector('a[href*=\"lockstep.html#lesson\"]').href"))
            self.page.wait_for_start()
            self.assertEqual(self.page.evaluate("offerLink.href"), f"{lesson}#at-start")


if __name__ == "__main__":
    unittest.main()
