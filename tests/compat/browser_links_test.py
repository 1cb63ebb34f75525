"""The links of release aa98f138 still open in build-web/lockstep.html."""

import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import parse_qsl

from program import HERE, SAVED_AA98F138

sys.path.append(str(HERE.parent / "web"))
from browser import LockstepPage  # noqa: E402

OPEN = "[app.follow(arguments[0], false), (drawFrame(), app.moments())]"


class Links(unittest.TestCase):
    def setUp(self):
        self.page = LockstepPage(Path(self.enterContext(tempfile.TemporaryDirectory())), log_requests=False)
        self.addCleanup(self.page.close)
        self.page.resize(640, 400)

    def test_every_link_opens_its_lesson(self):
        self.page.load("lang=en")
        for link in (SAVED_AA98F138 / "links.txt").read_text(encoding="utf-8").splitlines():
            with self.subTest(link):
                problem, shown = self.page.evaluate(OPEN, link)
                self.assertEqual("", problem)
                self.assertRegex(shown, f"^{dict(parse_qsl(link)).get('lesson', '.+')}/")
        self.assertEqual([], self.page.errors())


if __name__ == "__main__":
    unittest.main()
