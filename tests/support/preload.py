"""Replaces functions of the program's shared libraries for one test."""

import subprocess


def preload_environment(folder, source):
    """Compiles the C source in `folder`. Returns the variables that load it into a program."""
    library = folder / "preload.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-x", "c", "-", "-o", library], input=source, text=True, check=True)
    return {"LD_PRELOAD": str(library), "ASAN_OPTIONS": "verify_asan_link_order=0"}
