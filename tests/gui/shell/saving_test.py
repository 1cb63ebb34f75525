"""What the window shows when progress or a scenario cannot be saved. A read-only file stands in for a full disk."""

import json
import os
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "returning"))
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sandbox"))
from desktop import Desktop  # noqa: E402
from sandbox_test import TIMEOUT_SECONDS, SandboxCase, enter, keys, not_see, read_json, see, wait_for  # noqa: E402

EMPTY = {"lockstep_progress": 1, "lessons": {}, "challenges": {}, "cards": {}, "interview": {"version": 0}}
UNSAVED = "Progress has not been saved"
QUESTION = "Your latest progress has not been saved"


def progress_file(program, text, mode):
    file = program.home / ".local/share/lockstep/progress.json"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding="utf-8")
    file.chmod(mode)
    return file


class Saving(SandboxCase):
    def start_drive(self, file, *parts):
        steps = [{"language": "en"}, {"open": "lessons/L18-gc-pause.json"}, *(step for part in parts for step in part)]
        (self.program.home / "saving.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        return self.program.start(f"drive saving.json --progress {file}")

    def test_warning_stays_until_a_save_succeeds(self):
        file = progress_file(self.program, json.dumps(EMPTY), 0o444)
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
        file = progress_file(self.program, "{", 0o644)
        warning = see("progress.unread.json is a backup")
        script = self.start_drive(file, warning, keys("enter", "enter"), warning, not_see(UNSAVED))
        self.assertEqual(0, script.wait(TIMEOUT_SECONDS))
        self.assertEqual("{", file.with_name("progress.unread.json").read_text(encoding="utf-8"))

    def test_save_dialog_refuses_a_read_only_file(self):
        file = self.write("kept.json")
        file.chmod(0o444)
        before = file.read_bytes()
        self.drive(keys("ctrl+n", "ctrl+s", "ctrl+a"), enter("kept"), see("the file is read-only"))
        self.assertEqual(before, file.read_bytes())


class Closing(unittest.TestCase):
    def test_closing_asks_before_progress_is_lost_and_tries_again(self):
        user = self.enterContext(Desktop())
        file = progress_file(user, json.dumps(EMPTY), 0o444)
        window = user.launch("open L18 --lang en --size 800x500")
        user.see("lesson/next")
        user.press("Enter", "Enter")
        user.see(UNSAVED)
        user.x11.request_close(user.window)
        user.see(QUESTION)  # The request goes through the window manager, so a later key could overtake it.
        user.press("Escape")
        wait_for("the question to close", lambda: not user.look().shows(QUESTION))
        self.assertIsNone(window.poll())
        file.chmod(0o644)
        self.assertEqual(0, user.close_window())
        self.assertIn("L18", read_json(file)["lessons"])


if __name__ == "__main__":
    unittest.main()
