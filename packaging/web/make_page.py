"""Packs an Emscripten program with its scripts, data, fonts and licenses into one HTML file."""

import argparse
import base64
import gzip
import html
import json
import re
from pathlib import Path
from string import Template

ROOT = Path(__file__).resolve().parents[2]
# The Debian packages whose copyright files cover what is in the page.
BUNDLED = {
    "Dear ImGui": "libimgui-dev",
    "stb": "libstb-dev",
    "FreeType": "libfreetype-dev",
    "MD4C": "libmd4c-dev",
    "fmt": "libfmt-dev",
    "JSON for Modern C++": "nlohmann-json3-dev",
    "Valijson": "libvalijson-dev",
    "UTF8-CPP": "libutfcpp-dev",
    "Emscripten, musl and libc++": "emscripten",
    "Noto Sans CJK": "fonts-noto-cjk",
    "DejaVu fonts": "fonts-dejavu-core",
    "Font Awesome": "fonts-font-awesome",
}
DESCRIPTION = ("Pause a client, watch a correct lock lose a sale, and learn to prevent it. "
               "An interactive course on ZooKeeper and Redis locks, in English and Chinese.")
SIGNAL = '<script>dispatchEvent(new Event("embedded"));</script>\n'  # loader.js waits for it
PART_LENGTH = 1 << 19  # a multiple of 4, so that each part is valid base64


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def packed(content: bytes) -> str:
    return base64.b64encode(gzip.compress(content, compresslevel=6, mtime=0)).decode()


def sizes(files: dict[str, bytes]) -> list[tuple[str, int]]:
    return [(name, len(content)) for name, content in files.items()]


def licenses() -> str:
    texts = {"Lockstep": read(ROOT / "LICENSE")}
    texts.update((name, read(Path("/usr/share/doc", package, "copyright"))) for name, package in BUNDLED.items())
    texts["FreeType"] = "This software is based in part on the work of the FreeType Team.\n\n" + texts["FreeType"]
    # Debian's files refer to these texts instead of quoting them.
    for path in sorted(map(Path, re.findall(r"/usr/share/common-licenses/[\w.-]*\w", "".join(texts.values())))):
        if path.exists():
            texts[f"common-licenses/{path.name}"] = read(path)
    return "\n".join(f"<details><summary>{name}</summary><pre>{html.escape(text)}</pre></details>"
                     for name, text in texts.items())


def with_messages(script: str) -> str:
    if not script.isascii():
        raise SystemExit("scripts must be ASCII: use MESSAGE or an escape sequence")
    catalogs = {language: json.loads(read(ROOT / f"assets/i18n/{language}.json")) for language in ("en", "zh")}
    return re.sub(r'MESSAGE\("([^"]*)"\)',
                  lambda key: json.dumps({language: texts[key[1]] for language, texts in catalogs.items()}), script)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("output", type=Path)
    parser.add_argument("program", type=Path, help="Emscripten's .js file, with the .wasm file beside it")
    parser.add_argument("--scripts", type=Path, nargs="+", required=True)
    parser.add_argument("--data", type=Path, nargs="*", default=[], help="files of this repository")
    parser.add_argument("--fonts", type=Path, nargs="?", help="the output of subset_fonts.py")
    parser.add_argument("--scripts-first", action="store_true", help="start the scripts before the payload is parsed")
    arguments = parser.parse_args()

    files = {str(path.resolve().relative_to(ROOT)): path.read_bytes() for path in arguments.data}
    font_files = sorted(arguments.fonts.iterdir()) if arguments.fonts else []
    fonts = {f"fonts/{path.name}": path.read_bytes() for path in font_files}
    wasm = packed(arguments.program.with_suffix(".wasm").read_bytes())
    parts = {f"wasm{start}": wasm[start:start + PART_LENGTH] for start in range(0, len(wasm), PART_LENGTH)}
    embedded = {**(parts if arguments.scripts_first else {"wasm": wasm}),
                "data": packed(b"".join(files.values())),
                "fonts": base64.b64encode(b"".join(fonts.values())).decode()}  # They compress poorly.
    signal = SIGNAL if arguments.scripts_first else ""
    payload = "".join(f'<script id="{name}" type="application/octet-stream">{text}</script>\n{signal}'
                      for name, text in embedded.items())
    page = Template(read(ROOT / "packaging/web/page.html")).substitute(
        icon=base64.b64encode((ROOT / "packaging/lockstep.svg").read_bytes()).decode(),
        description=html.escape(DESCRIPTION),
        licenses=licenses(),
        files=json.dumps({"data": sizes(files), "fonts": sizes(fonts), "parts": list(parts)}),
        payload_first="" if arguments.scripts_first else payload,
        payload_last=payload if arguments.scripts_first else "",
        runtime=read(arguments.program),
        scripts=with_messages("\n".join(map(read, arguments.scripts))))
    # One character beyond ASCII makes the browser decode the megabytes around it into slower 16-bit strings.
    arguments.output.write_bytes(page.encode("ascii", "xmlcharrefreplace"))


if __name__ == "__main__":
    main()
