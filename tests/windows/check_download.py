"""Unpacks the Windows zip, runs L18 live, and grades a lock class in Java and in Python.

    python check_download.py ZIP

It runs on Windows itself or under Wine, with a Windows Python that has kazoo. Java comes from the zip.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

LOCKS = Path(__file__).resolve().parents[1] / "grade/adapt"


class Download(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        with zipfile.ZipFile(ZIP) as archive:
            archive.extractall(folder / "解压 目录")
        (cls.program,) = folder.glob("解压 目录/*/lockstep.exe")
        cls.work = folder / "作业 一"
        shutil.copytree(LOCKS, cls.work)
        # A runner has JDKs of its own, which a student's laptop may lack.
        cls.environment = {name: value for name, value in os.environ.items() if name != "JAVA_HOME"}
        cls.environment["PATH"] = os.pathsep.join([str(Path(sys.executable).parent), os.environ["SystemRoot"]])

    def lockstep(self, *arguments, codes=(0,)):
        result = subprocess.run([self.program, *arguments, "--lang", "en"], cwd=self.work, env=self.environment,
                                stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", timeout=1500)
        self.assertIn(result.returncode, codes, result.stdout + result.stderr)
        return result.stdout

    def expect_the_bug_is_found(self, file, line):
        """The lock works, but deletes the next holder's node after its own session has expired."""
        # Wine does not report threads that wait for a CPU, so parallel cases would use up each other's time limits.
        report = json.loads(self.lockstep("grade", file, "--case", "hand-off", "--case", "stale-release", "--jobs", "1",
                                          "--format", "json", codes=(1,)))
        self.assertEqual({case["id"]: case["result"] for case in report["cases"]},
                         {"hand-off": "pass", "stale-release": "fail"}, report)
        number = report["cases"][1]["locations"][0]["frames"][0]["line"]
        self.assertIn(line, (self.work / file).read_text(encoding="utf-8").splitlines()[number - 1])

    def test_doctor(self):
        report = self.lockstep("doctor", codes=(0, 3))
        print(report.encode("ascii", "backslashreplace").decode())
        problems = [line for line in report.splitlines() if line.startswith("[PROBLEM]")]
        self.assertEqual([line for line in problems if "OpenGL" not in line], [])  # A runner has no graphics card.
        self.assertRegex(report, r"the included JDK \d+ compiled")
        self.assertIn("with kazoo", report)
        self.assertRegex(report, r"progress is saved in %\w+%\\[^/\n]+\n")
        self.assertNotRegex(report, r"\b[A-Za-z]:[/\\]")

    def test_gc_pause_live(self):
        self.assertIn("L18: passed", self.lockstep("check", "L18", "--backend", "live"))

    def test_java_class(self):
        self.expect_the_bug_is_found("NodeLock.java", "zk.delete(")

    def test_python_class(self):
        self.expect_the_bug_is_found("node_lock.py", "self.client.delete(")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    ZIP = sys.argv.pop(1)
    unittest.main(verbosity=2)
