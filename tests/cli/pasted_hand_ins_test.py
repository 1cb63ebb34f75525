"""The gradebook reads hand-ins that were pasted as text. They are encoded here as docs/file-formats.md specifies."""

import base64
import csv
import hashlib
import html
import io
import json
import random
import re
import textwrap
import unittest
from email.message import EmailMessage

from teaching_test import TeachingCase
from program import SAVED_19706C9A, read_json
from zipped_hand_ins_test import hand_in, zipped

# What chat programs make of each line of a message.
CHATS = {"plain": "{}\n",
         "name and time": "Ben 10:05\n{}\n",
         "name like data": "Jennifer\n{}\n",
         "time": "[10:05]\n{}\n",
         "other message": "Ann Lee, Today at 3:27 PM\nis this the right one\n{}\n",
         "Chinese": "李雷 2027/01/03 10:05:22\n{}\n\n",
         "quoted": "> {}\r\n",
         "prefix": "[10:05] Jennifer: {}\n",
         "Chinese prefix": "李雷：{}\r\n"}


def as_text(student, content=None):
    content = content or hand_in(student)
    digits = base64.b32encode(hashlib.sha1(content).digest()[:4] + content).decode()
    return f"{student}\nBEGIN LOCKSTEP 1\n{digits}\nEND LOCKSTEP 1\n"


def as_saved_lines(work):
    return json.dumps(work, ensure_ascii=False, indent=2).splitlines()


def as_one_line(work):
    return [json.dumps(work, ensure_ascii=False)]


def as_curly_lines(work):
    return [re.sub(r'"([^"]*)"', r"“\1”", line) for line in as_saved_lines(work)]


