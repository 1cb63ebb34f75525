"""Reduces the desktop app's fonts to the characters of the course, Latin and the icons. The device draws the others.

Usage: subset_fonts.py FOLDER TEXT_FILE...
Each output is named after its family, which is how app/gui/backend/web/system_fonts.cpp finds it.
"""

import re
import sys
from pathlib import Path

from fontTools import subset
from fontTools.ttLib import TTCollection, TTFont

FONTS = Path("/usr/share/fonts")
ICONS_HEADER = Path(__file__).resolve().parents[2] / "app/scene/icons.h"
ICONS = {int(code, 16) for code in re.findall(r"\\u([0-9a-f]{4})", ICONS_HEADER.read_text(encoding="utf-8"))}
PUNCTUATION = set(range(0x2010, 0x2028))
LATIN = set(range(0x20, 0x180))
SYMBOLS = set(range(0x2190, 0x2200)) | set(range(0x25A0, 0x2600))


def reduced(font: TTFont, characters: set[int]) -> TTFont:
    options = subset.Options(layout_features=[], name_IDs=["*"])
    options.drop_tables += ["GSUB", "GPOS", "BASE", "FFTM", "MATH", "kern"]  # Dear ImGui does not shape text.
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=characters)
    subsetter.subset(font)
    font.recalcBBoxes = font.recalcTimestamp = False
    return font


def cjk_face(weight: str, region: str) -> TTFont:
    path = FONTS / f"opentype/noto/NotoSansCJK-{weight}.ttc"
    families = [font["name"].getDebugName(1) for font in TTCollection(path, lazy=True)]
    return TTFont(path, fontNumber=families.index(f"Noto Sans CJK {region}"))


def write_fonts(folder: Path, characters: set[int]) -> None:
    for weight, suffix in (("Regular", ""), ("Bold", " Bold")):
        collection = TTCollection()
        # The Korean face has the narrow quotation marks that English needs.
        collection.fonts = [reduced(cjk_face(weight, "SC"), characters), reduced(cjk_face(weight, "KR"), PUNCTUATION)]
        collection.save(folder / f"Noto Sans CJK SC{suffix}")
    for family in ("DejaVu Sans", "DejaVu Sans Bold", "DejaVu Sans Mono"):
        name = family.replace(" Bold", "-Bold").replace(" ", "")
        reduced(TTFont(FONTS / f"truetype/dejavu/{name}.ttf"), characters).save(folder / family)
    reduced(TTFont(FONTS / "opentype/font-awesome/FontAwesome.otf"), ICONS | {ord(" ")}).save(folder / "FontAwesome")


def main() -> None:
    folder, *texts = map(Path, sys.argv[1:])
    characters = LATIN | PUNCTUATION | SYMBOLS
    for path in texts:
        characters.update(map(ord, set(path.read_text(encoding="utf-8"))))
    # Subsetting is slow, and most edits add no character.
    stamp = folder.with_suffix(".stamp")
    inputs = Path(__file__).read_bytes() + str(sorted(characters | ICONS)).encode()
    if not (folder.is_dir() and stamp.exists() and stamp.read_bytes() == inputs):
        folder.mkdir(exist_ok=True)
        write_fonts(folder, characters)
    stamp.write_bytes(inputs)


if __name__ == "__main__":
    main()
