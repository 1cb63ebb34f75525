"""Packs lockstep.exe with the course, the browser version, Java, ZooKeeper, fonts and licenses into the Windows zip."""

import argparse
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

PACKAGING = Path(__file__).resolve().parents[1]
ROOT = PACKAGING.parent
sys.path.insert(0, str(PACKAGING))
from debian_licenses import COMMON_LICENSES, copy_licenses  # noqa: E402
from java_runtime import make_runtime  # noqa: E402

# The compiler's runtime libraries, and the generated OpenGL loader.
COMPILED_IN = ["gcc-mingw-w64-base", "mingw-w64-common", "python3-glad"]
LICENSES_README = """\
The licenses of the bundled software. The fonts' licenses are in ../fonts, and Java's are in ../java/legal.

The libraries in lockstep.exe are built from Debian's source packages (https://sources.debian.org) by the scripts in
packaging/windows of Lockstep's source code. Those scripts also relink lockstep.exe with your own version of a library.
This software is based in part on the work of the FreeType Team.

Java is conda-forge's {jdk}, reduced with jlink.
Its recipe names its source: https://github.com/conda-forge/openjdk-feedstock
Only the manifest of java.exe was changed, to select the UTF-8 code page. visual-cpp-runtime.txt covers
vcruntime140.dll and vcruntime140_1.dll.
"""


def run(*command: str | Path) -> None:
    subprocess.run(command, check=True, stdout=sys.stderr)


def version() -> str:
    return str(re.findall(r"project\(lockstep VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text(encoding="utf-8"))[0])


def copy_course(top: Path) -> None:
    """The layout follows the checkout, so that the manual's links work."""
    for folder in ("assets", "docs", "lessons", "recipes/examples"):
        shutil.copytree(ROOT / folder, top / folder, ignore=shutil.ignore_patterns("i18n", "__pycache__"))
    shutil.copytree(ROOT / "tests/reports", top / "tests/reports",
                    ignore=lambda _, names: [name for name in names if not name.endswith(".json")])
    for file in ("README.md", "README.zh-CN.md", "CHANGELOG.md", "CONTRIBUTING.md", "LICENSE",
                 "build-web/lockstep.html"):
        shutil.copy(ROOT / file, top)


def collect_licenses(prefix: Path, jdk: Path, folder: Path) -> None:
    copy_licenses(COMPILED_IN, folder)
    shutil.copytree(prefix / "share/licenses", folder / "libraries")
    for license_text in COMMON_LICENSES.iterdir():  # Debian's copyright files refer to these.
        shutil.copy(license_text, folder)
    shutil.copy(jdk / "visual-cpp-runtime.txt", folder)
    package = next(jdk.glob("win-64/conda-meta/openjdk-*.json")).stem
    (folder / "README.txt").write_text(LICENSES_README.format(jdk=package), encoding="utf-8")


def assemble(program: Path, prefix: Path, jdk: Path, top: Path) -> None:
    copy_course(top)
    run("x86_64-w64-mingw32-strip", "-o", top / "lockstep.exe", program)
    runtime = top / "runtime"
    make_runtime(jdk, runtime / "java")
    run(PACKAGING / "bundle_jars", runtime)
    run(PACKAGING / "bundle_fonts", runtime / "fonts")
    collect_licenses(prefix, jdk, runtime / "licenses")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="lockstep.exe")
    parser.add_argument("prefix", type=Path, help="the folder that build_libraries filled")
    parser.add_argument("jdk", type=Path, help="the folder that fetch_jdk filled")
    parser.add_argument("out", type=Path, help="the folder for the zip, whose path is printed")
    options = parser.parse_args()
    options.out.mkdir(parents=True, exist_ok=True)
    result = options.out.resolve() / f"lockstep-{version()}-windows-x86_64.zip"
    with tempfile.TemporaryDirectory() as scratch:
        top = Path(scratch, f"lockstep-{version()}")
        assemble(options.program, options.prefix, options.jdk, top)
        packed = Path(scratch, result.name)
        # Symbolic links, which Windows cannot unpack, are stored as copies.
        with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as archive:
            for file in sorted(filter(Path.is_file, top.rglob("*"))):
                archive.write(file, file.relative_to(scratch))
        shutil.move(packed, result)
    print(result)


if __name__ == "__main__":
    main()
