#!/usr/bin/python3
"""Redraw the SVG figures that the chapters use, and delete those that none uses."""

import argparse
import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import parse_qsl

CHAPTERS = Path(__file__).resolve().parent
FIGURE = re.compile(r"\]\((figures/[\w-]+\.(en|zh)\.svg)\)\]\(([^)#]+)#([^)]+)\)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lockstep", type=Path, help="the lockstep binary, such as build/lockstep")
    binary = parser.parse_args().lockstep.resolve()
    if not binary.is_file():
        parser.error(f"{binary} does not exist; build it first")
    (CHAPTERS / "figures").mkdir(exist_ok=True)
    drawn = set()
    for chapter in sorted(CHAPTERS.glob("[0-9]*.md")):
        for image, language, lesson, fragment in FIGURE.findall(chapter.read_text(encoding="utf-8")):
            moment = dict(parse_qsl(fragment))
            step = "step:" + moment["at"] if "at" in moment else "beat:" + moment.get("step", "")
            command = [str(binary), "draw", lesson, "--at", step, "--out", image,
                       "--lang", language, "--theme", "light", "--size", "900x440"]
            if "variant" in moment:
                command += ["--variant", moment["variant"]]
            if subprocess.run(command, cwd=CHAPTERS, check=False).returncode != 0:
                sys.exit(f"{chapter.name}: cannot draw {image}")
            drawn.add(CHAPTERS / image)
    for unused in set(CHAPTERS.glob("figures/*.svg")) - drawn:
        unused.unlink()
    print(f"{len(drawn)} figures drawn")


if __name__ == "__main__":
    main()
