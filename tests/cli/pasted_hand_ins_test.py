"""The gradebook reads hand-ins that were pasted as text. They are encoded here as docs/file-formats.md specifies."""

import base64
import csv
import hashlib
import io
import textwrap
import unittest

from teaching_test import TeachingCase
from zipped_hand_ins_test import hand_in, zipped


def as_text(student):
    content = hand_in(student)
    digits = base64.b32encode(hashlib.sha1(content).digest()[:4] + content).decode()
    return f"{student}\nBEGIN LOCKSTEP 1\n{digits}\nEND LOCKSTEP 1\n"


class PastedHandIns(TeachingCase):
    def setUp(self):
        super().setUp()
        self.write("week.json", {"lockstep_assignment": 1, "id": "week", "title": {"en": "Week"},
                                 "items": [{"challenge": "C09"}]})
        (self.home / "in").mkdir()

    def grade(self, data, name="chat.txt", source="in"):
        """Returns each student's score and file, and the messages."""
        (self.home / "in" / name).write_bytes(data)
        result = self.program.run(f"gradebook week.json {source} --out -")
        self.assertEqual(result.returncode, 0, result.stderr)
        rows = csv.DictReader(io.StringIO(result.stdout.lstrip("\ufeff")))
        return {row["student"]: (row["score"], row["file"]) for row in rows}, result.stderr

    def test_what_chat_programs_and_editors_do_to_text(self):
        text = "老师好 " + as_text("李雷") + "Sent from my phone"
        changes = {"wrapped": textwrap.fill(text, 7).encode(),
                   "one line": text.replace("\n", " ").encode(),
                   "quoted": textwrap.indent(textwrap.fill(text, 40), "> > ").replace("\n", "\r\n").encode(),
                   "invisible breaks": "\u200b\u00ad".join(text).replace(" ", "\u00a0").encode(),
                   "lower case": text.lower().encode(),
                   **{encoding: text.encode(encoding) for encoding in ("utf-8-sig", "utf-16", "gbk")}}
        for name, data in changes.items():
            with self.subTest(name):
                rows, messages = self.grade(data)
                self.assertEqual((list(rows), rows["李雷"][0], messages), (["李雷"], "100", ""))

    def test_one_file_holds_a_class(self):
        data = f"[10:02]\n{as_text('Ann')}[10:05]\n{as_text('Ben')}".encode()
        expected = ({"Ann": ("100", "chat.txt:3"), "Ben": ("100", "chat.txt:8")}, "")
        self.assertEqual(self.grade(data), expected)
        self.assertEqual(self.grade(data, source="in/chat.txt"), expected)
        self.assertEqual(self.grade(zipped({"chat.txt": data}), "all.zip", "in/all.zip"), expected)

    def test_damage_is_reported_with_its_line_and_leaves_the_others(self):
        name, begin, digits, end = as_text("Ben").splitlines()
        altered = digits[:20] + ("B" if digits[20] == "A" else "A") + digits[21:]
        for lines in ([begin, digits], [end], [begin, end], [begin, altered, end], [begin, digits[8:], end],
                      [begin, digits[:40], "Ben 10:05", digits[40:], end]):
            damaged = "\n".join([name, *lines, ""])
            for text, line in ((damaged + as_text("Ann"), 2), (as_text("Ann") + damaged, 6)):
                with self.subTest(text):
                    rows, messages = self.grade(text.encode())
                    self.assertEqual((list(rows), messages.count("\n")), (["Ann"], 1))
                    self.assertIn(f"chat.txt:{line}: this pasted hand-in is incomplete or altered", messages)

    def test_a_file_without_a_hand_in_is_an_error_as_the_argument(self):
        (self.home / "notes.txt").write_text("See you next week")
        self.assertIn("notes.txt: this is not a hand-in", self.complaint("gradebook week.json notes.txt"))
        (self.home / "long.txt").write_text(as_text("Ann").ljust(5 << 20))
        self.assertIn("size limit of 4 MiB", self.complaint("gradebook week.json long.txt"))

    def test_built_in_homework_has_the_name_from_its_link(self):
        self.assertEqual(self.program.output("gradebook homework-45 in --out -"),
                         self.program.output("gradebook lecture-45 in --out -"))


if __name__ == "__main__":
    unittest.main()
