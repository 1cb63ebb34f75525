"""Packs a release build with its libraries, fonts, Java, servers and browser version into a portable archive."""

import argparse
import os
import platform
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path

PACKAGING = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(PACKAGING))
from debian_licenses import copy_licenses, package_of  # noqa: E402
from java_modules import JAVA_MODULES, UNUSED_JAVA_FILES  # noqa: E402

JDK = Path("/usr/lib/jvm/default-java")
# The server under another name; see docs/dev/architecture.md.
REDIS_SERVER = Path("/usr/bin/redis-check-rdb")
SYSTEM_LIBRARIES = re.compile(
    # glibc
    r"(ld-linux.*|libc|libm|libdl|libpthread|librt|libresolv"
    # The display stack. libXrender and libxcb-render are bundled, since only Cairo needs them.
    r"|libX11|libXext|libxcb|libxcb-shm"
    # A process has one copy of each library. The graphics driver also loads these, and may need newer versions.
    r"|libstdc\+\+|libgcc_s|libz|libexpat|libffi)\.so\.")
# The newest symbols that a file in the archive may need. docs/installing.md states them.
SYMBOL_VERSIONS_MAX = {"GLIBC": (2, 35), "GLIBCXX": (3, 4, 30)}
# Static and header-only libraries, and the generated OpenGL loader.
COMPILED_IN = ["libimgui-dev", "libstb-dev", "nlohmann-json3-dev", "libvalijson-dev", "libcli11-dev", "libutfcpp-dev",
               "libasio-dev", "python3-glad"]


def run(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def libraries_to_bundle(binary: Path) -> dict[str, Path]:
    """Maps each library's name to its file, without those that only a system library needs."""
    # A separately installed GCC has its own copies of some libraries, but only Debian's have a known license.
    listing = run("env", f"LD_LIBRARY_PATH=/usr/lib/{sysconfig.get_config_var('MULTIARCH')}", "ldd", binary)
    paths = dict(re.findall(r"(\S+) => (/.*) \(0x", listing))
    found: dict[str, Path] = {}
    pending = [binary]
    while pending:
        for name in run("patchelf", "--print-needed", pending.pop()).split():
            if name not in found and not SYSTEM_LIBRARIES.match(name):
                found[name] = Path(paths[name])
                pending.append(found[name])
    return found


def bundle_libraries(binary: Path, lib: Path) -> list[Path]:
    """Makes the binary load its libraries from `lib`, and returns the files that were copied there.

    RUNPATH applies only to the file that has it, so the graphics driver and child processes use the system's libraries.
    """
    libraries = libraries_to_bundle(binary)
    lib.mkdir(exist_ok=True)
    for name, source in libraries.items():
        shutil.copyfile(source, lib / name)
        run("patchelf", "--set-rpath", "$ORIGIN", lib / name)
    run("patchelf", "--set-rpath", f"$ORIGIN/{os.path.relpath(lib, binary.parent)}", binary)
    return list(libraries.values())


def bundle_java(folder: Path) -> None:
    # The native libraries of java.desktop draw and play sound, and need system libraries that may be missing.
    run(JDK / "bin/jlink", "--add-modules", JAVA_MODULES, "--strip-java-debug-attributes", "--no-header-files",
        "--no-man-pages", f"--exclude-files=/java.desktop/lib/*.so,{UNUSED_JAVA_FILES}", "--output", folder)
    run(folder / "bin/java", "-Xshare:dump")  # `grade` starts hundreds of JVMs, which load these classes faster.


def check_symbol_versions(top: Path) -> None:
    """Exits if a program or library needs a newer system than the manual promises."""
    for file in sorted(top.rglob("*")):
        if file.is_symlink() or not file.is_file():
            continue
        with file.open("rb") as content:
            if content.read(4) != b"\x7fELF":
                continue
        needs = run("readelf", "--version-info", "--wide", file)
        for library, version in re.findall(r"Name: (GLIBC|GLIBCXX)_([\d.]+) +Flags", needs):
            if tuple(map(int, version.split("."))) > SYMBOL_VERSIONS_MAX[library]:
                sys.exit(f"{file.relative_to(top)} needs {library}_{version}, which is newer than the manual promises; "
                         "make the archive on Debian 12")


def assemble(build: Path, top: Path) -> None:
    run("cmake", "--install", build, "--strip", "--prefix", top)
    (top / "lockstep").symlink_to("bin/lockstep")
    shutil.copy(PACKAGING.parent / "build-web/lockstep.html", top / "share/lockstep-course")
    (top / "lockstep.html").symlink_to("share/lockstep-course/lockstep.html")
    runtime = top / "share/lockstep-course/runtime"
    (runtime / "bin").mkdir(parents=True)
    redis = Path(shutil.copy(REDIS_SERVER, runtime / "bin/redis-server"))
    bundle_java(runtime / "java")
    run(PACKAGING / "bundle_jars", runtime)
    run(PACKAGING / "bundle_fonts", runtime / "fonts")
    copied = [*bundle_libraries(top / "bin/lockstep", top / "lib"), *bundle_libraries(redis, top / "lib"),
              REDIS_SERVER, JDK / "bin/java"]
    copy_licenses([*map(package_of, copied), *COMPILED_IN], runtime / "licenses")
    (runtime / "licenses/README.txt").write_text(
        "The licenses of the bundled software, by Debian package. The fonts' licenses are in ../fonts, and more of\n"
        "Java's are in ../java/legal. In the programs and libraries, only the library search path was changed.\n"
        "This software is based in part on the work of the FreeType Team.\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("out", type=Path, help="the folder for the archive, whose path is printed")
    arguments = parser.parse_args()
    os.umask(0o022)
    name = "lockstep-" + run(arguments.build.resolve() / "packaging/lockstep", "--version").split()[-1]
    arguments.out.mkdir(parents=True, exist_ok=True)
    archive = arguments.out.resolve() / f"{name}-linux-{platform.machine()}.tar.xz"
    with tempfile.TemporaryDirectory() as folder:
        assemble(arguments.build, Path(folder, name))
        check_symbol_versions(Path(folder, name))
        run("tar", "--create", "--xz", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--mode=u+w,a+rX",
            "--file", archive, "--directory", folder, name)
    print(archive)


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"cannot make the archive: {error}\npackaging/release linux installs and builds what it needs")
