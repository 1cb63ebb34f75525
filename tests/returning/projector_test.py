"""The 30-minute path on a 1280x720 projector, measured in the real window."""

import unittest

from desktop import Desktop, wait_for

PICTURE = ("band/", "client/", "chip/", "resource/", "write", "turn/", "slider/", "count/", "lane/", "damage")


def lines_in(screen, prefixes):
    items = [item for name, item in screen.items.items() if name.startswith(prefixes)]
    return [line for line in screen.lines if any(
        abs(line["x"] - item["x"]) < item["width"] / 2 and abs(line["y"] - item["y"]) < item["height"] / 2
        for item in items)]


class Projector(unittest.TestCase):
    def check_slide(self, screen):
        self.assertEqual(screen.illegible, "")
        self.assertEqual([line for line in screen.lines if not line["whole"]], [])
        self.assertGreaterEqual(min(line["px"] for line in lines_in(screen, PICTURE)), 20, screen.texts)
        if screen.shows("caption/option/1"):
            options = [line for line in lines_in(screen, "caption/option/") if not line["text"].isdigit()]
            question = [line for line in screen.lines if line["text"].strip().endswith(("?", "？"))
                        and line["x"] > 845 and line["y"] < options[0]["y"]]
            self.assertGreaterEqual(min(line["px"] for line in [question[-1], *options]), 28, screen.texts)

    def present(self, options):
        with Desktop("1280x720") as teacher:
            teacher.launch(f"present L03 L08 L04 L18 {options}")
            wait_for("the full screen", lambda: 695 < teacher.see("presenter/vote").items["presenter/vote"]["y"] < 705)
            teacher.press("shift+m")  # With reduced motion, Enter moves a slider at once.
            comparisons = questions = 0
            for _ in range(150):
                teacher.press("Enter")
                screen = teacher.settle(lambda _: teacher.press("Enter"))
                self.check_slide(screen)
                questions += screen.shows("caption/option/1")
                comparisons += screen.shows("comparison/left")
                if comparisons == 3:
                    break
            self.assertEqual(comparisons, 3)
            self.assertGreaterEqual(questions, 10)

    def test_in_english_with_votes(self):
        self.present("--lang en --vote")

    def test_in_chinese(self):
        self.present("--lang zh")


if __name__ == "__main__":
    unittest.main()
