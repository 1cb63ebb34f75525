"""CPU time of `lockstep record`, including ffmpeg's, against the time for which the animation plays."""

import os
import re
import resource
import shutil
import subprocess
import tempfile
from pathlib import Path

SCENES = ("L18 --from step:3 --to step:7", "L18 --variant no-check", "L08 --route", "L36 --route")
# A GIF's graphic control extension, whose delay is in hundredths of a second, and the start of its image.
FRAME = re.compile(rb"\x21\xf9\x04.(..).\x00\x2c", re.DOTALL)


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def record_seconds(scene: str, out: Path) -> float:
    before = children_seconds()
    subprocess.run([os.environ["LOCKSTEP_BINARY"], "record", *scene.split(), "--lang", "zh", "--out", out], check=True)
    return children_seconds() - before


def main() -> None:
    print("| Scene | Plays, s | GIF | MP4 |\n| --- | ---: | ---: | ---: |")
    with tempfile.TemporaryDirectory() as folder:
        gif = Path(folder, "scene.gif")
        for scene in SCENES:
            gif_seconds = record_seconds(scene, gif)
            plays = sum(int.from_bytes(delay, "little") for delay in FRAME.findall(gif.read_bytes())) / 100
            mp4 = "no ffmpeg"
            if shutil.which("ffmpeg"):
                mp4 = f"{record_seconds(scene, gif.with_suffix('.mp4')) / plays:.2f}x"
            print(f"| `{scene}` | {plays:.0f} | {gif_seconds / plays:.2f}x | {mp4} |", flush=True)


if __name__ == "__main__":
    main()
