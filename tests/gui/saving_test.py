"""What the window shows when progress or a scenario cannot be saved. A read-only file stands in for a full disk."""

import json
import os
import subprocess
import unittest

from sandbox_test import TIMEOUT_SECONDS, SandboxCase, enter, keys, not_see, read_json, see, wait_for

EMPTY = {"lockstep_progress": 1, "lessons": {}, "challenges": {}, "cards": {}, "interview": {"version": 0}}
UNSAVED = "Progress has not been saved"


class Saving(SandboxCase):
    def progress_file(self, text, mode):
        file = self.program.home / ".local/share/lockstep/progress.json"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")
        file.chmod(mode)
        return file

    def start_drive(self, file, *parts):
        steps = [{"language": "en"}, {"open": "lessons/L18-gc-pause.json"}, *(step for part in parts for step in part)]
        (self.program.home / "saving.json").write_text(json.dumps({"version": 3, "steps": steps}), encoding="utf-8")
        return self.program.start(f"drive saving.json --progress {file}")

    def xdotool(self, *arguments):
        return subprocess.run(["xdotool", *arguments], env=self.program.environment, capture_output=True,
                              encoding="utf-8", timeout=TIMEOUT_SECONDS).stdout

    def press_until_title_changes(self, *names):
        """Ends with L, which changes the language and so shows that the keys before it have been handled."""
        title = self.xdotool("getwindowfocus", "getwindowname")
        self.xdotool("key", *names, "l")
        wait_for("another title", lambda: self.xdotool("getwindowfocus", "getwindowname") != title)

    def test_warning_stays_until_a_save_succeeds(self):
        file = self.progress_file(json.dumps(EMPTY), 0o444)
        # The script blocks while it writes a picture to this pipe.
        pipe = self.program.home / "pause.png"
        os.mkfifo(pipe)
        script = self.start_drive(
            file, not_see(UNSAVED), keys("enter", "enter"), see(UNSAVED), keys("t", "escape"), see(UNSAVED),
            [{"expect_legible": True}, {"where": "top/language"}, {"picture": pipe.name}],
            keys("pageup"), not_see(UNSAVED))
        self.assertTrue(script.stdout.readline())
        self.assertEqual(EMPTY, read_json(file))
        file.chmod(0o644)
        pipe.read_bytes()
        self.assertEqual(0, script.wait(TIMEOUT_SECONDS))
        self.assertIn("L18", read_json(file)["lessons"])

    def test_warning_about_a_damaged_file_names_the_backup(self):
        file = self.progress_file("{", 0o644)
        warning = see("progress.unread.json is a backup")
        script = self.start_drive(file, warning, keys("enter", "enter"), warning, not_see(UNSAVED))
        self.assertEqual(0, script.wait(TIMEOUT_SECONDS))
        self.assertEqual("{", file.with_name("progress.unread.json").read_text(encoding="utf-8"))

    def test_closing_asks_before_progress_is_lost_and_tries_again(self):
        file = self.progress_file(json.dumps(EMPTY), 0o444)
        self.program.start("--sm-disable --startup echo", executable="openbox").stdout.readline()
        window = self.program.start("open L18 --lang en --size 800x500")
        wait_for("the window", lambda: "Lockstep" in self.xdotool("getwindowfocus", "getwindowname"))
        self.press_until_title_changes("Return", "Return")
        self.xdotool("key", "alt+F4")
        self.press_until_title_changes("Escape")
        self.assertIsNone(window.poll())
        file.chmod(0o644)
        self.xdotool("key", "alt+F4")
        self.assertEqual(0, window.wait(TIMEOUT_SECONDS))
        self.assertIn("L18", read_json(file)["lessons"])

    def test_save_dialog_refuses_a_read_only_file(self):
        file = self.write("kept.json")
        file.chmod(0o444)
        before = file.read_bytes()
        self.drive(keys("ctrl+n", "ctrl+s", "ctrl+a"), enter("kept"), see("the file is read-only"))
        self.assertEqual(before, file.read_bytes())


if __name__ == "__main__":
    unittest.main()
