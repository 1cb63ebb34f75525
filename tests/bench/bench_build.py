"""Builds version 0.1.0 and the working tree from scratch, and compares the CPU time. Needs the Git history."""

import resource
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RELEASE = "80f963f"


def cpu_seconds(*command):
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def configure(source, folder):
    # The build uses ccache unless another launcher is set.
    return cpu_seconds("cmake", "-S", source, "-B", folder, "--preset", "release", "-DCMAKE_CXX_COMPILER_LAUNCHER=env")


def print_row(name, released, current):
    print(f"| {name} | {released:.0f} | {current:.0f} | {current / released:.2f} |", flush=True)


def main():
    with tempfile.TemporaryDirectory() as folder:
        source, released, current = (Path(folder, name) for name in ("source", "released", "current"))
        source.mkdir()
        archive = subprocess.check_output(["git", "-C", ROOT, "archive", RELEASE])
        subprocess.run(["tar", "-x", "-C", source], input=archive, check=True)
        print("| CPU-seconds | 0.1.0 | Current | Ratio |\n| --- | ---: | ---: | ---: |")
        print_row("App", configure(source, released) + cpu_seconds("ninja", "-C", released, "lockstep"),
                  configure(ROOT, current) + cpu_seconds("ninja", "-C", current, "lockstep", "lockstep_installed"))
        print_row("Tests, after the app", cpu_seconds("ninja", "-C", released), cpu_seconds("ninja", "-C", current))


if __name__ == "__main__":
    main()
