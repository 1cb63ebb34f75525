"""Starting and stopping on Windows: a double click, a terminal and Ctrl-C."""

import os
import pty
import re
import signal
import subprocess
import sys
from contextlib import suppress

from wine import ROOT, TIMEOUT_SECONDS, WindowsCase, main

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
