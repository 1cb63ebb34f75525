"""GLFW still lists a monitor that has just been unplugged, but has no video mode for it."""

import shutil
import sys
import unittest
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[2] / folder) for folder in ("returning", "support")]
from desktop import Desktop  # noqa: E402
from preload import preload_environment  # noqa: E402

NO_VIDEO_MODE = "void* glfwGetVideoMode(void* monitor) { return 0; }"


class UnpluggedMonitor(unittest.TestCase):
    def test_the_window_opens_and_presents(self):
        user = self.enterContext(Desktop())
        user.environment.update(preload_environment(user.home, NO_VIDEO_MODE))
        user.launch("open L18 --lang en")
        self.assertFalse(user.look().enabled("presenter/"))
        user.press("F5")
        self.assertTrue(user.look().enabled("presenter/"))
        self.assertEqual(user.close_window(), 0)


if __name__ == "__main__":
    missing = [name for name in ("Xvfb", "openbox") if not shutil.which(name)]
    if missing:
        print("TEST_SKIPPED: gui/unplugged monitor needs", *missing)
    else:
        unittest.main()
