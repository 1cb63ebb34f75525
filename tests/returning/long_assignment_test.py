"""An assignment of the whole course, which the window reads over many frames."""

import unittest

from desktop import Desktop
from program import HERE


class LongAssignment(unittest.TestCase):
    def setUp(self):
        self.user = self.enterContext(Desktop())
        lessons = " ".join(sorted(path.name[:3] for path in (HERE.parents[1] / "lessons").glob("L*.json")))
        self.user.output(f"assignment {lessons} --title Term --out term.json")

    def test_it_opens_from_the_command_line_and_continues_after_a_restart(self):
        user = self.user
        user.launch("open term.json --lang en")
        user.see("homework/name")
        user.type("Anna")
        user.press("Enter")
        user.click("homework/item/L01")
        user.see("homework/return")
        self.assertEqual(user.close_window(), 0)

        user.launch("--lang en")
        user.click("homework/return", user.see("homework/return"))
        self.assertTrue(user.see("homework/hand-in").shows("Anna"))


if __name__ == "__main__":
    unittest.main()
