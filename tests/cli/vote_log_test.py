"""`lockstep votes` reads a log with the same messages and limits as other files."""

import csv
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from input_limits_test import MIB, apply_caps

HEAD = '{"lockstep_votes": 1}\n{"kind": "question", "question": 1, "text": "Who?", "options": ["A", "B"]}\n'


def log(*names):
    """Has no line break at its end."""
    return HEAD + "\n".join(json.dumps({"kind": "vote", "question": 1, "round": 1, "participant": number, "name": name,
                                        "option": 1}, ensure_ascii=False) for number, name in enumerate(names, 1))


class VoteLog(unittest.TestCase):
    def export(self, data, code=0):
        """Returns the names and the messages."""
        with tempfile.TemporaryDirectory() as home:
            Path(home, "log").write_bytes(data)
            result = subprocess.run([os.environ["LOCKSTEP_BINARY"], "votes", Path(home, "log")], preexec_fn=apply_caps,
                                    env={"HOME": home, "LANG": "en_US.UTF-8"}, capture_output=True, encoding="utf-8")
        self.assertEqual(result.returncode, code, result.stderr[:200])
        return [row["name"] for row in csv.DictReader(result.stdout.splitlines())], result.stderr

    def test_names_stay_text(self):
        self.assertEqual(self.export(log("007", "202412345678", "3-12", "42").encode()),
                         (["'007", "'202412345678", "'3-12", "42"], ""))

    def test_a_log_saved_by_notepad(self):
        self.assertEqual(self.export(log("李雷").replace("\n", "\r\n").encode("utf-8-sig")), (["李雷"], ""))

    def test_errors_are_named_in_the_last_line_too(self):
        text = log("Zoe", "李雷")
        for ending in (b"", b"\n"):
            for data, message in ((text.encode("gbk"), r"line 4, column \d+: this byte is not UTF-8"),
                                  (text.encode("utf-16"), "encoded as UTF-16"),
                                  ((text[:-1] + ",}").encode(), "line 4, .*trailing comma"),
                                  ((text[:-1] + ', "option": 2}').encode(), "line 4, .*appears twice"),
                                  (text.replace('"round": 1', '"round": -1').encode(), "line 3 is not a valid"),
                                  (b'{"lockstep_votes": 2}', "newer Lockstep")):
                self.assertRegex(self.export(data + ending, code=2)[1], message)

    def test_an_interrupted_write_is_reported(self):
        data = log("Zoe", "李雷").encode()
        for cut in (data[:-1], data[:-6], data[:data.index("雷".encode()) + 1], data[:-6] + bytes(20)):
            names, messages = self.export(cut)
            self.assertEqual(names, ["Zoe"])
            self.assertIn("line 4 is incomplete", messages)

    def test_limits(self):
        for text, message in (("[" * (33 * MIB), "32 MiB"), (HEAD + "[" * (33 * MIB), "line 3, .*32 MiB"),
                              (HEAD + "[" * MIB, "line 3, .*64 levels"),
                              (HEAD + "[" + "{}," * MIB + "0]\n", "line 3, .*100000 elements")):
            self.assertRegex(self.export(text.encode(), code=2)[1], message)


if __name__ == "__main__":
    unittest.main()
