#!/usr/bin/python3
"""Redraw the pictures of the READMEs, the manual and the chapters. Needs Xvfb, ImageMagick, ZooKeeper and a JDK."""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

PICTURES = Path(__file__).resolve().parent
ROOT = PICTURES.parents[1]
ANIMATION = "double-write"
FIGURES = "chapters"
SIZE = [1280, 720]  # A lower window has no timeline.
ENGLISH_ONLY = ("sandbox", "grade")  # Their guides have no translation.
POINTER = "translate 12,8 scale 1.3,1.3 stroke black fill gold polygon 0,0 0,30 7,24 13,36 18,33 13,22 22,22"

Step = dict[str, object]


class Frame(NamedTuple):
    """One picture of the animation."""

    steps: list[Step]  # lead here from the previous frame
    seconds: float
    pointer_on: str = ""  # an item's id


def wait_for(item: str) -> Step:
    return {"wait_until": {"on_screen": item, "frames": 20000}}


def play(count: int, window_frames: int) -> list[Frame]:
    return [Frame([{"frames": window_frames}], 0.16)] * count


def click(item: str, seconds: float) -> list[Frame]:
    return [Frame([wait_for(item)], seconds, item), Frame([{"click": item}, {"frames": 20}], 0.16)]


# The goals are expected, so that a change in the sandbox cannot silently give an animation without its result.
DOUBLE_WRITE = [
    Frame([{"key": "ctrl+b"}, {"frames": 90}], 1),
    *click("client/A", 1), *click("menu/pause", 1.6), *play(14, 30),
    Frame([wait_for("free/continue"), {"frames": 120}], 2),
    *click("free/continue", 0.7), *play(3, 40), Frame([wait_for("free/resume")], 0.16), *play(5, 10),
    *click("free/resume", 1.5), *play(8, 14),
    Frame([{"frames": 200}, {"expect_on_screen": "goal/reached/lost-sale"}], 3),
    *click("resource/db", 0.8), *click("menu/on", 1.6), *play(20, 45),
    Frame([wait_for("goal/reached/fix"), {"frames": 200}], 2.5),
    *click("free/both", 0.7), Frame([{"frames": 30}], 4),
]
NEXT: list[Step] = [{"key": "enter"}, {"frames": 500}]
LESSON: list[Step] = [{"open": "lessons/L18-gc-pause.json"}, *NEXT]
STILLS: dict[str, list[Step]] = {
    "studying": [*LESSON, wait_for("turn/1")],
    "sandbox": [{"key": "ctrl+b"}, {"frames": 90}, {"click": "client/A"}, {"click": "menu/pause"},
                wait_for("free/continue"), {"frames": 120}],
    "presenting": [*LESSON, *NEXT, {"key": "f5"}, {"frames": 30}],
    "homework": [{"open": "lessons/lectures/homework-45-v3.json"}, {"click": "homework/name"}, {"type": "Li Ming 1024"},
                 {"click": "homework/start"}, wait_for("homework/hand-in")],
    "grade": [{"key": "ctrl+h"}, {"click": "home/grade"},
              {"click": "grade/path"}, {"type": "NaiveLock.java"},
              {"click": "grade/run"}, wait_for("grade/trace/missing-parent"), {"hover": "grade/trace/missing-parent"}],
}


def drive(binary: Path, steps: list[Step], home: Path) -> list[str]:
    """Runs the steps as a new user, and returns the printed lines."""
    (home / "script.json").write_text(json.dumps({"version": 5, "steps": steps}), encoding="utf-8")
    command = ["xvfb-run", "-a", "-s", "-screen 0 1920x1080x24", str(binary), "drive", "script.json",
               "--progress", str(home / "progress.json")]
    environment = {"HOME": str(home), "PATH": os.environ["PATH"], "LANG": "C.UTF-8"}
    result = subprocess.run(command, cwd=home, env=environment, capture_output=True, encoding="utf-8", check=False)
    if result.returncode != 0:
        sys.exit(result.stdout + result.stderr)
    return result.stdout.splitlines()


def draw_still(binary: Path, name: str, language: str, home: Path) -> None:
    shutil.copy(ROOT / "recipes/examples/NaiveLock.java", home)  # so that no picture shows the checkout's path
    drive(binary, [{"size": SIZE}, {"language": language}, *STILLS[name], {"picture": "still.png"}], home)
    subprocess.run(["convert", "still.png", "-strip", "+dither", "-colors", "255",
                    f"PNG8:{PICTURES / name}.{language}.png"], cwd=home, check=True)


def draw_animation(binary: Path, language: str, home: Path) -> None:
    steps: list[Step] = [{"size": SIZE}, {"language": language}]
    for index, frame in enumerate(DOUBLE_WRITE):
        steps += frame.steps
        if frame.pointer_on:
            steps.append({"where": frame.pointer_on})
        steps.append({"picture": f"{index}.png"})
    places = iter(drive(binary, steps, home))
    command = ["convert", "-loop", "0"]
    for index, frame in enumerate(DOUBLE_WRITE):
        command += ["(", "-delay", str(round(frame.seconds * 100)), f"{index}.png"]
        if frame.pointer_on:  # A screenshot has no mouse pointer.
            _, x, y = next(places).split()
            command += ["-draw", f"translate {x},{y} {POINTER}"]
        command.append(")")
    command += ["+dither", "-layers", "OptimizeFrame", "-layers", "OptimizeTransparency", "-colors", "128"]
    subprocess.run([*command, f"{PICTURES / ANIMATION}.{language}.gif"], cwd=home, check=True)


def main() -> None:
    names = [ANIMATION, *STILLS, FIGURES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lockstep", type=Path, help="the lockstep binary, such as build/lockstep")
    parser.add_argument("--only", nargs="+", choices=names, default=names, help="the pictures to draw (default: all)")
    arguments = parser.parse_args()
    binary = arguments.lockstep.resolve()
    if not binary.is_file():
        parser.error(f"{binary} does not exist; build it first")
    if not shutil.which("convert") or not shutil.which("xvfb-run"):
        parser.error("install the packages imagemagick, xvfb and xauth")
    for name in arguments.only:
        print(name, flush=True)
        if name == FIGURES:
            subprocess.run([ROOT / "lessons/chapters/draw_figures.py", binary], check=True)
            continue
        for language in ["en"] if name in ENGLISH_ONLY else ["en", "zh"]:
            with tempfile.TemporaryDirectory() as home:
                if name == ANIMATION:
                    draw_animation(binary, language, Path(home))
                else:
                    draw_still(binary, name, language, Path(home))


if __name__ == "__main__":
    main()
