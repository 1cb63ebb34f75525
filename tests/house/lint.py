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
from typing import NamedTuple

import house
import lint_plugin
from lint_cache import LintCache

CACHE_FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "lockstep-lint"
SUFFIXES = {".c", ".cpp", ".h", ".py"}
# An entry point cannot share a unit with other files, nor can X11's macros.
NEEDS_OWN_UNIT = re.compile(r"\bint (main|LLVMFuzzerTestOneInput)\(|#include <X11/")


class Check(NamedTuple):
    command: list[str]
    files: list[Path]  # A finding is in one of these, or in a file that they include.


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


def native_flags() -> list[str]:
    """clang would use the library of the system's GCC, which may be older than the one that builds Lockstep."""
    libgcc = subprocess.check_output([*shlex.split(os.environ.get("CXX", "c++")), "-print-libgcc-file-name"], text=True)
    return [f"--gcc-install-dir={Path(libgcc.strip()).resolve().parent}"]


def windows_flags() -> list[str]:
    """Windows sources are parsed with MinGW's headers, and with this system's for the portable libraries."""
    mingw = Path(subprocess.check_output(["x86_64-w64-mingw32-g++-posix", "-print-file-name=include/c++"],
                                         text=True).strip())
    return ["--target=x86_64-w64-mingw32", "-D_WIN32_WINNT=0x0A00", "-DWIN32_LEAN_AND_MEAN", "-DNOMINMAX",
            "-nostdinc++", f"-isystem{mingw}", f"-isystem{mingw}/x86_64-w64-mingw32", "-idirafter/usr/include"]


def web_flags() -> list[str]:
    """The browser's sources are parsed with Emscripten's headers, and with this system's for the portable libraries."""
    headers = "/usr/share/emscripten/cache/sysroot/include"
    return ["--target=wasm32-unknown-emscripten", "-nostdlibinc", f"-isystem{headers}/c++/v1",
            f"-isystem{headers}/compat", f"-isystem{headers}", "-idirafter/usr/include"]


def needs_own_unit(root: Path, path: Path) -> bool:
    return path.suffix == ".c" or NEEDS_OWN_UNIT.search((root / path).read_text(encoding="utf-8")) is not None


def unit_name(root: Path, path: Path) -> str:
    if needs_own_unit(root, path):
        return str(path)
    for platform in ("web", "windows"):
        if platform in path.parts:
            return platform
    return "tests" if path.parts[0] == "tests" else "program"


def units_of(root: Path, files: list[Path]) -> dict[str, list[Path]]:
    """Library headers dominate the cost of a unit, so the program is one unit and the tests are another."""
    # A header is checked with a source that includes it, if there is one.
    covered = {header for path in files if path.suffix != ".h" for header in included_headers(root, path)}
    units = defaultdict(list)
    for path in sorted(set(files) - covered, key=lambda path: (path.suffix != ".h", path)):
        if root / path == lint_plugin.SOURCE:  # It needs clang's own headers, which are slow to analyse.
            continue
        if path.is_relative_to("packaging/windows/ports"):  # These are parts of other projects' C sources.
            continue
        units[unit_name(root, path)].append(path)
    return units


def cpp_checks(root: Path, build: Path, files: list[Path], unchecked: list[Path]) -> list[Check]:
    """`unchecked` is the part of `files` that has to be analysed."""
    if not unchecked:
        return []
    file_filter = "|".join(f"/{re.escape(str(path))}$" for path in files)
    shared_flags = preprocessor_flags(build)
    plugin = lint_plugin.compiled_plugin(CACHE_FOLDER)

    def tidy(unit: list[Path], *options: str) -> Check:
        *others, last = unit
        if "web" in last.parts:
            flags = shared_flags + web_flags()
        elif "windows" in last.parts:
            flags = windows_flags()
        else:
            flags = native_flags() + ([] if needs_own_unit(root, last) else shared_flags)
        includes = [f"--include={root / path}" for path in others]
        extra_arguments = [f"--extra-arg={flag}" for flag in ["-w", *flags, *includes]]
        return Check([lint_plugin.CLANG_TIDY, "-p", str(build), f"--load={plugin}", "--quiet", "--warnings-as-errors=*",
                      *options, f"--header-filter={file_filter}", *extra_arguments, str(last)], unit)

    checks = [Check(["clang-format-22", "--dry-run", "--Werror", *map(str, unchecked)], unchecked)]
    whole_units = units_of(root, files)
    for name, unit in sorted(units_of(root, unchecked).items(), key=lambda item: len(item[1]), reverse=True):
        if "web" in unit[-1].parts:
            checks.append(tidy(unit, "--checks=-*,lockstep-*"))
        else:
            checks.append(tidy(unit))
        # A name may clash with one in a file that has passed, which a run without the cache would report. So the whole
        # unit is parsed too. clang-tidy needs at least one check for that.
        if name in whole_units and unit != whole_units[name]:
            checks.append(tidy(whole_units[name], "--checks=-*,misc-definitions-in-headers"))
    return checks


