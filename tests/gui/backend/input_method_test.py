"""Types Chinese with a real fcitx5 and its Pinyin engine, on a private X server and session bus."""

import json
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sandbox"))
from sandbox_test import TIMEOUT_SECONDS, SandboxCase, read_json, wait_for  # noqa: E402

PROFILE = """[Groups/0]
Name=Default
Default Layout=us
DefaultIM=pinyin
[Groups/0/Items/0]
Name=keyboard-us
[Groups/0/Items/1]
Name=pinyin
[GroupOrder]
0=Default
"""
CONFIG = "[Behavior]\nActiveByDefault=True\nShowInputMethodInformation=False\n"
ADDONS = "xcb,xim,dbus,classicui,keyboard,pinyin,pinyinhelper,punctuation"


class InputMethod(SandboxCase):
    def setUp(self):
        super().setUp()
        folder = self.program.home / ".config/fcitx5"
        folder.mkdir(parents=True)
        (folder / "profile").write_text(PROFILE, encoding="utf-8")
        (folder / "config").write_text(CONFIG, encoding="utf-8")
        # Started first: with XMODIFIERS, openbox would wait for the stopped input method when it exits.
        self.program.start("--sm-disable --startup echo", executable="openbox").stdout.readline()
        bus = self.program.start(f"--session --print-address --address=unix:dir={folder}", executable="dbus-daemon")
        self.program.environment.update(
            LANG="C.UTF-8", XMODIFIERS="@im=fcitx", DBUS_SESSION_BUS_ADDRESS=bus.stdout.readline().strip())
        self.tool("xset", "r", "off")  # On a busy machine, a late release would repeat the key.
        self.fcitx = self.start_fcitx()

    def tool(self, *command):
        return subprocess.run(command, env=self.program.environment, capture_output=True, encoding="utf-8",
                              timeout=TIMEOUT_SECONDS).stdout

    def start_fcitx(self):
        self.tool("xprop", "-root", "-remove", "XIM_SERVERS")  # A stopped fcitx5 leaves it behind.
        fcitx = self.program.start(f"--disable=all --enable={ADDONS} --verbose=*=2", executable="fcitx5")
        wait_for("fcitx5", lambda: "@server=fcitx" in self.tool("xprop", "-root", "XIM_SERVERS"))
        return fcitx

    def press(self, keys):
        self.tool("xdotool", "key", "--delay", "10", *keys.split())

    def wait_for_title(self, text):
        wait_for(text, lambda: text in self.tool("xdotool", "getwindowfocus", "getwindowname"))

    def wait_for_setting(self, name, text):
        settings = self.program.home / ".config/lockstep/window.json"
        wait_for(text, lambda: settings.exists() and text in str(read_json(settings).get(name)))

    def open_window(self):
        window = self.program.start("open L18 --lang en --size 1000x600")
        self.wait_for_title("Lockstep")
        return window

    def candidates(self):
        """The upper left corner of the candidate window, or None if it is hidden."""
        info = self.tool("xwininfo", "-name", "Fcitx5 Input Window")
        return [int(value) for value in re.findall(r"Absolute .*: +(-?\d+)", info)] if "IsViewable" in info else None

    def assert_saved_as(self, name, keys):
        """Types a file name for a new scenario. Only the Enter that is added here may save it."""
        before = self.files()
        self.press(f"ctrl+n ctrl+s ctrl+a {keys} Return")
        saved = wait_for("the saved file", lambda: [file.name for file in self.folder.glob("*.json")
                                                    if file.name not in (*before, "autosave.json")])
        self.assertEqual([name + ".json"], saved)
        self.wait_for_setting("recent", name)

    def test_keys_of_a_composition_reach_only_the_input_method(self):
        self.open_window()
        self.assert_saved_as("你好中国", "n i h a o space z h o n g g u o x BackSpace space")
        self.assert_saved_as("abc你好", "a b c Return n i h a o 1")
        self.assert_saved_as("中国", "n i Escape z h o n g g u o space")
        self.assert_saved_as("我们你好", "w o m e n space n i h a o Left Right Home End Down Up space")

    def test_other_keys_edit_the_field(self):
        self.open_window()
        self.assert_saved_as("1你 23", "n i h a o space BackSpace space 2 3 Home 1")

    def test_shortcuts_work_outside_text_fields(self):
        self.open_window()
        self.press("t")
        self.wait_for_setting("theme", "light")
        self.assert_saved_as("你好", "n i h a o space")
        self.press("t")
        self.wait_for_setting("theme", "dark")
        self.assertIsNone(self.candidates())

    def test_candidates_follow_the_text_cursor_and_can_be_clicked(self):
        steps = [{"language": "en"}, {"desktop": TIMEOUT_SECONDS}, {"where": "top/home"}]
        for item in "search/field", "search/field*中华人民共和国", "search/field*中华人民共和国你":
            steps += [{"wait_until": {"on_screen": item}}, {"where": "search/field"}]
        (self.program.home / "type.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        script = self.program.start("drive type.json")
        script.stdout.readline()
        self.wait_for_title("Lockstep")
        self.press("ctrl+f")
        field_x, field_y = (int(value) for value in script.stdout.readline().split()[1:])
        self.press(" ".join("zhonghuarenmingongheguo"))
        first_x, first_y = wait_for("candidates", self.candidates)
        self.assertLess(first_x, field_x)
        self.assertIn(first_y - field_y, range(5, 30))
        self.press("space")
        self.assertTrue(script.stdout.readline())
        self.press("n")
        wait_for("candidates seven characters further", lambda: (self.candidates() or [0])[0] > first_x + 7 * 12)
        x, y = self.candidates()
        self.tool("xdotool", "mousemove", str(x + 30), str(y + 45), "click", "1")
        self.assertEqual(0, script.wait(TIMEOUT_SECONDS))

    def test_input_method_can_be_restarted(self):
        self.open_window()
        self.assert_saved_as("你好", "n i h a o space")
        # A shortcut shows that the field has closed. Xlib would wait forever if fcitx5 exited during that request.
        self.press("t")
        self.wait_for_setting("theme", "light")
        self.fcitx.terminate()
        self.fcitx.wait(TIMEOUT_SECONDS)
        self.assert_saved_as("latin", "l a t i n")
        self.start_fcitx()
        self.press("ctrl+f")
        wait_for("candidates", lambda: self.press("n") or self.candidates())


if __name__ == "__main__":
    missing = [name for name in "Xvfb openbox xdotool xprop xset dbus-daemon fcitx5".split() if not shutil.which(name)]
    if missing or not Path("/usr/share/fcitx5/inputmethod/pinyin.conf").exists():
        print("TEST_SKIPPED: gui/input method needs", *missing or ["fcitx5-pinyin"])
    else:
        unittest.main()
