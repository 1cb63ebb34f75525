"""A user at the real window: starts the program under a window manager, presses real keys, and reads the screen."""

import atexit
import json
import os
import random
import re
import subprocess
import sys
import time
from collections import defaultdict
from contextlib import contextmanager
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("compat", "support")]
from course_files import headings, quote, value_at  # noqa: E402, F401
from program import TIMEOUT_SECONDS, Program, wait_for  # noqa: E402
from x11 import LEFT_BUTTON, WHEEL_DOWN, Connection  # noqa: E402

# Keys have the names that browsers use.
X_KEYS = {"Enter": "Return", "Backspace": "BackSpace", "PageUp": "Prior", "PageDown": "Next", "ArrowUp": "Up",
          "ArrowDown": "Down", "ArrowLeft": "Left", "ArrowRight": "Right", " ": "space"}
# A new screen ignores these keys, and a click on Continue, until a person could have seen it or a test has looked.
GUARDED_KEYS = {"Enter", "PageDown", "w"}
# These tests read the program's report of the screen, so Mesa need not compute the pixels. With fewer pixel formats to
# choose from, a window also opens sooner.
MESA_SETTINGS = {"LP_NUM_THREADS": "0", "LP_NO_RAST": "1", "allow_rgb10_configs": "false", "MESA_DEBUG": "silent"}
OPENBOX_SETTINGS = Path("/etc/xdg/openbox/rc.xml")
FREE_DISPLAYS: dict[str, list["Display"]] = defaultdict(list)  # by size