def python_checks(build: Path, files: list[Path]) -> list[Check]:
    if not files:
        return []
    checks = [Check([sys.executable, "-m", "flake8", *map(str, files)], files)]
    # One mypy run per folder, because scripts in different folders may share a module name.
    folders = defaultdict(list)
    for path in files:
        folders[path.parent].append(path)
    for folder, paths in folders.items():
        annotations = [] if folder.is_relative_to("tests") else ["--disallow-untyped-defs"]
        checks.append(Check([sys.executable, "-m", "mypy", "--ignore-missing-imports", "--follow-imports=silent",
                             f"--cache-dir={build / 'mypy' / folder}", *annotations, *map(str, paths)], paths))
    return checks


def open_cache(root: Path, build: Path, folder: Path) -> LintCache:
    flags = preprocessor_flags(build)
    include_folders = [root, root / "app", root / "tests", *(Path(flag[2:]) for flag in flags if flag.startswith("-I"))]
    configuration = [root / ".clang-format", root / ".clang-tidy", root / ".flake8", Path(__file__), lint_plugin.SOURCE]
    # The packages' versions stand for the linters and for the libraries' headers.
    packages = subprocess.check_output(["dpkg-query", "-W"], text=True)
    settings = [*flags, *native_flags(), packages, *(path.read_text(encoding="utf-8") for path in configuration)]
    return LintCache(folder, root, include_folders, "\n".join(settings))


def lint(root: Path, build: Path, files: list[Path], cache: LintCache) -> tuple[list[Path], list[str]]:
    """Returns the files that were not in the cache, and the output of each failed check.

    The paths in `files` are relative to `root`.
    """
    def run(check: Check) -> subprocess.CompletedProcess[str]:
        return subprocess.run(check.command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    unchecked = cache.unchecked(files)
    checks = cpp_checks(root, build, [path for path in files if path.suffix != ".py"],
                        [path for path in unchecked if path.suffix != ".py"])
    checks += python_checks(build, [path for path in unchecked if path.suffix == ".py"])
    failures = []
    suspects: set[Path] = set()
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for check, result in zip(checks, pool.map(run, checks)):
            if result.returncode != 0:
                failures.append(result.stdout or f"{result.args}: exit code {result.returncode}")
                suspects.update(*map(cache.inputs, check.files))
    cache.record([path for path in files if root / path not in suspects])
    return unchecked, failures


def main() -> int:
    root = Path(__file__).resolve().parents[2]
    parser = argparse.ArgumentParser(prog="tests/house/lint", description=__doc__)
    parser.add_argument("files", metavar="FILE", nargs="*", type=Path, help="default: all files that are not exempt")
    given = [path.resolve() for path in parser.parse_args().files]
    for path in given:
        if not (path.is_file() and path.is_relative_to(root) and path.suffix in SUFFIXES):
            parser.error(f"{path}: expected a C, C++ or Python file in this repository")
    files = [path.relative_to(root) for path in given] or find_new_files(root)
    build = root / "build-lint"
    checked, failures = lint(root, build, files, open_cache(root, build, CACHE_FOLDER))
    counts = f"files checked: {len(checked)}, passed before: {len(files) - len(checked)}"
    print(*failures, f"lint: {counts}, checks failed: {len(failures)}", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
