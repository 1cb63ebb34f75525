"""The gradebook reads a zip of hand-ins, and hand-ins that are zipped."""

import csv
import io
import json
import struct
import unittest
import zipfile

from teaching_test import TeachingCase

MIB = 1 << 20
# The offset and format of fields in a central directory record.
FLAGS, METHOD, CHECKSUM, SIZE = (8, "<H"), (10, "<H"), (16, "<I"), (24, "<I")


def hand_in(student):
    return json.dumps({"lockstep_hand_in": 1, "assignment": "week", "student": student,
                       "items": {"C09": {"result": "impossible"}}}).encode()


def zipped(files):
    """A name in bytes is stored as it is, without the UTF-8 flag."""
    placeholders = {name: str(i).rjust(len(name), "#") for i, name in enumerate(files) if isinstance(name, bytes)}
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(placeholders.get(name, name), content)
    data = buffer.getvalue()
    for name, placeholder in placeholders.items():
        data = data.replace(placeholder.encode(), name)
    return data


def with_last_entry(data, field, value):
    changed = bytearray(data)
    struct.pack_into(field[1], changed, data.rindex(b"PK\1\2") + field[0], value)
    return bytes(changed)


class ZippedHandIns(TeachingCase):
    def setUp(self):
        super().setUp()
        self.write("week.json", {"lockstep_assignment": 1, "id": "week", "title": {"en": "Week"},
                                 "items": [{"challenge": "C09"}]})
        (self.home / "in").mkdir()

    def grade(self, data, source="in/all.zip"):
        """Returns each student's files, and the messages."""
        (self.home / "in/all.zip").write_bytes(data)
        result = self.program.run(f"gradebook week.json {source} --out -")
        self.assertEqual(result.returncode, 0, result.stderr)
        rows = list(csv.DictReader(io.StringIO(result.stdout.lstrip("\ufeff"))))
        self.assertEqual({row["score"] for row in rows}, {"100"})
        return {row["student"]: row["file"] for row in rows}, result.stderr

    def test_folders_and_nested_zips_are_read_without_metadata(self):
        data = zipped({"week/": "", "week/a.json": hand_in("Ann"), "b.ZIP": zipped({"work.txt": hand_in("Ben")}),
                       "__MACOSX/week/._a.json": "x", "__MACOSX/b.zip": "x", "week/.DS_Store": "x"})
        self.assertEqual(self.grade(data), ({"Ann": "week/a.json", "Ben": "b.ZIP/work.txt"}, ""))

    def test_skipped_entries_do_not_use_up_the_limit(self):
        history = {f".git/objects/{number}": "" for number in range(300)}
        names = [f"Student {number}" for number in range(40)]
        data = zipped({f"{name}.zip": zipped({"work.json": hand_in(name), **history}) for name in names})
        self.assertEqual(self.grade(data), ({name: f"{name}.zip/work.json" for name in names}, ""))

    def test_a_leading_dot_hides_no_work(self):
        data = zipped({".NET class/a.json": hand_in("Ann"), ".b.json": hand_in("Ben"), ".idea/c.json": "{}",
                       ".config/lockstep/window.json": "{}"})
        expected = ({"Ann": ".NET class/a.json", "Ben": ".b.json"}, "")
        self.assertEqual(self.grade(data), expected)
        zipfile.ZipFile(io.BytesIO(data)).extractall(self.home / "unpacked")
        self.assertEqual(self.grade(data, "unpacked"), expected)

    def test_zipped_plain_and_renamed_hand_ins_mix(self):
        (self.home / "in/ann.json").write_bytes(hand_in("Ann"))
        (self.home / "in/ben.zip").write_bytes(hand_in("Ben"))
        self.assertEqual(self.grade(zipped({"a.json": hand_in("Ann")}), "in")[0],
                         {"Ann": "all.zip/a.json; ann.json", "Ben": "ben.zip"})

    def test_name_encodings(self):
        # In GBK, 郑伟 is also valid UTF-8, and the second byte of 玕 is a backslash.
        chinese = ["作业/李雷.json", "郑伟.json", "王玕.json"]
        for encoding, names in (("gbk", chinese), ("utf-8", chinese), ("cp437", ["José.json"]),
                                ("cp437", ["José Mu.json", "Müller.json"]),
                                ("cp437", ["Müller.json", "Jürgen.json", "Björn.json"]),
                                ("gb18030", [*chinese, "刘䶮.json", "𠮷田.json"])):
            with self.subTest(encoding, names=names):
                data = zipped({"韩梅.json": hand_in("韩梅.json"), **{one.encode(encoding): hand_in(one) for one in names}})
                self.assertEqual(self.grade(data), ({name: name for name in ["韩梅.json", *names]}, ""))

    def test_names_stay_inside_the_zip(self):
        data = zipped({"./a.json": hand_in("A"), "../b.json": hand_in("B"), "/week\\c.json": hand_in("C")})
        self.assertEqual(self.grade(data), ({"A": "a.json", "B": "b.json", "C": "week/c.json"}, ""))

    def test_an_unreadable_zip_is_an_error_only_as_the_argument(self):
        good = zipped({"b.json": hand_in("Ben")})
        large = with_last_entry(zipped({"b.json": hand_in("Ben"), "c.zip": "x"}), SIZE, 256 * MIB)
        (self.home / "in/a.json").write_bytes(hand_in("Ann"))
        for data, message in ((good[:-30], "is damaged"), (b"Rar!", "is damaged"), (zipped({}), "contains no files"),
                              (with_last_entry(good, FLAGS, 1), "is encrypted"),
                              (with_last_entry(good, METHOD, 9), "uses an unsupported compression"),
                              (large, "exceeds the total limit of 256 MiB"),
                              (zipped({str(i): "" for i in range(10_001)}), "exceeds the total limit of 10000")):
            with self.subTest(message):
                nested = self.grade(zipped({"a.json": hand_in("Ann"), "all.zip": data}))
                for rows, messages in (nested, self.grade(data, "in")):
                    self.assertEqual(rows, {"Ann": "a.json"})
                    self.assertIn("all.zip: this zip " + message, messages)
                self.assertIn(message, self.complaint("gradebook week.json in/all.zip"))

    def test_an_unreadable_entry_leaves_the_others(self):
        def beside_ann(files):
            return zipped({"a.json": hand_in("Ann"), **files})

        good = beside_ann({"b.json": hand_in("Ben")})
        half = zipped({f"{i}.txt": "" for i in range(5000)})
        for data, message in (
                *((with_last_entry(good, *change), "b.json: this file is damaged")
                  for change in ((CHECKSUM, 1), (SIZE, 0), (SIZE, 5), (SIZE, 5000))),
                (beside_ann({"b.json": " " * (4 * MIB + 1)}), "b.json: the file exceeds the size limit of 4 MiB"),
                (beside_ann({"b.json": "{"}), "b.json: line 1"),
                (beside_ann({"b.zip": half, "c.zip": half}), "c.zip: this zip exceeds the total limit of 10000"),
                (beside_ann({"2.zip": zipped({"3.zip": zipped({"4.zip": good})})}), "2.zip/3.zip/4.zip: zips are")):
            with self.subTest(message):
                rows, messages = self.grade(data)
                self.assertEqual(rows, {"Ann": "a.json"})
                self.assertIn("in/all.zip/" + message, messages)


if __name__ == "__main__":
    unittest.main()
