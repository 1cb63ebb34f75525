"""The window is laid out for the size that it really has."""

import unittest

from desktop import Desktop


class Resize(unittest.TestCase):
    def test_a_size_that_is_announced_before_it_is_set(self):
        width, height = 900, 600
        user = self.enterContext(Desktop())
        user.launch("--lang en")
        self.assertGreater(user.see("top/keys").items["top/keys"]["x"], width)
        user.x11.announce_size(user.window, width, height)
        user.look()
        user.x11.resize_at_once(user.window, width, height)
        self.assertLess(user.look().items["top/keys"]["x"], width)


if __name__ == "__main__":
    unittest.main()
