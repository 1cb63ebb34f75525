"""A user at the real window: starts the program under a window manager, presses real keys, and reads the screen."""

import ctypes
import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "compat"))
from program import TIMEOUT_SECONDS, Program, wait_for  # noqa: E402

# Keys have the names that browsers use.
X_KEYS = {"Enter": "Return", "Backspace": "BackSpace", "PageUp": "Prior", "PageDown": "Next", "ArrowUp": "Up",
          "ArrowDown": "Down", "ArrowLeft": "Left", "ArrowRight": "Right", " ": "space"}
WHEEL_DOWN = 5  # X11 reports the wheel as mouse buttons.


def faketime_library():
    """The `faketime` command could tell, but it fails if a killed process with its id has left a semaphore."""
    found = sorted(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    assert found, "install the package faketime"
    return str(found[-1])


class Keyboard:
    """Presses keys through xdotool's library, since a process for each key costs more than its frames."""

    def __init__(self, display):
        self.library = ctypes.CDLL("libxdo.so.3")
        self.library.xdo_new.restype = ctypes.c_void_p
        self.connection = ctypes.c_void_p(self.library.xdo_new(display.encode()))
        assert self.connection, f"cannot open the display {display}"

    def press(self, chord):
        focused_window = ctypes.c_ulong(0)
        delay_us = 10_000  # GLFW discards a repeated key press that has the same timestamp.
        assert self.library.xdo_send_keysequence_window(self.connection, focused_window, chord.encode(), delay_us) == 0

    def close(self):
        self.library.xdo_free(self.connection)


class Screen:
    """One frame, as the program reports it."""

    def __init__(self, report):
        self.__dict__.update(json.loads(report))

    def shows(self, text):
        return text in self.items or any(text in shown for shown in self.texts)

    def enabled(self, prefix):
        return sorted(name for name, item in self.items.items() if name.startswith(prefix) and item["enabled"])


class User:
    """What a user does in the same way on the desktop and in a browser."""

    def see(self, text):
        """Waits until the text or the item is on the screen."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not (screen := self.look()).shows(text):
            assert time.monotonic() < deadline, f"{text} is not on the screen: {list(screen.items)} {screen.texts}"
            time.sleep(0.2)
        return screen

    def freeze(self):
        """The screen, with its motion stopped until the next look where that is possible."""
        return self.look()

    def settle(self, skip=None):
        """Waits until nothing moves. Enter, or else `skip(screen)`, finishes the motion of a lesson's step."""
        while (screen := self.freeze()).moving:
            if screen.playing and skip:
                skip(screen)
            elif screen.playing and screen.enabled("lesson/"):
                self.press("Enter")
            else:
                self.look()
                time.sleep(0.05)
        return screen


class Desktop(Program, User):
    """The profile is fresh, and lasts until the context ends."""

    def __init__(self, size="1366x768"):
        super().__init__()
        # These tests read the program's report of the screen, so Mesa need not compute the pixels.
        self.environment.update(LANG="C.UTF-8", LP_NUM_THREADS="0", LP_NO_RAST="1", LOCKSTEP_NO_PAINT="1")
        self.environment.update({name: os.environ[name] for name in ("JAVA_HOME", "ZOOKEEPER_HOME")
                                 if name in os.environ})
        server = self.start(f"-displayfd 1 -screen 0 {size}x24 -nolisten tcp -noreset", executable="Xvfb")
        self.environment["DISPLAY"] = ":" + server.stdout.readline().strip()
        self.start("--sm-disable --startup echo", executable="openbox").stdout.readline()
        self.keyboard = Keyboard(self.environment["DISPLAY"])
        self.callback(self.keyboard.close)
        self.report = self.home / "screen-report.json"
        self.environment["LOCKSTEP_SCREEN_FILE"] = str(self.report)
        self.seeds = random.Random(os.environ.get("LOCKSTEP_SEED", "1"))
        self.process = None
        self.window = None
        self.xdotool("mousemove", 0, 0)  # The pointer starts over the window, where a tooltip may appear at any time.

    def xdotool(self, *arguments):
        return subprocess.run(["xdotool", *map(str, arguments)], env=self.environment, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, encoding="utf-8", timeout=TIMEOUT_SECONDS).stdout.strip()

    def launch(self, arguments="", days=0):
        """Starts the program with the clock this many days ahead, and waits until its window has the keyboard."""
        self.environment["LOCKSTEP_WINDOW_SEED"] = str(self.seeds.getrandbits(62))  # As for a user, each start differs.
        usual = self.environment
        if days:
            # With libfaketime's "monotonic fix", timed waits in Java return at once, so its threads spin.
            self.environment = {**usual, "LD_PRELOAD": faketime_library(), "FAKETIME": f"{days:+}d",
                                "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                                "NO_FAKE_STAT": "1"}
        self.process = self.start(arguments)
        self.environment = usual
        for name in ("faketime_shm", "sem.faketime_sem") if days else ():  # A killed process leaves these.
            self.callback(Path(f"/dev/shm/{name}_{self.process.pid}").unlink, missing_ok=True)

        def focused():
            assert self.process.poll() is None, f"lockstep {arguments} ended with {self.process.returncode}"
            window, _, title = self.xdotool("getactivewindow", "getwindowfocus", "getwindowname").rpartition("\n")
            return "Lockstep" in title and (window or self.xdotool("getwindowfocus"))
        self.window = wait_for("the window", focused)
        return self.process

    def close_window(self):
        """Asks the window manager to close it. Returns the exit code."""
        self.press("alt+F4")
        return self.ended()

    def kill(self):
        self.process.kill()
        self.ended()

    def ended(self):
        code = self.process.wait(TIMEOUT_SECONDS)
        wait_for("the window to go", lambda: "Lockstep" not in self.xdotool("getwindowfocus", "getwindowname"))
        return code

    def press(self, *chords):
        for chord in chords:
            self.keyboard.press("+".join(X_KEYS.get(key, key) for key in chord.split("+")))

    def type(self, text):
        self.xdotool("type", "--delay", 10, text)

    def click(self, name, screen=None):
        item = (screen or self.see(name)).items[name]
        self.xdotool("mousemove", "--window", self.window, round(item["x"]), round(item["y"]), "click", 1)
        self.look()  # The window asks where the pointer is when it handles the click.
        self.xdotool("mousemove", 0, 0)  # Otherwise a tooltip may appear.

    def scroll_to(self, name):
        """Turns the mouse wheel over the page until the item is on the screen. Fails at the end of the page."""
        screen = self.look()
        while name not in screen.items:
            size = dict(line.split("=") for line in self.xdotool("getwindowgeometry", "--shell", self.window).split())
            middle = int(size["WIDTH"]) // 2, int(size["HEIGHT"]) // 2
            self.xdotool("mousemove", "--window", self.window, *middle, "click", WHEEL_DOWN)
            self.look()  # The wheel scrolls whatever is under the pointer when the window handles it.
            self.xdotool("mousemove", 0, 0)
            before, screen = screen, self.look()
            assert screen.lines != before.lines, f"{name} is not on the page: {list(screen.items)} {screen.texts}"
        return screen

    def freeze(self):
        return self.look("shift+F12")

    def look(self, key="F12"):
        """The screen after all earlier input."""
        self.report.unlink(missing_ok=True)
        self.press(key)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not self.report.exists():
            assert self.process.poll() is None, f"the program ended with {self.process.returncode}"
            assert time.monotonic() < deadline, "the window does not respond"
            time.sleep(0.005)
        return Screen(self.report.read_text(encoding="utf-8"))

    def open_file(self, path):
        self.press("ctrl+o")
        self.see("dialog/open")
        self.press("ctrl+a")
        self.type(str(path))
        self.press("Enter")

    def results(self):
        """The saved progress and homework."""
        folder = self.home / ".local/share/lockstep"
        files = [*folder.glob("progress.json"), *folder.glob("homework/*/*.json")]
        return {str(file.relative_to(folder)): json.loads(file.read_text(encoding="utf-8")) for file in files}
