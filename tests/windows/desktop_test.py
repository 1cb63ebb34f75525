"""Starting and stopping on Windows: a double click, a terminal and Ctrl-C."""

import os
import pty
import re
import shutil
import signal
import subprocess
import sys
from contextlib import suppress

from wine import ROOT, TIMEOUT_SECONDS, WindowsCase, main, start, windows_path, windows_python

sys.path.insert(0, str(ROOT / "tests/compat"))
from program import wait_for  # noqa: E402


class Desktop(WindowsCase):
    def window_titles(self):
        return subprocess.run("xdotool search --onlyvisible --name . getwindowname %@".split(), env=self.environment,
                              capture_output=True, encoding="utf-8").stdout.splitlines()

    def test_double_click_leaves_no_console(self):
        """Like Explorer, `start` gives a console program a console window of its own."""
        for program, name, title in (("cmd.exe", "cmd.exe", "cmd"), (self.program[1], "lockstep.exe", " - Lockstep")):
            self.installed.control("wine", "start", program)
            wait_for(f"one window of {name}", lambda: [title in shown for shown in self.window_titles()] == [True])
            self.installed.control("wine", "taskkill", "/f", "/im", name)
            wait_for("the window to close", lambda: not self.window_titles())

    def tool(self, *command):
        return subprocess.run(command, env=self.environment, capture_output=True, encoding="utf-8").stdout.strip()

    def test_the_program_alone_says_to_unpack_the_zip(self):
        self.program[1] = windows_path(shutil.copy(self.installed.top / "lockstep.exe", self.folder))
        result = self.run_windows("--lang", "en")
        self.checked(result, 3)
        self.assertIn("unpack the whole zip", result.stderr.decode())
        self.installed.control("wine", "start", self.program[1])
        wait_for("the message box", lambda: "Lockstep" in self.window_titles())
        self.installed.control("wine", "taskkill", "/f", "/im", "lockstep.exe")
        wait_for("the box to close", lambda: not self.window_titles())

    def test_without_opengl_the_page_is_named(self):
        self.environment.update(MESA_GL_VERSION_OVERRIDE="2.1")
        result = self.run_windows("--lang", "en")
        self.checked(result, 3)
        self.assertRegex(result.stderr.decode(), r"OpenGL 3\.3.*open Z:/.*/lockstep\.html")

    def test_presenter_mode_covers_the_screen_and_is_not_topmost(self):
        start(self.addCleanup, "openbox --sm-disable --startup echo".split(), env=self.environment).stdout.readline()
        self.addCleanup(wait_for, "the program to end", lambda: not self.installed.running_programs())
        self.start_windows("present", "L18", "--lang", "en")

        def window_of(size):
            window = self.tool("xdotool", "search", "--onlyvisible", "--name", " - Lockstep")
            return window and size in self.tool("xdotool", "getwindowgeometry", window) and window
        window = wait_for("the full screen", lambda: window_of("1920x1200"))
        self.assertNotIn("ABOVE", self.tool("xprop", "-id", window, "_NET_WM_STATE"))
        wait_for("the focus", lambda: self.tool("xdotool", "getwindowfocus") == window)
        self.tool("xdotool", "key", "Escape")
        wait_for("the previous size", lambda: window_of("1440x900"))

    def test_saving_waits_for_a_program_that_has_the_file_open(self):
        """A virus scanner does that. Here Python reads the file until the new version is ready to replace it."""
        file = self.folder / "cards.md"
        file.write_text("old")
        with subprocess.Popen(["wine", windows_path(windows_python() / "python.exe"), "-uc",
                               "import sys; file = open('cards.md'); print(); sys.stdin.read()"], cwd=self.folder,
                              env=self.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as reader:
            reader.stdout.readline()
            self.checked(self.run_windows("cards", "--out", "cards.md"), 3)
            self.assertEqual(file.read_text(), "old")
            writer = self.start_windows("cards", "--out", "cards.md")
            wait_for("the new version", (self.folder / "cards.md.part").exists)
        self.assertEqual(writer.wait(TIMEOUT_SECONDS), 0)
        self.assertNotEqual(file.read_text(encoding="utf-8"), "old")

    def terminal_text(self, *arguments, code):
        """Runs the program as the only one in its console."""
        child, terminal = pty.fork()
        if child == 0:
            os.execvpe("wine", [*self.program, *arguments], self.environment)
        output = b""
        with suppress(OSError), open(terminal, "rb", buffering=0) as screen:  # EIO ends a terminal's output.
            while part := screen.read(4096):
                output += part
        self.assertEqual(code, os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        return re.sub(r"\x1b\[[?\d;]*[A-Za-z]|\s", "", output.decode())

    def test_terminal_shows_chinese(self):
        for arguments, code, expected in ((["list"], 0, "长时间GC停顿"), (["play", "缺失.json"], 2, "缺失.json"),
                                          (["drive", "缺失.json"], 2, "缺失.json")):
            with self.subTest(arguments):
                text = self.terminal_text(*arguments, "--lang", "zh", code=code)
                self.assertIn(expected, text)
                self.assertNotIn("\N{REPLACEMENT CHARACTER}", text)

    def test_ctrl_c_stops_the_servers_and_removes_their_folder(self):
        def folders():
            return list(self.installed.profile.rglob("zoo.cfg"))

        servers = self.start_windows("servers", "--lang", "en")
        self.assertRegex(servers.stdout.readline(), r"^127\.0\.0\.1:\d+$")
        self.assertTrue(folders())
        servers.send_signal(signal.SIGINT)  # Wine turns it into Ctrl-C.
        self.assertEqual(0, servers.wait(TIMEOUT_SECONDS))
        wait_for("the children to end", lambda: not self.installed.running_programs())
        self.assertEqual([], folders())


if __name__ == "__main__":
    main()
