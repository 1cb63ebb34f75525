"""Compares the recorded declarations with a source tree."""

import re
from collections import defaultdict

from clang.cindex import Cursor, CursorKind, ExceptionSpecificationKind

import declarations
from listing import Declaration, Listing
from probes import MARK, probe, split_signature
from unit import Tree, Unit, file_of, kind_of

# In every release, this is defined only when its source is compiled for libzookeeper_st.
NOT_IN_LIBRARIES = {"lockstep::live::ZookeeperSession::work"}


class HeaderError(Exception):
    """A header is missing or does not compile, so its declarations cannot be checked."""


def template_matches(released: str, current: str) -> bool:
    """A function template may gain parameters that have defaults."""
    head, bracket, tail = released.rpartition(")")
    added = r"(?:[^,=]+ = [^,]+)?(?:, [^,=]+ = [^,]+)*" if head.endswith("(") else r"(?:, [^,=]+ = [^,]+)*"
    return re.fullmatch(re.escape(head) + added + re.escape(bracket + tail), current) is not None


def changed_contract(row: Declaration, target: Cursor) -> str:
    """Finds the incompatible changes with which a probe still compiles."""
    words = row.signature.split()
    if row.kind == "pure":
        if added := declarations.pure_methods(target.type.get_canonical().get_declaration()) - set(words):
            return f"subclasses must now implement {', '.join(sorted(added))}"
    elif row.kind == "aggregate":
        current = declarations.field_names(target.type.get_canonical().get_declaration())
        if current[:len(words)] != words:
            return f"positional initializers now set: {' '.join(current)}"
    elif row.kind in ("function", "friend") and kind_of(target) in declarations.FUNCTIONS:
        qualifiers = split_signature(row.signature)[1]
        if "constexpr" in qualifiers and "constexpr" not in declarations.specifiers(target):
            return "no longer constexpr"
        if "noexcept" in qualifiers and target.exception_specification_kind == ExceptionSpecificationKind.NONE:
            return "no longer noexcept"
    return ""


class Locations:
    """Knows which files of a unit declare each name."""

    def __init__(self, unit: Unit):
        self.by_name = defaultdict(list)
        self.by_function = defaultdict(set)
        for cursor, namespace, owner, _ in declarations.walk(unit.declarations):
            self.by_name[namespace, owner, declarations.name_of(cursor)].append(cursor)
            if not owner:
                self.by_function[cursor.get_usr()].add(file_of(cursor))

    def of_template(self, row: Declaration) -> set[str]:
        return {file_of(cursor) for cursor in self.by_name[row.namespace, row.owner, row.name]
                if template_matches(row.signature, declarations.template_signature(cursor))}

    def needed(self, row: Declaration, target: Cursor | None) -> list[set[str]]:
        """Returns sets of files. A header provides the declaration if it includes one file of each set."""
        outermost = row.owner.split("::")[0] or row.name
        needed = [{file_of(cursor) for cursor in self.by_name[row.namespace, "", outermost]}]
        if target is not None and row.kind not in ("using", "namespace"):
            if row.kind in ("class", "enum") and kind_of(target) != CursorKind.ENUM_DECL:
                target = target.type.get_canonical().get_declaration()
            definition = target.get_definition()
            if definition is not None:
                needed.append({file_of(definition)})
            else:
                needed.append(self.by_function[target.get_usr()] | {file_of(target)})
        return [files for files in needed if files]


def is_undefined(row: Declaration, target: Cursor, symbols: set[str]) -> bool:
    if row.full_name in NOT_IN_LIBRARIES or kind_of(target) not in (*declarations.FUNCTIONS, CursorKind.VAR_DECL):
        return False
    if target.get_definition() is not None or target.is_pure_virtual_method() or target.is_default_method():
        return False
    return target.mangled_name not in symbols


def check(tree: Tree, listing: Listing, symbols: set[str] | None = None) -> dict[Declaration, str]:
    """Returns the declarations that can no longer be used as released, each with the reason.

    With `symbols`, a function or variable that no header defines must be among them.
    """
    files = {header: tree.find(header) for header in sorted(listing.headers)}
    if missing := [header for header, file in files.items() if not file]:
        raise HeaderError(f"released headers are missing: {', '.join(missing)}")
    rows = list(listing.declarations)
    lines = [probe(row, number) for number, row in enumerate(rows)]
    unit = Unit(tree, files, lines)
    failures: dict[Declaration, str] = {}
    for index, message in unit.errors():
        if index is None:
            raise HeaderError(message)
        failures.setdefault(rows[index], message)
    locations = Locations(unit)
    reachable = {header: unit.reachable_from(file) for header, file in files.items()}
    own_files = set().union(*reachable.values())
    for index, (row, line) in enumerate(zip(rows, lines)):
        if row in failures:
            continue
        target = unit.referenced_at(index, line.index(MARK) + len(MARK)) if MARK in line else None
        needed = [locations.of_template(row)] if row.kind == "template" else locations.needed(row, target)
        lost = [header for header in sorted(listing.declarations[row].headers)
                if any(choice & own_files and not choice & reachable[header] for choice in needed)]
        if not all(needed):
            failures[row] = "no template has this signature"
        elif lost:
            failures[row] = f"not reachable through {', '.join(lost)}"
        elif target is not None and (reason := changed_contract(row, target)):
            failures[row] = reason
        elif symbols is not None and target is not None and is_undefined(row, target, symbols):
            failures[row] = "declared, but no library defines it"
    return failures