def faketime_library():
    """The `faketime` command could tell, but it fails if a killed process with its id has left a semaphore."""
    found = sorted(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    assert found, "install the package faketime"
    return str(found[-1])


class Display(Program):
    """An X server with a window manager."""

    def __init__(self, size):
        super().__init__()
        self.environment.update(MESA_SETTINGS, LANG="C.UTF-8")
        # Without shared memory, painted frames pass through the socket, where a test can count them.
        options = f"-displayfd 1 -screen 0 {size}x24 -nolisten tcp -noreset -extension MIT-SHM"
        server = self.start(options, executable="Xvfb")
        self.name = self.environment["DISPLAY"] = ":" + server.stdout.readline().strip()
        # With these bindings, the X server holds each click until openbox has seen it, and later keys overtake it.
        settings = re.sub(r'(?s)<context name="Client">.*?</context>', "", OPENBOX_SETTINGS.read_text(encoding="utf-8"))
        (self.home / "openbox.xml").write_text(settings, encoding="utf-8")
        self.start("--sm-disable --config-file openbox.xml --startup echo", executable="openbox").stdout.readline()
        self.x11 = Connection(self.name)
        self.callback(self.x11.close)


@contextmanager
def borrow_display(size):
    """A display for one user at a time. Later tests reuse it, since it costs as much as a start of the program."""
    try:
        display = FREE_DISPLAYS[size].pop()
    except IndexError:
        display = Display(size)
        atexit.register(display.close)
    yield display
    wait_for("the last window to go", lambda: not display.x11.focused_window("Lockstep"))
    FREE_DISPLAYS[size].append(display)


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
        pause = 0.05
        while not (screen := self.look()).shows(text):
            assert time.monotonic() < deadline, f"{text} is not on the screen: {list(screen.items)} {screen.texts}"
            time.sleep(pause)
            pause = min(2 * pause, 0.2)
        return screen

    def freeze(self):
        """The screen, with its motion stopped until the next look where that is possible."""
        return self.look()

    def let_time_pass(self):
        """The frozen screen, a moment later."""
        time.sleep(0.05)
        return self.freeze()

    def settle(self, skip=None):
        """Waits until nothing moves. Enter, or else `skip(screen)`, finishes the motion of a lesson's step."""
        screen = self.freeze()
        while screen.moving:
            if screen.playing and skip:
                skip(screen)
                screen = self.freeze()
            elif screen.playing and screen.enabled("lesson/"):
                self.press("Enter")
                screen = self.freeze()
            else:
                screen = self.let_time_pass()
        return screen


class Desktop(Program, User):
    """The profile is fresh, and lasts until the context ends."""

    def __init__(self, size="1366x768"):
        super().__init__()
        display = self.enter_context(borrow_display(size))
        self.x11 = display.x11
        self.environment.update(MESA_SETTINGS, DISPLAY=display.name, LANG="C.UTF-8", LOCKSTEP_NO_PAINT="1")
        self.environment.update({name: os.environ[name] for name in ("JAVA_HOME", "ZOOKEEPER_HOME")
                                 if name in os.environ})
        self.report = self.home / "screen-report.json"
        self.environment["LOCKSTEP_SCREEN_FILE"] = str(self.report)
        self.seeds = random.Random(os.environ.get("LOCKSTEP_SEED", "1"))
        self.process = None
        self.window = None
        self.presents = False
        self.has_seen_screen = False  # The screen stands still, and there was no input since the last look.
        self.x11.move_mouse(0, 0)  # The pointer starts over the window, where a tooltip may appear at any time.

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
            return self.x11.focused_window("Lockstep")
        self.window = wait_for("the window", focused)
        self.presents = False
        self.has_seen_screen = False
        return self.process

    def close_window(self):
        """Asks the window manager to close it. Returns the exit code."""
        # Alt+F4 goes to whichever window the window manager treats as focused, which lags behind a new window.
        self.x11.request_close(self.window)
        return self.ended()

    def kill(self):
        self.process.kill()
        self.ended()

    def ended(self):
        code = self.process.wait(TIMEOUT_SECONDS)
        wait_for("the window to go", lambda: not self.x11.focused_window("Lockstep"))
        return code

    def press(self, *chords):
        for chord in chords:
            has_stopped_motion = chord.split("+")[-1] in GUARDED_KEYS and self.wait_out_press_guard()
            self.press_at_once(chord)
            if has_stopped_motion:
                self.look()

    def press_at_once(self, chord):
        self.has_seen_screen = False
        self.x11.press("+".join(X_KEYS.get(key, key) for key in chord.split("+")))

    def wait_out_press_guard(self):
        """Looks at the screen if necessary. Returns True if that has stopped a motion until the next look."""
        return not self.has_seen_screen and self.freeze().moving

    def type(self, text):
        self.has_seen_screen = False
        self.xdotool("type", "--delay", 10, text)

    def click(self, name, screen=None):
        item = (screen or self.see(name)).items[name]
        self.wait_out_press_guard()
        self.x11.move_mouse(round(item["x"]), round(item["y"]), self.window)
        self.x11.click(LEFT_BUTTON)
        self.look()  # The window asks where the pointer is when it handles the click.
        self.x11.move_mouse(0, 0)  # Otherwise a tooltip may appear.

    def point_at_middle(self):
        width, height = self.x11.size_of(self.window)
        self.x11.move_mouse(width // 2, height // 2, self.window)

    def scroll_to(self, name):
        """Turns the mouse wheel over the page until the item is on the screen. Fails at the end of the page."""
        screen = self.look()
        while name not in screen.items:
            self.point_at_middle()
            self.x11.click(WHEEL_DOWN)
            self.x11.move_mouse(0, 0)
            before, screen = screen, self.look()
            assert screen.lines != before.lines, f"{name} is not on the page: {list(screen.items)} {screen.texts}"
        return screen

    def freeze(self):
        return self.look("shift+F12")

    def let_time_pass(self):
        time.sleep(0.01)  # Work in other threads and processes takes real time.
        return self.look("ctrl+shift+F12")

    def look(self, key="F12"):
        """The screen after all earlier input."""
        self.report.unlink(missing_ok=True)
        self.press_at_once(key)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not self.report.exists():
            assert self.process.poll() is None, f"the program ended with {self.process.returncode}"
            assert time.monotonic() < deadline, "the window does not respond"
            time.sleep(0.005)
        screen = Screen(self.report.read_text(encoding="utf-8"))
        if screen.presents != self.presents:
            # The window enters or leaves the full screen only when the window manager gets to it.
            self.presents = screen.presents
            self.x11.wait_for_window_manager()
            return self.look(key.removeprefix("ctrl+"))
        self.has_seen_screen = not screen.moving or "shift" in key
        return screen

    def type_path(self, path):
        self.press("ctrl+o")
        self.see("dialog/open")
        self.press("ctrl+a")
        self.type(str(path))

    def open_file(self, path):
        self.type_path(path)
        self.press("Enter")

    def results(self):
        """The saved progress and homework."""
        folder = self.home / ".local/share/lockstep"
        files = [*folder.glob("progress.json"), *folder.glob("homework/*/*.json")]
        return {str(file.relative_to(folder)): json.loads(file.read_text(encoding="utf-8")) for file in files}
