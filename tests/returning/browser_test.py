"""Coming back to each activity in the browser version, with a reload. Set LOCKSTEP_SEED for other walks."""

import unittest

from activities import ASSIGNMENT, check_coming_back
from desktop import Program
from visitor import PAGE, Visitor


class ComingBack(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.teacher = self.enterContext(Program())
        self.teacher.output(ASSIGNMENT)
        self.user = Visitor(self.teacher.home)
        self.addCleanup(self.user.page.close)
        self.user.page.load("lang=en")

    def test_studying(self):
        check_coming_back(self, self.user, ["lesson", "checkpoint", "challenge", "review", "homework"], ["reload"] * 2)

    def test_practice(self):
        names = ["drill", "study plan", "sandbox", "mock interview"]
        check_coming_back(self, self.user, names, ["reload"] * 2)

    def test_an_answer_after_a_reload_counts_for_the_homework(self):
        user = self.user
        user.open_file(user.home / "week.json")
        user.see("homework/name")
        user.type("Anna")
        user.press("Enter")
        user.click("homework/item/L19")
        while "lesson/option/1" not in user.settle().items:
            user.press("Enter")
        user.come_back("reload", 0)
        user.press("1")
        while "lesson/verdict" not in user.settle().items:
            user.press("Enter")
        user.click("homework/return")
        self.assertTrue(user.see("1 of 2 answered").shows("Anna"))
        self.assertFalse([key for key in user.results() if "progress" in key])

        # The next visit begins on the home page, and the homework has waited.
        user.page.load()
        user.click("top/more")
        user.click("more/homework")
        self.assertTrue(user.see("1 of 2 answered").shows("Anna"))


if __name__ == "__main__":
    if PAGE.exists():
        unittest.main()
    else:
        print("TEST_SKIPPED: web/Returning needs app/run --web")
