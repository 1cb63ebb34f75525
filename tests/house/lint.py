"""Runs clang-format and clang-tidy on C and C++ files, and flake8 and mypy on Python files."""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import house

SUFFIXES = {".c", ".cpp", ".h", ".py"}
# An entry point cannot share a unit with other files, nor can X11's macros.
NEEDS_OWN_UNIT = re.compile(r"\bint (main|LLVMFuzzerTestOneInput)\(|#include <X11/")


def new_files(present: set[Path], exempt: set[Path]) -> list[Path]:
    """Returns the files that are not exempt. An exempt file that moved to another folder stays exempt."""
    removed = Counter(path.name for path in exempt - present)
    added = Counter(path.name for path in present - exempt)
    return sorted(path for path in present - exempt if added[path.name] > removed[path.name])


def find_new_files(root: Path) -> list[Path]:
    lines = (root / "tests/house/lint_exempt.txt").read_text(encoding="utf-8").splitlines()
    exempt = {Path(line) for line in lines if not line.startswith("#")}
    return new_files({Path(name) for name in house.files_of(root) if Path(name).suffix in SUFFIXES}, exempt)


def included_headers(root: Path, source: Path) -> set[Path]:
    names = re.findall(r'^#include "(.+)"', (root / source).read_text(encoding="utf-8"), re.MULTILINE)
    return {Path(folder, name) for name in names for folder in (str(source.parent), ".", "app", "tests")}


def preprocessor_flags(build: Path) -> list[str]:
    """Returns the macros and include folders of all compile commands, since a unit mixes files of many targets."""
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    words = (word for entry in entries for word in shlex.split(entry["command"].replace(" -isystem ", " -isystem")))
    return list(dict.fromkeys(word for word in words if word.startswith(("-D", "-I", "-isystem"))))


def windows_flags() -> list[str]:
    """Windows sources are parsed with MinGW's headers, and with this system's for the portable libraries."""
    mingw = Path(subprocess.check_output(["x86_64-w64-mingw32-g++-posix", "-print-file-name=include/c++"],
                                         text=True).strip())
    return ["--target=x86_64-w64-mingw32", "-D_WIN32_WINNT=0x0A00", "-DWIN32_LEAN_AND_MEAN", "-DNOMINMAX",
            "-nostdinc++", f"-isystem{mingw}", f"-isystem{mingw}/x86_64-w64-mingw32", "-idirafter/usr/include"]


def cpp_commands(root: Path, build: Path, files: list[Path]) -> list[list[str]]:
    if not files:
        return []
    # Library headers dominate the cost of a unit, so the program is one unit and the tests are another.
    # A header is checked with a source that includes it, if there is one.
    covered = {header for path in files if path.suffix != ".h" for header in included_headers(root, path)}
    units = defaultdict(list)
    for path in sorted(set(files) - covered, key=lambda path: (path.suffix != ".h", path)):
        if "web" in path.parts:  # Only Emscripten can parse these.
            continue
        if path.is_relative_to("packaging/windows/ports"):  # These are parts of other projects' C sources.
            continue
        alone = path.suffix == ".c" or NEEDS_OWN_UNIT.search((root / path).read_text(encoding="utf-8"))
        group = "windows" if "windows" in path.parts else "tests" if path.parts[0] in ("tests", "compat") else "program"
        units[str(path) if alone else group].append(path)
    file_filter = "|".join(f"/{re.escape(str(path))}$" for path in files)
    tidy = ["clang-tidy", "-p", str(build), "--quiet", "--warnings-as-errors=*", "--extra-arg=-w",
            f"--header-filter={file_filter}"]
    commands = [["clang-format", "--dry-run", "--Werror", *map(str, files)]]
    shared_flags = preprocessor_flags(build)
    for *others, last in sorted(units.values(), key=len, reverse=True):
        flags = windows_flags() if "windows" in last.parts else shared_flags if others else []
        includes = [f"--include={root / path}" for path in others]
        commands.append([*tidy, *(f"--extra-arg={flag}" for flag in flags + includes), str(last)])
    return commands


def python_commands(build: Path, files: list[Path]) -> list[list[str]]:
    if not files:
        return []
    commands = [[sys.executable, "-m", "flake8", *map(str, files)]]
    # One mypy run per folder, because scripts in different folders may share a module name.
    folders = defaultdict(list)
    for path in files:
        folders[path.parent].append(str(path))
    for folder, names in folders.items():
        annotations = [] if folder.is_relative_to("tests") else ["--disallow-untyped-defs"]
        commands.append([sys.executable, "-m", "mypy", "--ignore-missing-imports", "--follow-imports=silent",
                         f"--cache-dir={build / 'mypy' / folder}", *annotations, *names])
    return commands


def lint(root: Path, build: Path, files: list[Path]) -> list[str]:
    """Returns the output of each failed check. The paths in `files` are relative to `root`."""
    def run(command: list[str]) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    commands = cpp_commands(root, build, [path for path in files if path.suffix != ".py"])
    commands += python_commands(build, [path for path in files if path.suffix == ".py"])
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return [result.stdout or f"{result.args}: exit code {result.returncode}"
                for result in pool.map(run, commands) if result.returncode != 0]


def main() -> int:
    root = Path(__file__).resolve().parents[2]
    parser = argparse.ArgumentParser(prog="tests/house/lint", description=__doc__)
    parser.add_argument("files", metavar="FILE", nargs="*", type=Path, help="default: all files that are not exempt")
    given = [path.resolve() for path in parser.parse_args().files]
    for path in given:
        if not (path.is_file() and path.is_relative_to(root) and path.suffix in SUFFIXES):
            parser.error(f"{path}: expected a C, C++ or Python file in this repository")
    files = [path.relative_to(root) for path in given] or find_new_files(root)
    failures = lint(root, root / "build-lint", files)
    print(*failures, f"lint: files checked: {len(files)}, checks failed: {len(failures)}", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
