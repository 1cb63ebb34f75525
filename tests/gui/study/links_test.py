"""A chapter's web links, with a script in place of xdg-open that records its argument."""

import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "compat"))
from program import Program, wait_for  # noqa: E402

ADDRESS = "https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html"


class LinksTest(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())
        self.program.start_display()
        self.program.environment.update(PATH=str(self.program.home), LP_NUM_THREADS="1")

    def click_link(self, notice):
        steps = [{"language": "en"}, {"interactive": 1}, {"open": "lessons/L01-six-properties.json"}, {"key": "y"},
                 {"click": "path/summary"}, {"key": "end"}, {"click": f"link/{ADDRESS}"}, {"expect_on_screen": notice}]
        (self.program.home / "links.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        self.program.output("drive links.json")

    def test_the_link_opens_in_the_browser(self):
        opener, opened = self.program.home / "xdg-open", self.program.home / "opened"
        opener.write_text('#!/bin/sh\necho "$@" > "$HOME/opened"\n')
        opener.chmod(0o755)
        self.click_link("Opening in your browser")
        wait_for("the address", lambda: opened.exists() and opened.read_text() == ADDRESS + "\n")

    def test_without_a_browser_the_address_is_copied(self):
        self.click_link("Address copied")


if __name__ == "__main__":
    unittest.main()
