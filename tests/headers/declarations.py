"""Extracts public and protected declarations from libclang's syntax tree."""

import re
from typing import Iterable, Iterator

from clang.cindex import AccessSpecifier, Cursor, CursorKind as Kind, ExceptionSpecificationKind, TokenKind, Type, conf

from listing import Declaration
from unit import kind_of

CLASSES = (Kind.STRUCT_DECL, Kind.CLASS_DECL, Kind.UNION_DECL)
FUNCTIONS = (Kind.FUNCTION_DECL, Kind.CXX_METHOD, Kind.CONSTRUCTOR, Kind.CONVERSION_FUNCTION)
CLASS_TEMPLATES = (Kind.CLASS_TEMPLATE, Kind.CLASS_TEMPLATE_PARTIAL_SPECIALIZATION)
IGNORED = (Kind.CXX_ACCESS_SPEC_DECL, Kind.STATIC_ASSERT, Kind.DESTRUCTOR, Kind.USING_DIRECTIVE,
           Kind.TEMPLATE_TYPE_PARAMETER, Kind.TEMPLATE_NON_TYPE_PARAMETER)
NOT_AVAILABLE = 2  # CXAvailability_NotAvailable: a deleted function

# Canonical types expose library internals. These spellings are shorter and valid with every library version.
SPELLINGS = [
    (r"\b(__cxx11|__2|__fs|_V2|json_abi\w+|v\d+)::", ""),
    (r"std::basic_(string|string_view|[io]stream|[io]fstream|streambuf)<char>", r"std::\1"),
    (r"std::basic_(string|string_view)<wchar_t>", r"std::w\1"),
    (r"nlohmann::basic_json<>", "nlohmann::json"),
    (r"nlohmann::basic_json<nlohmann::ordered_map>", "nlohmann::ordered_json"),
    (r", (18446744073709551615|4294967295)(UL+)?>", ">"),
    (r"std::ratio<(\d+), 1>", r"std::ratio<\1>"),
    (r"std::(less|equal_to)<void>", r"std::\1<>"),
    (r"fmt::basic_format_args<.*>", "fmt::format_args"),
    (r"\b_IO_FILE\b", "FILE"),
    (r" (?=[&*])", ""),
]


def relative(text: str, namespace: str) -> str:
    """Removes the qualifiers that code in the namespace does not need."""
    return re.sub(rf"\b{namespace}::|\blockstep::(?=[a-z]\w*::)", "", text) if namespace else text


def spell(type_: Type, namespace: str) -> str:
    # Dear ImGui's aliases name different types in different versions.
    text = type_.spelling if re.match(r"(const )?Im[A-Z]", type_.spelling) else type_.get_canonical().spelling
    for pattern, replacement in SPELLINGS:
        text = re.sub(pattern, replacement, text)
    return relative(text, namespace)


def tokens(cursor: Cursor) -> list[str]:
    return [token.spelling for token in cursor.get_tokens() if token.kind != TokenKind.COMMENT]


def specifiers(cursor: Cursor) -> list[str]:
    return [token.spelling for token in cursor.get_tokens() if token.location.offset < cursor.location.offset]


def children(cursor: Cursor, *kinds: Kind) -> list[Cursor]:
    return [child for child in cursor.get_children() if kind_of(child) in kinds]


def name_of(cursor: Cursor) -> str:
    if kind_of(cursor) == Kind.CONVERSION_FUNCTION:
        return "operator"
    return cursor.spelling if cursor.spelling.startswith("operator") else re.sub(r"<.*", "", cursor.spelling)


def function_signature(cursor: Cursor, namespace: str, abstract: bool = False) -> str:
    parameters = [spell(each.type, namespace) + ("?" if "=" in tokens(each) else "") for each in cursor.get_arguments()]
    qualifiers = {
        "const": cursor.is_const_method(),
        "&&": cursor.type.get_ref_qualifier().name == "RVALUE",
        "noexcept": cursor.exception_specification_kind == ExceptionSpecificationKind.BASIC_NOEXCEPT,
        "static": cursor.is_static_method(),
        "explicit": "explicit" in specifiers(cursor.canonical),
        "constexpr": "constexpr" in specifiers(cursor),
        "virtual": cursor.is_virtual_method() and not children(cursor, Kind.CXX_FINAL_ATTR)
        and not children(cursor.semantic_parent, Kind.CXX_FINAL_ATTR),
        "protected": abstract or cursor.access_specifier == AccessSpecifier.PROTECTED,
    }
    text = " ".join([f"({'; '.join(parameters)})", *(word for word, present in qualifiers.items() if present)])
    return text if cursor.kind == Kind.CONSTRUCTOR else f"{text} -> {spell(cursor.result_type, namespace)}"


def template_signature(cursor: Cursor) -> str:
    """Returns the declaration's tokens, without attributes, body, initializers and parameter names."""
    names = {parameter.location.offset for parameter in children(cursor, Kind.PARM_DECL) if parameter.spelling}
    words: list[str] = []
    depth = 0
    for token in cursor.get_tokens():
        word, offset = token.spelling, token.location.offset
        if depth == 0 and offset > cursor.location.offset and word in ("{", ":", "=") and words[-1] != "operator":
            if word != "=" or "using" not in words:
                break
        depth += (word == "(") - (word == ")")
        if token.kind != TokenKind.COMMENT and offset not in names and word != "inline":
            words.append("class" if word == "typename" else word)
    text = re.sub(r"\[ \[ .*? \] \] ", "", " ".join(words))
    return re.sub(r" (?=::|[<>(),&*.}])|(?<=[<({]) |(?<=::) ", "", text)


