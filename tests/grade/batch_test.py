"""Runs `lockstep grade --batch` and `--format gradescope`. The expected files and scores follow docs/grade.md."""

import csv
import json
import signal
import subprocess
import unittest
import zipfile
from io import BytesIO
from xml.etree import ElementTree

from grade_test import GRADE, HERE, GradeTest, only, wait_until


def program(name):
    return (HERE / "variant_locks.py").read_text().replace("globals()[sys.argv[1]]", name)


class GbkEntry(zipfile.ZipInfo):
    """As Chinese Windows writes names: in GBK, without saying so."""

    def _encodeFilenameFlags(self):
        return self.filename.encode("gbk"), self.flag_bits


def zipped(files):
    data = BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in files.items():
            archive.writestr(GbkEntry(name), content, zipfile.ZIP_DEFLATED)
    return data.getvalue()


class Batch(GradeTest):
    def submit(self, files):
        for name, text in files.items():
            path = self.folder / "class" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)

    def scores(self, out="lockstep-grade"):
        with open(self.folder / out / "scores.csv", encoding="utf-8-sig", newline="") as file:
            return list(csv.reader(file))

    def saved(self, student, name):
        return (self.folder / "lockstep-grade" / "reports" / student / name).read_text()

    def test_every_student_gets_a_row_and_reports(self):
        self.submit({"张三.py": program("Correct"), "=1+1.py": program("SortByName"), "007.py": "class (",
                     "hangs.py": "import time\nprint('lockstep: can lock-again')\ntime.sleep(900)", ".DS_Store": ""})
        result = self.run_grade("--batch", "class", "--format", "gradescope", "--jobs", "12",
                                *only("hand-off", "name-order"))
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertIn("not sandboxed", result.stderr)
        header, broken, *others = self.scores()
        self.assertEqual(header, ["student", "score", "points", "max_points", "hand-off", "name-order", "error"])
        self.assertEqual(broken[:6], ["'007", "0", "", "", "", ""])
        self.assertIn("compile", broken[6])
        self.assertEqual(others, [["'=1+1", "50", "1", "2", "1", "0", ""], ["hangs", "0", "0", "2", "0", "0", ""],
                                  ["张三", "100", "2", "2", "1", "1", ""]])
        for student, score in {"007": 0, "=1+1": 50, "hangs": 0, "张三": 100}.items():
            report = json.loads(self.saved(student, "report.json"))
            self.assertEqual((report["student"], report["score"]), (student, score))
            self.assertEqual(json.loads(self.saved(student, "results.json"))["score"], score)
        self.assertIn("class (", "\n".join(json.loads(self.saved("007", "report.json"))["error"]))
        self.assertIn("FAIL  name-order", self.saved("=1+1", "report.txt"))
        tests = json.loads(self.saved("=1+1", "results.json"))["tests"]
        self.assertEqual([(test["name"], test["score"], test["max_score"]) for test in tests],
                         [("hand-off", 1, 1), ("name-order", 0, 1)])

    def test_names_are_unique_and_results_are_no_submission(self):
        self.submit({"li.py": "class (", "li.zip": "", "wu.v2/lock.py": "class (", "2021001.py": "class ("})
        for _ in range(2):
            result = self.run_grade("--batch", "class", "--out", "class/out", "--format", "junit")
            self.assertEqual(result.returncode, 1, result.stderr)
            self.assertEqual([row[0] for row in self.scores("class/out")[1:]], ["2021001", "li.py", "li.zip", "wu.v2"])
        suite = ElementTree.parse(self.folder / "class/out/reports/li.py/report.xml").getroot()
        self.assertEqual(suite.get("failures"), "1")

    def test_a_learning_platforms_export(self):
        needs_value = "import kazoo\nclass L:\n def __init__(self, options): pass\n def lock(self): pass\n" \
                      " def unlock(self): pass"
        students = {"张三.zip": zipped({"作业/锁.py": program("Correct"), "作业/录屏.mp4": bytes(5 << 20)}),
                    "李四/lock.py": program("SortByName"), "../../../王五.py": "class (", "赵六.zip": b"damaged",
                    "孙七.zip": zipped({"lock.py": needs_value}), "名单.xlsx": ""}
        (self.folder / "export.zip").write_bytes(zipped({f"第三周/{name}": data for name, data in students.items()}))
        result = self.run_grade("--batch", "export.zip", "--format", "junit", *only("name-order"))
        self.assertIn("Ignored 名单.xlsx", result.stderr)
        self.assertIn("2 submissions have no score", result.stdout)
        self.assertEqual({row[0]: row[1] for row in self.scores()[1:]},
                         {"张三": "100", "李四": "0", "王五": "0", "赵六": "", "孙七": ""})
        self.assertEqual({path.name for path in self.folder.iterdir()}, {"export.zip", "lockstep-grade"})
        self.assertIn("export.zip/第三周/李四/lock.py", self.saved("李四", "report.json"))
        suite = ElementTree.fromstring(self.saved("孙七", "report.xml"))
        self.assertEqual((suite.get("failures"), suite.get("errors")), ("0", "1"))
        self.assertIn(f"{self.folder}/export.zip/第三周/孙七.zip", self.saved("孙七", "lock_adapter.py"))

    def test_a_zip_for_each_student_and_the_limits(self):
        self.submit({"roster.csv": "name", "li.rar": ""})
        (self.folder / "class/wu.zip").write_bytes(zipped({"a/b/lock.py": "class ("}))
        (self.folder / "class/many.zip").write_bytes(zipped({f"{number}.py": "" for number in range(10001)}))
        self.assertIn("Ignored roster.csv", self.run_grade("--batch", "class").stderr)
        rows = {row[0]: (row[1], row[-1]) for row in self.scores()[1:]}
        self.assertEqual({name: row[0] for name, row in rows.items()}, {"li": "", "many": "", "wu": "0"})
        self.assertRegex(rows["many"][1], "10,?000")

    def test_repositories_and_a_leading_dot_lose_no_student(self):
        history = {f".git/objects/{number}": "" for number in range(4000)}
        files = {f".NET class/{name}.zip": zipped({"lock.py": "class (", **history}) for name in ("li", "wu")}
        files[".NET class/xu.zip"] = zipped({".homework/lock.py": "class (", **history})
        (self.folder / "export.zip").write_bytes(zipped({**files, ".backup/li.py": ""}))
        self.assertIn("Ignored .backup", self.run_grade("--batch", "export.zip").stderr)
        self.assertEqual({row[0]: row[1] for row in self.scores()[1:]}, {"li": "0", "wu": "0", "xu": "0"})

    def test_a_missing_tool_is_not_a_score_of_zero(self):
        self.submit({"Wu.java": "class Wu { void lock() {} void unlock() {} }"})
        self.assertEqual(self.run_grade("--batch", "class", JAVA_HOME=str(self.folder)).returncode, 3)
        self.assertEqual(self.scores()[1][:2], ["Wu", ""])

    def test_the_warning_comes_first_and_an_interrupted_batch_keeps_its_scores(self):
        self.submit({"a.py": "class (", "b.py": program("Correct")})
        with subprocess.Popen([*GRADE, "--batch", "class"], cwd=self.folder, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True) as process:
            self.assertIn("not sandboxed", process.stdout.readline())
            wait_until(lambda: len(self.scores()) > 1)
            process.send_signal(signal.SIGINT)
        self.assertEqual(process.returncode, 130)
        self.assertEqual([row[0] for row in self.scores()], ["student", "a"])

    def test_bad_arguments(self):
        self.submit({".hidden": ""})
        for text, *arguments in (["no submissions", "class"], ["cannot list", "absent"],
                                 ["exactly one", "class", "a.py"], ["no case", ".", "--case", "x"],
                                 ["another folder", ".", "--out", "."]):
            result = self.run_grade("--batch", *arguments)
            self.assertEqual(result.returncode, 2)
            self.assertIn(text, result.stderr)

    def test_gradescope_results_for_one_program(self):
        self.submit({"broken.py": "class ("})
        result = self.run_grade("--format", "gradescope", "--out", "results", "class/broken.py")
        self.assertEqual(result.returncode, 2)
        self.assertEqual((self.folder / "results" / "results.json").read_text(), result.stdout)
        self.assertEqual(json.loads(result.stdout)["score"], 0)
        self.assertIn("class (", json.loads(result.stdout)["output"])

    def test_a_warning_earns_half_and_a_case_that_does_not_apply_is_not_counted(self):
        self.submit({"spin.py": program("BusySpin")})
        result = self.run_grade("--format", "gradescope", *only("early-notification", "busy-wait"), "class/spin.py")
        results = json.loads(result.stdout)
        self.assertEqual([(test["score"], test["max_score"]) for test in results["tests"]], [(0, 0), (0.5, 1)])
        self.assertEqual(results["score"], 50)


if __name__ == "__main__":
    unittest.main()
