"""Checks that a suite that cannot be built is reported as skipped, and is an error in CI."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def run_tests(no_skips, tests):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 4.4)
            project(skips NONE)
            enable_testing()
            include("{ROOT}/cmake/test_suites.cmake")
            add_test(passes true)
            {tests}""")
        subprocess.run(["cmake", "-G", "Ninja", "."], cwd=folder, check=True, stdout=subprocess.DEVNULL)
        return subprocess.run([ROOT / "tests/house/run_ctest", folder], capture_output=True, text=True,
                              env={**os.environ, "LOCKSTEP_NO_SKIPS": no_skips})


class SkipTest(unittest.TestCase):
    def test_skip_is_reported_and_fails_only_in_ci(self):
        for no_skips, code in (("0", 0), ("1", 1)):
            result = run_tests(no_skips, "lockstep_skip_suites(peers NEEDS java kazoo)")
            self.assertEqual(code, result.returncode)
            self.assertIn("peers/not built (Skipped)", result.stdout)
            self.assertIn("peers needs java, kazoo", result.stderr)

    def test_ctest_decides_when_nothing_is_skipped(self):
        self.assertEqual(0, run_tests("1", "").returncode)
        self.assertNotEqual(0, run_tests("1", "add_test(fails false)").returncode)


if __name__ == "__main__":
    unittest.main()
