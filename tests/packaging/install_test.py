"""Installs the build, moves the installation and runs it from there."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
sys.path.append(str(SOURCE / "tests/support"))
from course_files import quote  # noqa: E402


class InstallTest(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        build = Path(os.environ["LOCKSTEP_BINARY"]).parent
        subprocess.run(["cmake", "--install", build, "--strip", "--prefix", self.home / "first"],
                       check=True, capture_output=True)
        self.prefix = (self.home / "first").rename(self.home / "moved 目录")

    def run_installed(self, *arguments):
        return subprocess.run([self.prefix / "bin/lockstep", *arguments, "--lang", "en"], cwd=self.home,
                              env={"HOME": str(self.home)}, capture_output=True, encoding="utf-8")

    def test_desktop_files_and_examples_are_installed(self):
        for name in ("applications/lockstep.desktop", "icons/hicolor/scalable/apps/lockstep.svg",
                     "man/man1/lockstep.1.gz", "bash-completion/completions/lockstep",
                     "lockstep-course/recipes/examples/FairLock.java", "doc/lockstep/manual/README.md"):
            self.assertGreater((self.prefix / "share" / name).stat().st_size, 100, name)

    def test_program_uses_only_the_installed_data(self):
        result = self.run_installed("check", "L18")
        self.assertEqual(result.returncode, 0, result.stderr)
        (self.prefix / "share/lockstep-course").rename(self.home / "removed")
        result = self.run_installed("check")
        self.assertIn(result.returncode, (2, 3))
        self.assertIn(str(self.prefix / "share/lockstep-course"), result.stderr)

    def test_handouts_of_the_course_need_no_checkout(self):
        result = self.run_installed("draw", "lessons", "--handout", "--answer-sheet", "--out", "answers.pdf")
        self.assertEqual(result.returncode, 0, result.stderr)
        text = subprocess.check_output(["pdftotext", "-raw", self.home / "answers.pdf", "-"], encoding="utf-8")
        words = " ".join(text.split())
        self.assertLess(words.index("3.1 " + quote("L41/title")), words.index("3.3 " + quote("L08/title")))

    def test_install_in_the_home_folder_stays_apart_from_user_data(self):
        self.prefix = self.prefix.rename(self.home / ".local")
        self.assertFalse((self.prefix / "share/lockstep").exists())
        ids = self.run_installed("list", "--ids").stdout.split()
        self.assertEqual(ids.count("L18"), 1)

    def test_documented_uninstall_removes_every_file(self):
        page = (SOURCE / "docs/installing.md").read_text(encoding="utf-8")
        command = page.split("## Uninstall")[1].split("```")[1].removeprefix("sh\n")
        command = command.replace("cd /usr/local && sudo ", "")
        self.assertTrue(command.startswith("rm -r bin/"), command)
        subprocess.run(["bash", "-ec", command], cwd=self.prefix, check=True)
        self.assertEqual([path for path in self.prefix.rglob("*") if not path.is_dir()], [])

    def test_no_source_path_is_compiled_in(self):
        binary = (self.prefix / "bin/lockstep").read_bytes()
        for folder in ("app", "recipes", "build"):
            self.assertEqual(binary.count(bytes(SOURCE / folder)), 0, folder)


if __name__ == "__main__":
    unittest.main()
