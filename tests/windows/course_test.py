"""The simulated course, exports, the sandbox, progress and voting on Windows, compared with Linux."""

import csv
import io
import json
import shutil
import struct
import subprocess
import sys

from wine import ROOT, TIMEOUT_SECONDS, WindowsCase, main

sys.path[:0] = [str(ROOT / "tests" / name) for name in ("classroom", "cli", "support")]
from hosted_class import Room, wait_until  # noqa: E402
from hosted_vote import Voter  # noqa: E402
from sampling import sample  # noqa: E402
from zipped_hand_ins_test import hand_in, zipped  # noqa: E402


class Course(WindowsCase):
    def expect_as_on_linux(self, *arguments, code=0):
        output = self.windows(*arguments, code=code)
        expected = self.linux(*arguments, code=code)
        self.assertTrue(expected)
        # Line by line, because a diff of two long traces takes minutes.
        for line, expected_line in zip(output.splitlines(keepends=True), expected.splitlines(keepends=True)):
            self.assertEqual(expected_line, line)
        self.assertEqual(len(expected), len(output))
        return output

    def test_every_trace_is_identical(self):
        lessons = sorted(ROOT.glob("lessons/L*.json"))
        self.assertTrue(lessons)
        for file in sample(lessons, 8):
            with self.subTest(file.name):
                self.expect_as_on_linux("play", file.name[:3], "--format", "json")

    def test_lessons_pass_check(self):
        self.windows("check", "--lang", "en")

    def test_output_is_utf8(self):
        self.assertIn("停顿", self.expect_as_on_linux("list", "--lang", "zh").decode())
        shutil.copy(ROOT / "lessons/L18-gc-pause.json", self.folder / "我的 课程.json")
        self.expect_as_on_linux("play", "我的 课程.json", "--brief", "--lang", "zh")
        missing = self.run_windows("play", "没有 此文件.json", "--lang", "zh")
        self.checked(missing, 2)
        self.assertIn("没有 此文件.json", missing.stderr.decode())

    def test_explore_finds_the_same_counterexample(self):
        for run, name in ((self.windows, "反例 一.jsonl"), (self.linux, "expected.jsonl")):
            run("explore", "L18", "--variant", "no-check", "--threads", "2", "--out", name, "--lang", "en", code=1)
        self.assertEqual((self.folder / "expected.jsonl").read_bytes(), (self.folder / "反例 一.jsonl").read_bytes())

    def test_pdf_export(self):
        self.windows("draw", "L18", "--handout", "--lang", "zh", "--out", "讲义 一.pdf")
        text = subprocess.check_output(["pdftotext", self.folder / "讲义 一.pdf", "-"], encoding="utf-8")
        self.assertIn(json.loads((ROOT / "lessons/L18-gc-pause.json").read_bytes())["title"]["zh"], text)

    def test_gif_export(self):
        self.windows("record", "L18", "--from", "8s", "--fps", "2", "--size", "640x360", "--out", "动 画.gif")
        animation = (self.folder / "动 画.gif").read_bytes()
        self.assertEqual((b"GIF89a", 640, 360), struct.unpack("<6sHH", animation[:10]))
        self.assertTrue(animation.endswith(b"\0;"), "the trailer is missing")

    def test_book_is_identical(self):
        def files(run, name):
            run("book", "--out", name, "--lang", "en")
            top = self.folder / name
            return {path.relative_to(top): path.read_bytes() for path in top.rglob("*") if path.is_file()}

        book, expected = files(self.windows, "书 本"), files(self.linux, "expected")
        self.assertTrue(expected)
        self.assertEqual([], [name for name in book | expected if book.get(name) != expected.get(name)])

    def test_sandbox_saves_a_scenario(self):
        self.windows("drive", self.script(
            {"language": "en"}, {"open": "lessons/L18-gc-pause.json"}, {"key": "ctrl+n"},
            {"click": "sandbox/all"}, {"click": "sandbox/client/session_timeout_ms"}, {"type": "8000"},
            {"key": "enter"}, {"key": "ctrl+s"}, {"type": "我的 锁"}, {"key": "enter"},
            {"expect_not_on_screen": "unsaved changes"}))
        saved = json.loads((self.installed.profile / "AppData/Roaming/lockstep/scenarios/我的 锁.json").read_bytes())
        self.assertEqual({8000}, {client["session_timeout_ms"] for client in saved["clients"]})

    def test_window_says_what_is_left_out(self):
        self.windows("drive", self.script(
            {"language": "en"}, {"open": "lessons/L27-redis.json"}, {"interactive": 1},
            {"key": "e"}, {"click": "take/mp4"}, {"expect_on_screen": "export a .gif instead"},
            {"click": "top/world"}, {"expect_not_on_screen": "take/mp4"},
            {"expect_on_screen": "includes no Redis server"}, {"expect_disabled": "connect/start"},
            {"type": "127.0.0.1:6379"}, {"expect_enabled": "connect/start"}))

    def test_progress_is_in_the_application_data_folder(self):
        shutil.copy(ROOT / "tests/compat/saved/progress.json", self.folder / "旧 进度.json")
        for _ in range(2):  # The second save replaces a file.
            for run in (self.windows, self.linux):
                run("progress", "--import", "旧 进度.json")
        saved = self.installed.profile / "AppData/Roaming/lockstep/progress.json"
        self.assertTrue(json.loads(saved.read_bytes())["lessons"])
        self.expect_as_on_linux("progress", "--export", "-")

    def test_gradebook_reads_a_zip_with_gbk_names(self):
        (self.folder / "week.json").write_text(json.dumps(
            {"lockstep_assignment": 1, "id": "week", "title": {"en": "Week"}, "items": [{"challenge": "C09"}]}))
        (self.folder / "全 班.zip").write_bytes(zipped({"李雷.zip".encode("gbk"): zipped({"a.json": hand_in("Li")})}))
        table = self.expect_as_on_linux("gradebook", "week.json", "全 班.zip", "--out", "-", "--lang", "en")
        self.assertIn("李雷.zip/a.json", table.decode())

    def test_vote_over_loopback(self):
        host = self.start_windows("drive", self.script(
            {"language": "en"}, {"vote": "投票 记录.jsonl"}, {"present": ["lessons/L08-herd.json"]},
            {"key": "right"}, {"key": "right"}, {"click": "vote/open"},
            {"desktop": TIMEOUT_SECONDS}, {"wait_until": {"on_screen": "1 of 1 have voted"}}))
        link = host.stdout.readline().strip()
        self.assertTrue(link.startswith("http://127.0.0.1:"), link)
        voter = Voter(Room(link), "小明")
        wait_until("the ballot", voter.ballot)
        self.assertIsNone(voter.vote(1))
        self.assertEqual(0, host.wait(TIMEOUT_SECONDS))
        rows = csv.DictReader(io.StringIO(self.windows("votes", "投票 记录.jsonl").decode("utf-8-sig")))
        self.assertEqual([("小明", "2")], [(row["name"], row["option"]) for row in rows])


if __name__ == "__main__":
    main()
