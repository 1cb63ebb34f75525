"""The window under openbox on a private X server: speaker notes, keyboard layouts, the clipboard and scaling."""

import json
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "compat"))
from program import TIMEOUT_SECONDS, Program, read_json, wait_for  # noqa: E402

# X keycodes of physical keys, named after their US labels. xdotool presses a number as a keycode.
US_4, US_0, US_Q, US_Y, US_A, US_SEMICOLON, US_M, US_SLASH = "13", "19", "24", "29", "38", "47", "58", "61"


class WindowManagerTest(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())
        self.program.environment.update(LANG="C.UTF-8", LP_NUM_THREADS="1")
        self.program.start_display()
        self.program.start("--sm-disable --startup echo", executable="openbox").stdout.readline()

    def tool(self, *command, stdin=""):
        return subprocess.run(command, env=self.program.environment, input=stdin, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, encoding="utf-8", timeout=TIMEOUT_SECONDS).stdout.strip()

    def keys(self, *names):
        # GLFW discards a repeated key press that has the same timestamp.
        self.tool("xdotool", "key", "--delay", "10", *names)

    def use_layout(self, name):
        self.keys("shift")  # The first synthetic key resets the layout.
        self.tool("setxkbmap", name)

    def focused(self, title):
        wait_for(f"the focus on {title}", lambda: title in self.tool("xdotool", "getwindowfocus", "getwindowname"))
        return self.tool("xdotool", "getwindowfocus")

    def size(self, window):
        return re.findall(r"\d+x\d+", self.tool("xdotool", "getwindowgeometry", window))[0]

    def wait_for_setting(self, name, value):
        def saved():
            return [read_json(file).get(name) for file in self.program.home.glob(".config/lockstep/*.json")]
        wait_for(f"{name} = {value}", lambda: value in saved())

    def drive(self, setup, *stages):
        """Each stage is the keys to press and the item that must then appear."""
        steps = [{"language": "en"}, *setup, {"desktop": TIMEOUT_SECONDS}, {"where": "top/keys"}]
        for _, item in stages:
            steps += [{"wait_until": {"on_screen": item}}, {"where": item}]
        (self.program.home / "keys.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        script = self.program.start("drive keys.json")
        self.assertTrue(script.stdout.readline())
        self.focused("Lockstep")
        for keys, item in stages:
            self.keys(*keys.split())
            self.assertTrue(script.stdout.readline(), f"{keys} did not show {item}")
        self.assertEqual(script.wait(TIMEOUT_SECONDS), 0)

    def test_the_window_has_an_icon(self):
        self.program.start("--lang en")
        self.assertRegex(self.tool("xprop", "-id", self.focused("Lockstep"), "32c", "_NET_WM_ICON"), r"= 64, 64, ")

    def test_the_program_follows_a_resize_and_a_move(self):
        self.program.start("open L18 --lang en")
        window = self.focused("Lockstep")
        for width, x in ((1000, 300), (1200, 100)):
            self.tool("xdotool", "windowsize", window, str(width), "700")
            self.wait_for_setting("width", width)
            self.tool("xdotool", "windowmove", window, str(x), "100")
            self.wait_for_setting("x", x)

    def test_speaker_notes_leave_the_presentation_on_screen(self):
        self.program.start("present --lang en L18")
        slides = self.focused("6.1 ")
        wait_for("full screen", lambda: self.size(slides) == "1920x1200")
        self.keys("n", "n")  # With one screen, the first press only warns.
        self.focused("Speaker notes")
        title = self.tool("xdotool", "getwindowname", slides)
        self.keys("l")  # Keys in the notes control the presentation. This one comes after the loss of focus.
        wait_for("the Chinese title", lambda: self.tool("xdotool", "getwindowname", slides) != title)
        state = self.tool("xprop", "-id", slides, "WM_STATE", "_NET_WM_STATE")
        self.assertIn("window state: Normal", state)
        self.assertIn("_NET_WM_STATE_FULLSCREEN", state)
        self.keys("Escape")
        self.focused("6.1 ")
        wait_for("the previous size", lambda: self.size(slides) == "1440x900")

    def test_window_scales_with_the_font_and_german_symbols_resize_it(self):
        self.tool("xrdb", "-nocpp", "-merge", stdin="Xft.dpi: 192\n")
        self.use_layout("de")
        self.program.start("open L18 --lang en --size 800x500 --font 14")
        self.assertEqual(self.size(self.focused("6.1 ")), "1600x1000")
        self.wait_for_setting("width", 800)
        self.keys(US_SLASH)  # "-"
        self.wait_for_setting("font_px", 13)
        self.keys(f"shift+{US_0}")  # "="
        self.wait_for_setting("font_px", 14)

    def test_panel_sizes_survive_a_restart(self):
        settings = self.program.home / ".config/lockstep/window.json"
        settings.parent.mkdir(parents=True, exist_ok=True)
        settings.write_text(json.dumps({"side_share": 0.5, "narration_share": 0.25}), encoding="utf-8")
        self.program.start("open C01 --lang en --size 1200x600 --font 14")
        window = self.focused("C01 ")
        self.wait_for_setting("width", 1200)
        self.keys("shift+u")  # Only Details has panels to resize.
        # Each key changes a setting, which shows that the window has handled the mouse event before it.
        self.tool("xdotool", "mousemove", "--window", window, "603", "300", "key", "t")
        self.wait_for_setting("theme", "light")
        self.tool("xdotool", "mousedown", "1", "key", "t")
        self.wait_for_setting("theme", "dark")
        self.tool("xdotool", "mousemove", "--window", window, "900", "300")
        wait_for("the dragged width", lambda: read_json(settings)["side_share"] < 0.3)
        self.assertEqual(read_json(settings)["narration_share"], 0.25)

    def test_german_letters_and_clipboard(self):
        self.use_layout("de")
        (self.program.home / "copied").write_text("会话\n过期\n", encoding="utf-8")
        self.program.start("-quiet -selection clipboard copied", executable="xclip")
        wait_for("the clipboard", lambda: self.tool("xclip", "-o", "-selection", "clipboard"))
        self.drive([{"open": "lessons/L18-gc-pause.json"}, {"key": "shift+u"}, {"click": "variant/base"}],
                   ("f", "top/fencing*off"),
                   (f"ctrl+{US_Y}", "top/fencing*on"),
                   (f"ctrl+f {US_Y} a b BackSpace BackSpace {US_SEMICOLON} ctrl+v x", "search/field*zö会话 过期x"))

    def test_french_letters_digits_and_symbols(self):
        self.use_layout("fr")
        self.drive([{"key": "o"}, {"click": "drill/D01"}],
                   (f"shift+{US_4}", "lesson/verdict"),
                   (f"Escape shift+{US_M}", "keys/close"),  # "?"
                   (f"Escape {US_A}", "events/field"),  # Q
                   (f"x y ctrl+{US_Q} ctrl+c End ctrl+v", "events/field*xyxy"))  # Ctrl+A


if __name__ == "__main__":
    missing = [name for name in "Xvfb openbox xdotool xprop setxkbmap xrdb xclip".split() if not shutil.which(name)]
    if missing:
        print("TEST_SKIPPED: gui/window manager needs", *missing)
    else:
        unittest.main()
