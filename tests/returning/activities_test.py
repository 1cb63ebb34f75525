"""Coming back to each activity in the real window. Set LOCKSTEP_SEED for other walks."""

import unittest

from activities import ASSIGNMENT, SIZE, check_coming_back
from desktop import Desktop


class Learner(Desktop):
    def come_back(self, how, days):
        if how == "close":
            assert self.close_window() == 0
        else:
            self.kill()
        self.launch(days=days)


class ComingBack(unittest.TestCase):
    maxDiff = None

    def check(self, *names):
        user = self.enterContext(Learner(size="{}x{}".format(*SIZE)))
        user.output(ASSIGNMENT)
        user.launch("open --lang en")
        check_coming_back(self, user, names, ["close", "kill"])

    def test_studying(self):
        self.check("lesson", "checkpoint", "challenge", "review", "homework")

    def test_practice(self):
        self.check("drill", "study plan", "cards", "exercise", "sandbox")

    def test_mock_interview(self):
        self.check("mock interview")


if __name__ == "__main__":
    unittest.main()
