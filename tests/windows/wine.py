"""Unpacks $LOCKSTEP_WINDOWS_ZIP and runs it in a temporary Wine prefix.

The program's folder, the working folder and the user's name have a space and Chinese characters, while the system's
code page is Western. $LOCKSTEP_BINARY is the Linux program, for the tests that compare with it.
"""

import functools
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile
from contextlib import suppress
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ZIP = Path(os.environ["LOCKSTEP_WINDOWS_ZIP"]).resolve()
USER = "测试 用户"
TIMEOUT_SECONDS = 600


def main():
    if ZIP.exists():
        unittest.main()
    else:
        print(f"TEST_SKIPPED: {ZIP} is missing; tests/run --all builds it if micromamba is installed")
        sys.exit(1)


def windows_path(path):
    return "Z:" + str(path).replace("/", "\\")


def start(on_exit, command, **options):
    """Starts a process, and gives `on_exit` the steps that stop it."""
    process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8", **options)
    on_exit(process.__exit__, None, None, None)
    on_exit(process.terminate)
    return process


def from_conda(name, *arguments):
    """Installs packages for Windows beside the zip, once."""
    folder = ZIP.parent / "test-tools" / name
    if not (folder / "complete").exists():
        shutil.rmtree(folder, ignore_errors=True)
        subprocess.run(["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge",
                        "--platform", "win-64", "--prefix", folder, *arguments], check=True)
        (folder / "complete").touch()
    return folder


def windows_python():
    python = from_conda("python", "python=3.11", "kazoo")
    if (python / "lib").exists():  # micromamba puts pure Python packages where Linux has them.
        (python / "lib/python3.11/site-packages/kazoo").rename(python / "Lib/site-packages/kazoo")
        shutil.rmtree(python / "lib")
    return python


class Installation:
    """Lasts until the test module ends."""

    def __init__(self):
        self.folder = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory()))
        with zipfile.ZipFile(ZIP) as archive:
            archive.extractall(self.folder / "解压 目录")
        (self.top,) = (self.folder / "解压 目录").iterdir()
        self.profile = self.folder / "wine/drive_c/users" / USER
        (self.folder / "wine").mkdir()
        display = start(unittest.addModuleCleanup,
                        "Xvfb -displayfd 1 -screen 0 1920x1200x24 -nolisten tcp -noreset".split())
        self.environment = {
            "PATH": os.environ["PATH"], "HOME": str(self.folder), "USER": USER, "LC_ALL": "C.UTF-8",
            "DISPLAY": ":" + display.stdout.readline().strip(), "LP_NUM_THREADS": "1",
            "WINEPREFIX": str(self.folder / "wine"), "WINEDEBUG": "-all",
            # Wine would offer to download Mono and Gecko, add desktop menus, and wait in its debugger after a crash.
            "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe,winedbg.exe="}
        unittest.addModuleCleanup(self.stop_wine)
        self.start_wine()

    def start_wine(self):
        """Wine's own services start now, so that they inherit no test's pipes."""
        self.control("wineserver", "--persistent")
        self.control("wine", "wineboot")

    def stop_wine(self):
        self.control("wineserver", "--kill")  # Only this prefix's.
        self.control("wineserver", "--wait")

    def control(self, *command):
        subprocess.run(command, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                       stderr=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS, check=True)

    def running_programs(self):
        """Returns the name of the unpacked .exe file in each process that runs one."""
        names = []
        for maps in Path("/proc").glob("[0-9]*/maps"):
            with suppress(OSError):
                lines = maps.read_text(encoding="utf-8", errors="replace").splitlines()
                names.extend({Path(line).name for line in lines if str(self.top) in line and line.endswith(".exe")})
        return names


@functools.cache
def installation():
    return Installation()


class WindowsCase(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.installed = installation()
        self.program = ["wine", windows_path(self.installed.top / "lockstep.exe")]
        self.folder = Path(tempfile.mkdtemp(prefix="工作 目录", dir=self.installed.folder))
        self.environment = dict(self.installed.environment)

    def report_windows_10(self, build):
        """Until the test ends, Wine reports this build in place of its default, Windows 7."""
        self.addCleanup(self.installed.control, "wine", "winecfg", "-v", "win7")
        self.installed.control("wine", "winecfg", "-v", "win10")
        for name in ("CurrentBuild", "CurrentBuildNumber"):
            self.installed.control("wine", "reg", "add", r"HKLM\Software\Microsoft\Windows NT\CurrentVersion",
                                   "/v", name, "/d", str(build), "/f")

    def run_windows(self, *arguments, timeout=TIMEOUT_SECONDS):
        return subprocess.run([*self.program, *arguments], cwd=self.folder, env=self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=timeout)

    def checked(self, result, code):
        self.assertEqual(code, result.returncode, (result.stdout[-3000:] + result.stderr).decode(errors="replace"))
        return result.stdout

    def windows(self, *arguments, code=0, timeout=TIMEOUT_SECONDS):
        """Returns the output as bytes, so that a changed line end or encoding shows."""
        return self.checked(self.run_windows(*arguments, timeout=timeout), code)

    def linux(self, *arguments, code=0):
        return self.checked(subprocess.run(
            [os.environ["LOCKSTEP_BINARY"], *arguments], cwd=self.folder, stdin=subprocess.DEVNULL, capture_output=True,
            env={"PATH": os.environ["PATH"], "HOME": str(self.folder)}, timeout=TIMEOUT_SECONDS), code)

    def start_windows(self, *arguments):
        process = start(self.addCleanup, [*self.program, *arguments], cwd=self.folder, env=self.environment)
        self.addCleanup(process.kill)
        return process

    def script(self, *steps):
        """Returns the name of a new drive script."""
        (self.folder / "步骤 一.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        return "步骤 一.json"
