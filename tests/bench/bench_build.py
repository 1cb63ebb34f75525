"""Compares the CPU time of building version 0.5.0 and the working tree: from scratch, and after an edit in app/gui.

Needs the Git history. The two builds run at the same time with one job each, so that both meet the same load.
"""

import os
import re
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RELEASE = "28441a8c"
TARGETS = ("lockstep", "lockstep_installed")  # as in app/run


def measure(*command):
    """Returns the CPU-seconds, and the MB of the largest process."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, command
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def build(source):
    return measure("ninja", "-C", source / "build", "-j1", *TARGETS)


def build_cold(source):
    configuring, _ = measure("cmake", "-S", source, "--preset", "release", "-DLOCKSTEP_CCACHE=OFF")
    seconds, megabytes = build(source)
    return configuring + seconds, megabytes


def rebuild_after_edits(source):
    """Adds a line to one file in each unit of app/gui in turn, and returns the worst figures."""
    results = []
    for unit in sorted(source.glob("build/CMakeFiles/lockstep_gui.dir/Unity/*.cxx")):
        with open(re.findall(r'#include "(.+)"', unit.read_text())[0], "a") as file:
            file.write("static_assert(true);\n")
        results.append(build(source))
    return [max(column) for column in zip(*results)]


def unpack(archive_command, folder):
    folder.mkdir()
    subprocess.run(["tar", "-x", "-C", folder], input=subprocess.check_output(archive_command, cwd=ROOT), check=True)
    return folder


def main():
    files = subprocess.check_output(["git", "ls-files", "-z", "-co", "--exclude-standard"], cwd=ROOT).split(b"\0")[:-1]
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor() as pool:
        sources = (unpack(["git", "archive", RELEASE], Path(folder, "released")),
                   unpack(["tar", "-c", "--ignore-failed-read", *files], Path(folder, "current")))
        print("| Build | 0.5.0, CPU-s | MB | Current, CPU-s | MB | Time ratio |\n| --- |" + " ---: |" * 5)
        for name, step in (("From scratch", build_cold), ("After an edit in `app/gui`", rebuild_after_edits)):
            released, current = pool.map(step, sources)
            figures = " | ".join(f"{figure:,.0f}" for figure in (*released, *current))
            print(f"| {name} | {figures} | {current[0] / released[0]:.2f} |", flush=True)


if __name__ == "__main__":
    main()
