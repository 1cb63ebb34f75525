"""Parses the headers of a source tree as one translation unit."""

import os
import subprocess
from collections import defaultdict
from functools import cache
from pathlib import Path
from typing import Iterable, Iterator, Sequence

from clang.cindex import Cursor, CursorKind, Diagnostic, Index, TranslationUnit

PLATFORMS = ("linux", "windows", "web")
MINGW = "x86_64-w64-mingw32-g++-posix"
EMSCRIPTEN_HEADERS = Path("/usr/share/emscripten/cache/sysroot/include")
# This file exists only in memory. With a relative path, its includes would search the working directory first.
MAIN = str(Path(__file__).resolve().with_name("generated.cpp"))


def output_of(*command: str) -> str:
    return subprocess.check_output(command, text=True).strip()


def platform_flags(platform: str) -> list[str]:
    flags = [f"-DLOCKSTEP_WITH_{part}=1" for part in ("LIVE", "EXPORT", "CLASSROOM")] + ['-DLOCKSTEP_VERSION=""']
    flags += output_of("pkg-config", "--cflags-only-I", "imgui", "pangocairo").split()
    flags += ["-I/usr/include/imgui/backends"]
    flags += ["-resource-dir", output_of("clang", "-print-resource-dir")]
    if platform == "windows":
        mingw = output_of(MINGW, "-print-file-name=include/c++")
        flags += ["--target=x86_64-w64-mingw32", "-D_WIN32_WINNT=0x0A00", "-DWIN32_LEAN_AND_MEAN", "-DNOMINMAX",
                  "-nostdinc++", f"-isystem{mingw}", f"-isystem{mingw}/x86_64-w64-mingw32", "-idirafter/usr/include"]
    if platform == "web":
        flags += ["--target=wasm32-unknown-emscripten", "-nostdlibinc", "-idirafter/usr/include"]
        flags += [f"-isystem{EMSCRIPTEN_HEADERS / folder}" for folder in ("compat", "c++/v1", ".")]
    return flags


def kind_of(cursor: Cursor) -> CursorKind:
    try:
        return cursor.kind
    except ValueError:  # The Python bindings lack some of the library's kinds.
        return CursorKind.UNEXPOSED_DECL


@cache
def normalize(path: str | Path) -> str:
    return os.path.normpath(path)


def file_of(cursor: Cursor) -> str:
    file = cursor.location.file
    return normalize(file.name) if file else ""


class Tree:
    """The include path of a checkout. The forwarding headers are written to `scratch`, as in compat/CMakeLists.txt."""

    def __init__(self, root: Path, scratch: Path, flags: Sequence[str] = ()):
        self.root = root
        self.folders = [root, root / "app", root / "compat", scratch]
        self.flags = [*(f"-I{folder}" for folder in self.folders), *flags]
        table = root / "compat/moved_headers.txt"
        lines = table.read_text(encoding="utf-8").splitlines() if table.exists() else []
        self.moved = {old: new for old, *new in map(str.split, lines)}
        for old, new in self.moved.items():
            (scratch / old).parent.mkdir(parents=True, exist_ok=True)
            (scratch / old).write_text("".join(f'#include "{header}"\n' for header in new), encoding="utf-8")

    def find(self, header: str) -> str:
        """Returns the file that `#include "header"` opens, or an empty string."""
        return next((str(folder / header) for folder in self.folders if (folder / header).is_file()), "")

    def headers(self) -> set[str]:
        bases = {"app": self.root / "app", "compat": self.root / "compat", "recipes": self.root}
        return {str(path.relative_to(base)) for name, base in bases.items()
                for path in (self.root / name).rglob("*.h")} | set(self.moved)


class Unit:
    """The given headers, followed by `lines` of code."""

    def __init__(self, tree: Tree, headers: Iterable[str], lines: Sequence[str] = ()):
        # Winsock must precede windows.h.
        start = ["#ifdef _WIN32", "#include <winsock2.h>", "#endif"]
        start += [f'#include "{header}"' for header in [*sorted(headers), "probe.h"]]
        start += [f'#pragma clang diagnostic error "-W{name}"'
                  for name in ("conversion", "sign-conversion", "reorder-init-list")]
        self.first_line = len(start) + 1
        self.parsed = Index.create().parse(
            MAIN, ["-std=c++20", "-ferror-limit=0", "-fno-spell-checking", "-Wno-everything", *tree.flags],
            [(MAIN, "\n".join([*start, *lines]))], TranslationUnit.PARSE_DETAILED_PROCESSING_RECORD)
        self.includes: dict[str, set[str]] = defaultdict(set)
        self.declarations: list[Cursor] = []  # at the top level of the tree's files
        own = tuple(f"{folder}/" for folder in tree.folders)
        for cursor in self.parsed.cursor.get_children():
            kind = kind_of(cursor)
            if kind == CursorKind.INCLUSION_DIRECTIVE and file_of(cursor).startswith(own):
                sibling = Path(file_of(cursor)).parent / cursor.spelling
                self.includes[file_of(cursor)].add(
                    normalize(sibling) if sibling.is_file() else tree.find(cursor.spelling))
            elif kind.is_declaration() and file_of(cursor).startswith(own):
                self.declarations.append(cursor)

    def reachable_from(self, file: str) -> set[str]:
        found, pending = {file}, [file]
        while pending:
            added = self.includes[pending.pop()] - found
            found |= added
            pending += added
        return found

    def errors(self) -> Iterator[tuple[int | None, str]]:
        """Yields each error with the index of the line that caused it, or with None if a header did."""
        for error in self.parsed.diagnostics:
            if error.severity >= Diagnostic.Error:
                places = [note.location for note in (error, *error.children)]
                lines = [place.line for place in places if str(place.file) == MAIN and place.line >= self.first_line]
                yield (lines[0] - self.first_line, error.spelling) if lines else (None, error.format())

    def referenced_at(self, index: int, offset: int) -> Cursor | None:
        location = self.parsed.get_location(MAIN, (self.first_line + index, offset + 1))
        return Cursor.from_location(self.parsed, location).referenced
