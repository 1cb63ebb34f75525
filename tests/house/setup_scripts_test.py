"""Runs app/run and tests/run on simulated systems, with setup_stand_in as the package manager and the build tools."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STAND_IN = ROOT / "tests/house/setup_stand_in"
SCRIPTS = ["app/run", "app/setup.sh", "app/packages.sh", "app/build_progress.sh", "app/packages", "tests/run"]
REAL_TOOLS = "bash cat chmod comm dirname dpkg env flock grep mkdir nproc readlink rm sed sort true wc xargs".split()
APT_TOOLS = ["apt-get", "apt-cache", "dpkg-query"]
CANNOT_RUN = 3


def listed(*kinds):
    lines = [line.split() for line in (ROOT / "app/packages").read_text().splitlines()]
    return {line[1] for line in lines if line and line[0] in kinds}


class SetupScriptsTest(unittest.TestCase):
    """Each test starts as root on a system that has every package, and has installed none."""

    def setUp(self):
        self.system = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout = self.system / "checkout"
        for folder in ("bin", "available", "virtual", "installed", "broken", "checkout/app", "checkout/tests/house"):
            (self.system / folder).mkdir(parents=True)
        for script in SCRIPTS:
            shutil.copy(ROOT / script, self.checkout / script)
        for script in ("run_ctest", "archive_server_classes"):
            (self.checkout / "tests/house" / script).symlink_to(STAND_IN)
        for tool in REAL_TOOLS:
            if path := shutil.which(tool):
                (self.system / "bin" / tool).symlink_to(path)
        for tool in APT_TOOLS + ["id", "uname", "cmake", "ninja", "c++"]:
            self.add_tool(tool)
        for package in listed("build", "live", "tests"):
            self.put(f"available/{package}", "99.0-1")
        self.put("user", "0")
        self.put("kernel", "Linux")
        self.put("c++-version")
        self.put("cmake-version")
        self.put("configure", "-- Configuring done")

    def put(self, path, text=""):
        (self.system / path).write_text(text)

    def remove(self, *paths):
        for path in paths:
            (self.system / path).unlink()

    def add_tool(self, tool):
        (self.system / "bin" / tool).symlink_to(STAND_IN)

    def remove_apt(self):
        self.remove(*(f"bin/{tool}" for tool in APT_TOOLS))

    def make_chromium_a_snap(self):
        self.remove("available/chromium-driver")
        self.put("virtual/chromium-driver", "2:1snap1-0ubuntu2")

    def preinstall(self, kind):
        for package in listed(kind):
            self.put(f"installed/{package}", "99.0-1")

    def installed(self):
        return {file.name for file in (self.system / "installed").iterdir()}

    def start(self, script, code=0, **environment):
        """Returns the messages, and keeps the names of the tools that were called in self.called."""
        self.put("calls")
        result = subprocess.run([self.checkout / script, "list"], capture_output=True, text=True, timeout=60,
                                env={"PATH": self.system / "bin", "SYSTEM": self.system, **environment})
        self.assertEqual(code, result.returncode, result.stderr)
        self.assertEqual("started list\n" if script == "app/run" and code == 0 else "", result.stdout)
        self.called = {line.split()[0] for line in (self.system / "calls").read_text().splitlines()}
        return result.stderr

    def assert_names_the_downloads(self, messages):
        self.assertIn("Linux archive", messages)
        self.assertIn("lockstep.html", messages)
        self.assertIn('"Downloads" in README.md', messages)

    def test_second_start_needs_no_network(self):
        self.start("app/run")
        self.assertEqual(listed("build", "live"), self.installed())
        self.put("offline")
        self.assertEqual("", self.start("app/run"))
        self.assertEqual({"ninja"}, self.called)

    def test_missing_optional_package_is_named_once_and_the_rest_is_installed(self):
        self.remove("available/redis-tools")
        self.assertIn("redis-tools does not exist here", self.start("app/run"))
        self.assertEqual(listed("build", "live") - {"redis-tools"}, self.installed())
        self.assertEqual("", self.start("app/run"))
        self.assertNotIn("apt-get", self.called)

    def test_optional_package_that_fails_keeps_no_other_out(self):
        self.put("broken/libhiredis-dev")
        self.assertIn("apt-get install --no-install-recommends libhiredis-dev", self.start("app/run"))
        self.assertEqual(listed("build", "live") - {"libhiredis-dev"}, self.installed())
        self.start("app/run")
        self.assertNotIn("apt-get", self.called)

    def test_tests_run_without_a_virtual_package_that_is_a_snap(self):
        self.make_chromium_a_snap()
        self.assertIn("chromium-driver is a snap here", self.start("tests/run"))
        self.assertEqual(listed("build", "live", "tests") - {"chromium-driver"}, self.installed())
        self.assertIn("run_ctest", self.called)

    def test_a_provided_package_is_not_installed_but_one_with_a_similar_name_is(self):
        self.put("provides", "libc-dev (= 2.41-12), chromium-driver (= 140), xauth")
        self.start("tests/run")
        self.assertIn("libc++-dev", self.installed())
        self.assertEqual(listed("build", "live", "tests") - {"chromium-driver", "xauth"}, self.installed())

    def test_ci_leaves_no_package_out(self):
        self.make_chromium_a_snap()
        self.start("tests/run")
        self.assertIn("chromium-driver", self.start("tests/run", CANNOT_RUN, LOCKSTEP_NO_SKIPS="1"))
        self.assertNotIn("run_ctest", self.called)

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_ubuntu_22_04_is_refused_before_anything_is_installed(self):
        self.put("available/python3-glad", "0.1.30-1.1")
        self.put("available/g++", "4:11.2.0-1ubuntu1")
        self.remove("available/libvalijson-dev")
        messages = self.start("app/run", CANNOT_RUN)
        self.assertIn("python3-glad is version 0.1.30-1.1, but 2 is needed", messages)
        self.assertIn("g++ is version 4:11.2.0-1ubuntu1, but 16 is needed", messages)
        self.assertIn("libvalijson-dev does not exist here", messages)
        self.assert_names_the_downloads(messages)
        self.assertEqual(set(), self.installed())
        self.assertEqual({"apt-get"}, self.called)

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_debian_12_builds_only_with_newer_tools_in_path(self):
        for package, tool, version in (("g++", "c++", "12.2.0"), ("cmake", "cmake", "3.25.1")):
            self.put(f"available/{package}", f"{version}-1")
            self.put(f"{tool}-version", version)
        messages = self.start("app/run", CANNOT_RUN)
        self.assertIn("g++ is version 12.2.0-1, but 16 is needed", messages)
        self.assertIn("cmake is version 3.25.1-1, but 4.4 is needed", messages)
        self.assertIn('"Requirements" in docs/installing.md', messages)

        self.put("c++-version", "16.2.0")
        self.put("cmake-version", "4.4.4")
        self.start("app/run")
        self.assertEqual(listed("build", "live") - {"g++", "cmake"}, self.installed())

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_installed_package_can_be_too_old(self):
        self.put("available/python3-glad", "0.1.30-1.1")
        self.put("installed/python3-glad", "0.1.30-1.1")
        self.assertIn("but 2 is needed", self.start("app/run", CANNOT_RUN))

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_old_zookeeper_is_left_out(self):
        self.put("available/libzookeeper-mt-dev", "3.4.13-6ubuntu4.1")
        self.assertIn("libzookeeper-mt-dev is version 3.4.13-6ubuntu4.1", self.start("app/run"))
        self.assertNotIn("libzookeeper-mt-dev", self.installed())

    def test_first_start_without_a_network_is_tried_again(self):
        self.put("offline")
        self.put("no-lists")
        messages = self.start("app/run", CANNOT_RUN)
        self.assertIn("check the network", messages)
        self.assertNotIn("does not exist", messages)
        self.remove("offline")
        self.start("app/run")
        self.assertEqual(listed("build", "live"), self.installed())

    def test_live_packages_that_a_lost_network_kept_out_come_later(self):
        self.preinstall("build")
        self.put("offline")
        self.assertIn("check the network", self.start("app/run"))
        self.remove("offline")
        self.start("app/run")
        self.assertEqual(listed("build", "live"), self.installed())

    def test_refused_password_is_not_asked_for_again(self):
        self.put("user", "1000")
        self.add_tool("sudo")
        self.put("refused")
        self.assertIn("run as root", self.start("app/run", CANNOT_RUN))
        self.assertEqual("sudo \n", (self.system / "calls").read_text())

    def test_user_installs_with_sudo(self):
        self.put("user", "1000")
        self.add_tool("sudo")
        self.start("app/run")
        self.assertIn("sudo", self.called)

    def test_user_without_sudo_gets_the_command_and_the_downloads(self):
        self.put("user", "1000")
        messages = self.start("app/run", CANNOT_RUN)
        self.assertRegex(messages, "run as root: apt-get update && apt-get install .*libimgui-dev.*redis-tools")
        self.assert_names_the_downloads(messages)
        self.assertEqual(set(), self.called)

    def test_user_without_sudo_starts_without_the_live_packages(self):
        self.put("user", "1000")
        self.preinstall("build")
        self.assertIn("live runs or some tests may not work", self.start("app/run"))
        self.assertEqual("", self.start("app/run"))
        self.start("tests/run")
        self.assertIn("run_ctest", self.called)

    def test_without_apt_a_missing_tool_is_named(self):
        self.remove_apt()
        self.remove("bin/ninja")
        messages = self.start("app/run", CANNOT_RUN)
        self.assertIn("lacks ninja.", messages)
        self.assert_names_the_downloads(messages)

    def test_without_apt_a_missing_library_stops_before_compiling(self):
        self.remove_apt()
        self.put("configure", "CMake Error at cmake/glad.cmake:9\n  glad 2 is needed\n")
        messages = self.start("app/run", CANNOT_RUN)
        self.assertIn("glad 2 is needed", messages)
        self.assert_names_the_downloads(messages)
        self.assertEqual({"cmake"}, self.called)

    def test_without_apt_the_next_start_finds_a_new_library(self):
        self.remove_apt()
        self.put("configure", "-- live: off (needs hiredis; see app/packages)")
        self.assertIn("live: off (needs hiredis", self.start("app/run"))
        self.assertEqual("", self.start("app/run"))
        self.put("configure", "-- Configuring done")
        self.start("app/run")
        self.assertIn("cmake", self.called)
        self.start("app/run")
        self.assertNotIn("cmake", self.called)

    def test_without_catch2_the_tests_do_not_pass(self):
        self.remove_apt()
        self.put("configure", "-- tests: skipping all (needs catch2)")
        self.assertIn("without Catch2", self.start("tests/run", CANNOT_RUN))
        self.assertEqual({"cmake"}, self.called)

    def test_macos_gets_one_sentence(self):
        self.remove_apt()
        self.remove("bin/flock", "bin/readlink")  # Before macOS 12.3, readlink has no -f.
        self.put("kernel", "Darwin")
        for script in ("app/run", "tests/run"):
            self.assertRegex(self.start(script, CANNOT_RUN),
                             r'\Alockstep: there is no desktop version for macOS, .*lockstep\.html.*"Downloads".*\n\Z')

    def test_the_named_headings_exist(self):
        self.assertIn("\n## Downloads\n", (ROOT / "README.md").read_text())
        self.assertIn("\n## Requirements\n", (ROOT / "docs/installing.md").read_text())
        self.assertIn("\n## Build on another Linux system\n", (ROOT / "docs/installing.md").read_text())


if __name__ == "__main__":
    unittest.main()
