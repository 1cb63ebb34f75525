"""Lists the classes in a user's sources without running them. See app/grade/adapt/README.md for the format.

Arguments: the work folder, the project's folder.
"""

import ast
import importlib.util
import re
import sys
import warnings
from contextlib import suppress
from pathlib import Path
from typing import Iterator, Optional

from lockstep_source import package_root, search_path

DEFINITIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Import, ast.ImportFrom)
DECLARES_CODING = re.compile(rb"(?:[ \t\f]*(?:#.*)?\r?\n)?[ \t\f]*#.*coding[:=]")  # As in PEP 263.


def read_source(file: Path, work: Path) -> str:
    """Python decodes a file that declares its coding. Lockstep is asked for any other, and writes it as UTF-8."""
    data = file.read_bytes()
    if DECLARES_CODING.match(data):
        with suppress(SyntaxError, UnicodeDecodeError):  # An editor has saved it in another encoding.
            return importlib.util.decode_source(data)
    (work / "wanted").write_text(str(file), encoding="utf-8")
    print("decode", flush=True)
    sys.stdin.readline()
    return (work / "decoded").read_text(encoding="utf-8", errors="replace")


def last_name(node: ast.AST) -> str:
    return str(getattr(node, "attr", getattr(node, "id", "")))


def imported_names(node: ast.AST) -> list[str]:
    if isinstance(node, ast.Import):
        return [alias.name for alias in node.names]
    if isinstance(node, ast.ImportFrom):
        return [node.module or "", *(f"{node.module or ''}.{alias.name}" for alias in node.names)]
    return []


def local_modules(node: ast.AST, file: Path, project: Path) -> Iterator[Path]:
    level = getattr(node, "level", 0)
    for folder in list(file.parents)[level - 1:level] if level else search_path(file, project):
        for name in imported_names(node):
            place = folder.joinpath(*name.split("."))
            yield from (path for path in (Path(f"{place}.py"), place / "__init__.py") if path.is_file())


def loaded_files(node: ast.AST, project: Path) -> Iterator[Path]:
    """An adapter's load("FILE", ...)."""
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "load" and node.args:
        name = getattr(node.args[0], "value", None)
        if isinstance(name, str) and name.endswith(".py") and (project / name).is_file():
            yield project / name


def missing_modules(tree: ast.Module, file: Path, project: Path) -> Iterator[str]:
    """Only unconditional imports count, since others may be optional."""
    for node in tree.body:
        if not getattr(node, "level", 0) and not any(local_modules(node, file, project)):
            for name in {name.split(".")[0] for name in imported_names(node)}:
                if name not in sys.modules and importlib.util.find_spec(name) is None:
                    yield name


def result_type(function: ast.FunctionDef) -> str:
    values = [node.value for node in ast.walk(function) if isinstance(node, ast.Return) and node.value]
    constants = [value.value for value in values if isinstance(value, ast.Constant)]
    if any(constant is True for constant in constants):
        return "boolean"
    return "object" if len(values) > len(constants) else "void"


def describe_parameter(name: str, annotation: Optional[ast.expr], default: Optional[ast.expr]) -> str:
    declared = last_name(annotation) if annotation else ""
    if not isinstance(default, ast.Constant):
        return f"{declared or '?'} {name}{' optional' if default else ''}"
    value = default.value
    inferred = type(value).__name__ if isinstance(value, (int, float)) else "?"
    word = "unset" if value in (None, "") else "false" if value is False else "optional"
    return f"{declared or inferred} {name} {word}"


def describe_function(function: ast.FunctionDef, in_class: bool) -> str:
    decorators = {last_name(node) for node in function.decorator_list}
    name = "<init>" if function.name == "__init__" else function.name
    flags = {"static": not in_class or bool(decorators & {"staticmethod", "classmethod"}),
             "private": "property" in decorators or (name.startswith("_") and not name.endswith("__")),
             "context": "contextmanager" in decorators}
    calls = []
    for node in ast.walk(function):
        if isinstance(node, ast.Call):
            own = not isinstance(node.func, ast.Attribute) or last_name(node.func.value) in ("self", "cls")
            calls.append(("" if own else ".") + last_name(node.func))
    signature = function.args
    positional = signature.posonlyargs + signature.args
    defaults = [*[None] * (len(positional) - len(signature.defaults)), *signature.defaults, *signature.kw_defaults]
    pairs = list(zip(positional + signature.kwonlyargs, defaults))[in_class and "staticmethod" not in decorators:]
    parameters = [describe_parameter(one.arg, one.annotation, default) for one, default in pairs if name != "__exit__"]
    return "\t".join(["method", name, " ".join(flag for flag in flags if flags[flag]), result_type(function),
                      " ".join(calls), *parameters])


def describe_classes(tree: ast.Module, module: str) -> Iterator[str]:
    yield f"class\t{module}\tmodule\t"
    yield from (describe_function(node, False) for node in tree.body if isinstance(node, ast.FunctionDef))
    for node in tree.body:
        if isinstance(node, ast.ClassDef):
            methods = [member for member in node.body if isinstance(member, ast.FunctionDef)]
            abstract = any(last_name(one) == "abstractmethod" for method in methods for one in method.decorator_list)
            bases = " ".join(map(last_name, node.bases))
            yield f"class\t{module}.{node.name}\t{'abstract' if abstract else ''}\t{bases}"
            yield from (describe_function(method, True) for method in methods)
            fields = ["\t" + describe_parameter(last_name(member.target), member.annotation, member.value)
                      for member in node.body if isinstance(member, ast.AnnAssign)]
            if any(last_name(getattr(one, "func", one)) == "dataclass" for one in node.decorator_list):
                yield "method\t<init>\t\t\t" + "".join(fields)


def runs_code(tree: ast.Module) -> bool:
    return any(isinstance(node, ast.Call) for statement in tree.body if not isinstance(statement, DEFINITIONS)
               for node in ast.walk(statement))


def main() -> None:
    work, project = map(Path, sys.argv[1:])
    files = [Path(line) for line in (work / "inputs").read_text(encoding="utf-8").splitlines()]
    lines = []
    warnings.simplefilter("ignore")
    for index, file in enumerate(files):  # The list grows as imports are found.
        text = read_source(file, work)
        (work / f"source-{index}").write_bytes(text.encode())
        try:
            compile(text, file, "exec")
            tree = ast.parse(text)
            flags = "main" if runs_code(tree) else ""
        except (SyntaxError, ValueError):
            tree, flags = ast.parse(""), "broken"
        used = list(dict.fromkeys(path for node in ast.walk(tree)
                                  for path in (*local_modules(node, file, project), *loaded_files(node, project))))
        package = file.parent.parent if file.name == "__init__.py" else file.parent
        # An import also runs the __init__.py of each package on its way.
        for path in *used, package / "__init__.py":
            if path not in files and path.is_file():
                files.append(path)
        lines.append(f"file\t{file}\t{package_root(file)}\t{flags}\t{' '.join(str(files.index(p)) for p in used)}")
        lines.extend(f"import\t{name}" for node in ast.walk(tree) for name in imported_names(node)[:1])
        if "sys.path" not in text:
            lines.extend(f"missing\t{name}" for name in missing_modules(tree, file, project))
        lines.extend(describe_classes(tree, file.stem.replace(".", "_")))
    (work / "inventory").write_text("\n".join(lines) + "\n", encoding="utf-8")
    print("inspected")


if __name__ == "__main__":
    main()
