"""Writes the files with which a hosted lockstep.html works offline and can be added to the home screen."""

import argparse
import json
import shutil
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
PAGE_BACKGROUND = "#14171c"  # as in page.html
ICON_BACKGROUND = "#1c2230"  # as in lockstep.svg


def draw_icon(path: Path, size: int, margin: int = 0, background: str = "transparent") -> None:
    inner = size - 2 * margin
    subprocess.run(["rsvg-convert", f"--page-width={size}", f"--page-height={size}", f"--width={inner}",
                    f"--height={inner}", f"--left={margin}", f"--top={margin}", f"--background-color={background}",
                    f"--output={path}", str(HERE.parent / "lockstep.svg")], check=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder of lockstep.html")
    folder = parser.parse_args().folder

    shutil.copyfile(HERE / "lockstep-worker.js", folder / "lockstep-worker.js")
    draw_icon(folder / "lockstep-icon-192.png", 192)
    draw_icon(folder / "lockstep-icon-512.png", 512)
    # iOS and Android cut these two to their own shapes. Android may keep only the central 80% circle.
    draw_icon(folder / "lockstep-icon-180.png", 180, background=ICON_BACKGROUND)
    draw_icon(folder / "lockstep-icon-maskable.png", 512, margin=52, background=ICON_BACKGROUND)
    icons = [{"src": f"lockstep-icon-{name}.png", "sizes": f"{size}x{size}", "type": "image/png", "purpose": purpose}
             for name, size, purpose in (("192", 192, "any"), ("512", 512, "any"), ("maskable", 512, "maskable"))]
    # The id defaults to the start address, so copies in different folders are different apps.
    manifest = {"name": "Lockstep", "start_url": "lockstep.html", "display": "standalone", "icons": icons,
                "background_color": PAGE_BACKGROUND, "theme_color": PAGE_BACKGROUND}
    (folder / "lockstep.webmanifest").write_text(json.dumps(manifest, indent=2) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
