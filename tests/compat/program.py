"""Runs $LOCKSTEP_BINARY in a temporary home folder that contains a copy of one release's saved files."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from ports import free_port  # noqa: E402, F401

HERE = Path(__file__).resolve().parent
SAVED = HERE / "saved"  # by 80f963f
SAVED_6832928 = HERE / "saved-6832928"
OWN_LESSON = HERE.parent / "support/own_lesson.json"  # It has no segments and defines no pictures.
SAVED_AA98F138 = HERE / "saved-aa98f138"
SAVED_19706C9A = HERE / "saved-19706c9a"
SAVED_CF05ED09 = HERE / "saved-cf05ed09"
SAVED_28441A8C = HERE / "saved-28441a8c"
TIMEOUT_SECONDS = 120


def read_json(path):
    return json.loads(path.read_text(encoding="utf-8"))


def json_lines(text):
    return [json.loads(line) for line in text.splitlines()]


def wait_for(description, condition):
    """Returns the first true result of `condition`."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out waiting for {description}"
        time.sleep(0.05)
    return result


class Program(ExitStack):
    def __init__(self, saved=SAVED):
        super().__init__()
        self.saved = saved
        self.timeout_seconds = TIMEOUT_SECONDS
        self.binary = Path(os.environ["LOCKSTEP_BINARY"]).resolve()
        beside = self.binary.parent
        self.data = next(folder for folder in (beside, beside.parent, HERE.parents[1]) if (folder / "assets").is_dir())
        self.home = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.environment = {"HOME": str(self.home), "PATH": os.environ["PATH"], "LANG": "en_US.UTF-8"}
        self.environment.update((name, value) for name, value in os.environ.items()
                                if name.endswith("SAN_OPTIONS") or name == "LOCKSTEP_SERVER_CLASS_ARCHIVE")
        shutil.copytree(saved, self.home, dirs_exist_ok=True)
        (self.home / "lessons").symlink_to(self.data / "lessons")

    def run(self, arguments, stdin=""):
        return subprocess.run([self.binary, *arguments.split()], cwd=self.home, env=self.environment, input=stdin,
                              capture_output=True, encoding="utf-8", timeout=self.timeout_seconds)

    def output(self, arguments, code=0):
        result = self.run(arguments)
        assert result.returncode == code, f"{arguments}: exit code {result.returncode}\n{result.stderr}"
        return result.stdout

    def start(self, arguments, executable=None):
        """Starts a process that is stopped when this context ends."""
        process = self.enter_context(subprocess.Popen(
            [executable or self.binary, *arguments.split()], cwd=self.home, env=self.environment,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8"))
        self.callback(process.kill)  # Runs last, so that a hung process fails the test instead of blocking it.
        self.callback(process.wait, TIMEOUT_SECONDS)
        self.callback(process.terminate)
        return process

    def with_pauses(self, steps):
        """Makes a drive script wait at each picture named "pause" until end_pause().

        Each has its own pipe. With a shared one, the next picture could open it before its reader has closed it.
        """
        pipes = {index: self.home / f"pause-{index}" for index, step in enumerate(steps)
                 if step == {"picture": "pause"}}
        for pipe in pipes.values():
            os.mkfifo(pipe)
        self.pauses = list(pipes.values())
        return [{"picture": pipes[index].name} if index in pipes else step for index, step in enumerate(steps)]

    def end_pause(self):
        self.pauses.pop(0).read_bytes()

    def start_display(self):
        self.environment["LOCKSTEP_NO_PAINT"] = "1"  # A script that reads pixels is still painted.
        server = self.start("-displayfd 1 -screen 0 1920x1200x24 -nolisten tcp -noreset", executable="Xvfb")
        self.environment["DISPLAY"] = ":" + server.stdout.readline().strip()

    def start_blank_display(self):
        """For tests that read no pixels, which Mesa then need not compute."""
        self.environment.update(LP_NUM_THREADS="0", LP_NO_RAST="1")
        self.start_display()

    def drive_steps(self, steps, progress):
        """Runs a script, and returns the progress that it saved."""
        (self.home / "steps.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
        result = self.run(f"drive steps.json --progress {progress}")
        if failed := re.search(r"#/steps/(\d+)", result.stderr):
            done = steps[:int(failed[1]) + 1]
            start = max((index for index, step in enumerate(done) if "open" in step), default=0)
            raise AssertionError(f"{result.stderr}after {json.dumps(done[start:])}")
        assert result.returncode == 0, f"drive: exit code {result.returncode}\n{result.stderr}"
        return read_json(self.home / progress)

    def install(self, name, folder):
        """Copies a saved file into a folder below the home folder."""
        (self.home / folder).mkdir(parents=True, exist_ok=True)
        return Path(shutil.copy(self.saved / name, self.home / folder))