def as_text_lines(work):
    name, begin, digits, end = as_text(work["student"], as_one_line(work)[0].encode()).splitlines()
    return [name, begin, *textwrap.wrap(digits, 64), end]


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
                      [begin, digits[:40], "Ben 10:05", digits[48:], end]):
            damaged = "\n".join([name, *lines, ""])
            for text, line in ((damaged + as_text("Ann"), 2), (as_text("Ann") + damaged, 6)):
                with self.subTest(text):
                    rows, messages = self.grade(text.encode())
                    self.assertEqual((list(rows), messages.count("\n")), (["Ann"], 1))
                    self.assertIn(f"chat.txt:{line}: this pasted hand-in is incomplete or altered", messages)

    def test_a_message_is_split_anywhere_by_its_senders_name(self):
        _, begin, digits, end = as_text("Ben").splitlines()
        for at in 3, 8, 40, 61, len(digits) - 16:
            with self.subTest(at):
                rows, messages = self.grade("\n".join([begin, digits[:at], "Ben 10:05", digits[at:], end]).encode())
                self.assertEqual((rows, messages), ({"Ben": ("100", "chat.txt:1")}, ""))

    def test_a_long_hand_in_keeps_its_score_among_sender_names(self):
        saved = read_json(SAVED_19706C9A / "hand-ins/two.json")
        assignment = read_json(SAVED_19706C9A / "week5.json")
        # A checkpoint's questions depend on the name, and each copy below has another.
        assignment["items"] = [item for item in assignment["items"] if "checkpoint" not in item]
        del saved["items"]["checkpoint:06-fencing"]
        self.write("week.json", assignment)

        logs = {}
        for form in as_saved_lines, as_one_line, as_curly_lines, as_text_lines:
            for chat, change in CHATS.items():
                student = f"李 {form.__name__} {chat}"
                logs[student] = "".join(change.format(line) for line in form({**saved, "student": student}))
        self.write("in/saved.json", saved)
        rows, messages = self.grade("".join(logs.values()).encode())
        self.assertEqual(messages.count("chat.txt"), 0, messages)
        self.assertEqual({student: score for student, (score, _) in rows.items()},
                         dict.fromkeys([saved["student"], *logs], "75"))

    def test_json_beside_text_is_scored(self):
        data = f"Ann 10:02\n{as_text('Ann')}Ben 10:05\nhere is mine: {hand_in('Ben').decode()} thanks\n".encode()
        self.assertEqual(self.grade(data), ({"Ann": ("100", "chat.txt:3"), "Ben": ("100", "chat.txt:7")}, ""))

    def test_json_that_cannot_be_read_is_reported_with_its_line(self):
        work = {**json.loads(hand_in("Ben")), "items": {"C09": {"hints": 12}}}
        saved = json.dumps(work, indent=2, sort_keys=True)
        whole = json.dumps(json.loads(hand_in("Cai")), indent=2, sort_keys=True)
        changes = {"without its end": saved[:60], "without its start": saved[saved.index('"lockstep'):],
                   "split in a number": saved.replace("12", "1\nBen 10:05\n2"),
                   "split in a number, after a name": saved.replace("12", "1\nBen: 2"),
                   "split in a name": saved.replace("Ben", "B\nBen 10:05\nen"),
                   "exported as HTML": saved.replace('"', "&quot;")}
        for name, damaged in changes.items():
            with self.subTest(name):
                rows, messages = self.grade(f"{as_text('Ann')}{damaged}\nCai 10:06\n{whole}".encode())
                self.assertEqual((list(rows), messages.count("\n")), (["Ann", "Cai"], 1))
                self.assertIn("chat.txt:5: this pasted JSON hand-in is incomplete", messages)

    def test_exports_of_forms_and_chats_are_scored(self):
        students = ['Ann "A" \\ Lee', "李雷", "Müller", "Ada"]
        forms = [as_saved_lines, as_one_line, as_curly_lines, as_text_lines]
        messages = ["\n".join(form(json.loads(hand_in(student)))) for student, form in zip(students, forms)]
        exports = {"JSON": json.dumps([{"user": "U1", "text": text} for text in messages], indent=1),
                   "JSON in one line": json.dumps({"messages": messages}, ensure_ascii=False)}
        for delimiter in ",;\t":
            table = io.StringIO()
            csv.writer(table, delimiter=delimiter).writerows([["name", "answer"], *(["x", text] for text in messages)])
            exports["CSV " + delimiter] = table.getvalue()
        for name, export in exports.items():
            for encoding in "utf-8", "utf-8-sig", "utf-16":
                with self.subTest(name, encoding=encoding):
                    rows, warnings = self.grade(export.encode(encoding))
                    self.assertEqual(({student: score for student, (score, _) in rows.items()}, warnings),
                                     (dict.fromkeys(students, "100"), ""))

    def test_a_saved_hand_in_in_utf16_is_scored(self):
        text = "\ufeff" + "\r\n".join(as_saved_lines(json.loads(hand_in("李雷"))))
        for encoding in "utf-16-le", "utf-16-be":
            self.assertEqual(self.grade(text.encode(encoding), "li.json"), ({"李雷": ("100", "li.json")}, ""))

    def test_a_name_is_never_read_in_a_guessed_encoding(self):
        for student, encoding in ("Müller", "cp1252"), ("李雷", "gbk"):
            line, = as_one_line(json.loads(hand_in(student)))
            rows, messages = self.grade((as_text("Ann") + line).encode(encoding))
            self.assertEqual(list(rows), ["Ann"])
            self.assertRegex(messages, "chat.txt:5: .* not in UTF-8")

    def test_every_hand_in_is_scored_or_reported(self):
        """Each student's message is changed in one way, and keeps at least one of its two markers."""
        changes = [str.encode, lambda text: text[:len(text) // 2].encode(), lambda text: text[len(text) // 2:].encode(),
                   lambda text: json.dumps(text).encode(), lambda text: json.dumps(json.dumps(text)).encode(),
                   lambda text: html.escape(text).replace(" ", "&nbsp;").replace("\n", "<br>").encode(),
                   lambda text: text.replace('"', '""').encode(), lambda text: text.replace('"', "'").encode(),
                   lambda text: text.replace("_", "\\_").encode(), lambda text: text.replace('":', '" :').encode(),
                   lambda text: text.encode("utf-16-le")]
        cases = [(form, change) for form in (as_saved_lines, as_one_line, as_text_lines) for change in changes]
        random.Random(1).shuffle(cases)
        log, last_lines = b"", []
        for number, (form, change) in enumerate(cases):
            work = dict(sorted(json.loads(hand_in(f"S{number}")).items()))
            log += change("\n".join(form(work))) + b"\n"
            last_lines.append(log.count(b"\n"))
            log += (as_text("Ann") + json.dumps(json.loads(hand_in("Ben")), sort_keys=True) + "\n").encode()
        rows, messages = self.grade(log)
        reported = [int(line) for line in re.findall(r"chat.txt:(\d+): this pasted", messages)]
        for number, (first, last) in enumerate(zip([0, *last_lines], last_lines)):
            with self.subTest(number):
                is_scored = rows.get(f"S{number}", [""])[0] == "100"
                self.assertEqual(is_scored + sum(first < line <= last for line in reported), 1)

    def test_the_halves_of_two_hand_ins_are_reported_with_both_lines(self):
        ann, ben = as_text("Ann").splitlines(), as_text("Ben").splitlines()
        halves = "\n".join([*ann[:2], ann[2][:40], ben[2][80:], ben[3], ""])
        rows, messages = self.grade((halves + as_text("Cai")).encode())
        self.assertEqual(list(rows), ["Cai"])
        self.assertRegex(messages, "chat.txt:2: .* line 5, which may belong to a second student")

    def test_encoded_mail_is_reported(self):
        mailbox = b""
        for student, encoding in ("Ann", "8bit"), ("Ben", "base64"), ("René", "quoted-printable"):
            mail = EmailMessage()
            mail.set_content("\n".join(as_saved_lines(json.loads(hand_in(student)))), cte=encoding)
            mailbox += mail.as_bytes()
        rows, messages = self.grade(mailbox)
        self.assertEqual((list(rows), messages.count("\n")), (["Ann"], 2))
        self.assertIn("this part of a mail is encoded", messages)
        self.assertIn("this pasted JSON hand-in", messages)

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
