"""Builds version 0.2.0 and the working tree from scratch, and compares the CPU time. Needs the Git history."""

import resource
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RELEASE = "aa98f138"


def cpu_seconds(*command):
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def configure(source, folder):
    # The build uses ccache unless another launcher is set.
    return cpu_seconds("cmake", "-S", source, "-B", folder, "--preset", "release", "-DCMAKE_CXX_COMPILER_LAUNCHER=env")


def build_app(source, folder):
    return configure(source, folder) + cpu_seconds("ninja", "-C", folder, "lockstep", "lockstep_installed")


def print_row(name, released, current):
    print(f"| {name} | {released:.0f} | {current:.0f} | {current / released:.2f} |", flush=True)


def main():
    with tempfile.TemporaryDirectory() as folder:
        source, released, current = (Path(folder, name) for name in ("source", "released", "current"))
        source.mkdir()
        archive = subprocess.check_output(["git", "-C", ROOT, "archive", RELEASE])
        subprocess.run(["tar", "-x", "-C", source], input=archive, check=True)
        print("| CPU-seconds | 0.2.0 | Current | Ratio |\n| --- | ---: | ---: | ---: |")
        print_row("App", build_app(source, released), build_app(ROOT, current))
        print_row("Tests, after the app", cpu_seconds("ninja", "-C", released), cpu_seconds("ninja", "-C", current))


if __name__ == "__main__":
    main()
