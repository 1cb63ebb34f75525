"""Reads a user's Python files, finds their modules and loads them. Adapters import `load` and `Settings`."""

import ast
import linecache
import sys
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import ModuleType
from typing import Any, Union

PROJECT: list[Path] = []  # The runner puts the folder of the sources here.
COPIES: dict[Path, Path] = {}  # Each source's text in UTF-8, in the work folder.


def text_of(file: Path) -> Union[str, bytes]:
    """The inspector's copy of the file. Python itself decodes a file that the inspector has not found."""
    copy = COPIES.get(file.resolve())
    return copy.read_text(encoding="utf-8") if copy else file.read_bytes()


def use_copies(work: Path) -> None:
    """Makes imports and tracebacks read the inspector's copies too."""
    records = [line.split("\t") for line in (work / "inventory").read_text(encoding="utf-8").split("\n")]
    for index, name in enumerate(record[1] for record in records if record[0] == "file"):
        file = Path(name)
        COPIES[file.resolve()] = work / f"source-{index}"
        with open(COPIES[file.resolve()], encoding="utf-8") as copy:
            linecache.cache[name] = (0, None, copy.readlines(), name)  # An entry without a time is never read again.
    original: Any = SourceFileLoader.source_to_code

    def source_to_code(loader: Any, data: Any, path: Any, *args: Any, **kwargs: Any) -> Any:
        return original(loader, text_of(Path(path)) if Path(path).resolve() in COPIES else data, path, *args, **kwargs)

    setattr(SourceFileLoader, "source_to_code", source_to_code)


def package_root(file: Path) -> Path:
    """The folder that contains the file's outermost package."""
    folder = file.parent
    while (folder / "__init__.py").is_file() and folder != folder.parent:
        folder = folder.parent
    return folder


def search_path(file: Path, project: Path) -> list[Path]:
    return list(dict.fromkeys([package_root(file), file.parent, project, project / "src"]))


def names_in(node: ast.AST) -> set[str]:
    return {one.id for one in ast.walk(node) if isinstance(one, ast.Name)}


def without_demo(tree: ast.Module, lock_names: set[str]) -> ast.Module:
    """From the first statement that uses the lock, directly or through a function, keeps only the definitions."""
    definitions = [node for node in tree.body if isinstance(node, (ast.FunctionDef, ast.ClassDef))]
    uses = [(node.name, names_in(node)) for node in definitions]
    while users := {name for name, used in uses if used & lock_names} - lock_names:
        lock_names |= users
    in_demo = False
    kept = []
    for node in tree.body:
        if node not in definitions and "__name__" not in names_in(getattr(node, "test", ast.Pass())):
            in_demo = in_demo or any(isinstance(one, ast.Call) and names_in(one) & lock_names for one in ast.walk(node))
        is_constant = isinstance(node, ast.Assign) and isinstance(node.value, ast.Constant)
        if not in_demo or is_constant or node in definitions or isinstance(node, (ast.Import, ast.ImportFrom)):
            kept.append(node)
    return ast.Module(kept, [])


def run_module(file: Path, name: str, tree: ast.Module) -> ModuleType:
    module = sys.modules[name] = ModuleType(name)
    module.__file__ = str(file)
    module.__package__ = name.rpartition(".")[0]
    exec(compile(tree, file, "exec"), vars(module))
    return module


def load(path: Union[Path, str], lock_name: str) -> ModuleType:
    """Imports a file without the demo that uses this class or function. A relative path starts at the sources."""
    file = PROJECT[0] / path
    sys.path += [folder for folder in map(str, search_path(file, PROJECT[0])) if folder not in sys.path]
    name = ".".join(file.relative_to(package_root(file)).with_suffix("").parts)
    tree = without_demo(ast.parse(text_of(file)), {lock_name})
    return run_module(file, "lockstep_" + name if name in sys.modules else name, tree)


class Settings(dict[str, Any]):
    """Its entries can also be read as attributes."""

    def __getattr__(self, name: str) -> Any:
        if name not in self:
            raise AttributeError(name)
        return self[name]
