"""Turns a recorded declaration into one line of C++ that uses it as released."""

import re

from listing import Declaration

MARK = "/*@*/"  # precedes the name whose declaration must be reachable through the released header
TRAITS = {"default": "default_constructible", "copy": "copy_constructible", "move": "move_constructible",
          "assign": "copy_assignable", "move-assign": "move_assignable"}


def make(type_: str) -> str:
    return f"::probe::make<{type_}>()"


def require_type(released: str, expression: str) -> str:
    return f'static_assert(::probe::compatible<{released}, decltype({expression})>(), "the type has changed");'


def split_signature(signature: str) -> tuple[list[str], list[str], str]:
    """Returns a function's parameters, qualifiers and result."""
    head, _, result = signature.partition(" -> ")
    parameters, _, qualifiers = head[1:].rpartition(")")
    return parameters.split("; ") if parameters else [], qualifiers.split(), result


def function_probe(row: Declaration, scope: str) -> str:
    parameters, qualifiers, result = split_signature(row.signature)
    types = [parameter.rstrip("?") for parameter in parameters]
    required = sum(not parameter.endswith("?") for parameter in parameters)
    calls = [", ".join(map(make, types[:count])) for count in range(len(types), required - 1, -1)]
    const = "const" if "const" in qualifiers else ""
    protected = "protected" in qualifiers
    if row.kind == "constructor":
        if protected:
            return " ".join(f"struct Sub{i} : {scope} {{ Sub{i}() : {scope}({call}) {{}} }};"
                            for i, call in enumerate(calls))
        body = [f"new {scope}{MARK}({call});" for call in calls]
        if "explicit" not in qualifiers:
            body += [f"::probe::accept<{scope}>({{{call}}});" for call in calls]
        return f"void use() {{ {' '.join(body)} }}"
    name = f"operator ::probe::Type<{result}>" if row.name == "operator" else row.name
    prefix = "" if row.kind == "friend" else f"{scope}::"
    if row.owner and "static" not in qualifiers:
        prefix = make(f"{const} {'Sub' if protected else scope}{'&&' if '&&' in qualifiers else '&'}") + "."
    calls = [f"{prefix}{MARK}{name}({call})" for call in calls]
    body = [f"{call}; {require_type(result, call)}" for call in calls]
    code = f"void use() {{ {' '.join(body)} }}"
    if protected:
        code = f"struct Sub : {scope} {{ {code} }};"
    if "virtual" in qualifiers:
        suffix = " ".join(word for word in qualifiers if word in ("const", "&&", "noexcept"))
        code += f" using Method = auto({', '.join(types)}) {suffix} -> {result};"
        code += f" struct Overrider : {scope} {{ Method {name} override; }};"
    return code


def variable_probe(row: Declaration, scope: str) -> str:
    type_ = row.signature.removesuffix(" protected")
    protected = type_ != row.signature
    prefix = make("Sub&" if protected else f"{scope}&") + "." if row.kind == "field" else f"{scope}::"
    value = f"{prefix}{MARK}{row.name}"
    code = f"{value}; " + require_type(f"::probe::Type<{type_}>&", f"({value})")
    if row.kind == "constant":
        code += f" constexpr auto constant = {value};"
    code = f"void use() {{ {code} }}"
    return f"struct Sub : {scope} {{ {code} }};" if protected else code


def type_probe(row: Declaration, scope: str) -> str:
    code = "using Subject = " + re.sub(r"\w+$", rf"{MARK}\g<0>", scope) + "; static_assert(sizeof(Subject) > 0);"
    words = row.signature.split()
    if row.kind == "class":
        code += "".join(f" static_assert(std::is_{TRAITS[word]}_v<Subject>);" for word in words)
    elif row.kind == "base":
        code += f" static_assert(std::is_convertible_v<Subject*, {row.signature}*>);"
    elif row.kind == "aggregate":
        values = (f".{word} = ::probe::initializer<decltype(Subject::{word})>()" for word in words)
        code += f" using Initialized = decltype(Subject{{{', '.join(values)}}});"
    elif row.signature == "unscoped":
        code += " static_assert(std::is_convertible_v<Subject, int>);"
    return code


def probe(row: Declaration, number: int) -> str:
    scope = "".join(f"::{part}" for part in (row.namespace, row.owner) if part)
    name = f"{scope}::{MARK}{row.name}"
    if row.kind in ("function", "friend", "constructor"):
        code = function_probe(row, scope)
    elif row.kind in ("field", "variable", "constant"):
        code = variable_probe(row, scope)
    elif row.kind in ("class", "base", "aggregate", "pure", "enum"):
        code = type_probe(row, scope)
    else:
        code = {
            "enumerator": f"constexpr {scope} value = {name};",
            "alias": f"using Subject = {name}; static_assert(::probe::kSameOrExtended<{row.signature}, Subject>);",
            "using": f"struct Sub : {scope} {{ using {name}; }};" if row.owner else f"using {name};",
            "namespace": f"namespace subject = {name};",
            "template": "",  # check.py compares its signature.
        }[row.kind]
    return f"namespace {row.namespace}{'::' if row.namespace else ''}probe{number} {{ {code} }}"
