"""Fails if a declaration of a released header is gone, has changed, or cannot be reached through that header."""

import argparse
import shutil
import sys
import tempfile
from pathlib import Path

import listing
from check import HeaderError, check
from unit import EMSCRIPTEN_HEADERS, MINGW, PLATFORMS, Tree, output_of, platform_flags


def defined_symbols(folder: Path) -> set[str]:
    return set(output_of("nm", "--defined-only", "--extern-only", "-j", *map(str, folder.glob("*.a"))).split())


def remove_known(failures: dict[listing.Declaration, str], released: listing.Listing, entries: str) -> list[str]:
    """Removes the listed differences between releases from `failures`, and returns the entries that match none.

    An entry cannot hide a removal or a new change: it applies only to an earlier form of a name that the latest release
    still declares.
    """
    latest = {row for row, origin in released.declarations.items() if max(listing.RELEASES) in origin.releases}
    names = {row.full_name for row in latest}
    stale = []
    for entry in entries.splitlines():
        if entry and not entry.startswith("#"):
            rows = [row for row in failures if entry == f"{row.kind} {row.full_name}"
                    and row not in latest and row.full_name in names]
            for row in rows:
                del failures[row]
            if not rows:
                stale.append(entry)
    return stale


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("platform", choices=PLATFORMS)
    parser.add_argument("--root", type=Path, default=Path(__file__).resolve().parents[2], help="default: this checkout")
    parser.add_argument("--lists", type=Path, default=listing.FOLDER, help="default: tests/headers/released")
    parser.add_argument("--libraries", type=Path, help="a folder of .a files that must define what is declared")
    options = parser.parse_args(arguments)
    if not {"linux": True, "windows": shutil.which(MINGW), "web": EMSCRIPTEN_HEADERS.is_dir()}[options.platform]:
        print(f"TEST_SKIPPED: needs the {options.platform} compiler in app/packages")
        return 0
    released = listing.read(options.lists / options.platform)
    with tempfile.TemporaryDirectory() as scratch:
        tree = Tree(options.root.resolve(), Path(scratch), platform_flags(options.platform))
        try:
            failures = check(tree, released, defined_symbols(options.libraries) if options.libraries else None)
        except HeaderError as error:
            print(error)
            return 1
    known = options.lists / f"{options.platform}-differences.txt"
    stale = remove_known(failures, released, known.read_text(encoding="utf-8") if known.exists() else "")
    for entry in stale:
        print(f"{known.name}: not a difference between releases: {entry}")
    for row, reason in sorted(failures.items()):
        origin = released.declarations[row]
        print(f"{min(origin.headers)} at {listing.RELEASES[max(origin.releases)]}: {row}\n    {reason}")
    print(f"declarations: {len(released.declarations)}, headers: {len(released.headers)}, broken: {len(failures)}")
    return 1 if failures or stale else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
