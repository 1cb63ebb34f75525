"""Compiles lint_plugin.cpp for the installed clang-tidy, and keeps the result in the lint cache."""

import hashlib
import os
import shutil
import subprocess
from pathlib import Path

SOURCE = Path(__file__).resolve().with_suffix(".cpp")
CLANG_TIDY = "clang-tidy-22"


def compiled_plugin(cache_folder: Path) -> Path:
    llvm = Path(shutil.which(CLANG_TIDY) or CLANG_TIDY).resolve(strict=True).parents[1]
    flags = ["-std=c++23", "-shared", "-fPIC", "-DNDEBUG", f"-isystem{llvm / 'include'}"]
    version = subprocess.check_output(["dpkg-query", "-W", CLANG_TIDY], text=True)
    key = "\n".join([version, *flags, SOURCE.read_text(encoding="utf-8")])
    plugin = cache_folder / f"{hashlib.sha256(key.encode()).hexdigest()}.so"
    if not plugin.exists():
        cache_folder.mkdir(parents=True, exist_ok=True)
        unfinished = plugin.with_suffix(f".{os.getpid()}")  # Another checkout may be compiling it too.
        subprocess.run([llvm / "bin/clang++", *flags, SOURCE, "-o", unfinished], check=True)
        unfinished.replace(plugin)
    plugin.touch()  # The cache removes files that are not used.
    return plugin
