"""Searches the window for a title and for a passage, which it takes from the course's files."""

import re
import sys
import unittest
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[2] / folder) for folder in ("gui/sandbox", "support")]
from course_files import chapter, quote  # noqa: E402
from sandbox_test import SandboxCase, keys, not_see, see  # noqa: E402


def search(query):
    return keys("/") + [{"type": query}]


class Search(SandboxCase):
    def test_a_drills_title_opens_the_drill(self):
        self.drive(search(quote("D06/title")), see("found/D06"), keys("enter"), see("drill/all"))

    def test_a_passage_opens_its_chapter_at_that_place(self):
        openings = re.findall(r"\n\n((?:[A-Za-z]+ ){8})", chapter(6, "en"))
        first, last = openings[0].strip(), openings[-1].strip()
        self.drive(search(first), [{"click": "found/06-fencing"}], see(first), not_see(last),
                   search(last), [{"click": "found/06-fencing"}], see(last), not_see(first))


if __name__ == "__main__":
    unittest.main()
