"""Reads and writes the lists in released/. README.md describes their format."""

import textwrap
from collections import defaultdict
from dataclasses import dataclass, field
from itertools import groupby
from pathlib import Path
from typing import Iterator, NamedTuple

RELEASES = {"1": "80f963f", "2": "6832928", "3": "aa98f138", "4": "19706c9a"}
FOLDER = Path(__file__).resolve().parent / "released"


class Declaration(NamedTuple):
    namespace: str
    owner: str  # the enclosing class or enumeration, relative to the namespace
    kind: str
    name: str
    signature: str = ""

    @property
    def full_name(self) -> str:
        return "::".join(filter(None, (self.namespace, self.owner, self.name)))

    def __str__(self) -> str:
        return f"{self.kind} {self.full_name}: {self.signature}".removesuffix(": ")


@dataclass
class Origin:
    headers: set[str] = field(default_factory=set)
    releases: set[str] = field(default_factory=set)


@dataclass
class Listing:
    headers: set[str] = field(default_factory=set)
    declarations: dict[Declaration, Origin] = field(default_factory=lambda: defaultdict(Origin))

    def add(self, declaration: Declaration, headers: set[str], releases: str) -> None:
        self.headers |= headers
        self.declarations[declaration].headers |= headers
        self.declarations[declaration].releases |= set(releases)


def section_lines(rows: list[tuple[Declaration, str]]) -> Iterator[str]:
    for scope, members in groupby(sorted(rows), lambda row: row[0][:2]):
        yield f"in {' '.join(scope)}".rstrip()
        enumerators = defaultdict(list)
        for member, releases in members:
            if member.kind == "enumerator":
                enumerators[releases].append(member.name)
            else:
                head = f"{releases:>5} {member.kind} {member.name}".rstrip()
                yield f"{head}: {member.signature}" if member.signature else head
        for releases, names in sorted(enumerators.items()):
            yield from (f"{releases:>5} enumerator {line}" for line in textwrap.wrap(" ".join(names), 100))


def write(listing: Listing, folder: Path) -> None:
    """Writes one file per layer. Declarations that have the same headers share a section."""
    sections = defaultdict(list)
    for declaration, origin in listing.declarations.items():
        paths = tuple(sorted(origin.headers, key=lambda header: (-header.count("/"), header)))
        sections[paths].append((declaration, "".join(sorted(origin.releases))))
    for header in listing.headers.difference(*sections):
        sections[(header,)] = []
    files = defaultdict(list)
    for paths, rows in sorted(sections.items()):
        layer = paths[0].split("/")[0] if "/" in paths[0] else "top_level"
        files[layer].append("\n".join([f"[{' '.join(paths)}]", *section_lines(rows), ""]))
    folder.mkdir(parents=True, exist_ok=True)
    for layer, texts in files.items():
        (folder / f"{layer}.txt").write_text("\n".join(texts), encoding="utf-8")


def read(folder: Path) -> Listing:
    listing = Listing()
    for path in sorted(folder.glob("*.txt")):
        for line in filter(None, path.read_text(encoding="utf-8").splitlines()):
            if line.startswith("["):
                headers = set(line[1:-1].split())
                listing.headers |= headers
            elif line.startswith("in"):
                namespace, _, owner = line[3:].partition(" ")
            else:
                head, _, signature = line.partition(": ")
                releases, kind, *words = head.split()
                for name in words if kind == "enumerator" else [" ".join(words)]:
                    listing.add(Declaration(namespace, owner, kind, name, signature), headers, releases)
    if not listing.declarations:
        raise ValueError(f"{folder} lists no declarations")
    return listing
