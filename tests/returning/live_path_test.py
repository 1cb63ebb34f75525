"""The 30-minute path on real servers, with only the mouse and with only Enter."""

import unittest

import path_test


class OnRealServers(path_test.QuickPath):
    def test_with_the_mouse_alone(self):
        self.walk_with_the_mouse(live=True)

    def test_with_enter_alone(self):
        self.walk_with_enter(live=True)


if __name__ == "__main__":
    unittest.main()
