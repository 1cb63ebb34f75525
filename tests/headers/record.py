"""Records the declarations of the released headers from the Git history."""

import argparse
import subprocess
import tempfile
from collections import defaultdict
from pathlib import Path

from clang.cindex import CursorKind

import listing
from check import HeaderError, check
from declarations import describe, relative, spell, walk
from listing import Declaration, Listing
from probes import TRAITS, probe
from unit import PLATFORMS, Tree, Unit, file_of, kind_of, platform_flags

# Names::Iterator's constructor takes this private type, so no program can name its signature.
PRIVATE_TYPE = "Names::Block"


def headers_for(tree: Tree, platform: str) -> set[str]:
    def belongs(header: str) -> bool:
        if platform == "linux":
            return not {"windows", "web"} & set(Path(header).parts)
        return platform in Path(header).parts or (
            platform == "windows" and "_WIN32" in Path(tree.find(header)).read_text(encoding="utf-8"))
    return set(filter(belongs, tree.headers()))


def with_aliases(row: Declaration, aliases: dict[str, str]) -> Declaration:
    """Names each variant by its alias, as programs do, so that it can gain alternatives."""
    signature = row.signature
    for variant, alias in aliases.items():
        if "std::variant<" in signature and alias != row.full_name:
            signature = signature.replace(relative(variant, row.namespace), relative(alias, row.namespace))
    return row._replace(signature=signature)


def extract(tree: Tree, headers: set[str]) -> dict[Declaration, set[str]]:
    unit = Unit(tree, headers)
    if errors := [message for _, message in unit.errors()]:
        raise HeaderError("\n".join(errors))
    paths = defaultdict(set)
    for header in headers:
        for name in [header, *tree.moved.get(header, [])]:
            paths[tree.find(name)].add(header)
    found: dict[Declaration, set[str]] = defaultdict(set)
    for top in unit.declarations:
        for cursor, namespace, owner, template in walk([top]):
            # A function that another header defines can be used only through that header.
            definition = cursor.get_definition()
            if cursor.type.kind.name == "FUNCTIONPROTO" and definition is not None:
                if file_of(definition) != file_of(cursor):
                    continue
            for row in describe(cursor, namespace, owner, template) if paths[file_of(top)] else ():
                found[row] |= paths[file_of(top)]
    aliases = {spell(cursor.type, ""): f"{namespace}::{cursor.spelling}"
               for cursor, namespace, owner, _ in walk(unit.declarations)
               if not owner and kind_of(cursor) == CursorKind.TYPE_ALIAS_DECL
               and spell(cursor.type, "").startswith("std::variant<")}
    return {with_aliases(row, aliases): paths for row, paths in found.items()}


def record(tree: Tree, headers: set[str], release: str, result: Listing) -> None:
    """Adds a release to `result`, after verifying that the release passes its own check."""
    found = extract(tree, headers)
    # libclang does not show implicit members, so the compiler is asked what each class supports.
    candidates = [row._replace(signature=trait) for row in found if row.kind == "class" for trait in TRAITS]
    candidates += [row for row in found if row.kind == "aggregate"]
    unit = Unit(tree, headers, [probe(row, number) for number, row in enumerate(candidates)])
    unsupported = {candidates[index] for index, _ in unit.errors() if index is not None}
    own = Listing(set(headers))
    for row, paths in found.items():
        if row.kind == "class":
            traits = [trait for trait in TRAITS if row._replace(signature=trait) not in unsupported]
            row = row._replace(signature=" ".join(traits))
        if row not in unsupported and PRIVATE_TYPE not in row.signature:
            own.add(row, paths, release)
            result.add(row, paths, release)
    result.headers |= headers
    if failures := check(tree, own):
        raise HeaderError("\n".join(f"{row}: {reason}" for row, reason in failures.items()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--output", type=Path, default=listing.FOLDER, help="default: tests/headers/released")
    output = parser.parse_args().output
    results = {platform: Listing() for platform in PLATFORMS}
    for release, commit in listing.RELEASES.items():
        with tempfile.TemporaryDirectory() as root, tempfile.TemporaryDirectory() as scratch:
            archive = subprocess.check_output(["git", "archive", commit], cwd=Path(__file__).resolve().parents[2])
            subprocess.run(["tar", "-x", "-C", root], input=archive, check=True)
            for platform, result in results.items():
                tree = Tree(Path(root), Path(scratch), platform_flags(platform))
                if headers := headers_for(tree, platform):
                    record(tree, headers, release, result)
    for platform, result in results.items():
        listing.write(result, output / platform)
        print(f"{platform}: {len(result.declarations)} declarations in {len(result.headers)} headers")


if __name__ == "__main__":
    main()
