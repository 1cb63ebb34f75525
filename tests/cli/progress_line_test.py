"""Every command that can take seconds shows a progress line on a terminal, and erases it."""

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "compat"))
from program import SAVED_28441A8C, Program  # noqa: E402

LIVE_TRACE = Path(__file__).resolve().parents[1] / "compare/late-connect-reply.jsonl"
LINE_END = "\033[K\r"
# The commands, each with texts that it shows even for a small input.
ACTIVITIES = {
    "play trace.jsonl --brief": ["Reading trace.jsonl"],
    "play L18 --format json --out out.jsonl": ["Simulating", "Writing out.jsonl"],
    "check L04": ["Checking claims", "Checking pictures"],
    "explore L04": ["Searching"],
    "compare live.jsonl": ["Comparing with the simulator"],
    "draft L04 --out draft.json": ["Simulating", "Creating the draft"],
    "draw L04 --out out.svg": ["Writing out.svg"],
    "draw L04 --storyboard --size 640x480 --out stops": ["Writing stops"],
    "draw L04 --handout --out handout.pdf": ["Writing handout.pdf"],
    "draw plan.json --slides --out slides.pdf": ["Writing slides.pdf"],
    "record L04 --to 1 --fps 1 --size 640x480 --out out.gif": ["Writing out.gif"],
    "lecture plan.json": ["Loading lessons"],
    "assignment L04 --title Week": ["Loading lessons"],
    "gradebook teacher/assignment.json teacher/hand-ins": ["Scoring hand-ins"],
}


def chunks_from(screen):
    """Reading fails once the program has closed the terminal."""
    with contextlib.suppress(OSError):
        while chunk := os.read(screen, 65536):
            yield chunk


def last_state(written):
    """The lines that a terminal shows in the end."""
    return [line.rpartition(LINE_END)[2] for line in written.split("\r\n")]


class ProgressLine(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program(SAVED_28441A8C))
        (self.program.home / "live.jsonl").symlink_to(LIVE_TRACE)
        plan = {"lockstep_lecture": 3, "title": {"en": "T"}, "minutes": 1,
                "parts": [{"lesson": "L04", "minutes": 1, "notes": {"en": "Notes"}}]}
        (self.program.home / "plan.json").write_text(json.dumps(plan), encoding="utf-8")

    def on_terminal(self, arguments, interrupt_at=None):
        """Returns the exit code and all that was written to the terminal."""
        screen, terminal = os.openpty()
        self.addCleanup(os.close, screen)
        written = b""
        with subprocess.Popen([self.program.binary, *arguments.split()], stdout=terminal, stderr=terminal,
                              cwd=self.program.home, env=self.program.environment) as process:
            os.close(terminal)
            for chunk in chunks_from(screen):
                written += chunk
                if interrupt_at and re.search(interrupt_at, written):
                    process.send_signal(signal.SIGTERM)
                    interrupt_at = None
        return process.returncode, written.decode()

    def test_each_command_shows_its_activity_and_erases_it(self):
        for arguments, activities in ACTIVITIES.items():
            with self.subTest(arguments):
                code, written = self.on_terminal(arguments)
                self.assertEqual(code, 0, written)
                for activity in activities:
                    self.assertIn(activity + LINE_END, written)
                # A progress line is followed by another, or by its erasure, before any other text.
                for line in written.split("\r\n"):
                    self.assertEqual(line.split(LINE_END)[-2:-1] or [""], [""], line)

    def test_the_terminal_ends_up_with_the_same_text_as_a_pipe(self):
        for arguments in "check L04", "check missing.json", "lecture plan.json", "record L04 --to 99s --out a.gif":
            with self.subTest(arguments):
                piped = self.program.run(arguments)
                self.assertEqual(last_state(self.on_terminal(arguments)[1]), (piped.stdout + piped.stderr).split("\n"))

    def test_the_window_reports_a_large_trace_before_it_opens(self):
        header = (self.program.home / "trace.jsonl").read_text(encoding="utf-8").partition("\n")[0]
        (self.program.home / "large.jsonl").write_text(header + "\n" + "{}\n" * 2_000_000, encoding="utf-8")
        code, written = self.on_terminal("open large.jsonl --lang en")
        self.assertEqual(code, 2, written)
        self.assertIn("Reading large.jsonl" + LINE_END, written)
        self.assertRegex(last_state(written)[0], r"^lockstep: large\.jsonl:2")

    def test_the_book_shows_its_share(self):
        share = rb"Writing book  \d+%"
        self.assertRegex(self.on_terminal("book --out book", interrupt_at=share)[1].encode(), share)

    def test_chinese(self):
        self.assertIn("正在验证断言" + LINE_END, self.on_terminal("check L04 --lang zh")[1])


if __name__ == "__main__":
    unittest.main()