def walk(cursors: Iterable[Cursor], namespace: str = "", owner: str = "",
         in_template: bool = False) -> Iterator[tuple[Cursor, str, str, bool]]:
    """Yields each accessible declaration, its namespace, its owner, and whether it is or belongs to a template."""
    for cursor in cursors:
        kind = kind_of(cursor)
        if kind == Kind.FRIEND_DECL:
            friends = children(cursor, Kind.FUNCTION_DECL, Kind.FUNCTION_TEMPLATE)
            yield from walk(filter(Cursor.is_definition, friends), namespace, "", in_template)
        elif kind == Kind.NAMESPACE:
            yield from walk(cursor.get_children(), f"{namespace}::{cursor.spelling}".strip(":"))
        elif kind.is_declaration() and kind not in IGNORED and cursor.access_specifier != AccessSpecifier.PRIVATE:
            parent = cursor.semantic_parent
            scope = owner
            if not owner and parent is not None and kind_of(parent) in CLASSES:  # defined outside its class
                scope = spell(parent.type, namespace)
            # libclang 14 does not expose variable templates and concepts.
            template = in_template or "TEMPLATE" in kind.name or kind.name in ("UNEXPOSED_DECL", "CONCEPT_DECL")
            if kind in CLASSES and cursor.type.get_num_template_arguments() > 0:
                template = True
            yield cursor, namespace, scope, template
            if kind in (*CLASSES, *CLASS_TEMPLATES, Kind.ENUM_DECL):
                yield from walk(cursor.get_children(), namespace, f"{scope}::{cursor.spelling}".strip(":"), template)


def pure_methods(cursor: Cursor) -> set[str]:
    """Returns the names of the methods that a subclass must implement."""
    names = set()
    for base in children(cursor, Kind.CXX_BASE_SPECIFIER):
        names |= pure_methods(base.type.get_canonical().get_declaration())
    methods = children(cursor, Kind.CXX_METHOD)
    names -= {method.spelling for method in methods}
    return names | {method.spelling for method in methods if method.is_pure_virtual_method()}


def inherited_constructors(using: Cursor) -> list[Cursor]:
    base = children(using, Kind.TYPE_REF)[0].get_definition()
    return [each for each in children(base, Kind.CONSTRUCTOR) if each.access_specifier == AccessSpecifier.PUBLIC
            and not each.is_copy_constructor() and not each.is_move_constructor()]


def field_names(cursor: Cursor) -> list[str]:
    return [member.spelling for member in children(cursor, Kind.FIELD_DECL)]


def describe(cursor: Cursor, namespace: str, owner: str, template: bool) -> Iterator[Declaration]:
    """The `aggregate` rows are candidates: record.py keeps those that compile."""
    kind, name = kind_of(cursor), name_of(cursor)
    inner = f"{owner}::{name}".strip(":")
    if kind in (*CLASSES, *CLASS_TEMPLATES, Kind.ENUM_DECL) and not cursor.is_definition():
        return
    if conf.lib.clang_getCursorAvailability(cursor) == NOT_AVAILABLE:
        return
    if template:
        if not owner or cursor == cursor.canonical:
            yield Declaration(namespace, owner, "template", name, template_signature(cursor))
    elif kind in CLASSES:
        yield Declaration(namespace, inner, "class", "")
        if field_names(cursor):
            yield Declaration(namespace, inner, "aggregate", "", " ".join(field_names(cursor)))
        if any(method.is_virtual_method() for method in children(cursor, Kind.CXX_METHOD)):
            yield Declaration(namespace, inner, "pure", "", " ".join(sorted(pure_methods(cursor))))
        for base in children(cursor, Kind.CXX_BASE_SPECIFIER):
            if base.access_specifier == AccessSpecifier.PUBLIC:
                yield Declaration(namespace, inner, "base", "", spell(base.type, namespace))
    elif kind == Kind.ENUM_DECL:
        yield Declaration(namespace, inner, "enum", "", "" if cursor.is_scoped_enum() else "unscoped")
    elif kind == Kind.ENUM_CONSTANT_DECL:
        yield Declaration(namespace, owner, "enumerator", name)
    elif kind == Kind.CONSTRUCTOR or (kind == Kind.USING_DECLARATION and name == owner.split("::")[-1]):
        for constructor in [cursor] if kind == Kind.CONSTRUCTOR else inherited_constructors(cursor):
            signature = function_signature(constructor, namespace, cursor.semantic_parent.is_abstract_record())
            yield Declaration(namespace, owner, "constructor", "", signature)
    elif kind in FUNCTIONS:
        friend = kind == Kind.FUNCTION_DECL and "friend" in specifiers(cursor)
        yield Declaration(namespace, owner, "friend" if friend else "function", name,
                          function_signature(cursor, namespace))
    elif kind in (Kind.FIELD_DECL, Kind.VAR_DECL):
        label = "field" if kind == Kind.FIELD_DECL else "constant" if "constexpr" in specifiers(cursor) else "variable"
        access = " protected" if cursor.access_specifier == AccessSpecifier.PROTECTED else ""
        yield Declaration(namespace, owner, label, name, spell(cursor.type, namespace) + access)
    elif kind in (Kind.TYPE_ALIAS_DECL, Kind.TYPEDEF_DECL):
        yield Declaration(namespace, owner, "alias", name, spell(cursor.underlying_typedef_type, namespace))
    elif kind in (Kind.USING_DECLARATION, Kind.NAMESPACE_ALIAS):
        yield Declaration(namespace, owner, "using" if kind == Kind.USING_DECLARATION else "namespace", name)
    else:
        raise ValueError(f"{cursor.location}: cannot record a {kind.name}")
